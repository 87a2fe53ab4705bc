// Reads as many pages of a history as the user asked for, and finds out whether more entries exist.
import { type ApiRequest, type Client, nextPageQuery } from '../../../client/index.js'
import { type Rows, Spool } from '../../output/spool.js'

/** The largest page that every history list accepts. */
const PAGE_ROWS_MAX = 1000

export type Listed<Row> = { readonly rows: Rows<Row>; readonly hasMore: boolean }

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
  const rows = new Spool<Row>()
  let keptCount = 0
  let page: ApiRequest['query'] | null = { limit: Math.min(limit, PAGE_ROWS_MAX) }
  do {
    const query: NonNullable<ApiRequest['query']> = { ...request.query, ...page }
    const { answer, link } = await client.callWithHeaders<Row[]>({
      ...request,
      method: 'GET',
      query,
    })
    const kept = answer.filter(keeps)
    rows.add(kept.slice(0, limit - rows.length))
    keptCount += kept.length
    page = isOrdered && kept.length < answer.length ? null : nextPageQuery(link)
  } while (page !== null && rows.length < limit)
  return { rows, hasMore: page !== null || keptCount > limit }
}
