// Stable page-number pagination over a changing list: each page continues after the last row this client received, so
// no row is skipped or repeated.
import { parse, stringify } from 'lossless-json'
import { clientAddressOf } from '../access/client-address.js'
import type { Call } from '../call.js'
import type { Query } from '../request/query.js'
import type { Answer } from '../route.js'

type Handle = (query: Query) => Promise<Answer | null> | Answer | null
type Row = { readonly [field: string]: unknown }
type Body = { readonly [field: string]: unknown }
type Page = { readonly body: Body; readonly list: string; readonly rows: readonly Row[] }
type Shown = {
  /** JSON of the last page that had rows. */
  readonly text: string
  /** Row offset of the end of that page; null = derive it from the page number. */
  readonly end: number | null
  /** The revision it was read at; null if the page was adjusted to follow the previous one. */
  readonly revision: number | null
  readonly untilMs: number
}
type Asked = { readonly query: Query; readonly page: number; readonly handle: Handle }

/** After this long, paging falls back to plain offsets. */
const KEPT_MS = 15 * 60_000
const KEPT_CHARS_MAX = 16_000_000
/** Search radii, in rows, for finding the last row shown around its old position; tried in order. */
const SEARCH_RADII = [50, 1000]

export class PageWalks {
  /** Key: client, query and page. */
  readonly #shown = new Map<string, Shown>()
  #chars = 0

  async answer(call: Call, query: Query, handle: Handle): Promise<Answer | null> {
    const answer = await handle(query)
    if (answer?.status !== 200 || answer.body === null) return answer
    const page = Number(query.page ?? 1)
    const nowMs = call.app.clock.monotonicMs()
    const before = page === 1 ? undefined : this.#shown.get(keyOf(call, query, page - 1))
    const hasMoved =
      before !== undefined && before.untilMs > nowMs && before.revision !== call.revision
    const next = hasMoved
      ? await continued(before, answer.body, { query, page, handle })
      : { body: answer.body, kept: { text: answer.body, end: null, revision: call.revision } }
    this.#keep(keyOf(call, query, page), { ...next.kept, untilMs: nowMs + KEPT_MS })
    return { ...answer, body: next.body }
  }

  #keep(key: string, shown: Shown): void {
    this.#drop(key)
    this.#shown.set(key, shown)
    this.#chars += shown.text.length
    for (const oldest of this.#shown.keys()) {
      if (this.#chars <= KEPT_CHARS_MAX) return
      this.#drop(oldest)
    }
  }

  #drop(key: string): void {
    this.#chars -= this.#shown.get(key)?.text.length ?? 0
    this.#shown.delete(key)
  }
}

/** Clients send no id, so they are told apart by user, address and User-Agent. */
function keyOf(call: Call, query: Query, page: number): string {
  const { request, caller } = call
  const [path] = (request.url ?? '').split('?', 1)
  const who = [caller?.user.id, clientAddressOf(call), request.headers['user-agent']]
  return JSON.stringify([who, path, call.language, { ...query, page }])
}

type Next = { readonly body: string; readonly kept: Omit<Shown, 'untilMs'> }

/** @param before the previous page as it was sent @param plain this page by plain offset */
async function continued(before: Shown, plain: string, asked: Asked): Promise<Next> {
  const byNumber = { body: plain, kept: { text: plain, end: null, revision: null } }
  const [old, page] = [pageOf(before.text), pageOf(plain)]
  if (old === null || page === null || old.rows.length === 0) return byNumber
  const size = sizeOf(page)
  const end = before.end ?? (asked.page - 2) * size + old.rows.length
  const from = await offsetAfter(old.rows.map(idOf), end, { asked, page })
  if (from === null) return byNumber
  const rows = await rowsAt(from, size + 1, { asked, page })
  const shown = rows.slice(0, size)
  const body = textOf(page, shown, { asked, hasMore: rows.length > size })
  const kept =
    shown.length === 0 ? { text: before.text, end } : { text: body, end: from + shown.length }
  return { body, kept: { ...kept, revision: null } }
}

type List = { readonly asked: Asked; readonly page: Page }

/**
 * Finds the offset just after the rows already shown.
 * @param end the offset at which they ended when they were sent
 * @returns null if none of them is found nearby
 */
async function offsetAfter(
  shown: readonly string[],
  end: number,
  list: List,
): Promise<number | null> {
  let place: number | null = null
  for (const reach of SEARCH_RADII) {
    const first = Math.max(0, end - shown.length - reach)
    const wanted = end + reach - first
    const ids = (await rowsAt(first, wanted, list)).map(idOf)
    const last = shown.findLast(id => ids.includes(id))
    if (last !== undefined) place = first + ids.lastIndexOf(last) + 1
    if (last !== undefined && last === shown.at(-1)) return place
    if (first === 0 && ids.length < wanted) return place ?? Math.max(0, end - shown.length)
  }
  return place
}

/** @param first rows to skip */
async function rowsAt(
  first: number,
  count: number,
  { asked, page }: List,
): Promise<readonly Row[]> {
  const sizeName = 'page_size' in (page.body.pagination as Body) ? 'page_size' : 'size'
  const number = Math.floor(first / count) + 1
  const skip = first - (number - 1) * count
  const rowsOf = async (at: number) => {
    const answer = await asked.handle({ ...asked.query, page: at, [sizeName]: count })
    return pageOf(answer?.body ?? '{}')?.rows ?? []
  }
  const rows = await rowsOf(number)
  const more = skip === 0 || rows.length < count ? [] : await rowsOf(number + 1)
  return [...rows, ...more].slice(skip, skip + count)
}

function pageOf(text: string): Page | null {
  const body = parse(text) as Body
  const list = Object.keys(body).find(field => Array.isArray(body[field]))
  return list === undefined ? null : { body, list, rows: body[list] as readonly Row[] }
}

function sizeOf({ body }: Page): number {
  const { size, page_size = size } = body.pagination as Body
  return Number(String(page_size))
}

/** `total_pages` must lead clients to the last row and no further. */
function textOf(
  { body, list }: Page,
  rows: readonly Row[],
  { asked, hasMore }: { readonly asked: Asked; readonly hasMore: boolean },
): string {
  const pagination = { ...(body.pagination as Body) }
  const name = 'total_pages' in pagination ? 'total_pages' : 'pages'
  const pages = Number(String(pagination[name]))
  pagination[name] = hasMore ? Math.max(pages, asked.page + 1) : Math.min(pages, asked.page)
  if ('has_next' in pagination) pagination.has_next = hasMore
  return stringify({ ...body, [list]: rows, pagination }) ?? ''
}

/** Foreign keys, which do not identify the row. */
const FOREIGN_KEY = /^(?:user|resource|subnet)_id$/
const ID_FIELD = /^(?:end_ip_address|ip_address|attempt_number|.+_id)$/

/** A row identity that survives changes to its content. Free addresses have no id. */
function idOf(row: Row): string {
  const isAddress = 'subnet_id' in row && 'ip_address' in row && 'mac_address' in row
  if ('id' in row && !isAddress) return String(row.id)
  const names = Object.keys(row).filter(name => ID_FIELD.test(name) && !FOREIGN_KEY.test(name))
  return names.map(name => String(row[name])).join(' ')
}
