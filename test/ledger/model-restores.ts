// Restoring released or expired allocations. Part of the slow reference model that the ledger is compared with.
import {
  type Allocation,
  type Command,
  formatAddress,
  type Network,
} from '../../src/ledger/index.js'
import type { ModelClaims } from './model-claims.js'
import { takenAt } from './model-holders.js'
import { checkMayAllocate } from './model-hosts.js'
import { refuse } from './model-refused.js'
import { isFree, isHeld, isLive, type ModelSpace } from './model-space.js'
import { endedSince } from './model-strategies.js'

/** Restores the allocation and returns it. `claims.now` has the revision and time of the command being applied. */
export function restored(claims: ModelClaims, command: Command<'allocation.restore'>): Allocation {
  const { now, space } = claims
  const { id, ifRevision, ttlMs } = command
  const found = space.allocation(id) ?? refuse({ code: 'allocation-not-found', id })
  const network = claims.findNetwork(found.networkId)
  if (ifRevision !== null && ifRevision !== found.revision) {
    refuse({ code: 'revision-mismatch', expected: ifRevision, actual: found.revision })
  }
  if (isLive(found)) return found
  const newEnd = ttlMs == null ? null : now.timeMs + ttlMs
  const expiresMs = ttlMs === undefined ? found.expiresMs : newEnd
  if (expiresMs !== null && expiresMs <= now.timeMs) {
    refuse({ code: 'lease-over', id, until: new Date(expiresMs).toISOString() })
  }
  checkMayAllocate(space, network)
  if (!isHeld(found)) checkPlace(claims, network, found)
  // A block in a pool needs a block id. It has none if it ended before its network became a pool.
  const isNumbered = found.kind !== 'block' || found.blockId !== null || network.pool === null
  return claims.put({
    ...found,
    blockId: isNumbered ? found.blockId : claims.nextBlockId(),
    details: found.details && { ...found.details, releaseReason: null },
    status: 'allocated',
    expiresMs,
    releasedMs: null,
    heldUntilMs: null,
    revision: now.revision,
  })
}

/** Refuses unless the allocation's addresses can be taken again. A "cell" is the state of one address. */
function checkPlace(claims: ModelClaims, network: Network, found: Allocation): void {
  const { space } = claims
  const cells = space.cells(network)
  for (let address = found.first; address <= found.last; address += 1n) {
    const cell = cells.find(one => one.address === address)
    const isUsable = cell?.usable || network.pool !== null
    if (cell !== undefined && isFree(cell) && isUsable) continue
    const ip = formatAddress(network.family, address)
    // `own` refuses an address that is in a child network or that hosts cannot use.
    if (cell === undefined || cell.claim === null) claims.own(network, ip)
    if (cell !== undefined) refuse(takenAt(network, cell, ip))
  }
  if (found.kind === 'block' || !isLastOfAny(space, network, found)) return
  // The pool hands out what has been free longest, and restoring would erase this release from its history.
  refuse({ code: 'allocation-rests', id: found.id, pool: network.pool?.name ?? '' })
}

/** Whether a least_recently_released pool relies on this allocation for the last release time of any address. */
function isLastOfAny(space: ModelSpace, network: Network, found: Allocation): boolean {
  if (network.pool?.strategy !== 'least_recently_released') return false
  const ended = endedSince(space, network)
  for (let at = found.first; at <= found.last; at += 1n) {
    const last = ended.findLast(claim => claim.first <= at && at <= claim.last)
    if (last?.id === found.id) return true
  }
  return false
}
