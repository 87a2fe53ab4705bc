// Creates and updates subnets. A subnet is a network with a "facet": optional fields such as gateway and VLAN.

import { because, isFailure } from '../../../lib/index.js'
import { changeCustomFields, checkCustomFields } from '../../core/catalogue/custom-values.js'
import { changeTags, readTags, withFormerLabels } from '../../core/catalogue/tags.js'
import { checkHoldHours, checkLine, checkRevision, readAddress } from '../../core/checks.js'
import {
  addressReservedRefusal,
  checkAddressInNetwork,
  isUnheld,
  reservationAt,
  unheldAt,
} from '../../core/claims/address-holders.js'
import { heldBy } from '../../core/claims/holder.js'
import { endKept, isKept } from '../../core/claims/import-reservations.js'
import type { Reservation } from '../../core/claims/reservation.js'
import { giveWayToGateway } from '../../core/claims/reservation-life.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { answer, type Decision, invalid, type Refused, refuse } from '../../core/decision.js'
import type { Network, SubnetFacet } from '../../core/entities.js'
import { resolveVrfCidr, type VrfCidr } from '../../core/vrf-cidr.js'
import { LINK_LOCAL_VERSION, READ_BACK_VERSION } from '../../declarations/command-versions.js'
import { type Address, formatAddress } from '../../space/address/address-text.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import { isLinkLocalGateway } from '../../space/address/link-local.js'
import { isSingleAddress, networkRange, rangeContains } from '../../space/address/range.js'
import { gatewayOf, type NetworkNode } from '../../space/networks/network-node.js'
import { edgesOf } from '../../space/networks/usable-edges.js'
import type { SubnetFacts } from './commands.js'
import { keepFormerGateway } from './former-gateways.js'
import { gatewayTextIn } from './gateway-ends.js'
import { type NetboxChanges, readNetboxChanges } from './netbox-fields.js'
import { type Prepared, written } from './network-effects.js'
import { makeNetwork, type NetworkPlan, planRequestedNetwork, saveNetwork } from './networks.js'
import { VLAN_ID_MAX, withVlan } from './vlan-links.js'

/** In code points. */
const LOCATION_CHARACTERS_MAX = 200

const NO_FACTS: PlainFacts = { vlanId: null, location: null, customFields: {} }

type PlainFacts = Omit<SubnetFacts, 'gateway'>
type Gateway = Address | null

/** `holdHours` and `holder` are used only if the network is new. */
export function createSubnet(
  context: CommandContext,
  command: Command<'subnet.create'>,
  holdHours = 0,
  holder?: string,
): Decision {
  return written(prepareSubnet(context, command, holdHours, holder))
}

/** Makes every check of `subnet.create`, and writes nothing until `write` is called. */
export function prepareSubnet(
  context: CommandContext,
  command: Command<'subnet.create'>,
  holdHours = 0,
  holder?: string,
): Pick<Prepared, 'write'> | Refused {
  const { description, subnet: facts } = command
  const tagList = readTags(command.tags)
  if (isFailure(tagList)) return tagList
  const refused = checkHoldHours(holdHours) ?? checkFacts(context, facts)
  if (refused !== null) return refused
  const facet = readFacet(context, facts, command)
  if (isFailure(facet)) return facet
  // A `VrfCidr` is a CIDR in a VRF.
  const site = resolveVrfCidr(context, command.vrf, command.cidr)
  if (isFailure(site)) return site
  const { subnet, gateway } = facet
  const { exact } = context.space.locate(site.vrfId, site.cidr)
  const netbox = readNetboxChanges(context, exact?.network ?? null, command)
  if (isFailure(netbox)) return netbox
  const common = { description, tags: tagList.tags, subnet, ...netbox }
  const { allUsable = exact?.network.allUsable ?? false } = command
  if (exact !== null) {
    const { network } = exact
    if (network.subnet !== null)
      return refuse({ code: 'subnet-exists', id: network.id, cidr: formatCidr(network) })
    const refusal = checkGateway(context, exact, gateway, allUsable)
    const tags = withFormerLabels(context, network.tags, common.tags)
    return refusal ?? prepareEdit(context, exact, { ...common, tags, allUsable })
  }
  const plan = planSubnet(context, { ...site, cidr: { ...site.cidr, allUsable } }, gateway)
  if (isFailure(plan)) return plan
  const fields = { ...common, holdHours, region: null, ...heldBy(holder) }
  return { write: () => answer({ type: 'network', network: makeNetwork(context, plan, fields) }) }
}

