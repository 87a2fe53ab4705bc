// Resizes, splits, merges or moves a network: works out the resulting networks, which `prepareReshaping` then checks.

import { isFailure } from '../../../lib/index.js'
import { checkPrefixLength, checkRevision } from '../../core/checks.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { answer, type Decision, invalid, type Refused, refuse } from '../../core/decision.js'
import type { Network } from '../../core/entities.js'
import { formatCidr, parseCidr } from '../../space/address/cidr-text.js'
import { addressBits } from '../../space/address/family.js'
import { type Cidr, cidrContains, networkRange, rangeContains } from '../../space/address/range.js'
import { gatewayOf, type NetworkNode } from '../../space/networks/network-node.js'
import { relatedNetworksOf } from '../../space/networks/tree-queries.js'
import type { CarryRequest } from './carry/zones-and-grants.js'
import { withMergedFields } from './merged-fields.js'
import { effectsOf, type Prepared, written } from './network-effects.js'
import { isResizablePool, preparePoolResize } from './pool-resizing.js'
import { SPLIT_PARTS_MAX } from './reshape-commands.js'
import { overlappingNetworkRefusal } from './reshape-contents.js'
import { keepingRequests, mergedHolders } from './reshape-holders.js'
import { prepareReshaping } from './reshape-networks.js'

export function resizeNetwork(
  context: CommandContext,
  command: Command<'network.resize'>,
): Decision {
  return written(prepareResize(context, command))
}

export function splitNetwork(context: CommandContext, command: Command<'network.split'>): Decision {
  return written(prepareSplit(context, command))
}

export function mergeNetworks(
  context: CommandContext,
  command: Command<'network.merge'>,
): Decision {
  return written(prepareMerge(context, command))
}

export function moveNetwork(context: CommandContext, command: Command<'network.move'>): Decision {
  return written(prepareMove(context, command))
}

export function prepareResize(
  context: CommandContext,
  command: Command<'network.resize'>,
): Prepared | Refused {
  const node = findNetwork(context, command)
  if (isFailure(node)) return node
  const { network } = node
  const cidr = parseCidr(command.cidr)
  if (isFailure(cidr)) return invalid('cidr', command.cidr, cidr.reason)
  if (!cidrContains(cidr, network) && !cidrContains(network, cidr))
    return invalid('cidr', command.cidr, `must contain ${formatCidr(network)}, or lie in it`)
  if (cidr.prefixLength === network.prefixLength) return unchanged(context, network)
  const target = { ...network, ...cidr }
  const prepareWith = (request: CarryRequest): Prepared | Refused =>
    prepare(context, [node], [target], request, firstNetworkResult)
  return isResizablePool(context, network)
    ? preparePoolResize(context, node, target, command, prepareWith)
    : prepareWith(command)
}

export function prepareSplit(
  context: CommandContext,
  command: Command<'network.split'>,
): Prepared | Refused {
  const node = findNetwork(context, command)
  if (isFailure(node)) return node
  const { network } = node
  const { family, first, prefixLength, subnet } = network
  const refused = checkPrefixLength(command.prefixLength, addressBits(family))
  if (refused !== null) return refused
  const addedBits = command.prefixLength - prefixLength
  if (addedBits < 1 || 2 ** addedBits > SPLIT_PARTS_MAX)
    return invalid(
      'prefix_length',
      command.prefixLength,
      `must make 2 to ${SPLIT_PARTS_MAX} parts of a /${prefixLength}`,
    )
  const size = 1n << BigInt(addressBits(family) - command.prefixLength)
  // Only the part that contains the gateway keeps it. All parts keep a link-local one, for which `gatewayOf` is null.
  const gateway = gatewayOf(network)
  const { holders: _, ...unheld } = network
  const targets = Array.from({ length: 2 ** addedBits }, (_, index) => {
    const cidr = { family, first: first + BigInt(index) * size, prefixLength: command.prefixLength }
    const hasGateway = gateway === null || containsAddress(cidr, gateway)
    const facet = subnet && { ...subnet, gateway: hasGateway ? subnet.gateway : null }
    // The first part keeps the network's id and holder; 0 marks a new network.
    return { ...(index === 0 ? network : { ...unheld, id: 0 }), ...cidr, subnet: facet }
  })
  return prepare(context, [node], targets, command, networks => {
    const results = networks.map(part => ({ type: 'network', network: part }) as const)
    return answer({ type: 'transaction', results })
  })
}

