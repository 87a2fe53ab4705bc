// Runs `expire` or `sweep` until no row is left. If a batch meets a bug in a rule, the job goes on one row at a time
// and sets aside the row that fails, so that one bad lease does not keep all others from expiring.

import type { GatewayView } from '../gateway/index.js'
import type { RowJob, SetAsideRow } from '../ledger/index.js'
import type { Log } from '../lib/index.js'
import { isInternalError, jobSubmitContext } from './job-commands.js'

export type RowJobDependencies = {
  readonly gateway: Pick<GatewayView, 'submit'>
  /** The row that the job would take first now. */
  readonly firstRow: (job: RowJob) => SetAsideRow | null
  readonly isActive: () => boolean
  readonly log: Pick<Log, 'warn'>
}

/**
 * Finding a row takes two failures, so two bad rows pass before the gateway makes the job pause. The timeout is shorter
 * than an outage, so that the gateway does not send `expire` again after one, before expiry is paused.
 */
const submitContext = { ...jobSubmitContext, failuresMax: 5, timeoutMs: 4_000 }

/** @throws GatewayError */
export async function runRowJob(
  type: RowJob,
  batchRows: number,
  { gateway, firstRow, isActive, log }: RowJobDependencies,
): Promise<void> {
  let rowsMax = batchRows
  while (isActive()) {
    const row = rowsMax === 1 ? firstRow(type) : null
    const outcome = await gateway.submit({ type, rowsMax }, submitContext)
    if (!isInternalError(outcome)) {
      if (!(outcome.ok && outcome.result.type === 'slice' && outcome.result.more)) return
    } else if (row === null) rowsMax = 1
    else {
      const marked = await gateway.submit({ type: 'row.set-aside', ...row }, jobSubmitContext)
      if (!marked.ok) return
      log.warn({ job: type, ...row }, 'a row met a bug in a rule, and was set aside')
      rowsMax = batchRows
    }
  }
}
