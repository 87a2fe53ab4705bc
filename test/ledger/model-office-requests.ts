// Random subnet and gateway commands for the model tests. Values are drawn without regard to the state,
// then "aimed": rewritten to refer to entities that exist. `Targets` lists those entities.
import * as fc from 'fast-check'
import {
  addressBits,
  type Command,
  formatAddress,
  formatCidr,
  lastAddress,
  type Network,
  parseAddress,
  parseCidr,
  type Reservation,
  type SubnetFacts,
} from '../../src/ledger/index.js'
import { isKept } from './model-kept.js'
import type { Targets } from './model-requests.js'
import { addressIn, aimedAtReservation } from './model-reservation-requests.js'
import { isLive } from './model-space.js'

type Addresses = fc.Arbitrary<{ readonly text: string }>

const ids = fc.nat(20)
const ifRevisions = fc.constantFrom(null, null, null, null, 0, 1)
const vlanIds = fc.constantFrom(null, null, 1, 1, 4093, 4094)
/** Marker VLAN id: aim the subnet at the half of an existing network that contains its gateway. */
const VLAN_OF_A_HALF = 4094
/** Marker VLAN id: aim the subnet at a single reserved address. */
const VLAN_OF_ONE = 4093
const texts = fc.constantFrom(null, 'text')
const fields = fc.constantFrom({}, { rack: 'A1', units: 2 })

/**
 * Generates `subnet.create` and `subnet.update` commands. A non-null description marks a creation that is later aimed
 * at an existing network, to turn that network into a subnet.
 * @param networks `network.create` commands, from which the CIDRs are taken
 */
export function subnetCommands(
  networks: fc.Arbitrary<Command>,
  addresses: Addresses,
): fc.Arbitrary<Command> {
  const gateways = fc.option(
    addresses.map(({ text }) => text),
    { freq: 3 },
  )
  const creations = fc
    .record({
      at: networks,
      gateway: gateways,
      vlanId: vlanIds,
      location: texts,
      customFields: fields,
      description: texts,
    })
    .map(({ at, description, ...subnet }): Command => {
      const { place } = at as Command<'network.create'>
      const cidr = 'cidr' in place ? place.cidr : '10.0.0.0/26'
      return { type: 'subnet.create', vrf: 'default', cidr, description, tags: [], subnet }
    })
  const sets = fc.record(
    {
      gateway: fc.oneof({ weight: 5, arbitrary: gateways }, fc.constantFrom('first', 'last')),
      vlanId: vlanIds,
      location: texts,
      customFields: fields,
      tags: fc.constant(['a']),
    },
    { requiredKeys: [] },
  )
  const updates = fc
    .record({ id: ids, ifRevision: ifRevisions, set: sets })
    .map((facts): Command => ({ type: 'subnet.update', ...facts }))
  return fc.oneof({ weight: 3, arbitrary: creations }, { weight: 3, arbitrary: updates })
}

/** Aims subnet, pool deletion and reservation commands. An ifRevision of 0 becomes the current revision. */
export function aimedAtOffice<Aimed extends Command>(command: Aimed, targets: Targets): Aimed {
  const { networks } = targets
  switch (command.type) {
    case 'subnet.create':
      return { ...command, ...aimedCreation(command, targets) }
    case 'subnet.update': {
      const network = networks[command.id % Math.max(networks.length, 1)]
      if (network === undefined) return command
      const { gateway } = command.set
      const isAddress = gateway != null && gateway !== 'first' && gateway !== 'last'
      const near = isAddress ? { gateway: atClaim(network, gateway, targets) } : {}
      const ifRevision = command.ifRevision === 0 ? network.revision : command.ifRevision
      const { vlanClaimId: pick } = command.set
      const vlan = pick == null ? {} : { vlanClaimId: targets.numbers.at(-1 - pick)?.id ?? 99 }
      return { ...command, id: network.id, ifRevision, set: { ...command.set, ...near, ...vlan } }
    }
    case 'pool.delete': {
      // Prefers a pool whose network is also a subnet or a region.
      const both = networks.find(
        ({ pool, subnet, region }) => pool !== null && (subnet !== null || region !== null),
      )?.pool
      return both == null ? command : { ...command, name: both.name }
    }
    default:
      return aimedAtReservation(command, targets)
  }
}

