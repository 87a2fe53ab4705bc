// Writes the default VRF's occupants (allocations, holds, reservations and gateways) to the search index. Each is
// replaced whole, keyed by its kind and `ref`, its id in the replicated state. Its "facts" are its tags, device type
// and owner, stored as numeric codes. Its "words" are its searchable text. An occupant that covers several addresses
// also has a row in `spans`, so that it can be found by any address in its range.
import { anyValuePattern, assert, tagKeyOf } from '../../../lib/index.js'
import type { Database, Statement } from '../../open.js'
import { INDEXED_TEXT_SQL } from '../full-text.js'
import type { IndexedOccupant } from '../occupant.js'
import {
  addressKey,
  CODE_SPARE,
  ipv4Id,
  ipv6Id,
  lastRowIdOfAddress,
  spanClass,
} from '../row-keys.js'
import { CounterTable } from './counter-table.js'
import { FACT_DEVICE, FACT_OWNER, FACT_TAG, FactCodes, formatFactsColumn } from './fact-codes.js'
import { RowInserter } from './row-inserter.js'

/** Stands for a missing hostname or MAC: an empty blob sorts after all text and matches no search. */
const ABSENT = new Uint8Array(0)
const ROW_COLUMNS = `o.id, ref, network_id AS networkId, status, nullif(hostname, x'') AS hostname,
  description, nullif(mac, x'') AS mac, facts`

type Counted = { readonly networkId: number; readonly status: number }
type Row = Counted & {
  readonly id: number
  readonly ref: number
  readonly hostname: string | null
  readonly description: string
  readonly mac: string | null
  readonly facts: string
}

export class AddressTable {
  readonly #rows: RowInserter
  readonly #spans: RowInserter
  readonly #counts: CounterTable
  readonly #update: Statement
  readonly #deleteRow: readonly Statement<[number]>[]
  readonly #deleteWords: readonly Statement<[number]>[]
  readonly #takenIds: Statement<[string], number>
  readonly #pageEnd: Statement<[number, number], number | null>
  readonly #addWordsBetween: readonly Statement[]
  readonly #addWordsOf: readonly Statement[]
  readonly #db: Database
  readonly #factCodes: FactCodes
  #byRefs: Statement<[string, number], Row> | null = null
  #ofNetwork: Statement<[number, number], Row> | null = null

