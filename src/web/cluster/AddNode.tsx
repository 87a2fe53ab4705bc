import { Button, Checkbox } from '@mantine/core'
import { type ReactNode, useState } from 'react'
import { useSession } from '../api/session'
import { Panel } from '../parts/Page'
import { Snippet } from '../parts/Snippet'
import { t } from '../ui/i18n'
import { AddByHand } from './AddByHand'
import { FlagsHint } from './FlagsHint'
import { Invite } from './Invite'
import { describeGain, isNonVoter, lostVotersOf, type Member, type Status } from './status'
import { LastHoldWarning } from './UpgradeHold'

type Props = {
  readonly status: Status
  /** The member that the new node replaces. */
  readonly replaces?: Member | undefined
  readonly onClose: () => void
}

/** Says what another node gains, and how it joins. If a voter is lost, first offers to replace it. */
export function AddNode(props: Props): ReactNode {
  const { status, onClose } = props
  const isStandalone = useSession()?.mode === 'standalone'
  // Read once, so that a node that fails meanwhile does not take away the lines being pasted.
  const [lost] = useState(() => (props.replaces ? [] : lostVotersOf(status)))
  const [choice, setChoice] = useState<Choice>()
  const replaces = props.replaces ?? choice?.replaces
  const title = replaces ? t('replaceNode', { node: replaces.node_id }) : t('addNode')
  return (
    // A new panel takes the focus, which the chosen button loses.
    <Panel key={String(choice !== undefined)} title={title} onClose={onClose}>
      {isStandalone ? (
        <FirstStep />
      ) : lost.length > 0 && !choice ? (
        <ReplaceFirst lost={lost} onChoose={setChoice} />
      ) : (
        <NewMember {...props} replaces={replaces} />
      )}
    </Panel>
  )
}

type Choice = Pick<Props, 'replaces'>
type ChoiceProps = { readonly lost: readonly Member[]; readonly onChoose: (choice: Choice) => void }

function ReplaceFirst({ lost, onChoose }: ChoiceProps): ReactNode {
  const names = lost.map(({ node_id: id }) => id).join(', ')
  return (
    <>
      <p>{t('replaceFirst', { n: lost.length, names })}</p>
      <div className="buttons">
        {lost.map(member => (
          <Button key={member.node_id} onClick={() => onChoose({ replaces: member })}>
            {t('replaceNode', { node: member.node_id })}
          </Button>
        ))}
        <Button variant="default" onClick={() => onChoose({})}>
          {t('addNodeAnyway')}
        </Button>
      </div>
    </>
  )
}

function FirstStep(): ReactNode {
  return (
    <>
      <p>{t('initFirst')}</p>
      <Snippet label="ipam cluster init" text="ipam cluster init" />
      <p>{t('afterInit')}</p>
      <FlagsHint text={t('initFlags')} />
    </>
  )
}

function NewMember({ status, replaces, onClose }: Props): ReactNode {
  // The panel stays open while its machines join, and goes on describing the change that it began.
  const [before] = useState(status)
  const { can_invite: canInvite, members } = before
  const [isNonVoting, setNonVoting] = useState(false)
  const isAlone = members.filter(member => !isNonVoter(member)).length === 1
  // Two voters are weaker than one.
  const count = canInvite && !replaces && !isNonVoting && isAlone ? 2 : 1
  const inheritsHold = canInvite && Boolean(status.upgrade?.held_by.length)
  const gain = isNonVoting ? t('nonVoterHint') : describeGain(before, count)
  const form = { status, replaces, isNonVoting, onClose }
  // A replacement inherits the setting of the node that it replaces.
  const votingChoice = !replaces && (
    <Checkbox
      label={t('addAsNonVoter')}
      checked={isNonVoting}
      onChange={event => setNonVoting(event.currentTarget.checked)}
    />
  )
  return (
    <>
      <p className="quiet">{replaces ? t('replacesNode', { node: replaces.node_id }) : gain}</p>
      {replaces && !inheritsHold && <LastHoldWarning member={replaces} status={status} />}
      {canInvite ? (
        <Invite {...form} count={count}>
          {votingChoice}
        </Invite>
      ) : (
        <AddByHand {...form}>{votingChoice}</AddByHand>
      )}
    </>
  )
}
