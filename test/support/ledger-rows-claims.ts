// Contract tests for allocations in LedgerRows: lookup by range and by due time, and savepoints. A claim is an
// allocation that occupies its addresses: live, or released but on hold. The image is what a ledger loads at startup.
// `ended(ms)` gives the fields of a released allocation that is on hold until `ms`; `ended(null)` has no hold. The kind
// `run` is a range of consecutive addresses.
import type { LedgerRows } from '../../src/ledger/index.js'
import {
  allocationRow,
  changeRow,
  claimFirsts,
  detailsOf,
  HIGH_LIMIT,
  IPV6_LAST,
  ids,
  releasedFields,
  type WithRows,
} from './ledger-rows-samples.js'

export function testAllocations(withRows: WithRows): void {
  withRows('an allocation comes back as it was written', (t, { rows }) => {
    const full = allocationRow({
      id: 1,
      family: 6,
      first: IPV6_LAST - 15n,
      last: IPV6_LAST,
      kind: 'block',
      prefixLength: 124,
      blockId: 2 ** 40,
      hostname: 'web-1',
      description: '',
      owner: 'router “1”',
      tags: ['b', 'a=1'],
      expiresMs: 253_402_300_799_999,
    })
    rows.insertAllocation(full)
    rows.insertAllocation(allocationRow({ id: 2, first: 0n, kind: 'run', last: 0xffffffffn }))
    t.strictSame(rows.allocation(1), full)
    t.strictSame(
      rows.allocation(2),
      allocationRow({ id: 2, first: 0n, kind: 'run', last: 0xffffffffn }),
    )
    t.equal(rows.allocation(3), null)
  })

  withRows('an allocation keeps its details, even empty ones, after it ends', (t, fixture) => {
    const { rows } = fixture
    const full = detailsOf({
      mac: 'aa:bb:cc:00:11:22',
      formerMacs: ['aa:bb:cc:00:11:33', 'aa:bb:cc:00:11:44'],
      deviceType: 'printer “3”',
      location: 'rack 7',
      customFields: { year: 2027, owner: '第三', isLeased: true },
      allocatedBy: 2 ** 40,
      releaseReason: 'gone\n',
    })
    for (const [at, details] of [full, detailsOf(), detailsOf({ mac: 'a' }), null].entries()) {
      const row = allocationRow({ id: at + 1, first: BigInt(at), details })
      const block = { ...row, id: at + 11, kind: 'block', prefixLength: 32, blockId: 5 } as const
      for (const stored of [row, { ...block, first: row.first + 10n, last: row.last + 10n }]) {
        rows.insertAllocation(stored)
        t.strictSame(rows.allocation(stored.id), stored)
        for (const end of [releasedFields(900), releasedFields(null)]) {
          rows.updateAllocation({ ...stored, ...end })
          t.strictSame(rows.allocation(stored.id), { ...stored, ...end })
        }
      }
    }
  })

  withRows('an ended allocation can be restored', (t, { rows }) => {
    const live = allocationRow({ id: 1, first: 9n, hostname: 'web', details: detailsOf() })
    rows.insertAllocation(live)
    for (const end of [releasedFields(null), releasedFields(900)]) {
      rows.updateAllocation({ ...live, ...end })
      rows.updateAllocation(live)
      t.strictSame(rows.allocation(1), live)
      t.strictSame(rows.claimsIn(1, 9n, 9n, HIGH_LIMIT), [live])
      const past = { fromRevision: 0, fromId: 0, beforeRevision: Number.MAX_SAFE_INTEGER }
      t.strictSame(rows.pastAllocations(past, HIGH_LIMIT), [])
    }
  })

  withRows('details can be added, changed and removed', (t, { rows }) => {
    const plain = allocationRow({ id: 1, first: 9n })
    rows.insertAllocation(plain)
    for (const details of [detailsOf({ mac: 'a', formerMacs: ['b'] }), detailsOf(), null]) {
      rows.updateAllocation({ ...plain, details })
      t.strictSame(rows.claimsIn(1, 9n, 9n, HIGH_LIMIT), [{ ...plain, details }])
    }
  })

  withRows('an update replaces the whole row', (t, { rows }) => {
    rows.insertAllocation(allocationRow({ id: 1, first: 9n, hostname: 'old', expiresMs: 10 }))
    const moved = allocationRow({
      id: 1,
      first: 9n,
      networkId: 2,
      tags: ['x'],
      ...releasedFields(77),
    })
    rows.updateAllocation(moved)
    t.strictSame(rows.allocation(1), moved)
  })
}

