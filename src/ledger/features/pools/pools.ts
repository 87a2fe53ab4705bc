// Creates, updates and deletes address pools. A pool is a set of extra attributes (a "facet") on a network, which makes
// it hand out blocks (aligned CIDRs). A "claim" is an allocation.

import { assert, because, CLAIMS_RELEASED_PER_DELETE_MAX, isFailure } from '../../../lib/index.js'
import { checkName, checkRevision } from '../../core/checks.js'
import { endHold, replaceAllocation } from '../../core/claims/allocation-changes.js'
import { deferToSweep, endDeletedBlock } from '../../core/claims/deletions.js'
import { rangeInTheWay } from '../../core/claims/range-places.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { answer, type Decision, done, invalid, type Refused, refuse } from '../../core/decision.js'
import { checkDhcpOff, checkNoClients } from '../../core/dhcp/dhcp-guards.js'
import {
  Network,
  type PendingPoolDeletion,
  type PlacementStrategy,
  type PoolFacet,
} from '../../core/entities.js'
import { changesNothing } from '../../core/no-change.js'
import { COMMAND_ROWS_MAX } from '../../declarations/limits.js'
import { imageOf } from '../../declarations/record.js'
import { formatCidr, parseCidr } from '../../space/address/cidr-text.js'
import type { Family } from '../../space/address/family.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import { poolFigures } from '../../space/networks/usable-space.js'
import { DEFAULT_VRF_ID, DEFAULT_VRF_NAME } from '../../space/networks/vrf-table.js'
import { checkChildrenMayRise } from '../networks/holder-clashes.js'
import { planLabelsAfterDeletion } from '../networks/kept-labels.js'
import {
  dropNetwork,
  heldReservationCount,
  holdsLeaving,
  makeNetwork,
  networkInUse,
  planRequestedNetwork,
  writeKeptLabels,
} from '../networks/networks.js'
import { planGrantCuts, writeGrantCuts } from '../teams/grant-cuts.js'

const STRATEGIES: readonly PlacementStrategy[] = [
  'first',
  'best',
  'last',
  'least_recently_released',
  'sparse',
]

/** A pool and its network. */
export type PoolNode = { readonly node: NetworkNode; readonly pool: PoolFacet }

export function createPool(context: CommandContext, command: Command<'pool.create'>): Decision {
  const { name, description } = command
  const cidr = parseCidr(command.cidr)
  const refused = checkName('name', name)
  if (refused !== null) return refused
  if (isFailure(cidr)) return invalid('cidr', command.cidr, cidr.reason)
  const conflict = checkStrategy(command.strategy, cidr.family) ?? checkNameFree(context, name)
  if (conflict !== null) return conflict
  if (context.vrfs.get(DEFAULT_VRF_ID) === null) {
    return refuse({ code: 'vrf-not-found', vrf: DEFAULT_VRF_NAME })
  }
  const location = { vrfId: DEFAULT_VRF_ID, cidr }
  const { exact } = context.space.locate(location.vrfId, cidr)
  if (exact !== null)
    return checkDhcpOff(exact) ?? checkPoolable(exact) ?? addPool(context, exact.network, command)
  const plan = planRequestedNetwork(context, location, null)
  if (isFailure(plan)) return plan
  const [range] = plan.adoption.ranges
  if (range !== undefined) return rangeInTheWay(`the pool ${formatCidr(cidr)}`, range)
  const facts = { description, tags: [], holdHours: 0, subnet: null, region: null }
  const network = makeNetwork(context, plan, facts)
  return addPool(context, network, command)
}

/**
 * Changing the strategy resets the release history that `least_recently_released` uses; setting the same one does not.
 */
export function updatePool(context: CommandContext, command: Command<'pool.update'>): Decision {
  const { set } = command
  const found = findPool(context, command.name)
  if (isFailure(found)) return found
  const { node, pool } = found
  const { network } = node
  const strategy = set.strategy ?? pool.strategy
  const refused =
    checkRevision(command.ifRevision, network.revision) ?? checkStrategy(strategy, network.family)
  if (refused !== null) return refused
  const description = set.description === undefined ? pool.description : set.description
  const isSameStrategy = strategy === pool.strategy
  const strategyRevision = isSameStrategy ? pool.strategyRevision : context.revision
  const after = withPool(context, network, { ...pool, description, strategy, strategyRevision })
  if (changesNothing(context, network, after))
    return answer({ type: 'pool', network, figures: poolFigures(node) })
  context.rows.networks.save(after)
  if (isSameStrategy) context.space.replaceNetwork(after)
  else context.space.setPool(node, after, [])
  const images = [imageOf(Network, network), imageOf(Network, after)] as const
  context.record('pool.updated', 'network', network.id, ...images)
  return answer({ type: 'pool', network: after, figures: poolFigures(node) })
}

function poolToDelete(
  context: CommandContext,
  { name, ifRevision }: Command<'pool.delete'>,
): NetworkNode | Refused {
  const found = findPool(context, name)
  if (isFailure(found)) return found
  const { node } = found
  const refused = checkRevision(ifRevision, node.network.revision)
  if (refused !== null) return refused
  const allocations = node.liveClaims - node.liveBlocks
  return allocations > 0 ? refuse({ code: 'pool-in-use', pool: name, allocations }) : node
}

/**
 * Releases the pool's blocks and deletes its network, unless that is also a subnet or region.
 * Networks inside the blocks remain, and become children of the deleted network's parent.
 */
