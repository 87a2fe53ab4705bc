// Pages through the contents of a set of networks, by the networks' indexes: the cost does not depend on what other
// networks hold. In the SQL, status 0 is live, and network 0 has the reservations that lie in no network.
import type { Allocation, Reservation } from '../ledger/index.js'
import type { Database, Statement } from './open.js'
import type { NetworkSetReads } from './reads.js'
import {
  ALLOCATION_COLUMNS,
  type AllocationRaw,
  allocationFromRaw,
} from './tables/allocation-row.js'
import {
  type ActiveReservationRow,
  activeReservationFromRow,
  RESERVATION_COLUMNS,
} from './tables/reservation-rows.js'

const IN_SET = 'network_id IN (SELECT value FROM json_each(@ids))'
const CLAIMS = `claims INDEXED BY claims_by_network WHERE ${IN_SET}`
const BY_ID = 'id > @afterId ORDER BY id LIMIT @limit'
const BY_EXPIRY = `(expires_ms, id) > (@expiresMs, @id) AND expires_ms <= @untilMs
  ORDER BY expires_ms, id LIMIT @limit`
const START = { expiresMs: Number.MIN_SAFE_INTEGER, id: 0 }

/** @returns a function that takes the ids of networks that exist */
export function networkSetReader(db: Database): (ids: readonly number[]) => NetworkSetReads {
  const prepare = <Raw, Row>(sql: string, fromRaw: (raw: Raw) => Row) => {
    const statement = db.prepare(sql).raw() as Statement<[object], Raw>
    return (values: object) => statement.all(values).map(fromRaw)
  }
  const allocations = (from: string) =>
    prepare<AllocationRaw, Allocation>(
      `SELECT ${ALLOCATION_COLUMNS} FROM ${from}`,
      allocationFromRaw,
    )
  const reservations = (order: string) =>
    prepare<ActiveReservationRow, Reservation>(
      `SELECT ${RESERVATION_COLUMNS} FROM reservations INDEXED BY reservations_by_address
       WHERE ${IN_SET} AND ${order}`,
      activeReservationFromRow,
    )
  const live = allocations(`${CLAIMS} AND status = 0 AND ${BY_ID}`)
  const held = allocations(`${CLAIMS} AND status IN (1, 2) AND ${BY_ID}`)
  const past = allocations(
    `past_allocations INDEXED BY past_allocations_by_network WHERE ${IN_SET} AND ${BY_ID}`,
  )
  const leases = allocations(`${CLAIMS} AND status = 0 AND ${BY_EXPIRY}`)
  const [active, expiring] = [reservations(BY_ID), reservations(BY_EXPIRY)]
  const tagCounts = prepare(
    `SELECT tag.value, count(*)
     FROM (SELECT tags FROM ${CLAIMS} AND status = 0 AND tags <> '[]'), json_each(tags) AS tag GROUP BY 1`,
    (raw: [string, number]) => raw,
  )
  return networkIds => {
    const [ids, orNone] = [JSON.stringify(networkIds), JSON.stringify([0, ...networkIds])]
    return {
      allocationPage: (ended, page) =>
        (ended ? [live, held, past] : [live])
          .flatMap(read => read({ ids, ...page }))
          .sort((a, b) => a.id - b.id)
          .slice(0, page.limit),
      expiringLeasePage: (untilMs, after, limit) =>
        leases({ ids, untilMs, limit, ...(after ?? START) }),
      activeReservations: page => active({ ids: orNone, ...page }),
      expiringReservations: (untilMs, after, limit) =>
        expiring({ ids: orNone, untilMs, limit, ...(after ?? START) }),
      tagCounts: () => tagCounts({ ids }),
    }
  }
}
