// Infoblox NIOS CSV, which mixes object types: a `header-NAME` row defines the columns of the `NAME` rows.
import { readAddress } from '../cells/address-cell.js'
import { cidrOf } from '../cells/cidr-cell.js'
import { readMac } from '../cells/mac-cell.js'
import { readVlan } from '../cells/vlan-cell.js'
import { isTotal, normalizeWord } from '../cells/words.js'
import { clause, uncoded } from '../clauses/clause.js'
import type { RowEmitter } from '../row-emitter.js'
import { type SheetRow, textOf } from '../tables/sheet.js'
import { vrfOf } from '../tables/table-row.js'
import { addressOfReverseName } from './dns/reverse-names.js'
import { findHeaderRow, type TableFormat } from './format.js'
import { ReadFields } from './read-fields.js'
import { addDynamicRange, endsOfPool, holesOf } from './scopes.js'

/** A host is spread over a host record and a row for each of its addresses. Both are indexed by `keyOf`. */
type Hosts = { readonly listed: Set<string>; readonly macs: Map<string, string | null> }
type Reader = (fields: ReadFields, row: number, rows: RowEmitter, hosts: Hosts) => void

/** Columns that name the servers which a network uses. */
const SETTING = /servers?$|members?$|^option-/

const isHeaderRow = ({ cells }: SheetRow) => /^header[-_ ]/i.test(textOf(cells[0]))

export const infoblox: TableFormat = {
  kind: 'infoblox',
  recognizes: lines => findHeaderRow(lines, isHeaderRow) !== null,
  read(lines, rows) {
    const firstHeaderRow = findHeaderRow(lines, isHeaderRow)?.row ?? 0
    const columnsByKind = new Map<string, string[]>()
    const titles = new Map<string, string>()
    const unknownKindCounts = new Map<string, number>()
    const hosts: Hosts = { listed: new Set(), macs: new Map() }
    const entries: { row: number; fields: ReadFields; read: Reader }[] = []
    for (const { row, cells } of lines) {
      if (row < firstHeaderRow) continue
      const [word = '', ...texts] = cells.map(textOf)
      const kind = normalizeWord(word).replace(/^header[_ ]/, 'header-')
      if (kind.startsWith('header-')) {
        const names = texts.map(text => normalizeWord(text).replace(/\*$/, '').replaceAll(' ', '_'))
        columnsByKind.set(kind.slice('header-'.length), names)
        for (const [at, name] of names.entries()) titles.set(name, texts[at] ?? name)
        continue
      }
      const read = Object.hasOwn(readers, kind) ? readers[kind] : undefined
      if (read === undefined) {
        if (kind !== '' && !isTotal(kind))
          unknownKindCounts.set(kind, (unknownKindCounts.get(kind) ?? 0) + 1)
        continue
      }
      const fields = fieldsOf(columnsByKind.get(kind) ?? [], texts)
      for (const [name, text] of fields.all) if (SETTING.test(name)) rows.irrelevant(text)
      const isDeleted = /^d$/i.test(fields.get('import-action') ?? '')
      entries.push({ row, fields, read: isDeleted ? deleted : read })
      if (isDeleted) continue
      if (read === hostRecord)
        for (const ip of addressesOf(fields)) hosts.listed.add(keyOf(fields, ip))
      if (read === hostAddress) hosts.macs.set(keyOf(fields, fields.get('address')), macOf(fields))
    }
    for (const { row, fields, read } of entries) {
      read(fields, row, rows, hosts)
      for (const name of read === deleted ? [] : fields.takeUnread())
        rows.unreadKeys.add(titles.get(name) ?? name)
    }
    for (const [kind, count] of unknownKindCounts)
      rows.notes.push([uncoded(`Rows of kind ${kind} are left out: ${count}.`)])
  },
}

