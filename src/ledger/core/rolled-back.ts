// Runs a rule for a preview, and takes back everything that it wrote.
import type { LedgerState } from './command-context.js'
import type { LedgerRows } from './ports.js'

export function rolledBack<Result>(
  rows: LedgerRows,
  memory: LedgerState,
  run: () => Result,
): Result {
  let result!: Result
  const attempt = (): false => {
    result = run()
    return false
  }
  rows.atomically(() => {
    const { cluster } = memory
    memory.undo.attempt(attempt)
    memory.cluster = cluster
    return false
  })
  return result
}