  constructor(db: Database) {
    const deletes = (tables: readonly string[]) =>
      tables.map(table => db.prepare<[number]>(`DELETE FROM ${table} WHERE rowid = ?`))
    // In the order of the ids: the full-text index batches rows only while they ascend.
    const addWords = (ids: string) => [
      db.prepare(`INSERT INTO words (rowid, text)
        SELECT id, ${INDEXED_TEXT_SQL} FROM occupants WHERE ${ids} ORDER BY id`),
      db.prepare(`INSERT INTO facts_of (rowid, facts)
        SELECT id, facts FROM occupants WHERE ${ids} AND facts != '' ORDER BY id`),
    ]
    this.#db = db
    this.#factCodes = new FactCodes(db)
    this.#rows = new RowInserter(db, 'occupants')
    this.#spans = new RowInserter(db, 'spans')
    this.#counts = new CounterTable(db, 'counts', {
      key: ['network_id', 'status'],
      amounts: ['count'],
    })
    this.#update = db.prepare(
      `UPDATE occupants SET network_id = ?, status = ?, hostname = ?, description = ?, mac = ?,
         taken_ms = ?, host = ?, facts = ?, revision = ?, taken_by = ? WHERE id = ?`,
    )
    this.#deleteRow = deletes(['occupants', 'spans'])
    this.#deleteWords = deletes(['words', 'facts_of'])
    this.#takenIds = db
      .prepare('SELECT o.id FROM json_each(?) CROSS JOIN occupants o ON o.id = value')
      .pluck() as Statement<[string], number>
    this.#pageEnd = db
      .prepare('SELECT max(id) FROM (SELECT id FROM occupants WHERE id > ? ORDER BY id LIMIT ?)')
      .pluck() as Statement<[number, number], number | null>
    this.#addWordsBetween = addWords('id > ? AND id <= ?')
    this.#addWordsOf = addWords('id IN (SELECT value FROM json_each(?))')
  }

  /**
   * Inserts new occupants without indexing their words and facts. Call `addWords` after the last one.
   * @returns their row ids
   */
  add(occupants: readonly IndexedOccupant[]): number[] {
    const ids = this.#freeIds(occupants)
    const spans: unknown[][] = []
    const rows = occupants.map((occupant, at) => {
      const { kind, ref, family, first, last, networkId, status, hostname, mac } = occupant
      const id = ids[at]
      if (first !== last) {
        const bounds = [addressKey(family, first), addressKey(family, last)]
        spans.push([id, spanClass(occupant, first, last), ...bounds])
      }
      return [
        id,
        kind,
        ref,
        networkId,
        status,
        family === 4 ? null : addressKey(6, first),
        hostname ?? ABSENT,
        occupant.description,
        mac ?? ABSENT,
        occupant.takenMs,
        hostFlag(occupant),
        this.#factsOf(occupant),
        occupant.revision,
        occupant.takenBy,
      ]
    })
    this.#rows.insert(rows)
    this.#spans.insert(spans)
    this.#count(occupants, 1)
    return ids
  }

  /** Indexes the words and facts of up to `limit` occupants after `afterId`. @returns the last id, or null if none */
  addWords(afterId: number, limit: number): number | null {
    const lastId = this.#pageEnd.get(afterId, limit) ?? null
    for (const statement of this.#addWordsBetween) statement.run(afterId, lastId)
    return lastId
  }

  /** Replaces the occupants of that kind and those ids. @param occupants those of them that remain */
  replace(kind: number, refs: readonly number[], occupants: readonly IndexedOccupant[]): void {
    this.#byRefs ??= this.#db.prepare(
      `SELECT ${ROW_COLUMNS} FROM json_each(?) CROSS JOIN occupants o INDEXED BY occupants_by_ref
       ON kind = ? AND ref = value ORDER BY o.id`,
    )
    const oldRows = this.#byRefs.all(JSON.stringify(refs), kind)
    const unplaced = new Map(occupants.map(occupant => [occupant.ref, occupant]))
    const updated: IndexedOccupant[] = []
    const reworded: number[] = []
    for (const old of oldRows) {
      const occupant = unplaced.get(old.ref)
      // A gateway may have moved to another address.
      if (occupant === undefined || !idMatches(old.id, occupant)) {
        this.#remove(old.id)
        continue
      }
      unplaced.delete(old.ref)
      updated.push(occupant)
      if (this.#updateRow(old, occupant)) reworded.push(old.id)
    }
    this.#count(oldRows, -1)
    this.#count(updated, 1)
    const ids = [...reworded, ...this.add([...unplaced.values()])]
    if (ids.length > 0) for (const statement of this.#addWordsOf) statement.run(JSON.stringify(ids))
  }

  /** Removes up to `limit` occupants of a network. @returns whether there were fewer than `limit` */
  removeNetworkOccupants(networkId: number, limit: number): boolean {
    this.#ofNetwork ??= this.#db.prepare(
      `SELECT ${ROW_COLUMNS} FROM occupants o WHERE network_id = ? LIMIT ?`,
    )
    const rows = this.#ofNetwork.all(networkId, limit)
    for (const { id } of rows) this.#remove(id)
    this.#count(rows, -1)
    return rows.length < limit
  }

  /**
   * An IPv4 row id combines the address with a small code, which orders the occupants that start at that address.
   * Nested blocks can have the same range and code; the later block then takes the first free code from CODE_SPARE up.
   */
  #freeIds(occupants: readonly IndexedOccupant[]): number[] {
    const wanted = occupants.map(({ family, first, code, kind, ref }) =>
      family === 6 ? ipv6Id(kind, ref) : ipv4Id(first, code),
    )
    const taken = new Set(this.#takenIds.all(JSON.stringify(wanted)))
    return occupants.map(({ family, first }, at) => {
      let id = wanted[at] as number
      if (family === 4 && taken.has(id)) {
        id = ipv4Id(first, CODE_SPARE)
        while (taken.has(id) || this.#takenIds.get(`[${id}]`) !== undefined) id++
        assert(id <= lastRowIdOfAddress(first), 'an address has few occupants')
      }
      taken.add(id)
      return id
    })
  }

  /** @returns whether its words and facts have changed, and were therefore taken out of their indexes */
  #updateRow(old: Row, occupant: IndexedOccupant): boolean {
    const { networkId, status, hostname, description, mac, takenMs, revision, takenBy } = occupant
    const facts = this.#factsOf(occupant)
    const words = [hostname ?? ABSENT, description, mac ?? ABSENT]
    const rest = [takenMs, hostFlag(occupant), facts, revision, takenBy]
    this.#update.run(networkId, status, ...words, ...rest, old.id)
    const hasSameText = hostname === old.hostname && description === old.description
    if (hasSameText && mac === old.mac && facts === old.facts) return false
    for (const statement of this.#deleteWords) statement.run(old.id)
    return true
  }

  #remove(id: number): void {
    for (const statement of [...this.#deleteRow, ...this.#deleteWords]) statement.run(id)
  }

  #factsOf({ deviceType, owner, tags }: IndexedOccupant): string {
    const codes = searchTags(tags).map(tag =>
      this.#factCodes.codeOf(FACT_TAG, tag.normalize('NFC')),
    )
    if (deviceType !== null) codes.push(this.#factCodes.codeOf(FACT_DEVICE, deviceType))
    if (owner !== null) codes.push(this.#factCodes.codeOf(FACT_OWNER, owner))
    return formatFactsColumn(codes)
  }

  /** Network id 0 holds the totals over all networks. */
  #count(rows: readonly Counted[], delta: number): void {
    const amounts = [delta]
    this.#counts.add(rows.map(({ networkId, status }) => ({ key: [networkId, status], amounts })))
    this.#counts.add(rows.map(({ status }) => ({ key: [0, status], amounts })))
  }
}

/** Whether the row id still fits the occupant's address. IPv6 gateways (kind 2) are always reinserted. */
function idMatches(id: number, { family, first, kind, ref }: IndexedOccupant): boolean {
  if (family === 6) return kind !== 2 && id === ipv6Id(kind, ref)
  return id >= ipv4Id(first, 0) && id <= lastRowIdOfAddress(first)
}

function hostFlag({ isHost }: IndexedOccupant): number | null {
  return isHost ? 1 : null
}

/** A `key=value` tag is also stored as `key=*`, so that a query for any value needs one code. */
function searchTags(tags: readonly string[]): readonly string[] {
  if (tags.length === 0) return tags
  const searchable = new Set(tags)
  for (const tag of tags) if (tag.includes('=')) searchable.add(anyValuePattern(tagKeyOf(tag)))
  return [...searchable]
}
