// Reads a zone file whose zone exists here or is asked for. Every record becomes a row, or part of an address's.
import {
  dnsNameOf,
  formatAddress,
  isInZone,
  isReverseName,
  recordTypeOf,
  withOrigin,
} from '../../../ledger/index.js'
import { readAddress } from '../../cells/address-cell.js'
import { excerptOf } from '../../cells/field-limits.js'
import { type Clause, clause, uncoded } from '../../clauses/clause.js'
import type { RowEmitter } from '../../row-emitter.js'
import type { NameInZone } from '../../rows.js'
import { addressOfReverseName, placeInReverseZone } from './reverse-names.js'
import type { ZoneTop } from './zone-settings.js'
import { qualifiedName, type Statement } from './zone-statements.js'

/** Of signing, and of the old server's own business. To lose them is no error. */
const NOT_KEPT =
  /^(?:RRSIG|NSEC|NSEC3|NSEC3PARAM|DNSKEY|CDS|CDNSKEY|ZONEMD|TYPE65534|WINS|WINSR|SOA)$/
const CLOSED_STRING = /^(?:"(?:\\.|[^"\\])*"|(?:\\.|[^"\\])*\\?)$/
const NAMES_OF_HOST_MAX = 200

type Host = {
  readonly row: number
  readonly names: NameInZone[]
  readonly notes: Clause[]
  /** The owner of its PTR records. */
  readonly reverseName?: string
}

export function readZone(top: ZoneTop, statements: Iterable<Statement>, rows: RowEmitter): void {
  const { row, item, notes } = top.zoneRow()
  rows.add(row, item, notes)
  const reader = new RecordReader(top, rows)
  for (const statement of statements) reader.read(statement)
  reader.finish()
}

/** For an address that is written as opaque data (RFC 3597). */
function plainAddressOf(type: string, [mark, , ...digits]: readonly string[]): string[] | null {
  const hex = digits.join('')
  if (mark !== '\\#' || !/^[\da-f]+$/i.test(hex)) return null
  const family = type === 'A' && hex.length === 8 ? 4 : type === 'AAAA' && hex.length === 32 && 6
  return family ? [formatAddress(family, BigInt(`0x${hex}`))] : null
}

class RecordReader {
  /** By address. */
  readonly #hosts = new Map<string, Host>()
  #withoutTtlCount = 0

  constructor(
    readonly top: ZoneTop,
    readonly rows: RowEmitter,
  ) {}

  read(statement: Statement): void {
    const { top, rows } = this
    const { row, lastRow, owner, type, words, fault } = statement
    for (let line = row; line <= lastRow; line++) rows.irrelevant(line)
    const isDirective = type.startsWith('$')
    const value = isDirective
      ? excerptOf(statement.text)
      : `${owner.slice(0, 300)} ${excerptOf([type, ...words.slice(0, 20)].join(' '))}`
    if (fault !== undefined) rows.refuse(row, 'record', value, uncoded(fault))
    else if (type === '$INCLUDE') rows.noteInclude(row, words[0]?.replaceAll('"', '') ?? '')
    // A transfer ends with its SOA record again.
    else if (!isDirective && (type !== 'SOA' || owner.toLowerCase() !== top.zone))
      this.#readRecord(statement, value)
  }

  /** @param value names it in a row that does not import it */
  #readRecord(statement: Statement, value: string): void {
    const { top, rows } = this
    const { row, owner, origin, type, words } = statement
    const why = this.#whyLeftOut(statement)
    if (why !== null) rows.leaveOut(row, 'record', value, why)
    else if (type === 'NS' && owner.toLowerCase() === top.zone) {
      if (!top.ns.has(dnsNameOf(qualifiedName(words[0] ?? '', origin)) ?? ''))
        rows.refuse(
          row,
          'record',
          value,
          uncoded('it is no name, or the zone has too many servers'),
        )
    } else if (type === 'TXT' && !words.every(word => CLOSED_STRING.test(word)))
      rows.refuse(row, 'record', value, clause('row-record-text'))
    else this.#add(statement)
  }

  finish(): void {
    const { top, rows } = this
    for (const [ip, { row, notes, ...dns }] of this.#hosts) {
      const place = placeInReverseZone(ip, dns.reverseName === undefined ? '' : top.zone)
      rows.address(row, { ip, ...place, dns: { zone: top.zone, ...dns } }, notes)
    }
    const n = this.#withoutTtlCount
    if (n > 0 && top.soa !== null)
      rows.note(uncoded(`Records that get the zone's TTL, as the file gives them none: ${n}.`))
  }

  #whyLeftOut({ owner, type, otherClass }: Statement): Clause | null {
    const { zone } = this.top
    if (otherClass === 'AWS') return uncoded('only Route 53 can answer for an alias')
    if (otherClass !== undefined) return uncoded(`its class is ${otherClass}, and only IN is kept`)
    if (!isInZone(owner.toLowerCase(), zone)) return uncoded(`it lies outside the zone ${zone}`)
    return NOT_KEPT.test(type) ? clause('row-record-type') : null
  }

  #add(statement: Statement): void {
    const { top, rows } = this
    const { row, owner, origin } = statement
    const type = recordTypeOf(statement.type) ?? statement.type
    const words = plainAddressOf(type, statement.words) ?? statement.words
    const ttl = top.ttlOf(owner, statement.type)
    if (ttl === null) this.#withoutTtlCount++
    const notes =
      ttl === statement.ttl
        ? []
        : [uncoded(`${excerptOf(owner)} ${type} has several TTLs, and as in BIND ${ttl} counts`)]
    // The ledger refuses a record beside a CNAME, and says why. A host would be hidden in silence.
    if (!top.has(owner, 'CNAME') && this.#addToHost({ ...statement, type, words, ttl }, notes))
      return
    const quoted = (word: string) => (word.startsWith('"') ? word : `"${word}"`)
    const terms =
      type === 'TXT' && words[0] !== '\\#'
        ? { data: '', strings: words.map(quoted).join(' ') }
        : { data: withOrigin(type, words, name => `${qualifiedName(name, origin)}.`) }
    const place = { zone: top.zone, fullName: owner, isAbsolute: true } as const
    rows.add(row, { type: 'record', ...place, recordType: type, ...terms, ttl }, notes)
  }

  /** @returns false unless it names an address */
  #addToHost({ row, owner, origin, type, words, ttl }: Statement, notes: Clause[]): boolean {
    const [value = ''] = words
    const isReverse = isReverseName(this.top.zone)
    if (words.length !== 1 || !(isReverse ? /^PTR$/ : /^(?:A|AAAA)$/).test(type)) return false
    const ip = isReverse ? addressOfReverseName(owner) : readAddress(value)
    if (ip === null || (!isReverse && ip.includes(':') !== (type === 'AAAA'))) return false
    const reverseName = isReverse ? owner.toLowerCase() : undefined
    const host = this.#hosts.get(ip) ?? {
      ...{ row, names: [], notes: [] },
      ...(reverseName && { reverseName }),
    }
    if (host.reverseName !== reverseName) return false
    // The row of an address has room for only so many names.
    if (host.names.length === NAMES_OF_HOST_MAX) return false
    const name = isReverse ? qualifiedName(value, origin) : owner
    if (!host.names.some(other => other.name.toLowerCase() === name.toLowerCase()))
      host.names.push({ name, ttl })
    if (host.notes.length === 0) host.notes.push(...notes)
    this.#hosts.set(ip, host)
    return true
  }
}