export function testClaims(withRows: WithRows): void {
  withRows(
    'claimsIn finds what overlaps the range, in address order, up to the limit',
    (t, { rows }) => {
      rows.insertAllocation(allocationRow({ id: 1, first: 30n, last: 39n, kind: 'run' }))
      rows.insertAllocation(allocationRow({ id: 2, first: 10n, last: 19n, kind: 'run' }))
      rows.insertAllocation(allocationRow({ id: 3, first: 20n }))
      rows.insertAllocation(allocationRow({ id: 4, first: 15n, networkId: 2 }))
      const cases: [bigint, bigint, number, number[]][] = [
        [0n, 9n, HIGH_LIMIT, []],
        [0n, 10n, HIGH_LIMIT, [2]],
        [12n, 13n, HIGH_LIMIT, [2]],
        [19n, 20n, HIGH_LIMIT, [2, 3]],
        [20n, 20n, HIGH_LIMIT, [3]],
        [21n, 29n, HIGH_LIMIT, []],
        [39n, 0xffffffffn, HIGH_LIMIT, [1]],
        [40n, 0xffffffffn, HIGH_LIMIT, []],
        [0n, 0xffffffffn, HIGH_LIMIT, [2, 3, 1]],
        [0n, 0xffffffffn, 2, [2, 3]],
        [11n, 0xffffffffn, 1, [2]],
      ]
      for (const [first, last, limit, expected] of cases) {
        t.strictSame(
          ids(rows.claimsIn(1, first, last, limit)),
          expected,
          `${first}..${last}, ${limit}`,
        )
      }
      t.strictSame(ids(rows.claimsIn(2, 0n, 99n, HIGH_LIMIT)), [4])
      t.strictSame(ids(rows.claimsIn(3, 0n, 99n, HIGH_LIMIT)), [])
    },
  )

  withRows('claimsIn keeps address order across the whole IPv6 range', (t, { rows }) => {
    const firsts = [IPV6_LAST, 0n, 1n << 127n, 1n << 64n, (1n << 64n) - 1n, 255n, 256n]
    firsts.forEach((first, at) => {
      rows.insertAllocation(allocationRow({ id: at + 1, family: 6, first }))
    })
    t.strictSame(ids(rows.claimsIn(1, 0n, IPV6_LAST, HIGH_LIMIT)), [2, 6, 7, 5, 4, 3, 1])
    t.strictSame(rows.claimsIn(1, IPV6_LAST, IPV6_LAST, HIGH_LIMIT), [rows.allocation(1)])
  })

  withRows('a released allocation is found only while it is on hold', (t, { rows, image }) => {
    rows.insertAllocation(allocationRow({ id: 1, first: 10n }))
    rows.insertAllocation(allocationRow({ id: 2, first: 11n }))
    rows.updateAllocation(allocationRow({ id: 1, first: 10n, ...releasedFields(900) }))
    rows.updateAllocation(allocationRow({ id: 2, first: 11n, ...releasedFields(null) }))
    t.strictSame(ids(rows.claimsIn(1, 0n, 99n, HIGH_LIMIT)), [1])
    t.strictSame(claimFirsts(image()), [10n])
    rows.updateAllocation(allocationRow({ id: 1, first: 10n, ...releasedFields(null) }))
    t.strictSame(ids(rows.claimsIn(1, 0n, 99n, HIGH_LIMIT)), [])
    t.strictSame(claimFirsts(image()), [])
    t.equal(rows.allocation(1)?.status, 'released', 'the released row is kept')
  })

  withRows('a moved claim is found in its new network only', (t, { rows, image }) => {
    rows.insertAllocation(allocationRow({ id: 1, first: 10n, networkId: 2 }))
    rows.insertAllocation(allocationRow({ id: 2, first: 8n, networkId: 2 }))
    rows.updateAllocation(allocationRow({ id: 2, first: 8n, networkId: 3 }))
    t.strictSame(ids(rows.claimsIn(2, 0n, 99n, HIGH_LIMIT)), [1])
    t.strictSame(ids(rows.claimsIn(3, 0n, 99n, HIGH_LIMIT)), [2])
    t.strictSame(claimFirsts(image()), [10n, 8n])
  })

  withRows('a released address may be claimed again', (t, { rows }) => {
    rows.insertAllocation(allocationRow({ id: 1, first: 10n, ...releasedFields(null) }))
    rows.insertAllocation(allocationRow({ id: 2, first: 10n, ...releasedFields(null) }))
    rows.insertAllocation(allocationRow({ id: 3, first: 10n }))
    t.strictSame(ids(rows.claimsIn(1, 10n, 10n, HIGH_LIMIT)), [3])
  })

  withRows('highestClaim considers only live claims of the given network', (t, { rows }) => {
    t.equal(rows.highestClaim(1), null)
    rows.insertAllocation(allocationRow({ id: 1, first: 10n }))
    rows.insertAllocation(allocationRow({ id: 2, first: 20n, last: 29n, kind: 'run' }))
    rows.insertAllocation(allocationRow({ id: 3, first: 30n, ...releasedFields(900) }))
    rows.insertAllocation(allocationRow({ id: 4, first: 40n, ...releasedFields(null) }))
    rows.insertAllocation(allocationRow({ id: 5, first: 50n, networkId: 2 }))
    t.strictSame(rows.highestClaim(1), rows.allocation(2))
    rows.updateAllocation(
      allocationRow({ id: 2, first: 20n, last: 29n, kind: 'run', ...releasedFields(null) }),
    )
    t.equal(rows.highestClaim(1)?.id, 1)
  })

  withRows(
    'the image gives claims in (network, address) order with the fields needed at startup',
    (t, { rows, image }) => {
      rows.insertAllocation(allocationRow({ id: 1, first: 10n, networkId: 11 }))
      rows.insertAllocation(
        allocationRow({ id: 2, first: 9n, networkId: 2, ...releasedFields(900) }),
      )
      rows.insertAllocation(
        allocationRow({
          id: 3,
          first: 64n,
          last: 127n,
          kind: 'block',
          prefixLength: 26,
          networkId: 2,
        }),
      )
      rows.insertAllocation(allocationRow({ id: 4, first: 1n << 100n, networkId: 2, family: 6 }))
      rows.insertAllocation(
        allocationRow({ id: 5, first: 8n, networkId: 2, ...releasedFields(null) }),
      )
      const found = [...image().claims()].map(({ networkId, first, last, kind, status }) => {
        return { networkId, first, last, kind, status }
      })
      t.strictSame(found, [
        { networkId: 2, first: 9n, last: 9n, kind: 'address', status: 'released' },
        { networkId: 2, first: 64n, last: 127n, kind: 'block', status: 'allocated' },
        {
          networkId: 2,
          first: 1n << 100n,
          last: 1n << 100n,
          kind: 'address',
          status: 'allocated',
        },
        { networkId: 11, first: 10n, last: 10n, kind: 'address', status: 'allocated' },
      ])
      t.strictSame(claimFirsts(image()), [9n, 64n, 1n << 100n, 10n], 'can be read again')
    },
  )
}

