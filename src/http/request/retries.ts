// Some checks of a request depend on the time or on the stored state, so a retry can fail a check that the first
// attempt passed. Such a retry must still reach the ledger, which replays the first outcome or reports a reused key.
import { ApiError } from '../answer/api-error.js'
import type { Call } from '../call.js'
import { storedOutcome } from '../commands/submit.js'

/** Whether an earlier request has used this request's Idempotency-Key. @throws GatewayError, Refused */
export async function isRetry(call: Call): Promise<boolean> {
  if (call.header('idempotency-key') === undefined) return false
  await call.awaitLinearizableRead()
  // The body is irrelevant here: a key that was used with another body has an outcome too, namely a refusal.
  return storedOutcome(call, null, 0) !== null
}

/**
 * Runs a handler again if it refused a retry because an expiry time has passed since the first attempt.
 * @throws `error` in every other case
 */
export async function retryWithPastExpiry<T>(
  call: Call,
  error: unknown,
  handle: () => T | Promise<T>,
): Promise<T> {
  const isPastExpiry = error instanceof ApiError && error.why?.code === 'future'
  if (!isPastExpiry || !(await isRetry(call))) throw error
  call.acceptsPastExpiry = true
  return handle()
}
