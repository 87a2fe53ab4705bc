// Rebuilds the address space from rows at startup, in batches. O(n log n) in networks and O(n) in claims (allocations
// that are live or on hold).
import { assert } from '../../../lib/index.js'
import type { Network, PendingPoolDeletion } from '../../core/entities.js'
import type { LedgerImage } from '../../core/ports.js'
import { networkRange } from '../address/range.js'
import { endedWithin } from '../free-space/block-choice.js'
import { LoadBatchCounter } from '../load-batch-counter.js'
import type { AddressSpace } from './address-space.js'
import type { NetworkNode } from './network-node.js'
import { SpaceFiller } from './space-filler.js'

/** Fills an empty address space; yields after every batch. @param image the stored rows */
export function* loadAddressSpace(
  space: AddressSpace,
  image: LedgerImage,
): Generator<void, void, void> {
  // `batch.isFull()` counts one item, and returns true when it is time to yield.
  const batch = new LoadBatchCounter()
  const deletedNetworkIds = new Set(image.deletions.map(deletedNetworkId))
  let previous: NetworkNode | null = null
  for (const network of [...image.networks].sort(inTreeOrder)) {
    previous = space.append(network, previous)
    if (batch.isFull()) yield
  }

  for (const stored of image.outsideNetworks) space.outside.add(stored)

  // A `SpaceFiller` builds one network's free space from its claims. Networks without claims get theirs afterwards.
  const unfilled = new Set(space.allNodes())
  let filler: SpaceFiller | null = null
  let networkId = 0
  for (const claim of image.claims()) {
    if (claim.networkId !== networkId) {
      assert(claim.networkId > networkId, 'claims are loaded in network order')
      networkId = claim.networkId
      filler?.finish()
      const node = space.nodeOfClaims(networkId)
      filler = node === null ? null : new SpaceFiller(node)
      if (node !== null) unfilled.delete(node)
    }
    const live = claim.status === 'allocated'
    if (filler === null && live)
      assert(
        deletedNetworkIds.has(networkId),
        `live claims of network ${networkId} lie in no network`,
      )
    const state = live ? 'live' : 'held'
    const { first, last, kind, count } = claim
    filler?.addClaim({ first, last, state, block: kind === 'block', count })
    if (batch.isFull(count)) yield
  }
  filler?.finish()

  for (const node of unfilled) {
    new SpaceFiller(node).finish()
    if (batch.isFull()) yield
  }

  // Reservations load before the pools' placement strategies, which must see everything that is taken.
  for (const reservation of image.reservations()) {
    const node = space.node(reservation.networkId)
    assert(node !== null, `active reservation ${reservation.id} lies in no network`)
    space.reserve(node, networkRange(reservation))
    if (batch.isFull()) yield
  }

  for (const range of image.ranges) {
    const node = space.nodeOfClaims(range.networkId)
    assert(node !== null, `range ${range.id} lies in no network`)
    space.ranges.put(node, range)
    if (batch.isFull()) yield
  }

  // Set up each pool's placement strategy (`node.choice`) and replay past releases into it.
  for (const node of space.poolNodes()) {
    space.initStrategy(node, [])
    for (const claim of endedClaimsFor(node, image)) {
      node.choice?.ended(claim)
      if (batch.isFull()) yield
    }
    if (batch.isFull()) yield
  }
}

/**
 * The released and expired claims that the pool's strategy needs. The caller replays them one at a time, as there may
 * be many and each is costly.
 */
function endedClaimsFor({ network, range }: NetworkNode, image: Pick<LedgerImage, 'endedClaims'>) {
  const { id, pool } = network
  return pool?.strategy === 'least_recently_released'
    ? endedWithin(image.endedClaims(id, pool.strategyRevision), range)
    : []
}

/** null if the deletion is of a number pool. */
function deletedNetworkId(deletion: PendingPoolDeletion): number | null {
  return deletion.kind === 'network' ? deletion.networkId : null
}

/** Sorts each network after all networks that contain it. */
function inTreeOrder(a: Network, b: Network): number {
  if (a.vrfId !== b.vrfId) return a.vrfId - b.vrfId
  if (a.family !== b.family) return a.family - b.family
  if (a.first !== b.first) return a.first < b.first ? -1 : 1
  return a.prefixLength - b.prefixLength
}
