// Listing reservations for the /ipam endpoints, and how a reserved CIDR appears among a network's occupants (whatever
// uses its addresses).

import type { Reservation } from '../../../src/ledger/index.js'
import { occupantsOf, rangeOfOccupant } from '../../../src/ledger/space/networks/occupants.js'
import type { ReservationFilter } from '../../../src/store/reads/reads.js'
import { ReservationPages } from '../../../src/store/reads/reservation-pages.js'
import { SqliteRows } from '../../../src/store/rows.js'
import { openEmptyDatabase } from '../../support/empty-state.js'
import { reservationRow } from '../../support/ledger-rows-reservations.js'
import { allocationRow, networkRow, subnetFacet } from '../../support/ledger-rows-samples.js'
import { t } from '../../support/tap.js'

const NET_10 = 0x0a000000n
const ALL: ReservationFilter = { holderId: null, status: null, kind: null }

function openRows(t: { teardown(close: () => void): void }) {
  const db = openEmptyDatabase()
  t.teardown(() => db.close())
  return { rows: new SqliteRows(db), pages: new ReservationPages(db) }
}

const endedAs = (status: Reservation['status'], set: Partial<Reservation> = {}) =>
  ({ status, endedMs: 9, ...set }) as const

/** Stores 13 reservations. Unless set otherwise, each is an active single address whose holder is user 3. */
function openWithSamples(t: Parameters<typeof openRows>[0]) {
  const opened = openRows(t)
  const put = (id: number, set: Partial<Reservation> = {}) =>
    opened.rows.insertReservation(reservationRow({ id, first: NET_10 + 256n * BigInt(id), ...set }))
  put(1)
  put(2, { prefixLength: 24, networkId: null })
  put(3, { holderId: 4, holder: 'bert' })
  put(4, endedAs('expired', { prefixLength: 24 }))
  put(5, endedAs('converted', { madeNetworkId: 7, prefixLength: 24 }))
  put(6, endedAs('cancelled'))
  put(7, endedAs('expired', { isHidden: true }))
  put(8, endedAs('converted', { allocationId: 7, holderId: 4 }))
  put(9, { prefixLength: 26 })
  put(10, { vrfId: 2 })
  put(11, { first: 0x0b000000n })
  put(12, { family: 6, first: NET_10, prefixLength: 128 })
  put(13, { first: NET_10 - 256n, prefixLength: 24 })
  return opened
}

t.test(
  'lists /32 and /24 reservations of the default VRF in 10.0.0.0/8, newest first, unless hidden or cancelled',
  async t => {
    const { pages } = openWithSamples(t)
    const ids = (set: Partial<ReservationFilter>, skip = 0, limit = 99) => {
      const { rows, total } = pages.page({ ...ALL, ...set }, { skip, limit })
      return [rows.map(({ id }) => id), total]
    }
    t.strictSame(ids({}), [[8, 5, 4, 3, 2, 1], 6])
    t.strictSame(ids({}, 1, 2), [[5, 4], 6])
    t.strictSame(ids({}, 9, 2), [[], 6])
    t.strictSame(ids({ holderId: 3 }), [[5, 4, 2, 1], 4])
    t.strictSame(ids({ holderId: 4 }), [[8, 3], 2])
    t.strictSame(ids({ holderId: 5 }), [[], 0])
    t.strictSame(ids({ status: 'active' }), [[3, 2, 1], 3])
    t.strictSame(ids({ status: 'expired' }), [[4], 1])
    t.strictSame(ids({ status: 'converted', holderId: 3 }), [[5], 1])
    t.strictSame(ids({ kind: 'region' }), [[5, 4, 2], 3])
    t.strictSame(ids({ kind: 'host', holderId: 3 }), [[1], 1])
    t.strictSame(ids({ kind: 'host', status: 'active', holderId: 4 }), [[3], 1])
  },
)

t.test('reservations are read in full, also by UUID, whatever their status', async t => {
  const { pages, rows } = openWithSamples(t)
  for (const found of pages.page(ALL, { skip: 0, limit: 99 }).rows) {
    t.strictSame(found, rows.reservation(found.id))
    t.strictSame(pages.byUid(found.uid), found)
  }
  t.match(pages.byUid('00000000-0000-4000-8000-000000000007'), { id: 7, isHidden: true })
  t.equal(pages.byUid('00000000-0000-4000-8000-000000000099'), null)
})

t.test('a reserved CIDR is split around the addresses reserved in it, on any page', async t => {
  const { rows } = openRows(t)
  const network = networkRow({
    id: 1,
    first: NET_10,
    prefixLength: 24,
    subnet: subnetFacet({ gateway: NET_10 + 100n }),
  })
  const put = (id: number, at: bigint, prefixLength = 32) =>
    rows.insertReservation(reservationRow({ id, first: NET_10 + at, prefixLength }))
  put(1, 16n, 28)
  put(2, 16n)
  put(3, 20n)
  put(4, 21n)
  put(5, 31n)
  put(6, 40n)
  put(7, 48n, 30)
  for (const at of [48n, 49n, 50n, 51n]) put(10 + Number(at), at)
  put(8, 64n, 31)
  rows.insertAllocation(allocationRow({ id: 1, first: NET_10 + 5n }))
  const occupantsBetween = (first: bigint, last: bigint, limit: number) =>
    occupantsOf(network, rows, { first: NET_10 + first, last: NET_10 + last, limit })
  /** Each occupant as 'first-last what': last octets, then the reservation's id or the occupant's kind. */
  const describe = (found: ReturnType<typeof occupantsBetween>) =>
    found.map(occupant => {
      const { first, last } = rangeOfOccupant(occupant)
      const id = occupant.kind === 'reservation' ? occupant.reservation.id : occupant.kind
      return `${first - NET_10}-${last - NET_10} ${id}`
    })
  const all = [
    ...['5-5 allocation', '16-16 2', '17-19 1', '20-20 3', '21-21 4', '22-30 1', '31-31 5'],
    ...['40-40 6', '48-48 58', '49-49 59', '50-50 60', '51-51 61', '64-65 8', '100-100 gateway'],
  ]
  t.strictSame(describe(occupantsBetween(0n, 255n, 99)), all)
  for (let limit = 1; limit < 16; limit += 1) {
    const paged: string[] = []
    for (let from = 0n; from < 256n;) {
      const page = occupantsBetween(from, 255n, limit)
      paged.push(...describe(page))
      const end = page.at(-1)
      if (end === undefined || page.length < limit) break
      from = rangeOfOccupant(end).last - NET_10 + 1n
    }
    t.strictSame(paged, all, `${limit} at once`)
  }
  t.strictSame(
    describe(occupantsBetween(18n, 25n, 9)),
    ['18-19 1', '20-20 3', '21-21 4', '22-25 1'],
    'clipped to the requested range',
  )
  t.strictSame(describe(occupantsBetween(20n, 20n, 1)), ['20-20 3'], 'the address itself')
  t.strictSame(describe(occupantsBetween(24n, 24n, 1)), ['24-24 1'])
})
