// Creates, updates and deletes networks. A new network takes over ("adopts") the claims (allocations) in its range.
// A network can be deleted only if it has no live claims.

import { isFailure } from '../../lib/index.js'
import { formatCidr, parseCidr } from '../address/cidr-text.js'
import { addressBits } from '../address/family.js'
import type { Cidr } from '../address/range.js'
import type { NetworkNode } from '../address-space/network-node.js'
import { countFreeUsable } from '../address-space/usable-space.js'
import type { Command } from '../commands.js'
import { Network } from '../entities.js'
import { imageOf } from '../records/record.js'
import type { Reservation } from '../reservations/entities.js'
import { type Adoption, adopt, planAdoption } from './adoption.js'
import { checkHoldHours, checkPrefixLength, checkRevision } from './checks.js'
import type { CommandContext } from './command-context.js'
import { answer, type Decision, done, invalid, type Refused, refuse } from './decision.js'
import { changesNothing } from './no-change.js'
import { readTags } from './tags.js'

/** Where a network is, or will be: a CIDR in a VRF. */
export type VrfCidr = { readonly vrfId: number; readonly cidr: Cidr }
/** A validated new network and what it will adopt. */
export type NetworkPlan = VrfCidr & { readonly adoption: Adoption }
type NetworkFacts = Pick<Network, 'description' | 'tags' | 'holdHours' | 'subnet' | 'region'>

export function createNetwork(
  context: CommandContext,
  command: Command<'network.create'>,
): Decision {
  const { description, holdHours, place } = command
  const tagList = readTags(command.tags)
  if (isFailure(tagList)) return tagList
  const refused = checkHoldHours(holdHours)
  if (refused !== null) return refused
  const site =
    'cidr' in place
      ? resolveVrfCidr(context, command.vrf, place.cidr)
      : firstFreeSite(context, place.parentId, place.prefixLength)
  if (isFailure(site)) return site
  const plan = planNetwork(context, site, null)
  if (isFailure(plan)) return plan
  const facts = { description, tags: tagList.tags, holdHours, subnet: null, region: null }
  return answer({ type: 'network', network: makeNetwork(context, plan, facts) })
}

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
  return isFailure(adoption) ? adoption : { ...site, adoption }
}

export function makeNetwork(
  context: CommandContext,
  plan: NetworkPlan,
  facts: NetworkFacts,
): Network {
  const { cidr } = plan
  const network: Network = {
    id: context.rows.nextId('network'),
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
  }
  context.rows.networks.save(network)
  context.record('network.created', 'network', network.id, null, imageOf(Network, network))
  adopt(context, network, plan.adoption)
  return network
}

export function updateNetwork(
  context: CommandContext,
  command: Command<'network.update'>,
): Decision {
  const { id, set } = command
  const old = context.space.node(id)?.network
  if (old === undefined) return refuse({ code: 'network-not-found', id })
  const tagList = readTags(set.tags ?? old.tags)
  if (isFailure(tagList)) return tagList
  const holdHours = set.holdHours ?? old.holdHours
  const refused = checkRevision(command.ifRevision, old.revision) ?? checkHoldHours(holdHours)
  if (refused !== null) return refused
  const network: Network = {
    ...old,
    description: set.description === undefined ? old.description : set.description,
    tags: tagList.tags,
    holdHours,
    updatedMs: context.timeMs,
    revision: context.revision,
  }
  if (changesNothing(context, old, network)) return answer({ type: 'network', network: old })
  context.rows.networks.save(network)
  context.space.replaceNetwork(network)
  context.record('network.updated', 'network', id, imageOf(Network, old), imageOf(Network, network))
  return answer({ type: 'network', network })
}

/** Holds on the network's released addresses end with it; the `expire` command updates their rows later. */
export function deleteNetwork(
  context: CommandContext,
  command: Command<'network.delete'>,
): Decision {
  const { id } = command
  const node = context.space.node(id)
  if (node === null) return refuse({ code: 'network-not-found', id })
  const refused = checkRevision(command.ifRevision, node.network.revision)
  if (refused !== null) return refused
  const { liveClaims, reservations } = node
  if (liveClaims > 0 || reservations > 0) return networkInUse(id, liveClaims, reservations)
  dropNetwork(context, node)
  return done()
}

/** The refusal for a network that has allocations or reservations. */
export function networkInUse(id: number, allocations: number, reservations: number): Refused {
  const inUse = { code: 'network-in-use', id, allocations } as const
  return refuse(reservations === 0 ? inUse : { ...inUse, reservations })
}

/** Deletes a network without checking for claims. If it is a pool, history records the pool's deletion first. */
export function dropNetwork(context: CommandContext, node: NetworkNode): void {
  const { network } = node
  const { id } = network
  const withoutPool = {
    ...network,
    pool: null,
    updatedMs: context.timeMs,
    revision: context.revision,
  }
  const finalState = network.pool === null ? network : withoutPool
  context.rows.networks.delete(id)
  context.space.removeNetwork(node, enclosingBlockStateOf(context, node))
  if (finalState !== network) {
    context.record(
      'pool.deleted',
      'network',
      id,
      imageOf(Network, network),
      imageOf(Network, finalState),
    )
  }
  context.record('network.deleted', 'network', id, imageOf(Network, finalState), null)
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

/** The site that a VRF name and a CIDR's text specify, or a refusal. */
export function resolveVrfCidr(
  context: CommandContext,
  vrfName: string,
  text: string,
): VrfCidr | Refused {
  const vrf = context.vrfs.named(vrfName)
  if (vrf === null) return refuse({ code: 'vrf-not-found', vrf: vrfName })
  const cidr = parseCidr(text)
  if (isFailure(cidr)) return invalid('cidr', text, cidr.reason)
  return { vrfId: vrf.id, cidr }
}

function firstFreeSite(
  context: CommandContext,
  parentId: number,
  prefixLength: number,
): VrfCidr | Refused {
  const parent = context.space.node(parentId)
  if (parent === null) return refuse({ code: 'network-not-found', id: parentId })
  const { network } = parent
  const refused = checkPrefixLength(prefixLength, addressBits(network.family))
  if (refused !== null) return refused
  const wanted = `/${prefixLength}`
  if (prefixLength === network.prefixLength) return networkExists(parent)
  if (prefixLength < network.prefixLength) {
    return refuse({ code: 'larger-than-network', wanted, size: `/${network.prefixLength}` })
  }
  const first = context.space.firstChildRange(parent, prefixLength)
  if (first === null) {
    const free = String(countFreeUsable(parent))
    return refuse({ code: 'no-space', networkId: parentId, wanted, free })
  }
  return { vrfId: network.vrfId, cidr: { family: network.family, first, prefixLength } }
}

function networkExists(node: NetworkNode): Refused {
  const { network } = node
  return refuse({ code: 'network-exists', id: network.id, cidr: formatCidr(network) })
}
