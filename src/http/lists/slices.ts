// Iterates over large in-memory collections in time slices, so that other requests are served in between.

import type { Network, Vrf } from '../../ledger/index.js'
import type { Reads } from '../../service/index.js'
import type { Call } from '../call.js'
import { ClientGone } from '../request/body.js'

/** How long to work before yielding to other requests. */
const SLICE_MS = 4
/** Items between clock checks; a single item can take 50 µs. */
const ITEMS_PER_CHECK = 16

/** Other requests are served between slices, so the state may change meanwhile. @throws ClientGone */
export async function visitInSlices<T>(
  call: Call,
  items: Iterable<T>,
  visit: (item: T) => void,
): Promise<void> {
  const { clock } = call.app
  let sliceStartMs = clock.monotonicMs()
  let visited = 0
  for (const item of items) {
    visit(item)
    visited += 1
    if (visited % ITEMS_PER_CHECK !== 0 || clock.monotonicMs() - sliceStartMs < SLICE_MS) continue
    await new Promise(resolve => setImmediate(resolve))
    if (call.response.destroyed) throw new ClientGone('The client closed the connection.')
    sliceStartMs = clock.monotonicMs()
  }
}

/** Yields the networks of all the VRFs in one sequence, so that time slicing also works across many small VRFs. */
export function* networksOf(
  reads: Reads,
  vrfs: readonly Vrf[],
): Generator<readonly [Vrf, Network]> {
  for (const vrf of vrfs)
    for (const network of reads.networksInTreeOrder(vrf.id)) yield [vrf, network]
}
