// The route targets and distinguishers that a pool may choose: those that no pool has allocated and no VRF uses.
// One structure holds both, because alternating between two would take a step for every VRF in the way.
import type { RouteKind } from '../../../lib/index.js'
import { FreeSpace } from '../free-space/free-space.js'
import { ASN_MAX } from './number-format.js'
import { TakenNumbers } from './taken-numbers.js'

/** All values of one kind with the same text before the colon. Their format makes no difference to a router. */
export type RouteSpaceId = { readonly kind: RouteKind; readonly administrator: string }

type NumberRange = { readonly rangeStart: number; readonly rangeEnd: number }

type RouteSpace = {
  readonly free: FreeSpace
  readonly used: Set<number>
  /** Used by a VRF, but allocated by no pool. */
  readonly onlyUsed: TakenNumbers
}

const ALL_NUMBERS = { first: 0n, last: BigInt(ASN_MAX) }

export class RouteNumbers {
  readonly #spaces = new Map<string, RouteSpace>()

  constructor(private readonly isAllocated: (id: RouteSpaceId, number: number) => boolean) {}

  /** O(log n). */
  lowestFree(id: RouteSpaceId, { rangeStart, rangeEnd }: NumberRange): number | null {
    const space = this.#spaces.get(keyOf(id))
    const first =
      space === undefined ? rangeStart : space.free.intervals(BigInt(rangeStart), 1)[0]?.first
    return first === undefined || first > rangeEnd ? null : Number(first)
  }

  /** How many numbers of the range a VRF uses although no pool has allocated them. */
  onlyUsedIn(id: RouteSpaceId, { rangeStart, rangeEnd }: NumberRange): number {
    return this.#spaces.get(keyOf(id))?.onlyUsed.between(rangeStart, rangeEnd) ?? 0
  }

  setUsed(id: RouteSpaceId, number: number, isUsed: boolean): void {
    const { used } = this.#spaceOf(id)
    if (isUsed) used.add(number)
    else used.delete(number)
    this.update(id, number)
  }

  /** Call it after the number has been allocated or released. */
  update(id: RouteSpaceId, number: number): void {
    const { free, used, onlyUsed } = this.#spaceOf(id)
    const isAllocated = this.isAllocated(id, number)
    const isFree = !isAllocated && !used.has(number)
    const isOnlyUsed = !isAllocated && !isFree
    const value = BigInt(number)
    const wasFree = free.isFree(value, value)
    if (isFree && !wasFree) free.release(value, value)
    if (!isFree && wasFree) free.take(value, value)
    const wasOnlyUsed = onlyUsed.holder(number) !== null
    if (isOnlyUsed && !wasOnlyUsed) onlyUsed.add(number, 0)
    if (!isOnlyUsed && wasOnlyUsed) onlyUsed.delete(number)
    if (isFree && free.isFree(ALL_NUMBERS.first, ALL_NUMBERS.last)) this.#spaces.delete(keyOf(id))
  }

  #spaceOf(id: RouteSpaceId): RouteSpace {
    const key = keyOf(id)
    let space = this.#spaces.get(key)
    if (space === undefined) {
      space = { free: new FreeSpace(ALL_NUMBERS), used: new Set(), onlyUsed: new TakenNumbers() }
      this.#spaces.set(key, space)
    }
    return space
  }
}

function keyOf({ kind, administrator }: RouteSpaceId): string {
  return `${kind} ${administrator}`
}
