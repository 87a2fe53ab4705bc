// Shows the progress of a membership change step by step, and the resulting fault tolerance.
import type { ReactNode } from 'react'
import { useHasPermission } from '../api/session'
import { ActionButton } from '../parts/ActionButton'
import { t } from '../ui/i18n'
import { cancelRemoval, removeMember } from './membership'
import {
  describeVotersAfterJoin,
  hasPendingChange,
  isBeingDemoted,
  type Member,
  type Status,
} from './status'
import { LastHoldWarning } from './UpgradeHold'
import { useWaitText } from './useWaitText'

type Props = { readonly member: Member; readonly status: Status }

export function MembershipProgress({ status }: { readonly status: Status }): ReactNode {
  const changing = status.members.filter(hasPendingChange)
  if (changing.length === 0) return null
  return (
    <section aria-label={t('underWay')} aria-live="polite">
      <h2>{t('underWay')}</h2>
      {changing.map(member =>
        member.leaving ? (
          <Leaving key={member.node_id} member={member} />
        ) : isBeingDemoted(member) ? (
          <Demoting key={member.node_id} member={member} />
        ) : (
          <Joining key={member.node_id} member={member} status={status} />
        ),
      )}
    </section>
  )
}

function Joining({ member, status }: Props): ReactNode {
  const {
    node_id: node,
    reachable: isReachable,
    match_index: matchIndex,
    lag,
    held: waitReason,
    replaces,
  } = member
  const isAdmin = useHasPermission('admin')
  const waitText = useWaitText(status)
  // The translated hint already covers a node that is not running.
  const error = member.connection_error
  const cause = error && error.code !== 'refused' ? error.message : null
  const onlyWaits = isReachable && lag === 0 && waitReason !== null
  const copyProgress = matchIndex === 0 ? t('waitingForData') : t('nEntriesToGo', { n: lag ?? 0 })
  return (
    <>
      <ol className="steps">
        <Step state={isReachable ? 'done' : 'now'} name={t('nodeJoins', { node })}>
          {!isReachable && (
            <span className="soon-word">
              {cause === null
                ? t(status.can_invite ? 'unreachableInviteeHint' : 'unreachableJoinHint')
                : t('waitingReason', { why: cause })}
            </span>
          )}
        </Step>
        <Step state={onlyWaits ? 'done' : isReachable ? 'now' : 'later'} name={t('copyingLog')}>
          {isReachable && !onlyWaits && copyProgress}
        </Step>
        <Step state={onlyWaits ? 'now' : 'later'} name={t('voting')}>
          {replaces !== null
            ? t('andNodeRemoved', { node: replaces })
            : !onlyWaits && describeVotersAfterJoin(status)}
        </Step>
      </ol>
      {waitReason && isReachable && <p className="soon-word">{waitText(member)}</p>}
      {isAdmin && isReachable && <LastHoldWarning member={member} status={status} />}
      {isAdmin && (
        <ActionButton work={() => removeMember(member, status)}>
          {t('stopAdding', { node })}
        </ActionButton>
      )}
    </>
  )
}

function Leaving({
  member: { node_id: node, held: waitReason },
}: {
  readonly member: Member
}): ReactNode {
  const isAdmin = useHasPermission('admin')
  return (
    <>
      <ol className="steps">
        <Step state="now" name={t('nodeLeaves', { node })}>
          {waitReason && (
            <span className="soon-word">{t('waitingReason', { why: waitReason })}</span>
          )}
        </Step>
      </ol>
      {isAdmin && (
        <ActionButton work={() => cancelRemoval(node)}>{t('keepNode', { node })}</ActionButton>
      )}
    </>
  )
}

function Demoting({ member: { node_id: node, held } }: Pick<Props, 'member'>): ReactNode {
  return (
    <ol className="steps">
      <Step state="now" name={t('nodeBeingDemoted', { node })}>
        {held && <span className="soon-word">{t('waitingReason', { why: held })}</span>}
      </Step>
    </ol>
  )
}

/** `state` says whether the step is finished, in progress or still to come. */
type StepProps = {
  readonly state: 'done' | 'now' | 'later'
  readonly name: string
  readonly children: ReactNode
}

function Step({ state, name, children }: StepProps): ReactNode {
  return (
    <li className={state} aria-current={state === 'now' ? 'step' : undefined}>
      <b>{name}</b> <span className="quiet">{children}</span>
    </li>
  )
}
