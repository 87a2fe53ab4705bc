// Finds the addresses that a file mentions without asking for them, wherever they stand. The planner then decides which
// of them are kept from automatic choice. It knows nothing of layouts, as each file has its own.

import { IMPORTED_TAG } from '../../lib/index.js'
import { readAddress } from '../cells/address-cell.js'
import { excerptOf } from '../cells/field-limits.js'
import { statusFromHostname } from '../cells/status-words.js'
import { OTHER_ROWS_MAX } from '../limits.js'
import { NameList } from '../name-list.js'
import type { ParsedRow, Place, SkippedRow } from '../rows.js'
import type { FileColumn } from '../tables/file-columns.js'
import { type Sheet, textOf } from '../tables/sheet.js'
import {
  addressesIn,
  MAY_HAVE_ADDRESS,
  type Mention,
  NEVER_INVENTORY,
  networkOfMention,
} from './address-finder.js'
import { AddressSet } from './address-set.js'
import { LastOctetContext } from './last-octets.js'

/** An address, or a range if it has a `last`. */
export type Mentioned = Place & {
  readonly first: string
  readonly last?: string
  /** The title of the cell's column, if it has one. */
  readonly column: string | null
  /** The cell, or a part of the line. */
  readonly text: string
  /** It has a row of its own, so its network is one of the file's. */
  readonly hasRow?: true
  /** Other lines mention it too, and may mean another VRF. */
  isRepeated?: true
}
type Source = Place & Pick<Mentioned, 'column' | 'hasRow'>

const OCTET_MAX = 255
const LEAD_CHARACTERS = 40
const EXCERPT_CHARACTERS = 120
/** The rows that say that nothing has the address, or only a DHCP client. */
const FREE_REASONS: ReadonlySet<string | null> = new Set([
  'row-free',
  'row-only-address',
  'row-lease',
  'row-lease-expired',
])
/** What names the ends of a network's usable range. */
const USABLE =
  /(?<!not |un)usable|nutzbar|broadcast|host[ _-]?(?:min|max|range)|(?:first|last)[ _-]?host/i
const NOT_ADDRESSES = /firmware|version/i
/** What follows the first address of a range: a dash or a word, and then perhaps only the last octet. */
const RANGE_JOINT =
  /^ ?(?:-|\u2013|\u2014|~|\.\.\.?|\u2026|bis|to) ?(?:\.?(\d{1,3})(?![\w/]|\.\d)|$)/i
/** `.1` or `x.x.x.1`, and perhaps the other end of a range. */
const LAST_OCTETS =
  /(?<![\w.])(?:[x*]\.){0,2}[x*]?\.(\d{1,3})(?: ?(?:-|\u2013|\u2014|bis|to) ?\.?(\d{1,3}))?(?![\w/]|\.\d)/gi
/** `10.0.0.[1:20]`, `10.0.0.[1-20]` or `10.0.0.{1..20}`, and perhaps a step. */
const BRACKETED_OCTETS =
  /(?<![\w.])((?:\d{1,3}\.){3})[[{](\d{1,3})(?::|-|\.\.)(\d{1,3})(?:(?::|\.\.)([1-9]\d{0,2}))?[\]}]/g
