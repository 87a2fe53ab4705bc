// Gives, renews and ends DHCP leases, for the servers in the nodes. A renewal that changes only the expiry is quiet.

import { because, IMPORTED_TAG, isFailure, LONG_LEASE_SECONDS_MAX } from '../../../lib/index.js'
import { readAddress } from '../../core/checks.js'
import { claimChosenAddresses } from '../../core/claims/allocation-creation.js'
import { newDetails, releasedDetails, withNaming } from '../../core/claims/allocation-details.js'
import {
  endAllocation,
  endClaim,
  endHold,
  liveAllocation,
  replaceAllocation,
} from '../../core/claims/allocations.js'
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
import { endHint, isBarred, isHintNow, whatYields } from './lease-obstacles.js'
import { forgetUnrecordedAcks } from './promise-rules.js'

const DECLINED_HOLD_MS = 3_600_000
/** Each packet reads all that have its MAC, so a flood of client ids must not make them many. */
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
  const asked = { holder: leaseHolder(key), ttlMs: leaseMsOf({ leaseSeconds }), ...command, mac }
  if (isBarred(context, network, value, command.isOwn || lease?.first === value))
    return invalid('ip', ip, 'belongs to a server or router')
  const isHint = lease !== null && isHintNow(context, network, lease)
  if (lease?.first === value) return renew(context, marked(context, lease, asked, isHint), asked)
  if (
    lease !== null &&
    !isHint &&
    !command.isMoving &&
    !lease.details?.isPxe &&
    isServed(context, network, lease.first) &&
    !isBarred(context, network, lease.first, true)
  )
    return refuse({ code: 'holder-differs', name: asked.holder, value: claimText(lease) })
  const yielding = whatYields(context, node, address, asked)
  if (isFailure(yielding)) return yielding
  const { held, hint, discovered } = yielding
  if (withMac.length >= LEASES_PER_MAC_MAX)
    return invalid('mac', mac, `has ${LEASES_PER_MAC_MAX} addresses in this network`)
  const refused = checkMayAllocate(node)
  if (refused !== null) return refused
  if (isHint) endHint(context, lease)
  else if (lease !== null) endAllocation(context, lease, 'released')
  if (hint !== null) endHint(context, hint)
  const allocation =
    held === null
      ? converting(context, discovered, () => create(context, node, value, asked, asked.ttlMs))
      : leaseHeld(context, node, held, asked)
  forgetUnrecordedAcks(context)
  return answer({ type: 'allocation', allocation })
}

type Asked = Command<'dhcp.lease'> & { readonly holder: string; readonly ttlMs: number }

/** The client may miss the answer, and keep what it was told before. */
function leaseHeld(
  context: CommandContext,
  node: NetworkNode,
  held: Allocation,
  asked: Asked,
): Allocation {
  const promises = promisesIn(context, held)
  const ttlMs = Math.max(asked.ttlMs, (promises[0]?.untilMs ?? 0) - context.timeMs)
  endHold(context, held)
  const lease = create(context, node, held.first, asked, ttlMs)
  const allocation = withOthersPromises(context, lease, held)
  if (allocation !== lease) context.rows.updateAllocation(allocation)
  return allocation
}

function create(
  context: CommandContext,
  node: NetworkNode,
  first: bigint,
  asked: Asked,
  ttlMs: number,
): Allocation {
  const { mac, holder } = asked
  if (ttlMs > WEEK_LEASE_MS) noteLeaseLength(context, ttlMs)
  freeHolder(context, asked)
  const place = { first, last: first, kind: 'address', prefixLength: null } as const
  const { vrfId, family } = node.network
  const details = newDetails(context, { mac })
  details.dhcp = true
  if (asked.isPxe) details.isPxe = true
  const wish = {
    id: 0,
    vrfId,
    family,
    first,
    kind: 'address',
    hostname: labelOf(asked.hostname),
    details,
    holders: [holder],
    status: 'allocated',
  } as const
  const hostname = takeName(context, wish, false)
  const facts = { hostname, description: null, owner: null, tags: [], details, ttlMs, holder }
  return claimChosenAddresses(context, node, place, facts)
}

/** With what a renewal notes quietly: that it is no longer a hint, and whether firmware has it. */
function marked(
  { revision }: CommandContext,
  lease: Allocation,
  { isPxe }: Asked,
  isHint: boolean,
): Allocation {
  if (lease.details === null || !(isHint || isPxe || lease.details.isPxe)) return lease
  const { isPxe: _, ...details } = lease.details
  return {
    ...lease,
    details: { ...details, ...(isHint && { confirmedAt: revision }), ...(isPxe && { isPxe }) },
  }
}

function renew(context: CommandContext, lease: Allocation, asked: Asked): Decision {
  if (asked.ttlMs > WEEK_LEASE_MS) noteLeaseLength(context, asked.ttlMs)
  const heard: Allocation = {
    ...lease,
    tags: lease.tags.filter(tag => tag !== IMPORTED_TAG),
    details: lease.details && { ...lease.details, mac: asked.mac },
    holders: [asked.holder],
  }
  const updated = isClientNamed(lease) ? withClientsName(context, heard, asked.hostname) : heard
  // Never earlier, as the client may miss the answer. Never the same, as `dhcp.end` tells renewals apart by it.
  const expiresMs = Math.max(context.timeMs + asked.ttlMs, correctedExpiryMs(context, lease) + 1)
  if (changesNothing(context, lease, updated)) {
    const allocation = { ...lease, expiresMs }
    context.rows.updateAllocation(allocation)
    const times = { before: lease.expiresMs, after: expiresMs }
    noteExpiryChange(context, { kind: 'claim', id: lease.id }, times)
    forgetKeptLeases(context)
    return answer({ type: 'allocation', allocation })
  }
  freeHolder(context, asked)
  const after = { ...updated, expiresMs, revision: context.revision }
  const allocation = replaceAllocation(context, 'allocation.updated', lease, after)
  return answer({ type: 'allocation', allocation })
}

/** @param sent null keeps the name that the lease has */
function withClientsName(
  context: CommandContext,
  lease: Allocation,
  sent: string | null,
): Allocation {
  const hostname = sent === null ? lease.hostname : labelOf(sent)
  const hasIt = hostname === lease.hostname && !isUnpublished(lease)
  const wish = withNaming({ ...lease, hostname }, { unpublished: false })
  return { ...wish, hostname: takeName(context, wish, hasIt) }
}

/** An import may have given the client's holder to an allocation that was never taken over. */
function freeHolder(context: CommandContext, { holder, networkId }: Asked): void {
  const [row] = context.rows.holders.named(holder, 'allocation', networkId)
  const other = row === undefined ? null : context.rows.allocation(row.id)
  if (other === null || isDhcpLease(other)) return
  const after = { ...withoutClient(other), revision: context.revision }
  replaceAllocation(context, 'allocation.updated', other, after)
}

/** The lease's time is over then, so it cannot be restored as it was. */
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
  const allocation = endClaim(context, lease, {
    ...lease,
    status: 'released',
    details: declined ? releasedDetails(lease.details, DECLINED) : lease.details,
    expiresMs: context.expiryCutoffMs,
    heldUntilMs: heldUntilMs || null,
  })
  return answer({ type: 'allocation', allocation })
}
