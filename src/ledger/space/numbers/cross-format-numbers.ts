// Tracks route targets and distinguishers with the same text in formats 0 and 2, such as `65000:100`, which routers
// treat as one value. (Format 0 has a 2-byte AS number and a 4-byte number; format 2 is the other way round.)
// Older versions could allocate both, so two pools may hold the same value until one releases it.
import { CROSS_FORMAT_NUMBER_MAX, crossFormatKey, type NumberSpaceId } from './number-format.js'
import { NumberSpace } from './number-space.js'

type Range = { readonly rangeStart: number; readonly rangeEnd: number }

export class CrossFormatNumbers {
  /** Numbers up to `CROSS_FORMAT_NUMBER_MAX` that are taken in either format, by `crossFormatKey`. */
  private readonly spaces = new Map<string, NumberSpace>()
  /** Numbers that two pools hold: the second pool's id, by `crossFormatKey` and number. */
  private readonly secondHolders = new Map<string, number>()

  /** The pool's lowest number that is free in both formats. @param ownSpace the numbers of its own format */
  lowestFree(pool: NumberSpaceId & Range, ownSpace: NumberSpace): number | null {
    const space = this.spaceOf(pool)
    if (space === undefined) return ownSpace.lowestFree(pool)
    const { rangeStart, rangeEnd } = pool
    const sharedRange = { rangeStart, rangeEnd: Math.min(rangeEnd, CROSS_FORMAT_NUMBER_MAX) }
    const number = rangeStart > CROSS_FORMAT_NUMBER_MAX ? null : space.lowestFree(sharedRange)
    if (number !== null || rangeEnd <= CROSS_FORMAT_NUMBER_MAX) return number
    return ownSpace.lowestFree({
      rangeStart: Math.max(rangeStart, CROSS_FORMAT_NUMBER_MAX + 1),
      rangeEnd,
    })
  }

  /** How many numbers of the range are taken in either format. */
  takenIn(pool: NumberSpaceId & Range, ownSpace: NumberSpace): number {
    const space = this.spaceOf(pool)
    if (space === undefined || pool.rangeStart > CROSS_FORMAT_NUMBER_MAX)
      return ownSpace.takenIn(pool)
    const sharedRange = {
      rangeStart: pool.rangeStart,
      rangeEnd: Math.min(pool.rangeEnd, CROSS_FORMAT_NUMBER_MAX),
    }
    return ownSpace.takenIn(pool) - ownSpace.takenIn(sharedRange) + space.takenIn(sharedRange)
  }

  /** Id of the pool that holds a number with the same text form. */
  holder(format: NumberSpaceId, number: number): number | null {
    return number > CROSS_FORMAT_NUMBER_MAX ? null : (this.spaceOf(format)?.holder(number) ?? null)
  }

  take(pool: NumberSpaceId & { readonly id: number }, number: number): void {
    const key = crossFormatKey(pool)
    if (key === null || number > CROSS_FORMAT_NUMBER_MAX) return
    const space = this.spaces.get(key) ?? new NumberSpace({ ...pool, format: 2 })
    this.spaces.set(key, space)
    if (space.holder(number) === null) space.take(number, pool.id)
    else this.secondHolders.set(`${key} ${number}`, pool.id)
  }

  release(pool: NumberSpaceId & { readonly id: number }, number: number): void {
    const key = crossFormatKey(pool)
    const space = key === null ? undefined : this.spaces.get(key)
    if (key === null || space === undefined || number > CROSS_FORMAT_NUMBER_MAX) return
    const numberKey = `${key} ${number}`
    const secondHolder = this.secondHolders.get(numberKey)
    this.secondHolders.delete(numberKey)
    if (secondHolder === pool.id) return
    space.release(number)
    if (secondHolder !== undefined) space.take(number, secondHolder)
    if (space.takenCount === 0) this.spaces.delete(key)
  }

  private spaceOf(format: NumberSpaceId): NumberSpace | undefined {
    const key = crossFormatKey(format)
    return key === null ? undefined : this.spaces.get(key)
  }
}
