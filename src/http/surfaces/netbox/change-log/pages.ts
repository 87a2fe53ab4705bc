// Reads a page of the change log from the search index.
import { CHANGES_PER_REVISION } from '../../../../ledger/index.js'
import { type ChangeQuery, type SampledChange, visitInSlices } from '../../../../service/index.js'
import { ApiError } from '../../../answer/api-error.js'
import { withSignal } from '../../../call-signal.js'
import { changeId } from '../../../history/change-id.js'
import { olderThanId } from '../../../lists/change-pages.js'
import type { Context } from '../context.js'
import type { ChangeSelection } from './filters.js'

/** Long enough that the count normally reaches the index's limit of 10,000, even on a busy node. */
const COUNT_MS = 250
/** Filters without an index examine at most this many changes for one page. */
const EXAMINED_MAX = 20_000
const CHANGES_PER_READ = 500

/** Of the matches with an id below `beforeId` (null for all), it skips `skip` and takes `count`. */
export type ChangeWindow = {
  readonly beforeId: number | null
  readonly skip: number
  readonly count: number
}

/** `total` counts the matches below the window's `beforeId`. */
export type ChangePage = {
  readonly rows: readonly SampledChange[]
  readonly total: number
  readonly totalIsExact: boolean
}

/** @throws ApiError 400 if the filters cannot be answered within `EXAMINED_MAX` */
export async function readChangePage(
  { query, matches }: ChangeSelection,
  { beforeId, skip, count }: ChangeWindow,
  context: Context,
): Promise<ChangePage> {
  const remaining = beforeId === null ? query : olderThanId(beforeId, query)
  if (matches === null)
    return search({ ...remaining, skip, limit: count, countMs: COUNT_MS }, context)
  const rows: SampledChange[] = []
  let total = 0
  let next: ChangeQuery = { ...remaining, limit: CHANGES_PER_READ, countMs: 0 }
  for (let examined = 0; examined < EXAMINED_MAX; examined += CHANGES_PER_READ) {
    const found = await search(next, context)
    await visitInSlices(context.call.access, found.rows, change => {
      if (!matches(change)) return
      total += 1
      if (total > skip && rows.length < count) rows.push(change)
    })
    const last = found.rows[CHANGES_PER_READ - 1]
    if (last === undefined) return { rows, total, totalIsExact: true }
    next = olderThanId(changeId(last), next)
  }
  if (rows.length === count) return { rows, total, totalIsExact: false }
  throw new ApiError(
    400,
    'invalid',
    `These filters would have to examine more than ${EXAMINED_MAX} changes. Narrow the search with time_after, time_before, changed_object_type or changed_object_id.`,
  )
}

function search(query: ChangeQuery, { call }: Context): Promise<ChangePage> {
  return withSignal(call, signal => call.view.searchIndex.changes(query, signal))
}

/** @returns null if there is no such entry, or the caller may not see it */
export async function findChange(
  id: number,
  query: ChangeQuery,
  context: Context,
): Promise<SampledChange | null> {
  const fromRevision = Math.floor(id / CHANGES_PER_REVISION)
  const { rows } = await search(
    { ...olderThanId(id + 1, query), fromRevision, limit: 1, countMs: 0 },
    context,
  )
  return rows.find(change => changeId(change) === id) ?? null
}
