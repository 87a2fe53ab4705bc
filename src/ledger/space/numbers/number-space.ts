// One number space: all numbers of one kind (VLAN id, AS number, route target or route distinguisher). For the last
// two, each format and administrator field (the part before the colon) has its own space.
// Its pools may overlap, and a number taken in one of them is taken in all.
import { FreeSpace } from '../free-space/free-space.js'
import { type NumberSpaceId, numberLimits } from './number-format.js'
import { TakenNumbers } from './taken-numbers.js'

type NumberRange = { readonly rangeStart: number; readonly rangeEnd: number }

export class NumberSpace {
  /** Invariant: a number is in `free` exactly when it is not in `taken`. */
  private readonly free: FreeSpace
  private readonly taken = new TakenNumbers()
  /** How many pools use this space. A space with no pools and no taken numbers is discarded. */
  pools = 0

  constructor(spaceId: NumberSpaceId) {
    const { first, last } = numberLimits(spaceId)
    this.free = new FreeSpace({ first: BigInt(first), last: BigInt(last) })
  }

  get takenCount(): number {
    return this.taken.size
  }

  /** O(log n). null when none is free. */
  lowestFree({ rangeStart, rangeEnd }: NumberRange): number | null {
    const [free] = this.free.intervals(BigInt(rangeStart), 1)
    return free === undefined || free.first > BigInt(rangeEnd) ? null : Number(free.first)
  }

  /** Id of the pool that handed out the number; null when it is free. */
  holder(number: number): number | null {
    return this.taken.holder(number)
  }

  /** How many numbers of the range are taken, by whatever pool. */
  takenIn({ rangeStart, rangeEnd }: NumberRange): number {
    return this.taken.between(rangeStart, rangeEnd)
  }

  take(number: number, poolId: number): void {
    this.free.take(BigInt(number), BigInt(number))
    this.taken.add(number, poolId)
  }

  release(number: number): void {
    this.free.release(BigInt(number), BigInt(number))
    this.taken.delete(number)
  }
}