export function testDueClaims(withRows: WithRows): void {
  withRows('expired claims come in (time, id) order, live ones only', (t, { rows }) => {
    const due = [300, 100, 200, 100, null, 201, 100]
    due.forEach((expiresMs, at) => {
      rows.insertAllocation(allocationRow({ id: at + 1, first: BigInt(at), expiresMs }))
    })
    rows.updateAllocation(
      allocationRow({ id: 7, first: 6n, expiresMs: 100, ...releasedFields(900) }),
    )
    t.strictSame(ids(rows.expiredClaims(200, HIGH_LIMIT)), [2, 4, 3])
    t.strictSame(ids(rows.expiredClaims(200, 2)), [2, 4])
    t.strictSame(ids(rows.expiredClaims(99, HIGH_LIMIT)), [])
    rows.updateAllocation(allocationRow({ id: 2, first: 1n, expiresMs: 500 }))
    t.strictSame(ids(rows.expiredClaims(200, HIGH_LIMIT)), [4, 3])
    t.strictSame(rows.expiredClaims(200, 1), [rows.allocation(4)])
  })

  withRows('holds that are over come in (time, id) order', (t, { rows }) => {
    const holdEnds = [300, 100, 200, 100, null]
    holdEnds.forEach((heldUntilMs, at) => {
      rows.insertAllocation(
        allocationRow({ id: at + 1, first: BigInt(at), ...releasedFields(heldUntilMs) }),
      )
    })
    rows.insertAllocation(allocationRow({ id: 6, first: 6n, expiresMs: 50 }))
    t.strictSame(ids(rows.endedHolds(200, HIGH_LIMIT)), [2, 4, 3])
    t.strictSame(ids(rows.endedHolds(200, 1)), [2])
    rows.updateAllocation(allocationRow({ id: 2, first: 1n, ...releasedFields(null) }))
    t.strictSame(ids(rows.endedHolds(99, HIGH_LIMIT)), [])
    t.strictSame(ids(rows.endedHolds(1000, HIGH_LIMIT)), [4, 3, 1])
  })
}

