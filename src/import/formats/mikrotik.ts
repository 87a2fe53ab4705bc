// The script that `/export` prints on MikroTik RouterOS.
import { isUtf8 } from 'node:buffer'
import { readAddress, readAddresses } from '../cells/address-cell.js'
import { cidrOf } from '../cells/cidr-cell.js'
import { excerptOf } from '../cells/field-limits.js'
import { readMac } from '../cells/mac-cell.js'
import { readVlan } from '../cells/vlan-cell.js'
import { clause, uncoded } from '../clauses/clause.js'
import type { RowEmitter } from '../row-emitter.js'
import { numberedLines, type TextFormat } from './format.js'
import { addDynamicRange, addNetwork, addReservation, DELEGATION, endsOfPool } from './scopes.js'

/** An `add` command in a menu such as `ip address`. */
type Entry = {
  readonly row: number
  readonly menu: string
  readonly values: ReadonlyMap<string, string>
}

/** Static DNS names by address. */
type Names = ReadonlyMap<string | undefined, string | null>
/** What an interface's address needs from the other menus. */
type Router = {
  /** VLAN ids by CIDR. */
  readonly vlanOf: ReadonlyMap<string | null, number | null>
  /** The CIDRs of the networks that were already added to the import. */
  readonly added: Set<string | null>
  readonly names: Names
}

const MENU = /^\/(?:ip|ipv6)[ /](?:address|pool|dhcp-server|dns[ /]static)\b/m
const PAIR = /(?:^|\s)([\w-]+)=(?:"((?:[^"\\]|\\.)*)"?|(\S*))/g

export const mikrotik: TextFormat = {
  kind: 'mikrotik',
  recognizes: text => MENU.test(text),
  read(text, rows) {
    const entries = [...entriesIn(text)]
    const inMenu = (...menus: string[]) => entries.filter(({ menu }) => menus.includes(menu))
    const vlans = new Map(
      inMenu('interface vlan').map(({ values }) => [
        values.get('name'),
        readVlan(values.get('vlan-id') ?? '').id,
      ]),
    )
    const interfaces = inMenu('ip address', 'ipv6 address').filter(entry => isEnabled(entry, rows))
    const vlanOf = new Map(
      interfaces.map(({ values }) => [
        cidrOf(values.get('address') ?? ''),
        vlans.get(values.get('interface')) ?? null,
      ]),
    )
    const added = new Set<string | null>()
    const records = inMenu('ip dns static').filter(
      ({ values }) => values.has('address') && values.get('disabled') !== 'yes',
    )
    const names: Names = new Map(
      records.toReversed().map(({ values }) => [values.get('address'), values.get('name') ?? null]),
    )
    for (const { row, values } of inMenu('ip dhcp-server network')) {
      const address = values.get('address') ?? ''
      const gateway = readAddress(values.get('gateway')?.split(',')[0] ?? '')
      added.add(cidrOf(address))
      addNetwork(
        row,
        address,
        {
          gateway,
          description: values.get('comment') ?? null,
          vlanId: vlanOf.get(cidrOf(address)) ?? null,
        },
        rows,
      )
    }
    for (const entry of interfaces) readInterface(entry, { vlanOf, added, names }, rows)
    for (const entry of inMenu('ip dhcp-server lease'))
      if (isEnabled(entry, rows)) readLease(entry, names, rows)
    for (const entry of inMenu('ip pool')) readPool(entry, rows)
    for (const { row, values } of inMenu('ipv6 pool'))
      addNetwork(row, values.get('prefix') ?? '', { description: DELEGATION }, rows)
    const taken = new Set(
      [...interfaces, ...inMenu('ip dhcp-server lease')].map(
        ({ values }) => values.get('address')?.split('/')[0],
      ),
    )
    for (const entry of records) readDnsRecord(entry, taken, rows)
  },
}

