// Reads all rows that match the table's filter, for a bulk action.
import { callPage, type PageOf } from '../api/call'
import type { Read } from '../api/request'
import type { Matches } from '../bulk/SelectAllMatches'
import { ROWS_MAX } from '../bulk/selection'
import type { Row } from './columns'
import type { Question } from './table-changes'

const PATH = '/api/v1/addresses'
/** The largest page that the node sends. */
const PAGE_SIZE = 1000

export const isEditable = ({ state }: Row): boolean => state !== 'held'

export async function readMatches(
  question: Question,
  signal: AbortSignal,
): ReturnType<Matches['read']> {
  const rows = new Map<string, Row>()
  // In the order of addresses, a concurrent edit cannot move a row to a page that has already been read.
  let next: Read<typeof PATH> | null = {
    path: PATH,
    query: { ...question, sort: 'ip', limit: PAGE_SIZE },
  }
  while (next) {
    const page: PageOf<typeof PATH> = await callPage(next, { signal })
    for (const row of page.rows.addresses) rows.set(row.id, row)
    const count = Math.max(page.rows.total ?? 0, rows.size)
    if (count > ROWS_MAX) return { ids: [], count }
    next = page.next
  }
  return { ids: [...rows.values()].filter(isEditable).map(({ id }) => id), count: rows.size }
}
