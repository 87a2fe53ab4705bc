// Finds the inside address of a NAT mapping, which files name by address and VRF.
import { type NatInside, natInsideId } from '../../export/index.js'
import { type Allocation, formatAddress } from '../../ledger/index.js'
import type { Reads } from '../../store/index.js'

/** @returns null also if it was released, or the caller does not see it */
export function natInsideOf(reads: Reads, outside: Allocation): NatInside | null {
  const id = natInsideId(outside)
  const inside = id === null ? null : reads.allocation(id)
  if (inside?.status !== 'allocated' || inside.kind !== 'address') return null
  const vrf = reads.vrf(inside.vrfId)
  return vrf && { vrf: vrf.name, ip: formatAddress(inside.family, inside.first) }
}
