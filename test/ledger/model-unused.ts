// Which free addresses automatic choice skips, and why. Part of the slow reference model: it decides address by address.
import {
  type AddressRange,
  DEFAULT_VRF_ID,
  dhcpOf,
  formatAddress,
  type Network,
  networkRange,
  type Skipped,
  type UseReason,
} from '../../src/ledger/index.js'
import type { ModelSpace } from './model-space.js'

type Where = Pick<Network, 'vrfId' | 'family'> & Partial<Network>
type Choose = (free: readonly bigint[]) => bigint | null

export function useOf(space: ModelSpace, where: Where, address: bigint): UseReason | null {
  const { vrfId, family } = where
  const ip = formatAddress(family, address)
  const isOfNode = vrfId === DEFAULT_VRF_ID && [...space.wires.values()].flat().includes(ip)
  if (isOfNode || dhcpOf(where)?.dnsServers.includes(ip)) return 'equipment'
  if (isReferenced(space, where, address)) return 'referenced'
  if (isFreed(space, where, address)) return 'freed'
  return vrfId === DEFAULT_VRF_ID && space.isSeen(address) ? 'seen' : null
}

/** The model has no other references than the DNS servers of scopes. */
function isReferenced(space: ModelSpace, { vrfId, family }: Where, address: bigint): boolean {
  const ip = formatAddress(family, address)
  return space.networks.some(one => one.vrfId === vrfId && dhcpOf(one)?.dnsServers.includes(ip))
}

function isFreed(space: ModelSpace, { vrfId, family }: Where, address: bigint): boolean {
  const isHere = (one: AddressRange & Where & { readonly revision: number }): boolean =>
    one.revision === space.runningRevision &&
    one.vrfId === vrfId &&
    one.family === family &&
    one.first <= address &&
    address <= one.last
  const ended = [
    ...space.allocations.filter(one => one.status !== 'allocated' && one.heldUntilMs === null),
    ...space.reservations
      .filter(({ status }) => status === 'cancelled' || status === 'expired')
      .map(one => ({ ...one, ...networkRange(one) })),
  ].filter(({ vrfId, family, first, last, revision }) =>
    isHere({ vrfId, family, first, last, revision }),
  )
  const opened = [...space.ranges, ...space.networks.map(one => ({ ...one, ...networkRange(one) }))]
  return ended.some(
    freed => !opened.some(one => isHere(one) && freed.first <= one.first && one.last <= freed.last),
  )
}

export function unusedAmong(space: ModelSpace, where: Where, free: readonly bigint[]): bigint[] {
  return free.filter(address => useOf(space, where, address) === null)
}

/** If the usual choice is in use, it chooses again without all referenced addresses, and without each use that it meets. */
export function chooseUnused(
  space: ModelSpace,
  where: Where,
  size: bigint,
  free: readonly bigint[],
  choose: Choose,
): bigint | null {
  const usedIn = (first: bigint): bigint[] =>
    free.filter(one => first <= one && one < first + size && useOf(space, where, one) !== null)
  const usual = choose(free)
  if (usual === null || usedIn(usual).length === 0) return usual
  for (let rest = free.filter(address => !isReferenced(space, where, address)); ;) {
    const first = choose(rest)
    const used = first === null ? [] : usedIn(first)
    if (used.length === 0) return first
    rest = rest.filter(address => !used.includes(address))
  }
}

/** The field of a refusal that counts the used addresses among the free ones. */
export function skippedAmong(
  space: ModelSpace,
  where: Where,
  free: readonly bigint[],
): { readonly skipped?: Skipped } {
  const reasons = free.flatMap(address => useOf(space, where, address) ?? [])
  const countOf = (reason: UseReason) => String(reasons.filter(one => one === reason).length)
  const skipped = Object.fromEntries(reasons.map(reason => [reason, countOf(reason)]))
  return reasons.length === 0 ? {} : { skipped }
}
