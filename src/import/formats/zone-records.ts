// The zone of a zone file and its records, for a zone that exists here or is asked for.
import { isUtf8 } from 'node:buffer'
import { dnsNameOf } from '../../ledger/index.js'
import { clause } from '../clauses/clause.js'
import type { RowEmitter } from '../row-emitter.js'
import type { ZoneItem } from '../rows.js'
import { qualifiedName, type Statement } from './zone-statements.js'

export const RECORD_TYPE = /^(?:CNAME|MX|SRV|TXT)$/
const SECONDS: { readonly [unit: string]: number } = { m: 60, h: 3600, d: 86_400, w: 604_800 }

/** The zone that the file names in its SOA record, or else in its first `$ORIGIN`. */
export function zoneOf(statements: Iterable<Statement>): { row: number; item: ZoneItem } | null {
  let name: string | undefined
  let [row, ttl, contact] = [1, null as number | null, null as string | null]
  const ns = new Set<string>()
  for (const { type, origin, owner, words, ...place } of statements) {
    const [value = '', mailbox = ''] = words
    if (type === '$TTL') ttl ??= secondsOf(value)
    if (origin === null) continue
    if (type === 'SOA' && contact === null) {
      name = owner.toLowerCase()
      contact = qualifiedName(mailbox, origin)
      row = place.row
    }
    name ??= origin.toLowerCase()
    if (type === 'NS' && owner.toLowerCase() === name) ns.add(qualifiedName(value, origin))
  }
  if (!name) return null
  const rest = { vrf: null, networks: null, secondaries: [], tsigKey: null }
  return {
    row,
    item: {
      type: 'zone',
      zone: name,
      ttl,
      ns: [...ns],
      contact: contact && dnsNameOf(contact),
      ...rest,
    },
  }
}

/** As in `300` or `1h30m`. */
function secondsOf(text: string): number | null {
  if (!/^(?:\d{1,10}[smhdw])*\d{0,10}$/i.test(text)) return null
  return [...text.toLowerCase().matchAll(/(\d+)(\D?)/g)].reduce(
    (sum, [, count, unit = '']) => sum + Number(count) * (SECONDS[unit] ?? 1),
    0,
  )
}

/** For any statement but an address or PTR record. */
export function addRecord(statement: Statement, zone: string, rows: RowEmitter): void {
  const { row, owner, origin, type, words } = statement
  const isOfZone = type === 'SOA' || (type === 'NS' && owner.toLowerCase() === zone)
  if (isOfZone || type.startsWith('$')) return
  const item = {
    type: 'record',
    zone,
    fullName: owner,
    isAbsolute: true,
    recordType: type,
  } as const
  const value = `${owner} ${type}`.slice(0, 300)
  if (!RECORD_TYPE.test(type)) rows.leaveOut(row, 'record', value, clause('row-record-type'))
  else if (type !== 'TXT') {
    const target = words.slice(-1).map(name => `${qualifiedName(name, origin)}.`)
    rows.add(row, { ...item, data: [...words.slice(0, -1), ...target].join(' ') })
  } else {
    const strings = words.map(bytesOf)
    const bytes = Buffer.concat(strings)
    // The server cuts a text after each 255 bytes.
    const isRecut = strings.slice(0, -1).some(({ length }) => length !== 255)
    const isOpen = words.some(word => !/^(?:"(?:\\.|[^"\\])*"|(?:\\.|[^"])*)$/.test(word))
    if (isOpen || !isUtf8(bytes)) rows.refuse(row, 'record', value, clause('row-record-text'))
    else rows.add(row, { ...item, data: `${bytes}` }, isRecut ? [clause('row-strings-joined')] : [])
  }
}

/** `\DDD` is a byte, and `\X` is X. */
function bytesOf(word: string): Buffer {
  const text = Buffer.from(word.replace(/^"(.*)"$/s, '$1'))
    .toString('latin1')
    .replace(/\\(\d{3}|.)/gs, (_, what) => (what.length > 1 ? String.fromCharCode(what) : what))
  return Buffer.from(text, 'latin1')
}
