import { useQuery } from '@tanstack/react-query'
import type { ReactNode } from 'react'
import { call } from '../api/call'
import type { AuditEntry } from '../api/types'
import { exactTime, formatTimeOrDay, isToday, t } from '../look/i18n'
import { Link } from '../look/Link'
import { ChangeSummary } from './ChangeSummary'
import { type ChangeGroup, groupChanges } from './change-groups'

const CHANGES_MAX = 200
const LINES_MAX = 20

/** Today's changes, or the most recent ones if there were none today. */
export function RecentChanges(): ReactNode {
  const { data: changes = [] } = useQuery({
    queryKey: ['history', 'latest'],
    queryFn: ({ signal }) =>
      call<AuditEntry[]>('GET', `api/v1/audit?limit=${CHANGES_MAX}`, undefined, { signal }),
  })
  const today = changes.filter(({ timestamp }) => isToday(timestamp))
  // Consecutive changes with the same user and action share a line.
  const groups = groupChanges(today.length > 0 ? today : changes)
  // The fetch limit may have truncated the oldest group.
  const isTruncated =
    changes.length === CHANGES_MAX && changes.length === groups.reduce(addGroupSize, 0)
  const remainingCountText = ({ count }: ChangeGroup, index: number): string =>
    `${count - 1}${isTruncated && index === groups.length - 1 ? '+' : ''}`
  if (groups.length === 0) return null
  return (
    <section>
      <h2>{t(today.length > 0 ? 'today' : 'latestChanges')}</h2>
      <ul>
        {groups.slice(0, LINES_MAX).map((group, index) => {
          const { last: newest, count } = group
          return (
            <li key={`${newest.revision} ${newest.n}`}>
              <time
                className="num quiet"
                dateTime={newest.timestamp}
                title={exactTime(newest.timestamp)}
              >
                {formatTimeOrDay(newest.timestamp)}
              </time>
              <span>
                <b>{newest.user}</b> <ChangeSummary entry={newest} />
                {count > 1 && (
                  <span className="quiet">
                    {' '}
                    {t('andMore', { n: remainingCountText(group, index) })}
                  </span>
                )}
              </span>
            </li>
          )
        })}
      </ul>
      {(groups.length > LINES_MAX || isTruncated) && (
        <p className="way">
          <Link to="history">{t('moreInHistory')}</Link>
        </p>
      )}
    </section>
  )
}

const addGroupSize = (sum: number, { count }: ChangeGroup): number => sum + count
