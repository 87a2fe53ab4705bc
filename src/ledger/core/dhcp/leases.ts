// What a DHCP lease is, and which addresses are a client's own. The server and the rules both ask here.

import { IMPORTED_TAG } from '../../../lib/index.js'
import { PROMISE_VERSION } from '../../declarations/command-versions.js'
import { type AddressRange, rangeContains } from '../../space/address/range.js'
import { DEFAULT_VRF_ID } from '../../space/networks/vrf-table.js'
import { holdersOf } from '../claims/holder.js'
import type { Allocation, Network } from '../entities.js'
import type { LedgerRows } from '../ports.js'
import { hasHostTerms } from './host.js'
import { dhcpOf } from './scope.js'

export const DHCP_HOLDER_PREFIX = 'dhcp/'
/** The release reason of a lease that its client declined. */
export const DECLINED = 'The DHCP client found the address in use.'
/** A MAC that is on more addresses than this is a placeholder. DHCP sees only so many of them. */
export const WITH_MAC_MAX = 1024
const KEY_DIGITS_MAX = 500
const FNV_128 = { basis: 0x6c62272e07bb014262b821756295c58dn, prime: (1n << 88n) + 0x13bn }

/** `key` is option 61, else `01` and the MAC; as bytes or in hex. `mac` is as `parseMac` gives it. */
export type DhcpClient = { readonly key: Uint8Array | string; readonly mac: string }

export interface DhcpRows {
  /** The network's live allocations whose first MAC this is, in id order. A lease has no other. */
  withMac(networkId: number, mac: string, limit: number): Allocation[]
  /** Likewise, with those that have it as a further MAC. */
  withAnyMac(networkId: number, mac: string, limit: number): Allocation[]
  /** Enters the further MACs and servers of a live allocation into their indexes, or takes them out. */
  indexHost(
    how: 'add' | 'remove',
    claim: Pick<Allocation, 'id' | 'networkId'>,
    named: Record<'otherMacs' | 'servers', readonly string[]>,
  ): void
  /** The networks with a live allocation whose settings name that address as a router or server. */
  networksNaming(ip: string): number[]
  /** The ids of those allocations, ordered by network and id. */
  hostIdsNaming(ip: string, limit: number): number[]
  /** The addresses that are named so and begin with that text, in the order of their texts. */
  namedServers(prefix: string, limit: number): string[]
  /** Live allocations with that MAC, first or further, by network and id. */
  anywhereWithMac(mac: string, limit: number): Allocation[]
  /** Live leases for which `isClientNamed` is true, by the key of their published name, in id order. */
  clientNamed(key: string, limit: number): Allocation[]
  /** The network's lowest lease that is live or on hold. */
  firstLease(networkId: number): Allocation | null
  /** The network's live or held allocations that have a MAC or a promise and are no leases, in address order. */
  withClients(networkId: number, limit: number): Allocation[]
  /** Of those, the one whose stored promise ends last; of equals, the newest. */
  lastPromised(networkId: number): Allocation | null
  /** How many of the network's allocations have the holder of a client. */
  leaseCount(networkId: number): number
  /** How many of the network's live leases lie in the range. */
  leaseCountIn(networkId: number, range: AddressRange): number
  /** Those for which `isImportedScope` or `isImportedLease` is true, in address order. */
  imported(networkId: number, what: 'scopes' | 'leases', limit: number): Allocation[]
}

export function isDhcpLease({ details }: Pick<Allocation, 'details'>): boolean {
  return details?.dhcp === true
}

/** A lease whose host name, if it has one, is its client's choice. */
export function isClientNamed(claim: Pick<Allocation, 'details'>): boolean {
  return isDhcpLease(claim) && claim.details?.isNamed !== true
}

export function isImportedScope(claim: Allocation): boolean {
  return isImported(claim) && claim.kind !== 'block' && !claim.details?.mac && !claim.expiresMs
}

export function isImportedLease(claim: Allocation): boolean {
  const hasClient = Boolean(claim.details?.mac) && claim.expiresMs !== null
  return isImported(claim) && claim.kind === 'address' && hasClient
}

