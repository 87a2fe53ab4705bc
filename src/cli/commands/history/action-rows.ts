// The rows of `ipam history`: the node's actions, with the titles that it gives them.
import type { Api, Client } from '../../../client/index.js'
import type { Column } from '../../output/output.js'
import { Spool } from '../../output/spool.js'
import { localTime } from '../../output/times.js'
import type { Listed } from './history-pages.js'

const PAGE_ROWS_MAX = 200

export const actionColumns: readonly Column<Api.Action>[] = [
  { title: 'REVISION', value: row => row.revision },
  { title: 'TIME', value: row => localTime(row.timestamp), sortValue: row => row.timestamp },
  { title: 'USER', value: row => row.user },
  { title: 'ACTION', value: row => row.title.code, wide: true },
  { title: 'CHANGE', value: lineOf, text: true },
]

/** Adds the number of changes, unless the title already gives the action's size. */
export function lineOf(action: Api.Action): string {
  const { summary, title, change_count: count, change_count_is_minimum: isMinimum } = action
  const { code, fields } = title.undone ?? title
  const countsRows = (code === 'import' || code === 'source-run') && fields.count !== undefined
  if (count === 1 || fields.count === count || countsRows) return summary
  return `${summary} (${isMinimum ? 'at least ' : ''}${count} changes)`
}

/** @param limit infinite for the whole list */
export async function readActions(
  client: Client,
  { since, limit }: { readonly since?: Date; readonly limit: number },
): Promise<Listed<Api.Action>> {
  const rows = new Spool<Api.Action>()
  let before: number | undefined
  do {
    const query = {
      start_date: since?.toISOString(),
      before_revision: before,
      limit: Math.min(limit - rows.length, PAGE_ROWS_MAX),
    }
    const page = await client.call({ method: 'GET', path: '/api/v1/actions', query })
    rows.add(page.actions)
    before = page.next_before_revision ?? undefined
  } while (before !== undefined && rows.length < limit)
  return { rows, hasMore: before !== undefined }
}
