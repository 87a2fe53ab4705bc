// Deletes ended claims (allocations of addresses or numbers) and reservations once history no longer mentions them.

import type { CommandContext } from '../../core/command-context.js'
import type { EndedAllocation, LedgerRows } from '../../core/ports.js'
import type { AddressRange } from '../../space/address/range.js'
import { overlap, without } from '../../space/free-space/intervals.js'
import type { AddressSpace } from '../../space/networks/address-space.js'
import type { PruneScanRange } from './commands.js'

type Stores = { readonly rows: LedgerRows; readonly space: AddressSpace }

/** An ended claim that overlaps more current claims than this is kept without checking them all. */
const CLAIMS_SCANNED_MAX = 100

/**
 * `range` is where to resume. `state` is `found` if that range starts with a deletable claim, `end` if the scan has
 * finished, and `under-way` if it has found nothing yet.
 */
export type PrunableClaimSearch = {
  readonly range: PruneScanRange
  readonly state: 'found' | 'under-way' | 'end'
}

/** Scans up to `limit` rows and returns how many were deleted. */
export function pruneEnded(
  { rows, space, version }: CommandContext,
  asked: PruneScanRange,
  limit: number,
): number {
  const range = version >= 9 ? outsideHistory(rows, asked) : asked
  const scanned = rows.pastAllocations(range, limit)
  const deletable = scanned.filter(claim => !isNeededByPool({ rows, space }, claim))
  for (const { id } of deletable) rows.forgetAllocation(id)
  return (
    deletable.length +
    rows.forgetEndedNumbersAndReservations(range.beforeRevision, limit - scanned.length)
  )
}

/** Looks through up to `limit` rows for a claim that `pruneEnded` could delete. */
export function searchPast(
  { rows, space }: Stores,
  range: PruneScanRange,
  limit: number,
): PrunableClaimSearch {
  const scanned = rows.pastAllocations(outsideHistory(rows, range), limit)
  const deletable = scanned.find(claim => !isNeededByPool({ rows, space }, claim))
  const next = deletable ?? scanned.at(-1)
  if (next === undefined || (deletable === undefined && scanned.length < limit))
    return { range: { ...range, fromRevision: range.beforeRevision, fromId: 0 }, state: 'end' }
  const fromId = deletable === undefined ? next.id + 1 : next.id
  const state = deletable === undefined ? 'under-way' : 'found'
  return { range: { ...range, fromRevision: next.revision, fromId }, state }
}

/** Leaves out the range's last revision if only a part of its history is pruned: the rest still mentions its rows. */
function outsideHistory(rows: LedgerRows, range: PruneScanRange): PruneScanRange {
  const lastRevision = range.beforeRevision - 1
  const [first] = rows.changesOf(lastRevision)
  return first !== undefined && first.n > 0 ? { ...range, beforeRevision: lastRevision } : range
}

/**
 * A pool with the strategy `least_recently_released` needs the ended claim that records each address's last release.
 * Addresses that are now in live blocks do not count: their next release will supersede this one, and restoring a block
 * erases its last release anyway.
 */
function isNeededByPool({ rows, space }: Stores, claim: EndedAllocation): boolean {
  const { networkId } = claim
  const node = space.node(networkId)
  const placement = node?.choice
  if (node === null || placement?.strategy !== 'least_recently_released') return false
  // The pool may have shrunk since the claim ended.
  const inPool = overlap(claim, node.range)
  if (inPool === null) return false
  const { first, last } = inPool
  const claims = rows.claimsIn(networkId, first, last, CLAIMS_SCANNED_MAX + 1)
  if (claims.length > CLAIMS_SCANNED_MAX) return true
  const blocks = claims.filter(({ kind, status }) => kind === 'block' && status === 'allocated')
  let gaps: readonly AddressRange[] = [{ first, last }]
  for (const block of blocks) gaps = gaps.flatMap(gap => without(gap, overlap(gap, block)))
  return gaps.some(gap => placement.remembers({ ...claim, ...gap }))
}
