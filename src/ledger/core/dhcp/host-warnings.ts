// What may surprise somebody whose static address has DHCP settings of its own. These only warn: the network can change
// under them, and a refusal would then stop an undo, or the import of our own export.

import { withHostSettings } from '../../../lib/index.js'
import { STALE_VALUE_VERSION } from '../../declarations/command-versions.js'
import { parseAddress } from '../../space/address/address-text.js'
import type { AddressRange } from '../../space/address/range.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import { knownPlaceOf, sees } from '../access/touch.js'
import type { CommandContext } from '../command-context.js'
import { invalid, type Refused } from '../decision.js'
import type { Allocation, Network } from '../entities.js'
import { claimText } from '../history/images.js'
import { READS_MAX, readsSpent, spendReads } from '../read-budget.js'
import { isServed } from './dhcp-guards.js'
import { checkRouter } from './dhcp-terms.js'
import { hostSettingsOf, serversOf } from './host.js'
import { isDhcpLease } from './leases.js'
import { DEFAULT_DHCP_SCOPE, dhcpOf, isDhcpOn } from './scope.js'
import { unfitOptions } from './scope-options.js'
import { equipmentOf, servingNode } from './served.js'

const HOSTS_READ_MAX = 1000
/** Encoding a host's options takes much longer than reading its row. */
const READS_PER_HOST = 64

/** `ip` is the host's. */
export type HostWarning =
  | { readonly code: 'host-router-outside'; readonly ip: string; readonly router: string }
  /** Its settings name `address` as a router or server. */
  | { readonly code: 'host-server-in-range'; readonly ip: string; readonly address: string }

/** For an address whose settings are new, or that comes to its place with them. */
export function warnOfHost(context: CommandContext, host: Allocation): void {
  const [node, settings] = [context.space.node(host.networkId), hostSettingsOf(host)]
  if (node === null || settings === null) return
  const network = linkOf(context, node)
  warnOfRouter(context, network, host)
  warnOfServers(context, network, host, [])
  warnOfSize(context, network, host)
}

/** Refuses to move a host to a network in which it could not reach the router of its own DHCP settings. */
export function checkRouterReachable(
  context: CommandContext,
  node: NetworkNode,
  host: Allocation,
): Refused | null {
  const router = hostSettingsOf(host)?.router
  if (context.version < STALE_VALUE_VERSION || router === undefined) return null
  if (checkRouter({ router }, linkOf(context, node)) === null) return null
  const reason = `is the host's own DHCP setting, and lies outside its new network; change or remove it first`
  return invalid('router', router, reason)
}

/** The network whose scope serves this one, unless that is hidden from the caller. */
function linkOf(context: CommandContext, node: NetworkNode): Network {
  const serving = servingNode(node)?.network
  return serving && sees(context, knownPlaceOf(serving)) ? serving : node.network
}

/** For a scope that has changed. A network shrinks only while its scope is off, so switching on tells of that too. */
export function warnOfHostsIn(
  context: CommandContext,
  { network }: NetworkNode,
  before: { readonly network: Network; readonly ranges: readonly AddressRange[] },
): void {
  if (!isDhcpOn(network) || readsSpent(context, 'hosts') > READS_MAX) return
  const hosts = context.rows.dhcp.withClients(network.id, HOSTS_READ_MAX)
  spendReads(context, 'hosts', hosts.length)
  const wasOn = isDhcpOn(before.network)
  // Otherwise the scope has a warning of its own.
  const scopeFits = unfitFor(context, network, { hostname: null, details: null }) === ''
  for (const host of hosts) {
    if (host.status !== 'allocated' || host.details?.dhcpSettings === undefined) continue
    spendReads(context, 'hosts', READS_PER_HOST)
    if (readsSpent(context, 'hosts') > READS_MAX) return
    if (!wasOn) warnOfRouter(context, network, host)
    warnOfServers(context, network, host, wasOn ? before.ranges : [])
    if (scopeFits && (!wasOn || unfitFor(context, before.network, host) === ''))
      warnOfSize(context, network, host)
  }
}

function warnOfSize(context: CommandContext, network: Network, host: Allocation): void {
  const options = unfitFor(context, network, host)
  if (options !== '')
    context.warn({ code: 'options-do-not-fit', subject: claimText(host), options })
}

function unfitFor(
  { version }: CommandContext,
  network: Network,
  host: Pick<Allocation, 'hostname' | 'details'>,
): string {
  const scope = withHostSettings(dhcpOf(network) ?? DEFAULT_DHCP_SCOPE, hostSettingsOf(host))
  return unfitOptions(network, scope, { version, hostname: host.hostname })
}

function warnOfRouter(context: CommandContext, network: Network, host: Allocation): void {
  const router = hostSettingsOf(host)?.router
  if (router !== undefined && checkRouter({ router }, network) !== null)
    context.warn({ code: 'host-router-outside', ip: claimText(host), router })
}

/** @param known ranges of which it has warned before */
function warnOfServers(
  context: CommandContext,
  network: Network,
  host: Allocation,
  known: readonly AddressRange[],
): void {
  for (const address of serversOf(hostSettingsOf(host))) {
    const value = parseAddress(address)?.value
    if (value === undefined || known.some(({ first, last }) => first <= value && value <= last))
      continue
    if (mayBeLeased(context, network, value))
      context.warn({ code: 'host-server-in-range', ip: claimText(host), address })
  }
}

function mayBeLeased(context: CommandContext, network: Network, address: bigint): boolean {
  if (!isServed(context, network, address) || readsSpent(context, 'hosts') > READS_MAX) return false
  if (equipmentOf(network, context.state.cluster).has(Number(address))) return false
  spendReads(context, 'hosts', 1)
  const [claim] = context.rows.claimsIn(network.id, address, address, 1)
  return claim?.status !== 'allocated' || isDhcpLease(claim)
}
