// Reservation rows: active ones in one table, ended ones in another. A single address has a NULL prefix length, and a
// reservation outside any network has network id 0. The column `discovered` also marks import reservations.

import {
  type AddressRange,
  addressBits,
  bytesToAddress,
  type Family,
  families,
  isSingleAddress,
  networkRange,
  type Reservation,
  ReservationDetails,
  type ReservationRows,
  rangesOverlap,
  reservationStatuses,
} from '../../ledger/index.js'
import { assert } from '../../lib/index.js'
import type { Database, Statement } from '../open.js'
import { RecordCodec } from '../records/record-codec.js'
import { blobOf } from './address-blob.js'

export const RESERVATION_COLUMNS = `id, uid, network_id, vrf_id, family, first, reason, holder, holder_id,
  created_ms, expires_ms, revision, prefix_length, details, discovered, source_id, missing_since_ms, is_cloud`
export const PAST_RESERVATION_COLUMNS = `${RESERVATION_COLUMNS}, status, ended_ms, allocation_id, cancel_reason,
  made_network_id, hidden`

export type ActiveReservationRow = [
  id: number,
  uid: string,
  networkId: number,
  vrfId: number,
  family: number,
  first: Uint8Array,
  reason: string | null,
  holder: string,
  holderId: number | null,
  createdMs: number,
  expiresMs: number | null,
  revision: number,
  prefixLength: number | null,
  details: string | null,
  discovered: number,
  sourceId: number | null,
  missingSinceMs: number | null,
  isCloud: 1 | null,
]
/**
 * The extra columns of an ended reservation. `allocationId` or `madeNetworkId` is what it was converted to, and
 * `hidden` is 1 once its holder has dismissed it.
 */
type EndRaw = [
  status: number,
  endedMs: number,
  allocationId: number | null,
  cancelReason: string | null,
  madeNetworkId: number | null,
  hidden: number,
]
export type PastReservationRow = [...ActiveReservationRow, ...EndRaw]
type VrfRange = { readonly vrfId: number; readonly family: Family } & AddressRange
type RangeBytes = readonly [first: Uint8Array, last: Uint8Array]
type AddressSpace = readonly [vrfId: number, family: number]

/** Field values shared by all active reservations. */
const NOT_ENDED = {
  status: 'active',
  endedMs: null,
  allocationId: null,
  cancelReason: null,
  madeNetworkId: null,
  isHidden: false,
} as const
export const ACTIVE_FIELDS = RESERVATION_COLUMNS.split(',').length
/** The network id of a reservation outside any network. */
export const NO_NETWORK = 0

const DISCOVERED = 1
/** The values of `discovered` for an import reservation, by how its address was mentioned, and for a former gateway. */
const KEPT = { unknown: 2, address: 3, range: 4, gateway: 5 } as const

const detailsCodec = new RecordCodec(ReservationDetails)

/** Sort order for reading all reservations. */
const ORDER = 'vrf_id, family, first, ifnull(prefix_length, 128), id'

/**
 * Ordered by address space and address, each CIDR before the addresses in it. Keeps the connection busy until iteration
 * ends.
 */
export function* readActiveReservations(db: Database): Generator<Reservation> {
  const sql = `SELECT ${RESERVATION_COLUMNS} FROM reservations ORDER BY ${ORDER}`
  for (const raw of db.prepare<[], ActiveReservationRow>(sql).raw().iterate()) {
    yield activeReservationFromRow(raw as unknown as ActiveReservationRow)
  }
}

export class SqliteReservationRows implements ReservationRows {
  readonly #insertActive: Statement<ActiveReservationRow>
  readonly #insertPast: Statement<PastReservationRow>
  readonly #updateActive: Statement
  readonly #updatePast: Statement
  readonly #deleteActive: Statement<[number]>
  readonly #deletePast: Statement<[number]>
  readonly #active: Statement<[number], ActiveReservationRow>
  readonly #past: Statement<[number], PastReservationRow>
  readonly #inNetwork: Statement<[number, ...RangeBytes, number], ActiveReservationRow>
  readonly #inNetworkCidrBefore: Statement<[number, Uint8Array], ActiveReservationRow>
  readonly #outsideNetworks: Statement<
    [...AddressSpace, ...RangeBytes, number],
    ActiveReservationRow
  >
  readonly #outsideNetworksCidrBefore: Statement<
    [...AddressSpace, Uint8Array],
    ActiveReservationRow
  >
  readonly #due: Statement<[number, number], ActiveReservationRow>

