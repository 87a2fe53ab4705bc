// Stable page-number pagination over a changing list: each page continues after the last row this client received, so
// no row is skipped or repeated.
import { clientAddressOf } from '../access/client-address.js'
import type { Call } from '../call.js'

export type Window = { readonly skip: number; readonly limit: number }

/** What a list hands to the pager. Call `awaitRead` first. */
export type PagedList<Row, Total> = {
  /** May be called several times for one page, and for more rows than a client may ask for. */
  readonly read: (window: Window) => Rows<Row, Total> | Promise<Rows<Row, Total>>
  /** Identifies a row, whatever becomes of its content. */
  readonly keyOf: (row: Row) => string | number
}
export type Rows<Row, Total> = {
  readonly rows: readonly Row[]
  readonly total: Total
  /** Default: true. */
  readonly totalIsExact?: boolean
}
type Page<Row, Total> = Rows<Row, Total> & {
  /** Whether rows follow a page that was moved; null if it was not, so that the total tells. */
  readonly hasMore: boolean | null
}
type PageRequest = {
  /** All parameters of the request: they tell one list from another. */
  readonly query: object
  readonly page: number
  readonly size: number
}
type SentPage = {
  /** The keys of the last page that had rows, as a JSON array, which takes less memory than the array. */
  readonly keys: string
  /** Row offset of the end of that page. */
  readonly end: number
  /** The revision it was read at; null if rows may have shifted before it, so the next page is adjusted too. */
  readonly revision: number | null
  /** When this cache entry expires. */
  readonly untilMs: number
}

/** After this long, paging falls back to plain offsets. */
const CACHE_TTL_MS = 15 * 60_000
const CACHE_CHARS_MAX = 8_000_000
/** How many rows around its old position to search for the last row sent; tried in order. */
const SEARCH_RADII = [50, 1000]

/** Remembers the keys of the rows sent to each client that is paging ("walking") through a list. */
export class StablePagination {
  /** By `pageIdOf`, oldest first. */
  readonly #sentPages = new Map<string, SentPage>()
  #cachedChars = 0

  async read<Row, Total>(
    call: Call,
    { query, page, size }: PageRequest,
    list: PagedList<Row, Total>,
  ): Promise<Page<Row, Total>> {
    const skip = (page - 1) * size
    const byOffset = await list.read({ skip, limit: size })
    const nowMs = call.app.clock.monotonicMs()
    const previous = page === 1 ? undefined : this.#sentPages.get(pageIdOf(call, query, page - 1))
    const mayHaveShifted =
      previous !== undefined &&
      previous.untilMs > nowMs &&
      previous.revision !== call.access.revision
    const moved = mayHaveShifted ? await rowsAfter(previous, size + 1, list) : null
    const rows = moved?.rows.slice(0, size) ?? byOffset.rows
    const sent =
      mayHaveShifted && moved?.rows.length === 0
        ? previous
        : { keys: JSON.stringify(rows.map(list.keyOf)), end: (moved?.skip ?? skip) + rows.length }
    this.#remember(pageIdOf(call, query, page), {
      ...sent,
      revision: mayHaveShifted ? null : call.access.revision,
      untilMs: nowMs + CACHE_TTL_MS,
    })
    return { ...byOffset, rows, hasMore: moved === null ? null : moved.rows.length > size }
  }

  #remember(id: string, sentPage: SentPage): void {
    this.#evict(id)
    this.#sentPages.set(id, sentPage)
    this.#cachedChars += id.length + sentPage.keys.length
    for (const oldest of this.#sentPages.keys()) {
      if (this.#cachedChars <= CACHE_CHARS_MAX) return
      this.#evict(oldest)
    }
  }

  #evict(id: string): void {
    const sentPage = this.#sentPages.get(id)
    if (sentPage !== undefined) this.#cachedChars -= id.length + sentPage.keys.length
    this.#sentPages.delete(id)
  }
}

/** The page count that leads a client to the last row and no further. @param pages the count by the total */
export function pageCountOf(pages: bigint, page: number, hasMore: boolean | null): bigint {
  if (hasMore === null || hasMore === pages > page) return pages
  return BigInt(hasMore ? page + 1 : page)
}

/** Clients send no id, so they are told apart by user, address and User-Agent. */
function pageIdOf(call: Call, query: object, page: number): string {
  const { request, caller } = call
  const [path] = (request.url ?? '').split('?', 1)
  const client = [caller?.user.id, clientAddressOf(call), request.headers['user-agent']]
  return JSON.stringify([client, path, call.language, { ...query, page }])
}

/**
 * Finds the rows already sent, and gives up to `limit` rows that follow them now. Both come from one read, so that no
 * write falls between them.
 * @returns null if none of the rows sent is found nearby
 */
async function rowsAfter<Row>(
  { keys, end }: SentPage,
  limit: number,
  list: PagedList<Row, unknown>,
): Promise<{ readonly skip: number; readonly rows: readonly Row[] } | null> {
  const sentKeys: readonly (string | number)[] = JSON.parse(keys)
  if (sentKeys.length === 0) return null
  const start = end - sentKeys.length
  let found = null
  for (const radius of SEARCH_RADII) {
    const first = Math.max(0, start - radius)
    const count = end + radius - first
    const { rows } = await list.read({ skip: first, limit: count + limit })
    const rowsFrom = (at: number) => ({ skip: first + at, rows: rows.slice(at, at + limit) })
    const nearKeys = rows.slice(0, count).map(list.keyOf)
    const last = sentKeys.findLast(key => nearKeys.includes(key))
    if (last !== undefined) found = rowsFrom(nearKeys.lastIndexOf(last) + 1)
    if (last === sentKeys.at(-1)) return found
    // This was the whole list. If all rows sent are gone, the next ones have taken their place.
    if (first === 0 && rows.length < count) return found ?? rowsFrom(start)
  }
  return found
}
