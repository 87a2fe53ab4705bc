// Plans, makes, updates and deletes networks. A new network takes over ("adopts") the claims (allocations) in its range.
// A network can be deleted only if it has no live claims, reservations or ranges.

import { isFailure } from '../../../lib/index.js'
import { changeTags } from '../../core/catalogue/tags.js'
import { checkHoldHours, checkRevision } from '../../core/checks.js'
import { endKept, isKept } from '../../core/claims/import-reservations.js'
import { DELETED_WITH_NETWORK, endingWithNetwork } from '../../core/claims/network-reservations.js'
import type { Reservation } from '../../core/claims/reservation.js'
import {
  endReservationAsCancelled,
  freeReserved,
  giveWayToGateway,
} from '../../core/claims/reservation-life.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { answer, type Decision, done, type Refused, refuse } from '../../core/decision.js'
import { checkDhcpOff, checkNoClients } from '../../core/dhcp/dhcp-guards.js'
import { Network } from '../../core/entities.js'
import { changesNothing } from '../../core/no-change.js'
import type { VrfCidr } from '../../core/vrf-cidr.js'
import { DELETION_VERSION } from '../../declarations/command-versions.js'
import type { Image } from '../../declarations/image.js'
import { imageOf } from '../../declarations/record.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import { planGrantCuts, writeGrantCuts } from '../teams/grant-cuts.js'
import { type Adoption, adopt, planAdoption } from './adoption.js'
import { checkChildrenMayRise, checkRootsMayMeet } from './holder-clashes.js'
import { type KeptLabels, planLabelsAfterDeletion } from './kept-labels.js'
import { type NetboxChanges, withNetboxChanges } from './netbox-fields.js'
import { effectsOf, type Prepared, written } from './network-effects.js'
import { type PassingHolds, passHoldsOn, planHolds } from './passing-holds.js'
import { convertToNetwork, reservationToTakeOver } from './reserved-networks.js'
/** A validated new network and what it will adopt. */
export type NetworkPlan = VrfCidr & {
  readonly adoption: Adoption
  /** The reservation of nobody's at its gateway. */
  readonly router?: Reservation
  /** The caller's reservation in which the network lies. */
  readonly takenOver?: Reservation
}
type NetworkFacts = Pick<
  Network,
  'description' | 'tags' | 'holdHours' | 'subnet' | 'region' | 'holders'
> &
  NetboxChanges

/**
 * Checks that a network with this gateway can be created at the site; writes nothing. Pass the plan to `makeNetwork`.
 * @param converting the reservation that is being turned into this network; free its addresses before `makeNetwork`
 */
export function planNetwork(
  context: CommandContext,
  site: VrfCidr,
  gateway: bigint | null,
  converting: Reservation | null = null,
): NetworkPlan | Refused {
  const { exact, parent } = context.space.locate(site.vrfId, site.cidr)
  if (exact !== null) return networkExists(exact)
  const adoption = planAdoption(context, { ...site, parent, gateway, converting })
  if (isFailure(adoption)) return adoption
  return (parent === null ? checkRootsMayMeet(context, site) : null) ?? { ...site, adoption }
}

/** Like `planNetwork`, for a request that may take over the caller's own reservation. */
export function planRequestedNetwork(
  context: CommandContext,
  site: VrfCidr,
  gateway: bigint | null,
): NetworkPlan | Refused {
  const takenOver = reservationToTakeOver(context, site)
  const plan = planNetwork(context, site, gateway, takenOver)
  return isFailure(plan) || takenOver === null ? plan : { ...plan, takenOver }
}

export function makeNetwork(
  context: CommandContext,
  plan: NetworkPlan,
  facts: NetworkFacts,
): Network {
  if (plan.router !== undefined) giveWayToGateway(context, plan.router)
  endKept(context, plan.adoption.displaced)
  if (plan.takenOver !== undefined) freeReserved(context, plan.takenOver)
  const network = { ...plannedNetwork(context, plan, facts), id: context.rows.nextId('network') }
  context.rows.networks.save(network)
  context.record('network.created', 'network', network.id, null, imageOf(Network, network))
  adopt(context, network, plan.adoption)
  if (plan.takenOver !== undefined) convertToNetwork(context, plan.takenOver, network)
  return network
}