export function deletePool(context: CommandContext, command: Command<'pool.delete'>): Decision {
  const node = poolToDelete(context, command)
  if (isFailure(node)) return node
  if (node.network.subnet !== null || node.network.region !== null)
    return removePoolKeepNetwork(context, node)
  const reservations = heldReservationCount(context, node)
  if (reservations > 0) return networkInUse(context, node.network.id, 0, reservations)
  const cuts =
    checkNoClients(context, node) ??
    checkChildrenMayRise(node) ??
    planGrantCuts(context, { nodes: [node] })
  if (isFailure(cuts)) return cuts
  const holds = holdsLeaving(context, node)
  if (isFailure(holds)) return holds
  const labels = planLabelsAfterDeletion(context, new Set([node]))
  if (isFailure(labels)) return labels
  writeGrantCuts(context, cuts)
  writeKeptLabels(context, labels)
  const { rows, timeMs, revision } = context
  const { id: networkId } = node.network
  const deletion: PendingPoolDeletion = { kind: 'network', networkId, timeMs, revision }
  // One command releases only a limited number of blocks. The background `sweep` releases the rest.
  const blocks = rows.liveBlocks(networkId, CLAIMS_RELEASED_PER_DELETE_MAX)
  for (const block of blocks) endDeletedBlock(context, block, deletion)
  if (blocks.length < node.liveBlocks) deferToSweep(context, deletion)
  dropNetwork(context, node, holds)
  return done()
}

/**
 * Removes the pool but keeps the network. All blocks must end now, as the background `sweep` only handles deleted
 * networks.
 */
function removePoolKeepNetwork(context: CommandContext, node: NetworkNode): Decision {
  const { rows, space, timeMs, revision } = context
  const { network, range } = node
  const { id: networkId } = network
  const limit = CLAIMS_RELEASED_PER_DELETE_MAX + 1
  const claims = rows.claimsIn(networkId, range.first, range.last, limit)
  if (claims.length === limit) {
    return refuse({ code: 'too-many-rows', rows: limit, rowsMax: CLAIMS_RELEASED_PER_DELETE_MAX })
  }
  const deletion: PendingPoolDeletion = { kind: 'network', networkId, timeMs, revision }
  for (const claim of claims.filter(({ kind }) => kind === 'block')) {
    if (claim.status === 'allocated') {
      space.endClaim(node, { ...claim, revision }, false)
      endDeletedBlock(context, claim, deletion)
    } else endHold(context, claim, 'pool-deleted')
  }
  return removePoolFacet(context, node)
}

/** The pool must have no live or held blocks. */
export function removePoolFacet(context: CommandContext, node: NetworkNode): Decision {
  const { rows, space, timeMs, revision } = context
  const { network } = node
  const after = { ...network, pool: null, updatedMs: timeMs, revision }
  rows.networks.save(after)
  context.record(
    'pool.deleted',
    'network',
    network.id,
    imageOf(Network, network),
    imageOf(Network, after),
  )
  space.removePool(node, after)
  return done()
}

export function findPool(context: CommandContext, name: string): PoolNode | Refused {
  const node = context.space.pool(name)
  const pool = node?.network.pool ?? null
  if (node === null || pool === null) {
    return refuse({ code: 'pool-not-found', kind: 'ip', pool: name })
  }
  return { node, pool }
}

/** Existing blocks join the pool and get block ids. */
function addPool(
  context: CommandContext,
  network: Network,
  { name, description, strategy }: Command<'pool.create'>,
): Decision {
  const { rows, space, revision, timeMs: createdMs } = context
  const { id } = network
  const pool = { id: rows.nextId('pool'), name, description, strategy, createdMs }
  const after = withPool(context, network, { ...pool, strategyRevision: revision })
  const node = space.node(id)
  assert(node !== null, `network ${id} was found or made`)
  rows.networks.save(after)
  space.setPool(node, after, context.claimsEndedIn(id))
  context.record('pool.created', 'network', id, imageOf(Network, network), imageOf(Network, after))
  for (const block of rows.liveBlocks(id, COMMAND_ROWS_MAX)) {
    const blockId = rows.nextId('block')
    replaceAllocation(context, 'allocation.updated', block, { ...block, blockId, revision })
  }
  return answer({ type: 'pool', network: after, figures: poolFigures(node) })
}

function withPool(context: CommandContext, network: Network, pool: PoolFacet): Network {
  return { ...network, pool, updatedMs: context.timeMs, revision: context.revision }
}

function checkPoolable({ network, liveBlocks, ranges, range: all }: NetworkNode): Refused | null {
  const [range] = ranges?.overlapping(all, 1) ?? []
  if (range !== undefined) return rangeInTheWay(`the pool ${formatCidr(network)}`, range)
  if (network.pool !== null) {
    const { id: networkId, pool } = network
    const cidr = formatCidr(network)
    return refuse({ code: 'network-has-pool', networkId, cidr, pool: pool.name })
  }
  if (liveBlocks <= COMMAND_ROWS_MAX) return null
  return refuse({ code: 'too-many-rows', rows: liveBlocks, rowsMax: COMMAND_ROWS_MAX })
}

export function checkNameFree(context: CommandContext, name: string): Refused | null {
  const existing = context.space.pool(name)?.network.pool ?? null
  if (existing === null) return null
  return refuse({ code: 'pool-exists', kind: 'ip', pool: name, id: existing.id })
}

function checkStrategy(strategy: PlacementStrategy, family: Family): Refused | null {
  if (!STRATEGIES.includes(strategy)) {
    return invalid('strategy', strategy, because('one-of', { choices: STRATEGIES.join(', ') }))
  }
  if (strategy !== 'sparse' || family === 6) return null
  return invalid('strategy', strategy, 'is for IPv6 only: IPv4 has no room to leave gaps')
}
