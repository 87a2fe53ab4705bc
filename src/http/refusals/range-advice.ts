// Tells a client that a network without space still has free addresses in its ranges, and how to use them.
import type { Refusal } from '../../ledger/index.js'
import type { Reads } from '../../service/index.js'
import type { ErrorFields } from '../answer/api-error.js'

/** The sentence follows the refusal's own message, which stays as it is because programs match it. */
export type RangeAdvice = { readonly sentence: string; readonly fields: ErrorFields }

/** @param reads limited to what the caller may see */
export function rangeAdvice(refusal: Refusal, reads: Reads): RangeAdvice | null {
  if (refusal.code === 'step-refused') return rangeAdvice(refusal.refusal, reads)
  if (refusal.code !== 'no-space') return null
  const { free = 0n, offered = 0n } = reads.plan.fullness(refusal.networkId) ?? {}
  const inRanges = free - offered
  if (inRanges === 0n) return null
  // A range provides only single addresses.
  const remedy =
    refusal.wanted === '1'
      ? 'allocate with range_id or a specific ip, or shrink a range'
      : 'shrink a range to make room'
  return {
    sentence: `Its ranges have ${inRanges} free ${inRanges === 1n ? 'address' : 'addresses'}, which automatic allocation skips; ${remedy}.`,
    fields: { free_in_ranges: String(inRanges) },
  }
}
