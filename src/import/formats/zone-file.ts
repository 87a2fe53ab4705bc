// DNS zone files (RFC 1035, 5), read for the host names of addresses.
import { formatAddress } from '../../ledger/index.js'
import { readAddress } from '../address-cell.js'
import { excerptOf } from '../fitting.js'
import type { TextFormat } from './format.js'

/** `$ORIGIN`, `$TTL` or an SOA record. */
const ZONE_HEADER = /^(?:\$ORIGIN|\$TTL)\s|^\S*\s[^;\n]*\bSOA\b/m
/** An address or PTR record. Needed to detect an included part of a zone, which has no SOA record. */
const RECORD = /^\S*[ \t]+(?:\d\w*[ \t]+)?IN[ \t]+(?:A|AAAA|PTR)[ \t]/im
/** Windows adds a timestamp, `[AGE:3636]`, to dynamic records. */
const TTL_OR_CLASS = /^(?:\d\w*|IN|CH|HS|\[AGE:\d+\])$/i

type NamedAddress = { row: number; ip: string; names: string[] }

export const zoneFile: TextFormat = {
  kind: 'zone-file',
  recognizes: text => [ZONE_HEADER, RECORD].some(pattern => pattern.test(text.slice(0, 20_000))),
  read(text, rows) {
    const byIp = new Map<string, NamedAddress>()
    for (const { row, ip, name, value } of records(text)) {
      if (ip === null) {
        rows.refuse(row, 'address', excerptOf(value), 'it is not an address')
        continue
      }
      const known = byIp.get(ip)
      if (known === undefined) byIp.set(ip, { row, ip, names: [name] })
      else if (!known.names.includes(name)) known.names.push(name)
    }
    for (const { row, ip, names } of byIp.values()) {
      const [hostname = null, ...others] = names
      const description = others.length === 0 ? null : `also ${others.join(', ')}`
      // `knownOnly` skips addresses that are in no known network, as zone files also list external hosts.
      rows.address(row, { ip, hostname, description, knownOnly: true })
    }
  },
}

function* records(text: string) {
  let origin = ''
  let owner = ''
  let openParentheses = 0
  for (const [lineIndex, raw] of text.split('\n').entries()) {
    const line = raw.replace(/"[^"]*"/g, '""').replace(/;.*/, '')
    const isContinuation = openParentheses > 0
    openParentheses = Math.max(0, openParentheses + line.split('(').length - line.split(')').length)
    if (isContinuation || line.trim() === '') continue
    const words = line.trim().split(/\s+/)
    if (words[0] === '$ORIGIN') origin = (words[1] ?? '').replace(/\.$/, '')
    if (words[0]?.startsWith('$')) continue
    if (/^\S/.test(line)) owner = qualifiedName(words.shift() ?? '', origin)
    while (words[0] !== undefined && TTL_OR_CLASS.test(words[0])) words.shift()
    const [type, value = ''] = [words[0]?.toUpperCase(), words[1]]
    const isForward = type === 'A' || type === 'AAAA'
    const ip = isForward ? readAddress(value) : type === 'PTR' ? addressOfReverseName(owner) : null
    if (ip !== null || isForward)
      yield {
        row: lineIndex + 1,
        ip,
        value,
        name: isForward ? owner : qualifiedName(value, origin),
      }
  }
}

function qualifiedName(name: string, origin: string): string {
  if (name === '@') return origin
  if (name.endsWith('.')) return name.slice(0, -1)
  return origin === '' ? name : `${name}.${origin}`
}

/** The address for an in-addr.arpa or ip6.arpa name, skipping RFC 2317 classless delegation labels. */
function addressOfReverseName(name: string): string | null {
  const [, labels = '', tree] = /^(.*)\.(in-addr|ip6)\.arpa$/i.exec(name) ?? []
  const parts = labels
    .split('.')
    .filter(part => !/[/-]/.test(part))
    .reverse()
  if (tree?.toLowerCase() === 'in-addr') return readAddress(parts.join('.'))
  if (parts.length !== 32 || !parts.every(part => /^[0-9a-f]$/i.test(part))) return null
  return formatAddress(6, BigInt(`0x${parts.join('')}`))
}