/** Its id is 0. */
export function plannedNetwork(
  context: CommandContext,
  plan: VrfCidr,
  facts: NetworkFacts,
): Network {
  const { cidr } = plan
  const network: Network = {
    id: 0,
    vrfId: plan.vrfId,
    family: cidr.family,
    first: cidr.first,
    prefixLength: cidr.prefixLength,
    description: facts.description,
    tags: facts.tags,
    holdHours: facts.holdHours,
    pool: null,
    subnet: facts.subnet,
    region: facts.region,
    createdMs: context.timeMs,
    updatedMs: context.timeMs,
    revision: context.revision,
    allUsable: cidr.allUsable ?? false,
    creatorId: context.creatorId,
    ...(facts.holders && { holders: facts.holders }),
    ...(context.sourceId !== null && { sourceId: context.sourceId }),
  }
  return withNetboxChanges(network, facts)
}

export function updateNetwork(
  context: CommandContext,
  command: Command<'network.update'>,
): Decision {
  const { id, set } = command
  const old = context.space.node(id)?.network
  if (old === undefined) return refuse({ code: 'network-not-found', id })
  const tagList = changeTags(context, old.tags, set.tags)
  if (isFailure(tagList)) return tagList
  const holdHours = set.holdHours ?? old.holdHours
  const refused = checkRevision(command.ifRevision, old.revision) ?? checkHoldHours(holdHours)
  if (refused !== null) return refused
  const { description = old.description } = set
  return saveNetwork(context, old, { description, tags: tagList.tags, holdHours })
}

/** Stores an edit, unless it changes nothing. @param edgesInBlocks see `replaceNetwork` */
export function saveNetwork(
  context: CommandContext,
  old: Network,
  set: Partial<Omit<NetworkFacts, 'region'> & Pick<Network, 'allUsable'>> & {
    readonly dhcp?: string | null
  },
  edgesInBlocks: readonly bigint[] = [],
): Decision {
  const { aggregate: _, scopeSite: __, ...plainChanges } = set
  const { dhcp, ...fields } = {
    ...old,
    ...plainChanges,
    updatedMs: context.timeMs,
    revision: context.revision,
  }
  const network = withNetboxChanges(dhcp ? { ...fields, dhcp } : fields, set)
  if (changesNothing(context, old, network)) return answer({ type: 'network', network: old })
  context.rows.networks.save(network)
  context.space.replaceNetwork(network, edgesInBlocks)
  const images = [imageOf(Network, old), imageOf(Network, network)] as const
  context.record('network.updated', 'network', old.id, ...images)
  return answer({ type: 'network', network })
}

export function writeKeptLabels(context: CommandContext, kept: KeptLabels): void {
  for (const [id, tags] of kept)
    saveNetwork(context, (context.space.node(id) as NetworkNode).network, { tags })
}

/** @param undoesCreation see `planLabelsAfterDeletion` */
export function deleteNetwork(
  context: CommandContext,
  command: Command<'network.delete'>,
  undoesCreation?: boolean,
): Decision {
  return written(prepareEmptyDeletion(context, command, undoesCreation))
}

export function prepareEmptyDeletion(
  context: CommandContext,
  command: Command<'network.delete'>,
  undoesCreation?: boolean,
): Prepared | Refused {
  const { id } = command
  const node = context.space.node(id)
  if (node === null) return refuse({ code: 'network-not-found', id })
  const refused = checkRevision(command.ifRevision, node.network.revision) ?? checkDhcpOff(node)
  if (refused !== null) return refused
  const { liveClaims } = node
  const reservations = heldReservationCount(context, node)
  const ranges = node.ranges?.count ?? 0
  if (liveClaims + reservations + ranges > 0)
    return networkInUse(context, id, liveClaims, reservations, ranges)
  const cuts =
    checkNoClients(context, node) ??
    checkChildrenMayRise(node) ??
    planGrantCuts(context, { nodes: [node] })
  if (isFailure(cuts)) return cuts
  const holds = holdsLeaving(context, node)
  if (isFailure(holds)) return holds
  const labels = planLabelsAfterDeletion(context, new Set([node]), undoesCreation)
  if (isFailure(labels)) return labels
  const write = () => {
    writeGrantCuts(context, cuts)
    writeKeptLabels(context, labels)
    dropNetwork(context, node, holds)
    return done()
  }
  return { effects: () => effectsOf(context, [node.network], []), write }
}

