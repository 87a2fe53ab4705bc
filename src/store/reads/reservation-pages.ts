// Reads reservations for /ipam: by UUID, or as a list of active and ended ones, newest first. The list leaves out
// cancelled ones and hidden ones (dismissed by their holder). Listing by holder uses an index; listing all is a full
// scan.
import {
  addressToBytes,
  DEFAULT_VRF_ID,
  type Reservation,
  reservationStatuses,
} from '../../ledger/index.js'
import type { Database, Statement } from '../open.js'
import {
  ACTIVE_FIELDS,
  type ActiveReservationRow,
  activeReservationFromRow,
  PAST_RESERVATION_COLUMNS,
  type PastReservationRow,
  pastReservationFromRow,
  RESERVATION_COLUMNS,
} from '../tables/reservation-rows.js'
import type { OffsetPage, PageWithTotal, ReservationFilter } from './reads.js'

type Kind = ReservationFilter['kind']
type Status = ReservationFilter['status']
type NamedParameters = Readonly<Record<string, number | Uint8Array>>

/** First and last address of 10.0.0.0/8, the range that /ipam manages. */
const [IPAM_RANGE_FIRST, IPAM_RANGE_LAST] = [0x0a000000n, 0x0affffffn]
/** A single address is stored without a prefix length. */
const PREFIX_CONDITIONS: Readonly<Record<'region' | 'host', string>> = {
  region: 'prefix_length = 24',
  host: 'prefix_length IS NULL',
}
/** Index of `ended_ms` in a row. It follows the columns of an active reservation and `status`. */
const ENDED_MS_COLUMN = ACTIVE_FIELDS + 1
const CANCELLED = reservationStatuses.codeOf('cancelled')
/** NULLs for the columns that only ended reservations have. */
const NULL_END_COLUMNS = PAST_RESERVATION_COLUMNS.slice(RESERVATION_COLUMNS.length).replaceAll(
  /\w+/g,
  'NULL',
)

export class ReservationPages {
  readonly #db: Database
  readonly #activeByUid: Statement<[string], ActiveReservationRow>
  readonly #pastByUid: Statement<[string], PastReservationRow>
  readonly #statements = new Map<string, Statement<[NamedParameters], unknown[]>>()

  constructor(db: Database) {
    const byUid = (table: string, columns: string) =>
      db.prepare(`SELECT ${columns} FROM ${table} WHERE uid = ? ORDER BY id LIMIT 1`).raw()
    this.#db = db
    this.#activeByUid = byUid('reservations', RESERVATION_COLUMNS) as Statement<
      [string],
      ActiveReservationRow
    >
    this.#pastByUid = byUid('past_reservations', PAST_RESERVATION_COLUMNS) as Statement<
      [string],
      PastReservationRow
    >
  }

  /** Also finds ended and hidden reservations. */
  byUid(uid: string): Reservation | null {
    const active = this.#activeByUid.get(uid)
    if (active !== undefined) return activeReservationFromRow(active)
    const past = this.#pastByUid.get(uid)
    return past === undefined ? null : pastReservationFromRow(past)
  }

  page(filter: ReservationFilter, { skip, limit }: OffsetPage): PageWithTotal<Reservation> {
    const { holderId } = filter
    const parameters = {
      first: addressToBytes(IPAM_RANGE_FIRST),
      last: addressToBytes(IPAM_RANGE_LAST),
      ...(holderId === null ? {} : { holder: holderId }),
    }
    const selects = selectsFor(filter)
    const count = selects.map(({ from }) => `(SELECT count(*) FROM ${from})`).join(' + ')
    const [total] = this.#prepared(`SELECT ${count}`).get(parameters) as [number]
    const rowQueries = selects.map(({ columns, from }) => `SELECT ${columns} FROM ${from}`)
    const pageQuery = `${rowQueries.join(' UNION ALL ')} ORDER BY id DESC LIMIT $limit OFFSET $skip`
    const found = this.#prepared(pageQuery).all({
      ...parameters,
      limit,
      skip,
    }) as PastReservationRow[]
    return { rows: found.map(reservationOf), total }
  }

  #prepared(text: string): Statement<[NamedParameters], unknown[]> {
    const cached = this.#statements.get(text)
    if (cached !== undefined) return cached
    const statement = this.#db.prepare(text).raw() as unknown as Statement<
      [NamedParameters],
      unknown[]
    >
    this.#statements.set(text, statement)
    return statement
  }
}

/** Decodes a row from either table. Active reservations have no end time. */
function reservationOf(raw: PastReservationRow): Reservation {
  return raw[ENDED_MS_COLUMN] === null
    ? activeReservationFromRow(raw.slice(0, ACTIVE_FIELDS) as ActiveReservationRow)
    : pastReservationFromRow(raw)
}

type TableSelect = { readonly columns: string; readonly from: string }

/** One SELECT for each table that may have matches. */
function selectsFor({ holderId, status, kind }: ReservationFilter): TableSelect[] {
  const conditions = [
    ...addressConditions(kind),
    ...(holderId === null ? [] : ['holder_id = $holder']),
  ]
  const index = (table: string) => (holderId === null ? '' : `INDEXED BY ${table}_by_holder`)
  const tableSelect = (table: string, columns: string, where: readonly string[]): TableSelect => {
    return {
      columns,
      from: `${table} ${index(table)} WHERE ${[...conditions, ...where].join(' AND ')}`,
    }
  }
  const selects: TableSelect[] = []
  if (status === null || status === 'active') {
    selects.push(tableSelect('reservations', `${RESERVATION_COLUMNS}${NULL_END_COLUMNS}`, []))
  }
  if (status !== 'active') {
    selects.push(
      tableSelect('past_reservations', PAST_RESERVATION_COLUMNS, [
        'hidden = 0',
        endedCondition(status),
      ]),
    )
  }
  return selects
}

function endedCondition(status: Status): string {
  return status === null
    ? `status <> ${CANCELLED}`
    : `status = ${reservationStatuses.codeOf(status)}`
}

function addressConditions(kind: Kind): readonly string[] {
  const prefixConditions =
    kind === null ? Object.values(PREFIX_CONDITIONS) : [PREFIX_CONDITIONS[kind]]
  const inIpamRange = `vrf_id = ${DEFAULT_VRF_ID} AND family = 4 AND first BETWEEN $first AND $last`
  return [inIpamRange, `(${prefixConditions.join(' OR ')})`]
}
