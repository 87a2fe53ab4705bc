// How full a scope is. Lists, alerts and metrics share this one threshold.

import { dhcpOf } from '../../core/dhcp/scope.js'
import { equipmentOf } from '../../core/dhcp/served.js'
import type { Network } from '../../core/entities.js'
import type { ClusterIdentity } from '../../core/ports.js'
import type { RangeView } from '../ranges/range-view.js'

export const scopeFills = ['ok', 'nearly-full', 'full'] as const
export type ScopeFill = (typeof scopeFills)[number]

/** The addresses of a scope's ranges, and those of them that can be leased. */
export type ScopeUse = { readonly size: number; readonly free: number }

const NEARLY_FULL_PERCENT = 90

/** A scope without ranges serves only static addresses, and cannot fill. */
export function fillOfScope({ size, free }: ScopeUse): ScopeFill {
  if (size === 0) return 'ok'
  if (free === 0) return 'full'
  return (size - free) * 100 >= size * NEARLY_FULL_PERCENT ? 'nearly-full' : 'ok'
}

/** The addresses of servers and routers are never leased, so they are not free even if nobody has allocated them. */
export function useOfScope(
  plan: Pick<RangeView, 'range' | 'rangeFullness' | 'freeInRange'>,
  network: Network,
  cluster: Pick<ClusterIdentity, 'members'> | null,
): ScopeUse {
  const equipment = Array.from(equipmentOf(network, cluster).keys(), BigInt)
  let [size, free] = [0, 0]
  for (const id of dhcpOf(network)?.rangeIds ?? []) {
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
