// Polls for a condition, with a timeout.
import { pollPause } from '../support/poll-pause.js'

/** Far longer than even a slow, busy machine needs. */
const WAIT_MS_MAX = 120_000

/**
 * Calls `check` until it returns something other than null or false, and returns that. Errors count as "not yet".
 * @param what describes the condition, for the timeout message
 * @throws on timeout, with `what` and the last error
 */
export async function until<T>(
  what: string,
  check: () => Promise<T | null | false> | T | null | false,
): Promise<T> {
  const startedMs = Date.now()
  let lastError = ''
  while (Date.now() < startedMs + WAIT_MS_MAX) {
    try {
      const result = await check()
      if (result !== null && result !== false) return result
    } catch (error) {
      lastError = `: ${String(error)}`
    }
    await pollPause(startedMs)
  }
  throw new Error(`waited in vain until ${what}${lastError}`)
}
