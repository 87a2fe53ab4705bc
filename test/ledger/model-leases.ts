// DHCP leases. Part of the slow reference model that the ledger is compared with. The tests send valid scopes, keys and
// MACs, no names, and only addresses of the scope's network.
import {
  type Allocation,
  type Command,
  dhcpOf,
  formatAddress,
  type Network,
} from '../../src/ledger/index.js'
import { note } from './model-cases.js'
import type { ModelClaims } from './model-claims.js'
import { noDetails } from './model-details.js'
import { edited } from './model-edits.js'
import { isKept, isNobodys } from './model-kept.js'
import {
  allMacs,
  keptMsOf,
  plainHoldEndMs,
  promised,
  promising,
  yielding,
} from './model-promises.js'
import { refuse } from './model-refused.js'
import type { ModelSightings } from './model-sightings.js'
import { contains, isFree, isLive, single } from './model-space.js'

const HOUR_MS = 3_600_000

export function served(claims: ModelClaims, { networkId, scope }: Command<'dhcp.set'>): Network {
  const old = claims.findNetwork(networkId)
  const pingCheck = scope.pingCheck ?? dhcpOf(old)?.pingCheck ?? true
  const { enabled = dhcpOf(old)?.enabled ?? true, ...settings } = scope
  const dhcp = JSON.stringify({ ...settings, pingCheck, ...(!enabled && { enabled }) })
  const network = edited(claims.now, old, { ...old, dhcp })
  claims.space.replaceNetwork(network)
  return network
}

function serves({ space }: ModelClaims, network: Network, address: bigint): boolean {
  const { rangeIds = [] } = dhcpOf(network) ?? {}
  return space.ranges.some(range => rangeIds.includes(range.id) && contains(range, single(address)))
}

export function leased(
  claims: ModelClaims,
  command: Command<'dhcp.lease'>,
  { seen }: ModelSightings,
  nodeAddresses: readonly string[],
): Allocation {
  const { now } = claims
  const { ip, key, mac, isOwn, isPxe } = command
  const network = claims.findNetwork(command.networkId)
  const { leaseSeconds = 0, enabled = true } = dhcpOf(network) ?? {}
  const isServed = (address: bigint) => serves(claims, network, address)
  const { value, cell } = claims.own(network, ip)
  if (!enabled || !isServed(value)) refuse('invalid')
  const own = leaseOf(claims, network.id, key, mac)
  const isOthersServer = dhcpOf(network)?.dnsServers.includes(ip) && !isOwn && own?.first !== value
  if (nodeAddresses.includes(ip) || isOthersServer) refuse('invalid')
  const name = `dhcp/${key}`
  const ttlMs = keptMsOf(command.seconds ?? leaseSeconds)
  if (own?.first === value) {
    const { isPxe: _, ...kept } = own.details ?? noDetails()
    const marked = { ...own, details: { ...kept, ...(isPxe && { isPxe }) } }
    const updated = edited(now, marked, {
      ...marked,
      holders: [name],
      details: { ...marked.details, mac },
    })
    const expiresMs = Math.max(now.timeMs + ttlMs, Number(own.expiresMs) + 1)
    return claims.put({ ...updated, expiresMs })
  }
  const mayLeave = own?.details?.isPxe || command.isMoving
  if (
    own &&
    !mayLeave &&
    isServed(own.first) &&
    !nodeAddresses.includes(formatAddress(4, own.first))
  )
    refuse('holder-differs')
  // Only a client that is at the address already gets it, as that is no automatic choice.
  const found =
    isNobodys(cell.reservation) &&
    (seen.get(value)?.mac ?? (isOwn && mac)) === mac &&
    cell.reservation
  if (isKept(cell.reservation) && !found) note('a kept address not leased')
  const hold = yielding(now, network, cell, { mac })
  if (!isFree(cell) && !found && !hold) refuse('address-taken')
  if (own) claims.end(own, 'released')
  const toldMs = hold ? Number(promised(now, hold)[0]?.untilMs) - now.timeMs : 0
  if (hold) claims.put({ ...hold, heldUntilMs: null, revision: now.revision })
  const place = { ...single(value), kind: 'address', prefixLength: null } as const
  const nothing = { hostname: null, description: null, owner: null, tags: [] }
  const client = {
    details: { ...noDetails(), mac, dhcp: true, ...(isPxe && { isPxe }) },
    holders: [name],
  }
  const lease = claims.claim(network, place, {
    ...nothing,
    ...client,
    ttlMs: Math.max(ttlMs, toldMs),
  })
  const end = { allocationId: lease.id, endedMs: now.timeMs, revision: now.revision }
  if (found) claims.putReservation({ ...found, ...end, status: 'converted' })
  const others = hold ? promised(now, hold).filter(one => one.mac !== mac) : []
  return others.length > 0 ? claims.put(promising(now, lease, others)) : lease
}

