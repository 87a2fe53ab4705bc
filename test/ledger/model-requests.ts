// Random commands for the model tests, confined to 64 IPv4 and 16 IPv6 addresses so that they often collide. Values are
// drawn blindly, then "aimed": rewritten to refer to entities that exist.

import * as fc from 'fast-check'
import {
  type Address,
  type Allocation,
  type BulkCommand,
  type Command,
  type CreateAllocationCommand,
  type Family,
  formatAddress,
  type Network,
  type NumberClaim,
  type NumberPool,
  networkSize,
  parseAddress,
  type Range,
  type Reservation,
} from '../../src/ledger/index.js'
import { deleteWithContents, forced } from './deletion-commands.js'
import { choiceCommands } from './model-choice-requests.js'
import { aimedKeeping, keepings } from './model-kept-requests.js'
import { aimedAtOffice, atHolder, subnetCommands } from './model-office-requests.js'
import { aimedAtPool, numberCommands, poolCommands, transactions } from './model-pool-requests.js'
import { aimedAtRange, rangeCommands } from './model-range-requests.js'
import { aimedAtRegion, regionCommands } from './model-region-requests.js'
import { atWaiting, reservationCommands } from './model-reservation-requests.js'
import { aimedAtShape, reshapeCommands } from './model-reshape-requests.js'
import {
  allocate,
  childNetwork,
  deleteNetwork,
  expire,
  HOUR_MS,
  moveHost,
  network,
  release,
  renew,
  restore,
} from './world.js'

/**
 * One step of a random history. `pick` indexes the earlier requests, modulo their count. Ids in commands likewise index
 * the existing networks and allocations (see `aimed`).
 */
export type Step =
  | { readonly do: 'request'; readonly command: Command; readonly key: number | null }
  /** Creates a network at the start of a live block, whose prefix length is the block's plus `longer`. */
  | { readonly do: 'delegate'; readonly pick: number; readonly longer: number }
  /** Resends an identical request. */
  | { readonly do: 'retry'; readonly pick: number }
  /** Resends a command with the same idempotency key, as a new request. */
  | { readonly do: 'replay'; readonly pick: number }
  /** The sender stops waiting for the outcomes of all earlier requests. */
  | { readonly do: 'settle' }
  /** The sending node restarts and begins a new session. */
  | { readonly do: 'start' }
  /** The ledger is reloaded from its rows. */
  | { readonly do: 'reopen' }
  | { readonly do: 'wait'; readonly halfHours: number }

type Place = CreateAllocationCommand['place']

/** The existing entities that commands can be aimed at. */
export type Targets = {
  readonly networks: readonly Network[]
  readonly allocations: readonly Allocation[]
  readonly numberPools: readonly NumberPool[]
  readonly numbers: readonly NumberClaim[]
  readonly reservations: readonly Reservation[]
  readonly ranges: readonly Range[]
}

const BASES = { 4: 0x0a000000n, 6: 0x20010db8n << 96n } as const
/** The prefix length of the whole address range that the tests use. */
const SHORTEST = { 4: 26, 6: 124 } as const
const SIZES = { 4: 64, 6: 16 } as const

const families = fc.constantFrom<Family>(4, 4, 4, 6)
const networkIds = fc.nat(20)
const allocationIds = fc.nat(40)
const holdHours = fc.constantFrom(0, 0, 0, 1)
const ttls = fc.constantFrom(null, null, HOUR_MS / 2, HOUR_MS, 2 * HOUR_MS)
const ifRevisions = fc.oneof(
  { weight: 8, arbitrary: fc.constant(null) },
  { weight: 2, arbitrary: fc.constantFrom(0, 0, 1) },
)

const addresses = families.chain(family =>
  fc.integer({ min: -1, max: SIZES[family] }).map(offset => {
    return { family, text: formatAddress(family, BASES[family] + BigInt(offset)) }
  }),
)
const prefixLengths = families.chain(family =>
  fc.integer({ min: SHORTEST[family] - 1, max: family === 4 ? 32 : 128 }),
)

const networks = fc
  .tuple(addresses, fc.integer({ min: 0, max: 6 }), holdHours)
  .map(([{ family, text }, longer, hours]) => {
    const longest = family === 4 ? 32 : 128
    const prefixLength = Math.min(SHORTEST[family] + longer, longest)
    return network(`${text}/${prefixLength}`, { holdHours: hours })
  })
const childNetworks = fc
  .tuple(networkIds, prefixLengths)
  .map(([parentId, prefixLength]) => childNetwork(parentId, prefixLength))
