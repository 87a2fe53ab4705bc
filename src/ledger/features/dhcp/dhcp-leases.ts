// Creates, renews and ends DHCP leases on behalf of the nodes' DHCP servers. A renewal that changes only the expiry
// time is not recorded in the audit log.

import { because, IMPORTED_TAG, isFailure, LONG_LEASE_SECONDS_MAX } from '../../../lib/index.js'
import { readAddress } from '../../core/checks.js'
import {
  endAllocation,
  endClaim,
  endHold,
  liveAllocation,
  replaceAllocation,
} from '../../core/claims/allocation-changes.js'
import { claimChosenAddresses } from '../../core/claims/allocation-creation.js'
import { newDetails, releasedDetails, withNaming } from '../../core/claims/allocation-details.js'
import {
  correctedExpiryMs,
  forgetKeptLeases,
  noteExpiryChange,
} from '../../core/claims/expiry-shift.js'
import { checkMayAllocate } from '../../core/claims/region-checks.js'
import { converting } from '../../core/claims/reservation-life.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { answer, type Decision, invalid, refuse } from '../../core/decision.js'
import {
  isServed,
  promisesIn,
  withOthersPromises,
  withoutClient,
} from '../../core/dhcp/dhcp-guards.js'
import {
  claimsOfClient,
  DECLINED,
  isClientNamed,
  isDhcpLease,
  leaseHolder,
  withMacMax,
} from '../../core/dhcp/leases.js'
import { noteLeaseLength, WEEK_LEASE_MS } from '../../core/dhcp/long-leases.js'
import { dhcpOf, isDhcpOn, leaseMsOf } from '../../core/dhcp/scope.js'
import { labelOf, takeName } from '../../core/dns/lease-names.js'
import { isUnpublished } from '../../core/dns/published.js'
import type { Allocation } from '../../core/entities.js'
import { claimText } from '../../core/history/images.js'
import { changesNothing } from '../../core/no-change.js'
import { parseMac } from '../../space/address/mac-text.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import { endHint, isBarred, isHintNow, replaceableOccupants } from './lease-obstacles.js'
import { forgetUnrecordedAcks } from './promise-rules.js'

const DECLINED_HOLD_MS = 3_600_000
/** Every packet reads all allocations with its MAC, so a flood of client identifiers must not create too many. */
const LEASES_PER_MAC_MAX = 256

export function giveLease(context: CommandContext, command: Command<'dhcp.lease'>): Decision {
  const { networkId, ip, key } = command
  const node = context.space.node(networkId)
  if (node === null) return refuse({ code: 'network-not-found', id: networkId })
  const address = readAddress('ip', ip)
  if (isFailure(address)) return address
  const mac = parseMac(command.mac)
  if (mac === null) return invalid('mac', command.mac, because('mac'))
  if (!/^(?:[\da-f]{2})+$/i.test(key)) return invalid('key', key, 'must be bytes in hex')
  const { network } = node
  const { value } = address
  const scope = dhcpOf(network)
  if (
    scope === null ||
    !isDhcpOn(network) ||
    address.family !== 4 ||
    !isServed(context, network, value)
  )
    return invalid('ip', ip, 'lies in no range that DHCP serves')
  const { seconds: leaseSeconds = scope.leaseSeconds } = command
  if (leaseSeconds < 1 || leaseSeconds > LONG_LEASE_SECONDS_MAX)
    return invalid('seconds', leaseSeconds, `must be from 1 to ${LONG_LEASE_SECONDS_MAX}`)
  const { lease, withMac } = claimsOfClient(
    context.rows,
    network,
    { key, mac },
    context.rows.dhcp.withMac(networkId, mac, withMacMax(context.version)),
  )
  const request = { holder: leaseHolder(key), ttlMs: leaseMsOf({ leaseSeconds }), ...command, mac }
  if (isBarred(context, network, value, command.isOwn || lease?.first === value))
    return invalid('ip', ip, 'belongs to a server or router')
  const isHint = lease !== null && isHintNow(context, network, lease)
  if (lease?.first === value)
    return renew(context, withRenewalFlags(context, lease, request, isHint), request)
  if (
    lease !== null &&
    !isHint &&
    !command.isMoving &&
    !lease.details?.isPxe &&
    isServed(context, network, lease.first) &&
    !isBarred(context, network, lease.first, true)
  )
    return refuse({ code: 'holder-differs', name: request.holder, value: claimText(lease) })
  const replaceable = replaceableOccupants(context, node, address, request)
  if (isFailure(replaceable)) return replaceable
  const { held, hint, discovered } = replaceable
  if (withMac.length >= LEASES_PER_MAC_MAX)
    return invalid('mac', mac, `has ${LEASES_PER_MAC_MAX} addresses in this network`)
  const refused = checkMayAllocate(node)
  if (refused !== null) return refused
  if (isHint) endHint(context, lease)
  else if (lease !== null) endAllocation(context, lease, 'client')
  if (hint !== null) endHint(context, hint)
  const allocation =
    held === null
      ? converting(context, discovered, () =>
          createLease(context, node, value, request, request.ttlMs),
        )
      : leaseHeldAddress(context, node, held, request)
  forgetUnrecordedAcks(context)
  return answer({ type: 'allocation', allocation })
}

type LeaseRequest = Command<'dhcp.lease'> & { readonly holder: string; readonly ttlMs: number }

/**
 * Leases an address that is on hold for this client. The lease lasts at least as long as the earlier promise, because
 * the client may miss the ACK and keep relying on that promise.
 */
