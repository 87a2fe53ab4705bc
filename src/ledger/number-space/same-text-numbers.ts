// Tracks route targets and distinguishers with the same text in formats 0 and 2, such as `65000:100`, which routers
// treat as one value. Older releases could allocate both, so two pools may hold the same value until one releases it.
import { ALIKE_MAX, alikeKey, type NumberFormat } from './number-format.js'
import { NumberSpace } from './number-space.js'

type Range = { readonly rangeStart: number; readonly rangeEnd: number }

export class SameTextNumbers {
  /** Numbers up to `ALIKE_MAX` that are taken in either format, by `alikeKey`. */
  private readonly spaces = new Map<string, NumberSpace>()
  /** Numbers held twice: `key number` → the second pool's id. */
  private readonly secondHolders = new Map<string, number>()

  /** @param ownSpace numbers of the pool's own format */
  lowestFree(pool: NumberFormat & Range, ownSpace: NumberSpace): number | null {
    const space = this.spaceOf(pool)
    if (space === undefined) return ownSpace.lowestFree(pool)
    const { rangeStart, rangeEnd } = pool
    const sharedRange = { rangeStart, rangeEnd: Math.min(rangeEnd, ALIKE_MAX) }
    const number = rangeStart > ALIKE_MAX ? null : space.lowestFree(sharedRange)
    if (number !== null || rangeEnd <= ALIKE_MAX) return number
    return ownSpace.lowestFree({ rangeStart: Math.max(rangeStart, ALIKE_MAX + 1), rangeEnd })
  }

  /** How many numbers of the range are taken in either format. */
  takenIn(pool: NumberFormat & Range, ownSpace: NumberSpace): number {
    const space = this.spaceOf(pool)
    if (space === undefined || pool.rangeStart > ALIKE_MAX) return ownSpace.takenIn(pool)
    const sharedRange = {
      rangeStart: pool.rangeStart,
      rangeEnd: Math.min(pool.rangeEnd, ALIKE_MAX),
    }
    return ownSpace.takenIn(pool) - ownSpace.takenIn(sharedRange) + space.takenIn(sharedRange)
  }

  /** Id of the pool that holds a number with the same text form. */
  holder(format: NumberFormat, number: number): number | null {
    return number > ALIKE_MAX ? null : (this.spaceOf(format)?.holder(number) ?? null)
  }

  take(pool: NumberFormat & { readonly id: number }, number: number): void {
    const key = alikeKey(pool)
    if (key === null || number > ALIKE_MAX) return
    const space = this.spaces.get(key) ?? new NumberSpace({ ...pool, format: 2 })
    this.spaces.set(key, space)
    if (space.holder(number) === null) space.take(number, pool.id)
    else this.secondHolders.set(`${key} ${number}`, pool.id)
  }

  release(pool: NumberFormat & { readonly id: number }, number: number): void {
    const key = alikeKey(pool)
    const space = key === null ? undefined : this.spaces.get(key)
    if (key === null || space === undefined || number > ALIKE_MAX) return
    const numberKey = `${key} ${number}`
    const secondHolder = this.secondHolders.get(numberKey)
    this.secondHolders.delete(numberKey)
    if (secondHolder === pool.id) return
    space.release(number)
    if (secondHolder !== undefined) space.take(number, secondHolder)
    if (space.takenCount === 0) this.spaces.delete(key)
  }

  private spaceOf(format: NumberFormat): NumberSpace | undefined {
    const key = alikeKey(format)
    return key === null ? undefined : this.spaces.get(key)
  }
}
