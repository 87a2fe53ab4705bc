// Stable page-number pagination over a changing list: each page continues after the last row this client received, so
// no row is skipped or repeated. It works on the JSON that the route's handler returns, calling the handler again if
// rows have shifted. /api and /ipam name their pagination fields differently, so both spellings are handled.
import { parse, stringify } from 'lossless-json'
import { clientAddressOf } from '../access/client-address.js'
import type { Call } from '../call.js'
import type { Query } from '../request/query.js'
import type { Answer } from '../route.js'

type PageHandler = (query: Query) => Promise<Answer | null> | Answer | null
type Row = { readonly [field: string]: unknown }
type Body = { readonly [field: string]: unknown }
type Page = { readonly body: Body; readonly listField: string; readonly rows: readonly Row[] }
type SentPage = {
  /** JSON of the last page that had rows. */
  readonly text: string
  /** Row offset of the end of that page; null = derive it from the page number. */
  readonly end: number | null
  /** The revision it was read at; null if rows may have shifted before it, so the next page is adjusted too. */
  readonly revision: number | null
  /** When this cache entry expires. */
  readonly untilMs: number
}
type PageRequest = { readonly query: Query; readonly page: number; readonly handle: PageHandler }

/** After this long, paging falls back to plain offsets. */
const CACHE_TTL_MS = 15 * 60_000
const CACHE_CHARS_MAX = 16_000_000
/** How many rows around its old position to search for the last row sent; tried in order. */
const SEARCH_RADII = [50, 1000]

/** Remembers the pages sent to each client that is paging ("walking") through a list. */
export class StablePagination {
  /** Key: client, query and page. */
  readonly #sentPages = new Map<string, SentPage>()
  #cachedChars = 0

  async answer(call: Call, query: Query, handle: PageHandler): Promise<Answer | null> {
    const answer = await handle(query)
    if (answer?.status !== 200 || answer.body === null) return answer
    const page = Number(query.page ?? 1)
    const nowMs = call.app.clock.monotonicMs()
    const previous = page === 1 ? undefined : this.#sentPages.get(keyOf(call, query, page - 1))
    const mayHaveShifted =
      previous !== undefined &&
      previous.untilMs > nowMs &&
      previous.revision !== call.access.revision
    const next = mayHaveShifted
      ? await continueAfter(previous, answer.body, { query, page, handle })
      : {
          body: answer.body,
          sent: { text: answer.body, end: null, revision: call.access.revision },
        }
    this.#remember(keyOf(call, query, page), { ...next.sent, untilMs: nowMs + CACHE_TTL_MS })
    return { ...answer, body: next.body }
  }

  #remember(key: string, sentPage: SentPage): void {
    this.#evict(key)
    this.#sentPages.set(key, sentPage)
    this.#cachedChars += sentPage.text.length
    for (const oldest of this.#sentPages.keys()) {
      if (this.#cachedChars <= CACHE_CHARS_MAX) return
      this.#evict(oldest)
    }
  }

  #evict(key: string): void {
    this.#cachedChars -= this.#sentPages.get(key)?.text.length ?? 0
    this.#sentPages.delete(key)
  }
}

/** Clients send no id, so they are told apart by user, address and User-Agent. */
function keyOf(call: Call, query: Query, page: number): string {
  const { request, caller } = call
  const [path] = (request.url ?? '').split('?', 1)
  const client = [caller?.user.id, clientAddressOf(call), request.headers['user-agent']]
  return JSON.stringify([client, path, call.language, { ...query, page }])
}

type NextPage = { readonly body: string; readonly sent: Omit<SentPage, 'untilMs'> }

/**
 * Builds the page that starts right after the last row of the previous one.
 * @param previous the previous page as it was sent
 * @param offsetBody the requested page as the handler returned it, by plain offset
 */