function leaseHeldAddress(
  context: CommandContext,
  node: NetworkNode,
  held: Allocation,
  request: LeaseRequest,
): Allocation {
  const promises = promisesIn(context, held)
  const ttlMs = Math.max(request.ttlMs, (promises[0]?.untilMs ?? 0) - context.timeMs)
  endHold(context, held, 'client')
  const lease = createLease(context, node, held.first, request, ttlMs)
  const allocation = withOthersPromises(context, lease, held)
  if (allocation !== lease) context.rows.updateAllocation(allocation)
  return allocation
}

function createLease(
  context: CommandContext,
  node: NetworkNode,
  first: bigint,
  request: LeaseRequest,
  ttlMs: number,
): Allocation {
  const { mac, holder } = request
  if (ttlMs > WEEK_LEASE_MS) noteLeaseLength(context, ttlMs)
  detachImportedHolder(context, request)
  const place = { first, last: first, kind: 'address', prefixLength: null } as const
  const { vrfId, family } = node.network
  const details = newDetails(context, { mac })
  details.dhcp = true
  if (request.isPxe) details.isPxe = true
  const wish = {
    id: 0,
    vrfId,
    family,
    first,
    kind: 'address',
    hostname: labelOf(request.hostname),
    details,
    holders: [holder],
    status: 'allocated',
  } as const
  const hostname = takeName(context, wish, false)
  const facts = { hostname, description: null, owner: null, tags: [], details, ttlMs, holder }
  return claimChosenAddresses(context, node, place, facts)
}

/**
 * Updates the flags that a renewal changes without an audit log entry: a hint becomes a confirmed lease, and `isPxe`
 * records whether boot firmware has the lease.
 */
function withRenewalFlags(
  { revision }: CommandContext,
  lease: Allocation,
  { isPxe }: LeaseRequest,
  isHint: boolean,
): Allocation {
  if (lease.details === null || !(isHint || isPxe || lease.details.isPxe)) return lease
  const { isPxe: _, ...details } = lease.details
  return {
    ...lease,
    details: { ...details, ...(isHint && { confirmedAt: revision }), ...(isPxe && { isPxe }) },
  }
}

function renew(context: CommandContext, lease: Allocation, request: LeaseRequest): Decision {
  if (request.ttlMs > WEEK_LEASE_MS) noteLeaseLength(context, request.ttlMs)
  const refreshed: Allocation = {
    ...lease,
    tags: lease.tags.filter(tag => tag !== IMPORTED_TAG),
    details: lease.details && { ...lease.details, mac: request.mac },
    holders: [request.holder],
  }
  const updated = isClientNamed(lease)
    ? withClientsName(context, refreshed, request.hostname)
    : refreshed
  // The expiry never moves back, because the client may miss the ACK and keep its old lease time. It also always
  // changes, because `dhcp.end` compares it to detect that the lease was renewed meanwhile.
  const expiresMs = Math.max(context.timeMs + request.ttlMs, correctedExpiryMs(context, lease) + 1)
  if (changesNothing(context, lease, updated)) {
    const allocation = { ...lease, expiresMs }
    context.rows.updateAllocation(allocation)
    const times = { before: lease.expiresMs, after: expiresMs }
    noteExpiryChange(context, { kind: 'claim', id: lease.id }, times)
    forgetKeptLeases(context)
    return answer({ type: 'allocation', allocation })
  }
  detachImportedHolder(context, request)
  const after = { ...updated, expiresMs, revision: context.revision }
  const allocation = replaceAllocation(context, 'allocation.updated', lease, after)
  return answer({ type: 'allocation', allocation })
}

/** @param sent the host name that the client sent, or null to keep the lease's current name */
function withClientsName(
  context: CommandContext,
  lease: Allocation,
  sent: string | null,
): Allocation {
  const hostname = sent === null ? lease.hostname : labelOf(sent)
  const ownsName = hostname === lease.hostname && !isUnpublished(lease)
  const wish = withNaming({ ...lease, hostname }, { unpublished: false })
  return { ...wish, hostname: takeName(context, wish, ownsName) }
}

/**
 * Removes the client's holder name from an allocation that is not a lease. An import may have put it on an allocation
 * that no cutover has converted.
 */
function detachImportedHolder(context: CommandContext, { holder, networkId }: LeaseRequest): void {
  const [row] = context.rows.holders.named(holder, 'allocation', networkId)
  const other = row === undefined ? null : context.rows.allocation(row.id)
  if (other === null || isDhcpLease(other)) return
  const after = { ...withoutClient(other), revision: context.revision }
  replaceAllocation(context, 'allocation.updated', other, after)
}

/** Also sets the lease's expiry to the present, so that it cannot be restored with its remaining time. */
export function endLease(context: CommandContext, command: Command<'dhcp.end'>): Decision {
  const { id, expiresMs, declined } = command
  const lease = liveAllocation(context, { id, ifRevision: null })
  if (isFailure(lease)) return lease
  if (!isDhcpLease(lease) || lease.expiresMs !== expiresMs)
    return invalid('lease', claimText(lease), 'was renewed or made static meanwhile')
  const other = promisesIn(context, lease).find(({ mac }) => mac !== lease.details?.mac)
  const heldUntilMs = Math.max(
    other?.untilMs ?? 0,
    declined ? context.timeMs + DECLINED_HOLD_MS : 0,
  )
  const allocation = endClaim(
    context,
    lease,
    {
      ...lease,
      status: 'released',
      details: declined ? releasedDetails(lease.details, DECLINED) : lease.details,
      expiresMs: context.expiryCutoffMs,
      heldUntilMs: heldUntilMs || null,
    },
    'client',
  )
  return answer({ type: 'allocation', allocation })
}
