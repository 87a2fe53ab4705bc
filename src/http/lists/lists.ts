// Sends lists as JSON arrays. Without `limit` the whole list is sent; with it, one page and a link to the next.

import { setImmediate } from 'node:timers/promises'
import { Type } from '@sinclair/typebox'
import type { CountedSlice } from '../../service/index.js'
import { ApiError, invalidValueError } from '../answer/api-error.js'
import { holdUntilRead, writeWithBackpressure } from '../answer/backpressure.js'
import { commonHeaders, recordResponseMetrics } from '../answer/send.js'
import type { Call } from '../call.js'
import type { Answer } from '../route.js'
import { LargePage } from './large-page.js'
import { readAhead } from './read-ahead.js'

/** An unpaginated list with more items than this is read with `scan`, usually in a worker thread, and streamed. */
const SHORT_LIST_MAX = 200
const ITEMS_PER_SLICE = 100
/** Reserved for a stream before its first rows are read. */
const STREAM_BYTES_MIN = 2 << 20
/** A stream holds one chunk as text and as bytes, and the next one as rows and as text. */
const COPIES_OF_CHUNK = 4

export function pageParameters(limitMax: number) {
  return {
    limit: Type.Optional(
      Type.Integer({
        minimum: 1,
        maximum: limitMax,
        description: 'Page size. Without limit and cursor, the whole list is returned.',
      }),
    ),
    cursor: Type.Optional(
      Type.String({
        pattern: '^[A-Za-z0-9_-]{1,64}$',
        description: 'Where the page starts, from the Link header of the page before.',
      }),
    ),
  }
}

export type PageSource<T> = {
  /** Synchronous, in id order. */
  page(page: { afterId: number; limit: number }): readonly T[]
  idOf(item: T): number
  /** Renders one item as JSON; null if it was deleted after being read. */
  render(item: T): string | null
}

export type ListSource<T> = PageSource<T> & {
  /** The whole list, in batches. */
  scan(signal: AbortSignal): AsyncIterable<readonly T[]>
}

/** A list nested in a JSON object, whose other fields may contain its length. */
export type InnerListSource<T> = PageSource<T> & {
  /** Length of the whole list. */
  count(): number
  scan(signal: AbortSignal): AsyncIterable<CountedSlice<T>>
  /** The object's JSON up to and including the `[` of its list, which is the last field. */
  head(total: number): string
}

export type PagingQuery = { readonly limit?: number; readonly cursor?: string }

/** @param items sorted by id */
export function inMemoryList<T extends { readonly id: number }>(
  items: readonly T[],
  render: PageSource<T>['render'],
): ListSource<T> {
  return {
    page: ({ afterId, limit }) => {
      let [from, to] = [0, items.length]
      while (from < to) {
        const middle = (from + to) >> 1
        if ((items[middle]?.id ?? 0) <= afterId) from = middle + 1
        else to = middle
      }
      return items.slice(from, from + limit)
    },
    async *scan(signal) {
      for (let offset = 0; offset < items.length; offset += ITEMS_PER_SLICE) {
        signal.throwIfAborted()
        yield items.slice(offset, offset + ITEMS_PER_SLICE)
        await setImmediate()
      }
    },
    idOf: ({ id }) => id,
    render,
  }
}

/** Returns a page, or streams the whole list and returns null. Call `call.awaitRead()` first. */
export async function answerList<T>(
  call: Call,
  query: PagingQuery,
  source: ListSource<T>,
): Promise<Answer | null> {
  if (isLargePage(query))
    return largePageAnswer(call, query, readLargePage(call, query, source, false), '[', ']')
  if (query.limit !== undefined || query.cursor !== undefined)
    return pageAnswer(call, query, source, body => `[${body}]`)
  const firstItems = source.page({ afterId: 0, limit: SHORT_LIST_MAX + 1 })
  if (firstItems.length <= SHORT_LIST_MAX)
    return { status: 200, body: `[${commaSeparatedJson(firstItems, source)}]` }
  await streamResponse(call, signal => listChunks(source, signal), [])
  return null
}

/**
 * Like `answerList`, for items that are slow to render. A large page is read in one synchronous call, but rendered in
 * time slices, so that other requests are served in between.
 */