/** The facet of `network.create`; null if it has no values. Required custom fields matter only if it names some. */
export function readOptionalFacet(
  context: CommandContext,
  command: Command<'network.create'>,
): { readonly subnet: SubnetFacet | null; readonly gateway: Gateway } | Refused {
  const { subnet: facts = { ...NO_FACTS, gateway: null } } = command
  const { customFields, ...others } = facts
  const refused = checkFacts(context, Object.keys(customFields).length === 0 ? others : facts)
  const facet = refused ?? readFacet(context, facts, command)
  return isFailure(facet) || !isEmpty(facet.subnet) ? facet : { subnet: null, gateway: null }
}

function readFacet(
  context: CommandContext,
  facts: SubnetFacts,
  link: { readonly vlanClaimId?: number },
): { readonly subnet: SubnetFacet; readonly gateway: Gateway } | Refused {
  const gateway = readGateway(facts.gateway)
  if (isFailure(gateway)) return gateway
  const facet = newFacet(context, facts, gateway.address)
  const subnet = withVlan(context, null, facet, { ...link, vlanId: facts.vlanId })
  return isFailure(subnet) ? subnet : { subnet, gateway: gateway.address }
}

/** Adds the facet if it is missing, with omitted fields empty. */
export function updateSubnet(context: CommandContext, command: Command<'subnet.update'>): Decision {
  const { id, set } = command
  const node = context.space.node(id)
  if (node === null) return refuse({ code: 'network-not-found', id })
  const { network } = node
  const tagList = changeTags(context, network.tags, set.tags)
  if (isFailure(tagList)) return tagList
  const { customFields, ...otherFields } = set
  const { holdHours = network.holdHours, allUsable = network.allUsable } = set
  const refused =
    checkRevision(command.ifRevision, network.revision) ??
    checkHoldHours(holdHours) ??
    checkFacts(context, otherFields)
  if (refused !== null) return refused
  const old = facetOf(context, network)
  const custom =
    customFields === undefined
      ? { fields: old.customFields }
      : changeCustomFields(context, 'subnet', old.customFields, customFields)
  if (isFailure(custom)) return custom
  const gateway =
    set.gateway === undefined
      ? null
      : readGateway(gatewayTextIn(context, set.gateway, { ...network, allUsable }))
  if (isFailure(gateway)) return gateway
  const gatewayRefusal =
    gateway === null ? null : checkGateway(context, node, gateway.address, allUsable)
  if (gatewayRefusal !== null) return gatewayRefusal
  const changed: SubnetFacet = {
    ...old,
    gateway: gateway === null ? old.gateway : (gateway.address?.value ?? null),
    vlanId: set.vlanId === undefined ? old.vlanId : set.vlanId,
    location: set.location === undefined ? old.location : set.location,
    customFields: custom.fields,
  }
  const subnet = withVlan(context, network.subnet, changed, set)
  if (isFailure(subnet)) return subnet
  const description = set.description === undefined ? network.description : set.description
  // Since command version 7, an update does not add an empty facet. Older entries must replay as before.
  const staysWithoutFacet = context.version >= 7 && network.subnet === null && isEmpty(subnet)
  const facet = staysWithoutFacet ? null : subnet
  const edit = { description, tags: tagList.tags, holdHours, subnet: facet, allUsable }
  const netbox = readNetboxChanges(context, network, set)
  return isFailure(netbox) ? netbox : written(prepareEdit(context, node, { ...edit, ...netbox }))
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
  return {
    gateway: gateway?.value ?? null,
    vlanId,
    location,
    customFields,
    createdBy,
    vlanClaimId: null,
  }
}

