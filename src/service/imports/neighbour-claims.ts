// Most files list neighbouring addresses in order. One query for many of them costs far less than one for each.
import { type Occupant, rangeOfOccupant } from '../../store/index.js'
import type { View } from '../view.js'

/** An address continues a run if it is at most this far above the one before. */
const GAP_MAX = 4n
const RUN_LENGTH_MIN = 4
const AHEAD_ADDRESSES_MAX = 128
const ADDRESSES_END = 1n << 128n

/** The occupant of each address from `first` on, as the state had them at `appliedIndex`. */
type Stretch = {
  readonly appliedIndex: number
  readonly first: bigint
  readonly occupants: readonly (Occupant | null)[]
}

/** Reads ahead by as many addresses as the run has had so far, so a file in another order causes no needless reads. */
export class NeighbourClaims {
  #networkId = 0
  #address = 0n
  #runLength = 0
  #stretch: Stretch | null = null

  constructor(private readonly view: Pick<View, 'reads' | 'appliedIndex'>) {}

  /** @returns null if the address is free, and undefined if the caller must ask the state itself */
  at(networkId: number, address: bigint): Occupant | null | undefined {
    const gap = address - this.#address
    const continuesRun = networkId === this.#networkId && gap >= 0n && gap <= GAP_MAX
    this.#networkId = networkId
    this.#address = address
    const isOutdated =
      this.#stretch !== null && this.#stretch.appliedIndex !== this.view.appliedIndex()
    if (!continuesRun || isOutdated) this.#endRun()
    else this.#runLength += Number(gap)
    const known = this.#stretch?.occupants[Number(address - this.#stretch.first)]
    if (known !== undefined || this.#runLength < RUN_LENGTH_MIN) return known
    return this.#readAhead(networkId, address)
  }

  #endRun(): void {
    this.#runLength = 0
    this.#stretch = null
  }

  #readAhead(networkId: number, first: bigint): Occupant | null | undefined {
    const { reads } = this.view
    const count = Math.min(this.#runLength, AHEAD_ADDRESSES_MAX, Number(ADDRESSES_END - first))
    const last = first + BigInt(count - 1)
    // Claims and the gateway never overlap, so the one further place is enough to reveal any reservation.
    const found = reads.occupants(networkId, first, last, count + 1)
    // A reservation may overlap other occupants, and is cut to the range that was asked for.
    if (found.some(({ kind }) => kind === 'reservation')) {
      this.#endRun()
      return undefined
    }
    const occupants = new Array<Occupant | null>(count).fill(null)
    for (const occupant of found) {
      const range = rangeOfOccupant(occupant)
      occupants.fill(
        occupant,
        Math.max(0, Number(range.first - first)),
        Number(range.last - first) + 1,
      )
    }
    this.#stretch = { appliedIndex: this.view.appliedIndex(), first, occupants }
    return occupants[0]
  }
}
