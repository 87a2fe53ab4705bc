// Looks up the targets of a command, among the things that the caller may view. A hidden target gets the same refusal
// as a missing one, so that the refusal does not reveal that it exists.
import { isFailure } from '../../../lib/index.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import type { RangePlace } from '../../space/networks/range-table.js'
import type { CommandContext } from '../command-context.js'
import { type Refused, refuse } from '../decision.js'
import type { Allocation, NumberPool } from '../entities.js'
import { resolveVrfCidr, type VrfCidr } from '../vrf-cidr.js'
import type { Place, Span } from './places.js'
import { knownPlaceOf, sees, seesVrf, type Touch, type Touches } from './touch.js'

/** Calls `use` with the target if the lookup succeeded, and otherwise passes on the lookup's refusal. */
export function using<Target>(target: Target | Refused, use: (target: Target) => Touches): Touches {
  return isFailure(target) ? (target as Refused) : use(target as Target)
}

export function seenVrfId(context: CommandContext, vrf: string): number | Refused {
  const id = context.vrfs.named(vrf)?.id
  return id !== undefined && seesVrf(context, id) ? id : refuse({ code: 'vrf-not-found', vrf })
}

export function seenSite(context: CommandContext, vrf: string, cidr: string): VrfCidr | Refused {
  const id = seenVrfId(context, vrf)
  return typeof id === 'number' ? resolveVrfCidr(context, vrf, cidr) : id
}

export function seenNetwork(context: CommandContext, id: number): NetworkNode | Refused {
  return ifSeen(context, context.space.node(id)) ?? refuse({ code: 'network-not-found', id })
}

export function seenPool(context: CommandContext, pool: string): NetworkNode | Refused {
  const node = ifSeen(context, context.space.pool(pool))
  return node ?? refuse({ code: 'pool-not-found', kind: 'ip', pool })
}

export function ifSeen(context: CommandContext, node: NetworkNode | null): NetworkNode | null {
  return node !== null && sees(context, knownPlaceOf(node.network)) ? node : null
}

export function seenNumberPool(context: CommandContext, name: string): NumberPool | Refused {
  const pool = context.numbers.poolNamed(name)
  if (pool !== null && sees(context, { poolId: pool.id })) return pool
  return refuse({ code: 'pool-not-found', kind: 'number', pool: name })
}

export function seenAllocation(context: CommandContext, id: number): Allocation | Refused {
  const found = context.rows.allocation(id)
  if (found !== null && sees(context, placeOf(context, found))) return found
  return refuse({ code: 'allocation-not-found', id })
}

export function seenRange(context: CommandContext, id: number): RangePlace | Refused {
  const found = context.space.ranges.get(id)
  if (found !== null && sees(context, placeOf(context, found.range))) return found
  return refuse({ code: 'range-not-found', id })
}

/** The place at which an allocation, range or reservation is checked: its network, or else its own addresses. */
export function placeOf(
  { space }: Pick<CommandContext, 'space'>,
  content: Span & { readonly networkId: number | null; readonly vrfId: number },
): Place {
  const node = space.node(content.networkId ?? 0)
  return node === null ? { vrfId: content.vrfId, span: content } : knownPlaceOf(node.network)
}

export function inNetwork({ network }: NetworkNode): Touch {
  return { places: [knownPlaceOf(network)], what: () => formatCidr(network) }
}

/** The touch for changing a network or one of its ranges. A range has no creator, so the network's creator counts. */
export function ofNetwork(node: NetworkNode): Touch {
  return { ...inNetwork(node), creators: () => [node.network.creatorId] }
}
