// Generators of the commands that decide who has an address.

import {
  type Cidr,
  type CreateAllocationCommand,
  DEFAULT_VRF_ID,
  ENDING_VERSION,
  type Family,
  formatAddress,
  formatCidr,
  gatewayOf,
  lastAddress,
  type Network,
  parseCidr,
  strategies,
} from '../../../src/ledger/index.js'
import {
  customFieldChanges,
  details,
  facts,
  hasNetboxFields,
  holdHours,
  labels,
  netboxFields,
  newerNetworkFields,
  regionFacts,
  reservationDetails,
  subnetFacts,
  tooManyIds,
} from './attributes.js'
import { among } from './choices.js'
import { force, forDhcp } from './dhcp-generators.js'
import { type Draw, FIRST_PAGE, type Generators } from './draw.js'
import { heldPlace, heldShare, holder, shared, withOrigin } from './holder-generators.js'
import { canCarry, carry } from './reshape-stories.js'
import { hostname } from './zone-generators.js'

export const addressGenerators = {
  'vrf.create': draw => ({
    name: draw.rarely('', draw.oneOf('red', 'red', 'blue')),
    description: draw.text(),
    ...draw.some({ details: details(draw) }),
  }),
  'vrf.update': draw => ({
    ...draw.target(draw.reads.vrfs()),
    set: {
      ...draw.some({ name: draw.oneOf('red', 'blue'), description: draw.text() }),
      ...details(draw),
    },
  }),
  'vrf.delete': draw => draw.target(draw.reads.vrfs()),

  'network.create': draw => {
    const parent = draw.network()
    const inParent = { parentId: parent.id, prefixLength: draw.lengthIn(parent) }
    const place = draw.chance(0.75) ? { cidr: draw.cidr() } : inParent
    const subnet = () => subnetFacts(draw, 'cidr' in place ? cidrOrAny(draw, place.cidr) : parent)
    const newer = { ...newerNetworkFields(draw), ...draw.newer(() => ({ subnet: subnet() }), 0.25) }
    const held = holder(draw, 'cidr' in place ? 0.05 : 0.8)
    return {
      vrf: draw.vrf(),
      place,
      ...labels(draw),
      holdHours: holdHours(draw),
      ...newer,
      ...held,
      ...among(draw, parent, place),
    }
  },
  'network.update': draw => ({
    ...draw.target(draw.networks()),
    set: draw.some({ ...labels(draw), holdHours: holdHours(draw) }),
  }),
  'network.delete': draw => ({
    ...draw.target(draw.networks()),
    ...(canCarry(draw) && draw.some({ toParent: true })),
    ...(hasNetboxFields(draw) && draw.some({ keepsAggregate: true }, 0.2)),
  }),
  'network.resize': draw => {
    const network = draw.network()
    return {
      id: network.id,
      ifRevision: draw.ifRevision(),
      cidr: formatCidr(draw.near(network)),
      ...carry(draw),
    }
  },
  'network.split': draw => {
    const { id, prefixLength } = draw.network()
    const addedBits = draw.rarely(0, draw.oneOf(1, 1, 1, 2))
    return {
      id,
      ifRevision: draw.ifRevision(),
      prefixLength: prefixLength + addedBits,
      ...carry(draw),
    }
  },
  'network.merge': draw => {
    const { id } = draw.network()
    const vrfId = draw.reads.network(id)?.vrfId ?? DEFAULT_VRF_ID
    const tree = [...draw.reads.networksInTreeOrder(vrfId)]
    const at = tree.findIndex(network => network.id === id)
    const neighbours = tree.filter((_, index) => index !== at && Math.abs(index - at) <= 2)
    const others = draw.list(1, draw.oneOf(1, 3), () => draw.id(neighbours))
    return { id, ifRevision: draw.ifRevision(), others, ...carry(draw) }
  },
  'network.move': draw => ({ ...draw.target(draw.networks()), vrf: draw.anyVrf(), ...carry(draw) }),
  'subnet.create': draw => {
    const cidr = draw.cidr()
    const subnet = subnetFacts(draw, cidrOrAny(draw, cidr))
    return { vrf: draw.vrf(), cidr, ...labels(draw), subnet, ...newerNetworkFields(draw) }
  },
  'subnet.update': draw => {
    const pool = draw.chance(0.3) ? draw.pick(draw.reads.poolPage(FIRST_PAGE)) : undefined
    const network = pool ?? draw.network()
    const subnet = { ...subnetFacts(draw, network), customFields: customFieldChanges(draw) }
    const set = draw.some(
      { ...subnet, ...labels(draw), holdHours: holdHours(draw) },
      draw.oneOf(0.2, 0.6),
    )
    const newer = { ...draw.newer(() => ({ vlanClaimId: null }), 0.1), ...newerNetworkFields(draw) }
    return {
      id: network.id,
      ifRevision: draw.ifRevision(),
      set: { ...set, ...newer, ...netboxFields(draw) },
    }
  },

  'allocation.create': draw => {
    const network = draw.network()
    const command = {
      ...(newerPlace(draw) ?? { networkId: network.id, place: placeIn(draw, network) }),
      hostname: hostname(draw, draw.text()),
      ...labels(draw),
      ttlMs: draw.ttlMs(),
      ...draw.some({ facts: withOrigin(draw, facts(draw)) }),
      ...holder(draw),
      ...(draw.chance(0.2) && { facts: shared(draw, 1) }),
      ...heldPlace(draw),
      ...forDhcp(draw),
    }
    return { ...command, ...among(draw, network, command.place) }
  },
  'allocation.update': draw => ({
    ...draw.target(draw.liveAllocations()),
    set: {
      ...withOrigin(draw, facts(draw)),
      ...draw.some({ hostname: hostname(draw, draw.text()), ...labels(draw) }),
      ...shared(draw),
    },
    ...forceToReplace(draw),
  }),
  'allocation.renew': draw => ({ ...draw.target(draw.allocations()), ttlMs: draw.ttlMs() }),
  'allocation.release': draw => ({
    ...draw.target(draw.liveAllocations()),
    ...draw.some({ reason: 'done', hold: false }, 0.15),
    ...heldShare(draw),
    ...force(draw, 0.1),
  }),
  'allocation.restore': draw => {
    const ended = draw.allocations().filter(({ status }) => status !== 'allocated')
    const opened = ended.filter(({ id }) => draw.reads.plan.range(id) !== null)
    return {
      ...draw.target(opened.length > 0 && draw.chance(0.3) ? opened : ended),
      ...draw.some({ ttlMs: draw.ttlMs() }),
    }
  },
  'allocation.move': draw => {
    const hosts = draw
      .liveAllocations()
      .filter(({ kind }) => kind === 'address' || draw.chance(0.1))
    const network = draw.network()
    const place = newerPlace(draw)?.place ?? placeIn(draw, network)
    const target = { ...draw.target(hosts), ip: null, vrf: null, networkId: null, rangeId: null }
    const claimed = draw.chance(0.2) ? claimedAddress(draw, network) : null
    if (claimed !== null)
      return { ...target, networkId: network.id, ip: claimed, ...forceToReplace(draw) }
    if ('rangeId' in place) return { ...target, ...place }
    if ('address' in place)
      return { ...target, ip: place.address, vrf: draw.oneOf(place.vrf, null) }
    return { ...target, networkId: network.id, ip: 'ip' in place ? place.ip : null }
  },

  'allocation.relink': draw => ({
    id: draw.id(draw.liveAllocations()),
    fromId: draw.id(draw.allocations()),
  }),

  'allocations.repair': draw => ({
    ids: draw.rarely(
      tooManyIds(),
      draw.list(1, 3, () => draw.id(draw.allocations())),
    ),
  }),

  'pool.create': draw => ({
    name: draw.name(),
    cidr: draw.cidr(),
    description: draw.text(),
    strategy: draw.oneOf(...strategies.names),
  }),
  'pool.update': draw => ({
    name: poolOf(draw).name,
    ifRevision: draw.ifRevision(),
    set: draw.some({ description: draw.text(), strategy: draw.oneOf(...strategies.names) }, 0.7),
  }),
  'pool.delete': draw => ({ name: poolOf(draw).name, ifRevision: draw.ifRevision() }),
  'block.allocate': draw => {
    const { name: pool, network } = poolOf(draw)
    const prefixLength = draw.lengthIn(network)
    const texts = { description: draw.text(), owner: draw.text() }
    return { pool, prefixLength, ...texts, ttlMs: draw.ttlMs(), ...holder(draw) }
  },
  'block.release': draw => {
    const { name: pool, network } = poolOf(draw)
    const block = draw.existing(draw.reads.blockPage(network.id, FIRST_PAGE))
    const cidr = block
      ? formatCidr({ ...block, prefixLength: block.prefixLength ?? 0 })
      : draw.cidr()
    return { pool, cidr, ifRevision: draw.ifRevision() }
  },

  'reservation.create': draw => ({
    ...newReservation(draw),
    vrf: draw.vrf(),
    ip: draw.ip(),
    expiresMs: draw.expiresMs(),
  }),
  'reservation.add': draw => {
    const network = draw.network()
    const ip = draw.ipIn(network)
    const kept = draw.some({ keptBy: 'import 000000000001' }, 0.4)
    const place = { networkId: network.id, ip }
    return { ...newReservation(draw), ...place, expiresMs: draw.expiresMs(), ...kept }
  },
  'reservation.place': draw => ({
    ...newReservation(draw),
    vrf: draw.vrf(),
    cidr: draw.rarely('10.1.1.0/24', draw.cidr()),
    ttlMs: draw.ttlMs(),
  }),
  'reservation.drop': draw => {
    const reservation = draw.existing(draw.reservations())
    if (reservation === undefined) return { networkId: null, ip: draw.ip() }
    return { networkId: draw.oneOf(reservation.networkId, null), ip: draw.ipIn(reservation) }
  },
  'reservation.cancel': draw => ({ ...draw.target(draw.reservations()), reason: draw.text() }),
  'reservation.convert': draw => {
    const target = draw.target(draw.reservations())
    const isRegion = draw.rarely(true, draw.reads.reservation(target.id)?.prefixLength === 24)
    const host = { hostname: hostname(draw, draw.name()), ...labels(draw), facts: facts(draw) }
    return { ...target, to: isRegion ? { region: regionFacts(draw) } : { host } }
  },
  'reservation.dismiss': draw => ({ id: draw.integer(1, 4), ifRevision: draw.ifRevision() }),

  'region.create': draw => ({
    place: draw.oneOf({ cidr: '10.1.0.0/24' }, { cidr: draw.cidr() }, { country: 'US' }),
    region: regionFacts(draw),
  }),
  'region.update': draw => ({
    ...draw.target(draw.regions()),
    set: draw.some({ ...regionFacts(draw), status: draw.oneOf('Active', 'Active', 'Reserved') }),
  }),
  'region.retire': draw => ({
    ...draw.target(draw.regions()),
    cascade: draw.chance(0.7),
    reason: draw.text(),
  }),
  'hosts.create': draw => ({
    regionId: draw.id(draw.regions()),
    hostnames: draw.list(1, 2, () => `host-${draw.integer(1, 9)}`),
    ...labels(draw),
    facts: facts(draw),
  }),
  'host.update': draw => ({
    ...draw.target(draw.liveAllocations()),
    set: {
      ...facts(draw),
      ...draw.some({ hostname: `host-${draw.integer(1, 9)}`, ...labels(draw) }),
    },
  }),

  expire: draw => ({ rowsMax: draw.rowsMax() }),
  sweep: draw => ({ rowsMax: draw.rowsMax() }),
  'row.set-aside': draw => {
    const next = draw.rarely(null, draw.reads.pendingRows().first('expire', draw.nowMs))
    if (next === null) draw.miss()
    return next ?? { kind: 'allocation', id: draw.integer(1, 9), revision: 1 }
  },
  prune: draw => ({
    changesBeforeMs: draw.oneOf(0, draw.beforeMs()),
    changesMax: draw.oneOf(null, 5, 30),
    idempotencyBeforeMs: draw.beforeMs(),
    idempotencyMax: draw.oneOf(null, 1),
    rowsMax: draw.rowsMax(),
    ...draw.some(
      { past: { fromRevision: 0, fromId: 0, beforeRevision: draw.reads.oldestRevision() } },
      0.8,
    ),
  }),
} satisfies Partial<Generators>