const networkUpdates = fc.tuple(networkIds, holdHours).map(([id, hours]): Command => {
  return { type: 'network.update', id, ifRevision: null, set: { holdHours: hours } }
})

const places: fc.Arbitrary<Place> = fc.oneof(
  { weight: 4, arbitrary: fc.constant({ count: 1 }) },
  { weight: 2, arbitrary: fc.integer({ min: 2, max: 70 }).map(count => ({ count })) },
  { weight: 2, arbitrary: fc.integer({ min: 2, max: 6 }).map(count => ({ count })) },
  { weight: 4, arbitrary: addresses.map(({ text }) => ({ ip: text })) },
  { weight: 5, arbitrary: prefixLengths.map(prefixLength => ({ prefixLength })) },
  {
    weight: 3,
    arbitrary: fc.tuple(addresses, fc.bigInt(0n, 9n)).map(([{ text }, more]) => {
      const first = parseAddress(text) as Address
      return { first: text, last: formatAddress(first.family, first.value + more) }
    }),
  },
)
const names = fc.constantFrom('a', 'b', 'c')
const holding = fc.oneof(
  { weight: 8, arbitrary: fc.constant({}) },
  { weight: 1, arbitrary: names.map(holder => ({ holder })) },
  { weight: 1, arbitrary: names.map(holder => ({ holder, permanent: true as const })) },
)
const allocations = fc
  .tuple(networkIds, places, ttls, holding)
  .map(([networkId, place, ttlMs, held]) => ({ ...allocate(networkId, place, { ttlMs }), ...held }))
const aboutHolders: fc.Arbitrary<Command> = fc
  .tuple(names, networkIds, fc.constantFrom('10.0.0.2', '10.0.0.2', '10.0.0.3', null), ttls)
  .map(([name, networkId, ip, ttlMs]) =>
    ip === null
      ? { type: 'holder.release', name, networkId: null, pool: null, ip }
      : { ...allocate(networkId, { ip }, { ttlMs }), holder: name, facts: { shared: true } },
  )
const releases = fc
  .tuple(allocationIds, ifRevisions)
  .map(([id, ifRevision]) => release(id, ifRevision))
const restores = fc
  .tuple(allocationIds, ifRevisions, fc.constantFrom(undefined, undefined, null, HOUR_MS))
  .map(([id, ifRevision, ttlMs]) =>
    restore(id, { ifRevision, ...(ttlMs === undefined ? {} : { ttlMs }) }),
  )
const moves = fc
  .tuple(allocationIds, networkIds, addresses, fc.nat(4))
  .map(([id, pick, { text }, how]) =>
    moveHost(id, how === 0 ? { rangeId: pick } : { networkId: pick, ip: how > 2 ? text : null }),
  )
const renewals = fc.tuple(allocationIds, ttls).map(([id, ttlMs]) => renew(id, ttlMs))
const bulks = fc
  .array(fc.oneof<[typeof allocations, typeof releases]>(allocations, releases), {
    minLength: 1,
    maxLength: 5,
  })
  .map((steps): BulkCommand => ({ type: 'bulk', steps }))

const aboutRanges = rangeCommands(networks, addresses, ttls)

const commands: fc.Arbitrary<Command> = fc.oneof(
  { weight: 8, arbitrary: networks },
  { weight: 3, arbitrary: childNetworks },
  { weight: 1, arbitrary: networkUpdates },
  { weight: 2, arbitrary: networkIds.map(id => deleteNetwork(id)) },
  { weight: 6, arbitrary: reshapeCommands },
  { weight: 14, arbitrary: allocations },
  { weight: 6, arbitrary: aboutHolders },
  { weight: 6, arbitrary: releases },
  { weight: 6, arbitrary: restores },
  { weight: 2, arbitrary: renewals },
  { weight: 5, arbitrary: moves },
  { weight: 3, arbitrary: bulks },
  { weight: 3, arbitrary: fc.integer({ min: 1, max: 5 }).map(expire) },
  { weight: 14, arbitrary: poolCommands(networks, ttls) },
  { weight: 8, arbitrary: numberCommands },
  { weight: 7, arbitrary: subnetCommands(networks, addresses) },
  { weight: 12, arbitrary: keepings },
  { weight: 22, arbitrary: reservationCommands(addresses) },
  { weight: 5, arbitrary: regionCommands },
  { weight: 8, arbitrary: aboutRanges },
  {
    weight: 4,
    arbitrary: transactions(
      fc.oneof(networks, networkUpdates, allocations, releases, restores, renewals, aboutRanges),
      childNetworks,
    ),
  },
  { weight: 1, arbitrary: fc.constant<Command>({ type: 'sweep', rowsMax: 5 }) },
)
/** Mostly about regions and what is in them. */
const commandsAboutRegions: fc.Arbitrary<Command> = fc.oneof(
  { weight: 12, arbitrary: commands },
  { weight: 12, arbitrary: regionCommands },
  { weight: 4, arbitrary: reservationCommands(addresses) },
  { weight: 3, arbitrary: allocations },
  { weight: 1, arbitrary: bulks },
)
const blocks = fc
  .tuple(networkIds, fc.constantFrom(3, 3, 4), ttls)
  .map(([networkId, prefixLength, ttlMs]) => allocate(networkId, { prefixLength }, { ttlMs }))
