// Interns "facts" (device types, owners and tags) as numeric codes in the search index, since many rows share them.
import { anyValueKeyOf } from '../../../lib/index.js'
import type { Database, Statement } from '../../open.js'

export const FACT_DEVICE = 0
export const FACT_OWNER = 1
export const FACT_TAG = 2
/** Bounds the cache used while writing rows; there can be as many names as hosts. */
const CACHE_ENTRIES_MAX = 10_000

export class FactCodes {
  readonly #find: Statement<[number, string], number>
  readonly #insert: Statement<[number, string]>
  readonly #cache = new Map<string, number>()

  constructor(db: Database) {
    this.#find = db
      .prepare('SELECT code FROM facts WHERE kind = ? AND name = ?')
      .pluck() as Statement<[number, string], number>
    this.#insert = db.prepare('INSERT INTO facts (kind, name) VALUES (?, ?)')
  }

  /** @returns null if no row has ever had this name */
  find(kind: number, name: string): number | null {
    return this.#find.get(kind, name) ?? null
  }

  /** Creates the code if needed. Unused codes are never deleted. */
  codeOf(kind: number, name: string): number {
    const key = `${kind} ${name}`
    const cached = this.#cache.get(key)
    if (cached !== undefined) return cached
    const code = this.find(kind, name) ?? Number(this.#insert.run(kind, name).lastInsertRowid)
    if (this.#cache.size >= CACHE_ENTRIES_MAX) this.#cache.clear()
    this.#cache.set(key, code)
    return code
  }
}

/** Formats codes for the `facts` column. */
export function formatFactsColumn(codes: readonly number[]): string {
  return codes.length === 0 ? '' : ` ${codes.join(' ')} `
}

/** The substring that matches this code in the `facts` column. */
export function factSearchToken(code: number): string {
  return ` ${code} `
}

/** The names of the facts that a tag pattern selects. */
export function tagFactsOf(pattern: string): string[] {
  const composed = pattern.normalize('NFC')
  const key = anyValueKeyOf(composed)
  return key === null ? [composed] : [composed, key]
}
