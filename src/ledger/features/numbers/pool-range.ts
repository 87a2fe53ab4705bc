// Checks the range of a new number pool, and a change of that range.
import { because } from '../../../lib/index.js'
import type { CommandContext } from '../../core/command-context.js'
import { invalid, type Refused, refuse } from '../../core/decision.js'
import type { NumberPool } from '../../core/entities.js'
import {
  formatNumber,
  type NumberSpaceId,
  numberLimits,
} from '../../space/numbers/number-format.js'

type Range = Pick<NumberPool, 'rangeStart' | 'rangeEnd'>

export function checkRange(pool: NumberSpaceId & Range): Refused | null {
  const { rangeStart, rangeEnd } = pool
  const { first, last } = numberLimits(pool)
  const isInLimits = (number: number) =>
    Number.isInteger(number) && number >= first && number <= last
  const reason = because('whole-number-between', { min: first, max: last })
  if (!isInLimits(rangeStart)) return invalid('range_start', rangeStart, reason)
  if (!isInLimits(rangeEnd)) return invalid('range_end', rangeEnd, reason)
  if (rangeStart <= rangeEnd) return null
  return invalid('range_end', rangeEnd, `must not be below the start, ${rangeStart}`)
}

/** A pool must keep all its allocated numbers, and must not grow into a neighbouring pool. */
export function checkNewRange(
  context: CommandContext,
  pool: NumberPool,
  range: Range,
): Refused | null {
  const resized = { ...pool, ...range }
  return (
    checkRange(resized) ?? checkKeepsNumbers(context, resized) ?? checkFree(context, pool, resized)
  )
}

export function checkInRange(pool: NumberPool, number: number): Refused | null {
  if (number >= pool.rangeStart && number <= pool.rangeEnd) return null
  return refuse({ code: 'number-outside-pool', pool: pool.name, value: formatNumber(pool, number) })
}

function checkKeepsNumbers({ rows }: CommandContext, resized: NumberPool): Refused | null {
  const span = rows.allocatedSpan(resized.id)
  return span && (checkInRange(resized, span.lowest) ?? checkInRange(resized, span.highest))
}

/**
 * A pool that already shares numbers with this one is no obstacle. Otherwise the pool of all AS numbers, which an import
 * creates for numbers without a pool, would keep every other pool of AS numbers from growing.
 */
function checkFree(
  { numbers }: CommandContext,
  pool: NumberPool,
  resized: NumberPool,
): Refused | null {
  const sharing = new Set(numbers.overlapping(pool))
  const neighbour = numbers.overlapping(resized).find(other => !sharing.has(other))
  if (neighbour === undefined) return null
  return refuse({
    code: 'number-pools-overlap',
    pool: pool.name,
    other: neighbour.name,
    first: formatNumber(neighbour, neighbour.rangeStart),
    last: formatNumber(neighbour, neighbour.rangeEnd),
  })
}
