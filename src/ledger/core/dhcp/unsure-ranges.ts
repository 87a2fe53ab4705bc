// Callers do not probe, so they get no address that an unsure scope may have leased.

import { OUTAGE_VERSION } from '../../declarations/command-versions.js'
import { isoTime } from '../../declarations/iso-time.js'
import { formatAddress } from '../../space/address/address-text.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import { type AddressRange, networkRange } from '../../space/address/range.js'
import { intersectRanges, type NetworkNode } from '../../space/networks/network-node.js'
import type { CommandContext } from '../command-context.js'
import { type Refused, refuse } from '../decision.js'
import type { Network } from '../entities.js'
import { dhcpOf } from './scope.js'
import { type LostRange, lostUntilMs, unsureUntilMs } from './unsure.js'

export type Moment = Pick<CommandContext, 'state' | 'timeMs' | 'version'>

export function checkNoLostLease(
  context: CommandContext,
  node: NetworkNode | null,
  wanted: AddressRange,
): Refused | null {
  if (context.state.cluster?.lostLeases === undefined || node === null) return null
  for (const closed of closedRangesOf(context, node.network)) {
    const common = intersectRanges(closed, wanted)
    if (common === null) continue
    const [ip, cidr] = [formatAddress(4, common.first), formatCidr(node.network)]
    return refuse({ code: 'scope-unsure', cidr, ip, until: isoTime(closed.untilMs) })
  }
  return null
}

/** Those that its unsure scope serves, and then those that were served at the restore. */
export function closedRangesOf(
  moment: Moment,
  network: Network,
): (AddressRange & { readonly untilMs: number })[] {
  const { cluster, space } = moment.state
  if (cluster?.lostLeases === undefined || moment.version < OUTAGE_VERSION) return []
  const clock = { cluster, nowMs: moment.timeMs }
  const closed = (range: AddressRange | undefined, untilMs: number | null) =>
    range === undefined || untilMs === null ? [] : { first: range.first, last: range.last, untilMs }
  return [
    ...(dhcpOf(network)?.rangeIds ?? []).flatMap(id =>
      closed(space.ranges.get(id)?.range, unsureUntilMs(network, clock)),
    ),
    ...lostRangesOf(moment, network).flatMap(lost =>
      closed(addressesOf(lost), lostUntilMs(lost.leaseSeconds, clock)),
    ),
  ]
}

/** The ranges of the restore in which a lost lease may still run. */
export function lostRanges({ state: { cluster }, timeMs, version }: Moment): LostRange[] {
  if (version < OUTAGE_VERSION) return []
  return (cluster?.lostLeases?.ranges ?? []).filter(
    ({ leaseSeconds }) => lostUntilMs(leaseSeconds, { cluster, nowMs: timeMs }) !== null,
  )
}

/** Found by address, as the network may have been split, merged or made anew; and by id, as it may have moved. */
export function lostRangesOf(context: Moment, network: Network): LostRange[] {
  if (network.family !== 4) return []
  const extent = networkRange(network)
  return lostRanges(context).filter(
    lost =>
      (lost.vrfId === network.vrfId || lost.networkId === network.id) &&
      intersectRanges(addressesOf(lost), extent) !== null,
  )
}

function addressesOf({ first, last }: LostRange): AddressRange {
  return { first: BigInt(first), last: BigInt(last) }
}
