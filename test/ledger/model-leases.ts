// DHCP leases. Part of the slow reference model that the ledger is compared with. The tests send valid scopes, keys and
// MACs, no names, and only addresses of the scope's network.
import { type Allocation, type Command, dhcpOf, type Network } from '../../src/ledger/index.js'
import type { ModelClaims } from './model-claims.js'
import { noDetails } from './model-details.js'
import { edited } from './model-edits.js'
import { takenAt, textOf } from './model-holders.js'
import { refuse } from './model-refused.js'
import type { ModelSightings } from './model-sightings.js'
import { contains, isFree, isLive, single } from './model-space.js'

const HOUR_MS = 3_600_000

export function served(claims: ModelClaims, { networkId, scope }: Command<'dhcp.set'>): Network {
  const old = claims.findNetwork(networkId)
  const network = edited(claims.now, old, { ...old, dhcp: JSON.stringify(scope) })
  claims.space.replaceNetwork(network)
  return network
}

export function leased(
  claims: ModelClaims,
  command: Command<'dhcp.lease'>,
  { seen }: ModelSightings,
): Allocation {
  const { space, now } = claims
  const { ip, key, mac } = command
  const network = claims.findNetwork(command.networkId)
  const { rangeIds = [], leaseSeconds = 0 } = dhcpOf(network) ?? {}
  const isServed = (address: bigint) =>
    space.ranges.some(range => rangeIds.includes(range.id) && contains(range, single(address)))
  const { value, cell } = claims.own(network, ip)
  if (!isServed(value))
    refuse({ code: 'invalid', field: 'ip', value: ip, reason: 'lies in no range that DHCP serves' })
  const name = `dhcp/${key}`
  const ttlMs = leaseSeconds * 1000 + leaseSeconds * 20 + 10_000
  const own = space.allocations.find(
    one => isLive(one) && one.networkId === network.id && one.holders?.includes(name),
  )
  if (own?.first === value) {
    const updated = edited(now, own, { ...own, details: own.details && { ...own.details, mac } })
    const expiresMs = Math.max(now.timeMs + ttlMs, Number(own.expiresMs) + 1)
    return claims.put({ ...updated, expiresMs })
  }
  if (own && isServed(own.first)) refuse({ code: 'holder-differs', name, value: textOf(own) })
  const found = cell.reservation?.discovered && seen.get(value)?.mac === mac && cell.reservation
  if (!isFree(cell) && !found) refuse(takenAt(network, cell, ip))
  if (own) claims.end(own, 'released')
  const place = { ...single(value), kind: 'address', prefixLength: null } as const
  const nothing = { hostname: null, description: null, owner: null, tags: [] }
  const client = { details: { ...noDetails(null), mac, dhcp: true }, holders: [name] }
  const lease = claims.claim(network, place, { ...nothing, ...client, ttlMs })
  const end = { allocationId: lease.id, endedMs: now.timeMs, revision: now.revision }
  if (found) claims.putReservation({ ...found, ...end, status: 'converted' })
  return lease
}

export function givenUp(claims: ModelClaims, command: Command<'dhcp.end'>): Allocation {
  const { timeMs, revision } = claims.now
  const lease = claims.findLive({ id: command.id, ifRevision: null })
  if (!lease.details?.dhcp || lease.expiresMs !== command.expiresMs) {
    const reason = 'was renewed or made static meanwhile'
    return refuse({ code: 'invalid', field: 'lease', value: textOf(lease), reason })
  }
  const details = { ...lease.details, releaseReason: 'The DHCP client found the address in use.' }
  const hold = command.declined ? { details, heldUntilMs: timeMs + HOUR_MS } : {}
  const end = { status: 'released', releasedMs: timeMs, expiresMs: timeMs, revision } as const
  return claims.put({ ...lease, ...end, ...hold })
}
