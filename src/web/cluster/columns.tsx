// The columns of the cluster page's node table.
import type { ReactNode } from 'react'
import type { Column } from '../parts/List'
import { formatAge, formatCount, t, tenths } from '../ui/i18n'
import { Link } from '../ui/Link'
import {
  hasTrouble,
  isJoining,
  isNonVoter,
  isNotServing,
  isOutdated,
  isStuck,
  type Member,
  type Status,
} from './status'

/** The CSS class that highlights a cell in amber. */
const warningClass = (isWarning: boolean): string => (isWarning ? 'soon-word' : '')

export function columnsFor(status: Status): Column<Member>[] {
  const { members } = status
  const hasValues = (field: keyof Member): boolean => members.some(member => member[field] != null)
  const columns: (Column<Member> | false)[] = [
    { title: t('node'), cell: member => <NodeName member={member} /> },
    { title: t('role'), cell: roleOf },
    members.some(({ priority }) => (priority ?? 0) !== 0) && {
      title: t('leaderPriority'),
      cell: ({ priority }) => priority ?? '–',
    },
    {
      title: t('replicationLag'),
      cell: member => <ReplicationLag member={member} last={status.last_index} />,
    },
    hasValues('heard_ms') && {
      title: t('lastHeard'),
      cell: ({ heard_ms: ms }) => (ms === null ? '–' : formatAge(ms)),
    },
    hasValues('round_trip_ms') && {
      title: t('roundTrip'),
      cell: member => milliseconds(member.round_trip_ms),
    },
    hasValues('fsync_ms') && {
      title: t('fsyncTime'),
      cell: member => (
        <span className={warningClass(member.disk_slow === true)}>
          {milliseconds(member.fsync_ms)}
        </span>
      ),
    },
    hasValues('disk_used_bytes') && {
      title: t('disk'),
      cell: member => (
        <span className={warningClass(hasTrouble(status, member, 'disk'))}>
          {member.disk_used_bytes !== null &&
            t('diskUsage', {
              used: gigabytes(member.disk_used_bytes),
              all: gigabytes(member.disk_total_bytes ?? 0),
            })}
        </span>
      ),
    },
    hasValues('clock_offset_ms') && {
      title: t('clock'),
      cell: member => (
        <span className={warningClass(hasTrouble(status, member, 'clock'))}>
          {member.clock_offset_ms === null ? '–' : `${withSign(member.clock_offset_ms)} ms`}
        </span>
      ),
    },
    {
      title: t('version'),
      // `member.program` is the node's software version.
      cell: member =>
        isOutdated(member, status) ? (
          <span className="soon-word">
            {t('versionOutdated', { version: member.program ?? '' })}
          </span>
        ) : (
          (member.program ?? '–')
        ),
    },
  ]
  return columns.filter(column => column !== false)
}

function roleOf(member: Member): ReactNode {
  const { role, reachable: isReachable } = member
  if (isNonVoter(member)) return t('nonVoter')
  if (role === 'learner') return t('joins')
  return role === 'leader' && isReachable ? <b>{t('leads')}</b> : t('votes')
}

function faultOf(member: Member): 'unreachable' | 'stuck' | 'notServing' | null {
  if (!member.reachable) return 'unreachable'
  if (isStuck(member)) return 'stuck'
  return isNotServing(member) ? 'notServing' : null
}

function NodeName({ member }: { readonly member: Member }): ReactNode {
  const { node_id: id, addr, name } = member
  // An absent non-voter is shown in amber, because red would suggest a risk to the quorum.
  const [absentDot, absentText] = isNonVoter(member) ? ['away', 'soon-word'] : ['ill', 'wrong-word']
  const fault = faultOf(member)
  const health = fault !== null ? absentDot : isJoining(member) ? 'new' : 'well'
  return (
    <>
      <span className="node-name">
        <i className={health} />
        <Link to={`cluster/${id}`} className="row-link">
          <b>{t('nodeN', { node: id })}</b>
        </Link>
        {name && <span className="quiet">{name}</span>}
        {fault !== null && <span className={absentText}>{t(fault)}</span>}
      </span>
      {addr && <span className="mono quiet node-address">{addr}</span>}
    </>
  )
}

function ReplicationLag({
  member,
  last: lastIndex,
}: {
  readonly member: Member
  readonly last: number
}): ReactNode {
  const { lag, match_index: matchIndex, role, reachable: isReachable } = member
  // A new leader counts the whole log for a node that it has never heard.
  if (lag === null || !isReachable) return <span className="quiet">–</span>
  if (matchIndex === 0 && role === 'learner') return t('waitingForData')
  if (lag === 0) return <span className="quiet">{t('none')}</span>
  return (
    <>
      {t('nEntries', { n: lag })}
      {isJoining(member) && (
        <progress
          aria-label={t('replicationLag')}
          value={matchIndex ?? 0}
          max={Math.max(lastIndex, 1)}
        />
      )}
    </>
  )
}

/** One decimal place below 10 ms. */
export function milliseconds(ms: number | null): string {
  return ms === null ? '–' : `${ms < 10 ? tenths(ms) : formatCount(Math.round(ms))}\u00a0ms`
}

const withSign = (value: number): string =>
  `${value > 0 ? '+' : value < 0 ? '−' : ''}${formatCount(Math.abs(Math.round(value)))}`
/** One decimal place below 100 GB. */
const gigabytes = (bytes: number): string =>
  bytes < 1e11 ? tenths(bytes / 1e9) : formatCount(Math.round(bytes / 1e9))
