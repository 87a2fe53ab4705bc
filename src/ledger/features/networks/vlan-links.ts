// A network has a VLAN number, and may name the VLAN that the number stands for: a claim of a number pool.

import type { CommandContext } from '../../core/command-context.js'
import { invalid, type Refused, refuse } from '../../core/decision.js'
import type { NumberClaim, NumberPool, SubnetFacet } from '../../core/entities.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import { linkOf } from '../../space/networks/vlan-users.js'

/** IEEE 802.1Q; 0 and 4095 are reserved. */
export const VLAN_ID_MAX = 4094

export type Vlan = { readonly claim: NumberClaim; readonly pool: NumberPool }
type Lookup = Pick<CommandContext, 'rows' | 'numbers' | 'space'>

/** The VLAN that somebody gave the network. Once that is released, the network has the bare number. */
export function vlanOf(context: Lookup, subnet: SubnetFacet | null): Vlan | null {
  const id = subnet === null ? null : linkOf(subnet)
  const vlan = id === null ? null : vlanWithId(context, id)
  return vlan?.claim.value === subnet?.vlanId ? vlan : null
}

/** The networks that name the VLAN, by id. */
export function networksInVlan({ space }: Lookup, { claim, pool }: Vlan): NetworkNode[] {
  if (pool.kind !== 'vlan') return []
  return [...space.vlans.linkedTo(claim.id)]
    .filter(({ network: { subnet } }) => subnet?.vlanId === claim.value)
    .sort((a, b) => a.network.id - b.network.id)
}

/** Refuses if a network is in one of the pool's VLANs, and names the first such VLAN. */
export function checkVlansUnused(
  context: Lookup,
  pool: NumberPool,
  claims: readonly NumberClaim[],
): Refused | null {
  for (const claim of claims) {
    const users = networksInVlan(context, { claim, pool })
    if (users[0] === undefined) continue
    const where = { networks: users.length, cidr: formatCidr(users[0].network) }
    return refuse({ code: 'vlan-in-use', pool: pool.name, value: String(claim.value), ...where })
  }
  return null
}

/** The pool's lowest free number. From version 10, VLAN numbers that networks use without naming a VLAN are skipped. */
export function lowestFreeNumber(
  context: Lookup & Pick<CommandContext, 'version'>,
  pool: NumberPool,
): number | null {
  const { numbers, version } = context
  for (let { rangeStart } = pool; rangeStart <= pool.rangeEnd;) {
    const number = numbers.lowestFree({ ...pool, rangeStart }, version)
    if (number === null || version < 10 || pool.kind !== 'vlan' || !isUsedBare(context, number))
      return number
    rangeStart = number + 1
  }
  return null
}

function isUsedBare(context: Lookup, vlanId: number): boolean {
  for (const { network } of context.space.vlans.of(vlanId))
    if (vlanOf(context, network.subnet) === null) return true
  return false
}

/**
 * Returns a function that counts the unallocated numbers of a pool that `lowestFreeNumber` skips. The pools of
 * different sites usually have the same range, so it remembers for each range which numbers it need not examine again.
 */
export function bareVlanCounter(
  context: Lookup & Pick<CommandContext, 'version'>,
): (pool: NumberPool) => number {
  const { numbers, space, version } = context
  const candidatesByRange = new Map<string, readonly number[]>()
  return pool => {
    if (pool.kind !== 'vlan') return 0
    const { rangeStart, rangeEnd } = pool
    const range = `${rangeStart}-${rangeEnd}`
    const candidates = candidatesByRange.get(range) ?? space.vlans.numbersIn(rangeStart, rangeEnd)
    if (candidates.length === 0) {
      candidatesByRange.set(range, candidates)
      return 0
    }
    const remaining: number[] = []
    let count = 0
    for (const number of candidates) {
      const isAllocated = numbers.holder(pool, number, version) !== null
      if (!isAllocated && !isUsedBare(context, number)) continue
      remaining.push(number)
      if (!isAllocated) count++
    }
    candidatesByRange.set(range, remaining)
    return count
  }
}

/**
 * Gives a facet its VLAN. Naming a VLAN sets the number; another number ends the link.
 * @param old the facet before the command; null for a new one
 * @param facet has the command's other changes already
 */
export function withVlan(
  context: CommandContext,
  old: SubnetFacet | null,
  facet: SubnetFacet,
  set: { readonly vlanId?: number | null; readonly vlanClaimId?: number | null },
): SubnetFacet | Refused {
  if (context.version < 10) return facet
  const { vlanClaimId: id } = set
  if (id === null) return linked(facet, null)
  if (id === undefined) return linked(facet, old?.vlanId === facet.vlanId ? linkOf(old) : null)
  const vlanId = vlanWithId(context, id)?.claim.value
  if (vlanId === undefined) return invalid('vlan', id, 'is no VLAN that is allocated')
  if ((set.vlanId ?? vlanId) !== vlanId)
    return invalid('vlan_id', String(set.vlanId), `is not the number of that VLAN, ${vlanId}`)
  return linked({ ...facet, vlanId }, id)
}

function linked(facet: SubnetFacet, id: number | null): SubnetFacet {
  if (linkOf(facet) === id) return facet
  const misleads = linkOf({ ...facet, vlanClaimId: null }) !== null
  return { ...facet, vlanClaimId: id ?? (misleads ? 0 : null) }
}

export function vlanWithId({ rows, numbers }: Lookup, id: number): Vlan | null {
  const claim = rows.numberClaimWithId(id)
  const pool = claim && numbers.pool(claim.poolId)
  return claim !== null && pool?.kind === 'vlan' ? { claim, pool } : null
}