function* entriesIn(text: string): Generator<Entry> {
  let menu = ''
  let parts: string[] = []
  for (const [row, line] of numberedLines(text)) {
    parts.push(line.replace(/\\$/, ''))
    if (line.endsWith('\\')) continue
    const [command, start] = [parts.join(''), row - parts.length + 1]
    parts = []
    // `/export terse` repeats the menu before each command.
    if (command.startsWith('/'))
      menu = (command.split(/[ /](?:add|set) /, 1)[0] ?? '').slice(1).replaceAll('/', ' ')
    if (command.slice(command.startsWith('/') ? menu.length + 2 : 0).startsWith('add '))
      yield {
        row: start,
        menu,
        values: new Map(
          [...command.matchAll(PAIR)].map(([, key = '', quoted, plain = '']) => [
            key,
            unescaped(quoted ?? plain),
          ]),
        ),
      }
  }
}

/** RouterOS writes non-ASCII bytes in hex (`\C3\A4`), and a space as `\_`. */
function unescaped(text: string): string {
  return text.replace(
    /((?:\\[0-9A-F]{2})+)|\\(.)/g,
    (_, hex: string | undefined, character: string) => {
      if (hex === undefined) return /[_nrt]/.test(character) ? ' ' : character
      const bytes = Buffer.from(hex.replaceAll('\\', ''), 'hex')
      return bytes.toString(isUtf8(bytes) ? 'utf8' : 'latin1')
    },
  )
}

function isEnabled({ row, values }: Entry, rows: RowEmitter): boolean {
  if (values.get('disabled') !== 'yes') return true
  rows.leaveOut(row, 'address', excerptOf(values.get('address') ?? ''), uncoded('it is disabled'))
  return false
}

function readInterface(
  { row, values }: Entry,
  { vlanOf, added, names }: Router,
  rows: RowEmitter,
): void {
  const text = values.get('address') ?? ''
  const [parsed] = readAddresses(text.includes(':') && !text.includes('/') ? `${text}/64` : text)
  if (values.has('from-pool'))
    rows.leaveOut(
      row,
      'address',
      excerptOf(text),
      uncoded('its prefix comes from a pool, and is not in the file'),
    )
  else if (parsed?.kind === 'network') rows.network(row, { cidr: parsed.cidr })
  else if (parsed?.kind !== 'address')
    rows.refuse(row, 'address', excerptOf(text), clause('row-bad-address'))
  else {
    const { ip, prefixLength } = parsed
    const cidr = cidrOf(`${ip}/${prefixLength}`)
    if (cidr !== null && !added.has(cidr))
      rows.network(row, { cidr, vlanId: vlanOf.get(cidr) ?? null })
    added.add(cidr)
    rows.address(row, {
      ip,
      prefixLength,
      hostname: names.get(ip) ?? null,
      description: values.get('comment') ?? null,
      customFields: { interface: values.get('interface') ?? '' },
    })
  }
}

function readLease({ row, values }: Entry, names: Names, rows: RowEmitter): void {
  const ip = values.get('address') ?? ''
  const { mac } = readMac(values.get('mac-address') ?? '')
  // The address may be the name of a pool.
  if (!/^\d+\./.test(ip)) rows.leaveOut(row, 'address', mac ?? '', clause('row-no-fixed-address'))
  else
    addReservation(
      { row, ip, mac, hostname: names.get(ip) ?? null, description: values.get('comment') ?? null },
      rows,
    )
}

function readPool({ row, values }: Entry, rows: RowEmitter): void {
  for (const range of values.get('ranges')?.split(',') ?? [])
    addDynamicRange(endsOfPool(row, range, range), rows)
}

/**
 * Adds the address of a static DNS record, but only into a known network (`knownOnly`).
 * @param taken the addresses of interfaces and leases, which are skipped
 */
function readDnsRecord(
  { row, values }: Entry,
  taken: ReadonlySet<string | undefined>,
  rows: RowEmitter,
): void {
  const ip = readAddress(values.get('address') ?? '')
  if (ip === null) return
  const hostname = values.get('name') ?? null
  if (!taken.has(ip))
    rows.address(row, { ip, hostname, description: values.get('comment') ?? null, knownOnly: true })
}
