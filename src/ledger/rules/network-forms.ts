// Works out the target networks for a resize, split, merge or move.

import { formatCidr, parseCidr } from '../address/cidr-text.js'
import { addressBits } from '../address/family.js'
import { type Cidr, networkRange, rangeContains } from '../address/range.js'
import { gatewayOf, type NetworkNode } from '../address-space/network-node.js'
import { surroundingsOf } from '../address-space/tree-queries.js'
import type { Command } from '../commands.js'
import type { Network } from '../entities.js'
import { SPLIT_PARTS_MAX } from '../networks/commands.js'
import { checkPrefixLength, checkRevision } from './checks.js'
import type { CommandContext } from './command-context.js'
import { answer, type Decision, invalid, refuse } from './decision.js'
import { networkInTheWay, refit } from './refit.js'

export function resizeNetwork(
  context: CommandContext,
  command: Command<'network.resize'>,
): Decision {
  const node = find(context, command)
  if ('ok' in node) return node
  const { network } = node
  const cidr = parseCidr(command.cidr)
  if ('reason' in cidr) return invalid('cidr', command.cidr, cidr.reason)
  if (cidr.family !== network.family || !(contains(cidr, network) || contains(network, cidr)))
    return invalid('cidr', command.cidr, `must contain ${formatCidr(network)}, or lie in it`)
  if (cidr.prefixLength === network.prefixLength) return answer({ type: 'network', network })
  return one(refit(context, [node], [{ ...network, ...cidr }]))
}

export function splitNetwork(context: CommandContext, command: Command<'network.split'>): Decision {
  const node = find(context, command)
  if ('ok' in node) return node
  const { network } = node
  const { family, first, prefixLength, subnet } = network
  const refused = checkPrefixLength(command.prefixLength, addressBits(family))
  if (refused !== null) return refused
  const bits = command.prefixLength - prefixLength
  if (bits < 1 || 2 ** bits > SPLIT_PARTS_MAX)
    return invalid(
      'prefix_length',
      command.prefixLength,
      `must make 2 to ${SPLIT_PARTS_MAX} parts of a /${prefixLength}`,
    )
  const size = 1n << BigInt(addressBits(family) - command.prefixLength)
  // Every part keeps a link-local gateway.
  const gateway = gatewayOf(network)
  const targets = Array.from({ length: 2 ** bits }, (_, at) => {
    const cidr = { family, first: first + BigInt(at) * size, prefixLength: command.prefixLength }
    const hasGateway = gateway === null || isIn(cidr, gateway)
    const facet = subnet && { ...subnet, gateway: hasGateway ? subnet.gateway : null }
    return { ...network, ...cidr, subnet: facet, id: at === 0 ? network.id : 0 }
  })
  const networks = refit(context, [node], targets)
  if ('ok' in networks) return networks
  const results = networks.map(made => ({ type: 'network', network: made }) as const)
  return answer({ type: 'transaction', results })
}

export function mergeNetworks(
  context: CommandContext,
  command: Command<'network.merge'>,
): Decision {
  const node = find(context, command)
  if ('ok' in node) return node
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
  const cidr = nodes.reduce<Cidr>((around, { network }) => common(around, network), network)
  const gateways = nodes.flatMap(one => gatewayOf(one.network) ?? [])
  const { subnet } = network
  const noted = nodes.flatMap(one => one.network.subnet?.gateway ?? [])
  const gateway = subnet?.gateway ?? gateways[0] ?? noted[0] ?? null
  const facet =
    subnet ??
    nodes.find(one => (one.network.subnet?.gateway ?? null) === gateway)?.network.subnet ??
    null
  const merged = { ...network, ...cidr, subnet: facet && { ...facet, gateway } }
  return one(refit(context, inTreeOrder(nodes), [merged]))
}

export function moveNetwork(context: CommandContext, command: Command<'network.move'>): Decision {
  const node = find(context, command)
  if ('ok' in node) return node
  const { network } = node
  const vrf = context.vrfs.named(command.vrf)
  if (vrf === null) return refuse({ code: 'vrf-not-found', vrf: command.vrf })
  if (vrf.id === network.vrfId) return answer({ type: 'network', network })
  const { exact, inside } = surroundingsOf(context.space, vrf.id, network, 1)
  const there = exact ?? inside[0]
  if (there !== undefined) return networkInTheWay(network, there)
  const tree = treeOf(node)
  const targets = tree.map(one => ({ ...one.network, vrfId: vrf.id }))
  return one(refit(context, tree, targets))
}

/** Returns the first network as the result, or passes on a refusal. */
function one(networks: readonly Network[] | Decision): Decision {
  if ('ok' in networks) return networks
  return answer({ type: 'network', network: networks[0] as Network })
}

function find(
  { space }: CommandContext,
  { id, ifRevision }: { readonly id: number; readonly ifRevision: number | null },
): NetworkNode | Decision {
  const node = space.node(id)
  if (node === null) return refuse({ code: 'network-not-found', id })
  return checkRevision(ifRevision, node.network.revision) ?? node
}

/** Largest first. */
function inTreeOrder(nodes: readonly NetworkNode[]): NetworkNode[] {
  return [...nodes].sort((a, b) => a.network.prefixLength - b.network.prefixLength)
}

function treeOf(node: NetworkNode): NetworkNode[] {
  return inTreeOrder([node, ...node.children.flatMap(treeOf)])
}

/** The smallest CIDR that contains both. */
function common(one: Cidr, other: Cidr): Cidr {
  const { family } = one
  let prefixLength = Math.min(one.prefixLength, other.prefixLength)
  const firstOf = ({ first }: Cidr) => {
    const bits = BigInt(addressBits(family) - prefixLength)
    return (first >> bits) << bits
  }
  while (firstOf(one) !== firstOf(other)) prefixLength--
  return { family, first: firstOf(one), prefixLength }
}

function contains(outer: Cidr, inner: Cidr): boolean {
  return rangeContains(networkRange(outer), networkRange(inner))
}

function isIn(cidr: Cidr, address: bigint): boolean {
  return rangeContains(networkRange(cidr), { first: address, last: address })
}
