// The audit log: who changed what, newest first, with previous values and undo where possible.
import './history.css'
import { Button } from '@mantine/core'
import { type ReactNode, useEffect, useRef, useState } from 'react'
import { type Column, List } from '../parts/List'
import { SummaryPage } from '../parts/Page'
import { ShowMore } from '../parts/ShowMore'
import { useIsInView } from '../parts/useIsInView'
import { exactTime, formatRelativeTime, t } from '../ui/i18n'
import { Link } from '../ui/Link'
import { Loading } from '../ui/Loading'
import { navigate, useLocation } from '../ui/route'
import { ChangePanel } from './ChangePanel'
import { Differences } from './Differences'
import { countOf, type EntryGroup } from './entry'
import { auditQueryOf, Filters } from './Filters'
import { Said } from './Said'
import { sentenceOf } from './sentence'
import { useChanges } from './useChanges'
import { type LookUp, useNames } from './useNames'

export function HistoryPage(): ReactNode {
  const { query } = useLocation()
  const topMarker = useRef<HTMLDivElement>(null)
  const endMarker = useRef<HTMLDivElement>(null)
  const isAtTop = useIsInView(topMarker)
  const isAtEnd = useIsInView(endMarker)
  const [isHovered, setHovered] = useState(false)
  // New entries are withheld while the user hovers or has scrolled down, so the rows do not shift.
  const { source, groups, withheldCount, showWithheld, loadMore, hasMore, endsInBulk } = useChanges(
    auditQueryOf(query),
    isHovered || !isAtTop,
  )
  const lookUp = useNames(groups ?? [])
  useEffect(() => {
    if (isAtEnd && !endsInBulk) loadMore?.()
  }, [isAtEnd, endsInBulk, loadMore])

  // A group is the entries of one user action. Its row shows the first of them.
  const selected = groups?.find(({ revision }) => String(revision) === query.get('entry'))
  const urlOf = (revision?: number): string => {
    const next = new URLSearchParams(query)
    if (revision === undefined) next.delete('entry')
    else next.set('entry', String(revision))
    return `history?${next}`
  }
  const latest = groups?.[0]?.first
  const headline = latest
    ? t('lastChange', { when: formatRelativeTime(latest.created_at), name: latest.user_name })
    : groups
      ? t('noChanges')
      : t('history')
  return (
    <SummaryPage
      title={t('history')}
      headline={headline}
      panel={
        selected && (
          <ChangePanel
            key={selected.revision}
            source={source}
            group={selected}
            lookUp={lookUp}
            onClose={() => navigate(urlOf())}
          />
        )
      }
    >
      <div ref={topMarker} />
      <Filters query={query} entries={groups?.map(({ first }) => first) ?? []} />
      {groups && !selected && query.has('entry') && <p className="quiet">{t('entryNotListed')}</p>}
      {withheldCount > 0 && (
        <Button
          className="new-ones"
          onClick={() => {
            showWithheld()
            topMarker.current?.scrollIntoView()
          }}
        >
          {t('showNNew', { n: withheldCount })}
        </Button>
      )}
      {groups ? (
        <div onPointerEnter={() => setHovered(true)} onPointerLeave={() => setHovered(false)}>
          <List
            label={t('history')}
            rows={groups}
            keyOf={({ revision }) => revision}
            columns={columnsFor(urlOf, lookUp, hasMore ? groups.at(-1) : undefined)}
            isSelected={group => group === selected}
          />
        </div>
      ) : (
        <Loading />
      )}
      {hasMore && endsInBulk && <ShowMore onClick={() => loadMore?.()} />}
      <div ref={endMarker} className="list-end" />
    </SummaryPage>
  )
}

/** @param cutGroup the group that may continue on a page that is not loaded */
function columnsFor(
  urlOf: (revision: number) => string,
  lookUp: LookUp,
  cutGroup: EntryGroup | undefined,
): Column<EntryGroup>[] {
  return [
    {
      title: t('when'),
      cellClass: 'quiet num at',
      cell: ({ first: { created_at: time } }) => (
        <time dateTime={time} title={exactTime(time)}>
          {formatRelativeTime(time)}
        </time>
      ),
    },
    {
      title: t('who'),
      cellClass: 'who',
      cell: ({ first }) => <b>{first.user_name}</b>,
    },
    {
      title: t('whatHead'),
      cellClass: 'what',
      cell: group => (
        <Link to={urlOf(group.revision)} className="row-link">
          <Said isCut={group === cutGroup} sentence={sentenceOf(group, lookUp)} />
        </Link>
      ),
    },
    {
      title: t('beforeAndAfter'),
      cellClass: 'differences',
      cell: ({ first, entries }) =>
        first.site === undefined ? (
          <Differences entry={first} fieldsMax={2} />
        ) : (
          <span className="quiet">{t('nChanges', { n: countOf(entries) })}</span>
        ),
    },
  ]
}