const holds = networkIds.map((id): Command => {
  return { type: 'network.update', id, ifRevision: null, set: { holdHours: 1 } }
})
const fillings = fc.oneof(
  { weight: 6, arbitrary: addresses.map(({ text }) => allocate(0, { ip: text })) },
  { weight: 2, arbitrary: blocks },
  { weight: 6, arbitrary: releases },
  { weight: 1, arbitrary: holds },
)
/** Mostly about the shape of networks, and about what is in them or was. */
const commandsAboutShapes: fc.Arbitrary<Command> = fc.oneof(
  { weight: 8, arbitrary: commands },
  { weight: 16, arbitrary: reshapeCommands },
  { weight: 2, arbitrary: networks },
  { weight: 1, arbitrary: networks.map(command => ({ ...command, vrf: 'red' })) },
  {
    weight: 1,
    arbitrary: fc
      .tuple(networkIds.map(deleteWithContents), fc.boolean())
      .map(([one, isForced]) => (isForced ? forced(one) : one)),
  },
  { weight: 1, arbitrary: networkIds.map(id => deleteNetwork(id)) },
  { weight: 2, arbitrary: networkIds.map(id => ({ ...deleteNetwork(id), toParent: true })) },
  { weight: 1, arbitrary: holds },
  { weight: 6, arbitrary: allocations },
  { weight: 4, arbitrary: blocks },
  { weight: 7, arbitrary: releases },
  { weight: 4, arbitrary: restores },
  { weight: 2, arbitrary: fc.constant(expire()) },
  { weight: 3, arbitrary: subnetCommands(networks, addresses) },
  { weight: 5, arbitrary: reservationCommands(addresses) },
  { weight: 7, arbitrary: keepings },
)
/** Mostly about ranges, addresses outside networks, and networks whose addresses are all usable. */
const commandsAboutRanges: fc.Arbitrary<Command> = fc.oneof(
  { weight: 8, arbitrary: aboutRanges },
  { weight: 4, arbitrary: commands },
  { weight: 4, arbitrary: commandsAboutShapes },
  { weight: 1, arbitrary: regionCommands },
  { weight: 1, arbitrary: keepings },
)
/** Idempotency keys; null for none. */
const keys = fc.oneof(
  { weight: 8, arbitrary: fc.constant(null) },
  { weight: 1, arbitrary: fc.nat(20) },
)

const picks = fc.nat(30)
const stepOf = (command: fc.Arbitrary<Command>): fc.Arbitrary<Step> =>
  fc.oneof(
    {
      weight: 30,
      arbitrary: fc.record({ do: fc.constant('request' as const), command, key: keys }),
    },
    {
      weight: 3,
      arbitrary: fc.record({
        do: fc.constant('delegate' as const),
        pick: picks,
        longer: fc.nat(2),
      }),
    },
    { weight: 2, arbitrary: picks.map(pick => ({ do: 'retry' as const, pick })) },
    { weight: 3, arbitrary: picks.map(pick => ({ do: 'replay' as const, pick })) },
    { weight: 1, arbitrary: fc.constant({ do: 'settle' as const }) },
    { weight: 1, arbitrary: fc.constant({ do: 'start' as const }) },
    { weight: 1, arbitrary: fc.constant({ do: 'reopen' as const }) },
    {
      weight: 3,
      arbitrary: fc
        .integer({ min: 1, max: 3 })
        .map(halfHours => ({ do: 'wait' as const, halfHours })),
    },
  )

const LENGTH = { minLength: 1, maxLength: 80, size: 'max' } as const

export const histories: fc.Arbitrary<Step[]> = fc.array(stepOf(commands), LENGTH)
export const historiesOfChoices: fc.Arbitrary<Step[]> = fc.array(
  stepOf(
    fc.oneof({ weight: 4, arbitrary: choiceCommands }, networks, commands, commandsAboutShapes),
  ),
  LENGTH,
)
export const historiesOfRegions: fc.Arbitrary<Step[]> = fc.array(
  stepOf(commandsAboutRegions),
  LENGTH,
)

