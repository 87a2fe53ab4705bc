// The warnings of a resize, split, merge or move that has passed its checks.

import { reservationText } from '../../core/claims/reservation-text.js'
import { type SourceMarks, warnOfEndedOwnership } from '../../core/claims/source-marks.js'
import type { CommandContext } from '../../core/command-context.js'
import { claimText } from '../../core/history/images.js'
import type { Reference } from '../../core/references/lookup.js'
import { warnOfReferencesLeft } from '../../core/references/reference-warnings.js'
import { REFERENCE_VERSION } from '../../declarations/command-versions.js'
import { formatAddress } from '../../space/address/address-text.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import { gatewayOf } from '../../space/networks/network-node.js'
import { carried, warnOfCarry } from './carry/carry.js'
import { nameChanges } from './impact/names.js'
import { effectsOf } from './network-effects.js'
import { leavesVrf, losingGateways, type Reshaping } from './reshape-contents.js'
import { warnOfNewMask } from './reshape-scopes.js'

export function warnOfReshaping(context: CommandContext, reshaping: Reshaping): void {
  const { sources, plans, carry } = reshaping
  const before = sources.map(node => node.network)
  const after = plans.map(plan => plan.target)
  warnOfNewMask(context, before, after)
  for (const former of losingGateways(sources, plans)) {
    const ip = formatAddress(former.family, gatewayOf(former) ?? 0n)
    context.warn({ code: 'gateway-merged-away', cidr: formatCidr(former), ip })
  }
  const takesInOthers = () =>
    sources.length > plans.length ||
    Object.values(effectsOf(context, before, plans).adopted).some(count => count > 0)
  warnOfCarry(context, carry, carry.grants.follows && takesInOthers())
  if (!leavesVrf(reshaping)) return
  const { count, first } = nameChanges(context, reshaping).vanish
  if (first[0] !== undefined) context.warn({ code: 'names-vanish', count, name: first[0].name })
  if (context.version >= REFERENCE_VERSION) warnOfReferencesInOldVrf(context, reshaping)
}

/** Addresses lose their import source only if they leave the VRF. Each import source is named once. */
export function warnOfEndedOwnerships(context: CommandContext, reshaping: Reshaping): void {
  const warned = new Set<number | undefined>([undefined])
  const warnOnce = <Entry extends SourceMarks>(entry: Entry, textOf: (entry: Entry) => string) => {
    if (!warned.has(entry.sourceId)) warnOfEndedOwnership(context, entry, textOf(entry))
    warned.add(entry.sourceId)
  }
  for (const { network } of reshaping.sources) warnOnce(network, formatCidr)
  if (!leavesVrf(reshaping)) return
  for (const { claims, reservations } of reshaping.plans) {
    for (const claim of claims) if (claim.status === 'allocated') warnOnce(claim, claimText)
    for (const reservation of reservations) warnOnce(reservation, reservationText)
  }
}

function warnOfReferencesInOldVrf(
  context: CommandContext,
  { sources, plans, carry }: Reshaping,
): void {
  const movedZoneIds = new Set(carried(carry.zones).map(({ after }) => after.id))
  const movedNetworkIds = new Set(sources.map(({ network }) => network.id))
  const stays = (reference: Reference): boolean => {
    if (reference.kind === 'record') return !movedZoneIds.has(reference.record.zoneId)
    return reference.kind === 'scope' || !movedNetworkIds.has(reference.host.networkId)
  }
  for (const claim of plans.flatMap(({ claims }) => claims))
    if (claim.status === 'allocated') warnOfReferencesLeft(context, claim, stays)
}
