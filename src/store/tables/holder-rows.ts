// The index of holders: the names, such as `dhcp/<client key>`, under which clients hold live allocations, networks and
// numbers. It is searched by name and by "place", which is an allocation's network, a number's pool, or a network
// itself.
import { type HolderKey, type HolderRow, type HolderRows, holderKinds } from '../../ledger/index.js'
import type { Database, Statement } from '../open.js'
import { type PreparedSelect, RecordReader } from '../records/record-table.js'
import { linkTables } from '../records/stored-tables.js'

type KeyRaw = [name: string, kind: number, placeId: number, id: number]

export class SqliteHolderRows implements HolderRows {
  readonly #insert: Statement
  readonly #update: Statement
  readonly #delete: Statement<KeyRaw, unknown[]>
  readonly #displaced: PreparedSelect<[string, number], HolderRow>
  readonly #named: PreparedSelect<[string, number, number, number], HolderRow>
  readonly #page: PreparedSelect<[...KeyRaw, number], HolderRow>
  readonly #pageOfPlace: PreparedSelect<[number, string, number, number, number], HolderRow>

  constructor(db: Database) {
    const reader = new RecordReader(db, linkTables.holders)
    this.#insert = db.prepare('INSERT INTO holders VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)')
    this.#update = db.prepare('REPLACE INTO holders VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)')
    this.#delete = db
      .prepare<KeyRaw>(
        `DELETE FROM holders WHERE name = ? AND kind = ? AND place_id = ? AND id = ?
         RETURNING ${linkTables.holders.columns}`,
      )
      .raw() as Statement<KeyRaw, unknown[]>
    this.#named = reader.select(
      'WHERE name = ? AND kind = ? AND place_id BETWEEN ? AND ? ORDER BY place_id, id',
    )
    this.#page = reader.select(
      'WHERE (name, kind, place_id, id) > (?, ?, ?, ?) ORDER BY name, kind, place_id, id LIMIT ?',
    )
    this.#pageOfPlace = reader.select(
      `INDEXED BY holders_by_place
       WHERE place_id = ? AND (name, kind, id) > (?, ?, ?) ORDER BY name, kind, id LIMIT ?`,
    )
    this.#displaced = reader.select(
      `INDEXED BY holders_displaced
       WHERE name = ? AND kind = ? AND requested_in <> '[' || place_id || ']' ORDER BY place_id, id`,
    )
  }

  insert(row: HolderRow): void {
    this.#insert.run(linkTables.holders.toRow(row))
  }

  update(row: HolderRow): void {
    this.#update.run(linkTables.holders.toRow(row))
  }

  delete(key: HolderKey): HolderRow | null {
    const raw = this.#delete.get(...keyToRaw(key))
    return raw === undefined ? null : linkTables.holders.fromRow(raw)
  }

  displaced(name: string, kind: HolderRow['kind']): HolderRow[] {
    return this.#displaced.all(name, holderKinds.codeOf(kind))
  }

  named(name: string, kind: HolderRow['kind'], placeId: number | null): HolderRow[] {
    const [from, to] = [placeId ?? 0, placeId ?? Number.MAX_SAFE_INTEGER]
    return this.#named.all(name, holderKinds.codeOf(kind), from, to)
  }

  page(after: HolderKey, placeId: number | null, limit: number): HolderRow[] {
    if (placeId === null) return this.#page.all(...keyToRaw(after), limit)
    const [name, kind, afterPlaceId, id] = keyToRaw(after)
    // The cursor may belong to another place. For the same name and kind, it then sorts before or after all ids here.
    const afterId =
      afterPlaceId < placeId ? 0 : afterPlaceId > placeId ? Number.MAX_SAFE_INTEGER : id
    return this.#pageOfPlace.all(placeId, name, kind, afterId, limit)
  }
}

function keyToRaw({ name, kind, placeId, id }: HolderKey): KeyRaw {
  return [name, holderKinds.codeOf(kind), placeId, id]
}
