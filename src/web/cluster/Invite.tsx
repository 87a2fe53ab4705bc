// Makes invitations, and shows the line to paste on each new machine until it is used.
import { type ReactNode, useState } from 'react'
import { useSession } from '../api/session'
import { Form } from '../parts/Form'
import { Snippet } from '../parts/Snippet'
import { t } from '../ui/i18n'
import { FlagsHint } from './FlagsHint'
import { type Invitation, type Invited, invite, useInvitations } from './invitations'
import type { Member, Status } from './status'

type Props = {
  readonly status: Status
  readonly count: number
  readonly replaces: Member | undefined
  readonly isNonVoting: boolean
  /** Form fields, which are shown until the invitations are made. */
  readonly children: ReactNode
  readonly onClose: () => void
}

export function Invite({
  status,
  count,
  replaces,
  isNonVoting,
  children,
  onClose,
}: Props): ReactNode {
  const version = useSession()?.version ?? ''
  const invitations = useInvitations(status)
  const [invited, setInvited] = useState<readonly Invited[]>([])
  const newNodes = { count, ...(isNonVoting && { voting: false }) }
  if (invited.length === 0)
    return (
      <Form
        send={async () =>
          setInvited(await invite(replaces ? { replace: replaces.node_id } : newNodes))
        }
        button={t('makeInvitations', { n: count })}
        onCancel={onClose}
      >
        {children}
        <p>{t('howToInvite', { n: count, version })}</p>
      </Form>
    )
  return (
    <>
      <p>{t('pasteJoinLine', { n: invited.length })}</p>
      {invited.map(({ id, token }) => (
        <JoinLine key={id} token={token} invitation={invitations.find(one => one.id === id)} />
      ))}
      <FlagsHint text={t('joinLineFlags')} />
    </>
  )
}

type LineProps = { readonly token: string; readonly invitation: Invitation | undefined }

function JoinLine({ token, invitation }: LineProps): ReactNode {
  if (invitation === undefined || invitation.state === 'open')
    return <Snippet label="ipam cluster join" text={`ipam cluster join ${token}`} />
  return (
    <p role="status">
      <b>
        {invitation.state === 'used'
          ? t('invitationUsed', { node: invitation.node_id ?? '' })
          : t('invitationEnded')}
      </b>
    </p>
  )
}
