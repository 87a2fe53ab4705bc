// Writes a resize, split, merge or move that has passed its checks.

import { spanOf } from '../../core/access/touch.js'
import { withNaming } from '../../core/claims/allocation-details.js'
import { recordAllocationChange } from '../../core/claims/allocation-history.js'
import { endKept } from '../../core/claims/import-reservations.js'
import { claimWithKeptMask } from '../../core/claims/kept-masks.js'
import { replaceReservation } from '../../core/claims/reservation-life.js'
import { type SourceMarks, withoutMarks } from '../../core/claims/source-marks.js'
import type { CommandContext } from '../../core/command-context.js'
import { displaceClients } from '../../core/dns/lease-names.js'
import { isUnpublished } from '../../core/dns/published.js'
import { Network } from '../../core/entities.js'
import { withNameAuthor } from '../../core/hosts/name-author.js'
import { REVERSAL_VERSION } from '../../declarations/command-versions.js'
import { imageOf } from '../../declarations/record.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import { withholdNames } from '../dns/arriving-names.js'
import { writeGrantCuts } from '../teams/grant-cuts.js'
import { adopt } from './adoption.js'
import { writeCarry } from './carry/carry.js'
import { keepFormerGateway } from './former-gateways.js'
import { enclosingBlockStateOf, recordDeletion, writeKeptLabels } from './networks.js'
import {
  leavesVrf,
  losingGateways,
  movedClaims,
  mustMove,
  type Reshaping,
  type TargetPlan,
} from './reshape-contents.js'

export function writeReshaping(context: CommandContext, reshaping: Reshaping): readonly Network[] {
  writeGrantCuts(context, reshaping.grantCuts)
  writeKeptLabels(context, reshaping.labels)
  const networks = applyPlans(context, reshaping)
  for (const former of losingGateways(reshaping.sources, reshaping.plans))
    keepFormerGateway(context, former, (networks[0] as Network).id)
  withholdNames(context, reshaping.withheldIds)
  writeCarry(context, reshaping.carry)
  if (leavesVrf(reshaping)) displaceClients(context, movedClaims(reshaping))
  return networks
}

function applyPlans(
  context: CommandContext,
  { sources, plans, unpublishedIds, deleted }: Reshaping,
): readonly Network[] {
  const { rows, space } = context
  for (const { adoption } of plans) endKept(context, adoption.displaced)
  const before = new Map(sources.map(({ network }) => [network.id, network]))
  const enclosures = sources.map(node => enclosingBlockStateOf(context, node))
  // Remove the most specific first, so each returns its range to its parent.
  for (const [index, node] of [...sources.entries()].reverse())
    space.removeNetwork(node, enclosures[index] ?? 'none')
  carrySightings(context, sources, plans)
  const keptIds = new Set(plans.map(({ target }) => target.id))
  for (const network of before.values()) {
    if (keptIds.has(network.id)) continue
    rows.networks.delete(network.id)
    context.state.holdings.networkDeleted(network)
    if (context.version >= REVERSAL_VERSION) recordDeletion(context, network)
    else context.record('network.deleted', 'network', network.id, imageOf(Network, network), null)
  }
  return plans.map(plan => {
    const old = before.get(plan.target.id) ?? null
    const { timeMs, revision } = context
    const network = {
      ...plan.target,
      ...(old === null ? { id: rows.nextId('network'), createdMs: timeMs } : {}),
      updatedMs: timeMs,
      revision,
    }
    rows.networks.save(network)
    const [action, image] =
      old === null
        ? (['network.created', null] as const)
        : (['network.updated', imageOf(Network, old)] as const)
    context.record(action, 'network', network.id, image, imageOf(Network, network))
    adopt(context, network, plan.adoption, plan, deleted)
    moveContents(context, network, plan, { unpublishedIds, deleted })
    return network
  })
}

/** Scans count anew, since the old ones may not have covered what the networks are now. */
function carrySightings(
  { rows }: CommandContext,
  sources: readonly NetworkNode[],
  plans: readonly TargetPlan[],
): void {
  for (const { network } of sources) rows.scans.delete(network.id)
  const [{ target }] = plans as [TargetPlan]
  const from = sources[0]?.network.vrfId ?? target.vrfId
  if (from !== target.vrfId) rows.sightings.move(spanOf(target), { from, to: target.vrfId })
}

/** Updates the claims and reservations that changed network or VRF. */
function moveContents(
  context: CommandContext,
  network: Network,
  plan: TargetPlan,
  { unpublishedIds, deleted }: Pick<Reshaping, 'unpublishedIds' | 'deleted'>,
): void {
  const { revision } = context
  const location = { networkId: network.id, vrfId: network.vrfId, revision }
  const savedPlan = { ...plan, target: network }
  // A source lists its entries in one VRF, so it would remove those that were moved to another.
  const moved = <Entry extends SourceMarks & { readonly vrfId: number }>(entry: Entry): Entry => ({
    ...(entry.vrfId === network.vrfId ? entry : withoutMarks(entry)),
    ...location,
  })
  for (const claim of plan.claims) {
    const kept = deleted && claimWithKeptMask(context, claim, { from: deleted, to: network })
    const named = withNaming(moved(kept ?? claim), {
      unpublished: unpublishedIds.has(claim.id) || isUnpublished(claim),
    })
    const after = withNameAuthor(context, named, claim)
    context.rows.updateAllocation(after)
    recordAllocationChange(context, 'allocation.moved', claim, after)
  }
  for (const reservation of plan.reservations)
    if (mustMove(savedPlan, reservation))
      replaceReservation(context, 'reservation.moved', reservation, moved(reservation))
}
