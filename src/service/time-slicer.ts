// Splits long work on the main thread into time slices, so that other requests are served in between.

import { setImmediate as nextTurn } from 'node:timers/promises'
import type { Network, Vrf } from '../ledger/index.js'
import { activities } from '../lib/index.js'
import type { NetworkReads } from '../store/index.js'
import type { Access } from './access.js'
import type { ServiceClock } from './ports.js'

const TIME_SLICE_MS = 3
/** Items between clock checks; a single item can take 50 µs. */
const ITEMS_PER_CHECK = 16

export class TimeSlicer {
  #sliceStartMs: number

  constructor(
    readonly clock: ServiceClock,
    readonly signal: AbortSignal,
  ) {
    this.#sliceStartMs = clock.monotonicMs()
  }

  /** @returns null while the time slice lasts, otherwise a promise to await @throws the signal's reason */
  pauseIfDue(): Promise<void> | null {
    if (this.clock.monotonicMs() - this.#sliceStartMs < TIME_SLICE_MS) return null
    return this.#startNextSlice()
  }

  async #startNextSlice(): Promise<void> {
    const activity = activities.current
    activities.switchTo(null)
    await nextTurn()
    activities.switchTo(activity)
    this.signal.throwIfAborted()
    this.#sliceStartMs = this.clock.monotonicMs()
  }
}

/**
 * Calls `visit` for each item, and yields to the event loop between time slices, so the state may change in between.
 * @param itemsPerCheck lower it if a single item can take much longer than 50 µs
 * @throws the error from `onGone` if the client disconnects; ServiceRefused memory-budget-used
 */
export async function visitInSlices<T>(
  access: Access,
  items: Iterable<T>,
  visit: (item: T) => void,
  itemsPerCheck: number = ITEMS_PER_CHECK,
): Promise<void> {
  const gone = new AbortController()
  const slicer = new TimeSlicer(access.service.internal.clock, gone.signal)
  const unsubscribe = access.client.onGone(reason => gone.abort(reason))
  let visited = 0
  try {
    for (const item of items) {
      visit(item)
      visited += 1
      const pause = visited % itemsPerCheck === 0 ? slicer.pauseIfDue() : null
      if (pause === null) continue
      // The pause is marked as handled, because nobody awaits it if the client lacks memory.
      pause.catch(() => undefined)
      access.client.keepsRows?.(item, Array.isArray(items) ? items.length : visited)
      await pause
    }
  } finally {
    unsubscribe()
  }
}

/** Yields items until the caller has put `limit` of them in `collected`. */
export function* upToLimit<Item>(
  items: Iterable<Item>,
  collected: readonly unknown[],
  limit: number,
): Generator<Item> {
  for (const item of items) {
    if (collected.length >= limit) return
    yield item
  }
}

/** By VRF id, the networks that may match a search, in tree order. null stands for all networks. */
export type NetworkCandidates = ReadonlyMap<number, readonly Network[]> | null

export function networksIn(
  reads: NetworkReads,
  vrfId: number,
  candidates: NetworkCandidates,
): Iterable<Network> {
  return candidates === null ? reads.networksInTreeOrder(vrfId) : (candidates.get(vrfId) ?? [])
}

/** Yields the networks of all the VRFs in one sequence, so that time slicing also works across many small VRFs. */
export function* networksOf(
  reads: NetworkReads,
  vrfs: readonly Vrf[],
  candidates: NetworkCandidates = null,
): Generator<readonly [Vrf, Network]> {
  for (const vrf of vrfs)
    for (const network of networksIn(reads, vrf.id, candidates)) yield [vrf, network]
}
