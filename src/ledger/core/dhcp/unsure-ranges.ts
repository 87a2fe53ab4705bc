// Callers do not probe, so they get no address that an unsure scope may have leased.

import { OUTAGE_VERSION } from '../../records/command-versions.js'
import { isoTime } from '../../records/iso-time.js'
import { formatAddress } from '../../space/address/address-text.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import { type AddressRange, networkRange } from '../../space/address/range.js'
import { intersectRanges, type NetworkNode } from '../../space/networks/network-node.js'
import type { CommandContext } from '../command-context.js'
import { type Refused, refuse } from '../decision.js'
import type { Network } from '../entities.js'
import { dhcpOf } from './scope.js'
import { type LostRange, lostUntilMs, unsureUntilMs } from './unsure.js'

export function checkNoLostLease(
  context: CommandContext,
  node: NetworkNode | null,
  wanted: AddressRange,
): Refused | null {
  const { cluster } = context.state
  if (cluster?.lostLeases === undefined || node === null || context.version < OUTAGE_VERSION)
    return null
  const { network } = node
  const clock = { cluster, nowMs: context.timeMs }
  const check = (range: AddressRange | undefined, untilMs: number | null): Refused | null => {
    const common = range && intersectRanges(range, wanted)
    if (!common || untilMs === null) return null
    const [ip, cidr] = [formatAddress(4, common.first), formatCidr(network)]
    return refuse({ code: 'scope-unsure', cidr, ip, until: isoTime(untilMs) })
  }
  for (const id of dhcpOf(network)?.rangeIds ?? []) {
    const refused = check(context.space.ranges.get(id)?.range, unsureUntilMs(network, clock))
    if (refused !== null) return refused
  }
  for (const lost of lostRangesOf(context, network)) {
    const refused = check(addressesOf(lost), lostUntilMs(lost.leaseSeconds, clock))
    if (refused !== null) return refused
  }
  return null
}

/** The ranges of the restore in which a lost lease may still run. */
export function lostRanges({ state: { cluster }, timeMs, version }: CommandContext): LostRange[] {
  if (version < OUTAGE_VERSION) return []
  return (cluster?.lostLeases?.ranges ?? []).filter(
    ({ leaseSeconds }) => lostUntilMs(leaseSeconds, { cluster, nowMs: timeMs }) !== null,
  )
}

/** Found by address, as the network may have been split, merged or made anew; and by id, as it may have moved. */
export function lostRangesOf(context: CommandContext, network: Network): LostRange[] {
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
