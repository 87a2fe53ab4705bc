// Tells whether a cell is found in a row that was read from its line.
import { readAddress, readMask } from '../cells/address-cell.js'
import { cidrOf } from '../cells/cidr-cell.js'
import { readDateCell } from '../cells/date-cell.js'
import { excerptOf } from '../cells/field-limits.js'
import { readMac } from '../cells/mac-cell.js'
import { statusFromHostname, statusOf } from '../cells/status-words.js'
import { readTags } from '../cells/tags-cell.js'
import type { ColumnUse } from '../choices.js'
import type { AddressItem, Item, NetworkItem, NumberItem, ParsedRow, RangeItem } from '../rows.js'
import { networkOf } from '../tables/network-lines.js'
import { type TableRow, vrfOf } from '../tables/table-row.js'

type Untyped<Kind> = Partial<Omit<Kind, 'type' | 'gateway'>>
/** The fields of any item. */
type Values = Untyped<AddressItem> &
  Untyped<RangeItem> &
  Untyped<NetworkItem> &
  Untyped<NumberItem> &
  Pick<Item, 'type'> & { readonly gateway?: string | null }
type Test = (text: string, item: Values, line: TableRow) => boolean

const always: Test = () => true
const saysNo = (text: string): boolean =>
  text === '0' || /^n$/i.test(text) || statusOf(text) === 'free'
/** A MAC that cannot be read has its own note. */
const isMac: Test = (text, { type, mac }) => type === 'address' && mac === readMac(text).mac

/** For the cells that are not kept as they are written. */
const tests: { readonly [Use in ColumnUse]?: Test } = {
  address: always,
  first: always,
  asn: always,
  vni: always,
  // The reader of route targets names what it leaves out.
  importTargets: always,
  exportTargets: always,
  routeTargets: always,
  last: (text, item, line) =>
    item.type === 'network'
      ? line.text('first') + line.text('address') !== ''
      : (item.type === 'range' && line.text('first') !== '') ||
        (item.last ?? item.ip) === readAddress(text.replace(/\/.*/, '')),
  network: (text, item, line) =>
    networkOf(line) !== null ||
    (item.type === 'network'
      ? line.text('first') + line.text('address') === '' || item.cidr?.split('/')[0] === text
      : // Windows names a scope by its address alone.
        cidrOf(`${item.ip ?? item.first}/${item.prefixLength ?? 24}`)?.split('/')[0] === text),
  mask: (text, item) =>
    readMask(text, item.ip ?? item.first ?? item.cidr ?? '') === (prefixLengthOf(item) ?? -1),
  mac: isMac,
  clientId: isMac,
  vlan: (text, item) => text === '0' || item.kind === 'vlan' || Boolean(item.vlanId),
  gateway: (text, item, line) =>
    item.gateway?.includes(':') === text.includes(':') ||
    (item.isGateway === true && line.saysYes('gateway')) ||
    (item.gateway != null && text.includes(item.gateway)) ||
    saysNo(text),
  isGateway: (text, item, line) =>
    line.saysYes('isGateway') ? item.isGateway === true : saysNo(text),
  allUsable: (text, item) => item.allUsable ?? saysNo(text),
  vrf: (text, item) => vrfOf(text) === null || (item.vrf ?? item.name) === text,
  domain: (text, item) =>
    /^default$/i.test(text) || (item.vlanId ? item.vlan?.pool : item.pool) === text,
  tags: (text, item) => readTags(text)?.every(tag => item.tags?.includes(tag)) ?? false,
  site: (text, item) => item.labels?.site === text,
  tenant: (text, item) => item.labels?.tenant === text,
  expires(text, item, line) {
    if (item.expiresMs != null || (line.columns.listsLeases && /reserv/i.test(text))) return true
    const expiry = readDateCell(text, null)
    return 'ms' in expiry && expiry.ms === null
  },
  status: (text, item, { status, columns }) =>
    status === 'used' ||
    (status === 'gateway' && item.isGateway === true) ||
    (status === 'reserved' && item.type === 'reservation') ||
    (columns.listsLeases && (status !== null || /reserv/i.test(text))) ||
    (item.tags ?? []).includes(`status=${status ?? text}`),
}

const hasText: Test = (text, item) => {
  const { hostname, description, owner, location, deviceType, name, ip } = item
  return (
    [hostname, description, owner, location, deviceType, name, ip].includes(text) ||
    `\n${description}\n`.includes(`\n${text}\n`) ||
    Object.values(item.customFields ?? {}).includes(text) ||
    (item.tags ?? []).some(tag => tag.endsWith(`=${text}`)) ||
    (item.type === 'reservation' && statusFromHostname(text) !== null)
  )
}

/** Also true if the row's notes quote the cell, or if the row is skipped because of it. */
export function hasArrived(use: ColumnUse, text: string, row: ParsedRow, line: TableRow): boolean {
  if (!('item' in row)) return use === row.type || (use === 'last' && row.type === 'range')
  const { item, notes } = row
  const values = item.type === 'reservation' ? { ...item.details, ...item } : item
  return (
    (tests[use] ?? hasText)(text, values as Values, line) ||
    notes.some(({ fields }) => fields.text === excerptOf(text))
  )
}

export function prefixLengthOf(
  item: Pick<Values, 'type' | 'cidr' | 'prefixLength'>,
): number | null {
  return item.cidr === undefined ? (item.prefixLength ?? null) : Number(item.cidr.split('/')[1])
}
