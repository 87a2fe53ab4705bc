// Command builders and result helpers for countries, regions and hosts. A region is a 10.X.Y.0/24 network; X identifies
// its country.
import {
  type Allocation,
  type Command,
  type Country,
  formatAddress,
  formatCidr,
  type Network,
  type RegionFacts,
} from '../../src/ledger/index.js'
import type { World } from './world.js'

const facts = { owner: null, description: null, tags: [] }

/** `place` is a CIDR, or a country whose next free /24 is to be used. */
export function region(place: string, set: Partial<RegionFacts> = {}): Command {
  const where = place.includes('/') ? { cidr: place } : { country: place }
  return { type: 'region.create', place: where, region: { name: place, ...facts, ...set } }
}

export function updateRegion(
  id: number,
  set: Command<'region.update'>['set'],
  ifRevision: number | null = null,
): Command {
  return { type: 'region.update', id, ifRevision, set }
}

export function retire(id: number, cascade = false, reason: string | null = null): Command {
  return { type: 'region.retire', id, ifRevision: null, cascade, reason }
}

export function hosts(
  regionId: number,
  hostnames: readonly string[],
  set: Partial<Command<'hosts.create'>> = {},
): Command {
  const defaults = { description: null, tags: [], facts: {} }
  return { type: 'hosts.create', regionId, hostnames, ...defaults, ...set }
}

export function updateHost(
  id: number,
  set: Command<'host.update'>['set'],
  ifRevision: number | null = null,
): Command {
  return { type: 'host.update', id, ifRevision, set }
}

export function comment(resourceType: 'region' | 'host', resourceId: number, text = 'ok'): Command {
  return { type: 'comment.create', resourceType, resourceId, text }
}

/** Runs the command and returns the CIDR of the new region. */
export function runAndGetCidr(world: World, command: Command): string {
  return formatCidr(world.network(command))
}

/** Runs the command and returns the new hosts' addresses, in the order of the hostnames. */
export function runAndGetAddresses(world: World, command: Command): string[] {
  return runAndGetHosts(world, command).map(({ family, first }) => formatAddress(family, first))
}

export function runAndGetHosts(world: World, command: Command): readonly Allocation[] {
  const result = world.result(command)
  if (result.type !== 'bulk') throw new Error(`a ${result.type} is no list of hosts`)
  return result.allocations
}

export function runAndGetCountry(world: World, command: Command): Country {
  const result = world.result(command)
  if (result.type !== 'country') throw new Error(`a ${result.type} is no country`)
  return result.country
}

/** Runs the command as a signed-in user. The user need not exist: region rules do not check roles. */
export function createRegionAs(
  world: World,
  command: Command,
  userId: number,
  actor: string,
): Network {
  const origin = { actor, userId, clientAddress: null, userAgent: null }
  const outcome = world.apply(world.request(command, { origin }))
  if (!outcome.ok || outcome.result.type !== 'network') throw new Error('no region was made')
  return outcome.result.network
}
