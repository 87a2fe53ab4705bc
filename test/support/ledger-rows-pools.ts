// Contract tests for pools in LedgerRows: blocks, ended allocations, number pools and their numbers, pending deletions.
// `image()` returns what a ledger loads at startup. `ended(900)` marks an allocation as released and on hold until time
// 900, and `ended(null)` as released without a hold.
import type { LedgerImage, LedgerRows, PendingPoolDeletion } from '../../src/ledger/index.js'
import {
  allocationRow,
  HIGH_LIMIT,
  ids,
  networkRow,
  numberPoolRow,
  numberRow,
  poolFacet,
  releasedFields,
  type WithRows,
} from './ledger-rows-samples.js'

const endedIds = (image: LedgerImage, networkId: number, sinceRevision: number) =>
  [...image.endedClaims(networkId, sinceRevision)].map(claim => claim.id)
const numberTexts = (image: LedgerImage) =>
  [...image.numberClaims()].map(({ id, poolId, value }) => `${id}: ${poolId} ${value}`)

export function testBlocks(withRows: WithRows): void {
  const block = (id: number, blockId: number | null, first: bigint) =>
    allocationRow({ id, blockId, first, last: first + 3n, kind: 'block', prefixLength: 30 })

  withRows(
    'live blocks are listed by blockId, those without one first, up to the limit',
    (t, { rows }) => {
      for (const row of [
        block(1, 9, 0n),
        block(2, null, 4n),
        block(3, 3, 8n),
        block(4, null, 12n),
      ]) {
        rows.insertAllocation(row)
      }
      rows.insertAllocation(allocationRow({ id: 5, first: 20n }))
      rows.insertAllocation(allocationRow({ id: 6, first: 21n, last: 24n, kind: 'run' }))
      rows.insertAllocation({ ...block(7, 1, 28n), networkId: 2 })
      t.strictSame(ids(rows.liveBlocks(1, HIGH_LIMIT)), [2, 4, 3, 1])
      t.strictSame(ids(rows.liveBlocks(1, 3)), [2, 4, 3])
      t.strictSame(rows.liveBlocks(2, HIGH_LIMIT), [{ ...block(7, 1, 28n), networkId: 2 }])
      t.strictSame(rows.liveBlocks(3, HIGH_LIMIT), [])
    },
  )

  withRows('a block that ended or is on hold is no longer live', (t, { rows }) => {
    for (const id of [1, 2, 3]) rows.insertAllocation(block(id, id, BigInt(id * 4)))
    rows.updateAllocation({ ...block(1, 1, 4n), ...releasedFields(null) })
    rows.updateAllocation({ ...block(3, 3, 12n), ...releasedFields(900) })
    t.strictSame(ids(rows.liveBlocks(1, HIGH_LIMIT)), [2])
    rows.updateAllocation(block(2, 12, 8n))
    t.strictSame(rows.liveBlocks(1, HIGH_LIMIT), [block(2, 12, 8n)], 'the blockId can be updated')
  })

  withRows('the blocks of a deleted network are still found', (t, { rows, image }) => {
    rows.networks.save(networkRow({ id: 1, pool: poolFacet({ id: 1 }) }))
    rows.insertAllocation(block(1, 1, 0n))
    rows.networks.delete(1)
    t.strictSame(ids(rows.liveBlocks(1, HIGH_LIMIT)), [1])
    t.strictSame(
      [...image().claims()].map(({ networkId, first }) => [networkId, first]),
      [[1, 0n]],
    )
  })
}

