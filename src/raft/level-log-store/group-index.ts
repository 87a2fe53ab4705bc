// In-memory index of the log's groups, so that reads and truncation can locate entries without querying LevelDB.
import type { Index } from '../core/index.js'
import type { LogPoint } from './group-codec.js'
import type { GroupRef } from './log-walk.js'

/**
 * A group is a run of entries stored as one LevelDB value. The groups are sorted by their first log index, and each
 * ends where the next begins. A "position" is a group's place in this list.
 */
export class GroupIndex {
  readonly #refs: GroupRef[]

  constructor(refs: readonly GroupRef[]) {
    this.#refs = [...refs]
  }

  get count(): number {
    return this.#refs.length
  }

  at(position: number): GroupRef | undefined {
    return this.#refs[position]
  }

  /** Position of the group that holds `index`, -1 when it lies below all of them. */
  positionOf(index: Index): number {
    let low = 0
    let high = this.#refs.length
    while (low < high) {
      const middle = (low + high) >>> 1
      if ((this.#refs[middle]?.first ?? Infinity) <= index) low = middle + 1
      else high = middle
    }
    return low - 1
  }

  /** Index, term and CRC of the entry just before the group at `position`. */
  pointBefore(position: number): LogPoint | undefined {
    const ref = this.#refs[position]
    return ref && { index: ref.first - 1, term: ref.previousTerm, crc: ref.previousCrc }
  }

  /** The first log index of each group from `position` onward. */
  firstsFrom(position: number): Index[] {
    return this.#refs.slice(position).map(ref => ref.first)
  }

  /** Replaces the groups from `position` onward with `added`. */
  replaceFrom(position: number, added: readonly GroupRef[]): void {
    this.#refs.length = position
    for (const ref of added) this.#refs.push(ref)
  }

  /** Forgets the `count` lowest groups. @returns their first indexes. */
  dropLowest(count: number): Index[] {
    return this.#refs.splice(0, count).map(ref => ref.first)
  }
}
