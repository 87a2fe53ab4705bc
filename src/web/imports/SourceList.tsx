// The import sources, each with its last run.
import type { ReactNode } from 'react'
import { type Column, List } from '../parts/List'
import { useTruncated } from '../parts/useTruncated'
import { exactTime, formatCount, formatRelativeTime, t } from '../ui/i18n'
import { Link } from '../ui/Link'
import { type Source, useSources } from './sources'

const SHOWN_MAX = 20

export function SourceList(): ReactNode {
  const sources = useSources() ?? []
  const [shown, showAllButton] = useTruncated(sources, SHOWN_MAX)
  if (sources.length === 0) return null
  return (
    <>
      <h2>{t('importSources')}</h2>
      <List
        label={t('importSources')}
        rows={shown}
        columns={columns()}
        keyOf={({ name }) => name}
      />
      {showAllButton}
    </>
  )
}

const columns = (): Column<Source>[] => [
  {
    title: t('source'),
    cell: ({ name, format, last_import_id: importId }) => (
      <>
        {importId === null ? (
          <b>{name}</b>
        ) : (
          <Link to={`import/${importId}`} className="row-link">
            <b>{name}</b>
          </Link>
        )}{' '}
        <span className="quiet">({format})</span>
      </>
    ),
  },
  {
    title: t('sourceLastRun'),
    cellClass: 'num titled',
    cell: ({ last_run_at: time }) => (
      <time dateTime={time} title={exactTime(time)}>
        {formatRelativeTime(time)}
      </time>
    ),
  },
  { title: t('result'), cell: outcomeOf },
  {
    title: t('sourceEntries'),
    cellClass: 'num titled',
    cell: ({ entry_count: count, missing_count: n }) =>
      n === 0 ? formatCount(count) : `${formatCount(count)} · ${t('sourceMissingCount', { n })}`,
  },
  { title: t('owner'), cell: ({ owner }) => owner },
]

function outcomeOf(source: Source): ReactNode {
  const {
    overdue,
    failing_since: failingSince,
    refused_count: n,
    last_import_id: importId,
  } = source
  const troubles = [
    overdue && t('sourceOverdue'),
    failingSince && t('sourceFailing'),
    n && t('sourceRefusedCount', { n }),
  ].filter(Boolean)
  if (troubles.length > 0) return <span className="soon-word">{troubles.join(' · ')}</span>
  // Whoever sees only a part of the source is not told how its run ended.
  if (n === null) return null
  return t(importId === null ? 'sourceUnchanged' : 'sourceSucceeded')
}