  constructor(db: Database) {
    const select = <P extends unknown[], Raw>(columns: string, clauses: string) =>
      db.prepare<P, Raw>(`SELECT ${columns} FROM ${clauses}`).raw() as Statement<P, Raw>
    const insert = <Raw extends unknown[]>(table: string, columns: string): Statement<Raw> => {
      const placeholders = columns.split(',').map(() => '?')
      return db.prepare<Raw>(
        `INSERT INTO ${table} (${columns}) VALUES (${placeholders.join(', ')})`,
      )
    }
    const update = (table: string, columns: string): Statement => {
      const [, ...others] = columns.split(',')
      const assignments = others.map(column => `${column} = ?`).join(', ')
      return db.prepare(`UPDATE ${table} SET ${assignments} WHERE id = ?`)
    }
    this.#insertActive = insert('reservations', RESERVATION_COLUMNS)
    this.#insertPast = insert('past_reservations', PAST_RESERVATION_COLUMNS)
    this.#updateActive = update('reservations', RESERVATION_COLUMNS)
    this.#updatePast = update('past_reservations', PAST_RESERVATION_COLUMNS)
    this.#deleteActive = db.prepare('DELETE FROM reservations WHERE id = ?')
    this.#deletePast = db.prepare('DELETE FROM past_reservations WHERE id = ?')
    this.#active = select(RESERVATION_COLUMNS, 'reservations WHERE id = ?')
    this.#past = select(PAST_RESERVATION_COLUMNS, 'past_reservations WHERE id = ?')
    this.#inNetwork = select(
      RESERVATION_COLUMNS,
      `reservations INDEXED BY reservations_by_address
       WHERE network_id = ? AND first BETWEEN ? AND ? ORDER BY first LIMIT ?`,
    )
    const inSpace = `network_id = ${NO_NETWORK} AND vrf_id = ? AND family = ?`
    this.#outsideNetworks = select(
      RESERVATION_COLUMNS,
      `reservations INDEXED BY reservations_waiting
       WHERE ${inSpace} AND first BETWEEN ? AND ? ORDER BY first LIMIT ?`,
    )
    // Reserved CIDRs in a space never overlap, so only the last one that starts before an address can cover it.
    const before = 'prefix_length IS NOT NULL AND first < ? ORDER BY first DESC LIMIT 1'
    this.#inNetworkCidrBefore = select(
      RESERVATION_COLUMNS,
      `reservations INDEXED BY reservations_of_ranges WHERE network_id = ? AND ${before}`,
    )
    this.#outsideNetworksCidrBefore = select(
      RESERVATION_COLUMNS,
      `reservations INDEXED BY reservations_waiting_ranges WHERE ${inSpace} AND ${before}`,
    )
    this.#due = select(
      RESERVATION_COLUMNS,
      'reservations WHERE expires_ms <= ? ORDER BY expires_ms, id LIMIT ?',
    )
  }

  reservation(id: number): Reservation | null {
    const active = this.#active.get(id)
    if (active !== undefined) return activeReservationFromRow(active)
    const past = this.#past.get(id)
    return past === undefined ? null : pastReservationFromRow(past)
  }

  insertReservation(reservation: Reservation): void {
    const end = endToRaw(reservation)
    if (end === null) this.#insertActive.run(...activeToRaw(reservation))
    else this.#insertPast.run(...activeToRaw(reservation), ...end)
  }

  /** @throws if no row has this id */
  updateReservation(reservation: Reservation): void {
    const [id, ...values] = activeToRaw(reservation)
    const end = endToRaw(reservation)
    const wasActive = end !== null && this.#deleteActive.run(id).changes === 1
    if (end !== null && wasActive) {
      this.#insertPast.run(id, ...values, ...end)
      return
    }
    const { changes } =
      end === null
        ? this.#updateActive.run(...values, id)
        : this.#updatePast.run(...values, ...end, id)
    const isRestored = changes === 0 && end === null
    if (isRestored && this.#deletePast.run(id).changes === 1) {
      this.insertReservation(reservation)
      return
    }
    assert(changes === 1, `reservation ${id} has no row to replace`)
  }

  reservationsIn(networkId: number, first: bigint, last: bigint, limit: number): Reservation[] {
    const [from, to] = [blobOf(first), blobOf(last)]
    const before = this.#inNetworkCidrBefore.get(networkId, from)
    return overlapping(before, { first, last }, limit, rowsMax =>
      this.#inNetwork.all(networkId, from, to, rowsMax),
    )
  }

  /** Reservations in the range that belong to no network. */
  reservationsOutside(range: VrfRange, limit: number): Reservation[] {
    const { vrfId, family, first, last } = range
    const [from, to] = [blobOf(first), blobOf(last)]
    const before = this.#outsideNetworksCidrBefore.get(vrfId, family, from)
    return overlapping(before, { first, last }, limit, rowsMax =>
      this.#outsideNetworks.all(vrfId, family, from, to, rowsMax),
    )
  }

  dueReservations(timeMs: number, limit: number): Reservation[] {
    return this.#due.all(timeMs, limit).map(activeReservationFromRow)
  }
}

