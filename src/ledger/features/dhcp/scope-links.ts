// Checks what a scope refers to beyond its own ranges: the ranges of its rules, and the other places on its wire.

import type { CommandContext } from '../../core/command-context.js'
import { invalid, type Refused } from '../../core/decision.js'
import { type DhcpScope, dhcpOf } from '../../core/dhcp/scope.js'
import { sharedWiresOf, sharedWiresWith, WIRE_SCOPES_MAX } from '../../core/dhcp/shared-wires.js'
import type { Network } from '../../core/entities.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import type { NetworkNode } from '../../space/networks/network-node.js'

export function checkRuleRanges({ rules = [], rangeIds }: DhcpScope): Refused | null {
  for (const [at, { name, ranges }] of rules.entries()) {
    const id = ranges.find(id => !rangeIds.includes(id))
    if (id !== undefined)
      return invalid(
        `rules[${at}].ranges`,
        `range-${id}`,
        `is named by the rule ${name}, so the scope must serve it too, as with "ranges": ["range-${id}"]`,
      )
  }
  return null
}

export function checkWire(
  { space }: CommandContext,
  node: NetworkNode,
  { sharesWireWith: places = [] }: DhcpScope,
): Refused | null {
  const old = dhcpOf(node.network)
  const added = places.filter(cidr => !old?.sharesWireWith?.includes(cidr))
  // A new scope may be in a place that others name.
  if (added.length === 0 && old !== null) return null
  const count = sharedWiresWith(space, node, places).of(node.network.id)?.networks.length ?? 1
  return checkScopeCount(count, added.join(', ') || formatCidr(node.network))
}

/** For a network that was just restored with its scope. */
export function checkRestoredWire({ space }: CommandContext, network: Network): Refused | null {
  if (network.dhcp === undefined) return null
  const count = sharedWiresOf(space).of(network.id)?.networks.length ?? 1
  return checkScopeCount(count, formatCidr(network))
}

function checkScopeCount(count: number, places: string): Refused | null {
  if (count <= WIRE_SCOPES_MAX) return null
  return invalid(
    'shares_wire_with',
    places,
    `would put more than ${WIRE_SCOPES_MAX} scopes on one wire`,
  )
}