/** A `_new_` column, such as `_new_address`, holds the updated value and overrides the plain one. */
function fieldsOf(names: readonly string[], texts: readonly string[]): ReadFields {
  const fields = new Map<string, string>()
  for (const [at, text] of texts.entries())
    if (text !== '') fields.set(names[at] || `column ${at + 2}`, text)
  for (const [name, text] of [...fields]) {
    if (name.startsWith('_new_')) fields.set(name.slice('_new_'.length), text).delete(name)
  }
  return new ReadFields(fields)
}

function addressOrNameOf(fields: ReadFields): string {
  return fields.get('address') || fields.get('ip_address') || fields.get('fqdn') || ''
}

/** Infoblox calls a VRF a "network view". */
const vrfFromView = (fields: ReadFields) => vrfOf(fields.get('network_view') ?? '')

const macOf = (fields: ReadFields) => fields.parse('mac_address', text => readMac(text).mac)
const keyOf = (fields: ReadFields, ip = '') => `${vrfFromView(fields)} ${readAddress(ip) ?? ip}`
const addressesOf = (fields: ReadFields) =>
  `${fields.get('addresses') ?? ''},${fields.get('ipv6_addresses') ?? ''}`
    .split(/[,;\s]+/)
    .filter(Boolean)

const deleted: Reader = (fields, row, rows) =>
  rows.leaveOut(
    row,
    'address',
    addressOrNameOf(fields),
    uncoded('the file says to delete it'),
    uncoded('an import never does'),
  )

const network =
  (status: string | null): Reader =>
  (fields, row, rows) => {
    const address = fields.get('address') ?? ''
    const mask = fields.get('netmask') || fields.get('cidr') || ''
    const cidr = cidrOf(address.includes('/') ? address : `${address}/${mask}`)
    if (cidr === null)
      return rows.refuse(row, 'network', `${address}/${mask}`, clause('row-bad-network'))
    const site = fields.get('ea-site') || null
    const gateway = fields.parse('routers', text => readAddress(text.split(/[,; ]/)[0] ?? ''))
    const vlan = readVlan(fields.get('vlans')?.split('/').at(-1) ?? '')
    rows.network(
      row,
      {
        vrf: vrfFromView(fields),
        cidr,
        description: fields.get('comment') || null,
        gateway,
        vlanId: vlan.id,
        location: site,
        tags: status === null ? [] : [`status=${status}`],
      },
      vlan.note ? [vlan.note] : [],
    )
  }

const host =
  (nameField: string, addresses: (fields: ReadFields) => string[]): Reader =>
  (fields, row, rows, { macs }) => {
    const aliases = fields.get('aliases') ?? ''
    const comment = fields.get('comment') ?? ''
    const description = [comment, aliases && `also ${aliases}`].filter(Boolean).join('\n') || null
    for (const text of addresses(fields)) {
      const ip = readAddress(text)
      const common = {
        vrf: vrfFromView(fields),
        hostname: fields.get(nameField) || null,
        mac: macs.get(keyOf(fields, text)) ?? macOf(fields),
        description,
      }
      if (ip === null) rows.refuse(row, 'address', text, clause('row-bad-address'))
      else rows.address(row, { ip, ...common })
    }
  }

const hostRecord = host('fqdn', addressesOf)
const loneHostAddress = host('parent', fields => [fields.get('address') ?? ''])

const fixedAddress: Reader = (fields, row, rows) => {
  const text = fields.get('ip_address') ?? ''
  const ip = readAddress(text)
  if (ip === null) return rows.refuse(row, 'address', text, clause('row-bad-address'))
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
    const exclusions =
      fields.get('exclusion_ranges')?.match(/(?<![\da-f.:])[\da-f.:]+ ?- ?[\da-f.:]+/gi) ?? []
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
  if (ip === null) rows.leaveOut(row, 'address', addressOrNameOf(fields), clause('row-bad-address'))
  else rows.address(row, { ip, hostname, knownOnly: true })
}

/** If a host record lists the address, that record's row has this one's MAC and its parent's name. */
const hostAddress: Reader = (fields, row, rows, hosts) => {
  if (hosts.listed.has(keyOf(fields, fields.get('address')))) fields.get('parent')
  else loneHostAddress(fields, row, rows, hosts)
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
