// Infoblox NIOS CSV, which mixes object types: a `header-NAME` row defines the columns of the `NAME` rows.
import { readAddress } from '../address-cell.js'
import { cidrOf } from '../cidr-cell.js'
import { readMac } from '../mac-cell.js'
import type { RowEmitter } from '../rows.js'
import { type SheetRow, textOf } from '../sheet.js'
import { vrfOf } from '../table-row.js'
import { readVlan } from '../vlan-cell.js'
import { isTotal, normalizeWord } from '../words.js'
import { findHeaderRow, type TableFormat } from './format.js'
import { addDynamicRange, endsOfPool, holesOf } from './scopes.js'
import { addressOfReverseName } from './zone-file.js'

type Fields = ReadonlyMap<string, string>
/** A host is spread over a host record and a row for each of its addresses. Both are indexed by `keyOf`. */
type Hosts = { readonly listed: Set<string>; readonly macs: Map<string, string | null> }
type Reader = (fields: Fields, row: number, rows: RowEmitter, hosts: Hosts) => void

/** Columns that name the servers which a network uses. */
const SETTING = /servers?$|members?$|^option-/

const isHeaderRow = ({ cells }: SheetRow) => /^header[-_ ]/i.test(textOf(cells[0]))

export const infoblox: TableFormat = {
  kind: 'infoblox',
  recognizes: lines => findHeaderRow(lines, isHeaderRow) !== null,
  read(lines, rows) {
    const firstHeaderRow = findHeaderRow(lines, isHeaderRow)?.row ?? 0
    const columnsByKind = new Map<string, string[]>()
    const unknownKindCounts = new Map<string, number>()
    const hosts: Hosts = { listed: new Set(), macs: new Map() }
    const entries: { row: number; fields: Fields; read: Reader }[] = []
    for (const { row, cells } of lines) {
      if (row < firstHeaderRow) continue
      const [word = '', ...texts] = cells.map(textOf)
      const kind = normalizeWord(word).replace(/^header[_ ]/, 'header-')
      if (kind.startsWith('header-')) {
        columnsByKind.set(
          kind.slice('header-'.length),
          texts.map(text => normalizeWord(text).replace(/\*$/, '').replaceAll(' ', '_')),
        )
        continue
      }
      const read = Object.hasOwn(readers, kind) ? readers[kind] : undefined
      if (read === undefined) {
        if (kind !== '' && !isTotal(kind))
          unknownKindCounts.set(kind, (unknownKindCounts.get(kind) ?? 0) + 1)
        continue
      }
      const fields = fieldsOf(columnsByKind.get(kind) ?? [], texts)
      for (const [name, text] of fields) if (SETTING.test(name)) rows.irrelevant(text)
      const isDeleted = /^d$/i.test(fields.get('import-action') ?? '')
      entries.push({ row, fields, read: isDeleted ? deleted : read })
      if (isDeleted) continue
      if (read === hostRecord)
        for (const ip of addressesOf(fields)) hosts.listed.add(keyOf(fields, ip))
      if (read === hostAddress) hosts.macs.set(keyOf(fields, fields.get('address')), macOf(fields))
    }
    for (const { row, fields, read } of entries) read(fields, row, rows, hosts)
    for (const [kind, count] of unknownKindCounts)
      rows.notes.push(`Rows of kind ${kind} are left out: ${count}.`)
  },
}

/** A `_new_` column, such as `_new_address`, holds the updated value and overrides the plain one. */
function fieldsOf(names: readonly string[], texts: readonly string[]): Fields {
  const fields = new Map<string, string>()
  for (const [at, name] of names.entries()) fields.set(name, texts[at] ?? '')
  for (const [name, text] of [...fields]) {
    if (name.startsWith('_new_') && text !== '') fields.set(name.slice('_new_'.length), text)
  }
  return fields
}

function addressOrNameOf(fields: Fields): string {
  return fields.get('address') || fields.get('ip_address') || fields.get('fqdn') || ''
}

/** Infoblox calls a VRF a "network view". */
const vrfFromView = (fields: Fields) => vrfOf(fields.get('network_view') ?? '')

const macOf = (fields: Fields) => readMac(fields.get('mac_address') ?? '').mac
const keyOf = (fields: Fields, ip = '') => `${vrfFromView(fields)} ${readAddress(ip) ?? ip}`
const addressesOf = (fields: Fields) =>
  `${fields.get('addresses') ?? ''},${fields.get('ipv6_addresses') ?? ''}`
    .split(/[,;\s]+/)
    .filter(Boolean)

const deleted: Reader = (fields, row, rows) =>
  rows.leaveOut(
    row,
    'address',
    addressOrNameOf(fields),
    'the file says to delete it; an import never does',
  )

