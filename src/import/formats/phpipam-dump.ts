// phpIPAM's SQL dump. It also holds users and passwords: only the tables named here are read.
// A `Record` is one table row, and its `row` is its line number in the dump.
import { formatAddress, parseAddress } from '../../ledger/index.js'
import { readMask } from '../cells/address-cell.js'
import { cidrOf } from '../cells/cidr-cell.js'
import { excerptOf } from '../cells/field-limits.js'
import { statusOf } from '../cells/status-words.js'
import { readVlan } from '../cells/vlan-cell.js'
import { clause, uncoded } from '../clauses/clause.js'
import { NameList } from '../name-list.js'
import type { RowEmitter } from '../row-emitter.js'
import type { Fields } from '../rows.js'
import type { TextFormat } from './format.js'
import { coverFullSubnets, type DumpedSubnet } from './phpipam-full.js'
import { onlyAddresses, type Record, tablesOf } from './sql.js'

const wantedTables = [
  'subnets',
  'ipaddresses',
  'vlans',
  'vrf',
  'sections',
  'ipTags',
  'devices',
  'locations',
]
/** phpIPAM's built-in address states by id, for dumps without an `ipTags` table. */
const builtInStates: ReadonlyMap<string, string> = new Map([
  ['1', 'offline'],
  ['2', 'used'],
  ['3', 'reserved'],
  ['4', 'dhcp'],
])

/** Columns that only link rows. */
const INTERNAL = /^(?:id|masterSubnetId)$/

