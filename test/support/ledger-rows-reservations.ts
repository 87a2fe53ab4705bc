// Contract tests for every implementation of ReservationRows: active reservations are found by address and by expiry
// time, ended ones only by id.
import type { LedgerImage, LedgerRows, Reservation } from '../../src/ledger/index.js'
import { HIGH_LIMIT, IPV6_LAST, ids, type WithRows } from './ledger-rows-samples.js'

export function reservationRow(
  set: Partial<Reservation> & { id: number; first: bigint },
): Reservation {
  return {
    uid: `00000000-0000-4000-8000-${String(set.id).padStart(12, '0')}`,
    networkId: 1,
    vrfId: 1,
    family: 4,
    prefixLength: set.family === 6 ? 128 : 32,
    reason: null,
    holder: 'anna',
    holderId: 3,
    status: 'active',
    createdMs: 1_700_000_000_000,
    expiresMs: null,
    endedMs: null,
    allocationId: null,
    madeNetworkId: null,
    cancelReason: null,
    isHidden: false,
    discovered: false,
    details: null,
    revision: 7,
    ...set,
  }
}

type AddressScope = Parameters<LedgerRows['reservationsOutside']>[0]

const ended = (status: Reservation['status']) =>
  ({ status, endedMs: 1_700_000_000_500, revision: 8 }) as const
/** The id, network and first address of each reservation in the `image`: what the ledger loads at startup. */
const keysOf = (image: LedgerImage) =>
  [...image.reservations()].map(({ id, networkId, first }) => ({ id, networkId, first }))

