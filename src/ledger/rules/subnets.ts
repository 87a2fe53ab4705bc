// Creates and updates subnets. A subnet is a network with a "facet": optional fields such as gateway and VLAN.

import { isFailure } from '../../lib/index.js'
import { type Address, parseAddress } from '../address/address-text.js'
import { formatCidr } from '../address/cidr-text.js'
import { explainInvalidAddress } from '../address/explain-address.js'
import { isLinkLocalGateway } from '../address/link-local.js'
import { networkRange, rangeContains } from '../address/range.js'
import type { NetworkNode } from '../address-space/network-node.js'
import { LINK_LOCAL_VERSION } from '../command-versions.js'
import type { Command } from '../commands.js'
import { Network, type SubnetFacet } from '../entities.js'
import type { SubnetFacts } from '../network-commands.js'
import { imageOf } from '../records/record.js'
import { addressReservedRefusal, checkAddressInNetwork, reservationAt } from './address-holders.js'
import { checkHoldHours, checkLine, checkRevision } from './checks.js'
import type { CommandContext } from './command-context.js'
import { changeCustomFields, checkCustomFields } from './custom-values.js'
import { answer, type Decision, invalid, type Refused, refuse } from './decision.js'
import {
  makeNetwork,
  type NetworkPlan,
  planNetwork,
  resolveVrfCidr,
  type VrfCidr,
} from './networks.js'
import { changesNothing } from './no-change.js'
import { readTags } from './tags.js'

/** IEEE 802.1Q; 0 and 4095 are reserved. */
const VLAN_ID_MAX = 4094
/** In code points. */
const LOCATION_CHARACTERS_MAX = 200

const NO_FACTS: PlainFacts = { vlanId: null, location: null, customFields: {} }

type PlainFacts = Omit<SubnetFacts, 'gateway'>
type Gateway = Address | null
type CommonFields = Pick<Network, 'description' | 'tags'>

/** @param holdHours used only if the network is new */
export function createSubnet(
  context: CommandContext,
  command: Command<'subnet.create'>,
  holdHours = 0,
): Decision {
  const prepared = prepareSubnet(context, command, holdHours)
  return isFailure(prepared) ? prepared : prepared.write()
}

/** Makes every check of `subnet.create`, and writes nothing until `write` is called. */
export function prepareSubnet(
  context: CommandContext,
  command: Command<'subnet.create'>,
  holdHours = 0,
): { readonly write: () => Decision } | Refused {
  const { description, subnet: facts } = command
  const tagList = readTags(command.tags)
  if (isFailure(tagList)) return tagList
  const refused = checkHoldHours(holdHours) ?? checkFacts(context, facts)
  if (refused !== null) return refused
  const gateway = readGateway(facts.gateway)
  if (isFailure(gateway)) return gateway
  // A `VrfCidr` is a CIDR in a VRF.
  const site = resolveVrfCidr(context, command.vrf, command.cidr)
  if (isFailure(site)) return site
  const common = { description, tags: tagList.tags }
  const subnet = newFacet(context, facts, gateway.address)
  const { exact } = context.space.locate(site.vrfId, site.cidr)
  if (exact !== null) {
    const write = () => saveSubnet(context, exact.network, { ...common, subnet })
    return checkNewFacet(context, exact, gateway.address) ?? { write }
  }
  const plan = planSubnet(context, site, gateway.address)
  if (isFailure(plan)) return plan
  const fields = { ...common, holdHours, subnet, region: null }
  return { write: () => answer({ type: 'network', network: makeNetwork(context, plan, fields) }) }
}

/** Adds the facet if it is missing, with omitted fields empty. */
export function updateSubnet(context: CommandContext, command: Command<'subnet.update'>): Decision {
  const { id, set } = command
  const node = context.space.node(id)
  if (node === null) return refuse({ code: 'network-not-found', id })
  const { network } = node
  const tagList = readTags(set.tags ?? network.tags)
  if (isFailure(tagList)) return tagList
  const { customFields, ...otherFields } = set
  const { holdHours = network.holdHours } = set
  const refused =
    checkRevision(command.ifRevision, network.revision) ??
    checkHoldHours(holdHours) ??
    checkFacts(context, otherFields)
  if (refused !== null) return refused
  const old = network.subnet ?? newFacet(context, NO_FACTS, null)
  const custom =
    customFields === undefined
      ? { fields: old.customFields }
      : changeCustomFields(context, 'subnet', old.customFields, customFields)
  if (isFailure(custom)) return custom
  const gateway = set.gateway === undefined ? null : readGateway(set.gateway)
  if (isFailure(gateway)) return gateway
  const gatewayRefusal = gateway === null ? null : checkGateway(context, node, gateway.address)
  if (gatewayRefusal !== null) return gatewayRefusal
  const subnet: SubnetFacet = {
    ...old,
    gateway: gateway === null ? old.gateway : (gateway.address?.value ?? null),
    vlanId: set.vlanId === undefined ? old.vlanId : set.vlanId,
    location: set.location === undefined ? old.location : set.location,
    customFields: custom.fields,
  }
  const description = set.description === undefined ? network.description : set.description
  // Since command version 7, an update does not add an empty facet. Older entries must replay as before.
  const staysWithoutFacet = context.version >= 7 && network.subnet === null && isEmpty(subnet)
  const facet = staysWithoutFacet ? null : subnet
  return saveSubnet(context, network, { description, tags: tagList.tags, holdHours, subnet: facet })
}

