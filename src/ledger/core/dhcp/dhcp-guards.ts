// What other rules must observe, so that no address goes to a second DHCP client while the first may still use it.

import { IMPORTED_TAG } from '../../../lib/index.js'
import {
  HINT_VERSION,
  HOST_VERSION,
  OUTAGE_VERSION,
  PROMISE_VERSION,
} from '../../declarations/command-versions.js'
import { isoTime } from '../../declarations/iso-time.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import { networkRange } from '../../space/address/range.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import { DEFAULT_VRF_ID } from '../../space/networks/vrf-table.js'
import { type GrantCheckContext, knownPlaceOf, refuseTouches } from '../access/touch.js'
import { claimExpiryMs, correctedExpiryMs } from '../claims/expiry-shift.js'
import { holdersOf } from '../claims/holder.js'
import type { Range } from '../claims/range.js'
import { namedRange } from '../claims/range-places.js'
import type { CommandContext } from '../command-context.js'
import { invalid, type Refused, refuse } from '../decision.js'
import type { Allocation, Network } from '../entities.js'
import { claimText } from '../history/images.js'
import type { ClusterIdentity } from '../ports.js'
import { oncePerCommand, READS_MAX, readsSpent, spendReads } from '../read-budget.js'
import { hasMac, macsOf } from './host.js'
import { DHCP_HOLDER_PREFIX, isDhcpLease, isInScope, withMacMax } from './leases.js'
import {
  assumedUntilMs,
  type DhcpPromise,
  type PromiseWarning,
  promisesOf,
  shiftedMsOf,
  unrecordedAcksFrom,
} from './promises.js'
import { dhcpOf, leaseMsOf } from './scope.js'
import { scopesOf, servingNode, staticsInside } from './served.js'
import { nodesOnWire } from './shared-wires.js'

export function isServed({ space }: CommandContext, network: Network, address: bigint): boolean {
  return isInScope(network, address, id => space.ranges.get(id)?.range ?? null)
}

/** Each new MAC of an address can add one. Those that end first go, so the address is held no shorter. */
const promisesMax = (version: number) => (version < HOST_VERSION ? 8 : 32)
/** Among so many, the lowest promised address is found; beyond, the one that is promised longest. */
const CLIENTS_MAX = 256

/** What the clients of a live or held allocation were told, the latest first. None before command version 13. */
export function promisesIn(context: CommandContext, claim: Allocation): DhcpPromise[] {
  if (claim.details === null || context.version < PROMISE_VERSION) return []
  const { state, space, timeMs: nowMs } = context
  // The end of a lease, or of its hold, may still be owed a correction of the clock.
  const endMs = isDhcpLease(claim) ? claimExpiryMs(claim) : null
  const field = claim.status === 'allocated' ? 'expiresMs' : 'heldUntilMs'
  const corrected =
    endMs === null
      ? claim
      : { ...claim, [field]: correctedExpiryMs(context, { ...claim, expiresMs: endMs }) }
  const servingId = servingNode(space.node(claim.networkId))?.network.id
  return promisesOf(corrected, { cluster: state.cluster, nowMs }, servingId)
}

/** @param promises the latest first */
export function withPromises(
  { state, timeMs, version }: CommandContext,
  claim: Allocation,
  promises: readonly DhcpPromise[],
): Allocation {
  if (claim.details === null) return claim
  const shiftedMs = shiftedMsOf(state.cluster)
  const stored = promises
    .toSorted((a, b) => b.untilMs - a.untilMs)
    .slice(0, promisesMax(version))
    .map(({ mac, untilMs }) => ({ mac, untilMs: untilMs - shiftedMs }))
  const details = { ...claim.details, promises: stored, promisesAtMs: timeMs - shiftedMs }
  return { ...claim, details }
}

/** A lease keeps what its address has promised to other MACs, as its own client cannot give that up. */
export function withOthersPromises(
  context: CommandContext,
  lease: Allocation,
  former: Allocation,
): Allocation {
  const others = promisesIn(context, former).filter(({ mac }) => mac !== lease.details?.mac)
  return others.length === 0 || context.version < HOST_VERSION
    ? lease
    : withPromises(context, lease, others)
}

/** For a static address that changes or ends: what was only assumed is written down, so that no change shortens it. */
export function withPromisesPreserved(
  context: CommandContext,
  before: Allocation,
  after: Allocation,
): Allocation {
  if (context.state.cluster?.unrecordedAcks === undefined || isDhcpLease(before)) return after
  const promises = promisesIn(context, before)
  return promises.length === 0 ? after : withPromises(context, after, promises)
}

