// Tools such as Terraform update a resource by sending the body that created it. That body places the resource in terms
// that GET does not return, such as a network's CIDR. An update may repeat these fields if they still describe the resource.
import {
  addressBits,
  type Cidr,
  formatCidr,
  NETWORKS_EXAMINED_MAX,
  type Network,
  parseCidr,
  type Reservation,
} from '../../ledger/index.js'
import { isFailure } from '../../lib/index.js'
import type { Call } from '../call.js'
import type { Route } from '../route.js'
import { parseId, requireId } from './ids.js'

type Json = { readonly [field: string]: unknown }
type Place = {
  readonly call: Call
  /** The resource as GET returns it. */
  readonly resource: Json
  /** The resource's network, or the resource itself if it is a network. A reservation may have none. */
  readonly network: Network | null
}
type Matcher = (sent: unknown, place: Place) => boolean
export type PlacementFields = ReadonlyMap<string, Matcher>

const FIELDS_OF_NETWORK: PlacementFields = new Map<string, Matcher>([
  ['cidr', isOwnCidr],
  ['parent', isAncestor],
  ['parents', anyItem(isAncestor)],
  ['prefix_length', (sent, { network }) => sent === network?.prefixLength],
])

const FIELDS_INSIDE_NETWORK: PlacementFields = new Map<string, Matcher>([
  ['network_id', isOwnNetwork],
  ['vrf', isOwnVrf],
])

const FIELDS_OF_ALLOCATION: PlacementFields = new Map<string, Matcher>([
  ...FIELDS_INSIDE_NETWORK,
  ['network_ids', anyItem(isOwnNetwork)],
  ['prefix_length', (sent, { resource }) => sent === cidrOf(resource.allocated_cidr)?.prefixLength],
])

const FIELDS_OF_RESERVATION: PlacementFields = new Map<string, Matcher>([
  ['network_id', isOwnNetwork],
  ['cidr', isReservedCidr],
  ['vrf', isReservationVrf],
])

const FIELDS_BY_PATH: ReadonlyMap<string, PlacementFields> = new Map([
  ['/api/v1/networks/:id', FIELDS_OF_NETWORK],
  ['/api/v1/networks/:id/dhcp', FIELDS_INSIDE_NETWORK],
  ['/api/v1/allocations/:id', FIELDS_OF_ALLOCATION],
  ['/api/v1/ranges/:id', FIELDS_INSIDE_NETWORK],
  ['/api/v1/reservations/:id', FIELDS_OF_RESERVATION],
])

export function placementFieldsOf(route: Route): PlacementFields {
  return FIELDS_BY_PATH.get(route.paths[0]) ?? new Map()
}

/**
 * A CIDR is compared with the resource's own network instead of being looked up, so it is never ambiguous between VRFs.
 * @returns the placement fields of the body that agree with the resource
 */
export function repeatedPlacement(
  call: Call,
  fields: PlacementFields | undefined,
  body: Json,
  resource: Json,
): string[] {
  const sentFields = [...(fields ?? [])].filter(([name]) => Object.hasOwn(body, name))
  if (sentFields.length === 0) return []
  const network = networkById(call, resource.network_id ?? resource.id)
  return sentFields
    .filter(([name, matches]) => matches(body[name], { call, resource, network }))
    .map(([name]) => name)
}

function anyItem(matches: Matcher): Matcher {
  return (sent, place) =>
    Array.isArray(sent) &&
    sent.length <= NETWORKS_EXAMINED_MAX &&
    sent.some(item => matches(item, place))
}

function isOwnCidr(sent: unknown, { network }: Place): boolean {
  return isSameCidr(cidrOf(sent), network)
}

function isOwnNetwork(sent: unknown, place: Place): boolean {
  return sent === place.resource.network_id || isOwnCidr(sent, place)
}

function isOwnVrf(sent: unknown, { call, network }: Place): boolean {
  return isVrfOf(call, sent, network)
}

function isReservationVrf(sent: unknown, place: Place): boolean {
  return isVrfOf(place.call, sent, reservationOf(place))
}

/** A single address may be given without a prefix length. */
function isReservedCidr(sent: unknown, place: Place): boolean {
  if (typeof sent !== 'string') return false
  const cidr = cidrOf(sent) ?? cidrOf(`${sent}/${sent.includes(':') ? 128 : 32}`)
  return isSameCidr(cidr, reservationOf(place))
}

function reservationOf({ call }: Place): Reservation | null {
  return call.view.reads.reservation(requireId('Reservation', call.param('id')))
}

function isVrfOf(call: Call, name: unknown, row: Network | Reservation | null): boolean {
  const vrf = typeof name === 'string' ? call.view.reads.vrfNamed(name) : null
  return vrf !== null && vrf.id === row?.vrfId
}

function isSameCidr(one: Cidr | null, other: Cidr | null): boolean {
  return one !== null && other !== null && formatCidr(one) === formatCidr(other)
}

/** Any enclosing network counts, because another one may have been created between the network and its first parent. */
function isAncestor(sent: unknown, { call, network }: Place): boolean {
  if (network === null) return false
  const named = networkById(call, sent)
  const outer = named?.vrfId === network.vrfId ? named : cidrOf(sent)
  if (outer === null || outer.prefixLength >= network.prefixLength) return false
  const hostBits = BigInt(addressBits(outer.family) - outer.prefixLength)
  return outer.family === network.family && outer.first >> hostBits === network.first >> hostBits
}

function networkById(call: Call, text: unknown): Network | null {
  const id = typeof text === 'string' ? parseId('Network', text) : null
  return id === null ? null : call.view.reads.network(id)
}

function cidrOf(text: unknown): Cidr | null {
  if (typeof text !== 'string') return null
  const cidr = parseCidr(text.trim())
  return isFailure(cidr) ? null : cidr
}
