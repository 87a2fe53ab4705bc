// Gives a host another address: its allocation is released, and a new one gets all that it had. So an allocation never
// changes its address, and holds, DNS, webhooks and undo see a release and an allocation like any other.

import { isFailure, tagValue } from '../../../lib/index.js'
import { wantedLabel } from '../../core/choice/wanted-label.js'
import {
  liveAllocation,
  releaseClaim,
  replaceAllocation,
} from '../../core/claims/allocation-changes.js'
import { claimPlace } from '../../core/claims/allocation-creation.js'
import { leftDetails, movedDetails, withNaming } from '../../core/claims/allocation-details.js'
import {
  addressNamedBy,
  type ChosenAddresses,
  chooseAddresses,
  chooseNetwork,
} from '../../core/claims/choose-addresses.js'
import { checkMayEnd } from '../../core/claims/ending.js'
import { correctedExpiryMs } from '../../core/claims/expiry-shift.js'
import { holderRowsOf, leaving, passRequestsTo } from '../../core/claims/holder-requests.js'
import { checkHoldersFree } from '../../core/claims/holders.js'
import { checkNoRangeAround } from '../../core/claims/marked-runs.js'
import { checkMayAllocate } from '../../core/claims/region-checks.js'
import { isOwnedByRun, warnOfEndedOwnership } from '../../core/claims/source-marks.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { answer, type Decision, invalid, type Refused, refuse } from '../../core/decision.js'
import { promisesIn } from '../../core/dhcp/dhcp-guards.js'
import { checkMayEndHold, holdThatYields } from '../../core/dhcp/held-addresses.js'
import { macsOf } from '../../core/dhcp/host.js'
import { checkArrivingHost } from '../../core/dhcp/host-guards.js'
import { checkRouterReachable } from '../../core/dhcp/host-warnings.js'
import { isDhcpLease } from '../../core/dhcp/leases.js'
import { equipmentOf, servingNode } from '../../core/dhcp/served.js'
import { nodesOnWire } from '../../core/dhcp/shared-wires.js'
import { checkNoLostLease } from '../../core/dhcp/unsure-ranges.js'
import { fqdnOf } from '../../core/dns/published.js'
import { decideArrival } from '../../core/dns/published-names.js'
import type { Allocation } from '../../core/entities.js'
import { claimText } from '../../core/history/images.js'
import { warnOfReferencedChoice } from '../../core/references/chosen-warning.js'
import {
  type SettingWarning,
  warnOfReferencesLeft,
} from '../../core/references/reference-warnings.js'
import {
  MOVED_SITE_VERSION,
  OWN_REFERENCE_VERSION,
  REFERENCE_VERSION,
} from '../../declarations/command-versions.js'
import { COMMAND_ROWS_MAX } from '../../declarations/limits.js'
import { isGatewayOnly } from '../../space/networks/gateway.js'
import { labelValueOf } from '../../space/networks/labels.js'
import { gatewayOf, type NetworkNode } from '../../space/networks/network-node.js'
import type { CreateAllocationCommand } from './commands.js'

type Move = Command<'allocation.move'>
export type Destination = Pick<CreateAllocationCommand, 'networkId' | 'place'>

export type MoveRefusal = {
  readonly code: 'not-movable'
  readonly ip: string
  readonly obstacle: 'several' | 'lease' | 'overdue' | 'family'
}

export type MoveWarning =
  | { readonly code: 'name-stays-behind'; readonly ip: string; readonly name: string }
  | { readonly code: 'client-leaves-scope'; readonly ip: string; readonly mac: string }
  | { readonly code: 'host-keeps-site'; readonly ip: string; readonly site: string }
  | SettingWarning

/** Succeeds without a change if it has the named address already. */
export function moveAllocation(context: CommandContext, command: Move): Decision {
  const old = liveAllocation(context, command)
  return isFailure(old) ? old : moveHost(context, old, command)
}

/** How the run of a source moves a host. */
type MoveTerms = {
  /** The run keeps the old address allocated itself. */
  readonly skipsHold?: boolean | undefined
  /** The listing names the host at that address, so it may be the router. */
  readonly mayTakeGateway?: boolean | undefined
}

