// Pages through the contents of a set of networks by merging the networks' indexes. A page costs one look into an index
// for each network and each row, whatever these or other networks hold. In the SQL, status 0 is live, and network 0 has
// the reservations that lie in no network.
import type { Database } from '../open.js'
import { ALLOCATION_COLUMNS, allocationFromRaw } from '../tables/allocation-row.js'
import { LEASE } from '../tables/dhcp-rows.js'
import { activeReservationFromRow, RESERVATION_COLUMNS } from '../tables/reservation-rows.js'
import type { NetworkSetReads, PageRequest } from './reads.js'

/** A place in a list. In a list by id, `expiresMs` is 0. */
type Key = { readonly expiresMs: number; readonly id: number }
/** The rows of a table, in the order of one of its indexes. */
type Source<Row> = {
  keyAfter(networkId: number, after: Key): Key | undefined
  row(id: number): Row
}
type Range = { readonly after: Key; readonly untilMs: number; readonly limit: number }

const START: Key = { expiresMs: Number.MIN_SAFE_INTEGER, id: 0 }

const byId = (from: string) =>
  `SELECT 0 AS expiresMs, id FROM ${from} AND id > @id ORDER BY id LIMIT 1`
// Given `(expires_ms, id) > (?, ?)`, SQLite would walk through all that expires at the same time.
const byExpiry = (from: string) =>
  `SELECT expires_ms AS expiresMs, id FROM ${from} AND expires_ms = @expiresMs AND id > @id
   UNION ALL SELECT expires_ms, id FROM ${from} AND expires_ms > @expiresMs ORDER BY 1, 2 LIMIT 1`

/** @returns a function that takes the ids of networks that exist */
export function networkSetReader(db: Database): (ids: readonly number[]) => NetworkSetReads {
  const sourcesOf = <Raw, Row>(table: string, columns: string, fromRaw: (raw: Raw) => Row) => {
    const row = db.prepare<[number], Raw>(`SELECT ${columns} FROM ${table} WHERE id = ?`).raw()
    return (order: typeof byId, index: string, condition = ''): Source<Row> => {
      const next = db.prepare<[object], Key>(
        order(`${table} INDEXED BY ${index} WHERE network_id = @networkId ${condition}`),
      )
      return {
        keyAfter: (networkId, { expiresMs, id }) => next.get({ networkId, expiresMs, id }),
        row: id => fromRaw(row.get(id) as Raw),
      }
    }
  }
  const claims = sourcesOf('claims', ALLOCATION_COLUMNS, allocationFromRaw)
  const past = sourcesOf('past_allocations', ALLOCATION_COLUMNS, allocationFromRaw)
  const reservations = sourcesOf('reservations', RESERVATION_COLUMNS, activeReservationFromRow)
  const withStatus = (status: number) => claims(byId, 'claims_by_network', `AND status = ${status}`)
  const live = withStatus(0)
  const all = [live, withStatus(1), withStatus(2), past(byId, 'past_allocations_by_network')]
  const leases = claims(byExpiry, 'claims_by_network_expiry', `AND status = 0 AND ${LEASE} IS NULL`)
  const conflicts = claims(
    byId,
    'conflicts_by_network',
    'AND status = 0 AND former_macs IS NOT NULL',
  )
  const active = reservations(byId, 'reservations_by_network')
  const expiring = reservations(byExpiry, 'reservations_by_network_expiry')
  return ids => {
    const orNone = [0, ...ids]
    return {
      allocationPage: (ended, page) => merge(ended ? all : [live], ids, rangeOf(page)),
      expiringLeasePage: (untilMs, after, limit) =>
        merge([leases], ids, { after: after ?? START, untilMs, limit }),
      conflictPage: page => merge([conflicts], ids, rangeOf(page)),
      activeReservations: page => merge([active], orNone, rangeOf(page)),
      expiringReservations: (untilMs, after, limit) =>
        merge([expiring], orNone, { after: after ?? START, untilMs, limit }),
    }
  }
}

function rangeOf({ afterId, limit }: PageRequest): Range {
  return { after: { expiresMs: 0, id: afterId }, untilMs: 0, limit }
}

function merge<Row>(
  sources: readonly Source<Row>[],
  networkIds: readonly number[],
  { after, untilMs, limit }: Range,
): Row[] {
  const headAfter = (source: Source<Row>, networkId: number, last: Key) => {
    const key = source.keyAfter(networkId, last)
    return key === undefined || key.expiresMs > untilMs ? [] : [{ source, networkId, key }]
  }
  // The next key of each network and source, in order. Those beyond the limit cannot get onto the page.
  const heads = sources
    .flatMap(source => networkIds.flatMap(id => headAfter(source, id, after)))
    .sort((a, b) => compare(a.key, b.key))
    .slice(0, limit)
  const rows: Row[] = []
  for (let head = heads.shift(); head && rows.length < limit; head = heads.shift()) {
    rows.push(head.source.row(head.key.id))
    for (const next of headAfter(head.source, head.networkId, head.key)) {
      const place = heads.findIndex(({ key }) => compare(key, next.key) > 0)
      heads.splice(place === -1 ? heads.length : place, 0, next)
    }
  }
  return rows
}

function compare(a: Key, b: Key): number {
  return a.expiresMs - b.expiresMs || a.id - b.id
}