function isImported(claim: Allocation): boolean {
  const isPlain = !isDhcpLease(claim) && !claim.details?.shared && !hasHostTerms(claim)
  return claim.status === 'allocated' && isPlain && claim.tags.includes(IMPORTED_TAG)
}

export function leaseHolder(key: DhcpClient['key']): string {
  const hex =
    typeof key === 'string'
      ? key.toLowerCase()
      : Array.from(key, byte => byte.toString(16).padStart(2, '0')).join('')
  if (hex.length <= KEY_DIGITS_MAX) return `${DHCP_HOLDER_PREFIX}${hex}`
  let hash = FNV_128.basis
  for (const digit of hex)
    hash = BigInt.asUintN(128, (hash ^ BigInt(digit.charCodeAt(0))) * FNV_128.prime)
  return `${DHCP_HOLDER_PREFIX}hash-${hash.toString(16)}`
}

export function holderOfMac(mac: string): string {
  return leaseHolder(`01${mac.replaceAll(':', '')}`)
}

/** What a client has in a network. Its lease may lie in no range, and its static addresses may be overdue. */
export type ClientClaims = {
  readonly lease: Allocation | null
  /** Static addresses, and leases under any key. */
  readonly withMac: readonly Allocation[]
}

/** Before command version 13, rules saw all. */
export function withMacMax(version: number): number {
  return version < PROMISE_VERSION ? 2 ** 31 : WITH_MAC_MAX
}

export function claimsOfClient(
  rows: LedgerRows,
  network: Network,
  { key, mac }: DhcpClient,
  withMac = rows.dhcp.withAnyMac(network.id, mac, WITH_MAC_MAX),
): ClientClaims {
  const [row] = rows.holders.named(leaseHolder(key), 'allocation', network.id)
  const held = row && (withMac.find(({ id }) => id === row.id) ?? rows.allocation(row.id))
  if (held && isDhcpLease(held)) return { lease: held, withMac }
  // Two keys with one MAC are two clients, unless the scope says otherwise, or the lease's key was a guess or the firmware's.
  const isOwn = (lease: Allocation) =>
    dhcpOf(network)?.ignoreClientId ||
    lease.details?.isPxe ||
    (lease.tags.includes(IMPORTED_TAG) && holdersOf(lease).includes(holderOfMac(mac)))
  return { lease: withMac.find(claim => isDhcpLease(claim) && isOwn(claim)) ?? null, withMac }
}

type RangeLookup = (id: number) => AddressRange | null

/** Whether the network's scope hands the address out. */
export function isInScope(network: Network, address: bigint, range: RangeLookup): boolean {
  const single = { first: address, last: address }
  const contains = (found: AddressRange | null) => found !== null && rangeContains(found, single)
  return dhcpOf(network)?.rangeIds.some(id => contains(range(id))) ?? false
}

type DhcpReads = {
  readonly plan: {
    claimsOfClient(network: Network, client: DhcpClient): ClientClaims
    range(id: number): AddressRange | null
  }
}

/** The client's lowest static address that has not run out, else its lease in one of the scope's ranges. */
export function ownAddress(
  { plan }: DhcpReads,
  network: Network,
  client: DhcpClient,
  nowMs: number,
): Allocation | null {
  const { lease, withMac } = plan.claimsOfClient(network, client)
  const [lowest] = withMac
    .filter(claim => claim.kind === 'address' && !isDhcpLease(claim))
    .filter(({ expiresMs }) => expiresMs === null || expiresMs > nowMs)
    .sort((a, b) => Number(a.first - b.first))
  return lowest ?? (lease && isInScope(network, lease.first, id => plan.range(id)) ? lease : null)
}

/** Whether a rule takes the MACs of this allocation for known. A lease of the old server does not count. */
export function makesKnown(claim: Allocation, nowMs: number): boolean {
  const { status, kind, family, vrfId, expiresMs } = claim
  const isStatic = kind === 'address' && !isDhcpLease(claim) && !isImportedLease(claim)
  const isLive = status === 'allocated' && (expiresMs === null || expiresMs > nowMs)
  return isStatic && isLive && family === 4 && vrfId === DEFAULT_VRF_ID
}
