// Writes the default VRF's occupants (allocations, holds, reservations and gateways) to the search index. Each is
// replaced whole, keyed by its kind and `ref`, its id in the replicated state. Its "facts" are its tags, device type
// and owner, stored as numeric codes. Its "words" are its searchable text. An occupant that covers several addresses
// also has a row in `spans`, so that it can be found by any address in its range.
import { assert } from '../../lib/index.js'
import type { Database, Statement } from '../open.js'
import { FACT_DEVICE, FACT_OWNER, FACT_TAG, FactCodes, formatFactsColumn } from './fact-codes.js'
import { indexedText } from './full-text.js'
import type { IndexedOccupant } from './occupant.js'
import {
  addressKey,
  CODE_SPARE,
  ipv4Id,
  ipv6Id,
  lastRowIdOfAddress,
  spanClass,
} from './row-keys.js'

/** Stands for a missing hostname or MAC: an empty blob sorts after all text and matches no search. */
const ABSENT = new Uint8Array(0)
/** Searchable text in its column representation. */
type Words = {
  readonly hostname: string | Uint8Array
  readonly description: string
  readonly mac: string | Uint8Array
}
type Row = Words & {
  readonly id: number
  readonly networkId: number
  readonly status: number
  readonly facts: string
}

export class AddressTable {
  readonly #insert: Statement
  readonly #update: Statement
  readonly #delete: Statement<[number]>
  readonly #rowCountWithId: Statement<[number], number>
  readonly #insertWords: Statement
  readonly #deleteWords: Statement<[number]>
  readonly #insertFacts: Statement<[number, string]>
  readonly #deleteFacts: Statement<[number]>
  readonly #insertSpan: Statement
  readonly #deleteSpan: Statement<[number]>
  readonly #addToCount: Statement<[number, number, number]>
  readonly #page: Statement<
    [number, number],
    Words & { readonly id: number; readonly facts: string }
  >
  readonly #db: Database
  readonly #factCodes: FactCodes
  #byRef: Statement<[number, number], Row> | null = null
  #ofNetwork: Statement<[number, number], [number, number]> | null = null

