import { useQuery } from '@tanstack/react-query'
import type { ReactNode } from 'react'
import { type Entry, type EntryGroup, groupEntries, pathOf } from '../history/entry'
import { hasOlder, newestOptions } from '../history/newest'
import { Said } from '../history/Said'
import { type Sentence, sentenceOf } from '../history/sentence'
import { type LookUp, useNames } from '../history/useNames'
import { exactTime, formatTimeOrDay, isToday, t } from '../ui/i18n'
import { Link } from '../ui/Link'

const REVISIONS_MAX = 200
const LINES_MAX = 20

/** Today's changes, or the most recent ones if there were none today. */
export function RecentChanges(): ReactNode {
  const page = useQuery(newestOptions('/api/v1/changes', { size: REVISIONS_MAX })).data
  const changes = page?.data ?? []
  const today = changes.filter(({ created_at: time }) => isToday(time))
  const shown = today.length > 0 ? today : changes
  const groups = groupEntries(shown)
  const lines = linesOf(groups, useNames(groups))
  const isCut = page !== undefined && hasOlder(page) && shown.length === changes.length
  if (lines.length === 0) return null
  return (
    <section>
      <h2>{t(today.length > 0 ? 'today' : 'latestChanges')}</h2>
      <ul>
        {lines.slice(0, LINES_MAX).map(({ entry, sentence }, index) => (
          <li key={entry.id}>
            <time
              className="num quiet"
              dateTime={entry.created_at}
              title={exactTime(entry.created_at)}
            >
              {formatTimeOrDay(entry.created_at)}
            </time>
            <span>
              <b>{entry.user_name}</b>{' '}
              <Said
                sentence={sentence}
                path={pathOf(entry)}
                isCut={isCut && index === lines.length - 1}
              />
            </span>
          </li>
        ))}
      </ul>
      {(lines.length > LINES_MAX || isCut) && (
        <p className="way">
          <Link to="history">{t('moreInHistory')}</Link>
        </p>
      )}
    </section>
  )
}

type Line = { readonly entry: Entry; sentence: Sentence }

/** Consecutive groups in which one user did the same to the same kind of thing share the newest one's line. */
function linesOf(groups: readonly EntryGroup[], lookUp: LookUp): Line[] {
  const deedOf = ({ entry, sentence }: Line): string =>
    [entry.user_name, sentence.verb, sentence.kind].join('\n')
  const lines: Line[] = []
  for (const group of groups) {
    const line = { entry: group.first, sentence: sentenceOf(group, lookUp) }
    const last = lines.at(-1)
    if (last && deedOf(last) === deedOf(line)) {
      const moreCount = last.sentence.moreCount + 1 + line.sentence.moreCount
      last.sentence = { ...last.sentence, moreCount }
    } else lines.push(line)
  }
  return lines
}
