// Applies a batch of committed entries inside the caller's SQLite transaction. The ledger (the business rules) executes
// each command and writes the rows.

import type { Ledger, Outcome } from '../ledger/index.js'
import { AssertionError, activities, assert, unreachable } from '../lib/index.js'
import type { ApplyEntry } from '../raft/index.js'
import { decodeRequest } from './codec/request-codec.js'
import type { SqliteRows } from './rows.js'
import { type BatchResult, isBugInRule } from './rule-failures.js'
import type { AppliedRequest } from './types.js'

/**
 * @param refusedIndex the index of an entry whose rule is known to throw, or 0. It is refused with `internal-error`.
 * @throws if an entry cannot be decoded or was written by a newer version, or if the disk fails
 */
export function applyEntries(
  entries: readonly ApplyEntry[],
  refusedIndex: number,
  { rows, ledger }: { readonly rows: SqliteRows; readonly ledger: Ledger },
): BatchResult {
  const applied: AppliedRequest[] = []
  let hasEndedImport = false
  const { state, commandSavepoint: savepoint } = rows
  for (const entry of entries) {
    if (entry.index !== state.appliedIndex + 1) {
      throw new AssertionError(
        `entry ${entry.index} does not follow the applied entry ${state.appliedIndex}`,
      )
    }
    switch (entry.kind) {
      case 'command': {
        const request = decodeRequest(entry.data)
        activities.switchTo(`command ${request.command.type}`)
        const at = { revision: entry.index, timeMs: entry.timeMs }
        let outcome: Outcome
        savepoint.begin()
        try {
          outcome =
            entry.index === refusedIndex
              ? ledger.refuseAsBug(request, at)
              : ledger.execute(request, at)
        } catch (error) {
          if (entry.index === refusedIndex || !isBugInRule(error)) throw error
          savepoint.undo()
          const thrown = { index: entry.index, command: request.command.type, error }
          return { applied, thrown, hasEndedImport }
        }
        savepoint.keep()
        if (request.command.type === 'import.advance') hasEndedImport ||= isLastSlice(outcome)
        applied.push({ session: request.session, sequence: request.sequence, outcome })
        break
      }
      case 'membership':
        assert(entry.membership !== null, 'a membership entry comes with its configuration')
        state.membership = entry.membership
        break
      case 'empty':
        break
      default:
        unreachable(entry.kind, 'kind of entry')
    }
    state.appliedIndex = entry.index
    state.appliedTerm = entry.term
    state.appliedTimeMs = entry.timeMs
  }
  activities.switchTo(null)
  return { applied, thrown: null, hasEndedImport }
}

function isLastSlice(outcome: Outcome): boolean {
  return outcome.ok && outcome.result.type === 'slice' && !outcome.result.more
}
