// Pages of history, newest first. A cursor holds the position of a change, which is the same on every node.
import { CHANGES_PER_REVISION, type Change } from '../../ledger/index.js'
import type { ChangePosition, ChangeQuery } from '../../service/index.js'
import type { Call } from '../call.js'
import { withSignal } from '../call-signal.js'
import { changeId } from '../history/change-id.js'
import { counted } from '../memory/budgeted-reads.js'
import { KeyCursors } from './key-cursors.js'
import type { PagingQuery } from './lists.js'

/** A long page is read in several searches, so that its changes are never all in memory. */
const ROWS_PER_SEARCH = 256

export type RenderedChange = { readonly position: ChangePosition; readonly json: string }

export class ChangeCursors {
  readonly #cursors: KeyCursors<[changeId: number]>

  /** The parameters are those of `KeyCursors`. */
  constructor(list: string, olderParameters: readonly string[] = []) {
    this.#cursors = new KeyCursors<[number]>(list, [0], olderParameters)
  }

  /** Narrows a search to the changes that follow the request's cursor. @throws ApiError 400 */
  narrow<Search extends Pick<ChangeQuery, 'olderThan'>>(
    search: Search,
    query: PagingQuery,
  ): Search {
    const [id] = this.#cursors.read(query) ?? []
    return id === undefined ? search : olderThanId(id, search)
  }

  /** @param last null on the last page */
  headers(call: Call, last: ChangePosition | null, limit: number): string[] {
    return this.#cursors.headers(call, last && [changeId(last)], limit)
  }

  /** @param changes one more than `limit` if another page follows @returns `body` is a JSON array */
  page(
    call: Call,
    changes: readonly RenderedChange[],
    limit: number,
  ): { readonly body: string; readonly headers: string[] } {
    const last = changes.length > limit ? changes[limit - 1] : undefined
    const rows = changes.slice(0, limit).map(({ json }) => json)
    return {
      body: `[${rows.join(',')}]`,
      headers: this.headers(call, last?.position ?? null, limit),
    }
  }
}

/** Narrows a search so that it leaves out the change with this id and all newer ones. */
export function olderThanId<Search extends Pick<ChangeQuery, 'olderThan'>>(
  id: number,
  search: Search,
): Search {
  if (search.olderThan !== undefined && changeId(search.olderThan) <= id) return search
  const revision = Math.floor(id / CHANGES_PER_REVISION)
  return { ...search, olderThan: { revision, n: id % CHANGES_PER_REVISION } }
}

/** Searches until it has `search.limit` changes to show. @param render returns null for a change that is not shown */
export async function findShownChanges(
  call: Call,
  search: ChangeQuery,
  render: (change: Change) => string | null,
): Promise<RenderedChange[]> {
  const shown: RenderedChange[] = []
  const limit = Math.min(search.limit, ROWS_PER_SEARCH)
  for (let query = { ...search, limit }; ;) {
    const { rows } = await withSignal(call, signal => call.view.searchIndex.changes(query, signal))
    for (const row of rows) {
      const json = render(row)
      if (json !== null)
        shown.push({ position: { revision: row.revision, n: row.n }, json: counted(call, json) })
      if (shown.length === search.limit) return shown
    }
    const last = rows.at(-1)
    if (last === undefined || rows.length < limit) return shown
    query = { ...search, limit, olderThan: { revision: last.revision, n: last.n } }
  }
}
