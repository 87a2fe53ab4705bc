// One node's details and actions: transfer leadership, promote, demote, replace or remove it.
import { Button } from '@mantine/core'
import { type ReactNode, useState } from 'react'
import { Refusal } from '../api/call'
import { useHasPermission, useSession } from '../api/session'
import { ActionButton } from '../parts/ActionButton'
import { Confirm } from '../parts/Confirm'
import { ConfirmByName } from '../parts/ConfirmByName'
import { Panel } from '../parts/Page'
import { t } from '../ui/i18n'
import { showNotice } from '../ui/Notice'
import { navigate } from '../ui/route'
import { AddNode } from './AddNode'
import { removalOf, removeMember, transferLeader } from './membership'
import {
  canBecomeLeader,
  describeVotersWithout,
  hasOtherVoters,
  isNonVoter,
  type Member,
  type Status,
} from './status'
import { LastHoldWarning } from './UpgradeHold'
import { VotingChange } from './VotingChange'

type Props = { readonly member: Member; readonly status: Status; readonly onClose: () => void }

export function NodePanel({ member, status, onClose }: Props): ReactNode {
  const { node_id: id, addr, api_addr: apiAddress, history_conflict: conflict } = member
  const isAdmin = useHasPermission('admin')
  const isStandalone = useSession()?.mode === 'standalone'
  const [isReplacing, setReplacing] = useState(false)
  if (isReplacing)
    return <AddNode status={status} replaces={member} onClose={() => setReplacing(false)} />
  const transferLeadership = async (to: number): Promise<void> => {
    await transferLeader(to)
    showNotice(t('nodeIsLeader', { node: to }))
  }
  return (
    <Panel title={t('nodeN', { node: id })} onClose={onClose}>
      <dl>
        {addr && (
          <>
            <dt>{t('peers')}</dt>
            <dd className="mono">{addr}</dd>
          </>
        )}
        <dt>HTTP</dt>
        <dd className="mono">{apiAddress}</dd>
      </dl>
      {isNonVoter(member) && <p className="quiet">{t('nonVoterHint')}</p>}
      {conflict && <p className="wrong-word">{t(conflictTexts[conflict])}</p>}
      {isAdmin && !isStandalone && !member.leaving && (
        <>
          <div className="buttons">
            {canBecomeLeader(member) && (
              <ActionButton work={() => transferLeadership(id)}>{t('makeLeader')}</ActionButton>
            )}
            <Button variant="default" onClick={() => setReplacing(true)}>
              {t('replace')}
            </Button>
          </div>
          <VotingChange member={member} status={status} />
          {hasOtherVoters(member, status) && <Removal member={member} status={status} />}
        </>
      )}
    </Panel>
  )
}

/** Translation keys. `forgot`: the node's disk lost writes. `another-history`: its log has diverged. */
const conflictTexts = {
  forgot: 'excludedDiskRolledBack',
  'another-history': 'excludedOtherHistory',
} as const

/** Removal is refused if too few reachable voters would remain. To force it, the user must type the node's name. */
function Removal({ member, status }: Omit<Props, 'onClose'>): ReactNode {
  const { node_id: id } = member
  const [refusalMessage, setRefusalMessage] = useState('')
  const send = async (isForced: boolean): Promise<void> => {
    try {
      const outcome = await removeMember(member, status, isForced)
      if (outcome === 'done') showNotice(t('nodeRemovedCanStop', { node: id }))
      navigate('cluster')
    } catch (error) {
      if (!(error instanceof Refusal) || error.status !== 409 || isForced) throw error
      setRefusalMessage(error.message)
    }
  }
  return (
    <section className="removal">
      <h3>{t('removeNodeN', { node: id })}</h3>
      <p className="quiet">{describeVotersWithout(member, status)}</p>
      <LastHoldWarning member={member} status={status} />
      {refusalMessage ? (
        <>
          <p className="wrong-word" role="alert">
            {refusalMessage}
          </p>
          <ConfirmByName
            name={t('nodeN', { node: id })}
            button={t('removeByForce')}
            consequence={t('goesWithNode', { node: id })}
            preview={() => removalOf(member, status, true)}
            send={() => send(true)}
          />
        </>
      ) : (
        <Confirm
          button={t('removeNode')}
          consequence={t('goesWithNode', { node: id })}
          preview={() => removalOf(member, status, false)}
          send={() => send(false)}
        />
      )}
    </section>
  )
}