/** For the cluster's identity, when promises begin. */
export function unrecordedAcks(context: CommandContext): Pick<ClusterIdentity, 'unrecordedAcks'> {
  const { cluster } = context.state
  const scopes = scopesOf(context.space).map(network => ({
    networkId: network.id,
    ...networkRange(network),
    leaseSeconds: dhcpOf(network)?.leaseSeconds ?? 0,
  }))
  if (cluster === null || scopes.length === 0) return {}
  const withSpans = unrecordedAcksFrom(cluster, context.timeMs, scopes)
  const { spans: _, ...earlier } = withSpans
  const acks = context.version < HINT_VERSION ? earlier : withSpans
  if (context.version < OUTAGE_VERSION) return { unrecordedAcks: acks }
  return { unrecordedAcks: { ...acks, lastId: context.rows.lastId('allocation') } }
}

/** Until when a client may use the address, if the allocation ends without its knowing; null if there is no client. */
export function usedUntilMs(context: CommandContext, claim: Allocation): number | null {
  if (isDhcpLease(claim)) return correctedExpiryMs(context, claim)
  if (context.version >= PROMISE_VERSION) return promisesIn(context, claim)[0]?.untilMs ?? null
  if (claim.kind !== 'address' || !claim.details?.mac) return null
  // Before version 13, a static address is promised without an entry in the log. In a range, the next client would get it at once.
  const network = context.space.node(claim.networkId)?.network
  const scope = network && dhcpOf(network)
  if (!scope || !isServed(context, network, claim.first)) return null
  const promisedMs = context.timeMs + leaseMsOf(scope)
  return claim.expiresMs === null
    ? promisedMs
    : Math.min(promisedMs, correctedExpiryMs(context, claim))
}

/** The allocation with a new expiry, which is not before its client's time is over. A lease becomes static by that. */
export function withExpiry(
  context: CommandContext,
  claim: Allocation,
  askedMs: number | null,
): Allocation {
  // What a static address has promised outlasts its expiry as a hold.
  if (context.version >= PROMISE_VERSION && !isDhcpLease(claim))
    return askedMs === claim.expiresMs
      ? claim
      : withPromisesPreserved(context, claim, { ...claim, expiresMs: askedMs })
  const expiresMs = askedMs && Math.max(askedMs, usedUntilMs(context, claim) ?? askedMs)
  if (claim.details?.dhcp !== true) return { ...claim, expiresMs }
  const { dhcp: _, isNamed: __, confirmedAt: _at, isPxe: _pxe, ...details } = claim.details
  const tags = claim.tags.filter(tag => tag !== IMPORTED_TAG)
  const made = { ...withoutClient(claim), tags, details, expiresMs }
  const promises = promisesIn(context, claim)
  return promises.length === 0 ? made : withPromises(context, made, promises)
}

export function withoutClient(claim: Allocation): Allocation {
  const { holders: _, ...unheld } = claim
  const holders = holdersOf(claim).filter(name => !name.startsWith(DHCP_HOLDER_PREFIX))
  return holders.length === 0 ? unheld : { ...unheld, holders }
}

/** A lease has one client, which tells its MAC. */
export function checkLeaseEdit(old: Allocation, { details }: Allocation): Refused | null {
  if (!isDhcpLease(old)) return null
  const reason = `cannot change while ${claimText(old)} is a DHCP lease; make it static first`
  if (details?.mac !== old.details?.mac) return invalid('mac_address', details?.mac, reason)
  return details?.shared ? invalid('shared', true, reason) : null
}

/** An edit does not mark a lease as imported, as a second client with its MAC would then get the address too. */
export function editedTags(
  { version }: CommandContext,
  old: Allocation,
  tags: readonly string[],
): readonly string[] {
  const mayHaveIt =
    version < PROMISE_VERSION || !isDhcpLease(old) || old.tags.includes(IMPORTED_TAG)
  return mayHaveIt ? tags : tags.filter(tag => tag !== IMPORTED_TAG)
}

/** The promise that a new MAC would break. The former device learns of the change only when it next asks. */
export function displacedPromise(
  context: CommandContext,
  old: Allocation,
  edited: Allocation,
): DhcpPromise | null {
  if (macsOf(edited).every(mac => hasMac(old, mac))) return null
  return promisesIn(context, old).find(({ mac }) => !hasMac(edited, mac)) ?? null
}

export function warnOfPromise(
  context: CommandContext,
  code: PromiseWarning['code'],
  claim: Allocation,
  { mac, untilMs }: DhcpPromise,
): void {
  context.warn({ code, ip: claimText(claim), mac, until: isoTime(untilMs) })
}

