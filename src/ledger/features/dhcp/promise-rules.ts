// Records promises (for how long the client of a static address was told that it may use it), and removes a promise
// when its client gives the address up.
import { isFailure } from '../../../lib/index.js'
import {
  endAllocation,
  endHold,
  liveAllocation,
  replaceAllocation,
} from '../../core/claims/allocation-changes.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { answer, type Decision, invalid, refuse } from '../../core/decision.js'
import { promisesIn, withPromises } from '../../core/dhcp/dhcp-guards.js'
import { networkHoldEndMs } from '../../core/dhcp/held-addresses.js'
import { hasMac } from '../../core/dhcp/host.js'
import { claimsOfClient, isDhcpLease } from '../../core/dhcp/leases.js'
import { leaseSecondsMaxAt } from '../../core/dhcp/long-leases.js'
import { hostUntilMs } from '../../core/dhcp/promises.js'
import { isDhcpOn, leaseMsOf } from '../../core/dhcp/scope.js'
import { servingNode } from '../../core/dhcp/served.js'
import { claimText } from '../../core/history/images.js'
import { parseMac } from '../../space/address/mac-text.js'
/** Records a promise for a static address. Like a lease renewal, the promise is not recorded in the audit log. */
export function promiseAddress(
  context: CommandContext,
  command: Command<'dhcp.promise'>,
): Decision {
  const { id, key, seconds } = command
  const claim = liveAllocation(context, { id, ifRevision: null })
  if (isFailure(claim)) return claim
  const mac = parseMac(command.mac)
  const serving = servingNode(context.space.node(claim.networkId))
  const isStatic = claim.kind === 'address' && !isDhcpLease(claim)
  const isServed = serving !== null && isDhcpOn(serving.network)
  if (mac === null || !isServed || !isStatic || !hasMac(claim, mac))
    return invalid(
      'ip',
      claimText(claim),
      `is no static address that DHCP serves to ${command.mac}`,
    )
  const secondsMax = leaseSecondsMaxAt(context.version)
  if (seconds < 1 || seconds > secondsMax)
    return invalid('seconds', seconds, `must be from 1 to ${secondsMax}`)
  const promises = promisesIn(context, claim)
  // The end never moves back, because the client may miss the ACK and rely on the earlier promise. It also always
  // changes, because `dhcp.give-up` compares it to detect that the promise was renewed meanwhile.
  const earlierMs = promises.find(promise => promise.mac === mac)?.untilMs ?? 0
  const untilMs = Math.max(context.timeMs + leaseMsOf({ leaseSeconds: seconds }), earlierMs + 1)
  const others = promises.filter(promise => promise.mac !== mac)
  const allocation = withPromises(context, claim, [{ mac, untilMs }, ...others])
  context.rows.updateAllocation(allocation)
  const { lease } = claimsOfClient(context.rows, serving.network, { key, mac })
  if (lease !== null) endAllocation(context, lease, 'client')
  forgetUnrecordedAcks(context)
  return answer({ type: 'allocation', allocation })
}

/** Removes `unrecordedAcks` once all its times have passed, because it is otherwise written with every batch. */
export function forgetUnrecordedAcks({ rows, state, expiryCutoffMs }: CommandContext): void {
  if (state.cluster?.unrecordedAcks === undefined) return
  const { unrecordedAcks, ...cluster } = state.cluster
  const cutoffMs = expiryCutoffMs - (cluster.time?.shiftedMs ?? 0)
  if (unrecordedAcks.scopes.some(([, untilMs]) => untilMs > cutoffMs)) return
  if (hostUntilMs(unrecordedAcks, unrecordedAcks.hostSeconds) > cutoffMs) return
  state.cluster = cluster
  rows.saveCluster(cluster)
}

/** The client no longer uses its static address, or the address that is held for it. */
export function giveUpPromise(context: CommandContext, command: Command<'dhcp.give-up'>): Decision {
  const { id, mac, untilMs } = command
  const claim = context.rows.allocation(id)
  if (claim === null) return refuse({ code: 'allocation-not-found', id })
  const node = context.space.node(claim.networkId)
  const promises = promisesIn(context, claim)
  const others = promises.filter(promise => promise.mac !== mac || promise.untilMs !== untilMs)
  const isLive = claim.status === 'allocated'
  if (node === null || others.length === promises.length || (isLive && isDhcpLease(claim)))
    return invalid('promise', claimText(claim), 'was renewed or has ended meanwhile')
  const hasStored = !isDhcpLease(claim) || claim.details?.promises !== undefined
  const freed = hasStored ? withPromises(context, claim, others) : claim
  const heldUntilMs = Math.max(others[0]?.untilMs ?? 0, networkHoldEndMs(node, claim))
  if (isLive) context.rows.updateAllocation(freed)
  else if (heldUntilMs <= context.expiryCutoffMs) endHold(context, freed, 'client')
  else {
    const after = { ...freed, heldUntilMs, revision: context.revision }
    replaceAllocation(context, 'allocation.updated', claim, after)
  }
  return answer({ type: 'allocation', allocation: context.rows.allocation(id) ?? freed })
}