/** What `dropNetwork` must pass on, if the network is deleted without its contents. */
export function holdsLeaving(context: CommandContext, node: NetworkNode): PassingHolds | Refused {
  return planHolds(context, node, enclosingBlockStateOf(context, node) !== 'none')
}

/** Counts the reservations that prevent the network's deletion. */
export function heldReservationCount(context: CommandContext, node: NetworkNode): number {
  return node.reservations - endingWithNetwork(context, node).length
}

/** The refusal for a network that has allocations, reservations or ranges. */
export function networkInUse(
  { rows }: CommandContext,
  id: number,
  allocations: number,
  reservations: number,
  ranges = 0,
): Refused {
  const others = { ...(reservations > 0 && { reservations }), ...(ranges > 0 && { ranges }) }
  const discovered = rows.sightings.discovered(id, reservations).length
  return refuse({
    code: 'network-in-use',
    id,
    allocations,
    ...others,
    ...(discovered > 0 && { discovered }),
  })
}

/**
 * Deletes a network without checking for claims. If it is a pool, history records the pool's deletion first. The caller
 * must also cut the grants (`planGrantCuts`) and keep inherited labels (`planLabelsAfterDeletion`), once for all networks
 * that it deletes. The holds that do not pass on end with the network, and the `expire` command updates their rows
 * later.
 */
export function dropNetwork(context: CommandContext, node: NetworkNode, holds: PassingHolds): void {
  const { network } = node
  const { id } = network
  for (const reservation of endingWithNetwork(context, node)) {
    if (isKept(reservation)) endKept(context, [reservation])
    else endReservationAsCancelled(context, reservation, 'with-network', DELETED_WITH_NETWORK)
  }
  // A hold that has passed to the parent may fill the whole network, and would then look like a block around it.
  const enclosure = enclosingBlockStateOf(context, node)
  const takeHeldAddresses = passHoldsOn(context, node, holds)
  const withoutPool = {
    ...network,
    pool: null,
    updatedMs: context.timeMs,
    revision: context.revision,
  }
  const finalState = network.pool === null ? network : withoutPool
  context.rows.networks.delete(id)
  context.rows.scans.delete(id)
  context.state.holdings.networkDeleted(network)
  context.space.removeNetwork(node, enclosure)
  takeHeldAddresses()
  if (finalState !== network) {
    context.record(
      'pool.deleted',
      'network',
      id,
      imageOf(Network, network),
      imageOf(Network, finalState),
    )
  }
  recordDeletion(context, finalState)
}

/** Records one or two changes, from which an undo can restore the network. */
export function recordDeletion(context: CommandContext, network: Network): void {
  const { id } = network
  const image = imageOf(Network, network)
  const extraFields = fieldsMissingFromImage(context, network)
  const lastImage = { ...image, ...extraFields }
  if (extraFields !== null) context.record('network.updated', 'network', id, image, lastImage)
  context.record('network.deleted', 'network', id, lastImage, null)
}

/**
 * What the undo of a deletion needs, but a network's image in the history leaves out: a creator whose grants may be
 * `own_only`, and the mark that the custom field `vlan` is not the id of a VLAN. null if there is neither. By default, the
 * undo takes the user who deleted the network for its creator.
 */
export function fieldsMissingFromImage(
  { identities, origin, version }: CommandContext,
  { creatorId, region, subnet }: Network,
): Image | null {
  if (version < DELETION_VERSION || region !== null) return null
  const isOtherUser = creatorId !== null && creatorId !== origin.userId
  const role = isOtherUser ? identities.user(creatorId)?.role : undefined
  const fields = {
    ...((role === 'member' || role === 'user') && { creator_id: creatorId }),
    ...(subnet?.vlanClaimId === 0 && { vlan_claim_id: 0 }),
  }
  return Object.keys(fields).length === 0 ? null : fields
}

/** Whether the network is inside a live or held block of its parent. */
export function enclosingBlockStateOf(
  context: CommandContext,
  node: NetworkNode,
): 'none' | 'live' | 'held' {
  if (node.parent === null) return 'none'
  const { first, last } = node.range
  const [claim] = context.rows.claimsIn(node.parent.network.id, first, last, 1)
  if (claim === undefined || claim.first > first || claim.last < last) return 'none'
  return claim.status === 'allocated' ? 'live' : 'held'
}

export function networkExists(node: NetworkNode): Refused {
  const { network } = node
  return refuse({ code: 'network-exists', id: network.id, cidr: formatCidr(network) })
}
