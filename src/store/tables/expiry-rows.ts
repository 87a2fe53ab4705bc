// When the cluster's clock is corrected, expiry times may have to be shifted with it. The table `ends` holds lists
// of things that expire: `recent`, whose expiry was set since the cluster's last downtime, `moving`, whose expiry
// still has to be shifted, and `kept`, the DHCP leases that the downtime extended. All are empty except for a while after a correction.
import {
  allocationStatuses,
  type Expiry,
  type ExpiryList,
  type ExpiryRows,
  NameCodes,
} from '../../ledger/index.js'
import { IMPORTED_TAG } from '../../lib/index.js'
import type { Database, Statement } from '../open.js'
import { LEASE } from './dhcp-rows.js'

export const EXPIRY_COLUMNS = 'list, kind, id'

const lists = new NameCodes<ExpiryList>('list of ends', ['recent', 'moving', 'kept'])
const kinds = new NameCodes<Expiry['kind']>('kind of end', [
  'claim',
  'reservation',
  'api-token',
  'share',
  'user',
])
const [RECENT, MOVING] = [lists.codeOf('recent'), lists.codeOf('moving')]
const [CLAIM, RESERVATION, SHARE] = (['claim', 'reservation', 'share'] as const).map(kind =>
  kinds.codeOf(kind),
)

const EXPIRING_CLAIMS = `SELECT ${MOVING}, ${CLAIM}, id FROM claims INDEXED BY claims_by_expiry
  WHERE status = ${allocationStatuses.codeOf('allocated')} AND expires_ms IS NOT NULL
  UNION ALL SELECT ${MOVING}, ${CLAIM}, id FROM claims INDEXED BY claims_by_hold WHERE held_until_ms IS NOT NULL`
const EXPIRING_RESERVATIONS = `SELECT ${MOVING}, ${RESERVATION}, id FROM reservations
  WHERE expires_ms IS NOT NULL`
const IS_RECENT = (kind: number | undefined) =>
  `id IN (SELECT id FROM ends WHERE list = ${RECENT} AND kind = ${kind})`
const IS_LEASE = `kind = ${CLAIM} AND (SELECT ${LEASE} FROM claims WHERE claims.id = ends.id) IS NOT NULL`
const LEASE_ENDS = `SELECT id, tags, expires_ms AS end_ms FROM claims INDEXED BY claims_by_expiry
  WHERE status = ${allocationStatuses.codeOf('allocated')} AND expires_ms IS NOT NULL AND ${LEASE} IS NOT NULL
  UNION ALL SELECT id, tags, held_until_ms FROM claims INDEXED BY claims_by_hold
  WHERE held_until_ms IS NOT NULL AND ${LEASE} IS NOT NULL`

/** Which expiry times to put on the `moving` list: all of them, the `recent` ones, all but those, or `kept` leases. */
const selectsToQueue = {
  all: [EXPIRING_CLAIMS, EXPIRING_RESERVATIONS],
  recent: [`SELECT ${MOVING}, kind, id FROM ends WHERE list = ${RECENT}`],
  kept: [
    `SELECT ${MOVING}, kind, id FROM ends WHERE list = ${lists.codeOf('kept')} AND ${IS_LEASE}`,
  ],
  others: [
    `SELECT * FROM (${EXPIRING_CLAIMS}) WHERE NOT ${IS_RECENT(CLAIM)}`,
    `SELECT * FROM (${EXPIRING_RESERVATIONS}) WHERE NOT ${IS_RECENT(RESERVATION)}`,
  ],
} as const

export class SqliteExpiryRows implements ExpiryRows {
  readonly #db: Database
  readonly #add: Statement<[number, number, number]>
  readonly #remove: Statement<[number, number, number]>
  readonly #has: Statement<[number, number, number]>
  readonly #list: Statement<[number, number], [number, number]>

  constructor(db: Database) {
    this.#db = db
    this.#add = db.prepare('INSERT OR IGNORE INTO ends VALUES (?, ?, ?)')
    this.#remove = db.prepare('DELETE FROM ends WHERE list = ? AND kind = ? AND id = ?')
    this.#has = db.prepare('SELECT 1 FROM ends WHERE list = ? AND kind = ? AND id = ?')
    this.#list = db
      .prepare('SELECT kind, id FROM ends WHERE list = ? ORDER BY kind, id LIMIT ?')
      .raw() as Statement<[number, number], [number, number]>
  }

  add(list: ExpiryList, { kind, id }: Expiry): void {
    this.#add.run(lists.codeOf(list), kinds.codeOf(kind), id)
  }

  remove(list: ExpiryList, { kind, id }: Expiry): void {
    this.#remove.run(lists.codeOf(list), kinds.codeOf(kind), id)
  }

  has(list: ExpiryList, { kind, id }: Expiry): boolean {
    return this.#has.get(lists.codeOf(list), kinds.codeOf(kind), id) !== undefined
  }

  list(list: ExpiryList, limit: number): Expiry[] {
    const rows = this.#list.all(lists.codeOf(list), limit)
    return rows.map(([kind, id]) => ({ kind: kinds.nameOf(kind), id }))
  }

  clear(list: ExpiryList): void {
    this.#db.prepare('DELETE FROM ends WHERE list = ?').run(lists.codeOf(list))
  }

  queueClaimsAndReservations(selection: keyof typeof selectsToQueue): void {
    for (const select of selectsToQueue[selection])
      this.#db.prepare(`INSERT OR IGNORE INTO ends ${select}`).run()
  }

  addLeases(list: ExpiryList, { afterMs, untilMs } = { afterMs: 0, untilMs: 0 }): void {
    const select = `SELECT ?, ${CLAIM}, id FROM (${LEASE_ENDS})
      WHERE end_ms <= ? OR end_ms > ? OR instr(tags, '"${IMPORTED_TAG}"')`
    this.#db
      .prepare(`INSERT OR IGNORE INTO ends ${select}`)
      .run(lists.codeOf(list), afterMs, untilMs)
  }

  unqueueLeases(): void {
    this.#db.prepare(`DELETE FROM ends WHERE list = ${MOVING} AND ${IS_LEASE}`).run()
  }

  queueShares({ beforeMs, afterMs }: Parameters<ExpiryRows['queueShares']>[0]): void {
    const select = `SELECT ${MOVING}, ${SHARE}, id FROM shares WHERE created_ms < ? OR created_ms > ?`
    this.#db.prepare(`INSERT OR IGNORE INTO ends ${select}`).run(beforeMs, afterMs)
  }
}
