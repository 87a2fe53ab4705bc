// Cursors that hold the name of their list and the sort key of a row. They need no state on the node, and they stay
// valid when that row is deleted.
import { Type } from '@sinclair/typebox'
import { type ApiError, invalidValueError } from '../answer/api-error.js'
import type { Call } from '../call.js'
import { PAGE_LIMIT_MAX } from '../options.js'
import { nextPageHeaders, type PagingQuery, pageParameters } from './lists.js'

type Key = readonly (string | number)[]

export const cursorParameter = Type.Optional(
  Type.String({
    minLength: 1,
    maxLength: 4096,
    description: 'Where the page starts, from the IPAM-Next-Cursor header of the page before.',
  }),
)

/** For a list that is sent whole unless one of these is given. */
export const keyPageParameters = { ...pageParameters(PAGE_LIMIT_MAX), cursor: cursorParameter }

export function invalidCursorError(cursor: string | undefined): ApiError {
  return invalidValueError('cursor', cursor, 'it must come from the page before, of the same list')
}

export class KeyCursors<K extends Key> {
  /**
   * @param list a name that no other list has
   * @param sample any key; it gives the types of the parts. Numbers must be integers from 0.
   * @param olderParameters other ways to say where a page starts, which cannot be combined with a cursor
   */
  constructor(
    private readonly list: string,
    private readonly sample: K,
    private readonly olderParameters: readonly string[] = [],
  ) {}

  /** @returns null for the first page @throws ApiError 400 */
  read(query: PagingQuery): K | null {
    const { cursor } = query
    if (cursor === undefined) return null
    const older = this.olderParameters.find(name => name in query)
    if (older !== undefined)
      throw invalidValueError('cursor', cursor, `it cannot be combined with ${older}`)
    const key = keyIn(cursor)
    if (!this.#isKey(key) || this.#write(key) !== cursor) throw invalidCursorError(cursor)
    return key
  }

  /** The headers that name the next page. @param key null on the last page */
  headers(call: Call, key: K | null, limit: number): string[] {
    return key === null ? [] : nextPageHeaders(call, this.#write(key), limit, this.olderParameters)
  }

  /**
   * Cuts a page, sorted by key, from rows that are in memory. Without `limit` and `cursor`, it returns all rows in the
   * order given.
   * @throws ApiError 400
   */
  page<Row>(
    call: Call,
    query: PagingQuery,
    rows: readonly Row[],
    keyOf: (row: Row) => K,
  ): { readonly rows: readonly Row[]; readonly headers: string[] } {
    if (query.limit === undefined && query.cursor === undefined) return { rows, headers: [] }
    const { limit = call.app.options.pageLimit } = query
    const after = this.read(query)
    const remaining = rows
      .map(row => ({ row, key: keyOf(row) }))
      .filter(({ key }) => after === null || compareKeys(key, after) > 0)
      .sort((a, b) => compareKeys(a.key, b.key))
    const last = remaining.length > limit ? remaining[limit - 1] : undefined
    return {
      rows: remaining.slice(0, limit).map(({ row }) => row),
      headers: this.headers(call, last?.key ?? null, limit),
    }
  }

  #write(key: K): string {
    return Buffer.from(JSON.stringify([this.list, ...key])).toString('base64url')
  }

  #isKey(parts: readonly unknown[]): parts is K {
    const fits = (part: unknown, index: number): boolean =>
      typeof this.sample[index] === 'string'
        ? typeof part === 'string'
        : Number.isSafeInteger(part) && Number(part) >= 0
    return parts.length === this.sample.length && parts.every(fits)
  }
}

/** What follows the name of the list; nothing if the cursor is damaged. */
function keyIn(cursor: string): readonly unknown[] {
  try {
    const parts: unknown = JSON.parse(Buffer.from(cursor, 'base64url').toString())
    return Array.isArray(parts) ? parts.slice(1) : []
  } catch {
    return []
  }
}

function compareKeys(a: Key, b: Key): number {
  for (const [index, part] of a.entries()) {
    const other = b[index] ?? part
    if (part !== other) return part < other ? -1 : 1
  }
  return 0
}
