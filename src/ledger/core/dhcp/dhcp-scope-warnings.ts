// What may surprise somebody who has DHCP serve a range or a network.

import { SETTINGS_VERSION, settingsOfRule, withHostSettings } from '../../../lib/index.js'
import { HINT_VERSION, PROMISE_VERSION } from '../../declarations/command-versions.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import { formatIpv4 } from '../../space/address/ipv4-text.js'
import type { AddressRange } from '../../space/address/range.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import { warnIfNotServed } from '../claims/reservation-details.js'
import type { CommandContext } from '../command-context.js'
import type { Network } from '../entities.js'
import { READS_MAX, readsSpent, spendReads } from '../read-budget.js'
import { warnOfHostsIn } from './host-warnings.js'
import { gapsIn } from './passed-over.js'
import { type DhcpScope, dhcpOf, type Equipment } from './scope.js'
import { optionsOfScope, unfitOptions } from './scope-options.js'
import { equipmentOf } from './served.js'

const RESERVATIONS_READ_MAX = 1000
const RESERVATIONS_NAMED_MAX = 5

/** A scope's ranges, and the addresses of servers and routers in them. */
type Served = {
  readonly network: Network
  readonly ranges: readonly AddressRange[]
  readonly equipment: ReadonlyMap<number, Equipment>
}

export function servedIn(
  { state: { space, cluster } }: Pick<CommandContext, 'state'>,
  { network }: NetworkNode,
): Served {
  const ranges = (dhcpOf(network)?.rangeIds ?? []).flatMap(id => space.ranges.get(id)?.range ?? [])
  const isServed = (ip: number) => ranges.some(({ first, last }) => first <= ip && ip <= last)
  const all = ranges.length === 0 ? [] : [...equipmentOf(network, cluster)]
  return { network, ranges, equipment: new Map(all.filter(([ip]) => isServed(ip))) }
}

/** Call it after the change. Nobody is told again of what was so before it. */
export function warnOfScopeChange(
  context: CommandContext,
  node: NetworkNode,
  before: Served,
): void {
  if (context.version < PROMISE_VERSION) return
  const { ranges, equipment } = servedIn(context, node)
  if (context.version >= HINT_VERSION)
    warnOfLeasesIn(
      context,
      node,
      before.ranges.filter(old => !ranges.includes(old)).flatMap(old => gapsIn(old, ranges)),
    )
  for (const [ip, what] of [...equipment].sort(([a], [b]) => a - b))
    if (!before.equipment.has(ip))
      context.warn({ code: 'range-has-equipment', ip: formatIpv4(ip), what })
  warnOfHostsIn(context, node, before)
}

function warnOfLeasesIn(
  context: CommandContext,
  { network }: NetworkNode,
  givenUp: readonly AddressRange[],
): void {
  if (readsSpent(context, 'leases') > READS_MAX) return
  const count = givenUp.reduce(
    (sum, part) => sum + context.rows.dhcp.leaseCountIn(network.id, part),
    0,
  )
  spendReads(context, 'leases', count)
  if (count > 0) context.warn({ code: 'leases-left-ranges', cidr: formatCidr(network), count })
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

/** A change of other settings does not warn again. */
export function warnOfNewOptions(context: CommandContext, before: Network, scope: DhcpScope): void {
  if (context.version < SETTINGS_VERSION) return
  const [old, cidr] = [dhcpOf(before), formatCidr(before)]
  const textOf = (one: DhcpScope | null) => one && JSON.stringify(optionsOfScope(before, one))
  const warn = (subject: string, was: DhcpScope | null, now: DhcpScope) => {
    const options = textOf(was) === textOf(now) ? '' : unfitOptions(before, now, context)
    if (options !== '') context.warn({ code: 'options-do-not-fit', subject, options })
  }
  warn(cidr, old, scope)
  // Each rule would repeat the scope's warning.
  if (scope.rules === undefined || unfitOptions(before, scope, context) !== '') return
  for (const rule of scope.rules) {
    const earlier = old?.rules?.find(({ name }) => name === rule.name)
    const was = old && earlier ? withHostSettings(old, settingsOfRule(earlier)) : null
    warn(`the rule ${rule.name} in ${cidr}`, was, withHostSettings(scope, settingsOfRule(rule)))
  }
}
