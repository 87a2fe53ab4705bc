// Applies a batch of committed entries inside the caller's SQLite transaction. The ledger (the business rules) executes
// each command and writes the rows.

import type { Ledger } from '../ledger/index.js'
import { AssertionError, assert, unreachable } from '../lib/index.js'
import type { ApplyEntry } from '../raft/index.js'
import { decodeRequest } from './codec/request-codec.js'
import type { SqliteRows } from './rows.js'
import type { AppliedRequest } from './types.js'

/** @returns the outcomes in log order @throws if an entry cannot be decoded or the ledger detects a bug */
export function applyEntries(
  entries: readonly ApplyEntry[],
  { rows, ledger }: { readonly rows: SqliteRows; readonly ledger: Ledger },
): AppliedRequest[] {
  const applied: AppliedRequest[] = []
  const { state } = rows
  for (const entry of entries) {
    if (entry.index !== state.appliedIndex + 1) {
      throw new AssertionError(
        `entry ${entry.index} does not follow the applied entry ${state.appliedIndex}`,
      )
    }
    switch (entry.kind) {
      case 'command': {
        const request = decodeRequest(entry.data)
        const at = { revision: entry.index, timeMs: entry.timeMs }
        const outcome = ledger.execute(request, at)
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
  return applied
}