/** @param old only the run of a source passes one that has ended, after it has given the address to another host */
export function moveHost(
  context: CommandContext,
  old: Allocation,
  command: Move,
  { skipsHold, mayTakeGateway }: MoveTerms = {},
): Decision {
  const destination = checkMovable(context, old) ?? destinationOf(context, command, old)
  if (isFailure(destination)) return destination
  const node = chooseNetwork(context, destination)
  if (isFailure(node)) return node
  const { id: networkId, vrfId, family } = node.network
  if (family !== old.family) return notMovable(old, 'family')
  const named = addressNamedBy(node, destination.place)
  if (networkId === old.networkId && named === old.first)
    return answer({ type: 'allocation', allocation: old })
  const held = named === null ? null : holdThatYields(context, node, named, { macs: macsOf(old) })
  const chosen = checkMayAllocate(node) ?? held ?? chooseAddresses(context, node, destination.place)
  if (isFailure(chosen)) return chosen
  const { first, last } = chosen
  const planned: Allocation = { ...old, networkId, vrfId, first, last, status: 'allocated' }
  const mapped = outsideIdsOf(context, old.id)
  if (isFailure(mapped)) return mapped
  const publication =
    checkMayEndHold(context, node, held) ??
    checkMayDisplace(context, { ...command, mayTakeGateway }, node, planned, chosen) ??
    checkArrival(context, node, planned) ??
    checkArrivingHost(context, node, planned, old) ??
    (context.isUndo ? null : checkRouterReachable(context, node, planned)) ??
    decideArrival(context, planned, old)
  if (isFailure(publication)) return publication

  warnOfMove(context, old, planned)
  if (!isOwnedByRun(context, old)) warnOfEndedOwnership(context, old, claimText(old))
  const place = warnOfChoice(context, node, chosen)
  const tags = decideTags(context, old, node, claimText(planned))
  const ttlMs = old.expiresMs === null ? null : correctedExpiryMs(context, old) - context.timeMs
  const next = { ...planned, id: context.rows.lastId('allocation') + 1 }
  const requests = holderRowsOf(context, old).map(row =>
    leaving(context.rows.holders, row, old.networkId),
  )
  const details = leftDetails(old, next)
  if (old.status === 'allocated')
    releaseClaim(context, old, 'moved', details, skipsHold ? 0 : undefined)
  else
    replaceAllocation(context, 'allocation.updated', old, {
      ...old,
      details,
      revision: context.revision,
    })
  const facts = withNaming(
    { ...old, tags, details: movedDetails(old), ttlMs, former: old },
    publication,
  )
  const allocation = claimPlace(context, node, place, held, facts)
  passRequestsTo(context, requests, allocation)
  // The host's own settings may name its old address, and they did not count while it was released.
  warnOfReferencesLeft(context, old, one => one.kind === 'host' && one.host.id === allocation.id)
  for (const id of mapped.ids) pointNatAt(context, id, allocation.id)
  return answer({ type: 'allocation', allocation })
}

export function relinkAllocation(
  context: CommandContext,
  { id, fromId }: Command<'allocation.relink'>,
): Decision {
  const host = liveAllocation(context, { id, ifRevision: null })
  if (isFailure(host)) return host
  const former = context.rows.allocation(fromId)
  if (former === null) return refuse({ code: 'allocation-not-found', id: fromId })
  if (former.status === 'allocated') return invalid('nat_inside', fromId, 'is still in use')
  return relinkNat(context, fromId, host.id) ?? answer({ type: 'none' })
}

export function relinkNat(context: CommandContext, fromId: number, toId: number): Refused | null {
  const mapped = outsideIdsOf(context, fromId)
  if (isFailure(mapped)) return mapped
  for (const outsideId of mapped.ids) pointNatAt(context, outsideId, toId)
  return null
}

/** In the terms of a new allocation. */
export function destinationOf(
  { vrfs }: CommandContext,
  { ip, vrf, networkId, rangeId }: Move,
  old: Allocation,
): Destination | Refused {
  if (rangeId !== null) return { networkId: 0, place: { rangeId } }
  if (networkId !== null) return { networkId, place: ip === null ? { count: 1 } : { ip } }
  if (ip === null) return invalid('ip', '', 'is required, unless network_id or range_id is given')
  const place = { vrf: vrf ?? vrfs.get(old.vrfId)?.name ?? '', address: ip, outside: false }
  return { networkId: 0, place }
}

function checkMovable(context: CommandContext, old: Allocation): Refused | null {
  if (old.kind !== 'address') return notMovable(old, 'several')
  if (isDhcpLease(old)) return notMovable(old, 'lease')
  const isOverdue = old.expiresMs !== null && correctedExpiryMs(context, old) <= context.timeMs
  return isOverdue ? notMovable(old, 'overdue') : null
}

function notMovable(old: Allocation, obstacle: MoveRefusal['obstacle']): Refused {
  return refuse({ code: 'not-movable', ip: claimText(old), obstacle })
}