function isEmpty({ gateway, vlanId, location, customFields }: SubnetFacet): boolean {
  return (
    [gateway, vlanId, location].every(fact => fact === null) &&
    Object.keys(customFields).length === 0
  )
}

function newFacet(
  { origin }: CommandContext,
  { vlanId, location, customFields }: PlainFacts,
  gateway: Gateway,
): SubnetFacet {
  const createdBy = origin.userId ?? null
  return { gateway: gateway?.value ?? null, vlanId, location, customFields, createdBy }
}

/** Checks that an existing network can get the subnet facet. */
function checkNewFacet(
  context: CommandContext,
  node: NetworkNode,
  gateway: Gateway,
): Refused | null {
  const { network } = node
  if (network.subnet !== null) {
    return refuse({ code: 'subnet-exists', id: network.id, cidr: formatCidr(network) })
  }
  return checkGateway(context, node, gateway)
}

function saveSubnet(
  context: CommandContext,
  before: Network,
  facts: CommonFields & { readonly subnet: SubnetFacet | null; readonly holdHours?: number },
): Decision {
  const { timeMs: updatedMs, revision } = context
  const network = { ...before, ...facts, updatedMs, revision }
  if (changesNothing(context, before, network)) return answer({ type: 'network', network: before })
  context.rows.networks.save(network)
  context.space.replaceNetwork(network)
  const images = [imageOf(Network, before), imageOf(Network, network)] as const
  context.record('network.updated', 'network', network.id, ...images)
  return answer({ type: 'network', network })
}

/** Checks that the network can be created with this gateway. Writes nothing. */
function planSubnet(
  context: CommandContext,
  site: VrfCidr,
  gateway: Gateway,
): NetworkPlan | Refused {
  const { vrfId, cidr } = site
  if (gateway === null || isExternalLinkLocal(context, cidr, gateway))
    return planNetwork(context, site, null)
  const gatewayRefusal = checkAddressInNetwork(context, { id: 0, vrfId, ...cidr }, gateway)
  if (gatewayRefusal !== null) return gatewayRefusal
  const plan = planNetwork(context, site, gateway.value)
  if (isFailure(plan)) return plan
  const { value } = gateway
  // `adoption` is what the new network would take over from the space around it.
  const reservation = plan.adoption.reservations.findLast(candidate =>
    rangeContains(networkRange(candidate), { first: value, last: value }),
  )
  return reservation === undefined ? plan : addressReservedRefusal(reservation, value)
}

/** Refuses a reserved address, but not one that is allocated or on hold: the gateway takes over when that ends. */
function checkGateway(
  context: CommandContext,
  node: NetworkNode,
  gateway: Gateway,
): Refused | null {
  if (gateway === null || isExternalLinkLocal(context, node.network, gateway)) return null
  const gatewayRefusal = checkAddressInNetwork(context, node.network, gateway)
  if (gatewayRefusal !== null) return gatewayRefusal
  const reservation = reservationAt(context, node, gateway.value)
  return reservation === null ? null : addressReservedRefusal(reservation, gateway.value)
}

/** A link-local gateway outside the network uses none of its addresses, so it needs no checks. */
function isExternalLinkLocal(
  { version }: CommandContext,
  cidr: VrfCidr['cidr'],
  gateway: Address,
): boolean {
  return version >= LINK_LOCAL_VERSION && isLinkLocalGateway(cidr, gateway.value)
}

function readGateway(text: string | null): { readonly address: Gateway } | Refused {
  if (text === null) return { address: null }
  const address = parseAddress(text)
  if (address !== null) return { address }
  return invalid('gateway', text, explainInvalidAddress(text) ?? 'not an address')
}

function checkFacts(
  context: CommandContext,
  { vlanId, location, customFields }: Partial<PlainFacts>,
): Refused | null {
  return (
    checkVlan(vlanId ?? null) ??
    (location == null ? null : checkLine('location', location, LOCATION_CHARACTERS_MAX)) ??
    (customFields === undefined ? null : checkCustomFields(context, 'subnet', customFields))
  )
}

function checkVlan(vlanId: number | null): Refused | null {
  if (vlanId === null) return null
  return Number.isInteger(vlanId) && vlanId >= 1 && vlanId <= VLAN_ID_MAX
    ? null
    : invalid('vlan_id', vlanId, `must be a whole number from 1 to ${VLAN_ID_MAX}`)
}
