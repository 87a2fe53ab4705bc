// DNS zone files (RFC 1035, 5), read for the host names of addresses.
import { formatAddress } from '../../ledger/index.js'
import { readAddress } from '../address-cell.js'
import { excerptOf } from '../fitting.js'
import type { RowEmitter } from '../rows.js'
import type { TextFormat } from './format.js'

/** `$ORIGIN`, `$TTL` or an SOA record. */
const ZONE_HEADER = /^\$(?:ORIGIN|TTL|GENERATE|INCLUDE)\s|^\S*\s[^;\n]*\bSOA\b/m
/** An address or PTR record. Needed to detect an included part of a zone, which has no SOA record. */
const RECORD = /^\S*[ \t]+(?:\d\w*[ \t]+)?IN[ \t]+(?:A|AAAA|PTR)[ \t]/im
/** Windows adds a timestamp, `[AGE:3636]`, to dynamic records. */
const TTL_OR_CLASS = /^(?:\d\w*|IN|CH|HS|\[AGE:\d+\])$/i
const REVERSE_NAME = /^(.*)\.(in-addr|ip6)\.arpa\.?$/i
const NO_ORIGIN =
  "The zone does not say its own name. Add it as the first line, such as '$ORIGIN example.com.', or '$ORIGIN 2.0.192.in-addr.arpa.' for 192.0.2.0/24, and import the file again."

/** @property prefixLength that of the network which a reverse zone names */
export type NameRecord = { row: number; ip: string; name: string; prefixLength?: number | null }

export const zoneFile: TextFormat = {
  kind: 'zone-file',
  recognizes: text => [ZONE_HEADER, RECORD].some(pattern => pattern.test(text.slice(0, 20_000))),
  read: (text, rows) => addNames(records(text, rows), rows),
}

/** Adds each address once, with all its names. A name may point to an external host, so it makes no network. */
export function addNames(records: Iterable<NameRecord>, rows: RowEmitter): void {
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
    rows.address(row, { ip, hostname, description, prefixLength, knownOnly })
  }
}

function* records(text: string, rows: RowEmitter): Generator<NameRecord> {
  let origin: string | null = null
  let zone: string | null = null
  let owner = ''
  let openParentheses = 0
  let lacksOrigin = false
  for (const [lineIndex, raw] of text.split('\n').entries()) {
    const row = lineIndex + 1
    const line = raw.replace(/"(?:\\.|[^"\\])*"/g, '""').replace(/;.*/, '')
    const isContinuation = openParentheses > 0
    openParentheses = Math.max(0, openParentheses + line.split('(').length - line.split(')').length)
    if (isContinuation || line.trim() === '') continue
    const words = line.trim().split(/\s+/)
    const directive = words[0]?.toUpperCase() ?? ''
    if (directive === '$ORIGIN') origin = qualifiedName(words[1] ?? '', origin)
    else if (directive === '$INCLUDE') rows.noteInclude(row, raw.trim().split(/[\s"]+/)[1] ?? '')
    else if (directive === '$GENERATE') rows.unread(row, raw.trim())
    if (directive.startsWith('$')) continue
    const written = /^\S/.test(line) ? (words.shift() ?? '') : null
    if (written !== null) owner = qualifiedName(written, origin)
    while (words[0] !== undefined && TTL_OR_CLASS.test(words[0])) words.shift()
    const [type, value = ''] = [words[0]?.toUpperCase(), words[1]]
    if (type === 'SOA' && (origin !== null || written?.endsWith('.'))) {
      zone = owner
      origin ??= owner
    } else if (type === 'A' || type === 'AAAA') {
      const ip = readAddress(value)
      if (ip === null) rows.refuse(row, 'address', excerptOf(value), 'it is not an address')
      else yield { row, ip, name: owner }
    } else if (type === 'PTR') {
      const [ip, name] = [addressOfReverseName(owner), qualifiedName(value, origin)]
      if (ip !== null) yield { row, ip, name, prefixLength: prefixLengthOf(zone ?? origin ?? '') }
      // Service discovery has PTR records too, under names such as `_http._tcp`.
      else if (!/(?:^|\.)_/.test(owner)) {
        rows.unread(row, raw.trim())
        lacksOrigin ||= origin === null
      }
    } else if (/^(?:TXT|SPF|HTTPS|SVCB)$/.test(type ?? '')) rows.irrelevant(row)
    if (type === 'SOA' && origin === null) lacksOrigin = true
  }
  if (lacksOrigin) rows.notes.push(NO_ORIGIN)
}

function qualifiedName(name: string, origin: string | null): string {
  if (name === '@') return origin ?? ''
  if (name.endsWith('.')) return name.slice(0, -1)
  return origin ? `${name}.${origin}` : name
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