/** Under `own_only`, another's MAC would draw that client to the caller's address. */
export function checkMayUseMac(
  context: CommandContext,
  node: NetworkNode,
  mac: string,
): Refused | null {
  if (context.rights === null) return null
  const serving = context.version >= PROMISE_VERSION ? servingNode(node) : node
  if (serving?.network.dhcp === undefined) return null
  const check = () => checkUsersOfMac(context as GrantCheckContext, { node, serving }, mac)
  if (context.version < PROMISE_VERSION) return check()
  const rows = readsSpent(context, 'macs')
  if (rows > READS_MAX) return refuse({ code: 'too-many-rows', rows, rowsMax: READS_MAX })
  const key = `mac ${mac} in ${node.network.id} under ${serving.network.id}`
  // An import goes on after a refusal, and its later steps may remove the cause.
  return oncePerCommand(context, key, check) && check()
}

function checkUsersOfMac(
  context: GrantCheckContext,
  { node, serving }: Record<'node' | 'serving', NetworkNode>,
  mac: string,
): Refused | null {
  const { rows, space, version } = context
  const spend = (count: number) => spendReads(context, 'macs', count)
  const claimsIn = ({ network }: NetworkNode) => {
    const claims = rows.dhcp.withAnyMac(network.id, mac, withMacMax(version))
    spend(claims.length)
    return claims
  }
  const touchIn = ({ network }: NetworkNode, claims: () => readonly Allocation[]) => ({
    places: [knownPlaceOf(network)],
    what: () => `the MAC address ${mac}`,
    creators: () => claims().map(({ creatorId = null }) => creatorId),
  })
  const touches = [touchIn(node, () => claimsIn(node))]
  // One wire has all these networks, so a grant on one would draw the clients of another.
  for (const scoped of version >= PROMISE_VERSION ? nodesOnWire(space, serving) : []) {
    const inner = staticsInside(rows, space, scoped.network, mac, spend)
    for (const claim of [...(scoped === node ? [] : claimsIn(scoped)), ...inner]) {
      const other = space.node(claim.networkId)
      if (other !== null && other !== node) touches.push(touchIn(other, () => [claim]))
    }
  }
  return refuseTouches(context, 'allocate', touches)
}

export function checkDhcpOff({ network }: NetworkNode): Refused | null {
  if (network.dhcp === undefined) return null
  return refuse({ code: 'dhcp-is-on', cidr: formatCidr(network) })
}

/** For a network that leaves its VRF or is deleted: a new one in its place would know nothing of the clients. */
export function checkNoClients(context: CommandContext, node: NetworkNode): Refused | null {
  return checkDhcpOff(node) ?? checkNoLeasesOrPromises(context, node)
}

export function checkNoLeasesOrPromises(
  context: CommandContext,
  node: NetworkNode,
): Refused | null {
  const lease = context.rows.dhcp.firstLease(node.network.id)
  const [claim, untilMs] = lease ? [lease, claimExpiryMs(lease) ?? 0] : firstPromised(context, node)
  if (claim === null) return null
  const [cidr, until] = [formatCidr(node.network), isoTime(untilMs)]
  return refuse({ code: 'lease-in-the-way', cidr, ip: claimText(claim), until })
}

function firstPromised(context: CommandContext, node: NetworkNode): [Allocation | null, number] {
  const { network } = node
  if (context.version < PROMISE_VERSION || network.family !== 4 || network.vrfId !== DEFAULT_VRF_ID)
    return [null, 0]
  const { dhcp } = context.rows
  // Promises that are only assumed are in no index. A network with more addresses than are read then cannot move,
  // and cannot be deleted either: only live addresses have such promises.
  const servingId = servingNode(node)?.network.id
  const isAssumed =
    assumedUntilMs(context.state.cluster, { ...network, ...node.range }, servingId) !== null
  const clients = dhcp.withClients(network.id, isAssumed ? READS_MAX : CLIENTS_MAX)
  const last = clients.length < CLIENTS_MAX ? null : dhcp.lastPromised(network.id)
  for (const claim of last === null ? clients : [...clients, last]) {
    const [promise] = promisesIn(context, claim)
    if (promise !== undefined) return [claim, promise.untilMs]
  }
  return [null, 0]
}

/** For ranges that would be deleted, or leave the network. */
export function checkNotServed(node: NetworkNode | null, ranges: readonly Range[]): Refused | null {
  const scope = node && dhcpOf(node.network)
  const served = scope && ranges.find(({ id }) => scope.rangeIds.includes(id))
  return served ? refuse({ code: 'range-is-served', ...namedRange(served) }) : null
}
