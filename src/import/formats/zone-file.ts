// DNS zone files (RFC 1035, 5), read for the host names of addresses, and for the records of our zones.
import { formatAddress } from '../../ledger/index.js'
import { readAddress } from '../address-cell.js'
import { clause, uncoded } from '../clauses/clause.js'
import { excerptOf } from '../fitting.js'
import type { RowEmitter } from '../row-emitter.js'
import type { TextFormat } from './format.js'
import { addRecord, RECORD_TYPE, zoneOf } from './zone-records.js'
import { qualifiedName, statementsOf } from './zone-statements.js'

/** `$ORIGIN`, `$TTL` or an SOA record. */
const ZONE_HEADER = /^\$(?:ORIGIN|TTL|GENERATE|INCLUDE)\s|^\S*\s[^;\n]*\bSOA\b/m
/** An address or PTR record. Needed to detect an included part of a zone, which has no SOA record. */
const RECORD = /^\S*[ \t]+(?:\d\w*[ \t]+)?IN[ \t]+(?:A|AAAA|PTR)[ \t]/im
const REVERSE_NAME = /^(.*)\.(in-addr|ip6)\.arpa\.?$/i
const NO_ORIGIN = uncoded(
  "The zone does not say its own name. Add it as the first line, such as '$ORIGIN example.com.', or '$ORIGIN 2.0.192.in-addr.arpa.' for 192.0.2.0/24, and import the file again.",
)

/** @property prefixLength that of the network which a reverse zone names */
export type NameRecord = { row: number; ip: string; name: string; prefixLength?: number | null }

export const zoneFile: TextFormat = {
  kind: 'zone-file',
  recognizes: text => [ZONE_HEADER, RECORD].some(pattern => pattern.test(text.slice(0, 20_000))),
  read,
}

/**
 * Adds each address once, with all its names. A name may point to an external host, so it makes no network.
 * @param zone is to answer for all the names
 */
export function addNames(
  records: Iterable<NameRecord>,
  rows: RowEmitter,
  zone: string | null = null,
): void {
  const byIp = new Map<string, NameRecord & { names: string[] }>()
  for (const record of records) {
    const known = byIp.get(record.ip) ?? { ...record, names: [] }
    byIp.set(record.ip, known)
    if (record.name !== '' && !known.names.includes(record.name)) known.names.push(record.name)
  }
  for (const { row, ip, names, prefixLength = null } of byIp.values()) {
    const [hostname = null, ...others] = names
    const description = others.length === 0 ? null : `also ${others.join(', ')}`
    const knownOnly = prefixLength === null || /^(?:127\.|::1$)/.test(ip)
    const mask = prefixLength !== null && ({ prefixLength, hasZoneMask: true } as const)
    if (zone === null) rows.address(row, { ip, hostname, description, knownOnly, ...mask })
    else rows.address(row, { ip, knownOnly, dns: { zone, names } })
  }
}

function read(text: string, rows: RowEmitter): void {
  const found = zoneOf(statementsOf(text))
  const { zones, zonesHere } = rows.choices
  const isWanted = found !== null && (zones || zonesHere.includes(found.item.zone))
  if (isWanted) rows.add(found.row, found.item)
  const zone = isWanted ? found.item.zone : null
  // The addresses of a reverse zone need no records: their allocations answer for them.
  addNames(records(text, zone, rows), rows, REVERSE_NAME.test(zone ?? '') ? null : zone)
}

/** @param wantedZone gets the other records; with null they are only counted */
function* records(
  text: string,
  wantedZone: string | null,
  rows: RowEmitter,
): Generator<NameRecord> {
  let zone: string | null = null
  let lacksOrigin = false
  let otherCount = 0
  for (const statement of statementsOf(text)) {
    const { row, lastRow, origin, owner, type, words } = statement
    const [value = ''] = words
    if (type === '$INCLUDE') rows.noteInclude(row, value.replaceAll('"', ''))
    else if (type === '$GENERATE' || type === '(') rows.unread(row, statement.text)
    else if (type === 'SOA' && origin !== null) zone = owner
    else if (type === 'A' || type === 'AAAA') {
      const ip = readAddress(value)
      if (ip === null) rows.refuse(row, 'address', excerptOf(value), clause('row-bad-address'))
      else yield { row, ip, name: owner }
    } else if (type === 'PTR') {
      const [ip, name] = [addressOfReverseName(owner), qualifiedName(value, origin)]
      if (ip !== null) yield { row, ip, name, prefixLength: prefixLengthOf(zone ?? origin ?? '') }
      // Service discovery has PTR records too, under names such as `_http._tcp`.
      else if (!/(?:^|\.)_/.test(owner)) {
        rows.unread(row, statement.text)
        lacksOrigin ||= origin === null
      } else if (wantedZone !== null) addRecord(statement, wantedZone, rows)
    } else if (wantedZone !== null) addRecord(statement, wantedZone, rows)
    else if (RECORD_TYPE.test(type)) otherCount++
    if (/^(?:TXT|SPF|HTTPS|SVCB)$/.test(type))
      for (let line = row; line <= lastRow; line++) rows.irrelevant(line)
    if (origin === null) lacksOrigin ||= type === 'SOA' || rows.choices.zones
  }
  if (otherCount > 0) rows.notes.push([clause('row-records-left-out', { n: otherCount })])
  if (lacksOrigin && wantedZone === null) rows.notes.push([NO_ORIGIN])
}

/** The length of the network that a reverse zone is named for, or null. */
function prefixLengthOf(zone: string): number | null {
  const [, labels = '', tree = ''] = REVERSE_NAME.exec(zone) ?? []
  // RFC 2317 writes a part of a /24 as `64/26`, `64-26` or `64-127`.
  const [, start, separator, end] = /^(\d+)([/-])(\d+)\./.exec(labels) ?? []
  if (end === undefined)
    return tree === '' ? null : labels.split('.').length * (/6/.test(tree) ? 4 : 8)
  const hostBits = Math.log2(Number(end) - Number(start) + 1)
  if (separator === '-' && Number.isInteger(hostBits)) return 32 - hostBits
  return Number(end) >= 24 && Number(end) <= 32 ? Number(end) : null
}

/** The address for an in-addr.arpa or ip6.arpa name, skipping RFC 2317 classless delegation labels. */
export function addressOfReverseName(name: string): string | null {
  const [, labels = '', tree] = REVERSE_NAME.exec(name) ?? []
  const parts = labels
    .split('.')
    .filter(part => !/[/-]/.test(part))
    .reverse()
  if (tree?.toLowerCase() === 'in-addr') return readAddress(parts.join('.'))
  if (parts.length !== 32 || !parts.every(part => /^[0-9a-f]$/i.test(part))) return null
  return formatAddress(6, BigInt(`0x${parts.join('')}`))
}
