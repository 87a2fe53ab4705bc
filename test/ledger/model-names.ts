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
import { renewalWarnings } from './model-expiry.js'
import { textOf } from './model-holders.js'
import { checkMayAllocate } from './model-hosts.js'
import { refuse } from './model-refused.js'
import { contains, isInside, isLive, type ModelSpace } from './model-space.js'

type Wanted = CreateAllocationCommand['place']

function heldBy(space: ModelSpace, name: string): Allocation[] {
  return space.allocations
    .filter(one => isLive(one) && one.holders?.includes(name))
    .sort((a, b) => a.networkId - b.networkId)
}

/** The answer to a holder that has an allocation in the network or further in, or that joins one; otherwise null. */
export function askedAgain(
  claims: ModelClaims,
  network: Network,
  { holder: name, place, ttlMs }: CreateAllocationCommand,
): Result | null {
  if (name === undefined) return null
  const { space, now } = claims
  const all = heldBy(space, name)
  const own = all.filter(({ networkId }) => networkId === network.id)
  const inner = all.filter(({ networkId }) => {
    const home = space.network(networkId)
    return home !== undefined && !network.isOutside && isInside(home, network)
  })
  const found = own.length > 0 ? own : inner
  const isWanted = (one: Allocation) => matches(space, one, place)
  const asked = ttlMs === null ? null : now.timeMs + ttlMs
  const longer = ({ expiresMs }: Allocation) => expiresMs && asked && Math.max(expiresMs, asked)
  const save = (old: Allocation, set: Partial<Allocation>) =>
    ({ type: 'allocation', allocation: claims.put(edited(now, old, { ...old, ...set })) }) as const
  if (found[0] !== undefined) {
    const held =
      found.find(isWanted) ?? refuse({ code: 'holder-differs', name, value: textOf(found[0]) })
    note(own.length > 0 ? 'a holder asked again' : 'a holder found further in')
    const expiresMs = held.details?.shared ? longer(held) : asked
    claims.warnings.push(...renewalWarnings(held, expiresMs))
    return { ...save(held, asked === null ? {} : { expiresMs }), repeated: true }
  }
  if (!('ip' in place || 'address' in place)) return null
  const shared = space.allocations.find(
    one => isLive(one) && one.networkId === network.id && one.details?.shared && isWanted(one),
  )
  if (shared === undefined) return null
  checkMayAllocate(space, network)
  note('a holder joined')
  return save(shared, { holders: [...(shared.holders ?? []), name], expiresMs: longer(shared) })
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
  const goBack = claims.save()
  try {
    for (const one of held) {
      const holders = (one.holders ?? []).filter(other => other !== name)
      if (holders.length > 0) claims.put({ ...one, holders, revision: claims.now.revision })
      else claims.release({ type: 'allocation.release', id: one.id, ifRevision: null })
    }
  } catch (error) {
    goBack()
    throw error
  }
  return { type: 'holders', released: held.length, next: null }
}

/** Refuses if an allocation has a name that an earlier one has. */
export function checkNamesApart(allocations: readonly Allocation[]): void {
  allocations.forEach((allocation, at) => {
    for (const name of allocation.holders ?? []) {
      const other = allocations.slice(0, at).find(one => one.holders?.includes(name))
      if (other !== undefined) refuse({ code: 'holder-taken', name, value: textOf(other) })
    }
  })
}