function placeIn(draw: Draw, network: Cidr): CreateAllocationCommand['place'] {
  const first = draw.valueIn(network)
  const last = draw.valueIn(network)
  const [low, high] = first < last ? [first, last] : [last, first]
  const text = (value: bigint) => formatAddress(network.family, value)
  const block = { prefixLength: draw.lengthIn(network) }
  const range = { first: text(low), last: text(high - low > 4n ? low + 2n : high) }
  return draw.oneOf(
    { count: 1 },
    { count: draw.integer(0, 4) },
    { ip: text(first) },
    range,
    block,
    block,
  )
}

/** In a range, in whichever network has the address or in none, or at an address that is not simply free. */
function newerPlace(draw: Draw): Pick<CreateAllocationCommand, 'networkId' | 'place'> | null {
  if (!draw.hasModel() || draw.chance(0.6)) return null
  const inVrf = (family: Family, value: bigint, vrf = draw.vrf()) => {
    const address = draw.rarely('10.1.0', formatAddress(family, value))
    return { networkId: 0, place: { vrf, address, outside: draw.chance(0.9) } }
  }
  const kind = draw.oneOf('range', 'range', 'gateway', 'edge', 'reserved', 'any')
  if (kind === 'range' && draw.ranges().length > 0)
    return { networkId: 0, place: { rangeId: draw.id(draw.ranges()) } }
  const reservation = kind === 'reserved' ? draw.pick(draw.reservations()) : undefined
  if (reservation !== undefined)
    return inVrf(reservation.family, reservation.first, draw.reads.vrf(reservation.vrfId)?.name)
  const isWanted = (network: Network) =>
    kind === 'edge' ? network.allUsable : kind === 'gateway' && gatewayOf(network) !== null
  const network = draw.pick(draw.networks().filter(isWanted))
  if (network === undefined) {
    const { family, value } = draw.anywhere()
    return inVrf(family, value)
  }
  const value =
    kind === 'edge' ? draw.oneOf(network.first, lastAddress(network)) : gatewayOf(network)
  return { networkId: network.id, place: { ip: formatAddress(network.family, value ?? 0n) } }
}

function cidrOrAny(draw: Draw, text: string): Cidr {
  const parsed = parseCidr(text)
  return 'reason' in parsed ? draw.network() : parsed
}

function poolOf(draw: Draw) {
  const network = draw.existing(draw.reads.poolPage(FIRST_PAGE))
  return { name: network?.pool?.name ?? draw.name(), network: network ?? draw.network() }
}

function newReservation(draw: Draw) {
  const details = draw.newer(() => ({ details: reservationDetails(draw) }), 0.5)
  return { uid: draw.uid(), reason: draw.text(), ...details }
}

function forceToReplace(draw: Draw): { force?: true } {
  return (draw.reads.cluster()?.commandVersion ?? 1) >= ENDING_VERSION ? force(draw, 0.3) : {}
}

/** The network's gateway or one of its reserved addresses; null if it has neither. */
function claimedAddress(draw: Draw, { id }: { readonly id: number }): string | null {
  const network = draw.reads.network(id)
  const reserved = draw
    .reservations()
    .filter(one => one.networkId === id && one.status === 'active')
  const value = draw.oneOf(network?.subnet?.gateway ?? null, ...reserved.map(({ first }) => first))
  return network === null || value === null ? null : formatAddress(network.family, value)
}
