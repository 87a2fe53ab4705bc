// NetBox's API marks the runs that it makes as IP ranges, with the custom field `ip_range`. Such a run and a range never
// overlap, whichever comes first. Any other run is an ordinary allocation, which a range may contain.
import { isMarkedRange } from '../../../lib/index.js'
import { PROMISE_VERSION } from '../../declarations/command-versions.js'
import type { AddressRange } from '../../space/address/range.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import type { CommandContext } from '../command-context.js'
import type { Refused } from '../decision.js'
import type { Allocation } from '../entities.js'
import { addressTaken } from './address-holders.js'
import { rangeText } from './range.js'
import { rangeInTheWay } from './range-places.js'

/** Bounds the work of one command. NetBox's API looks at all of them before it sends one. */
const CLAIMS_SCANNED_MAX = 4000

type Run = Pick<Allocation, 'first' | 'last' | 'kind' | 'details'>

function isMarkedRun({ kind, details }: Run): boolean {
  return kind === 'run' && isMarkedRange(details?.customFields)
}

/** For a new allocation. */
export function checkNoRangeAround(node: NetworkNode, run: Run): Refused | null {
  const [range] = isMarkedRun(run) ? (node.ranges?.overlapping(run, 1) ?? []) : []
  if (range === undefined) return null
  return rangeInTheWay(rangeText({ ...run, family: range.family }), range)
}

/** For an allocation that is edited, or restored and so has no `old`. */
export function checkMarking(
  { version }: CommandContext,
  node: NetworkNode,
  run: Run,
  old?: Run,
): Refused | null {
  return version < PROMISE_VERSION || (old && isMarkedRun(old))
    ? null
    : checkNoRangeAround(node, run)
}

/** For the ends of a new or changed range. */
export function checkNoMarkedRunIn(
  context: CommandContext,
  node: NetworkNode,
  { first, last }: AddressRange,
): Refused | null {
  if (node.liveRangeCount === 0) return null
  const claims = context.rows.claimsIn(node.network.id, first, last, CLAIMS_SCANNED_MAX)
  const run = claims.find(claim => claim.status === 'allocated' && isMarkedRun(claim))
  if (run === undefined) return null
  return addressTaken(context, node, run.first > first ? run.first : first)
}