export function testEndedClaims(withRows: WithRows): void {
  withRows(
    'ended claims are listed in (revision, id) order, with their ranges',
    (t, { rows, image }) => {
      const past = (id: number, revision: number, first: bigint) =>
        allocationRow({
          id,
          first,
          last: first + 1n,
          kind: 'run',
          revision,
          ...releasedFields(null),
        })
      rows.insertAllocation(past(1, 9, 30n))
      rows.insertAllocation(past(2, 5, 20n))
      rows.insertAllocation(past(4, 7, 10n))
      rows.insertAllocation(past(3, 7, 1n << 100n))
      rows.insertAllocation({ ...past(5, 8, 50n), status: 'expired' })
      rows.insertAllocation({ ...past(6, 8, 60n), networkId: 2 })
      rows.insertAllocation(allocationRow({ id: 7, first: 70n, revision: 8 }))
      rows.insertAllocation(
        allocationRow({ id: 8, first: 80n, revision: 8, ...releasedFields(900) }),
      )
      t.strictSame(endedIds(image(), 1, 0), [2, 3, 4, 5, 1])
      t.strictSame(endedIds(image(), 1, 7), [3, 4, 5, 1])
      t.strictSame(endedIds(image(), 1, 10), [])
      t.strictSame([...image().endedClaims(2, 8)], [{ id: 6, revision: 8, first: 60n, last: 61n }])
      t.strictSame([...image().endedClaims(1, 5)][1], {
        id: 3,
        revision: 7,
        first: 1n << 100n,
        last: (1n << 100n) + 1n,
      })
    },
  )

  withRows(
    'a held claim counts as ended from the revision that ends the hold',
    (t, { rows, image }) => {
      rows.insertAllocation(allocationRow({ id: 1, first: 1n, revision: 4 }))
      rows.updateAllocation(
        allocationRow({ id: 1, first: 1n, revision: 6, ...releasedFields(900) }),
      )
      t.strictSame(endedIds(image(), 1, 0), [])
      rows.updateAllocation(
        allocationRow({ id: 1, first: 1n, revision: 8, ...releasedFields(null) }),
      )
      t.strictSame(endedIds(image(), 1, 8), [1])
    },
  )
}

export function testNumbers(withRows: WithRows): void {
  withRows(
    'number pools of every kind are read back unchanged, in id order',
    (t, { rows, image }) => {
      const all = [
        numberPoolRow({ id: 1, description: '', name: 'RT “ü”/%' }),
        numberPoolRow({ id: 2, kind: 'rd', format: 1, administrator: '10.0.0.1', rangeEnd: 65535 }),
        numberPoolRow({ id: 3, kind: 'rd', format: 2, administrator: '4294967295', rangeEnd: 9 }),
        numberPoolRow({ id: 4, kind: 'vlan', format: null, administrator: null, rangeEnd: 4094 }),
        numberPoolRow({ id: 5, kind: 'vlan', format: null, administrator: 'campus', rangeEnd: 99 }),
        numberPoolRow({ id: 10, kind: 'asn', format: null, administrator: null, rangeStart: 1 }),
      ]
      for (const pool of [...all].reverse()) rows.numberPools.save(pool)
      rows.numberPools.save(numberPoolRow({ id: 6 }))
      rows.numberPools.delete(6)
      t.strictSame(image().numberPools, all)
      const changed = numberPoolRow({ id: 1, description: 'new', updatedMs: 5, revision: 9 })
      rows.numberPools.save(changed)
      t.strictSame(image().numberPools, [changed, ...all.slice(1)])
    },
  )

  withRows('a number is found by pool and value while it is live', (t, { rows }) => {
    const full = numberRow({ id: 1, value: 0xffffffff, description: '', owner: 'customer “a”' })
    rows.insertNumberClaim(full)
    rows.insertNumberClaim(numberRow({ id: 2, value: 0, poolId: 2 }))
    t.strictSame(rows.numberClaim(1, 0xffffffff), full)
    t.equal(rows.numberClaim(1, 0), null)
    t.equal(rows.numberClaim(3, 0), null)
    rows.updateNumberClaim({ ...full, status: 'released', releasedMs: 9, revision: 8 })
    t.equal(rows.numberClaim(1, 0xffffffff), null)
    rows.insertNumberClaim(numberRow({ id: 3, value: 0xffffffff }))
    t.equal(rows.numberClaim(1, 0xffffffff)?.id, 3, 'it may be handed out again')
    t.equal(rows.numberClaim(2, 0)?.id, 2)
  })

  withRows('live numbers of a pool come in id order, up to the limit', (t, { rows, image }) => {
    const values = [50, 7, 9, 8]
    values.forEach((value, at) => {
      rows.insertNumberClaim(numberRow({ id: at + 1, value }))
    })
    rows.insertNumberClaim(numberRow({ id: 5, value: 1, poolId: 11 }))
    rows.insertNumberClaim(numberRow({ id: 6, value: 2, poolId: 2 }))
    rows.updateNumberClaim(numberRow({ id: 3, value: 9, status: 'released', releasedMs: 4 }))
    t.strictSame(ids(rows.numberClaims(1, HIGH_LIMIT)), [1, 2, 4])
    t.strictSame(ids(rows.numberClaims(1, 2)), [1, 2])
    t.strictSame(rows.numberClaims(2, HIGH_LIMIT), [numberRow({ id: 6, value: 2, poolId: 2 })])
    t.strictSame(rows.numberClaims(3, HIGH_LIMIT), [])
    const expected = ['2: 1 7', '4: 1 8', '1: 1 50', '6: 2 2', '5: 11 1']
    t.strictSame(numberTexts(image()), expected, 'the image lists them by (pool, value)')
    t.strictSame(numberTexts(image()), expected, 'and can be read again')
  })

  withRows('the numbers of a deleted pool are still found', (t, { rows, image }) => {
    rows.numberPools.save(numberPoolRow({ id: 1 }))
    rows.insertNumberClaim(numberRow({ id: 1, value: 7 }))
    rows.numberPools.delete(1)
    t.strictSame(ids(rows.numberClaims(1, HIGH_LIMIT)), [1])
    t.strictSame(numberTexts(image()), ['1: 1 7'])
  })
}

