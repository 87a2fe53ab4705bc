// Deletes a network that is empty, or gives what it has to the network around it.

import { aggregateMarker, isFailure, withLabelRemovals } from '../../../lib/index.js'
import { placeOfNetwork } from '../../core/access/places.js'
import { sees } from '../../core/access/touch.js'
import { aggregateOf, aggregateText, isAggregate } from '../../core/catalogue/aggregate-fields.js'
import { keptIn } from '../../core/claims/import-reservations.js'
import { freeReserved, moveReservation } from '../../core/claims/reservation-life.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { type Decision, done, invalid, type Refused, refuse } from '../../core/decision.js'
import type { Refusal } from '../../core/outcomes.js'
import { CARRY_VERSION, FORMER_GATEWAY_VERSION } from '../../declarations/command-versions.js'
import { formatAddress } from '../../space/address/address-text.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import { networkRange, rangeContains, usableRange } from '../../space/address/range.js'
import { gatewayOf, type NetworkNode } from '../../space/networks/network-node.js'
import { planLabelsAfterDeletion } from './kept-labels.js'
import { type Prepared, written } from './network-effects.js'
import {
  enclosingBlockStateOf,
  prepareEmptyDeletion,
  saveNetwork,
  writeKeptLabels,
} from './networks.js'
import { prepareReshaping } from './reshape-networks.js'
import { facetOf, updateSubnet } from './subnets.js'

const AVOIDED_BY_HAND_OVER: ReadonlySet<Refusal['code']> = new Set([
  'network-in-use',
  'lease-in-the-way',
  'hold-would-end',
])

export function deleteOrHandOver(
  context: CommandContext,
  command: Command<'network.delete'>,
): Decision {
  return written(prepareDeletion(context, command))
}

export function prepareDeletion(
  context: CommandContext,
  command: Command<'network.delete'>,
): Prepared | Refused {
  const prepared = prepareEmptyDeletion(context, command)
  const node = context.space.node(command.id)
  if (node === null || context.version < CARRY_VERSION) return prepared
  if (command.keepsAggregate && isAggregate(node.network))
    return isFailure(prepared)
      ? prepared
      : { ...prepared, write: () => deletePrefix(context, node) }
  const parent = seenParentOf(context, node)
  if (!isFailure(prepared)) {
    // Its gateway and all its reservations could end with it. They go to the parent instead if they can.
    const hasGateway = context.version >= FORMER_GATEWAY_VERSION && gatewayOf(node.network) !== null
    const hasSomethingToPass = hasGateway || node.reservations > 0
    if (!command.toParent || parent === null || !hasSomethingToPass) return prepared
    const handOver = prepareHandOver(context, node, parent)
    if (!isFailure(handOver)) return handOver
    return { ...prepared, write: () => passKeptOn(context, node, parent, prepared) }
  }
  const { refusal } = prepared
  if (!AVOIDED_BY_HAND_OVER.has(refusal.code)) return prepared
  if (command.toParent)
    return parent === null
      ? invalid('to_parent', true, `needs a network around ${formatCidr(node.network)}`)
      : prepareHandOver(context, node, parent)
  const { pool, region } = node.network
  if (refusal.code !== 'network-in-use' || parent?.network.pool !== null || (pool ?? region))
    return prepared
  return refuse({ ...refusal, parent: formatCidr(parent.network) })
}

/** Leaves a network that has only its aggregate. */
function deletePrefix(context: CommandContext, node: NetworkNode): Decision {
  const { network } = node
  const labels = planLabelsAfterDeletion(context, new Set([node]))
  if (isFailure(labels)) return labels
  const rir = network.tags.filter(tag => tag.startsWith('rir='))
  const cleared = Object.keys(network.subnet?.customFields ?? {}).map(name => [name, null])
  const set = {
    description: null,
    tags: withLabelRemovals(network.tags, rir),
    gateway: null,
    vlanId: null,
    location: null,
    customFields: { ...Object.fromEntries(cleared), ...aggregateMarker },
    scopeSite: null,
    aggregate: aggregateText(aggregateOf(network)),
  }
  const decision = updateSubnet(context, {
    type: 'subnet.update',
    id: network.id,
    ifRevision: null,
    set,
  })
  if (decision.ok) writeKeptLabels(context, labels)
  return decision
}

export function seenParentOf(context: CommandContext, { parent }: NetworkNode): NetworkNode | null {
  return parent !== null && sees(context, placeOfNetwork(parent.network)) ? parent : null
}

/** The gateway goes along, or the router's address would be the next free one. */
function prepareHandOver(
  context: CommandContext,
  node: NetworkNode,
  parent: NetworkNode,
): Prepared | Refused {
  const { network } = parent
  const gateway = (network.subnet?.gateway ?? null) === null ? gatewayOf(node.network) : null
  const subnet = gateway === null ? network.subnet : { ...facetOf(context, network), gateway }
  const prepared = prepareReshaping(context, [parent, node], [{ ...network, subnet }], null, done)
  if (gateway !== null && !isFailure(prepared)) {
    const ip = formatAddress(network.family, gateway)
    context.warn({ code: 'gateway-goes-to-parent', cidr: formatCidr(network), ip })
  }
  return prepared
}

/** Deletes the network as an empty one, and gives the parent those of its kept addresses that are free there. */
function passKeptOn(
  context: CommandContext,
  node: NetworkNode,
  parent: NetworkNode,
  deletion: Prepared,
): Decision {
  const isInBlock = enclosingBlockStateOf(context, node) !== 'none'
  const usable = usableRange(parent.network)
  const going = keptIn(context, node, node.range).filter(
    one => !isInBlock && rangeContains(usable, networkRange(one)),
  )
  for (const one of going) {
    freeReserved(context, one)
    moveReservation(context, one, parent.network.id)
  }
  const decision = deletion.write()
  for (const one of going) context.space.reserve(parent, networkRange(one))
  return decision
}

/**
 * Deletes the network and gives its contents to the parent, whose own fields stay as they are. The caller must roll
 * back after a refusal, because the network's gateway has been removed by then.
 */
export function handOverWithoutGateway(
  context: CommandContext,
  node: NetworkNode,
  parent: NetworkNode,
): Refused | null {
  const { network } = node
  if (network.subnet !== null)
    saveNetwork(context, network, { subnet: { ...network.subnet, gateway: null } })
  const decision = written(prepareReshaping(context, [parent, node], [parent.network], null, done))
  return decision.ok ? null : decision
}