  constructor(db: Database) {
    this.#db = db
    this.#factCodes = new FactCodes(db)
    this.#insert = db.prepare(
      'INSERT INTO occupants VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)',
    )
    this.#update = db.prepare(
      `UPDATE occupants SET network_id = ?, status = ?, hostname = ?, description = ?, mac = ?,
         taken_ms = ?, host = ?, facts = ?, revision = ?, taken_by = ? WHERE id = ?`,
    )
    this.#delete = db.prepare('DELETE FROM occupants WHERE id = ?')
    this.#rowCountWithId = db
      .prepare('SELECT count(*) FROM occupants WHERE id = ?')
      .pluck() as Statement<[number], number>
    this.#insertWords = db.prepare('INSERT INTO words (rowid, text) VALUES (?, ?)')
    this.#deleteWords = db.prepare('DELETE FROM words WHERE rowid = ?')
    this.#insertFacts = db.prepare('INSERT INTO facts_of (rowid, facts) VALUES (?, ?)')
    this.#deleteFacts = db.prepare('DELETE FROM facts_of WHERE rowid = ?')
    this.#insertSpan = db.prepare('INSERT INTO spans VALUES (?, ?, ?, ?)')
    this.#deleteSpan = db.prepare('DELETE FROM spans WHERE id = ?')
    this.#page = db.prepare(
      'SELECT id, hostname, description, mac, facts FROM occupants WHERE id > ? ORDER BY id LIMIT ?',
    )
    this.#addToCount = db.prepare(
      `INSERT INTO counts VALUES (?, ?, ?)
       ON CONFLICT DO UPDATE SET count = count + excluded.count`,
    )
  }

  /** Inserts a new occupant without indexing its words and facts. Call `addWords` after the last one. */
  add(occupant: IndexedOccupant): void {
    this.#insertRow(this.#findFreeId(occupant), occupant)
  }

  /** Indexes the words and facts of up to `limit` occupants after `afterId`. @returns the last id, or null if none */
  addWords(afterId: number, limit: number): number | null {
    const rows = this.#page.all(afterId, limit)
    for (const row of rows) {
      this.#writeWords(row.id, row)
      this.#writeFacts(row.id, row.facts)
    }
    return rows.at(-1)?.id ?? null
  }

  /** Replaces the occupant with that kind and id; null deletes it. For many occupants, call in id order. */
  replace(kind: number, ref: number, occupant: IndexedOccupant | null): void {
    const old = this.#rowOf(kind, ref)
    if (occupant === null) {
      if (old !== null) this.#remove(old)
    } else if (old === null) {
      const id = this.#findFreeId(occupant)
      this.#writeFacts(id, this.#insertRow(id, occupant))
      this.#writeWords(id, wordsOf(occupant))
    } else if (this.#idMatches(old.id, occupant)) {
      this.#updateRow(old, occupant)
    } else {
      // A gateway moved to another address.
      this.#remove(old)
      this.replace(kind, ref, occupant)
    }
  }

  /** Removes up to `limit` occupants of a network. @returns whether there were fewer than `limit` */
  removeNetworkOccupants(networkId: number, limit: number): boolean {
    this.#ofNetwork ??= this.#db
      .prepare('SELECT kind, ref FROM occupants WHERE network_id = ? LIMIT ?')
      .raw() as Statement<[number, number], [number, number]>
    const rows = this.#ofNetwork.all(networkId, limit)
    for (const [kind, ref] of rows) this.replace(kind, ref, null)
    return rows.length < limit
  }

  #rowOf(kind: number, ref: number): Row | null {
    this.#byRef ??= this.#db.prepare(
      `SELECT id, network_id AS networkId, status, hostname, description, mac, facts
       FROM occupants INDEXED BY occupants_by_ref WHERE kind = ? AND ref = ?`,
    )
    return this.#byRef.get(kind, ref) ?? null
  }

  /** Whether the row id still fits the occupant's address. IPv6 gateways (kind 2) are always reinserted. */
  #idMatches(id: number, { family, first, kind, ref }: IndexedOccupant): boolean {
    if (family === 6) return kind !== 2 && id === ipv6Id(kind, ref)
    return id >= ipv4Id(first, 0) && id <= lastRowIdOfAddress(first)
  }

  /**
   * An IPv4 row id combines the address with a small code, which orders the occupants that start at that address.
   * Nested blocks can have the same range and code; the later block then takes the first free code from CODE_SPARE up.
   */
  #findFreeId({ family, first, code, kind, ref }: IndexedOccupant): number {
    if (family === 6) return ipv6Id(kind, ref)
    let id = ipv4Id(first, code)
    if (this.#rowCountWithId.get(id) === 0) return id
    id = ipv4Id(first, CODE_SPARE)
    while (this.#rowCountWithId.get(id) !== 0) id++
    assert(id <= lastRowIdOfAddress(first), 'an address has few occupants')
    return id
  }

  /** @returns the row's `facts` column */
  #insertRow(id: number, occupant: IndexedOccupant): string {
    const { kind, ref, vrfId, family, first, last, networkId, status, takenMs } = occupant
    const address = family === 4 ? null : addressKey(6, first)
    const { hostname, description, mac } = wordsOf(occupant)
    const identity = [id, kind, ref, networkId, status, address]
    const facts = this.#factsOf(occupant)
    const words = [hostname, description, mac]
    const revisionAndUser = [occupant.revision, occupant.takenBy]
    this.#insert.run(...identity, ...words, takenMs, hostFlag(occupant), facts, ...revisionAndUser)
    this.#adjustCounts(networkId, status, 1)
    if (first !== last) {
      const bounds = [addressKey(family, first), addressKey(family, last)]
      this.#insertSpan.run(id, spanClass({ vrfId, family }, first, last), ...bounds)
    }
    return facts
  }

  #updateRow(old: Row, occupant: IndexedOccupant): void {
    const { networkId, status, takenMs, revision, takenBy } = occupant
    const words = wordsOf(occupant)
    const { hostname, description, mac } = words
    const facts = this.#factsOf(occupant)
    const { id } = old
    const host = hostFlag(occupant)
    const values = [hostname, description, mac, takenMs, host, facts, revision, takenBy]
    this.#update.run(networkId, status, ...values, id)
    this.#adjustCounts(old.networkId, old.status, -1)
    this.#adjustCounts(networkId, status, 1)
    if (facts !== old.facts) {
      this.#deleteFacts.run(id)
      this.#writeFacts(id, facts)
    }
    if (textOfRow(old) === textOfRow(words)) return
    this.#deleteWords.run(id)
    this.#writeWords(id, words)
  }

  #remove({ id, networkId, status }: Row): void {
    this.#delete.run(id)
    this.#deleteWords.run(id)
    this.#deleteFacts.run(id)
    this.#deleteSpan.run(id)
    this.#adjustCounts(networkId, status, -1)
  }

  #writeWords(id: number, words: Words): void {
    this.#insertWords.run(id, textOfRow(words))
  }

  #writeFacts(id: number, facts: string): void {
    if (facts !== '') this.#insertFacts.run(id, facts)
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
  #adjustCounts(networkId: number, status: number, delta: number): void {
    this.#addToCount.run(networkId, status, delta)
    this.#addToCount.run(0, status, delta)
  }
}

function hostFlag({ isHost }: IndexedOccupant): number | null {
  return isHost ? 1 : null
}

function wordsOf({ hostname, description, mac }: IndexedOccupant): Words {
  return { hostname: hostname ?? ABSENT, description, mac: mac ?? ABSENT }
}

function textOfRow({ hostname, description, mac }: Words): string {
  const text = (column: string | Uint8Array) => (typeof column === 'string' ? column : null)
  return indexedText(text(hostname), description, text(mac))
}

/** A `key=value` tag can also be found by its key alone. */
function searchTags(tags: readonly string[]): readonly string[] {
  const searchable = new Set(tags)
  for (const tag of tags) {
    const end = tag.indexOf('=')
    if (end !== -1) searchable.add(tag.slice(0, end))
  }
  return [...searchable]
}
