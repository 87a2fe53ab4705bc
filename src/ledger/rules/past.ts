// Deletes released allocations and the like once history no longer mentions them.
import type { AddressRange } from '../address/range.js'
import type { AddressSpace } from '../address-space/address-space.js'
import type { PastRange } from '../commands.js'
import { overlap, without } from '../free-space/intervals.js'
import type { LedgerRows, PastAllocation } from '../ports.js'
import type { CommandContext } from './command-context.js'

type Places = { readonly rows: LedgerRows; readonly space: AddressSpace }

/** A claim with more later claims on its addresses is kept without looking at them all. */
const CLAIMS_LOOKED_AT_MAX = 100

/** Where to go on; `found`: there is something to forget at its beginning, `end`: nothing more is over in the range. */
export type PastSearch = {
  readonly range: PastRange
  readonly state: 'found' | 'under-way' | 'end'
}

/** @param limit rows that are looked at. @returns how many went */
export function forgetPast(
  { rows, space }: CommandContext,
  range: PastRange,
  limit: number,
): number {
  const looked = rows.pastAllocations(range, limit)
  const forgotten = looked.filter(claim => !isRemembered({ rows, space }, claim))
  for (const { id } of forgotten) rows.forgetAllocation(id)
  return forgotten.length + rows.forgetOthers(range.beforeRevision, limit - looked.length)
}

export function searchPast({ rows, space }: Places, range: PastRange, limit: number): PastSearch {
  const looked = rows.pastAllocations(range, limit)
  const first = looked.find(claim => !isRemembered({ rows, space }, claim))
  const next = first ?? looked.at(-1)
  if (next === undefined || (first === undefined && looked.length < limit))
    return { range: { ...range, fromRevision: range.beforeRevision, fromId: 0 }, state: 'end' }
  const fromId = first === undefined ? next.id + 1 : next.id
  const state = first === undefined ? 'under-way' : 'found'
  return { range: { ...range, fromRevision: next.revision, fromId }, state }
}

/**
 * A pool that goes by age needs the last release of each address. What lies in a live block is released again with it; a block that
 * was restored has lost its last release, so nothing may depend on what is known there.
 */
function isRemembered({ rows, space }: Places, claim: PastAllocation): boolean {
  const choice = space.node(claim.networkId)?.choice
  if (choice?.strategy !== 'least_recently_released') return false
  const { networkId, first, last } = claim
  const claims = rows.claimsIn(networkId, first, last, CLAIMS_LOOKED_AT_MAX + 1)
  if (claims.length > CLAIMS_LOOKED_AT_MAX) return true
  const blocks = claims.filter(({ kind, status }) => kind === 'block' && status === 'allocated')
  let gaps: readonly AddressRange[] = [{ first, last }]
  for (const block of blocks) gaps = gaps.flatMap(gap => without(gap, overlap(gap, block)))
  return gaps.some(gap => choice.remembers({ ...claim, ...gap }))
}