async function continueAfter(
  previous: SentPage,
  offsetBody: string,
  request: PageRequest,
): Promise<NextPage> {
  const byOffset = { body: offsetBody, sent: { text: offsetBody, end: null, revision: null } }
  const [previousPage, page] = [parsePage(previous.text), parsePage(offsetBody)]
  if (previousPage === null || page === null || previousPage.rows.length === 0) return byOffset
  const size = pageSizeOf(page)
  const end = previous.end ?? (request.page - 2) * size + previousPage.rows.length
  const from = await offsetAfter(previousPage.rows.map(idOf), end, { request, page })
  if (from === null) return byOffset
  const rows = await rowsAt(from, size + 1, { request, page })
  const pageRows = rows.slice(0, size)
  const body = pageJson(page, pageRows, { request, hasMore: rows.length > size })
  const sent =
    pageRows.length === 0
      ? { text: previous.text, end }
      : { text: body, end: from + pageRows.length }
  return { body, sent: { ...sent, revision: null } }
}

type ListContext = { readonly request: PageRequest; readonly page: Page }

/**
 * Finds the current offset just after the rows already sent.
 * @param end the offset at which those rows ended when they were sent
 * @returns null if none of them is found nearby
 */
async function offsetAfter(
  sentIds: readonly string[],
  end: number,
  list: ListContext,
): Promise<number | null> {
  let offset: number | null = null
  for (const radius of SEARCH_RADII) {
    const first = Math.max(0, end - sentIds.length - radius)
    const count = end + radius - first
    const ids = (await rowsAt(first, count, list)).map(idOf)
    const last = sentIds.findLast(id => ids.includes(id))
    if (last !== undefined) offset = first + ids.lastIndexOf(last) + 1
    if (last !== undefined && last === sentIds.at(-1)) return offset
    if (first === 0 && ids.length < count) return offset ?? Math.max(0, end - sentIds.length)
  }
  return offset
}

/** Reads `count` rows from offset `first`. Handlers only serve whole pages, so this may take two. */
async function rowsAt(
  first: number,
  count: number,
  { request, page }: ListContext,
): Promise<readonly Row[]> {
  const sizeField = 'page_size' in (page.body.pagination as Body) ? 'page_size' : 'size'
  const firstPage = Math.floor(first / count) + 1
  const skip = first - (firstPage - 1) * count
  const rowsOf = async (pageNumber: number) => {
    const answer = await request.handle({ ...request.query, page: pageNumber, [sizeField]: count })
    return parsePage(answer?.body ?? '{}')?.rows ?? []
  }
  const rows = await rowsOf(firstPage)
  const nextRows = skip === 0 || rows.length < count ? [] : await rowsOf(firstPage + 1)
  return [...rows, ...nextRows].slice(skip, skip + count)
}

function parsePage(text: string): Page | null {
  const body = parse(text) as Body
  const listField = Object.keys(body).find(field => Array.isArray(body[field]))
  return listField === undefined
    ? null
    : { body, listField, rows: body[listField] as readonly Row[] }
}

function pageSizeOf({ body }: Page): number {
  const { size, page_size = size } = body.pagination as Body
  return Number(String(page_size))
}

/** Renders the page, adjusting its page count so that clients continue to the last row and no further. */
function pageJson(
  { body, listField }: Page,
  rows: readonly Row[],
  { request, hasMore }: { readonly request: PageRequest; readonly hasMore: boolean },
): string {
  const pagination = { ...(body.pagination as Body) }
  const name = 'total_pages' in pagination ? 'total_pages' : 'pages'
  const pages = Number(String(pagination[name]))
  pagination[name] = hasMore ? Math.max(pages, request.page + 1) : Math.min(pages, request.page)
  if ('has_next' in pagination) pagination.has_next = hasMore
  return stringify({ ...body, [listField]: rows, pagination }) ?? ''
}

/** Foreign keys, which do not identify the row. */
const FOREIGN_KEY = /^(?:user|resource|subnet)_id$/
const ID_FIELD = /^(?:end_ip_address|ip_address|attempt_number|.+_id)$/

/** A row identity that survives changes to its content. Addresses are identified by IP, as free ones have no id. */
function idOf(row: Row): string {
  const isAddress = 'subnet_id' in row && 'ip_address' in row && 'mac_address' in row
  if ('id' in row && !isAddress) return String(row.id)
  const names = Object.keys(row).filter(name => ID_FIELD.test(name) && !FOREIGN_KEY.test(name))
  return names.map(name => String(row[name])).join(' ')
}
