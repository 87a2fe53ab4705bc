// Ends a number's allocation ("claim") when the number is released or its pool is deleted.

import { type EndCause, requireMayEnd } from '../../core/claims/ending.js'
import type { CommandContext } from '../../core/command-context.js'
import type { NumberClaim, NumberPool } from '../../core/entities.js'
import { numberImage } from '../../core/history/images.js'
import { warnOfVrfUse } from './vrf-uses.js'

/** @param pool may already be deleted @returns the updated claim */
export function endNumberClaim(
  context: CommandContext,
  claim: NumberClaim,
  pool: NumberPool,
  cause: EndCause,
  releasedMs = context.timeMs,
): NumberClaim {
  requireMayEnd(context, { numbersOf: pool }, cause)
  const { revision } = context
  const after: NumberClaim = { ...claim, status: 'released', releasedMs, revision }
  context.rows.updateNumberClaim(after)
  context.numbers.release(pool, claim.value)
  const images = [numberImage(claim, pool), numberImage(after, pool)] as const
  context.record('number.released', 'number', claim.id, ...images)
  warnOfVrfUse(context, 'vrf-keeps-number', pool, claim.value)
  return after
}
