import { useQuery } from '@tanstack/react-query'
import { type ReactNode, useEffect, useState } from 'react'
import { call, Refusal } from '../api/call'
import { ActionButton } from '../parts/ActionButton'
import { SummaryPage } from '../parts/Page'
import { useWholeList } from '../parts/useData'
import { Icon } from '../ui/Icon'
import { formatCount, t } from '../ui/i18n'
import { Link } from '../ui/Link'
import { Loading } from '../ui/Loading'
import { showError } from '../ui/Notice'
import { navigate } from '../ui/route'
import { ImportOptions } from './ImportOptions'
import {
  currentUpload,
  type Import,
  isUnderWay,
  type Result,
  results,
  runImportAction,
  saveRefused,
  useCorrections,
  useIsPlanning,
} from './imports'
import { KeptAddresses } from './KeptAddresses'
import { LeftBehind } from './LeftBehind'
import { Reason } from './Reason'
import { Rows } from './Rows'
import { UndoImport } from './UndoImport'

const POLL_MS = 400
/** A longer list of unread lines would push the rows off the screen. */
const OPEN_LINES_MAX = 10

/** An import's preview, or its result once applied. */
export function ImportDetails({ id }: { readonly id: string }): ReactNode {
  // A result is what the import does with a row, such as add, change or refuse it.
  const [resultFilter, setResultFilter] = useState<Result | null>(null)
  const { data: importJob, error } = useQuery({
    queryKey: ['import', id],
    queryFn: ({ signal }) =>
      call({ method: 'GET', path: '/api/v1/imports/{id}', params: { id } }, { signal }),
    refetchInterval: ({ state }) => (state.data && isUnderWay(state.data) ? POLL_MS : false),
  })
  const upload = currentUpload.use()
  useEffect(() => {
    if (!(error instanceof Refusal && error.status === 404)) return
    showError(error.message)
    navigate('import', { replace: true })
  }, [error])
  if (!importJob)
    return (
      <SummaryPage title={t('importExport')} headline={t('importExport')}>
        <Loading />
      </SummaryPage>
    )
  const { summary, name, kind, source } = importJob
  // Changing an option uploads the file again, which is possible only while this tab still has it.
  const mayChange = upload?.id === id && importJob.state === 'planned'
  return (
    <SummaryPage title={t('importExport')} headline={headlineOf(importJob)}>
      <p className="import-file">
        <b>{name ?? kind}</b>
        {kind !== 'table' && <span className="quiet">({kind})</span>}
        {source && (
          <span>
            <span className="quiet">{t('source')}</span> {source}
          </span>
        )}
        {kind !== 'copy' && !source && (
          <Link to="import" className="word-button">
            {t('anotherFile')}
          </Link>
        )}
      </p>
      <div className="counts">
        {results
          .filter(result => summary[result])
          .map(result => (
            <button
              key={result}
              type="button"
              aria-pressed={resultFilter === result}
              onClick={() => setResultFilter(resultFilter === result ? null : result)}
            >
              <span className={`result ${result}`}>{t(result)}</span>
              <b className="num">{formatCount(summary[result] ?? 0)}</b>
            </button>
          ))}
      </div>
      {isUnderWay(importJob) && <Progress importJob={importJob} />}
      {importJob.kept_addresses > 0 && importJob.state !== 'undone' && (
        <KeptAddresses importJob={importJob} />
      )}
      {importJob.notes.map((note, index) => (
        <p key={note} className="quiet">
          <Reason parts={importJob.note_parts[index] ?? []} />
        </p>
      ))}
      <UnreadLines importJob={importJob} />
      {importJob.left_behind > 0 && <Losses importJob={importJob} />}
      {mayChange && <ImportOptions importJob={importJob} choices={upload.choices} />}
      <Rows importJob={importJob} result={resultFilter} mayChange={mayChange} />
      <footer className="import-deeds">
        <Actions importJob={importJob} />
        {mayChange && <CorrectionStatus />}
      </footer>
    </SummaryPage>
  )
}

