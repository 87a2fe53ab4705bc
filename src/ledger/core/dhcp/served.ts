// Finds the scope that serves a network, and the addresses in it that belong to nodes, routers and servers.

import { NO_ROUTER } from '../../../lib/index.js'
import { parseIpv4 } from '../../space/address/ipv4-text.js'
import type { AddressSpace } from '../../space/networks/address-space.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import { DEFAULT_VRF_ID } from '../../space/networks/vrf-table.js'
import { compareCidrs } from '../choice/network-search.js'
import type { Allocation, Network } from '../entities.js'
import type { ClusterIdentity, LedgerRows } from '../ports.js'
import { isDhcpLease, WITH_MAC_MAX } from './leases.js'
import type { Equipment } from './scope.js'
import { dhcpOf, settingLayersOf } from './scope.js'

/**
 * The innermost network with a scope, among this network and its ancestors. A disabled scope counts too, because the
 * enclosing scope would otherwise answer its clients with the wrong netmask and router.
 * @param supposed a network to treat as if it had a scope
 */
export function servingNode(node: NetworkNode | null, supposed?: NetworkNode): NetworkNode | null {
  let serving = node
  while (serving !== null && serving !== supposed && serving.network.dhcp === undefined)
    serving = serving.parent
  return serving
}

/** The live allocations with that MAC in the inner networks that the network's scope serves. */
export function staticsInside(
  rows: LedgerRows,
  space: AddressSpace,
  network: Network,
  mac: string,
  onRead?: (rows: number) => void,
): Allocation[] {
  const node = space.node(network.id)
  if (node === null || node.children.length === 0) return []
  const isServedHere = ({ networkId }: Allocation) =>
    networkId !== network.id && servingNode(space.node(networkId), node) === node
  const anywhere = rows.dhcp.anywhereWithMac(mac, WITH_MAC_MAX)
  onRead?.(anywhere.length)
  return anywhere.filter(claim => isServedHere(claim) && !isDhcpLease(claim))
}

/** By the list of all networks with a scope, which is replaced when one of them changes. */
const sortedScopes = new WeakMap<readonly NetworkNode[], readonly NetworkNode[]>()

/** The default VRF's networks that have a scope, in tree order. */
export function scopesOf({ scoped: { all } }: AddressSpace): Network[] {
  const sorted =
    sortedScopes.get(all) ??
    all
      .filter(({ network }) => network.vrfId === DEFAULT_VRF_ID)
      .sort((a, b) => compareCidrs(a.network, b.network))
  sortedScopes.set(all, sorted)
  return sorted.map(({ network }) => network)
}

/** Cached because every packet needs it. A change replaces the network or the members array, which invalidates it. */
const equipmentCache = new WeakMap<
  Network,
  { readonly members: unknown; readonly found: Map<number, Equipment> }
>()

/** The addresses that the ledger knows to be a server's or router's, whether or not they are allocated. */
export function equipmentOf(
  network: Network,
  cluster: Pick<ClusterIdentity, 'members'> | null,
): ReadonlyMap<number, Equipment> {
  const members = cluster?.members
  const cached = equipmentCache.get(network)
  if (cached !== undefined && cached.members === members) return cached.found
  const found = new Map<number, Equipment>()
  const add = (what: Equipment, addresses: readonly string[] = []) => {
    for (const address of addresses) found.set(parseIpv4(address.split('/', 1)[0] ?? ''), what)
  }
  // If an address has two roles, the later one wins. Routers come after servers, because their role is stricter.
  const layers = settingLayersOf(dhcpOf(network) ?? {})
  for (const { boot, ntpServers, dnsServers } of layers) {
    add('boot-server', boot?.server ? [boot.server] : [])
    add('ntp-server', ntpServers)
    add('dns-server', dnsServers)
  }
  for (const { routes = [], router } of layers) {
    add(
      'router',
      routes.map(({ via }) => via),
    )
    if (router && router !== NO_ROUTER) add('router', [router])
  }
  for (const { dhcp } of members ?? []) add('node', dhcp?.addresses)
  const gateway = network.subnet?.gateway ?? null
  if (gateway !== null) found.set(Number(gateway), 'gateway')
  equipmentCache.set(network, { members, found })
  return found
}

/** Unlike a node or router, such a server may be a client of the scope. */
export function isServer(what: Equipment | undefined): boolean {
  return what === 'dns-server' || what === 'ntp-server' || what === 'boot-server'
}
