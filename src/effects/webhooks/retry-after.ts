// Pauses a webhook for as long as its receiver asks with the Retry-After header (RFC 9110, 10.2.3).
import {
  comparePositions,
  type DeliveryAttempt,
  type PendingDelivery,
  type Webhook,
} from '../../ledger/index.js'
import { retryDelayMs } from './webhook-queue.js'

export type PauseReads = {
  pendingDeliveries(webhookId: number): readonly PendingDelivery[]
  /** Newest first. */
  attemptPage(
    webhookId: number,
    window: { readonly skip: number; readonly limit: number },
  ): { readonly rows: readonly DeliveryAttempt[] }
}

/** A receiver cannot pause its webhook for longer than this with one response. */
export const RETRY_AFTER_MAX_MS = 3_600_000

const SECONDS = /^\d+(\.\d+)?$/
/** All three date formats of HTTP begin with the day of the week. `Date.parse` alone would accept text such as "-5". */
const HTTP_DATE = /^(Mon|Tue|Wed|Thu|Fri|Sat|Sun)/

/**
 * @param nowMs ms since 1970
 * @returns how long the receiver asks the sender to wait, up to the limit; 0 if the header is missing or malformed
 */
export function retryAfterMs(header: string | undefined, nowMs: number): number {
  const waitMs = requestedWaitMs(header?.trim() ?? '', nowMs)
  return waitMs > 0 ? Math.min(Math.ceil(waitMs), RETRY_AFTER_MAX_MS) : 0
}

function requestedWaitMs(text: string, nowMs: number): number {
  if (SECONDS.test(text)) return Number(text) * 1000
  if (!HTTP_DATE.test(text)) return 0
  // The asctime format names no time zone, but is in UTC like the others.
  return Date.parse(/GMT|UTC|[+-]\d{4}$/.test(text) ? text : `${text} GMT`) - nowMs
}

/**
 * What is left of a pause that began under an earlier leader. The state shows it as a retry that was scheduled later
 * than the usual delay, after one of the two attempts that can run at the same time.
 * @param times the cluster's time, and the usual delay before a second attempt
 */
export function inheritedPauseMs(
  reads: PauseReads,
  { id, updatedMs }: Webhook,
  { nowMs, retryMs }: { readonly nowMs: number; readonly retryMs: number },
): number {
  const pending = reads.pendingDeliveries(id)
  if (pending.length === 0) return 0
  const latest = reads.attemptPage(id, { skip: 0, limit: 2 }).rows
  const remainders = latest.map(({ position, attempt, attemptedMs }) => {
    const retry = pending.find(each => comparePositions(each.position, position) === 0)
    const wasEditedSince = updatedMs > attemptedMs
    if (retry?.attempts !== attempt || wasEditedSince) return 0
    const delayMs = retry.dueMs - attemptedMs
    // The delay is an upper bound, in case the cluster's clock was set back.
    return delayMs > retryDelayMs(retryMs, attempt) ? Math.min(delayMs, retry.dueMs - nowMs) : 0
  })
  return Math.max(0, ...remainders)
}
