// Makes rules throw in this process, just after they have written their rows, memory and history.
import type { Test } from 'tap'
import { CommandContext } from '../../src/ledger/core/command-context.js'
import type { Image } from '../../src/ledger/index.js'

/**
 * @param errorFor is asked at each change; it returns what to throw, or null
 * @returns a function that removes the bug, as the end of the test does
 */
export function plantBug(
  t: Test,
  errorFor: (action: string, after: Image | null) => Error | null,
): () => void {
  const { record } = CommandContext.prototype
  CommandContext.prototype.record = function (...change) {
    record.apply(this, change)
    const error = errorFor(change[0], change[4])
    if (error !== null) throw error
  }
  const remove = (): void => {
    CommandContext.prototype.record = record
  }
  t.teardown(remove)
  return remove
}

/** Every change of an allocation with that host name throws. */
export function plantBugFor(t: Test, hostname: string): () => void {
  return plantBug(t, (_, after) => (after?.hostname === hostname ? new Error('planted') : null))
}