/** Refuses to switch `allUsable` off while a host, a reservation or the gateway has the first or last address. */
function prepareEdit(
  context: CommandContext,
  node: NetworkNode,
  set: Pick<Network, 'description' | 'tags' | 'subnet' | 'allUsable'> &
    NetboxChanges & {
      readonly holdHours?: number
    },
): Pick<Prepared, 'write'> | Refused {
  const { network } = node
  const edgesInBlocks: bigint[] = []
  const displaced: Reservation[] = []
  for (const edge of set.allUsable === network.allUsable ? [] : edgesOf(node)) {
    const [claim] = context.rows.claimsIn(network.id, edge, edge, 1)
    const isInPoolBlock = network.pool !== null && claim?.kind === 'block'
    if (isInPoolBlock && claim.status === 'allocated') edgesInBlocks.push(edge)
    const reservation = reservationAt(context, node, edge)
    if (reservation !== null && isKept(reservation)) displaced.push(reservation)
    const isUsed =
      (claim !== undefined && !isInPoolBlock) ||
      (reservation !== null && isSingleAddress(reservation) && !isKept(reservation)) ||
      set.subnet?.gateway === edge
    const ip = formatAddress(network.family, edge)
    if (isUsed && !set.allUsable)
      return invalid(
        'all_usable',
        false,
        `must stay on while ${ip} of ${formatCidr(network)} is in use`,
      )
  }
  const write = () => {
    endKept(context, displaced)
    const gateway = gatewayOf({ ...network, subnet: set.subnet })
    const router = gateway === null ? null : unheldAt(context, node, gateway)
    if (router !== null) giveWayToGateway(context, router)
    const saved = saveNetwork(context, network, set, edgesInBlocks)
    keepFormerGateway(context, network, network.id)
    return saved
  }
  return { write }
}

/** Checks that the network can be created with this gateway. Writes nothing. */
export function planSubnet(
  context: CommandContext,
  site: VrfCidr,
  gateway: Gateway,
): NetworkPlan | Refused {
  const { vrfId, cidr } = site
  if (gateway === null || isExternalLinkLocal(context, cidr, gateway))
    return planRequestedNetwork(context, site, null)
  const gatewayRefusal = checkAddressInNetwork(context, { id: 0, vrfId, ...cidr }, gateway)
  if (gatewayRefusal !== null) return gatewayRefusal
  const plan = planRequestedNetwork(context, site, gateway.value)
  if (isFailure(plan)) return plan
  const { value } = gateway
  // `adoption` is what the new network would take over from the space around it.
  const reservation = plan.adoption.reservations.findLast(candidate =>
    rangeContains(networkRange(candidate), { first: value, last: value }),
  )
  if (reservation === undefined) return plan
  if (!isUnheld(reservation)) return addressReservedRefusal(reservation, value)
  const reservations = plan.adoption.reservations.filter(other => other !== reservation)
  return { ...plan, adoption: { ...plan.adoption, reservations }, router: reservation }
}

/** Refuses an address that someone reserved, but not one that is allocated or on hold: the gateway takes over when that ends. */
function checkGateway(
  context: CommandContext,
  node: NetworkNode,
  gateway: Gateway,
  allUsable: boolean,
): Refused | null {
  if (gateway === null || isExternalLinkLocal(context, node.network, gateway)) return null
  const gatewayRefusal = checkAddressInNetwork(context, { ...node.network, allUsable }, gateway)
  if (gatewayRefusal !== null) return gatewayRefusal
  const reservation = reservationAt(context, node, gateway.value)
  if (reservation === null || isUnheld(reservation)) return null
  return addressReservedRefusal(reservation, gateway.value)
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
  const address = readAddress('gateway', text)
  return isFailure(address) ? address : { address }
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
    : invalid('vlan_id', vlanId, because('whole-number-between', { min: 1, max: VLAN_ID_MAX }))
}

/** The network's own, or else an empty one. A user who only edits a network does not become its creator. */
export function facetOf(context: CommandContext, network: Network): SubnetFacet {
  if (network.subnet !== null) return network.subnet
  const facet = newFacet(context, NO_FACTS, null)
  return context.version < READ_BACK_VERSION ? facet : { ...facet, createdBy: null }
}
