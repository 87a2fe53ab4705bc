// Import steps that take addresses: hosts, ranges, blocks and reservations.
// A "site" is a VRF id with a CIDR. Lookups return what they found or a refusal, which `isFailure` tells apart.

import { isFailure, type Writable } from '../../../lib/index.js'
import { sees } from '../../core/access/touch.js'
import { placeOf } from '../../core/access/touch-targets.js'
import { addressReservedRefusal } from '../../core/claims/address-holders.js'
import { endClaim } from '../../core/claims/allocation-changes.js'
import { allocateAt } from '../../core/claims/allocation-creation.js'
import {
  type ChosenAddresses,
  chooseAddresses,
  chooseNamedBlock,
} from '../../core/claims/choose-addresses.js'
import { nodeForAddress } from '../../core/claims/outside.js'
import { changeReservationDetails } from '../../core/claims/reservation-details.js'
import { reserve } from '../../core/claims/reservation-life.js'
import {
  findReservationPlace,
  type ReservationTarget,
} from '../../core/claims/reservation-placement.js'
import type { CommandContext } from '../../core/command-context.js'
import { answer, type Decision, invalid, type Refused, refuse } from '../../core/decision.js'
import { checkNoLostLease } from '../../core/dhcp/unsure-ranges.js'
import { dnsTtlOf } from '../../core/dns/name-fields.js'
import type { Origin } from '../../core/entities.js'
import { resolveVrfCidr } from '../../core/vrf-cidr.js'
import { TTL_RIGHTS_VERSION } from '../../declarations/command-versions.js'
import { parseAddress } from '../../space/address/address-text.js'
import { parseCidr } from '../../space/address/cidr-text.js'
import { addressBits } from '../../space/address/family.js'
import { networkRange, rangeContains, usableRange } from '../../space/address/range.js'
import { gatewayOnlyIn } from '../../space/networks/gateway.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import { nodeAtAddress } from '../../space/networks/tree-queries.js'
import type { CreateAllocationCommand } from '../allocations/commands.js'
import { checkFacts } from '../reservations/reservations.js'
import { spanOf } from './import-discovered.js'
import { createHeld } from './import-holders.js'
import { makeRoomForLease } from './import-leases.js'
import type { BlockStep, ClaimStep, ReserveStep } from './steps.js'

export function importClaim(context: CommandContext, planned: ClaimStep): Decision {
  const step = withInsideId(context, planned)
  const { place } = step
  const ip = 'ip' in place ? place.ip : 'first' in place ? place.first : ''
  const site = siteOfAddress(context, step.vrf, ip)
  if (isFailure(site)) return site
  // The most specific network, which an earlier step may have made.
  const { family, first: value } = site.cidr
  const node = nodeAtAddress(context.space, site.vrfId, { family, value })
  if (node === null && !step.outside) return refuse({ code: 'address-in-no-network', ip })
  const command =
    node === null
      ? toCreateCommand(context, step, 0, { vrf: step.vrf, address: ip, outside: true })
      : toCreateCommand(context, step, node.network.id, place)
  const { holders } = step
  const create = (request: CreateAllocationCommand) => take(context, step, request, chooseAddresses)
  const refused =
    checkNotExpired(command, ip) ??
    (step.isLease && node ? makeRoomForLease(context, node, value) : null)
  if (refused !== null || holders === undefined) return refused ?? create(command)
  const around =
    node ?? nodeForAddress(context, { vrf: step.vrf, outside: true }, { family, value })
  if (isFailure(around)) return around
  return createHeld(context, around, { ...command, holders }, create)
}

function take(
  context: CommandContext,
  step: ClaimStep | BlockStep,
  command: CreateAllocationCommand,
  chooseAsUsual: typeof chooseAddresses,
): Decision {
  const { isHold, inReservedRegion } = step
  const choose: typeof chooseAsUsual = (_, node, place) =>
    (step.overGateway && chooseOverGateway(node, step, place)) ??
    chooseAsUsual(context, node, place)
  if (!isHold) return allocateAt(context, command, choose, inReservedRegion)
  if (command.ttlMs === null) return invalid('expires_at', null, 'is needed for a hold')
  // A hold must not use up the importer's own reservation, as an allocation does.
  const chooseFree: typeof choose = (...where) => {
    const chosen = choose(...where)
    if (isFailure(chosen) || !chosen.reservation) return chosen
    return addressReservedRefusal(chosen.reservation, chosen.first)
  }
  const made = allocateAt(context, command, chooseFree, inReservedRegion)
  if (!made.ok || made.result.type !== 'allocation') return made
  const { allocation } = made.result
  const held = { ...allocation, status: 'released', heldUntilMs: allocation.expiresMs } as const
  return answer({
    type: 'allocation',
    allocation: endClaim(context, allocation, { ...held, expiresMs: null }, 'named'),
  })
}

/** @returns null unless the gateway is all that is in the way of the run or block */
function chooseOverGateway(
  node: NetworkNode,
  step: ClaimStep | BlockStep,
  place: CreateAllocationCommand['place'],
): ChosenAddresses | null {
  const span = spanOf(step)
  const gateway = span?.family === node.network.family ? gatewayOnlyIn(node, span) : null
  if (span === null || gateway === null) return null
  const { first, last } = span
  const prefixLength = 'prefixLength' in place ? place.prefixLength : null
  const fits =
    prefixLength === null
      ? first < last && rangeContains(usableRange(node.network), span)
      : rangeContains(node.range, span)
  const isFree = (from: bigint, to: bigint) => from > to || node.space.isFree(from, to)
  if (!fits || !isFree(first, gateway - 1n) || !isFree(gateway + 1n, last)) return null
  return { first, last, kind: prefixLength === null ? 'run' : 'block', prefixLength }
}