export const historiesOfRanges: fc.Arbitrary<Step[]> = fc.array(stepOf(commandsAboutRanges), LENGTH)

/** These begin with addresses all over the first network: in use, on hold and released. */
export const historiesOfShapes: fc.Arbitrary<Step[]> = fc
  .tuple(
    fc.array(fillings, { minLength: 4, maxLength: 16, size: 'max' }),
    fc.array(stepOf(commandsAboutShapes), LENGTH),
  )
  .map(([filling, steps]) => [
    ...filling.map((command): Step => ({ do: 'request', command, key: null })),
    ...steps,
  ])

/**
 * Adjusts what an allocation asks for (its `place`) to fit the network, or to just miss: by at most one address, or
 * with a prefix one bit too short.
 */
function placeIn(network: Network | undefined, place: Place): Place {
  if (network === undefined) return place
  const { family, first, prefixLength } = network
  const size = networkSize(network)
  if ('count' in place) return { count: 1 + ((place.count - 1) % (Number(size) + 1)) }
  if ('prefixLength' in place) {
    return { prefixLength: prefixLength - 1 + (place.prefixLength % 5) }
  }
  const near = (ip: string) => {
    const offset = (parseAddress(ip)?.value ?? 0n) % (size + 2n)
    return formatAddress(family, first - 1n + offset)
  }
  if ('ip' in place) return { ip: near(place.ip) }
  return 'first' in place ? { first: near(place.first), last: near(place.last) } : place
}

/** Points ids at existing entities, and turns an ifRevision of 0 into the current one. Step references stay. */
export function aimed<Aimed extends Command>(command: Aimed, targets: Targets): Aimed {
  const { networks, allocations } = targets
  const aim = (pick: number, among: readonly { readonly id: number }[]) =>
    among[pick % among.length]?.id ?? pick
  if ('among' in command) return command
  switch (command.type) {
    case 'network.create': {
      if ('cidr' in command.place) {
        // `atWaiting` often swaps the CIDR for one that overlaps a reservation outside every network.
        return { ...command, place: { cidr: atWaiting(command.place.cidr, targets) } }
      }
      const parentId = aim(command.place.parentId, networks)
      return { ...command, place: { ...command.place, parentId } }
    }
    case 'allocation.create': {
      if ('rangeId' in command.place)
        return { ...command, place: { rangeId: aim(command.place.rangeId, targets.ranges) } }
      const networkId = aim(command.networkId, networks)
      const target = networks.find(({ id }) => id === networkId)
      const place = placeIn(target, command.place)
      if (!('ip' in place)) return { ...command, networkId, place }
      // `atHolder` often swaps the address for a reserved one or the gateway.
      return { ...command, networkId, place: { ip: atHolder(place.ip, networkId, targets) } }
    }
    case 'range.create':
    case 'range.update':
    case 'range.delete':
    case 'range.open':
      return { ...command, ...aimedAtRange(command, targets) }
    case 'reservation.add':
      return { ...command, ...aimedKeeping(command, targets) }
    case 'bulk':
      return { ...command, steps: command.steps.map(one => aimed(one, targets)) }
    case 'transaction':
      return { ...command, steps: command.steps.map(one => aimed(one as Command, targets)) }
    case 'network.update':
    case 'network.delete-with-contents':
    case 'network.delete':
      return { ...command, id: aim(command.id, networks) }
    case 'network.resize':
    case 'network.split':
    case 'network.merge':
    case 'network.move':
      return { ...command, ...aimedAtShape(command, targets) }
    case 'allocation.move': {
      const id = aim(command.id, allocations)
      const { rangeId, ip } = command
      if (rangeId !== null) return { ...command, id, rangeId: aim(rangeId, targets.ranges) }
      const { networkId, place } = aimed(
        allocate(command.networkId ?? 0, ip ? { ip } : { count: 1 }),
        targets,
      )
      return { ...command, id, networkId, ip: 'ip' in place ? place.ip : null }
    }
    case 'allocation.release':
    case 'allocation.restore':
    case 'allocation.renew': {
      const id = aim(command.id, allocations)
      const right = allocations.find(allocation => allocation.id === id)?.revision ?? 0
      return { ...command, id, ifRevision: command.ifRevision === 0 ? right : command.ifRevision }
    }
    default:
      return aimedAtRegion(aimedAtOffice(aimedAtPool(command, targets), targets), targets)
  }
}
