// Narrows a filtered list of allocations with the search index. The index only proposes candidates: callers apply their
// own filter to each, and scan the state when the index is unavailable, so that a result never depends on it.

import type { Allocation, WantedLabel } from '../../ledger/index.js'
import {
  type CandidateQuery,
  type Candidates,
  type IndexTerm,
  type Reads,
  SearchIndexBusyError,
  SearchIndexFailedError,
} from '../../store/index.js'
import type { Access } from '../access.js'
import type { View } from '../view.js'

export type FilterTerm =
  Exclude<IndexTerm, { type: 'label' }> | { readonly type: 'label'; readonly label: WantedLabel }

/** Every match of a filter must meet at least one term of each group. */
export type TermGroups = readonly (readonly FilterTerm[])[]

export type CandidateRequest = {
  readonly groups: TermGroups
  readonly order: CandidateQuery['order']
  readonly afterId?: number
  readonly limit?: number
  readonly withHolds?: boolean
}

/** Larger and further groups are left to the caller's filter, because SQLite limits the size of a statement. */
const TERMS_MAX = 200
const GROUPS_MAX = 16
const ATTEMPTS_MAX = 3
const TAGS_COMPARED_MAX = 4096
const NO_TAGS: ReadonlyMap<string, number> = new Map()
const PAGE_ROWS = 200
const BATCH_GROWTH = 16

/**
 * The candidates at a revision that is no older than the state was at the call.
 * @returns null if the caller must scan @throws the signal's reason
 */
export async function findCandidates(
  view: View,
  { groups: wanted, afterId = 0, withHolds = false, ...others }: CandidateRequest,
  signal: AbortSignal,
): Promise<Candidates | null> {
  const usable = wanted.filter(terms => terms.length <= TERMS_MAX).slice(0, GROUPS_MAX)
  if (usable.length === 0) return null
  const currentGroups = () => usable.map(terms => terms.map(term => indexTermOf(term, view.reads)))
  try {
    for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      const index = view.appliedIndex()
      const groups = currentGroups()
      const found = await view.searchIndex.candidates(
        { ...others, groups, afterId, withHolds },
        signal,
      )
      // The index answers from a later state, in which other networks may have a label.
      if (index === view.appliedIndex() || networkIdsIn(groups) === networkIdsIn(currentGroups()))
        return found
    }
  } catch (error) {
    signal.throwIfAborted()
    if (!(error instanceof SearchIndexBusyError || error instanceof SearchIndexFailedError))
      throw error
  }
  return null
}

/** Yields null for a candidate that has ended since. */
export function* readCandidates(
  { ids, rows }: Candidates,
  view: View,
): Generator<Allocation | null> {
  if (rows !== null) return yield* rows
  for (const id of ids) {
    const allocation = view.reads.allocation(id)
    yield allocation?.status === 'allocated' ? allocation : null
  }
}

/**
 * The candidates in id order, or the scan that replaces them. The index is asked for `firstCount` at first, and for more
 * only if the caller goes on. Each batch yields null for a candidate that has ended since.
 */
export async function* candidateBatches(
  view: View,
  { groups, afterId }: { readonly groups: TermGroups; readonly afterId: number },
  firstCount: number,
  signal: AbortSignal,
): AsyncGenerator<Iterable<Allocation | null>> {
  let lastId = afterId
  for (let limit = firstCount; ; limit *= BATCH_GROWTH) {
    const request = {
      groups,
      order: 'id',
      afterId: lastId,
      ...(Number.isFinite(limit) && { limit }),
    } as const
    const found = await findCandidates(view, request, signal)
    yield found === null ? allocationsAfter(lastId, view) : readCandidates(found, view)
    if (found === null || found.ids.length < limit) return
    lastId = found.ids.at(-1) ?? lastId
  }
}

/** The scan that replaces the index: all live allocations with a higher id, in id order. */
export function* allocationsAfter(id: number, view: View): Generator<Allocation> {
  for (let afterId: number | undefined = id; afterId !== undefined;) {
    const rows = view.reads.allocationPage(
      { networkId: null, ended: false },
      { afterId, limit: PAGE_ROWS },
    )
    yield* rows
    afterId = rows.at(-1)?.id
  }
}

/**
 * How many of a network's live allocations have each tag, including any that are hidden from the caller.
 * @returns null if there are so many tags that reading the rows is no slower
 */
export function tagCountsIn(access: Access, networkId: number): ReadonlyMap<string, number> | null {
  const counts = access.service.internal.store.reads.tagUses().inNetwork(networkId) ?? NO_TAGS
  return counts.size > TAGS_COMPARED_MAX ? null : counts
}

function indexTermOf(term: FilterTerm, reads: Reads): IndexTerm {
  if (term.type !== 'label') return term
  const { key, forms } = term.label
  const networkIds = reads.plan.networksLabelled(term.label).map(({ id }) => id)
  return { type: 'label', label: { key, forms, lookalikes: [], networkIds } }
}

function networkIdsIn(groups: CandidateQuery['groups']): string {
  return JSON.stringify(groups.flat().map(term => term.type === 'label' && term.label.networkIds))
}
