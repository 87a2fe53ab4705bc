// Tells a client that a full network or range has import reservations, and which of them to cancel first.
// These are fields, because programs match the message of the refusal.
import {
  keptSpans,
  keptSpanText,
  networkRange,
  type Refusal,
  type Reservation,
  rangeSize,
} from '../../ledger/index.js'
import type { Reads } from '../../service/index.js'
import type { ErrorFields } from '../answer/api-error.js'

/** @param reads limited to what the caller may see */
export function keptFields(refusal: Refusal, reads: Reads): ErrorFields {
  const kept = keptInTheWay(refusal, reads).filter(one => !one.isFormerGateway)
  const vrf = kept[0] && reads.vrf(kept[0].vrfId)
  if (!vrf) return {}
  // A single address is probably a device's, so it is suggested only if there is nothing else.
  const ofRanges = kept.filter(({ mentionedAs }) => mentionedAs !== 'address')
  const longest = keptSpans(ofRanges.length > 0 ? ofRanges : kept).reduce((best, span) =>
    rangeSize(span) > rangeSize(best) ? span : best,
  )
  return {
    vrf: vrf.name,
    import_reservations: kept.length,
    import_reserved_range: keptSpanText(longest),
  }
}

function keptInTheWay(refusal: Refusal, reads: Reads): readonly Reservation[] {
  if (refusal.code === 'step-refused') return keptInTheWay(refusal.refusal, reads)
  if (refusal.code === 'range-full') {
    const range = reads.plan.range(refusal.rangeId)
    return range === null ? [] : reads.keptIn(range.networkId, range)
  }
  const network = refusal.code === 'no-space' ? reads.network(refusal.networkId) : null
  if (network === null) return []
  // A request for the network gets no address from its ranges, so freeing those would not help.
  return reads
    .keptIn(network.id, networkRange(network))
    .filter(({ first }) => reads.plan.rangesOf(network.id, { first, last: first }, 1).length === 0)
}
