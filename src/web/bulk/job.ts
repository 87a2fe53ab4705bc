// Runs a confirmed bulk edit. The state is kept outside React, so that leaving the page loses no outcome.
import { Action } from '../api/action'
import { call, Refusal } from '../api/call'
import { Submission } from '../api/submission'
import type { Warning } from '../api/warnings'
import { announce } from '../parts/announce'
import { type TextKey, t } from '../ui/i18n'
import { showError } from '../ui/Notice'
import {
  type BatchOutcome,
  type RowChange,
  STEPS_MAX,
  sendInBatches,
  type Tally,
  type Transaction,
  untouchedTally,
} from './batches'
import { refreshLists } from './change'
import { currentJob } from './current-job'
import { clearSelection, type Kind } from './selection'

export type Job = {
  readonly kind: Kind
  readonly action: Action
  readonly total: number
  readonly tally: Tally
  /** undefined once the job has ended. */
  readonly stop: (() => void) | undefined
}

type Order = Pick<Job, 'kind'> & {
  readonly changes: readonly RowChange[]
  /** Those that the preview has shown, which are not repeated. */
  readonly warnings: readonly Warning[]
}

/** After Stop, the answer to the transaction under way is awaited for this long, because it tells what happened. */
const STOP_PATIENCE_MS = 5_000

let panelCount = 0

/** The effect of a panel that shows the job. Without a panel, the outcome is shown as a notice. */
export function watchJob(): () => void {
  panelCount += 1
  return () => {
    panelCount -= 1
    if (!currentJob.get()?.stop) currentJob.set(null)
  }
}

export async function runJob({ kind, changes, warnings }: Order): Promise<void> {
  if (currentJob.get()?.stop) return showError(t('bulkUntouched', { n: changes.length }))
  const stopping = new AbortController()
  const action = new Action()
  const base = { kind, action, total: changes.length }
  const show = (tally: Tally): void =>
    currentJob.set({ ...base, tally, stop: () => stopping.abort() })
  const askBeforeLeaving = (event: Event): void => event.preventDefault()
  show(untouchedTally(changes))
  addEventListener('beforeunload', askBeforeLeaving)
  const tally = await sendInBatches(
    changes,
    batch => write(batch, action, warnings, stopping.signal),
    show,
  )
  removeEventListener('beforeunload', askBeforeLeaving)
  // This is not awaited, because the outcome must also be shown while the node is unreachable.
  void refreshLists()
  report({ ...base, tally, stop: undefined })
}

function report(job: Job): void {
  const n = job.tally.changed.length
  const isComplete = n === job.total
  const isRoutine = isComplete && n <= STEPS_MAX
  currentJob.set(panelCount > 0 && !isRoutine ? job : null)
  // An incomplete edit keeps its selection, so that it can be repeated for the remaining rows.
  if (isComplete && panelCount > 0) clearSelection()
  if (currentJob.get()) return
  const counts = groupsOf(job).map(({ text }) => text)
  const text = isComplete ? t('nUpdated', { n }) : `${headlineOf(job)} ${counts.join(' · ')}`
  if (job.action.revisions.length > 0 || isComplete) announce(job.action, text)
  else showError(text)
}

export function headlineOf({ tally: { untouched, unknown, refusal } }: Job): string {
  const headline = t(untouched.length + unknown.length > 0 ? 'bulkStopped' : 'bulkFinished')
  return refusal ? `${headline} ${refusal.message}` : headline
}

/** The rows by outcome. The number of changed rows is stated even if it is 0. */
export function groupsOf({ tally }: Job) {
  const groups: [TextKey, readonly RowChange[]][] = [
    ['bulkChanged', tally.changed],
    ['bulkUnknown', tally.unknown],
    ['bulkSkipped', tally.skipped],
    ['bulkUntouched', tally.untouched],
  ]
  return groups
    .filter(([, rows]) => rows.length > 0 || rows === tally.changed)
    .map(([key, rows]) => ({ text: t(key, { n: rows.length }), rows }))
}

/** While the node is unreachable, `call` retries with one idempotency key until it is answered or stopped. */
async function write(
  transaction: Transaction,
  action: Action,
  warnings: readonly Warning[],
  stopped: AbortSignal,
): Promise<BatchOutcome> {
  if (stopped.aborted) return 'stopped'
  let isInDoubt = false
  let isApplied = false
  const submission = new Submission(() => (isInDoubt = true))
  for (const { message } of warnings) submission.shownWarnings.add(message)
  const stop = (): void => {
    submission.close()
    setTimeout(() => submission.cancel(), STOP_PATIENCE_MS)
  }
  stopped.addEventListener('abort', stop)
  try {
    await submission.run(async () => {
      // Only a closed submission reports that one of its attempts was left unanswered.
      await call(transaction, { action }).finally(() => submission.close())
      isApplied = true
    })
    if (isApplied) return 'applied'
    return isInDoubt ? 'unknown' : 'stopped'
  } catch (error) {
    return error instanceof Refusal && !isInDoubt && isDefinite(error) ? error : 'unknown'
  } finally {
    stopped.removeEventListener('abort', stop)
  }
}

const isDefinite = ({ status, outcome }: Refusal): boolean =>
  (status >= 400 && status < 500) || outcome === 'known'