export function testReservationRows(withRows: WithRows): void {
  withRows('a reservation comes back as it was written', (t, { rows }) => {
    const full = reservationRow({
      id: 2 ** 40,
      uid: 'c0ffee00-0000-4000-8000-000000000001',
      family: 6,
      first: IPV6_LAST,
      vrfId: 9,
      reason: 'printer “3”\n第三層',
      expiresMs: 253_402_300_799_999,
    })
    rows.insertReservation(full)
    const range = { first: 1n << 127n, family: 6, prefixLength: 1 } as const
    for (const [id, networkId] of [
      [3, 7],
      [4, null],
    ] as const) {
      const row = reservationRow({ id, ...range, networkId, vrfId: id })
      rows.insertReservation(row)
      t.strictSame(rows.reservation(id), row)
    }
    rows.insertReservation(reservationRow({ id: 1, first: 0n, holder: 'system', holderId: null }))
    t.strictSame(rows.reservation(2 ** 40), full)
    t.match(rows.reservation(1), { first: 0n, holder: 'system', holderId: null })
    t.equal(rows.reservation(2), null)
  })

  withRows('active reservations are found by address, up to the limit', (t, { rows }) => {
    for (const [id, first, networkId] of [
      [1, 30n, 1],
      [2, 10n, 1],
      [3, 20n, 1],
      [4, 20n, 2],
    ] as const) {
      rows.insertReservation(reservationRow({ id, first, networkId }))
    }
    for (const [first, last, limit, expected] of [
      [0n, 9n, HIGH_LIMIT, []],
      [0n, 10n, HIGH_LIMIT, [2]],
      [11n, 29n, HIGH_LIMIT, [3]],
      [10n, 30n, HIGH_LIMIT, [2, 3, 1]],
      [0n, IPV6_LAST, 2, [2, 3]],
      [31n, IPV6_LAST, HIGH_LIMIT, []],
    ] as const) {
      const found = rows.reservationsIn(1, first, last, limit)
      t.strictSame(ids(found), expected, `${first}..${last}, ${limit}`)
    }
    t.strictSame(rows.reservationsIn(2, 0n, 99n, HIGH_LIMIT), [rows.reservation(4)])
    t.strictSame(rows.reservationsIn(3, 0n, 99n, HIGH_LIMIT), [])
  })

  withRows(
    'a reserved CIDR is found by any overlapping range, and sorts before addresses inside it',
    (t, fixture) => {
      const { rows } = fixture
      const put = (id: number, first: bigint, prefixLength = 32, networkId = 1) =>
        rows.insertReservation(reservationRow({ id, first, prefixLength, networkId }))
      put(2, 16n)
      put(1, 16n, 28)
      put(3, 31n)
      put(4, 32n)
      put(5, 0n, 30)
      put(8, 0n, 32, 3)
      put(9, 0n, 24, 3)
      put(6, 12n, 30, 2)
      put(7, 48n, 29)
      for (const [first, last, limit, expected] of [
        [16n, 16n, HIGH_LIMIT, [1, 2]],
        [17n, 17n, HIGH_LIMIT, [1]],
        [31n, 31n, HIGH_LIMIT, [1, 3]],
        [32n, 32n, HIGH_LIMIT, [4]],
        [4n, 15n, HIGH_LIMIT, []],
        [3n, 16n, HIGH_LIMIT, [5, 1, 2]],
        [20n, 50n, HIGH_LIMIT, [1, 3, 4, 7]],
        [0n, IPV6_LAST, HIGH_LIMIT, [5, 1, 2, 3, 4, 7]],
        [20n, 50n, 2, [1, 3]],
        [20n, 50n, 1, [1]],
        [16n, 50n, 1, [1]],
        [20n, 50n, 0, []],
        [33n, 47n, HIGH_LIMIT, []],
        [56n, IPV6_LAST, HIGH_LIMIT, []],
      ] as const) {
        const found = rows.reservationsIn(1, first, last, limit)
        t.strictSame(ids(found), expected, `${first}..${last}, ${limit}`)
      }
      t.strictSame(
        ids(rows.reservationsIn(3, 0n, 0n, 1)),
        [9],
        'the CIDR comes first even if it was inserted later',
      )
    },
  )

  withRows(
    'reservations outside any network are found by VRF and address',
    (t, { rows, image }) => {
      const put = (id: number, set: Partial<Reservation> & { first: bigint }) =>
        rows.insertReservation(reservationRow({ id, networkId: null, ...set }))
      put(1, { first: 16n, prefixLength: 28 })
      put(2, { first: 16n })
      put(3, { first: 0n, prefixLength: 8, vrfId: 2 })
      put(4, { first: 0n, prefixLength: 120, family: 6 })
      put(5, { first: 20n, networkId: 9 })
      put(6, { first: 24n, vrfId: 2 })
      const found = (
        first: bigint,
        last: bigint,
        set: Partial<AddressScope> = {},
        limit = HIGH_LIMIT,
      ) => ids(rows.reservationsOutside({ vrfId: 1, family: 4, first, last, ...set }, limit))
      t.strictSame(found(20n, 30n), [1])
      t.strictSame(found(0n, IPV6_LAST), [1, 2])
      t.strictSame(found(0n, IPV6_LAST, {}, 1), [1])
      t.strictSame(found(32n, 99n), [])
      t.strictSame(found(20n, 30n, { vrfId: 2 }), [3, 6])
      t.strictSame(found(20n, 30n, { family: 6 }), [4])
      t.strictSame(found(20n, 30n, { vrfId: 3 }), [])
      t.strictSame(
        keysOf(image()),
        [{ id: 5, networkId: 9, first: 20n }],
        'the image has only reservations inside a network',
      )
      const moved = reservationRow({ id: 1, first: 16n, prefixLength: 28, networkId: 9 })
      rows.updateReservation(moved)
      t.strictSame(found(0n, 99n), [2])
      t.strictSame(rows.reservationsIn(9, 17n, 17n, HIGH_LIMIT), [moved])
    },
  )

  withRows('address order holds across the whole IPv6 range', (t, { rows }) => {
    const firsts = [IPV6_LAST, 0n, 1n << 127n, 1n << 64n, 255n, 256n]
    firsts.forEach((first, at) => {
      rows.insertReservation(reservationRow({ id: at + 1, family: 6, first }))
    })
    t.strictSame(ids(rows.reservationsIn(1, 0n, IPV6_LAST, HIGH_LIMIT)), [2, 5, 6, 4, 3, 1])
  })

  withRows('a moved reservation is found in its new network only', (t, { rows, image }) => {
    rows.insertReservation(reservationRow({ id: 1, first: 10n }))
    rows.updateReservation(reservationRow({ id: 1, first: 10n, networkId: 2, revision: 9 }))
    t.strictSame(ids(rows.reservationsIn(1, 0n, 99n, HIGH_LIMIT)), [])
    t.strictSame(rows.reservationsIn(2, 0n, 99n, HIGH_LIMIT), [
      reservationRow({ id: 1, first: 10n, networkId: 2, revision: 9 }),
    ])
    t.strictSame(keysOf(image()), [{ id: 1, networkId: 2, first: 10n }])
  })

  withRows('an ended reservation is found only by its id', (t, fixture) => {
    const { rows, image } = fixture
    const ends = {
      2: ended('expired'),
      3: { ...ended('converted'), allocationId: 77, madeNetworkId: 78 },
      4: { ...ended('cancelled'), cancelReason: 'not needed “any more”' },
    }
    for (const id of [1, 2, 3, 4]) {
      rows.insertReservation(reservationRow({ id, first: BigInt(id), expiresMs: 50 }))
    }
    for (const [id, end] of Object.entries(ends)) {
      const row = reservationRow({ id: Number(id), first: BigInt(id), expiresMs: 50, ...end })
      rows.updateReservation(row)
      t.strictSame(rows.reservation(row.id), row)
    }
    t.strictSame(ids(rows.reservationsIn(1, 0n, 99n, HIGH_LIMIT)), [1])
    t.strictSame(ids(rows.dueReservations(60, HIGH_LIMIT)), [1])
    t.strictSame(keysOf(image()), [{ id: 1, networkId: 1, first: 1n }])
    rows.insertReservation(reservationRow({ id: 5, first: 2n }))
    t.strictSame(
      ids(rows.reservationsIn(1, 2n, 2n, HIGH_LIMIT)),
      [5],
      'its address may be reserved again',
    )
  })

  withRows('an ended reservation may be hidden', (t, { rows }) => {
    const row = reservationRow({ id: 1, first: 0n, prefixLength: 24, networkId: null })
    rows.insertReservation(row)
    const converted = { ...row, ...ended('converted'), madeNetworkId: 5 }
    rows.updateReservation(converted)
    rows.updateReservation({ ...converted, isHidden: true, revision: 12 })
    t.strictSame(rows.reservation(1), { ...converted, isHidden: true, revision: 12 })
    t.strictSame(ids(rows.dueReservations(Number.MAX_SAFE_INTEGER, HIGH_LIMIT)), [])
  })

  withRows('updating a missing reservation throws', (t, { rows }) => {
    t.throws(() => rows.updateReservation(reservationRow({ id: 1, first: 1n })))
    t.throws(() =>
      rows.updateReservation(reservationRow({ id: 1, first: 1n, ...ended('expired') })),
    )
    t.equal(rows.reservation(1), null)
  })

  withRows('due reservations are listed in (time, id) order, up to the limit', (t, { rows }) => {
    for (const [id, expiresMs] of [
      [1, 30],
      [2, 10],
      [3, 10],
      [4, null],
      [5, 31],
    ] as const) {
      rows.insertReservation(reservationRow({ id, first: BigInt(id), expiresMs }))
    }
    t.strictSame(ids(rows.dueReservations(9, HIGH_LIMIT)), [])
    t.strictSame(ids(rows.dueReservations(30, HIGH_LIMIT)), [2, 3, 1])
    t.strictSame(ids(rows.dueReservations(99, 2)), [2, 3])
    rows.updateReservation(reservationRow({ id: 2, first: 2n, expiresMs: 40 }))
    t.strictSame(ids(rows.dueReservations(99, HIGH_LIMIT)), [3, 1, 5, 2])
  })

  withRows('the startup image has the active reservations in id order', (t, { rows, image }) => {
    t.strictSame(keysOf(image()), [])
    const range = { id: 4, family: 6, first: 1n << 64n, prefixLength: 64, networkId: 4 } as const
    rows.insertReservation(reservationRow(range))
    t.strictSame([...image().reservations()], [range])
    rows.updateReservation(reservationRow({ ...range, ...ended('expired') }))
    for (const id of [3, 1, 2]) {
      rows.insertReservation(reservationRow({ id, first: BigInt(9 - id), networkId: id }))
    }
    t.strictSame(keysOf(image()), [
      { id: 1, networkId: 1, first: 8n },
      { id: 2, networkId: 2, first: 7n },
      { id: 3, networkId: 3, first: 6n },
    ])
  })

  withRows('a rolled-back savepoint leaves no trace', (t, { rows, image }) => {
    rows.insertReservation(reservationRow({ id: rows.nextId('reservation'), first: 1n }))
    // Returning false rolls the changes back.
    rows.atomically(() => {
      rows.updateReservation(reservationRow({ id: 1, first: 1n, ...ended('cancelled') }))
      rows.insertReservation(reservationRow({ id: rows.nextId('reservation'), first: 2n }))
      return false
    })
    t.strictSame(keysOf(image()), [{ id: 1, networkId: 1, first: 1n }])
    t.equal(rows.reservation(1)?.status, 'active')
    t.equal(rows.reservation(2), null)
    t.equal(rows.nextId('reservation'), 2)
  })
}
