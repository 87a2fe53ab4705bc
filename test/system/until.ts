// Polls for a condition, with a timeout.
import { setTimeout as sleep } from 'node:timers/promises'

const POLL_MS = 25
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
  const deadline = Date.now() + WAIT_MS_MAX
  let lastError = ''
  while (Date.now() < deadline) {
    try {
      const result = await check()
      if (result !== null && result !== false) return result
    } catch (error) {
      lastError = `: ${String(error)}`
    }
    await sleep(POLL_MS)
  }
  throw new Error(`waited in vain until ${what}${lastError}`)
}
