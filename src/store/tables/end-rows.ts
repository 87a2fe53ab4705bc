// Tracks expiry times across clock corrections: `recent` ones were set since the cluster was down, and `moving` ones
// still have to be shifted. Almost always empty.
import { type End, type EndList, type EndRows, NameCodes } from '../../ledger/index.js'
import type { Database, Statement } from '../open.js'

export const END_COLUMNS = 'list, kind, id'

const lists = new NameCodes<EndList>('list of ends', ['recent', 'moving'])
const kinds = new NameCodes<End['kind']>('kind of end', [
  'claim',
  'reservation',
  'api-token',
  'share',
])
const [RECENT, MOVING] = [lists.codeOf('recent'), lists.codeOf('moving')]
const [CLAIM, RESERVATION, SHARE] = (['claim', 'reservation', 'share'] as const).map(kind =>
  kinds.codeOf(kind),
)

const OPEN_CLAIMS = `SELECT ${MOVING}, ${CLAIM}, id FROM claims
  WHERE (status = 0 AND expires_ms IS NOT NULL) OR held_until_ms IS NOT NULL`
const OPEN_RESERVATIONS = `SELECT ${MOVING}, ${RESERVATION}, id FROM reservations
  WHERE expires_ms IS NOT NULL`
const IS_RECENT = (kind: number | undefined) =>
  `id IN (SELECT id FROM ends WHERE list = ${RECENT} AND kind = ${kind})`

const claimsToMove = {
  all: [OPEN_CLAIMS, OPEN_RESERVATIONS],
  recent: [`SELECT ${MOVING}, kind, id FROM ends WHERE list = ${RECENT}`],
  others: [
    `SELECT * FROM (${OPEN_CLAIMS}) WHERE NOT ${IS_RECENT(CLAIM)}`,
    `SELECT * FROM (${OPEN_RESERVATIONS}) WHERE NOT ${IS_RECENT(RESERVATION)}`,
  ],
} as const

export class SqliteEndRows implements EndRows {
  readonly #db: Database
  readonly #add: Statement<[number, number, number]>
  readonly #remove: Statement<[number, number, number]>
  readonly #list: Statement<[number, number], [number, number]>

  constructor(db: Database) {
    this.#db = db
    this.#add = db.prepare('INSERT OR IGNORE INTO ends VALUES (?, ?, ?)')
    this.#remove = db.prepare('DELETE FROM ends WHERE list = ? AND kind = ? AND id = ?')
    this.#list = db
      .prepare('SELECT kind, id FROM ends WHERE list = ? ORDER BY kind, id LIMIT ?')
      .raw() as Statement<[number, number], [number, number]>
  }

  add(list: EndList, { kind, id }: End): void {
    this.#add.run(lists.codeOf(list), kinds.codeOf(kind), id)
  }

  remove(list: EndList, { kind, id }: End): void {
    this.#remove.run(lists.codeOf(list), kinds.codeOf(kind), id)
  }

  list(list: EndList, limit: number): End[] {
    const rows = this.#list.all(lists.codeOf(list), limit)
    return rows.map(([kind, id]) => ({ kind: kinds.nameOf(kind), id }))
  }

  clear(list: EndList): void {
    this.#db.prepare('DELETE FROM ends WHERE list = ?').run(lists.codeOf(list))
  }

  moveClaims(selection: keyof typeof claimsToMove): void {
    for (const select of claimsToMove[selection])
      this.#db.prepare(`INSERT OR IGNORE INTO ends ${select}`).run()
  }

  moveShares({ beforeMs, afterMs }: Parameters<EndRows['moveShares']>[0]): void {
    const select = `SELECT ${MOVING}, ${SHARE}, id FROM shares WHERE created_ms < ? OR created_ms > ?`
    this.#db.prepare(`INSERT OR IGNORE INTO ends ${select}`).run(beforeMs, afterMs)
  }
}
