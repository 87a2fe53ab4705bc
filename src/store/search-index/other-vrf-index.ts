// Text search for occupants (allocations, holds and reservations) outside the default VRF. They have only a word index,
// the table `elsewhere`, so each candidate is read from the state and checked.

import type { Database, Statement } from '../open.js'
import { indexedText, macQuery, wordQuery } from './full-text.js'
import { KINDS, listingId } from './indexing/listing-row.js'
import type { OccupantRows } from './indexing/occupant-rows.js'
import { DEFAULT_VRF, type IndexedOccupant } from './occupant.js'
import {
  HOST_MASK,
  indexedMatcher,
  macDigits,
  searchableText,
  splitSearchWords,
} from './occupant-words.js'
import type { CancellationCheck } from './queries/found-ids.js'
import { extentOf } from './queries/listing-scope.js'
import { beginningSpans, canonicalBeginning } from './queries/partial-addresses.js'
import { isListedIn } from './queries/scope-checks.js'
import type { OtherVrfQuery, SearchIndexScope } from './search-index-queries.js'

/** Maximum number of candidates to check. */
const SCANNED_MAX = 20_000
/** A scope with up to this many rows supplies the candidates, however common the words are outside it. */
const SMALL_SCOPE_ROWS = 500
const ROWS_PER_TICK = 256
/** The network id is indexed as three 11-bit digits, in private-use characters that normal text does not contain. */
const PRIVATE_USE_START = 0xe000
const DIGIT_BITS = 11

export type Reference = { readonly kind: number; readonly ref: number }

export class OtherVrfIndex {
  readonly #db: Database
  readonly #rows: OccupantRows
  readonly #insert: Statement<[number, string]>
  readonly #delete: Statement<[number]>

  /** @param rows the state's rows */
  constructor(db: Database, rows: OccupantRows) {
    this.#db = db
    this.#rows = rows
    this.#insert = db.prepare('INSERT INTO elsewhere (rowid, text) VALUES (?, ?)')
    this.#delete = db.prepare('DELETE FROM elsewhere WHERE rowid = ?')
  }

  /** The occupants must not be indexed yet. Their row ids are those of `listing`. */
  add(occupants: readonly IndexedOccupant[]): void {
    for (const occupant of occupants) this.#insert.run(listingId(occupant), textToIndex(occupant))
  }

  remove(ids: readonly number[]): void {
    for (const id of ids) this.#delete.run(id)
  }

  /** Results are sorted by address. @param tick called periodically; throws if the query was cancelled or timed out */
  find(query: OtherVrfQuery, tick: CancellationCheck): readonly Reference[] {
    const { text, vlanId = null, networkId, limit, scope } = query
    const matches = indexedMatcher(query)
    const words = [...splitSearchWords(text), ...(vlanId === null ? [] : ['vlan'])]
    const queries = words.map(fullTextQuery).filter(query => query !== null)
    if (networkId !== null) queries.push(`"${networkTrigram(networkId)}"`)
    // Words of one or two letters are not indexed, so on their own they can only be searched within a network.
    if (words.length === 0 || queries.length === 0) return []
    const found: IndexedOccupant[] = []
    let scanned = 0
    const inScope = scope === undefined ? '1' : this.#scopeCheck(scope)
    const select = this.#db
      .prepare(`SELECT rowid FROM elsewhere WHERE elsewhere MATCH ? AND ${inScope}`)
      .pluck()
    for (const id of select.iterate(queries.map(query => `(${query})`).join(' AND '))) {
      if (++scanned % ROWS_PER_TICK === 0) tick()
      if (scanned > SCANNED_MAX) break
      const occupant = this.#read(id as number)
      if (occupant === null || !matches(occupant)) continue
      if (networkId !== null && occupant.networkId !== networkId) continue
      if (found.push(occupant) === limit) break
    }
    return found.sort(byAddress)
  }

  #scopeCheck(scope: SearchIndexScope): string {
    const { rowCount, ids } = extentOf(this.#db, scope, [], `s.space <> ${DEFAULT_VRF}`)
    if (rowCount === 0) return '0'
    const check = isListedIn(scope, 'elsewhere.rowid')
    return rowCount > SMALL_SCOPE_ROWS ? check : `rowid IN (${ids.text}) AND ${check}`
  }

  #read(id: number): IndexedOccupant | null {
    const ref = Math.floor(id / KINDS)
    return id % KINDS === 0 ? this.#rows.claim(ref) : this.#rows.reservation(ref)
  }
}

function textToIndex(occupant: IndexedOccupant): string {
  const { networkId, hostname, mac } = occupant
  return `${networkTrigram(networkId)}\n${indexedText(hostname, searchableText(occupant), mac)}`
}

function networkTrigram(networkId: number): string {
  const digits = [2, 1, 0].map(
    position => (networkId >> (position * DIGIT_BITS)) & ((1 << DIGIT_BITS) - 1),
  )
  return String.fromCharCode(...digits.map(digit => PRIVATE_USE_START + digit))
}

function fullTextQuery(word: string): string | null {
  const text = wordQuery(word.replace(HOST_MASK, ''))
  const digits = macDigits(word)
  const mac = digits === null ? null : macQuery(digits)
  if (text === null) return null
  const beginning = beginningSpans(word).length > 0 ? wordQuery(canonicalBeginning(word)) : null
  const queries = new Set([text, mac, beginning].filter(query => query !== null))
  return [...queries].map(query => `(${query})`).join(' OR ')
}

function byAddress(a: IndexedOccupant, b: IndexedOccupant): number {
  if (a.vrfId !== b.vrfId || a.family !== b.family) return a.vrfId - b.vrfId || a.family - b.family
  if (a.first === b.first) return a.ref - b.ref
  return a.first < b.first ? -1 : 1
}
