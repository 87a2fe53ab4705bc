// Restoring released or expired allocations. Part of the slow reference model that the ledger is compared with.

import {
  type Allocation,
  type Command,
  formatAddress,
  type Network,
} from '../../src/ledger/index.js'
import type { ModelClaims } from './model-claims.js'
import type { FormerMacs } from './model-former-macs.js'
import { checkMayAllocate } from './model-hosts.js'
import { giveWay, isKept, isNobodys, keptIn } from './model-kept.js'
import { checkNamesApart } from './model-names.js'
import { checkRevision, refuse } from './model-refused.js'
import {
  contains,
  isFree,
  isHeld,
  isLive,
  type ModelSpace,
  rangeOf,
  single,
} from './model-space.js'
import { endedSince } from './model-strategies.js'

/** Restores the allocation and returns it. `claims.now` has the revision and time of the command being applied. */
export function restored(
  claims: ModelClaims,
  formerMacs: FormerMacs,
  command: Command<'allocation.restore'>,
): Allocation {
  const { now, space } = claims
  const { id, ifRevision, ttlMs } = command
  const found = space.allocation(id) ?? refuse('allocation-not-found')
  if (space.ranges.some(one => one.id === id)) refuse('run-is-open')
  const network = networkFor(space, found)
  checkRevision(ifRevision, found)
  if (isLive(found)) return found
  formerMacs.check(found)
  const newEnd = ttlMs == null ? null : now.timeMs + ttlMs
  // A DHCP lease that is not held has no client any more.
  const isGivenUp = found.details?.dhcp && !isHeld(found)
  const oldEnd = isGivenUp ? Math.min(Number(found.expiresMs), now.timeMs) : found.expiresMs
  const expiresMs = ttlMs === undefined ? oldEnd : newEnd
  if (expiresMs !== null && expiresMs <= now.timeMs) refuse('lease-over')
  checkMayAllocate(space, network)
  // A hold ends with its network.
  if (!isHeld(found) || network.id !== found.networkId) {
    checkPlace(claims, network, found)
    checkPool(space, network, found)
  }
  checkNamesApart([...space.claims(network.id, rangeOf(network)).filter(isLive), found])
  claims.checkMacNotShared(found)
  const end = { allocationId: id, endedMs: now.timeMs, revision: now.revision }
  if (found.kind !== 'address') giveWay(claims, keptIn(space, network, found))
  for (const { reservation } of space.cells(network, single(found.first)))
    if (reservation !== null && isNobodys(reservation))
      claims.putReservation({ ...reservation, ...end, status: 'converted' })
  // A block in a pool needs a block id. It has none if it has never been in one.
  const isNumbered = found.kind !== 'block' || found.blockId !== null || network.pool === null
  const live: Allocation = {
    ...found,
    networkId: network.id,
    vrfId: network.vrfId,
    blockId: isNumbered ? found.blockId : claims.nextBlockId(),
    details: found.details && { ...found.details, releaseReason: null },
    status: 'allocated',
    expiresMs,
    releasedMs: null,
    heldUntilMs: null,
    revision: now.revision,
  }
  return claims.put(live)
}

/** The smallest network around the allocation; if there is none, the largest around its first address. */
function networkFor(space: ModelSpace, found: Allocation): Network {
  const { family, first } = found
  const own = space.home(found.networkId)
  if (own !== undefined && (isLive(found) || isHeld(found))) return own
  // 999 exceeds every prefix length.
  const around = space.around(vrfIdFor(space, found), family, single(first), 999)
  if (around.length === 0 && own?.isOutside) return own
  // A block does not go into another network of its own size.
  const fitting = around
    .filter(network => network === own || network.prefixLength !== found.prefixLength)
    .find(network => contains(rangeOf(network), found))
  return fitting ?? around.at(-1) ?? refuse('address-in-no-network')
}

/** The VRF of its network, or of an heir of that which has been moved; failing both, the VRF it ended in. */
function vrfIdFor(space: ModelSpace, found: Allocation): number {
  const own = space.network(found.networkId)
  if (own !== undefined && contains(rangeOf(own), single(found.first))) return own.vrfId
  const heirs = space.networks.filter(({ id }) => space.heirsOf(found).has(id))
  return heirs.find(({ vrfId }) => vrfId !== found.vrfId)?.vrfId ?? found.vrfId
}

/** Refuses unless the allocation's addresses can be taken again. A "cell" is the state of one address. */
function checkPlace(claims: ModelClaims, network: Network, found: Allocation): void {
  const { space } = claims
  const checkUsable = (address: bigint) => claims.own(network, formatAddress(found.family, address))
  if (!contains(rangeOf(network), found)) checkUsable(found.last)
  if (found.kind !== 'block') [found.first, found.last].forEach(checkUsable)
  const cells = space.cells(network, found)
  for (let address = found.first; address <= found.last; address += 1n) {
    const cell = cells.find(one => one.address === address)
    const isUsable = cell?.usable || network.pool !== null
    if (cell !== undefined && (isFree(cell) || isKept(cell.reservation)) && isUsable) continue
    if ((cell?.gateway || cell?.reservation?.discovered) && found.kind === 'address') continue
    refuse('address-taken')
  }
}

/** A least_recently_released pool hands out what has been free longest, and a restore would erase this release. */
function checkPool(space: ModelSpace, network: Network, found: Allocation): void {
  const own = space.network(found.networkId)
  if (own?.pool?.strategy !== 'least_recently_released') return
  const ended = endedSince(space, own)
  const isNeeded =
    own === network ? found.kind !== 'block' && isLastOfAny(ended, found) : ended.includes(found)
  if (isNeeded) refuse('allocation-rests')
}

/** Whether its release is the last one of any of its addresses. */
function isLastOfAny(ended: readonly Allocation[], found: Allocation): boolean {
  for (let at = found.first; at <= found.last; at += 1n) {
    const last = ended.findLast(claim => claim.first <= at && at <= claim.last)
    if (last?.id === found.id) return true
  }
  return false
}
