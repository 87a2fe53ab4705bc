// Numbering of the history records (Changes) that one command writes.

import { CommandContext } from '../../../src/ledger/core/command-context.js'
import { emptyState } from '../../../src/ledger/ledger-memory.js'
import { commandTable } from '../../../src/ledger/registry.js'
import { MemoryRows } from '../../support/memory-rows.js'
import { t } from '../../support/tap.js'

t.test('a rolled-back step leaves no gap in the numbering of history records', async t => {
  const rows = new MemoryRows()
  const state = emptyState(rows)
  const origin = { actor: 'alice', clientAddress: null, userAgent: null }
  const [revision, timeMs, rulesVersion] = [5, 1000, 1]
  const context = new CommandContext(
    rows,
    state,
    revision,
    timeMs,
    origin,
    rulesVersion,
    commandTable,
  )
  const record = (id: number) => context.record('vrf.created', 'vrf', id, null, { id })
  record(1)
  // Returning false rolls the step back.
  context.atomically(() => {
    record(2)
    return false
  })
  context.atomically(() => {
    record(3)
    return true
  })
  record(4)
  t.strictSame(
    rows.changes().map(change => [change.revision, change.n, change.entityId, change.timeMs]),
    [
      [5, 0, 1, 1000],
      [5, 1, 3, 1000],
      [5, 2, 4, 1000],
    ],
  )
})
