// Remembers on the leader when entries were appended, so that it can tell how long they have waited for a follower.
import type { Index } from './types.js'

/** Beyond this, every second sample is dropped. Otherwise a member that stays down would make the list grow forever. */
const SAMPLES_MAX = 4_096

/** The entries from `firstIndex` up to the next sample were appended just before that tick. */
type Sample = { readonly firstIndex: Index; readonly tick: number }

/** The log is sampled once per tick, so that appending an entry costs nothing extra. */
export class EntryAges {
  #samples: Sample[] = []
  #tick = 0
  #lastIndex: Index = 0

  /** @param storedByAll no age is needed up to this index */
  tick(lastIndex: Index, storedByAll: Index): void {
    this.#tick++
    if (lastIndex <= this.#lastIndex) return
    this.#samples.splice(0, Math.max(0, this.#positionOf(storedByAll + 1)))
    if (this.#samples.length >= SAMPLES_MAX)
      this.#samples = this.#samples.filter((_, position) => position % 2 === 0)
    this.#samples.push({ firstIndex: this.#lastIndex + 1, tick: this.#tick })
    this.#lastIndex = lastIndex
  }

  /** Entries of earlier leaders count from this leader's election. The age is infinite if it has been forgotten. */
  ticksOf(index: Index): number {
    if (index > this.#lastIndex) return 0
    const sample = this.#samples[this.#positionOf(index)]
    return sample === undefined ? Number.POSITIVE_INFINITY : this.#tick - sample.tick
  }

  /** The position of the sample that covers the index; -1 if there is none. */
  #positionOf(index: Index): number {
    let low = 0
    let high = this.#samples.length
    while (low < high) {
      const middle = (low + high) >> 1
      if ((this.#samples[middle] as Sample).firstIndex <= index) low = middle + 1
      else high = middle
    }
    return low - 1
  }
}