export async function answerSlowList<T>(
  call: Call,
  query: PagingQuery,
  source: ListSource<T>,
): Promise<Answer | null> {
  if (!isLargePage(query)) return answerList(call, query, source)
  const page = readLargePage(call, query, source, true)
  await page.renderInSlices()
  return largePageAnswer(call, query, page, '[', ']')
}

type LargePageQuery = PagingQuery & { readonly limit: number }

function isLargePage(query: PagingQuery): query is LargePageQuery {
  return query.limit !== undefined && query.limit > SHORT_LIST_MAX
}

function readLargePage<T>(
  call: Call,
  query: LargePageQuery,
  source: PageSource<T>,
  defersRendering: boolean,
): LargePage<T> {
  const page = new LargePage(call, source, items => commaSeparatedJson(items, source))
  page.read(pageRequestOf(call, query).afterId, query.limit, defersRendering)
  return page
}

function largePageAnswer<T>(
  call: Call,
  { limit }: LargePageQuery,
  page: LargePage<T>,
  head: string,
  tail: string,
  extraHeaders: readonly string[] = [],
): Answer {
  const headers = [...extraHeaders]
  if (page.nextAfterId !== null)
    headers.push(...nextPageHeaders(call, writeCursor(page.nextAfterId), limit))
  return { status: 200, body: null, parts: page.parts(head, tail), headers }
}

/**
 * Like `answerList`, for a list nested in an object. The count and items are consistent, as they come from one
 * synchronous turn or one transaction.
 */
export async function answerInnerList<T>(
  call: Call,
  query: PagingQuery,
  source: InnerListSource<T>,
  headers: readonly string[],
): Promise<Answer | null> {
  const wrap = (body: string) => `${source.head(source.count())}${body}]}`
  if (isLargePage(query)) {
    const page = readLargePage(call, query, source, false)
    return largePageAnswer(call, query, page, source.head(source.count()), ']}', headers)
  }
  if (query.limit !== undefined || query.cursor !== undefined)
    return pageAnswer(call, query, source, wrap, headers)
  const firstItems = source.page({ afterId: 0, limit: SHORT_LIST_MAX + 1 })
  if (firstItems.length <= SHORT_LIST_MAX)
    return { status: 200, body: wrap(commaSeparatedJson(firstItems, source)), headers }
  await streamResponse(call, signal => innerListChunks(source, signal), headers)
  return null
}

/** For lists that are always paginated. */
export function answerPage<T>(call: Call, query: PagingQuery, source: PageSource<T>): Answer {
  return pageAnswer(call, query, source, body => `[${body}]`)
}

/**
 * The rows to read for a page. The limit is one more than the page size, because the extra row shows whether there is a
 * next page.
 * @throws ApiError 400
 */
export function pageRequestOf(
  { app }: Call,
  { limit = app.options.pageLimit, cursor }: PagingQuery,
) {
  return { afterId: cursor === undefined ? 0 : readCursor(cursor), limit: limit + 1 }
}

function pageAnswer<T>(
  call: Call,
  query: PagingQuery,
  source: PageSource<T>,
  wrap: (body: string) => string,
  extraHeaders: readonly string[] = [],
): Answer {
  const request = pageRequestOf(call, query)
  const limit = request.limit - 1
  const items = source.page(request)
  const pageItems = items.slice(0, limit)
  const last = pageItems.at(-1)
  const headers = [...extraHeaders]
  if (items.length > limit && last !== undefined)
    headers.push(...nextPageHeaders(call, writeCursor(source.idOf(last)), limit))
  return { status: 200, body: wrap(commaSeparatedJson(pageItems, source)), headers }
}

/** Cursors are opaque to clients: the id after which the page starts. */
export function writeCursor(afterId: number): string {
  return Buffer.from(`after:${afterId}`).toString('base64url')
}

function digitsOf(cursor: string): string | undefined {
  return /^after:(\d{1,15})$/.exec(Buffer.from(cursor, 'base64url').toString('latin1'))?.[1]
}

function readCursor(cursor: string): number {
  const digits = digitsOf(cursor)
  if (digits === undefined)
    throw invalidValueError('cursor', cursor, 'it must come from a Link header sent by this server')
  return Number(digits)
}

/** Splits at the first `?` only: the query may contain more. */
export function pathAndParameters({ request }: Call): [string, URLSearchParams] {
  const [path = '', ...query] = (request.url ?? '').split('?')
  return [path, new URLSearchParams(query.join('?'))]
}

