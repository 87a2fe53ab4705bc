// Which free addresses automatic choice skips. Part of the slow reference model: it decides address by address.
import {
  type AddressRange,
  DEFAULT_VRF_ID,
  dhcpOf,
  formatAddress,
  type Network,
  networkRange,
} from '../../src/ledger/index.js'
import type { ModelSpace } from './model-space.js'

type Where = Pick<Network, 'vrfId' | 'family'>
type Choose = (free: readonly bigint[]) => bigint | null

/** Whether equipment has the address, a setting refers to it, the same command has freed it, or a scan has seen it. */
export function isInUse(space: ModelSpace, where: Where, address: bigint): boolean {
  if (isReferenced(space, where, address) || isFreed(space, where, address)) return true
  if (where.vrfId !== DEFAULT_VRF_ID) return false
  const isAtNode = (ips: readonly string[]) => ips.includes(formatAddress(where.family, address))
  return space.wires.values().some(isAtNode) || space.isSeen(address)
}

/** The model has no other references than the DNS servers of scopes. */
function isReferenced(space: ModelSpace, { vrfId, family }: Where, address: bigint): boolean {
  return space.networks.some(
    one => one.vrfId === vrfId && dhcpOf(one)?.dnsServers.includes(formatAddress(family, address)),
  )
}

function isFreed(space: ModelSpace, { vrfId, family }: Where, address: bigint): boolean {
  if (space.runningRevision === 0) return false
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
  return free.filter(address => !isInUse(space, where, address))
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
    free.filter(one => first <= one && one < first + size && isInUse(space, where, one))
  const usual = choose(free)
  if (usual === null || usedIn(usual).length === 0) return usual
  for (let rest = free.filter(address => !isReferenced(space, where, address)); ;) {
    const first = choose(rest)
    const used = first === null ? [] : usedIn(first)
    if (used.length === 0) return first
    rest = rest.filter(address => !used.includes(address))
  }
}
