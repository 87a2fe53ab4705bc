// Reads as many pages of a history as the user asked for, and finds out whether more entries exist.
import { type ApiRequest, type Client, nextPageQuery } from '../../../client/index.js'

/** The largest page that every history list accepts. */
const PAGE_ROWS_MAX = 1000

export type Listed<Row> = { readonly rows: readonly Row[]; readonly hasMore: boolean }

type Wanted<Row> = {
  /** Infinite for the whole list. */
  readonly limit: number
  readonly keeps?: (row: Row) => boolean
  /** The rows are in the order that `keeps` tests, so nothing is kept after the first row that it rejects. */
  readonly isOrdered?: boolean
}

export async function readHistory<Row>(
  client: Client,
  request: Omit<ApiRequest, 'method'>,
  { limit, keeps = () => true, isOrdered = false }: Wanted<Row>,
): Promise<Listed<Row>> {
  const rows: Row[] = []
  let page: ApiRequest['query'] | null = { limit: Math.min(limit, PAGE_ROWS_MAX) }
  do {
    const query: NonNullable<ApiRequest['query']> = { ...request.query, ...page }
    const { answer, link } = await client.callWithHeaders<Row[]>({
      ...request,
      method: 'GET',
      query,
    })
    const kept = answer.filter(keeps)
    rows.push(...kept)
    page = isOrdered && kept.length < answer.length ? null : nextPageQuery(link)
  } while (page !== null && rows.length < limit)
  return { rows: rows.slice(0, limit), hasMore: page !== null || rows.length > limit }
}