/**
 * Headers that point to the next page: `Link` with its URL, and the cursor alone for generated API clients.
 * @param replaced the parameters of the request that `cursor` and `limit` replace
 */
export function nextPageHeaders(
  call: Call,
  cursor: string,
  limit: number,
  replaced: readonly string[] = [],
): string[] {
  const [path, parameters] = pathAndParameters(call)
  for (const name of replaced) parameters.delete(name)
  parameters.set('limit', String(limit))
  parameters.set('cursor', cursor)
  return ['Link', `<${path}?${parameters}>; rel="next"`, 'IPAM-Next-Cursor', cursor]
}

/** The items as comma-separated JSON, without the brackets. */
export function commaSeparatedJson<T>(items: readonly T[], source: PageSource<T>): string {
  let text = ''
  for (const item of items) {
    const element = source.render(item)
    if (element !== null) text += text === '' ? element : `,${element}`
  }
  return text
}

export async function* rowsOf<T>(slices: AsyncIterable<CountedSlice<T>>) {
  for await (const { rows } of slices) yield rows
}

async function* listChunks<T>(source: ListSource<T>, signal: AbortSignal) {
  let separator = '['
  for await (const items of source.scan(signal)) {
    const text = commaSeparatedJson(items, source)
    if (text === '') continue
    yield separator + text
    separator = ','
  }
  yield separator === '[' ? '[]' : ']'
}

async function* innerListChunks<T>(source: InnerListSource<T>, signal: AbortSignal) {
  let isHeadSent = false
  for await (const { total, rows } of source.scan(signal)) {
    const text = commaSeparatedJson(rows, source)
    if (text === '') continue
    yield (isHeadSent ? ',' : source.head(total)) + text
    isHeadSent = true
  }
  yield isHeadSent ? ']}' : `${source.head(0)}]}`
}

const JSON_TYPE = 'application/json; charset=utf-8'

/**
 * Streams chunks with backpressure. On failure, drops the connection so a partial response does not look complete.
 * @param type Content-Type
 */
export async function streamResponse(
  call: Call,
  chunks: (signal: AbortSignal) => AsyncIterable<string | Uint8Array>,
  headers: readonly string[],
  type = JSON_TYPE,
): Promise<void> {
  call.memory.need(STREAM_BYTES_MIN)
  return withLongListSlot(call, () => sendChunks(call, chunks, headers, type))
}

/** Runs `work`, unless `listsMax` long lists are already being produced. @throws ApiError 503 */
export async function withLongListSlot<T>({ app }: Call, work: () => Promise<T>): Promise<T> {
  if (app.streamingListCount >= app.options.listsMax)
    throw new ApiError(
      503,
      'overloaded',
      `${app.streamingListCount} long lists are already being sent; try again, or ask for pages with limit.`,
      { outcome: 'known' },
      ['Retry-After', '1'],
    )
  app.streamingListCount++
  try {
    return await work()
  } finally {
    app.streamingListCount--
  }
}

async function sendChunks(
  call: Call,
  chunks: (signal: AbortSignal) => AsyncIterable<string | Uint8Array>,
  headers: readonly string[],
  type: string,
): Promise<void> {
  const { app, response } = call
  const controller = new AbortController()
  const { signal } = controller
  const abort = () => controller.abort()
  response.once('close', abort)
  try {
    for await (const chunk of readAhead(chunks(signal), app.options.readAhead, app.clock)) {
      signal.throwIfAborted()
      call.memory.need(chunk.length * COPIES_OF_CHUNK)
      if (!response.headersSent) startList(call, headers, type)
      if (call.request.method === 'HEAD') break
      await writeWithBackpressure(call, chunk)
      signal.throwIfAborted()
    }
    response.end()
    holdUntilRead(call)
    recordResponseMetrics(call, 200)
  } catch (error) {
    if (!signal.aborted) throw error
    // The client is gone.
    response.destroy()
  } finally {
    response.off('close', abort)
    abort()
  }
}

function startList(call: Call, headers: readonly string[], type: string): void {
  const allHeaders = commonHeaders(call)
  allHeaders.push(...headers, 'Content-Type', type)
  call.response.writeHead(200, allHeaders)
}
