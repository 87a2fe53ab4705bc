// What the copy of a network needs beyond other imports: an empty target, and DHCP scopes that are switched off.

import { isFailure } from '../../../lib/index.js'
import { reservationsAt } from '../../core/claims/reservation-placement.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { invalid, type Refused, refuse } from '../../core/decision.js'
import { scopeOfFields } from '../../core/dhcp/dhcp-fields.js'
import { rulesToTakeOver, spanText } from '../../core/dhcp/rule-fields.js'
import { DEFAULT_DHCP_SCOPE, dhcpOf } from '../../core/dhcp/scope.js'
import { resolveVrfCidr, type VrfCidr } from '../../core/vrf-cidr.js'
import { formatAddress } from '../../space/address/address-text.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import { networkRange, rangeContains } from '../../space/address/range.js'
import { gatewayOf } from '../../space/networks/network-node.js'
import { relatedNetworksOf } from '../../space/networks/tree-queries.js'
import type { NetworkStep, ScopeStep } from './steps.js'

/** The first network or address in the place that is not free; null if it is empty. */
export function firstThingIn(context: CommandContext, { vrfId, cidr }: VrfCidr): string | null {
  const { space, rows } = context
  const { exact, parent } = space.locate(vrfId, cidr)
  const network = exact?.network ?? relatedNetworksOf(space, vrfId, cidr, 1).inside[0]
  if (network !== undefined) return formatCidr(network)
  const place = networkRange(cidr)
  const around = parent ?? space.outside.of(vrfId, cidr.family)
  const claims = around === null ? [] : rows.claimsIn(around.network.id, place.first, place.last, 1)
  const gateway = parent === null ? null : gatewayOf(parent.network)
  const things = [
    // A block is allocated so that networks can be made in it.
    ...claims.filter(
      claim =>
        claim.kind !== 'block' || claim.status !== 'allocated' || !rangeContains(claim, place),
    ),
    ...(around?.ranges?.overlapping(place, 1) ?? []),
    ...reservationsAt(context, { node: parent, vrfId, cidr }, 1),
  ]
  const isGatewayInside = gateway !== null && place.first <= gateway && gateway <= place.last
  const first = things[0]?.first ?? (isGatewayInside ? gateway : null)
  if (first === null) return null
  // What reaches in from outside is named by an address inside, where the caller sees everything.
  const reachesIn = first < place.first
  return formatAddress(cidr.family, reachesIn ? place.first : first)
}

export function checkTargetEmpty(context: CommandContext, step: NetworkStep): Refused | null {
  if (!step.isCopyTarget) return null
  const place = resolveVrfCidr(context, step.vrf, step.cidr)
  if (isFailure(place)) return place
  const taken = firstThingIn(context, place)
  return taken === null ? null : refuse({ code: 'target-not-empty', cidr: step.cidr, taken })
}

/** The command that gives a copied network its scope. */
export function scopeCommandOf(
  context: CommandContext,
  step: ScopeStep,
): Command<'dhcp.set'> | Refused {
  const place = resolveVrfCidr(context, step.vrf, step.cidr)
  if (isFailure(place)) return place
  const node = context.space.locate(place.vrfId, place.cidr).exact
  if (node === null) return invalid('network', step.cidr, 'is not there')
  if (dhcpOf(node.network) !== null)
    return invalid('network', step.cidr, 'has got DHCP settings from somebody else')
  const ranges = node.ranges?.overlapping(node.range) ?? []
  const idsBySpan = new Map(ranges.map(range => [spanText(range), range.id]))
  const missing = step.ranges.find(span => !idsBySpan.has(span))
  if (missing !== undefined) return invalid('ranges', missing, `is no range of ${step.cidr}`)
  const read = rulesToTakeOver(step.settings, ranges)
  if (isFailure(read)) return read
  const scope = {
    ...DEFAULT_DHCP_SCOPE,
    ...scopeOfFields(step.settings),
    ...(read.rules.length > 0 && { rules: read.rules }),
    rangeIds: step.ranges.flatMap(span => idsBySpan.get(span) ?? []),
    enabled: false,
  }
  return { type: 'dhcp.set', networkId: node.network.id, scope, takeOver: false }
}
