// Reshaping looks at all claims of a network, but changes few. So it works on stretches of like claims, which cost a
// tenth to read, and reads a claim whole only to move or name it.
import { assert } from '../../../lib/index.js'
import type { Allocation } from '../../core/entities.js'
import type { ClaimStretch, LedgerRows } from '../../core/ports.js'

export function claimCountOf(stretches: readonly ClaimStretch[]): number {
  return stretches.reduce((sum, { count }) => sum + count, 0)
}

export function claimsOf(
  rows: Pick<LedgerRows, 'claimsIn'>,
  stretches: readonly ClaimStretch[],
): Allocation[] {
  return stretches.flatMap(({ networkId, first, last, count }) =>
    rows.claimsIn(networkId, first, last, count),
  )
}

export function firstClaimOf(
  rows: LedgerRows,
  { networkId, first }: Pick<ClaimStretch, 'networkId' | 'first'>,
): Allocation {
  const [claim] = rows.claimsIn(networkId, first, first, 1)
  assert(claim !== undefined, 'a stretch begins with a claim')
  return claim
}

/** @param last of the first part; the second is null if the stretch ends there or earlier */
export function cutAfter(stretch: ClaimStretch, last: bigint): [ClaimStretch, ClaimStretch | null] {
  if (stretch.last <= last) return [stretch, null]
  const count = Number(last - stretch.first) + 1
  return [
    { ...stretch, last, count },
    { ...stretch, first: last + 1n, count: stretch.count - count },
  ]
}