/** About half the time, replaces `ip` with a reserved address or the gateway. `ip` modulo 97 is the random number. */
export function atHolder(ip: string, networkId: number, targets: Targets): string {
  const { networks, reservations } = targets
  const active = reservations.filter(one => one.status === 'active' && one.networkId === networkId)
  const network = networks.find(({ id }) => id === networkId)
  const gateway = network?.subnet?.gateway ?? null
  // The addresses that are reserved or the gateway (not those on hold).
  const held = active.map(({ first }) => first)
  if (gateway !== null) held.push(gateway)
  const value = Number((parseAddress(ip)?.value ?? 0n) % 97n)
  const found = held[(value >> 1) % Math.max(held.length, 1)]
  if (network === undefined || found === undefined || value % 2 === 0) return ip
  return formatAddress(network.family, found)
}

/** An address in or next to the network; about half the time an allocated or kept one. */
function atClaim(
  network: Network,
  gateway: string,
  { allocations, reservations }: Targets,
): string {
  const kept = reservations.filter(one => isKept(one) && one.status === 'active')
  const claims = [...allocations.filter(isLive), ...kept].filter(
    one => one.networkId === network.id,
  )
  const value = Number((parseAddress(gateway)?.value ?? 0n) % 97n)
  const claim = claims[value % Math.max(claims.length, 1)]
  if (claim === undefined || value % 2 === 0) return addressIn(network, gateway)
  return formatAddress(claim.family, claim.first)
}

/** The fields to override in a `subnet.create`, so that it meets existing networks, gateways or reservations. */
function aimedCreation(
  command: Extract<Command, { type: 'subnet.create' }>,
  { networks, reservations }: Targets,
) {
  const { description, subnet } = command
  const reserved = reservations.find(({ status }) => status === 'active')
  if (subnet.vlanId === VLAN_OF_ONE && reserved !== undefined) return at(reserved, command)
  // An existing network, picked by using the VLAN id as a random number.
  const there = networks[(subnet.vlanId ?? 0) % Math.max(networks.length, 1)]
  if (subnet.vlanId === VLAN_OF_A_HALF) return aroundGateway(command, networks)
  const cidr = description !== null && there !== undefined ? formatCidr(there) : command.cidr
  const range = parseCidr(cidr)
  if (subnet.gateway === null || 'reason' in range) return { cidr }
  const inside = (address: bigint) => range.first <= address && address <= lastAddress(range)
  // The gateway of an existing subnet, if one lies in the new range.
  const around = networks.find(({ family, subnet: other }) => {
    return family === range.family && other?.gateway != null && inside(other.gateway)
  })?.subnet?.gateway
  const gateway =
    around == null || subnet.vlanId === null
      ? addressIn(range, subnet.gateway)
      : formatAddress(range.family, around)
  return { cidr, subnet: { ...subnet, gateway } }
}

/** A subnet that consists of the reservation's first address alone. */
function at({ family, first }: Reservation, { subnet }: { readonly subnet: SubnetFacts }) {
  const cidr = formatCidr({ family, first, prefixLength: addressBits(family) })
  return { cidr, subnet: { ...subnet, gateway: null } }
}

/** The half of an existing subnet that contains its gateway, with the same gateway. */
function aroundGateway(
  command: Extract<Command, { type: 'subnet.create' }>,
  networks: readonly Network[],
) {
  const whole = networks.find(({ subnet }) => subnet?.gateway != null)
  const gateway = whole?.subnet?.gateway ?? null
  if (whole === undefined || gateway === null) return {}
  const text = formatAddress(whole.family, gateway)
  const prefixLength = Math.min(whole.prefixLength + 1, addressBits(whole.family))
  return { cidr: `${text}/${prefixLength}`, subnet: { ...command.subnet, gateway: text } }
}
