// Compares what a client was told about an allocation request (a "claim") with the final state.
import type { Allocation } from '../../src/ledger/index.js'
import type { Claim } from './clients.js'

/** How many claims of each kind were checked. */
export type ClaimCounts = {
  acknowledged: number
  released: number
  /** Refused, as the network was full. */
  full: number
  /** Failed, and definitely not applied. */
  known: number
  /** Failed, but possibly applied. */
  unknown: number
}

export function newClaimCounts(): ClaimCounts {
  return { acknowledged: 0, released: 0, full: 0, known: 0, unknown: 0 }
}

/**
 * @param rows the stored allocations with the claim's hostname
 * @returns what contradicts the answers that the client got
 */
export function checkClaim(
  rows: readonly Allocation[],
  claim: Claim,
  counts: ClaimCounts,
): readonly string[] {
  const findings: string[] = []
  // `allocationRequest` is the request to allocate, and `release` the later request to release, if any. `ending` is how one ended.
  const { hostname, allocationRequest, allocation, release } = claim
  const statuses = rows.map(({ status }) => status).join(' and ')
  const expect = (what: string, isTrue: boolean) => {
    if (!isTrue) findings.push(`${hostname}: ${what}, and the state has: ${statuses || '-'}`)
  }
  for (const { mayHaveApplied, ending } of release === null
    ? [allocationRequest]
    : [allocationRequest, release])
    if (mayHaveApplied) counts.unknown += 1
    else if (ending === 'given-up') counts.known += 1
  expect('it may be allocated only once', rows.length <= 1)
  if (allocation === null) {
    if (allocationRequest.ending === 'refused') counts.full += 1
    const isCertain = allocationRequest.ending === 'refused' || !allocationRequest.mayHaveApplied
    if (isCertain) expect('it certainly did not happen', rows.length === 0)
    return findings
  }
  counts.acknowledged += 1
  expect('it was acknowledged', rows[0]?.id === allocation.id)
  if (release?.ending === 'done') {
    counts.released += 1
    expect('its release was acknowledged', statuses === 'released')
  } else if (release === null || !release.mayHaveApplied) {
    expect('its release certainly did not happen', statuses === 'allocated')
  }
  return findings
}