export function testDeletions(withRows: WithRows): void {
  const networkDeletion = (networkId: number, revision: number): PendingPoolDeletion => {
    return { kind: 'network', networkId, timeMs: 50, revision }
  }
  const numberPoolDeletion = (id: number, revision: number): PendingPoolDeletion => {
    return { kind: 'number-pool', pool: numberPoolRow({ id }), timeMs: 60, revision }
  }

  withRows('pending deletions are listed by (revision, kind, id)', (t, { rows, image }) => {
    const [a, b, c, d] = [
      networkDeletion(9, 4),
      networkDeletion(10, 4),
      numberPoolDeletion(2, 4),
      networkDeletion(2, 5),
    ]
    for (const deletion of [d, c, b, a]) rows.saveDeletion(deletion)
    t.strictSame(rows.deletions(HIGH_LIMIT), [a, b, c, d])
    t.strictSame(rows.deletions(2), [a, b])
    t.strictSame(image().deletions, [a, b, c, d])
    rows.endDeletion(a)
    rows.endDeletion(c)
    t.strictSame(rows.deletions(HIGH_LIMIT), [b, d])
    t.strictSame(image().deletions, [b, d])
  })

  const writeAll = (rows: LedgerRows, id: number) => {
    rows.networks.save(networkRow({ id, first: BigInt(id) << 24n, pool: poolFacet({ id }) }))
    rows.numberPools.save(numberPoolRow({ id }))
    rows.insertNumberClaim(numberRow({ id, value: id, poolId: id }))
    rows.saveDeletion(networkDeletion(id, id))
    for (const sequence of ['pool', 'block', 'number-pool', 'number'] as const) {
      rows.nextId(sequence)
    }
  }

  withRows('a rolled-back savepoint also restores pools and numbers', (t, { rows, image }) => {
    writeAll(rows, 1)
    const currentState = () => {
      const { networks, numberPools, deletions } = image()
      return [networks, numberPools, deletions, numberTexts(image())]
    }
    const expected = currentState()
    rows.atomically(() => {
      writeAll(rows, 2)
      rows.updateNumberClaim(numberRow({ id: 1, value: 1, status: 'released', releasedMs: 3 }))
      rows.networks.save(networkRow({ id: 1, first: 1n << 24n }))
      rows.numberPools.delete(1)
      rows.endDeletion(networkDeletion(1, 1))
      t.equal(rows.numberClaim(1, 1), null)
      return false
    })
    t.strictSame(currentState(), expected)
    t.strictSame(rows.numberClaim(1, 1), numberRow({ id: 1, value: 1 }))
    t.strictSame(rows.deletions(HIGH_LIMIT), [networkDeletion(1, 1)])
    t.strictSame([rows.nextId('pool'), rows.nextId('block')], [2, 2])
    t.strictSame([rows.nextId('number-pool'), rows.nextId('number')], [2, 2])
  })
}