export function testSavepoint(withRows: WithRows): void {
  const writeSome = (rows: LedgerRows) => {
    const id = rows.nextId('allocation')
    rows.insertAllocation(allocationRow({ id, first: BigInt(id) }))
    rows.addChange(changeRow({ revision: id, n: 0, timeMs: 10 }))
    return id
  }

  withRows('a committed savepoint keeps what was written', (t, { rows, changes }) => {
    rows.atomically(() => {
      writeSome(rows)
      t.equal(rows.allocation(1)?.id, 1, 'reads inside see writes inside')
      return true
    })
    t.equal(rows.allocation(1)?.id, 1)
    t.equal(changes().length, 1)
    t.equal(rows.nextId('allocation'), 2)
  })

  withRows('savepoints nest', (t, { rows, changes }) => {
    rows.atomically(() => {
      writeSome(rows)
      rows.atomically(() => writeSome(rows) < 0)
      t.equal(rows.lastId('allocation'), 1, 'an inner rollback keeps the outer writes')
      rows.atomically(() => writeSome(rows) > 0)
      t.equal(changes().length, 2)
      return false
    })
    t.equal(rows.allocation(1), null)
    t.strictSame([rows.lastId('allocation'), changes().length], [0, 0])
  })

  withRows(
    'a rolled-back savepoint leaves no trace, sequences included',
    (t, { rows, image, changes }) => {
      writeSome(rows)
      rows.insertAllocation(
        allocationRow({ id: rows.nextId('allocation'), first: 90n, expiresMs: 5 }),
      )
      rows.atomically(() => {
        writeSome(rows)
        rows.updateAllocation(allocationRow({ id: 1, first: 1n, ...releasedFields(50) }))
        rows.updateAllocation(
          allocationRow({ id: 2, first: 90n, networkId: 8, ...releasedFields(null) }),
        )
        t.strictSame(ids(rows.endedHolds(50, HIGH_LIMIT)), [1])
        return false
      })
      t.equal(rows.allocation(3), null)
      t.equal(rows.allocation(1)?.status, 'allocated')
      t.strictSame(ids(rows.claimsIn(1, 0n, 99n, HIGH_LIMIT)), [1, 2])
      t.strictSame(ids(rows.expiredClaims(5, HIGH_LIMIT)), [2])
      t.strictSame(ids(rows.endedHolds(50, HIGH_LIMIT)), [])
      t.strictSame(claimFirsts(image()), [1n, 90n])
      t.equal(changes().length, 1)
      t.equal(rows.changeCount(), 1)
      t.equal(rows.nextId('allocation'), 3)
      t.equal(writeSome(rows), 4, 'later writes work normally')
      t.equal(changes().length, 2)
    },
  )
}
