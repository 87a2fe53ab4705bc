// Finds the addresses that something uses although they may be free. It reads the rows, never the ledger's indexes.
import {
  type AddressRange,
  DEFAULT_VRF_ID,
  dhcpOf,
  hostSettingsOf,
  type Ledger,
  type Network,
  networkRange,
  parseAddress,
} from '../../../src/ledger/index.js'
import type { Reads } from '../../../src/store/index.js'
import { ALL } from './plan-checks.js'

export type Place = AddressRange & Pick<Network, 'vrfId' | 'family'>

/** The settings that hold a router or server, as scopes, hosts and rules spell them. */
const SERVER_SETTING = /^(router|via|server|(dns|ntp)(Servers|_servers))$/
const HOUR_MS = 3_600_000

/** The addresses in A and AAAA records, and in the DHCP settings of scopes, rules and hosts. */
export function referencesIn(reads: Reads): Place[] {
  const found: Place[] = []
  const add = (vrfId: number, ip: string): void => {
    const address = parseAddress(ip)
    if (address === null) return
    found.push({ vrfId, family: address.family, first: address.value, last: address.value })
  }
  for (const { type, data, zoneId } of reads.rows.dnsRecords.all())
    if (type === 'A' || type === 'AAAA') add(reads.zones().byId(zoneId)?.vrfId ?? 0, data)
  for (const { id } of reads.vrfs())
    for (const network of reads.networksInTreeOrder(id))
      for (const ip of serversNamedIn(dhcpOf(network))) add(id, ip)
  const page = { afterId: 0, limit: ALL }
  for (const host of reads.allocationPage({ networkId: null, ended: false }, page))
    for (const ip of serversNamedIn(hostSettingsOf(host))) add(host.vrfId, ip)
  return found
}

function serversNamedIn(value: unknown, key = ''): string[] {
  if (typeof value === 'string') return SERVER_SETTING.test(key) ? [value] : []
  if (Array.isArray(value)) return value.flatMap(item => serversNamedIn(item, key))
  return Object.entries(value ?? {}).flatMap(([name, part]) => serversNamedIn(part, name))
}

/** The addresses at which a scanner has seen a device within a day, and which no later scan has missed. */
export function seenIn({ plan }: Ledger, reads: Reads, nowMs: number): Place[] {
  const sightings = reads.vrfs().flatMap(({ id }) =>
    ([4, 6] as const).flatMap(family => {
      const everything = networkRange({ family, first: 0n, prefixLength: 0 })
      return plan.sightings.page(id, { family, ...everything }, ALL)
    }),
  )
  return sightings.flatMap(({ vrfId, family, address, source, seenMs }) => {
    const networkId = reads.networkAt(vrfId, { family, value: address })?.id ?? 0
    const isMissed = (plan.sightings.scan(networkId)?.lastScanMs ?? 0) > seenMs + HOUR_MS
    const isOfGuest = source === 'snmp' && plan.servingNetwork(networkId) !== null
    const isPast = nowMs > seenMs + 24 * HOUR_MS || isMissed || isOfGuest || source === 'dhcp'
    return isPast ? [] : { vrfId, family, first: address, last: address }
  })
}

/** The addresses of the nodes' DHCP interfaces. The walk gives its nodes' other addresses as names. */
export function nodesIn(ledger: Ledger): Place[] {
  return (ledger.cluster()?.members ?? [])
    .flatMap(({ dhcp }) => dhcp?.addresses ?? [])
    .flatMap(ip => parseAddress(ip) ?? [])
    .map(({ family, value }) => ({ vrfId: DEFAULT_VRF_ID, family, first: value, last: value }))
}

/** Sightings have the cluster time, which differs from an entry's timestamp after a clock correction. */
export function clusterTimeAt(reads: Reads, stampMs: number): number {
  return stampMs + (reads.cluster()?.time?.addedMs ?? 0)
}