/** @param before the last CIDR that starts before the range @param within reads those that start inside it */
function overlapping(
  before: ActiveReservationRow | undefined,
  range: AddressRange,
  limit: number,
  within: (limit: number) => readonly ActiveReservationRow[],
): Reservation[] {
  const covering = before === undefined ? [] : [activeReservationFromRow(before)]
  const reachingIn = covering.filter(
    reservation => limit > 0 && rangesOverlap(networkRange(reservation), range),
  )
  // Read one extra: the index returns two reservations with the same start in either order.
  const inside = within(limit - reachingIn.length + 1).map(activeReservationFromRow)
  return [...reachingIn, ...inside.sort(outerFirst)].slice(0, limit)
}

function outerFirst(a: Reservation, b: Reservation): number {
  if (a.first !== b.first) return a.first < b.first ? -1 : 1
  return a.prefixLength - b.prefixLength
}

export function activeReservationFromRow(raw: ActiveReservationRow): Reservation {
  const [networkId, family] = [raw[2], families.nameOf(raw[4])]
  return {
    id: raw[0],
    uid: raw[1],
    networkId: networkId === NO_NETWORK ? null : networkId,
    vrfId: raw[3],
    family,
    first: bytesToAddress(raw[5]),
    prefixLength: raw[12] ?? addressBits(family),
    reason: raw[6],
    holder: raw[7],
    holderId: raw[8],
    ...NOT_ENDED,
    createdMs: raw[9],
    expiresMs: raw[10],
    revision: raw[11],
    details: raw[13] === null ? null : detailsCodec.fromRow(JSON.parse(raw[13])),
    discovered: raw[14] === DISCOVERED,
    ...(raw[14] >= KEPT.unknown && { isKept: true }),
    ...(raw[14] === KEPT.address && { mentionedAs: 'address' }),
    ...(raw[14] === KEPT.range && { mentionedAs: 'range' }),
    ...(raw[14] === KEPT.gateway && { mentionedAs: 'address', isFormerGateway: true }),
    ...(raw[15] !== null && { sourceId: raw[15] }),
    ...(raw[16] !== null && { missingSinceMs: raw[16] }),
    ...(raw[17] !== null && { isCloud: true }),
  }
}

export function pastReservationFromRow(raw: PastReservationRow): Reservation {
  const end = {
    status: reservationStatuses.nameOf(raw[18]),
    endedMs: raw[19],
    allocationId: raw[20],
    cancelReason: raw[21],
    madeNetworkId: raw[22],
    isHidden: raw[23] === 1,
  }
  return {
    ...activeReservationFromRow(raw.slice(0, ACTIVE_FIELDS) as ActiveReservationRow),
    ...end,
  }
}

function activeToRaw(reservation: Reservation): ActiveReservationRow {
  const { id, uid, networkId, vrfId, family, first, reason, holder, holderId } = reservation
  const { createdMs, expiresMs, revision } = reservation
  const identity = [id, uid, networkId ?? NO_NETWORK, vrfId, family, blobOf(first)] as const
  const prefixLength = isSingleAddress(reservation) ? null : reservation.prefixLength
  const details = reservation.details && JSON.stringify(detailsCodec.toRow(reservation.details))
  return [
    ...identity,
    reason,
    holder,
    holderId,
    createdMs,
    expiresMs,
    revision,
    prefixLength,
    details,
    reservation.isKept
      ? KEPT[reservation.isFormerGateway ? 'gateway' : (reservation.mentionedAs ?? 'unknown')]
      : Number(reservation.discovered),
    reservation.sourceId ?? null,
    reservation.missingSinceMs ?? null,
    reservation.isCloud ? 1 : null,
  ]
}

/** Returns null for an active reservation. */
function endToRaw(reservation: Reservation): EndRaw | null {
  const { id, status, endedMs, allocationId, cancelReason, madeNetworkId } = reservation
  assert(
    (status === 'active') === (endedMs === null),
    `reservation ${id} has ended or it is active`,
  )
  if (endedMs === null) return null
  const hidden = reservation.isHidden ? 1 : 0
  const end = [reservationStatuses.codeOf(status), endedMs, allocationId, cancelReason] as const
  return [...end, madeNetworkId, hidden]
}
