// Ends the time in which scopes are unsure: on an operator's word, or because it has passed.

import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { type Decision, done, refuse } from '../../core/decision.js'
import { leaseSecondsMaxAt } from '../../core/dhcp/long-leases.js'
import { leaseMsOf } from '../../core/dhcp/scope.js'
import { scopesOf } from '../../core/dhcp/served.js'
import { type LostLeases, type LostRange, unsureUntilMs } from '../../core/dhcp/unsure.js'
import { lostRanges, lostRangesOf } from '../../core/dhcp/unsure-ranges.js'
import type { Network } from '../../core/entities.js'
import { PROMISE_VERSION } from '../../declarations/command-versions.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import { networkRange } from '../../space/address/range.js'

export function resumeDhcp(context: CommandContext, command: Command<'dhcp.resume'>): Decision {
  const { state, space } = context
  const { networkId: id } = command
  const network = id === null ? null : space.node(id)?.network
  if (network === undefined) return refuse({ code: 'network-not-found', id: id ?? 0 })
  const { cluster } = state
  const lost = cluster?.lostLeases
  if (cluster === null || lost === undefined) return done()
  if (network === null) save(context, null)
  else {
    const opened = lostRangesOf(context, network)
    if (!isUnsure(context, network) && opened.length === 0) return done()
    const ranges = lost.ranges?.flatMap(one =>
      opened.includes(one) ? partsOutside(one, network) : one,
    )
    save(context, { ...lost, resumed: [...lost.resumed, network.id], ...(ranges && { ranges }) })
  }
  forgetLostLeases(context)
  const cidr = network && formatCidr(network)
  context.record('dhcp.resumed', 'cluster', cluster.clusterId, null, { cidr })
  return done()
}

/** Writes down whose time is over, so that it does not come back when a lease time is raised. */
export function forgetLostLeases(context: CommandContext): void {
  const lost = context.state.cluster?.lostLeases
  if (lost === undefined || context.version < PROMISE_VERSION) return
  const scopes = scopesOf(context.space)
  const sure = scopes.filter(network => !isUnsure(context, network)).map(({ id }) => id)
  // Without a scope, the time goes on for those that the lost cluster may have had.
  const areScopesSure =
    scopes.length === 0
      ? context.stampMs >=
        lost.sinceMs + leaseMsOf({ leaseSeconds: leaseSecondsMaxAt(context.version) })
      : sure.length === scopes.length
  const isOver = areScopesSure && lostRanges(context).length === 0
  // The clock that the restore read may have been ahead.
  const sinceMs = Math.min(lost.sinceMs, context.stampMs)
  const resumed = [...new Set([...lost.resumed, ...sure])]
  save(context, isOver ? null : { ...lost, sinceMs, resumed })
}

/** After a split, a range may span several networks. */
function partsOutside(lost: LostRange, network: Network): LostRange[] {
  const { first, last } = networkRange(network)
  const parts = [
    { ...lost, last: Number(first) - 1 },
    { ...lost, first: Number(last) + 1 },
  ]
  return parts.filter(part => part.first <= part.last)
}

function isUnsure(
  { state: { cluster }, timeMs: nowMs }: CommandContext,
  network: Network,
): boolean {
  return unsureUntilMs(network, { cluster, nowMs }) !== null
}

function save({ rows, state }: CommandContext, lostLeases: LostLeases | null): void {
  if (state.cluster === null) return
  const { lostLeases: _, ...sure } = state.cluster
  state.cluster = lostLeases === null ? sure : { ...sure, lostLeases }
  rows.saveCluster(state.cluster)
}