function leaseOf(
  { space }: ModelClaims,
  networkId: number,
  key: string,
  mac: string,
): Allocation | undefined {
  const live = space.allocations.filter(one => isLive(one) && one.networkId === networkId)
  return (
    live.find(one => one.holders?.includes(`dhcp/${key}`)) ??
    live.find(({ details }) => details?.isPxe && details.mac === mac)
  )
}

export function acknowledged(claims: ModelClaims, command: Command<'dhcp.promise'>): Allocation {
  const { now } = claims
  const { id, key, mac, seconds } = command
  const claim = claims.findLive({ id, ifRevision: null })
  const isOff = dhcpOf(claims.findHome(claim.networkId))?.enabled === false
  if (isOff || claim.details?.dhcp || !allMacs(claim.details).includes(mac)) refuse('invalid')
  const earlier = promised(now, claim)
  const ends = earlier.filter(one => one.mac === mac).map(({ untilMs }) => untilMs + 1)
  const promise = { mac, untilMs: Math.max(now.timeMs + keptMsOf(seconds), ...ends) }
  const lease = leaseOf(claims, claim.networkId, key, mac)
  if (lease) claims.end(lease, 'released')
  return claims.put(promising(now, claim, [promise, ...earlier.filter(one => one.mac !== mac)]))
}

export function withdrawn(claims: ModelClaims, command: Command<'dhcp.give-up'>): Allocation {
  const { now, space } = claims
  const { id, mac, untilMs } = command
  const claim = space.allocation(id) ?? refuse('allocation-not-found')
  const all = promised(now, claim)
  const isLease = claim.details?.dhcp === true
  if (!all.some(one => one.mac === mac && one.untilMs === untilMs) || (isLease && isLive(claim)))
    refuse('invalid')
  const others = all.filter(one => one.mac !== mac)
  const left = isLease && !claim.details?.promises ? claim : promising(now, claim, others)
  if (isLive(claim)) return claims.put(left)
  const plainMs = plainHoldEndMs(claims.findHome(claim.networkId), claim)
  const endMs = Math.max(plainMs, ...others.map(one => one.untilMs))
  const heldUntilMs = endMs > now.timeMs ? endMs : null
  return claims.put({ ...left, heldUntilMs, revision: now.revision })
}

export function givenUp(claims: ModelClaims, command: Command<'dhcp.end'>): Allocation {
  const { timeMs, revision } = claims.now
  const lease = claims.findLive({ id: command.id, ifRevision: null })
  if (!lease.details?.dhcp || lease.expiresMs !== command.expiresMs) return refuse('invalid')
  const details = { ...lease.details, releaseReason: 'The DHCP client found the address in use.' }
  const otherMs = promised(claims.now, lease)[1]?.untilMs ?? null
  const hold = command.declined
    ? { details, heldUntilMs: Math.max(timeMs + HOUR_MS, otherMs ?? 0) }
    : { heldUntilMs: otherMs }
  const end = { status: 'released', releasedMs: timeMs, expiresMs: timeMs, revision } as const
  return claims.put({ ...lease, ...end, ...hold })
}