export function prepareMerge(
  context: CommandContext,
  command: Command<'network.merge'>,
): Prepared | Refused {
  const node = findNetwork(context, command)
  if (isFailure(node)) return node
  const nodes = [node]
  for (const id of new Set(command.others)) {
    const other = context.space.node(id)
    if (other === null) return refuse({ code: 'network-not-found', id })
    const { vrfId, family } = other.network
    if (vrfId !== node.network.vrfId || family !== node.network.family)
      return invalid(
        'with',
        formatCidr(other.network),
        'lies in another VRF, or is of another family',
      )
    if (other !== node) nodes.push(other)
  }
  if (nodes.length < 2) return invalid('with', '', 'must name another network')
  const { network } = node
  const cidr = nodes.reduce<Cidr>(
    (supernet, { network }) => commonSupernet(supernet, network),
    network,
  )
  const gateways = nodes.flatMap(source => gatewayOf(source.network) ?? [])
  // The merged network keeps its own gateway and subnet attributes; failing that, it takes another network's.
  const { subnet } = network
  const configuredGateways = nodes.flatMap(source => source.network.subnet?.gateway ?? [])
  const gateway = subnet?.gateway ?? gateways[0] ?? configuredGateways[0] ?? null
  const facet =
    subnet ??
    nodes.find(source => (source.network.subnet?.gateway ?? null) === gateway)?.network.subnet ??
    null
  const holders = mergedHolders(context, nodes)
  if (isFailure(holders)) return holders
  const grown = { ...network, ...cidr, ...holders, subnet: facet && { ...facet, gateway } }
  const merged = withMergedFields(context, grown, nodes)
  if (isFailure(merged)) return merged
  return prepare(context, inTreeOrder(nodes), [merged], command, firstNetworkResult)
}

export function prepareMove(
  context: CommandContext,
  command: Command<'network.move'>,
): Prepared | Refused {
  const node = findNetwork(context, command)
  if (isFailure(node)) return node
  const { network } = node
  const vrf = context.vrfs.named(command.vrf)
  if (vrf === null) return refuse({ code: 'vrf-not-found', vrf: command.vrf })
  if (vrf.id === network.vrfId) return unchanged(context, network)
  // In the target VRF: a network with the same CIDR, and at most one network inside it. Either blocks the move.
  const { exact, inside } = relatedNetworksOf(context.space, vrf.id, network, 1)
  const obstacle = exact ?? inside[0]
  if (obstacle !== undefined) return overlappingNetworkRefusal(network, obstacle)
  const tree = subtreeOf(node)
  const targets = tree.map(source => ({ ...source.network, vrfId: vrf.id }))
  return prepare(context, tree, targets, command, firstNetworkResult)
}

function prepare(
  ...[context, sources, targets, asked, answerWith]: Parameters<typeof prepareReshaping>
): Prepared | Refused {
  const finish = keepingRequests(context, sources, answerWith)
  return prepareReshaping(context, sources, targets, asked, finish)
}

function firstNetworkResult(networks: readonly Network[]): Decision {
  return answer({ type: 'network', network: networks[0] as Network })
}

function unchanged(context: CommandContext, network: Network): Prepared {
  return { effects: () => effectsOf(context, [], []), write: () => firstNetworkResult([network]) }
}

function findNetwork(
  { space }: CommandContext,
  { id, ifRevision }: { readonly id: number; readonly ifRevision: number | null },
): NetworkNode | Refused {
  const node = space.node(id)
  if (node === null) return refuse({ code: 'network-not-found', id })
  return checkRevision(ifRevision, node.network.revision) ?? node
}

/** Largest network first, so parents come before their children. */
function inTreeOrder(nodes: readonly NetworkNode[]): NetworkNode[] {
  return [...nodes].sort((a, b) => a.network.prefixLength - b.network.prefixLength)
}

export function subtreeOf(node: NetworkNode): NetworkNode[] {
  return inTreeOrder([node, ...node.children.flatMap(subtreeOf)])
}

/** The smallest CIDR that contains both. */
export function commonSupernet(a: Cidr, b: Cidr): Cidr {
  const { family } = a
  let prefixLength = Math.min(a.prefixLength, b.prefixLength)
  const maskedStart = ({ first }: Cidr) => {
    const bits = BigInt(addressBits(family) - prefixLength)
    return (first >> bits) << bits
  }
  while (maskedStart(a) !== maskedStart(b)) prefixLength--
  return { family, first: maskedStart(a), prefixLength }
}

function containsAddress(cidr: Cidr, address: bigint): boolean {
  return rangeContains(networkRange(cidr), { first: address, last: address })
}
