// Defines which allocations are DHCP leases, and finds a client's own addresses. The DHCP server and the ledger's rules
// share these functions, so that they agree.

import { IMPORTED_TAG } from '../../../lib/index.js'
import { PROMISE_VERSION } from '../../declarations/command-versions.js'
import { type AddressRange, rangeContains } from '../../space/address/range.js'
import { DEFAULT_VRF_ID } from '../../space/networks/vrf-table.js'
import { holdersOf } from '../claims/holder.js'
import type { Allocation, Network } from '../entities.js'
import { pausedEndMs } from '../expiry-grace.js'
import type { ClusterIdentity, LedgerRows } from '../ports.js'
import { hasHostTerms } from './host.js'
import { dhcpOf } from './scope.js'

export const DHCP_HOLDER_PREFIX = 'dhcp/'
/** The release reason of a lease that its client declined. */
export const DECLINED = 'The DHCP client found the address in use.'
/** DHCP reads at most this many allocations for one MAC. A MAC on more addresses is assumed to be a placeholder. */
export const WITH_MAC_MAX = 1024
const KEY_DIGITS_MAX = 500
const FNV_128 = { basis: 0x6c62272e07bb014262b821756295c58dn, prime: (1n << 88n) + 0x13bn }

/**
 * `key` is the client identifier (option 61), or `01` followed by the MAC if there is none, as bytes or in hex. `mac`
 * is in the form that `parseMac` returns.
 */
export type DhcpClient = { readonly key: Uint8Array | string; readonly mac: string }

export interface DhcpRows {
  /** The network's live allocations with this primary MAC, in id order. A lease has only a primary MAC. */
  withMac(networkId: number, mac: string, limit: number): Allocation[]
  /** Like `withMac`, but includes allocations that have it as an additional MAC. */
  withAnyMac(networkId: number, mac: string, limit: number): Allocation[]
  /** Adds a live allocation's additional MACs and server addresses to their indexes, or removes them. */
  indexHost(
    how: 'add' | 'remove',
    claim: Pick<Allocation, 'id' | 'networkId'>,
    named: Record<'otherMacs' | 'servers', readonly string[]>,
  ): void
  /** The networks with a live allocation whose settings name that address as a router or server. */
  networksNaming(ip: string): number[]
  /** The ids of those allocations, ordered by network and id. */
  hostIdsNaming(ip: string, limit: number): number[]
  /** The router and server addresses in such settings that start with `prefix`, sorted as strings. */
  namedServers(prefix: string, limit: number): string[]
  /** The live allocations with this primary or additional MAC, ordered by network and id. */
  anywhereWithMac(mac: string, limit: number): Allocation[]
  /** Live leases for which `isClientNamed` is true, by the key of their published name, in id order. */
  clientNamed(key: string, limit: number): Allocation[]
  /** The network's lowest lease that is live or on hold. */
  firstLease(networkId: number): Allocation | null
  /** The network's live or held allocations, other than leases, that have a MAC or a promise, in address order. */
  withClients(networkId: number, limit: number): Allocation[]
  /** The allocation in `withClients` whose stored promise ends last. If several do, the newest is returned. */
  lastPromised(networkId: number): Allocation | null
  /** How many of the network's allocations have a DHCP client as their holder. */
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

/** Like `isClientNamed`, but also true for a lease that was imported from another DHCP server. */
export function hasClientsName(claim: Allocation): boolean {
  return isClientNamed(claim) || isImportedLease(claim)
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

/** A client's allocations in a network. The lease may be outside the ranges, and static addresses may have expired. */
export type ClientClaims = {
  readonly lease: Allocation | null
  /** All allocations with the client's MAC: static addresses, and leases with any client identifier. */
  readonly withMac: readonly Allocation[]
}

/** Commands before version 13 were applied without this limit, and must give the same result when replayed. */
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
  // Two client identifiers with the same MAC are different clients, unless the scope ignores identifiers, the lease was
  // taken by boot firmware, or an import derived the lease's identifier from the MAC.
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
  cluster(): ClusterIdentity | null
  readonly plan: {
    claimsOfClient(network: Network, client: DhcpClient): ClientClaims
    range(id: number): AddressRange | null
  }
}

/** The client's lowest unexpired static address, or else its lease, if that is in one of the scope's ranges. */
export function ownAddress(
  reads: DhcpReads,
  network: Network,
  client: DhcpClient,
  nowMs: number,
): Allocation | null {
  const { plan } = reads
  const { lease, withMac } = plan.claimsOfClient(network, client)
  const [lowest] = withMac
    .filter(claim => claim.kind === 'address' && !isDhcpLease(claim))
    .filter(claim => servedUntilMs(reads.cluster(), claim) > nowMs)
    .sort((a, b) => Number(a.first - b.first))
  return lowest ?? (lease && isInScope(network, lease.first, id => plan.range(id)) ? lease : null)
}

/** Until when DHCP serves a static address. That includes a pause of expiry after an outage. */
export function servedUntilMs(cluster: ClusterIdentity | null, { expiresMs }: Allocation): number {
  return expiresMs === null ? Infinity : pausedEndMs(cluster?.time, expiresMs)
}

/** Whether this allocation makes its MACs `known` to DHCP rules. A lease imported from another server does not. */
export function makesKnown(
  claim: Allocation,
  cluster: ClusterIdentity | null,
  nowMs: number,
): boolean {
  const { status, kind, family, vrfId } = claim
  const isStatic = kind === 'address' && !isDhcpLease(claim) && !isImportedLease(claim)
  const isLive = status === 'allocated' && servedUntilMs(cluster, claim) > nowMs
  return isStatic && isLive && family === 4 && vrfId === DEFAULT_VRF_ID
}
