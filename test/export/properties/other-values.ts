// Valid values that somebody might type into each field. A field that is missing here does not compile.

import type { EntryField } from '../../../src/export/entry.js'
import { aggregateText } from '../../../src/ledger/index.js'
import type { Fields, Json } from './test-node.js'
import { awkwardTexts } from './top-up.js'

type Context = {
  readonly entry: Fields
  readonly entries: readonly Fields[]
  readonly nowMs: number
}
type Values = (old: Json, context: Context) => readonly Json[]

const HOUR_MS = 3_600_000
const text: Values = old => [...awkwardTexts, old?.toUpperCase()]
const flag: Values = old => [!old]
const next: Values = old => (old === undefined ? [] : [shifted(old, 1), shifted(old, 40)])

export const otherValues: { readonly [Field in EntryField]: Values } = {
  vrf: () => ['default', 'edge', 'brand-new'],
  network: () => ['172.29.1.0/24', '172.29.0.0/22', '172.25.0.0/24'],
  address: (old, context) => [...next(old, context), '172.29.1.200'],
  last_address: (old, context) => next(old ?? context.entry.address, context),
  block: () => ['172.29.1.192/29', '172.30.1.0/28'],
  hostname: () => ['edited', 'edited.example.org'],
  mac: () => ['02:00:00:00:0e:01'],
  owner: text,
  device_type: text,
  location: text,
  description: text,
  title: text,
  host_owner: text,
  host_description: text,
  gateway: (_, { entry }) => [1, 2].map(by => shifted(entry.network.split('/')[0], by)),
  vlan: () => [30, 99],
  vlan_pool: () => ['floor-1', 'vlans-cgn'],
  hold_hours: () => [2, 48],
  expires_at: (old, { nowMs }) =>
    [nowMs + HOUR_MS, nowMs + 500 * HOUR_MS, (old ? Date.parse(old) : nowMs) + 1000].map(
      ms => `${new Date(ms).toISOString().slice(0, 19)}Z`,
    ),
  tags: listWith('edited'),
  custom_fields: objectWith({ rack: 9 }, { rack: '4' }, { shelf: false }),
  host_details: objectWith({ os_type: 'BSD' }, { notes: 'edited' }, { cost_center: '007' }),
  dhcp_settings: objectWith({ dhcp_lease_time: 600 }, { dhcp_ping_check: false }),
  dhcp_host_settings: objectWith(
    { dhcp_lease_time: 600 },
    { dhcp_dns_servers: '' },
    { dhcp_boot_file: 'edited.0' },
  ),
  aggregate: (_, { entry }) =>
    entry.tags?.some((tag: string) => tag.startsWith('rir='))
      ? [aggregateText({ description: 'edited', tags: [], customFields: { rack: 9 } })]
      : [],
  other_macs: listWith('02:00:00:00:0e:02'),
  holders: listWith('edited/1'),
  all_usable: flag,
  outside: flag,
  shared: flag,
  dhcp: flag,
  unpublished: flag,
  ttl_capped: flag,
  required: flag,
  nat_inside: (_, { entry, entries }) =>
    entries
      .filter(other => other.entry === 'address' && other !== entry)
      .map(({ vrf, address }) => (vrf === entry.vrf ? address : `${address}@${vrf}`)),
  name: (_, { entry }) => [entry.entry === 'record' ? `edited.${entry.zone}` : 'edited'],
  status: () => ['Active', 'Reserved'],
  pool: () => ['edited', 'floor-1'],
  kind: () => ['vlan', 'asn', 'rt', 'rd'],
  strategy: () => ['first', 'best'],
  administrator: () => ['64999'],
  format: () => [0, 2],
  number: (old = 1, context) => next(old, context),
  last_number: (old = 9) => [old - 1, old + 1],
  zone: () => ['edited.test', 'office.test'],
  networks: listWith('172.29.9.0/24'),
  ttl: () => [90, 7200],
  ns_ttl: () => [90, 86_400],
  strings: (_, { entry }) => (entry.type === 'TXT' ? ['"one" "two"'] : []),
  ns: listWith('ns9.example.org'),
  contact: () => ['edited.example.org'],
  secondaries: listWith('127.0.0.9:53'),
  tsig_key: () => ['edited-key'],
  type: (_, { entry }) => (entry.entry === 'record' ? ['TXT', 'CNAME'] : ['text', 'number']),
  data: (old, { entry }) => [
    entry.type.startsWith('A') ? shifted(old, 1) : old.replace(/[a-z]/, 'q'),
  ],
  color: () => ['#123456'],
  applies_to: (_, { entries }) => entries.map(other => other.applies_to),
  options: listWith('XL'),
}

function listWith(item: string): Values {
  return (old = []) => [[...old, item], [item], ...(old.length > 1 ? [old.slice(1)] : [])]
}

function objectWith(...changes: readonly object[]): Values {
  return (old = {}) => {
    const fewer = Object.entries(old).slice(1)
    const changed = changes.map(change => ({ ...old, ...change }))
    return fewer.length > 0 ? [...changed, Object.fromEntries(fewer)] : changed
  }
}

/** Raises a number, or the digits at the end of an address or a route target. */
function shifted(value: string | number, by: number): string | number {
  if (typeof value === 'number') return value + by
  return value.replace(/\d*$/, digits => String(Number(digits) + by))
}
