// The holders of allocations: names to ask by again. Part of the slow reference model that the ledger is compared with.
import {
  type Allocation,
  type Command,
  type CreateAllocationCommand,
  type Network,
  parseAddress,
  type Result,
} from '../../src/ledger/index.js'
import { note } from './model-cases.js'
import type { ModelClaims } from './model-claims.js'
import { edited } from './model-edits.js'
import { checkMayAllocate } from './model-hosts.js'
import { refuse } from './model-refused.js'
import { contains, isInside, isLive, type ModelSpace } from './model-space.js'

type Wanted = CreateAllocationCommand['place']

function heldBy(space: ModelSpace, name: string): Allocation[] {
  return space.allocations
    .filter(one => isLive(one) && one.holders?.includes(name))
    .sort((a, b) => a.networkId - b.networkId)
}

function requestedIn(space: ModelSpace, name: string, networkId: number): Allocation[] {
  return heldBy(space, name).filter(
    one =>
      one.networkId !== networkId &&
      space.home(one.networkId) !== undefined &&
      space.requests.of(one, name).networkIds.includes(networkId),
  )
}

export function noteFirst(space: ModelSpace, made: Allocation, name: string): void {
  space.requests = space.requests.with(made, name, { networkIds: [made.networkId], isTraced: true })
}

/** The answer to a holder that names a network that no longer exists; otherwise null. */
export function askedInFormerNetwork(
  claims: ModelClaims,
  command: CreateAllocationCommand,
): Result | null {
  const { holder: name, networkId, place } = command
  if (name === undefined || 'rangeId' in place || 'address' in place) return null
  if (claims.space.home(networkId) !== undefined) return null
  return repeated(claims, requestedIn(claims.space, name, networkId), name, networkId, command)
}

/** The answer to a holder that has an allocation for this network, or that joins one; otherwise null. */
export function askedAgain(
  claims: ModelClaims,
  network: Network,
  command: CreateAllocationCommand,
): Result | null {
  const { holder: name, place, ttlMs } = command
  if (name === undefined) return null
  const { space } = claims
  const all = heldBy(space, name)
  const own = [
    ...requestedIn(space, name, network.id),
    ...all.filter(({ networkId }) => networkId === network.id),
  ]
  const inner = all.filter(one => {
    const home = space.network(one.networkId)
    const isInner = home !== undefined && !network.isOutside && isInside(home, network)
    return isInner && !space.requests.of(one, name).isTraced
  })
  const again = repeated(claims, own.length > 0 ? own : inner, name, network.id, command)
  if (again !== null || !('ip' in place || 'address' in place)) return again
  const shared = space.allocations.find(
    one =>
      isLive(one) &&
      one.networkId === network.id &&
      one.details?.shared &&
      matches(space, one, place),
  )
  if (shared === undefined) return null
  checkMayAllocate(space, network)
  note('a holder joined')
  const allocation = leased(claims, shared, name, ttlMs)
  noteFirst(space, allocation, name)
  return { type: 'allocation', allocation }
}

function repeated(
  claims: ModelClaims,
  found: readonly Allocation[],
  name: string,
  networkId: number,
  { place, ttlMs, permanent }: CreateAllocationCommand,
): Result | null {
  const { space } = claims
  if (found[0] === undefined) return null
  const held = found.find(one => matches(space, one, place)) ?? refuse('holder-differs')
  note(held.networkId === networkId ? 'a holder asked again' : 'a holder found further in')
  const allocation = ttlMs === null && !permanent ? held : leased(claims, held, name, ttlMs)
  space.requests = space.requests.naming(held, name, networkId)
  return { type: 'allocation', allocation, repeated: true }
}

/** Gives the holder, which may be new, its lifetime. */
function leased(claims: ModelClaims, old: Allocation, name: string, ttlMs: number | null) {
  const { space, now } = claims
  const names = old.holders ?? []
  const asked = ttlMs === null ? null : now.timeMs + ttlMs
  const longer = old.expiresMs && asked && Math.max(old.expiresMs, asked)
  const expiresMs = old.details?.shared ? longer : asked
  const holders = [...new Set([...names, name])]
  const allocation = claims.put(edited(now, old, { ...old, holders, expiresMs }))
  if (expiresMs !== null) return allocation
  const keep = (holder: string, leaseMs: number | null) => {
    space.requests = space.requests.with(old, holder, { leaseMs })
  }
  if (old.expiresMs !== null)
    for (const other of names) keep(other, Math.max(1, old.expiresMs - now.timeMs))
  const isNewcomer = names.length > 0 && !names.includes(name)
  const earlierMs = isNewcomer ? 0 : space.requests.of(old, name).leaseMs
  keep(name, ttlMs === null || earlierMs === null ? null : Math.max(ttlMs, earlierMs))
  return allocation
}

function leave(claims: ModelClaims, old: Allocation, holders: readonly string[]): void {
  const { space, now } = claims
  const longestMs = Math.max(
    ...holders.map(name => space.requests.of(old, name).leaseMs ?? Infinity),
  )
  const expiresMs = old.expiresMs ?? (longestMs === Infinity ? null : now.timeMs + longestMs)
  claims.put(edited(now, old, { ...old, holders, expiresMs }))
}

function matches(space: ModelSpace, held: Allocation, place: Wanted): boolean {
  const is = (text: string, value: bigint) => parseAddress(text)?.value === value
  if ('prefixLength' in place) return held.prefixLength === place.prefixLength
  if (held.kind === 'block') return false
  if ('count' in place) return held.last - held.first + 1n === BigInt(place.count)
  if ('first' in place) return is(place.first, held.first) && is(place.last, held.last)
  if (held.kind === 'run') return false
  if ('rangeId' in place)
    return space.ranges.some(range => range.id === place.rangeId && contains(range, held))
  return is('ip' in place ? place.ip : place.address, held.first)
}

/** Everywhere; the tests do not narrow it. The smallest go first, and all or none. */
export function letGo(claims: ModelClaims, { name }: Command<'holder.release'>): Result {
  const weight = (one: Allocation) => Number(one.last - one.first) + (one.kind === 'block' ? 1 : 0)
  const held = heldBy(claims.space, name).sort((a, b) => weight(a) - weight(b))
  for (const one of held) {
    const holders = (one.holders ?? []).filter(other => other !== name)
    if (holders.length > 0) leave(claims, one, holders)
    else claims.release({ type: 'allocation.release', id: one.id, ifRevision: null })
  }
  return { type: 'holders', released: held.length, next: null }
}

/** Refuses if two of the allocations have the same holder. */
export function checkNamesApart(allocations: readonly Allocation[]): void {
  const names = allocations.flatMap(({ holders }) => holders ?? [])
  if (new Set(names).size < names.length) refuse('holder-taken')
}