/** A reservation or gateway stands for another host than the one that moves. */
function checkMayDisplace(
  context: CommandContext,
  { force, mayTakeGateway }: Move & MoveTerms,
  node: NetworkNode,
  planned: Allocation,
  { reservation }: ChosenAddresses,
): Refused | null {
  const cause = force ? 'forced' : 'displaced'
  if (reservation !== undefined) return checkMayEnd(context, { reservation }, cause)
  return !mayTakeGateway && isGatewayOnly(node, planned.first)
    ? checkMayEnd(context, { gateway: claimText(planned) }, cause)
    : null
}

function checkArrival(
  context: CommandContext,
  node: NetworkNode,
  planned: Allocation,
): Refused | null {
  return (
    checkNoRangeAround(node, planned) ??
    checkNoLostLease(context, node, planned) ??
    checkHoldersFree(context, planned.networkId, planned)
  )
}

function outsideIdsOf(
  { rows }: CommandContext,
  insideId: number,
): { readonly ids: readonly number[] } | Refused {
  const mapped = rows.natOutside(insideId, COMMAND_ROWS_MAX + 1)
  return mapped.length > COMMAND_ROWS_MAX
    ? refuse({ code: 'too-many-rows', rows: mapped.length, rowsMax: COMMAND_ROWS_MAX })
    : { ids: mapped.map(({ id }) => id) }
}

/** An outside address names its inside address by id. */
function pointNatAt(context: CommandContext, outsideId: number, insideId: number): void {
  const before = liveAllocation(context, { id: outsideId, ifRevision: null })
  if (isFailure(before) || before.details === null) return
  const customFields = { ...before.details.customFields, nat_inside: insideId }
  const after = {
    ...before,
    details: { ...before.details, customFields },
    revision: context.revision,
  }
  replaceAllocation(context, 'allocation.updated', before, after)
}

/**
 * A site label that only repeats the old network's site becomes the new network's site. Any other label was chosen
 * on purpose, or has no replacement, so it stays and causes a warning.
 */
function decideTags(
  context: CommandContext,
  old: Allocation,
  target: NetworkNode,
  ip: string,
): readonly string[] {
  const site = tagValue(old.tags, 'site')
  const home = context.state.space.node(old.networkId)
  if (context.version < MOVED_SITE_VERSION || site === null || home === target) return old.tags
  const { matches } = wantedLabel(context, 'site', site, () => true)
  const newSite = labelValueOf(target, 'site')
  if (matches(newSite)) return old.tags
  const repeatsOldSite = home !== null && matches(labelValueOf(home, 'site'))
  if (repeatsOldSite && newSite !== null)
    return [...new Set(old.tags.map(tag => (tag === `site=${site}` ? `site=${newSite}` : tag)))]
  context.warn({ code: 'host-keeps-site', ip, site })
  return old.tags
}

/**
 * Warns before the host is released, because its own settings refer to nothing in the meantime.
 * @returns the addresses, marked so that allocating them does not warn again
 */
function warnOfChoice(
  context: CommandContext,
  { network }: NetworkNode,
  chosen: ChosenAddresses,
): ChosenAddresses {
  const { isReferenced, ...place } = chosen
  if (!isReferenced || context.version < OWN_REFERENCE_VERSION) return chosen
  warnOfReferencedChoice(context, network, chosen)
  return place
}

function warnOfMove(context: CommandContext, old: Allocation, planned: Allocation): void {
  const { space, zones, cluster } = context.state
  const ip = claimText(planned)
  const name = fqdnOf(old, zones)
  if (name !== null && name !== fqdnOf(planned, zones))
    context.warn({ code: 'name-stays-behind', ip, name })
  const home = space.node(old.networkId)
  const serving = servingNode(home)
  const [promise] = promisesIn(context, old)
  const after = servingNode(space.node(planned.networkId))
  const isOnWire =
    serving && after ? nodesOnWire(space, serving).includes(after) : serving === after
  if (promise !== undefined && !isOnWire)
    context.warn({ code: 'client-leaves-scope', ip, mac: promise.mac })
  const what =
    home !== null && gatewayOf(home.network) === old.first
      ? 'gateway'
      : serving && equipmentOf(serving.network, cluster).get(Number(old.first))
  const isWarnedOnRelease =
    context.version >= REFERENCE_VERSION && what !== 'gateway' && what !== 'node'
  if (what && !isWarnedOnRelease)
    context.warn({ code: 'setting-stays-behind', ip: claimText(old), what })
}