const network =
  (status: string | null): Reader =>
  (fields, row, rows) => {
    const address = fields.get('address') ?? ''
    const mask = fields.get('netmask') || fields.get('cidr') || ''
    const cidr = cidrOf(address.includes('/') ? address : `${address}/${mask}`)
    if (cidr === null)
      return rows.refuse(row, 'network', `${address}/${mask}`, 'it is not a network')
    const site = fields.get('ea-site') || null
    rows.network(row, {
      vrf: vrfFromView(fields),
      cidr,
      description: fields.get('comment') || null,
      gateway: readAddress(fields.get('routers')?.split(/[,;]/)[0] ?? ''),
      vlanId: readVlan(fields.get('vlans')?.split('/').at(-1) ?? '').id,
      location: site,
      tags: status === null ? [] : [`status=${status}`],
    })
  }

const hostRecord: Reader = (fields, row, rows, { macs }) => {
  const aliases = fields.get('aliases') ?? ''
  const comment = fields.get('comment') ?? ''
  const description = [comment, aliases && `also ${aliases}`].filter(Boolean).join('\n') || null
  for (const text of addressesOf(fields)) {
    const ip = readAddress(text)
    const common = {
      vrf: vrfFromView(fields),
      hostname: fields.get('fqdn') || null,
      mac: macs.get(keyOf(fields, text)) ?? macOf(fields),
      description,
    }
    if (ip === null) rows.refuse(row, 'address', text, 'it is not an address')
    else rows.address(row, { ip, ...common })
  }
}

const fixedAddress: Reader = (fields, row, rows) => {
  const text = fields.get('ip_address') ?? ''
  const ip = readAddress(text)
  if (ip === null) return rows.refuse(row, 'address', text, 'it is not an address')
  const mac = macOf(fields)
  const common = { vrf: vrfFromView(fields), ip, description: fields.get('comment') || null }
  const isReservation = mac === null && /^reserved$/i.test(fields.get('match_option') ?? '')
  if (isReservation) rows.add(row, { type: 'reservation', prefixLength: null, ...common })
  else rows.address(row, { ...common, mac, hostname: fields.get('name') || null })
}

const range =
  (status: string): Reader =>
  (fields, row, rows) => {
    const [first = '', last = ''] = [fields.get('start_address'), fields.get('end_address')]
    const description =
      [fields.get('name'), fields.get('comment')].filter(Boolean).join('\n') || null
    // Each exclusion is `first-last`, or `first-last/comment`.
    const exclusions = fields.get('exclusion_ranges')?.match(/[\da-f.:]+ ?- ?[\da-f.:]+/gi) ?? []
    const holes = holesOf(
      exclusions.map(text => endsOfPool(row, text, '')),
      rows,
    )
    const common = { vrf: vrfFromView(fields), description, tags: [`status=${status}`] }
    addDynamicRange({ row, first, last }, rows, holes, common)
  }

/** A DNS name may point to an external host, so its address is imported only into a known network (`knownOnly`). */
const dnsRecord: Reader = (fields, row, rows) => {
  // In a PTR record, `fqdn` is the reverse name and `dname` the host's.
  const ip =
    readAddress(fields.get('address') ?? '') ?? addressOfReverseName(fields.get('fqdn') ?? '')
  const hostname = fields.get('dname') || fields.get('fqdn') || null
  if (ip !== null) rows.address(row, { ip, hostname, knownOnly: true })
}

/** If a host record lists the address, that record's row has this one's MAC. */
const hostAddress: Reader = (fields, row, rows, hosts) => {
  const [addresses = '', fqdn = ''] = [fields.get('address'), fields.get('parent')]
  if (!hosts.listed.has(keyOf(fields, addresses)))
    hostRecord(new Map(fields).set('addresses', addresses).set('fqdn', fqdn), row, rows, hosts)
}

const readers: { readonly [kind: string]: Reader } = {
  networkview: (fields, row, rows) => {
    const name = fields.get('name') ?? ''
    if (name !== '' && name !== 'default')
      rows.add(row, { type: 'vrf', name, description: fields.get('comment') || null })
  },
  networkcontainer: network('container'),
  ipv6networkcontainer: network('container'),
  network: network(null),
  ipv6network: network(null),
  hostrecord: hostRecord,
  hostaddress: hostAddress,
  ipv6hostaddress: hostAddress,
  fixedaddress: fixedAddress,
  ipv6fixedaddress: fixedAddress,
  dhcprange: range('dhcp'),
  ipv6dhcprange: range('dhcp'),
  reservedrange: range('reserved'),
  arecord: dnsRecord,
  aaaarecord: dnsRecord,
  ptrrecord: dnsRecord,
}
