// Idempotency-Key handling: the first outcome is stored and replayed for retries with the same body.
import type { IdempotencyKey } from './commands.js'
import type { Outcome } from './outcomes.js'
import type { LedgerRows } from './ports.js'

/**
 * The outcome for a known key, or null for a new one.
 * Refusals are replayed too, so the response never depends on when the client retries.
 */
export function replayIdempotentOutcome(
  rows: LedgerRows,
  key: IdempotencyKey,
  revision: number,
): Outcome | null {
  // `scopeHash` covers the user, method, path and key; `requestHash` covers the query, body and If-Match.
  const record = rows.idempotencyRecord(key.scopeHash)
  if (record === null) return null
  if (record.requestHash === key.requestHash) return { ...record.outcome, revision }
  const refusal = { code: 'idempotency-key-reused' } as const
  return { revision, originalRevision: revision, ok: false, refusal }
}

/** Stores the outcome of the first request with this key. */
export function storeIdempotentOutcome(
  rows: LedgerRows,
  key: IdempotencyKey,
  timeMs: number,
  outcome: Outcome,
): void {
  const { scopeHash, requestHash } = key
  rows.saveIdempotencyRecord({ scopeHash, requestHash, timeMs, outcome })
}
