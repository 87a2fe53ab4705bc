// Callers do not probe, so they get no address that an unsure scope may have leased.

import { OUTAGE_VERSION } from '../../records/command-versions.js'
import { isoTime } from '../../records/iso-time.js'
import { formatAddress } from '../../space/address/address-text.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import type { AddressRange } from '../../space/address/range.js'
import { intersectRanges, type NetworkNode } from '../../space/networks/network-node.js'
import type { CommandContext } from '../command-context.js'
import { type Refused, refuse } from '../decision.js'
import { dhcpOf } from './scope.js'
import { unsureUntilMs } from './unsure.js'

export function checkNoLostLease(
  context: CommandContext,
  node: NetworkNode | null,
  wanted: AddressRange,
): Refused | null {
  const { cluster } = context.state
  if (cluster?.lostLeases === undefined || node === null || context.version < OUTAGE_VERSION)
    return null
  const { network } = node
  const untilMs = unsureUntilMs(network, { cluster, nowMs: context.timeMs })
  if (untilMs === null) return null
  for (const id of dhcpOf(network)?.rangeIds ?? []) {
    const range = context.space.ranges.get(id)?.range
    const common = range && intersectRanges(range, wanted)
    if (!common) continue
    const [ip, cidr] = [formatAddress(4, common.first), formatCidr(network)]
    return refuse({ code: 'scope-unsure', cidr, ip, until: isoTime(untilMs) })
  }
  return null
}
