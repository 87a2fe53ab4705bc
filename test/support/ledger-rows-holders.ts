// Contract tests for every implementation of HolderRows, and of the holders' names on other rows.
import type { HolderRow } from '../../src/ledger/index.js'
import { allocationRow, networkRow, type WithRows } from './ledger-rows-samples.js'

/** In key order. As UTF-16, the last two would change places. */
const sorted: readonly HolderRow[] = [
  { name: 'a', kind: 'allocation', placeId: 1, id: 9, revision: 1 },
  { name: 'a', kind: 'allocation', placeId: 2, id: 3, revision: 2 },
  { name: 'a', kind: 'network', placeId: 2, id: 2, revision: 3 },
  { name: 'a', kind: 'number', placeId: 1, id: 1, revision: 4 },
  { name: '\uffee', kind: 'allocation', placeId: 2, id: 4, revision: 5 },
  { name: '\u{1f600}', kind: 'allocation', placeId: 1, id: 5, revision: 6 },
]

export function testHolderRows(withRows: WithRows): void {
  withRows('holders are found by name, and paged from any key', (t, { rows }) => {
    const { holders } = rows
    for (const row of sorted.toReversed()) holders.insert(row)
    t.strictSame(holders.named('a', 'allocation', null), sorted.slice(0, 2))
    t.strictSame(holders.named('a', 'allocation', 2), [sorted[1]])
    for (const [index, after] of sorted.entries()) {
      const rest = sorted.slice(index + 1)
      t.strictSame(holders.page(after, null, 2), rest.slice(0, 2))
      for (const placeId of [1, 2])
        t.strictSame(
          holders.page(after, placeId, 9),
          rest.filter(row => row.placeId === placeId),
        )
    }
    rows.atomically(() => {
      for (const row of sorted) t.strictSame(holders.delete(row), row)
      for (const row of sorted) t.equal(holders.delete(row), null)
      return false
    })
    t.equal(holders.named('a', 'allocation', null).length, 2)
  })

  withRows('holders that were requested elsewhere are found by name', (t, { rows }) => {
    const terms = { isTraced: true, requestedLength: 24, leaseMs: 5 }
    const requested = sorted.map(row => ({ ...row, requestedIn: [2], ...terms }))
    for (const row of sorted) rows.holders.insert(row)
    t.strictSame(rows.holders.displaced('a', 'allocation'), [])
    for (const row of requested) rows.holders.update(row)
    t.strictSame(rows.holders.displaced('a', 'allocation'), requested.slice(0, 1))
  })

  withRows('rows keep the names of their holders', (t, { rows }) => {
    const held = { holders: ['a', 'b'] }
    const allocation = allocationRow({ id: 1, first: 5n, ...held })
    rows.insertAllocation(allocation)
    t.strictSame(rows.allocation(1), allocation)
    const network = networkRow({ id: 1, ...held })
    rows.networks.save(network)
    t.strictSame(rows.networks.byKey(1), network)
  })
}
