// Runs of commands in which a full pool grows, or a network is created in a reservation. Chance seldom lines these up.
import {
  addressBits,
  type Change,
  type Cidr,
  formatCidr,
  type Network,
  networkSize,
  POOL_RESIZE_VERSION,
} from '../../../src/ledger/index.js'
import { resize } from '../reshaping.js'
import { network as createNetwork } from '../world.js'
import type { Scene } from './device-stories.js'
import { cidrAt, type Draw } from './draw.js'
import { grantOn } from './reshape-stories.js'

/** The events that a walk must bring about, with the commands that cause them. */
export const spaceMeetings: Readonly<Record<string, readonly string[]>> = {
  'a pool grew': ['network.resize'],
  'a pool grew with its grants': ['network.resize'],
  'a pool that remembers releases grew': ['network.resize'],
  'a pool shrank': ['network.resize', 'transaction'],
  'range-taken': ['network.resize'],
  'grant-in-the-way': ['network.resize'],
  'a reservation became a network': ['network.create', 'subnet.create', 'pool.create'],
  'the rest of a reservation stayed': ['network.create'],
  'a reservation came back from its network': ['transaction'],
  'reservation-in-the-way': ['network.create'],
}

/** @param changes those of one revision */
export function spaceEventsOf(changes: readonly Change[]): string[] {
  const has = (action: Change['action']): boolean => changes.some(one => one.action === action)
  const lengthOf = (cidr: unknown): number => Number(String(cidr).split('/')[1])
  const pool = changes.find(
    ({ before, after }) => before?.pool_id !== undefined && after && before.cidr !== after.cidr,
  )
  const grew = pool !== undefined && lengthOf(pool.after?.cidr) < lengthOf(pool.before?.cidr)
  const isTakenOver = changes.some(({ after }) => after?.made_network_id !== undefined)
  const isReserved = changes.some(one => one.action === 'reservation.created' && one.after?.cidr)
  const happened = {
    'a pool grew': grew,
    'a pool grew with its grants': grew && has('grant.created'),
    'a pool that remembers releases grew':
      grew && pool.after?.pool_strategy === 'least_recently_released',
    'a pool shrank': pool !== undefined && !grew,
    'a reservation became a network': isTakenOver,
    'the rest of a reservation stayed': isTakenOver && isReserved,
    'a reservation came back from its network': has('network.deleted') && isReserved,
  }
  return Object.entries(happened).flatMap(([event, is]) => (is ? [event] : []))
}

export function hasSpaceStories({ reads }: Draw): boolean {
  return (reads.cluster()?.commandVersion ?? 1) >= POOL_RESIZE_VERSION
}

/** @param undo undoes the last change */
export function spaceStory(draw: Draw, undo: Scene): Scene[] {
  const around = draw.pick(draw.networks().filter(({ vrfId }) => vrfId === 1))
  if (around === undefined) return []
  const { family } = around
  // The story takes place in a network, or beside it.
  const first = around.first ^ (draw.chance(0.5) ? networkSize(around) : networkSize(around) / 2n)
  const place = cidrAt({ ...around, first }, addressBits(family) - draw.oneOf(3, 4))
  const story = draw.oneOf(poolStory, reservationStory)
  return [...story(draw, { ...around, ...place }), ...draw.list(0, 1, () => undo)]
}

function poolStory(draw: Draw, place: Network): Scene[] {
  const half = (offset: bigint): Network => ({ ...place, ...partOf(place, 1, offset) })
  const [small, added] = draw.oneOf([half(0n), half(1n)], [half(1n), half(0n)]) as [
    Network,
    Network,
  ]
  const pool = `pool-${draw.integer(1, 99)}`
  const strategy = draw.oneOf('first', 'best', 'last', 'least_recently_released')
  const facts = { description: null, owner: null, ttlMs: null }
  const allocate: Scene = () => ({
    type: 'block.allocate',
    pool,
    prefixLength: small.prefixLength + 1,
    ...facts,
  })
  const release =
    (network: Network): Scene =>
    later => {
      const cidr = formatCidr(partOf(network, 1, later.oneOf(0n, 1n)))
      return { type: 'block.release', pool, cidr, ifRevision: null }
    }
  const resizeTo =
    (network: Network): Scene =>
    later => {
      const id = later.reads.pool(pool)?.id ?? place.id
      // A command with `carry` is mostly sent by an admin.
      return { ...resize(id, formatCidr(network)), ...(later.chance(0.8) && { carry: [] }) }
    }
  const obstacle = draw.oneOf<Scene[]>(grantOn(added), later => reserve(later, added))
  const sometimes = (rate: number, ...scenes: Scene[]) => (draw.chance(rate) ? scenes : [])
  return [
    () => ({
      type: 'pool.create',
      name: pool,
      cidr: formatCidr(small),
      description: null,
      strategy,
    }),
    allocate,
    allocate,
    ...sometimes(0.4, release(small)),
    () => ({ type: 'service-account.create', username: draw.name(), role: 'member' }),
    ...sometimes(0.4, grantOn(small)),
    ...sometimes(0.25, obstacle),
    resizeTo(place),
    ...sometimes(0.5, allocate, ...sometimes(0.7, release(added), release(added)), resizeTo(small)),
    ...sometimes(0.2, resizeTo(place), allocate),
  ]
}

function reservationStory(draw: Draw, place: Network): Scene[] {
  const create: Scene = later => {
    const cidr = formatCidr(partOf(place, later.oneOf(0, 1, 2), BigInt(later.integer(0, 3))))
    const subnet = { gateway: null, vlanId: null, location: null, customFields: {} }
    return later.oneOf(
      createNetwork(cidr),
      createNetwork(cidr),
      { type: 'subnet.create', vrf: 'default', cidr, description: null, tags: [], subnet },
      { type: 'pool.create', name: later.name(), cidr, description: null, strategy: 'first' },
    )
  }
  const address: Scene = later => reserve(later, partOf(place, 99, BigInt(later.integer(0, 15))))
  return [
    later => reserve(later, place),
    ...draw.list(0, 1, () => address),
    ...draw.list(1, 2, () => create),
  ]
}

function reserve(draw: Draw, cidr: Cidr) {
  const facts = { uid: `uid-${draw.integer(1, 9999)}`, reason: null, ttlMs: null }
  return { type: 'reservation.place', vrf: 'default', cidr: formatCidr(cidr), ...facts } as const
}

/** One of the parts whose prefix is longer by that many bits, counted round from the first. */
function partOf({ family, first, prefixLength }: Cidr, bits: number, index: bigint): Cidr {
  const part = { family, first, prefixLength: Math.min(prefixLength + bits, addressBits(family)) }
  const count = 1n << BigInt(part.prefixLength - prefixLength)
  return { ...part, first: first + (index % count) * networkSize(part) }
}