/** An address names its inside address by id, in the custom field `nat_inside`. */
function withInsideId(context: CommandContext, step: ClaimStep): ClaimStep {
  const id = step.natInside && insideIdOf(context, step.natInside)
  if (!id) return step
  const customFields = { ...step.facts?.customFields, nat_inside: id }
  return { ...step, facts: { ...step.facts, customFields } }
}

export function insideIdOf(
  context: CommandContext,
  { vrf, ip }: NonNullable<ClaimStep['natInside']>,
): number | null {
  const address = parseAddress(ip)
  const node = address && nodeForAddress(context, { vrf, outside: true }, address)
  if (address === null || node === null || isFailure(node)) return null
  const [inside] = context.rows.claimsIn(node.network.id, address.value, address.value, 1)
  if (inside?.status !== 'allocated' || inside.kind !== 'address') return null
  return sees(context, placeOf(context, inside)) ? inside.id : null
}

export function importBlock(context: CommandContext, step: BlockStep): Decision {
  const site = resolveVrfCidr(context, step.vrf, step.network)
  if (isFailure(site)) return site
  const { exact } = context.space.locate(site.vrfId, site.cidr)
  // `exact` is the network with exactly that CIDR.
  if (exact === null) return invalid('network', step.network, 'is not there')
  const cidr = parseCidr(step.cidr)
  if (isFailure(cidr)) return invalid('block', step.cidr, cidr.reason)
  const command = toCreateCommand(context, step, exact.network.id, cidr)
  return (
    checkNotExpired(command, step.cidr) ??
    createHeld(context, exact, { ...command, holders: step.holders ?? [] }, held =>
      take(context, step, held, () =>
        chooseNamedBlock(exact, cidr, step.isHold && step.aroundNetworks),
      ),
    )
  )
}

export function importReservation(context: CommandContext, step: ReserveStep): Decision {
  const { uid, reason = null, expiresMs = null } = step
  const site =
    'ip' in step
      ? siteOfAddress(context, step.vrf, step.ip)
      : resolveVrfCidr(context, step.vrf, step.cidr)
  if (isFailure(site)) return site
  const facts = { uid, reason, expiresMs }
  const refused = checkFacts(facts)
  if (refused !== null) return refused
  const changed = changeReservationDetails(context, null, step.details)
  if (isFailure(changed)) return changed
  const importer = context.origin
  const holder = step.holder === undefined ? importer : originForUsername(context, step.holder)
  const ttl = dnsTtlOf(changed)
  // The holder alone edits and converts it, so its `dns_ttl` will count as hers.
  const isForAnother = context.rights !== null && holder.userId !== importer.userId
  if (context.version >= TTL_RIGHTS_VERSION && isForAnother && ttl !== undefined)
    return invalid('custom_fields.dns_ttl', ttl, 'is for the holder of the reservation to set')
  // Check as the holder, since only one holder's reservations may nest. History still names the importer.
  context.actFor(holder)
  // `allowOutsideNetworks`: a CIDR may be reserved outside all networks, until one is created around it.
  const found = findReservationPlace(context, { allowOutsideNetworks: 'cidr' in step, ...site })
  context.actFor(importer)
  if (isFailure(found)) return found
  const unsure = checkNoLostLease(context, found.node, networkRange(site.cidr))
  if (unsure !== null) return unsure
  const { sourceId } = context
  const marks = { ...(sourceId !== null && { sourceId }), ...(step.isCloud && { isCloud: true }) }
  const reservation = reserve(
    context,
    { node: found.node, ...site },
    { ...facts, ...changed, ...marks },
    holder,
  )
  return answer({ type: 'reservation', reservation })
}

/** For an unknown user only the name is stored; an admin can still cancel the reservation. */
function originForUsername({ identities }: CommandContext, actor: string): Origin {
  const user = identities.userNamed(actor)
  const origin = { actor, clientAddress: null, userAgent: null }
  return user === null ? origin : { userId: user.id, ...origin }
}

function siteOfAddress(
  context: CommandContext,
  vrfName: string,
  ip: string,
): Omit<ReservationTarget, 'allowOutsideNetworks'> | Refused {
  const vrf = context.vrfs.named(vrfName)
  if (vrf === null) return refuse({ code: 'vrf-not-found', vrf: vrfName })
  const address = parseAddress(ip)
  if (address === null) return invalid('ip', ip, 'not an address')
  const { family, value: first } = address
  return { vrfId: vrf.id, cidr: { family, first, prefixLength: addressBits(family) } }
}

function toCreateCommand(
  { timeMs }: CommandContext,
  { facts, hostname, description, tags = [], expiresMs }: ClaimStep | BlockStep,
  networkId: number,
  place: CreateAllocationCommand['place'],
): CreateAllocationCommand {
  const command: Writable<CreateAllocationCommand> = {
    type: 'allocation.create',
    networkId,
    place,
    hostname: hostname ?? null,
    description: description ?? null,
    tags,
    ttlMs: expiresMs === undefined ? null : expiresMs - timeMs,
  }
  if (facts !== undefined) command.facts = facts
  return command
}

function checkNotExpired({ ttlMs }: CreateAllocationCommand, what: string): Refused | null {
  return ttlMs !== null && ttlMs <= 0 ? invalid('expires_at', what, 'is over by now') : null
}
