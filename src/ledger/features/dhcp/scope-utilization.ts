// How full a scope is. Lists, alerts and metrics share this one threshold.

import { dhcpOf, isDhcpOn } from '../../core/dhcp/scope.js'
import { equipmentOf } from '../../core/dhcp/served.js'
import type { Wire } from '../../core/dhcp/shared-wires.js'
import type { Network } from '../../core/entities.js'
import type { ClusterIdentity } from '../../core/ports.js'
import type { RangeView } from '../ranges/range-view.js'

export const scopeFills = ['ok', 'nearly-full', 'full'] as const
export type ScopeFill = (typeof scopeFills)[number]

/** The addresses of a scope's ranges, and those of them that can be leased. */
export type ScopeUse = { readonly size: number; readonly free: number }

type Plan = Pick<RangeView, 'range' | 'rangeFullness' | 'freeInRange'>
type Cluster = Pick<ClusterIdentity, 'members'> | null

const NEARLY_FULL_PERCENT = 90
/** Fewer addresses in a rule, such as one for a switch's port, are meant to be in use. */
const RULE_SIZE_MIN = 8

/** A scope without ranges serves only static addresses, and cannot fill. */
export function fillOfScope({ size, free }: ScopeUse): ScopeFill {
  if (size === 0) return 'ok'
  if (free === 0) return 'full'
  return (size - free) * 100 >= size * NEARLY_FULL_PERCENT ? 'nearly-full' : 'ok'
}

/** The addresses of servers and routers are never leased, so they are not free even if nobody has allocated them. */
export function useOfScope(
  plan: Plan,
  network: Network,
  cluster: Cluster,
  rangeIds = dhcpOf(network)?.rangeIds ?? [],
): ScopeUse {
  const equipment = Array.from(equipmentOf(network, cluster).keys(), BigInt)
  let [size, free] = [0, 0]
  for (const id of rangeIds) {
    const [range, fullness] = [plan.range(id), plan.rangeFullness(id)]
    if (range === null || fullness === null) continue
    const isFree = (address: bigint): boolean => {
      if (address < range.first || address > range.last) return false
      const [next] = plan.freeInRange(id, address)
      return next !== undefined && next.first <= address
    }
    size += Number(fullness.size)
    free += Number(fullness.free) - equipment.filter(isFree).length
  }
  return { size, free }
}

/**
 * What is left for the kind of client that runs out first: those of a rule, or all others. The others may go on to the
 * further scopes on the wire.
 */
export function tightestUse(
  plan: Plan & { wireOf(networkId: number): Wire | null },
  network: Network,
  cluster: Cluster,
): ScopeUse & { readonly rule: string | null } {
  const own = useOfScope(plan, network, cluster, openRangesOf(network))
  const further = (own.size > 0 && plan.wireOf(network.id)?.networks) || []
  const open = further
    .filter(other => other.id !== network.id && isDhcpOn(other) && !deniesAny(other))
    .map(other => useOfScope(plan, other, cluster, openRangesOf(other)))
    .reduce((sum, { size, free }) => ({ size: sum.size + size, free: sum.free + free }), own)
  const freeShare = ({ size, free }: ScopeUse) => (size === 0 ? 2 : free / size)
  return (dhcpOf(network)?.rules ?? [])
    .map(({ name, ranges }) => ({ ...useOfScope(plan, network, cluster, ranges), rule: name }))
    .filter(({ size }) => size >= RULE_SIZE_MIN)
    .reduce((tightest, use) => (freeShare(use) < freeShare(tightest) ? use : tightest), {
      ...open,
      rule: null as string | null,
    })
}

function openRangesOf(network: Network): readonly number[] {
  const { rangeIds = [], rules = [] } = dhcpOf(network) ?? {}
  return rangeIds.filter(id => !rules.some(({ ranges }) => ranges.includes(id)))
}

function deniesAny(network: Network): boolean {
  return dhcpOf(network)?.rules?.some(({ deny }) => deny) ?? false
}
