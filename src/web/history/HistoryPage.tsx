// The node's actions: who changed what, newest first, with previous values and undo where possible.
import './history.css'
import { Button } from '@mantine/core'
import { type ReactNode, useEffect, useRef, useState } from 'react'
import { type Column, List } from '../parts/List'
import { SummaryPage } from '../parts/Page'
import { liveQueryKey, useItem } from '../parts/useData'
import { useIsInView } from '../parts/useIsInView'
import { exactTime, formatRelativeTime, t } from '../ui/i18n'
import { Link } from '../ui/Link'
import { Loading } from '../ui/Loading'
import { navigate, useLocation } from '../ui/route'
import { ActionPanel } from './ActionPanel'
import { Differences } from './Differences'
import { actionQueryOf, Filters } from './Filters'
import { Said } from './Said'
import { countText, namesOneObject, sentenceOfAction } from './sentence'
import { type Action, useActions } from './useActions'

export function HistoryPage(): ReactNode {
  const { query } = useLocation()
  const topMarker = useRef<HTMLDivElement>(null)
  const endMarker = useRef<HTMLDivElement>(null)
  const isAtTop = useIsInView(topMarker)
  const isAtEnd = useIsInView(endMarker)
  const [isHovered, setHovered] = useState(false)
  const { actions: all, loadedRevision, loadMore } = useActions(actionQueryOf(query))
  // New actions are withheld while the user hovers or has scrolled down, so the rows do not shift.
  const isReading = isHovered || !isAtTop
  const [shownRevision, setShownRevision] = useState(0)
  const newestRevision = all?.[0]?.revision ?? 0
  useEffect(() => {
    if (!isReading) setShownRevision(newestRevision)
  }, [isReading, newestRevision])
  const actions = all?.filter(({ revision }) => revision <= Math.max(loadedRevision, shownRevision))
  const withheldCount = (all?.length ?? 0) - (actions?.length ?? 0)
  useEffect(() => {
    if (isAtEnd) loadMore?.()
  }, [isAtEnd, loadMore])

  const selected = useSelected(query.get('entry'), all)
  const urlOf = (revision?: number): string => {
    const next = new URLSearchParams(query)
    if (revision === undefined) next.delete('entry')
    else next.set('entry', String(revision))
    return `history?${next}`
  }
  const latest = actions?.[0]
  const headline = latest
    ? t('lastChange', { when: formatRelativeTime(latest.timestamp), name: latest.user })
    : actions
      ? t('noChanges')
      : t('history')
  return (
    <SummaryPage
      title={t('history')}
      headline={headline}
      panel={
        selected && (
          <ActionPanel
            key={selected.revision}
            action={selected}
            onClose={() => navigate(urlOf())}
          />
        )
      }
    >
      <div ref={topMarker} />
      <Filters query={query} entries={actions?.map(action => action.main_change) ?? []} />
      {selected === null && <p className="quiet">{t('entryNotListed')}</p>}
      {withheldCount > 0 && (
        <Button
          className="new-ones"
          onClick={() => {
            setShownRevision(newestRevision)
            topMarker.current?.scrollIntoView()
          }}
        >
          {t('showNNew', { n: withheldCount })}
        </Button>
      )}
      {actions ? (
        <div onPointerEnter={() => setHovered(true)} onPointerLeave={() => setHovered(false)}>
          <List
            label={t('history')}
            rows={actions}
            keyOf={({ revision }) => revision}
            columns={columnsFor(urlOf)}
            isSelected={({ revision }) => revision === selected?.revision}
          />
        </div>
      ) : (
        <Loading />
      )}
      <div ref={endMarker} className="list-end" />
    </SummaryPage>
  )
}

/**
 * Returns the action that the URL names, which is read separately if the list does not have it.
 * @returns null if the history has no such action
 */
function useSelected(
  revision: string | null,
  actions: readonly Action[] | undefined,
): Action | null | undefined {
  const listed = actions?.find(action => String(action.revision) === revision)
  const isUnlisted = revision !== null && actions !== undefined && listed === undefined
  const unlisted = useItem(
    liveQueryKey('action', revision),
    { path: '/api/v1/actions/{revision}', params: { revision: revision ?? '' } },
    isUnlisted,
  )
  return isUnlisted ? unlisted : listed
}

function columnsFor(urlOf: (revision: number) => string): Column<Action>[] {
  return [
    {
      title: t('when'),
      cellClass: 'quiet num at',
      cell: ({ timestamp: time }) => (
        <time dateTime={time} title={exactTime(time)}>
          {formatRelativeTime(time)}
        </time>
      ),
    },
    {
      title: t('who'),
      cellClass: 'who',
      cell: ({ user }) => <b>{user}</b>,
    },
    {
      title: t('whatHead'),
      cellClass: 'what',
      cell: action => (
        <Link to={urlOf(action.revision)} className="row-link">
          <Said sentence={sentenceOfAction(action)} />
        </Link>
      ),
    },
    {
      title: t('beforeAndAfter'),
      cellClass: 'differences',
      cell: action => <Extent action={action} />,
    },
  ]
}

/** Shows the old and new values of the object that the title names, or else the number of changes. */
function Extent({ action }: { readonly action: Action }): ReactNode {
  if (namesOneObject(action.title)) return <Differences entry={action.main_change} fieldsMax={2} />
  const n = countText(action.change_count, action.change_count_is_minimum)
  return <span className="quiet">{t('nChanges', { n })}</span>
}
