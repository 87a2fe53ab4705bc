// A scope is what DHCP serves in one IPv4 network. The network stores it as JSON, and history shows it field by field.

import { since } from '../../records/command.js'
import { PROMISE_VERSION } from '../../records/command-versions.js'
import {
  flag,
  historyFields,
  maybe,
  number,
  numbers,
  optional,
  text,
  texts,
} from '../../records/field.js'
import type { Image } from '../../records/image.js'
import { listOf, part, type RecordOf, record } from '../../records/record.js'

/** The file for each kind of client, and the address of the server that has them. */
const DhcpBoot = record({
  server: maybe(text),
  ipxe: maybe(text),
  bios: maybe(text),
  uefi: maybe(text),
  arm64: maybe(text),
})
export type DhcpBoot = RecordOf<typeof DhcpBoot>

export const DhcpScope = record({
  /** Empty if only static addresses are served. */
  rangeIds: numbers,
  leaseSeconds: number,
  dnsServers: texts,
  domain: maybe(text),
  ntpServers: texts,
  search: texts,
  routes: listOf(record({ cidr: text, via: text })),
  options: listOf(record({ code: number, hex: text })),
  /** For cloned machines: the key of a client is its MAC, whatever option 61 says. */
  ignoreClientId: flag,
  boot: maybe(part(DhcpBoot)),
  /** An address is probed before it is first offered. Absent in scopes from before command version 13, which do not. */
  pingCheck: since(PROMISE_VERSION, optional(flag)),
})
export type DhcpScope = RecordOf<typeof DhcpScope>

export const DHCP_LEASE_SECONDS = { min: 120, max: 7 * 86_400 }

export type ScopeWarning =
  /** `ip` lies in a served range, and is a server's or router's. */
  | { readonly code: 'range-has-equipment'; readonly ip: string; readonly what: Equipment }
  /** So many leases were in the ranges of `cidr`, and no longer are. */
  | { readonly code: 'leases-left-ranges'; readonly cidr: string; readonly count: number }
  | { readonly code: 'address-of-node'; readonly ip: string; readonly node: number }

export const DEFAULT_DHCP_SCOPE: DhcpScope = {
  rangeIds: [],
  leaseSeconds: 12 * 3600,
  dnsServers: [],
  domain: null,
  ntpServers: [],
  search: [],
  routes: [],
  options: [],
  ignoreClientId: false,
  boot: null,
}
export const NO_BOOT: DhcpBoot = { server: null, ipxe: null, bios: null, uefi: null, arm64: null }

/** Every packet asks. A network is replaced when it changes. */
const parsed = new WeakMap<object, DhcpScope>()

export function dhcpOf(network: { readonly dhcp?: string }): DhcpScope | null {
  if (network.dhcp === undefined) return null
  const scope = parsed.get(network) ?? (JSON.parse(network.dhcp) as DhcpScope)
  parsed.set(network, scope)
  return scope
}

/** Whether it has a scope, and that is not switched off. */
export function isDhcpOn(network: { readonly dhcp?: string }): boolean {
  return dhcpOf(network) !== null
}

/** The ledger keeps a lease 2 % and 10 s longer than the client is told, since the cluster's time may run 1 % fast. */
const MARGIN = { msPerSecond: 1020, ms: 10_000 }

export function leaseMsOf({ leaseSeconds }: Pick<DhcpScope, 'leaseSeconds'>): number {
  return leaseSeconds * MARGIN.msPerSecond + MARGIN.ms
}

/** The longest lease time that a client may be told if its address ends in `ms`. */
export function leaseSecondsWithin(ms: number): number {
  return Math.floor((ms - MARGIN.ms) / MARGIN.msPerSecond)
}

/** Option 121. It has the default route too, since a client that gets routes ignores option 3 (RFC 3442). */
export function routeBytesOf(routes: DhcpScope['routes'], gateway: string | null): number[] {
  const lacksDefault = routes.length > 0 && !routes.some(({ cidr }) => cidr.endsWith('/0'))
  const all = lacksDefault && gateway ? [...routes, { cidr: '0.0.0.0/0', via: gateway }] : routes
  return all.flatMap(({ cidr, via }) => {
    const [address = '', length] = cidr.split('/')
    const prefix = address.split('.', Math.ceil(Number(length) / 8))
    return [length, ...prefix, ...via.split('.')].map(Number)
  })
}

const shown = (read: (scope: DhcpScope) => unknown) => (json: string | undefined) =>
  json === undefined ? undefined : read(JSON.parse(json))

/** The field of a network. One without a scope has none of these names in history. */
export const dhcpFacet = historyFields(text, {
  dhcp_ranges: shown(scope => scope.rangeIds.map(String)),
  dhcp_lease_time: shown(scope => scope.leaseSeconds),
  dhcp_dns_servers: shown(scope => scope.dnsServers),
  dhcp_domain: shown(scope => scope.domain),
  dhcp_ntp_servers: shown(scope => scope.ntpServers),
  dhcp_search: shown(scope => scope.search),
  dhcp_routes: shown(scope => scope.routes.map(({ cidr, via }) => `${cidr} ${via}`)),
  dhcp_options: shown(scope => scope.options.map(({ code, hex }) => `${code} ${hex}`)),
  dhcp_ignore_client_id: shown(scope => scope.ignoreClientId),
  dhcp_ping_check: shown(scope => scope.pingCheck),
  dhcp_boot: shown(
    ({ boot }) => boot && Object.fromEntries(Object.entries(boot).filter(([, value]) => value)),
  ),
})

/** The scope in a network's image in history; null if it had none. */
export function dhcpOfImage(image: Image): DhcpScope | null {
  if (image.dhcp_lease_time === undefined) return null
  const list = (name: string) => image[name] as readonly string[]
  const pairs = (name: string) => list(name).map(pair => pair.split(' ') as [string, string])
  return {
    rangeIds: list('dhcp_ranges').map(Number),
    leaseSeconds: Number(image.dhcp_lease_time),
    dnsServers: list('dhcp_dns_servers'),
    domain: image.dhcp_domain as string | null,
    ntpServers: list('dhcp_ntp_servers'),
    search: list('dhcp_search'),
    routes: pairs('dhcp_routes').map(([cidr, via]) => ({ cidr, via })),
    options: pairs('dhcp_options').map(([code, hex]) => ({ code: Number(code), hex })),
    ignoreClientId: image.dhcp_ignore_client_id === true,
    boot: image.dhcp_boot ? { ...NO_BOOT, ...(image.dhcp_boot as object) } : null,
    ...(image.dhcp_ping_check !== undefined && { pingCheck: image.dhcp_ping_check === true }),
  }
}

export type Equipment = 'gateway' | 'node' | 'router' | 'dns-server' | 'ntp-server' | 'boot-server'
