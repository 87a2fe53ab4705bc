// What may surprise somebody who has DHCP serve a range or a network.

import { PROMISE_VERSION } from '../../records/command-versions.js'
import { formatIpv4 } from '../../space/address/ipv4-text.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import { warnIfNotServed } from '../claims/reservation-details.js'
import type { CommandContext } from '../command-context.js'
import { dhcpOf } from './scope.js'
import { equipmentOf } from './served.js'

const RESERVATIONS_READ_MAX = 1000
const RESERVATIONS_NAMED_MAX = 5

/** The addresses of servers and routers that lie in the network's served ranges, with what they are. */
export function equipmentInRanges({ space, state }: CommandContext, { network }: NetworkNode) {
  const ranges = (dhcpOf(network)?.rangeIds ?? []).flatMap(id => space.ranges.get(id)?.range ?? [])
  if (ranges.length === 0) return []
  const isServed = (ip: number) => ranges.some(({ first, last }) => first <= ip && ip <= last)
  return [...equipmentOf(network, state.cluster)].filter(([ip]) => isServed(ip))
}

/** Call it after the change. @param before `equipmentInRanges` before it: nobody is told of those again */
export function warnOfEquipment(
  context: CommandContext,
  node: NetworkNode,
  before: ReturnType<typeof equipmentInRanges>,
): void {
  if (context.version < PROMISE_VERSION) return
  const known = new Map(before)
  for (const [ip, what] of equipmentInRanges(context, node).sort(([a], [b]) => a - b))
    if (!known.has(ip)) context.warn({ code: 'range-has-equipment', ip: formatIpv4(ip), what })
}

/** For a network whose scope is new: a reservation with a MAC looks like a static address, and is none. */
export function warnOfReservations(context: CommandContext, { network, range }: NetworkNode): void {
  if (context.version < PROMISE_VERSION) return
  const withMac = context.rows
    .reservationsIn(network.id, range.first, range.last, RESERVATIONS_READ_MAX)
    .filter(({ details, discovered }) => details?.mac && !discovered)
  for (const reservation of withMac.slice(0, RESERVATIONS_NAMED_MAX))
    warnIfNotServed(context, reservation)
}