function headlineOf({
  kind,
  source,
  state,
  summary,
  steps,
  made: changeCount,
  kept: notUndoneCount,
  kept_addresses: keptCount,
}: Import): string {
  const total = results.reduce((sum, result) => sum + (summary[result] ?? 0), 0)
  // The file's lines are fewer than the entries, which include the networks and VLANs that those lines need.
  const willChange = (n: number): string =>
    total === 1 && n === 1 ? t('onlyEntryWillChange') : t('entriesWillChange', { n, all: total })
  switch (state) {
    case 'planned':
      // A pool has a row, but is made with its network.
      if (kind === 'copy') return willChange(summary.add)
      // A row of a source's run can take several steps.
      if (source && steps > 0) {
        const { add, change, missing = 0, remove = 0 } = summary
        return willChange(add + change + missing + remove)
      }
      if (steps > 0) return willChange(steps - keptCount)
      return summary.same === total && !summary.unread
        ? t('nothingNew')
        : t('nothingWillChange', { refused: summary.refused, skipped: summary['left-out'] })
    case 'applying':
      return t('isImporting')
    case 'undoing':
      return t('isUndoing')
    case 'applied':
      return changeCount === 0 ? t('nothingChanged') : t('nChangesMade', { n: changeCount })
    case 'undone':
      return notUndoneCount === 0
        ? t(kind === 'copy' ? 'copyUndone' : 'importUndone')
        : t(kind === 'copy' ? 'copyPartlyUndone' : 'importPartlyUndone', { n: notUndoneCount })
    default:
      return t(kind === 'copy' ? 'copyStopped' : 'importStopped')
  }
}

function UnreadLines({ importJob }: { readonly importJob: Import }): ReactNode {
  const {
    summary: { unread = 0 },
    unread_lines: lines,
  } = importJob
  if (unread === 0) return null
  const excerpts = lines.map(
    ({ row, sheet, text }) => `${[sheet, row].filter(Boolean).join(' ').padStart(4)}  ${text}`,
  )
  if (unread > lines.length) excerpts.push(t('andMore', { n: unread - lines.length }))
  return (
    <details className="unread" open={unread <= OPEN_LINES_MAX}>
      <summary>{t('nUnread', { n: unread })}</summary>
      <pre>{excerpts.join('\n')}</pre>
    </details>
  )
}

function Losses({
  importJob: { id, left_behind: count },
}: {
  readonly importJob: Import
}): ReactNode {
  const entries = useWholeList(['import-left-behind', id, count], {
    path: '/api/v1/imports/{id}/left-behind',
    params: { id },
  })
  return entries ? <LeftBehind entries={entries} /> : <Loading />
}

function Progress({ importJob }: { readonly importJob: Import }): ReactNode {
  const { state, steps, done, made: changeCount } = importJob
  // An undo counts `made` down, so its first value is kept as the total.
  const [total] = useState(state === 'undoing' ? changeCount : steps)
  const completed = state === 'undoing' ? total - changeCount : done
  return <progress aria-label={t('underWay')} max={total} value={completed} />
}

/** A click on Import that leaves a corrected cell only updates the preview, as the user has not seen its outcome yet. */
function CorrectionStatus(): ReactNode {
  const isPlanning = useIsPlanning()
  const n = useCorrections().length
  return (
    <span className="import-status" role="status">
      {isPlanning ? t('importReplanning') : n > 0 && t('importCorrected', { n })}
    </span>
  )
}

function Actions({ importJob }: { readonly importJob: Import }): ReactNode {
  const { id, kind, source, state, steps, made: changeCount, summary } = importJob
  // True while the preview is being recomputed after an option was changed.
  const isPlanning = useIsPlanning()
  // Each import reservation is a step too. They count as rows only if the import does nothing else.
  const rowCount = steps - importJob.kept_addresses || steps
  const importLabel = source ? t('sourceApplyRun') : t('importEntries', { n: rowCount })
  return (
    <>
      {state === 'planned' && steps > 0 && (
        <ActionButton
          variant="filled"
          isWaiting={isPlanning}
          work={() => runImportAction(id, 'apply')}
        >
          {kind === 'copy' ? t('copy') : importLabel} <Icon name="to" />
        </ActionButton>
      )}
      {state === 'planned' && steps === 0 && importJob.configures_dhcp && (
        <ActionButton
          variant="filled"
          isWaiting={isPlanning}
          work={() => runImportAction(id, 'apply')}
        >
          {t('useForTakeOver')}
        </ActionButton>
      )}
      {state === 'stopped' && kind === 'copy' && (
        <ActionButton variant="filled" work={() => runImportAction(id, 'apply')}>
          {t('finishCopy')}
        </ActionButton>
      )}
      {(state === 'applied' || state === 'stopped') && changeCount > 0 && (
        <UndoImport importJob={importJob} />
      )}
      {summary.refused > 0 && kind !== 'copy' && !isUnderWay(importJob) && (
        <ActionButton work={() => saveRefused(importJob)}>
          {t('downloadRefused', { n: summary.refused })}
        </ActionButton>
      )}
      {state === 'planned' && steps > 0 && <span className="quiet">{t('canBeUndone')}</span>}
    </>
  )
}