/** The key of a setting, at the start of a line of YAML, JSON or an INI file. */
const SETTING_KEY = /^[\s{-]*["']?([a-z][\w-]*)["']?\s*[:=](?![\da-f]*:)/i
/** Under these keys, `FIRST,LAST` is a range. Elsewhere it is a list, such as that of two DNS servers. */
const COMMA_RANGE_KEY = /(?:used_ips|ranges?|(?:allocation|dhcp)[_-]pools?)$/i
const MAY_HAVE_LAST_OCTET = /(?<!\d)\.\d/
const ONLY_ADDRESSES = /^(?:[\da-f.:/\s,;\u2013\u2014-]|bis|to)+$/i

export class FileMentions {
  /** What rows ask for. The planner sees to those that it cannot allocate. */
  readonly #asked = new AddressSet()
  readonly #free = new AddressSet()
  /** By sheet, the numbers of their rows. */
  readonly #freeRows = new Map<string | null, AddressSet>()
  readonly #skippedRows = new Map<string | null, Set<number>>()
  readonly #found = new Map<string, Mentioned>()
  /** The addresses of refused rows. */
  readonly #refused = new AddressSet()
  readonly unplaced = new NameList('row-octets-unplaced')
  /** Whether the file has more than fit. */
  isCut = false

  get all(): Mentioned[] {
    return [...this.#found.values()]
  }

  get ofRefusedRows(): Mentioned[] {
    return this.all.filter(({ first }) => this.#refused.has(first))
  }

  /** @param isOwn the row is of our own format, where what has expired is known to be free */
  enter(row: ParsedRow, isOwn: boolean): void {
    if (!('item' in row)) {
      if (row.type === 'address' || row.type === 'range') this.#enterSkipped(row, isOwn)
      return
    }
    const { item } = row
    if ('ip' in item) this.#asked.add(item.ip)
    if (item.type === 'range' || item.type === 'named-range')
      this.#asked.add(item.first).add(item.last)
    if ('gateway' in item && item.gateway) this.#asked.add(item.gateway)
  }

  /** Its row says that the address is free, or is a lease. Another row may still mention it. */
  free({ sheet, row }: Place, ip: string): void {
    this.#free.add(ip)
    const rows = this.#freeRows.get(sheet) ?? new AddressSet()
    this.#freeRows.set(sheet, rows.addNumber(row))
  }

  /** The addresses in this text do not count, wherever they stand. */
  ignore(text: string): void {
    for (const { ip } of addressesIn(text)) this.#asked.add(ip)
  }

  ignoreRow(sheet: string | null, row: number): void {
    this.#skippedRows.set(sheet, (this.#skippedRows.get(sheet) ?? new Set<number>()).add(row))
  }

  /** Comments count too: they often name what is set by hand. */
  scanText(text: string): void {
    let key = ''
    for (let row = 1, start = 0; start < text.length; row++) {
      const end = text.indexOf('\n', start) + 1 || text.length
      const line = text.slice(start, end)
      key = SETTING_KEY.exec(line)?.[1] ?? key
      const hasCommaRanges = COMMA_RANGE_KEY.test(key) && !/^\s*[#;]/.test(line)
      if (!this.#skippedRows.get(null)?.has(row))
        this.#scan({ sheet: null, row, column: null }, line, true, hasCommaRanges)
      start = end
    }
  }

  scanSheets(sheets: readonly Sheet[], columns: readonly FileColumn[]): void {
    const byTitle = new Map(columns.map(column => [column.title, column]))
    // Looking a text up means hashing it, which its length can spare most cells.
    const titleLengths = new Set(columns.map(({ title }) => title.length))
    for (const { name, rows } of sheets) {
      const sheet = sheets.length > 1 ? name : null
      /** By index, the nearest header above. Tables may stand below or beside each other. */
      const heads: FileColumn[] = []
      const context = new LastOctetContext()
      for (const { row, cells } of rows) {
        const texts = cells.map(textOf)
        if (this.#skippedRows.get(sheet)?.has(row)) continue
        for (const [at, text] of texts.entries()) {
          if (text === '') continue
          const head = titleLengths.has(text.length) ? byTitle.get(text) : undefined
          if (head !== undefined) heads[at] = head
          if (!mayMention(texts, at, heads[at])) continue
          const source = { sheet, row, column: head ? null : (heads[at]?.title ?? null) }
          this.#scan(source, text, false)
          if (MAY_HAVE_LAST_OCTET.test(text))
            this.#scanLastOctets(source, text, context.nearAddress(texts))
        }
        context.enter(texts)
      }
    }
  }

  #enterSkipped(row: SkippedRow & Pick<ParsedRow, 'cells'>, isOwn: boolean): void {
    const code = row.reason[0]?.code ?? null
    if (FREE_REASONS.has(code) || (isOwn && code === 'row-expired')) {
      for (const { ip } of addressesIn(row.value)) this.free(row, ip)
      return
    }
    const source = { row: row.row, sheet: row.sheet, column: null, hasRow: true } as const
    const shown = row.cells?.filter(Boolean).join(' | ')
    for (const { first, last } of stretchesIn(row.value)) {
      if (this.#isFree(source, first)) continue
      this.#add(source, first, last, shown || row.value)
      if (row.result === 'refused') this.#refused.add(first)
    }
  }

  /** @param isText a row's number then need not be that of the line with its address */
  #scan(source: Source, text: string, isText: boolean, hasCommaRanges = false): void {
    const isSettled = (ip: string): boolean =>
      this.#asked.has(ip) || (isText ? this.#free.has(ip) : this.#isFree(source, ip))
    for (const { first, last, at } of stretchesIn(text, hasCommaRanges)) {
      if (isSettled(first) && (last === undefined || isSettled(last))) continue
      const from = Math.max(0, at - LEAD_CHARACTERS)
      const start = text.length <= EXCERPT_CHARACTERS ? 0 : from
      this.#add(source, first, last, text.slice(start, start + EXCERPT_CHARACTERS))
    }
  }

  /** @param near an address with the same first three octets */
  #scanLastOctets(source: Source, text: string, near: string | null): void {
    const rangeEnds = new Set(Array.from(stretchesIn(text), ({ last }) => last))
    for (const [written, from = '', to] of text.matchAll(LAST_OCTETS)) {
      if (near === null) {
        this.unplaced.add(written)
        continue
      }
      const first = withLastOctet(near, from)
      const last = to === undefined ? null : withLastOctet(near, to)
      // In `10.0.0.2-.99`, the last octet is not a mention of a single address.
      if (first !== null && last === null && rangeEnds.has(first)) continue
      if (first !== null && !this.#isFree(source, first))
        this.#add(source, first, last ?? undefined, text)
    }
  }

  #isFree({ sheet, row }: Place, ip: string): boolean {
    return this.#free.has(ip) && this.#freeRows.get(sheet)?.hasNumber(row) === true
  }

  #add(source: Source, first: string, last: string | undefined, text: string): void {
    const key = `${first} ${last ?? ''}`
    const earlier = this.#found.get(key)
    if (earlier !== undefined) {
      if (earlier.row !== source.row || earlier.sheet !== source.sheet) earlier.isRepeated = true
    } else if (this.#found.size >= OTHER_ROWS_MAX) this.isCut = true
    else {
      const column = source.column && excerptOf(source.column)
      const quoted = text.slice(0, EXCERPT_CHARACTERS).replace(/[\s\p{Cc}\p{Cs}]+/gu, ' ')
      this.#found.set(key, { ...source, column, first, ...(last && { last }), text: quoted.trim() })
    }
  }
}

/** Whether it is a lease, or a range for them. */
export function isOfDhcp(item: object): boolean {
  return 'tags' in item && Array.isArray(item.tags) && item.tags.includes(IMPORTED_TAG)
}

function mayMention(texts: readonly string[], at: number, head: FileColumn | undefined): boolean {
  const text = texts[at] ?? ''
  if (!text.includes('.') && !MAY_HAVE_ADDRESS.test(text)) return false
  const { use = null, title = '' } = head ?? {}
  if (use === 'none') return false
  // Such a cell has given a row, or the ends of a network.
  if (use === 'address' || use === 'first' || use === 'last') return !ONLY_ADDRESSES.test(text)
  if (use === 'gateway' && !text.includes(' ') && MAY_HAVE_LAST_OCTET.test(text)) return false
  if (USABLE.test(title) || NOT_ADDRESSES.test(title)) return false
  // A table of facts has its labels on the left.
  const label = texts[at - 1] ?? ''
  const isLabelledUsable = use === null && !/\d\.\d/.test(label) && USABLE.test(label)
  return !isLabelledUsable && !(use === null && statusFromHostname(texts[at + 1] ?? '') === 'free')
}

type Stretch = { readonly first: string; readonly last?: string; readonly at: number }

/** The addresses and ranges in a text, without networks and what it calls their usable range. */
export function* stretchesIn(text: string, hasCommaRanges = false): Generator<Stretch> {
  if (/\.[[{]/.test(text)) yield* bracketedStretchesIn(text)
  const mentions = [...addressesIn(text)]
  for (let n = 0; n < mentions.length; n++) {
    const mention = mentions[n] as Mention
    const { ip: first, at, end } = mention
    if (NEVER_INVENTORY.test(first) || networkOfMention(mention) !== null) continue
    const next = mentions[n + 1]
    const gap = text.slice(end, Math.min(next?.at ?? text.length, end + LEAD_CHARACTERS))
    const [joint, octet] = RANGE_JOINT.exec(gap) ?? []
    const isCommaRange = hasCommaRanges && isPair(text, mentions, n)
    const isJoined = next !== undefined && (isCommaRange || (joint === gap && octet === undefined))
    const last = isJoined ? next.ip : octet && withLastOctet(first, octet)
    if (isJoined) n++
    const lead = text.slice(Math.max(0, at - LEAD_CHARACTERS), at)
    const label = lead.split(/\d\.\d|[;|]/).at(-1) ?? ''
    if (!USABLE.test(label)) yield last ? { first, last, at } : { first, at }
  }
}

/** Whether commas join this address to the next one, and to no third. */
function isPair(text: string, mentions: readonly Mention[], n: number): boolean {
  const hasCommaAfter = (index: number): boolean => {
    const one = mentions[index]
    const next = mentions[index + 1]
    return one !== undefined && next !== undefined && /^ ?, ?$/.test(text.slice(one.end, next.at))
  }
  const isMaskNext = NEVER_INVENTORY.test(mentions[n + 1]?.ip ?? '')
  return hasCommaAfter(n) && !isMaskNext && !hasCommaAfter(n - 1) && !hasCommaAfter(n + 1)
}

function* bracketedStretchesIn(text: string): Generator<Stretch> {
  for (const match of text.matchAll(BRACKETED_OCTETS)) {
    const [, lead = '', from, to, by = '1'] = match
    const at = match.index
    const low = Math.min(Number(from), Number(to))
    const high = Math.min(Math.max(Number(from), Number(to)), OCTET_MAX)
    const first = readAddress(lead + low)
    const last = readAddress(lead + high)
    if (first === null || last === null || NEVER_INVENTORY.test(first)) continue
    if (by === '1') yield { first, last, at }
    else
      for (let octet = low; octet <= high; octet += Number(by))
        yield { first: first.replace(/\d+$/, String(octet)), at }
  }
}

function withLastOctet(ip: string, octet: string): string | null {
  return ip.includes(':') ? null : readAddress(ip.replace(/\d+$/, octet))
}
