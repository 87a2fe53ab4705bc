// Which sources a caller sees, and which of their entries. A source's entries can lie anywhere in the plan, so a
// confined caller's are found by passing over the source's own entries in time slices.
import type { Allocation, Network, Reservation, Source } from '../../ledger/index.js'
import type { Reads } from '../../store/index.js'
import type { Access } from '../access.js'
import { Refused } from '../refusals.js'
import { upToLimit, visitInSlices } from '../time-slicer.js'

/** In the order of a source's list. */
export const sourceEntryTypes = ['network', 'allocation', 'reservation'] as const

export type SourceEntry =
  | { readonly type: 'network'; readonly row: Network }
  | { readonly type: 'allocation'; readonly row: Allocation }
  | { readonly type: 'reservation'; readonly row: Reservation }

/** The index of an entry's type in `sourceEntryTypes`, and its id. */
export type EntryPosition = readonly [type: number, id: number]

export type SeenSource = {
  readonly source: Source
  /** Of the entries that the caller sees. */
  readonly counts: { readonly entries: number; readonly missing: number }
  /** False for a scoped token that does not see every entry: the last run then also concerns other places. */
  readonly isWhole: boolean
}

type EntryQuery = {
  readonly after: EntryPosition
  readonly isMissing: boolean
}

const BATCH_ROWS = 200
const BATCH_ROWS_MIN = 16
const ALL_ENTRIES = { after: [0, 0], isMissing: false } as const

/**
 * Callers who may read the whole plan see every source. Members see their own. A scoped token sees its user's sources
 * only if they have an entry in its scope.
 */
async function seesSource(access: Access, source: Source): Promise<boolean> {
  const { rights } = access
  if (rights === null || rights.visible === null) return true
  if (source.userId !== rights.userId) return false
  if (rights.narrowing === null) return true
  return (await seenEntryPage(access, source, { ...ALL_ENTRIES, limit: 1 })).length > 0
}

/** @throws Refused source-not-found, also if the caller does not see it */
export async function requireSeenSource(access: Access, name: string): Promise<Source> {
  const source = wholeOf(access).sources.byName(name)
  if (source !== null && (await seesSource(access, source))) return source
  throw new Refused({ code: 'source-not-found', name: name.slice(0, 64) })
}

export async function sourceAsSeen(access: Access, source: Source): Promise<SeenSource> {
  const { rights } = access
  if (rights === null || rights.visible === null)
    return { source, counts: wholeOf(access).sources.counts(source.id), isWhole: true }
  const counts = { entries: 0, missing: 0 }
  let hiddenCount = 0
  await visitInSlices(access, entriesOf(access, source, ALL_ENTRIES), entry => {
    if (entry === null) hiddenCount += 1
    else counts.entries += 1
    if (entry?.row.missingSinceMs !== undefined) counts.missing += 1
  })
  return { source, counts, isWhole: rights.narrowing === null || hiddenCount === 0 }
}

/** In the order of their names. @param after '' for the first page */
export async function seenSourcePage(
  access: Access,
  { after, limit }: { readonly after: string; readonly limit: number },
): Promise<SeenSource[]> {
  const page: SeenSource[] = []
  const remaining = wholeOf(access)
    .sources.all()
    .filter(({ name }) => name > after)
  for (const source of upToLimit(remaining, page, limit))
    if (await seesSource(access, source)) page.push(await sourceAsSeen(access, source))
  return page
}

export async function seenEntryPage(
  access: Access,
  source: Source,
  query: EntryQuery & { readonly limit: number },
): Promise<SourceEntry[]> {
  const page: SourceEntry[] = []
  const entries = entriesOf(
    access,
    source,
    query,
    Math.min(BATCH_ROWS, Math.max(query.limit, BATCH_ROWS_MIN)),
  )
  await visitInSlices(access, upToLimit(entries, page, query.limit), entry => {
    if (entry !== null) page.push(entry)
  })
  return page
}

/** Yields null for each hidden entry, so that the caller can pause. */
function* entriesOf(
  access: Access,
  source: Source,
  { after: [firstType, firstAfterId], isMissing }: EntryQuery,
  limit: number = BATCH_ROWS,
): Generator<SourceEntry | null> {
  for (const type of sourceEntryTypes.slice(firstType)) {
    let afterId: number | undefined = type === sourceEntryTypes[firstType] ? firstAfterId : 0
    while (afterId !== undefined) {
      const page = { afterId, limit, ...(isMissing && { isMissing }) }
      const rows: readonly SourceEntry['row'][] = wholeOf(access).sources[`${type}s`](
        source.id,
        page,
      )
      for (const row of rows)
        yield isShown(access, type, row.id) ? ({ type, row } as SourceEntry) : null
      afterId = rows[limit - 1]?.id
    }
  }
}

function isShown({ view, service }: Access, type: SourceEntry['type'], id: number): boolean {
  return view === service.internal.store || view.reads[type](id) !== null
}

function wholeOf({ service }: Access): Reads {
  return service.internal.store.reads
}