export const phpipamDump: TextFormat = {
  kind: 'phpipam-dump',
  recognizes: text =>
    /(?:CREATE TABLE(?: IF NOT EXISTS)?|(?:INSERT|IGNORE|REPLACE) INTO) (?:\S+\.)?[`"]?ipaddresses\b/i.test(
      text,
    ),
  quotable: onlyAddresses,
  read(text, rows) {
    const tables = tablesOf(text, wantedTables, rows)
    const indexBy = (table: string, key: string) =>
      new Map((tables.get(table) ?? []).map(record => [record.get(key) ?? '', record]))
    const lookups = {
      vlans: indexBy('vlans', 'vlanId'),
      vrfs: indexBy('vrf', 'vrfId'),
      sections: indexBy('sections', 'id'),
    }
    const locations = indexBy('locations', 'id')
    const subnets = indexBy('subnets', 'id')
    for (const vrf of lookups.vrfs.values())
      rows.add(vrf.row, {
        type: 'vrf',
        name: vrf.get('name') ?? '',
        description: vrf.get('description'),
        customFields: filled({ rd: vrf.get('rd') }),
      })
    const vrfOf = (subnet?: Record) =>
      lookups.vrfs.get(subnet?.get('vrfId') ?? '')?.get('name') ?? null
    const unusedVlans = new Set<Record | undefined>(lookups.vlans.values())
    const dumped: DumpedSubnet[] = []
    for (const subnet of subnets.values()) {
      const description = subnet.get('description')
      const cidr = cidrOf(
        `${formatDecimalAddress(subnet.get('subnet'))}/${subnet.get('mask') ?? ''}`,
      )
      if (subnet.get('isFolder') === '1' || cidr === null) {
        rows.leaveOut(
          subnet.row,
          'network',
          description ?? '',
          uncoded('a folder has no addresses'),
        )
        continue
      }
      const section = lookups.sections.get(subnet.get('sectionId') ?? '')?.get('name')
      const vlan = lookups.vlans.get(subnet.get('vlanId') ?? '')
      unusedVlans.delete(vlan)
      const allUsable = subnet.get('isPool') === '1'
      const isFull = subnet.get('isFull') === '1'
      dumped.push({ row: subnet.row, vrf: vrfOf(subnet), cidr, allUsable, isFull })
      rows.network(subnet.row, {
        vrf: vrfOf(subnet),
        cidr,
        description,
        ...(allUsable && { allUsable }),
        vlanId: vlan?.fields.parse('number', text => readVlan(text).id) ?? null,
        customFields: {
          ...filled({ vlan_name: vlan?.get('name') }),
          ...(isFull && { mark_utilized: true }),
        },
        location: locations.get(subnet.get('location') ?? '')?.get('name') ?? null,
        tags: section ? [`section=${section}`] : [],
      })
    }
    coverFullSubnets(dumped, rows)
    const devices = indexBy('devices', 'id')
    const states = indexBy('ipTags', 'id')
    for (const address of tables.get('ipaddresses') ?? []) {
      const subnet = subnets.get(address.get('subnetId') ?? '')
      const state = address.get('state') ?? '2'
      const statusText = states.get(state)?.get('type') ?? builtInStates.get(state) ?? 'used'
      readAddressRecord(address, { vrf: vrfOf(subnet), word: statusText, devices, subnet }, rows)
      noteUnread('ipaddresses', [address], rows)
    }
    noteUnusedVlans(unusedVlans, rows)
    for (const [table, records] of tables)
      if (table !== 'ipaddresses' && table !== 'ipTags') noteUnread(table, records, rows)
  },
}

function noteUnusedVlans(vlans: Iterable<Record | undefined>, rows: RowEmitter): void {
  const list = new NameList('row-vlans-left-out')
  for (const vlan of vlans) list.add(`${vlan?.get('number')} ${vlan?.get('name') ?? ''}`)
  rows.notes.push(...list.notes)
}

/** phpIPAM writes 0 for what is not set. */
function noteUnread(table: string, records: readonly Record[], rows: RowEmitter): void {
  for (const { fields } of records)
    for (const name of fields.takeUnread())
      if (!INTERNAL.test(name) && fields.all.get(name) !== '0')
        rows.unreadKeys.add(`${table}.${name}`)
}

function filled(values: { readonly [name: string]: string | null | undefined }): Fields {
  return Object.fromEntries(
    Object.entries(values).flatMap(([name, text]) => (text ? [[name, text]] : [])),
  )
}

type AddressContext = {
  readonly vrf: string | null
  /** phpIPAM's name for the address's state, such as "reserved". */
  readonly word: string
  readonly devices: ReadonlyMap<string, Record>
  readonly subnet: Record | undefined
}

function readAddressRecord(
  address: Record,
  { vrf, word: statusText, devices, subnet }: AddressContext,
  rows: RowEmitter,
): void {
  const written = formatDecimalAddress(address.get('ip_addr'))
  const parsed = parseAddress(written)
  if (parsed === null) {
    rows.refuse(address.row, 'address', excerptOf(written), clause('row-bad-address'))
    return
  }
  const ip = formatAddress(parsed.family, parsed.value)
  const hostname = address.get('hostname') ?? address.get('dns_name')
  const description =
    [address.get('description'), address.get('note')].filter(Boolean).join('\n') || null
  const status = statusOf(statusText)
  const prefixLength = readMask(subnet?.get('mask') ?? '', ip) || null
  if (status === 'reserved' && hostname === null && address.get('mac') === null) {
    rows.add(address.row, { type: 'reservation', vrf, ip, prefixLength, description })
    return
  }
  const device = devices.get(address.get('switch') ?? '')?.get('hostname')
  rows.address(address.row, {
    vrf,
    ip,
    prefixLength,
    isGateway: address.get('is_gateway') === '1',
    hostname,
    mac: address.get('mac'),
    description,
    owner: address.get('owner'),
    tags: status === 'used' ? [] : [`status=${status ?? statusText}`],
    customFields: filled({ device, port: address.get('port') }),
  })
}

/** phpIPAM stores addresses as decimal numbers; those below 2^32 are IPv4. */
function formatDecimalAddress(text: string | null): string {
  if (text === null || !/^\d{1,39}$/.test(text)) return text ?? ''
  const value = BigInt(text)
  if (value >= 2n ** 128n) return text
  return formatAddress(value < 2n ** 32n ? 4 : 6, value)
}
