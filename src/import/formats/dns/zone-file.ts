// DNS zone files (RFC 1035, 5), read for the host names of addresses, and for the records of our zones.
import { readAddress } from '../../cells/address-cell.js'
import { excerptOf } from '../../cells/field-limits.js'
import { clause, uncoded } from '../../clauses/clause.js'
import type { RowEmitter } from '../../row-emitter.js'
import type { TextFormat } from '../format.js'
import { addressOfReverseName, placeInReverseZone } from './reverse-names.js'
import { zoneNameIn } from './zone-name.js'
import { readZone } from './zone-records.js'
import { ZoneTop } from './zone-settings.js'
import { qualifiedName, type Statement, statementsOf } from './zone-statements.js'

/** `$ORIGIN`, `$TTL` or an SOA record. */
const ZONE_HEADER = /^\$(?:ORIGIN|TTL|GENERATE|INCLUDE(?:-BEGIN)?)\s|^\S*\s[^;\n]*\bSOA\b/m
/** The same in lower case, where other files are more easily taken for one. */
const LOWER_HEADER =
  /^\$(?:origin|ttl)[ \t]+[\w.-]+[ \t]*(?:;|$)|^\S*[ \t]+(?:\d\w*[ \t]+)?in[ \t]+soa[ \t]/im
/** An address or PTR record. Needed to detect an included part of a zone, which has no SOA record. */
const RECORD = /^\S*[ \t]+(?:\d\w*[ \t]+)?IN[ \t]+(?:A|AAAA|PTR)[ \t]/im
const NO_ORIGIN = uncoded(
  'The zone does not say its own name. Give it (--origin), such as example.com, or 2.0.192.in-addr.arpa for 192.0.2.0/24, and import the file again.',
)

/** @property reverseZone that of a PTR record, which names its network */
export type NameRecord = { row: number; ip: string; name: string; reverseZone?: string }

export const zoneFile: TextFormat = {
  kind: 'zone-file',
  recognizes: text =>
    [ZONE_HEADER, LOWER_HEADER, RECORD].some(pattern => pattern.test(text.slice(0, 20_000))),
  read,
}

/** Adds each address once, with all its names. */
export function addNames(records: Iterable<NameRecord>, rows: RowEmitter): void {
  const byIp = new Map<string, NameRecord & { names: Set<string> }>()
  for (const record of records) {
    const known = byIp.get(record.ip) ?? { ...record, names: new Set<string>() }
    byIp.set(record.ip, known)
    if (record.name !== '') known.names.add(record.name)
  }
  for (const { row, ip, names, reverseZone = '' } of byIp.values()) {
    const [hostname = null, ...others] = names
    const description = others.length === 0 ? null : `also ${others.join(', ')}`
    const place = placeInReverseZone(ip, reverseZone)
    rows.address(row, { ip, hostname, description, nameFrom: 'hosts', ...place })
  }
}

function read(text: string, rows: RowEmitter): void {
  const { zones, zonesHere } = rows.choices
  const { zone, origin, note } = zoneNameIn(text, rows.choices)
  if (note !== undefined) rows.note(note)
  rows.mayNeedOrigin = note !== undefined
  if (zone !== null && (zones || zonesHere.includes(zone)))
    readZone(new ZoneTop(zone, statementsOf(text, origin)), statementsOf(text, origin), rows)
  else addNames(namesIn(statementsOf(text, origin), rows), rows)
}

/** For a file without its zone, whose other records are only counted. */
function* namesIn(statements: Iterable<Statement>, rows: RowEmitter): Generator<NameRecord> {
  let zone: string | null = null
  let lacksOrigin = rows.choices.zones
  let otherCount = 0
  for (const { row, lastRow, text, origin, owner, type, words, fault } of statements) {
    const [value = ''] = words
    const reversed = type === 'PTR' ? addressOfReverseName(owner) : null
    if (fault !== undefined) rows.unread(row, text)
    else if (type === '$INCLUDE') rows.noteInclude(row, value.replaceAll('"', ''))
    else if (type === 'SOA') {
      if (origin === null) lacksOrigin = true
      else zone = owner
    } else if (type === 'A' || type === 'AAAA') {
      const ip = readAddress(value)
      if (ip === null) rows.refuse(row, 'address', excerptOf(value), clause('row-bad-address'))
      else yield { row, ip, name: owner }
    } else if (reversed !== null) {
      const name = qualifiedName(value, origin)
      yield { row, ip: reversed, name, reverseZone: zone ?? origin ?? '' }
      // Service discovery has PTR records too, under names such as `_http._tcp`.
    } else if (type === 'PTR' && !/(?:^|\.)_/.test(owner)) {
      rows.unread(row, text)
      lacksOrigin ||= origin === null
    } else if (/^[A-Z]/.test(type) && (type !== 'NS' || owner !== (zone ?? origin ?? '')))
      otherCount++
    if (/^(?:TXT|SPF|HTTPS|SVCB)$/.test(type))
      for (let line = row; line <= lastRow; line++) rows.irrelevant(line)
  }
  if (otherCount > 0) rows.notes.push([clause('row-records-left-out', { n: otherCount })])
  if (lacksOrigin) rows.notes.push([NO_ORIGIN])
  rows.mayNeedOrigin ||= lacksOrigin
}
