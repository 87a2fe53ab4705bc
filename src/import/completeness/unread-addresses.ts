// Accounts for every address of a file: it is in a row, is known not to be inventory, or is reported. Readers need do
// nothing for that, as the rows are compared with the file afterwards, by value.

import { formatAddress, formatCidr, networkRange, parseCidr } from '../../ledger/index.js'
import { firstAtOrAfter, isFailure } from '../../lib/index.js'
import { excerptOf } from '../cells/field-limits.js'
import { METADATA_BYTES_MAX } from '../limits.js'
import type { ParsedRow } from '../rows.js'
import type { FileColumn } from '../tables/file-columns.js'
import { type Sheet, textOf } from '../tables/sheet.js'
import { addressesIn, type Mention, NEVER_INVENTORY } from './address-finder.js'
import { AddressSet } from './address-set.js'

export type UnreadLine = {
  /** null if the reader does not know it. */
  readonly row: number | null
  readonly sheet: string | null
  readonly text: string
}
/** `lines` are the first of the `count` places that went into no row. */
export type Unread = { readonly count: number; readonly lines: readonly UnreadLine[] }

type ReadTable = {
  readonly firstRow: number
  readonly lastRow: number
  readonly titles: readonly string[]
}

export const UNREAD_LINES_MAX = 100
const SERVERS_MAX = 20
/** How much of a line is quoted before an address, and in all. A longer line may be reported several times. */
const [LEAD_CHARACTERS, EXCERPT_CHARACTERS] = [50, 120]
/** How far above a value its option's name may stand. */
const OPTION_CHARACTERS = 300
/** Settings that name a server for clients to use. Routers (option 3) are not among them: a gateway is inventory. */
const SERVER =
  /(?<![a-z])(?:dns|ntp|wins|tftp|relay|forwarders)(?:servers?|(?![a-z\d]))|name-?servers?|(?:time|log|next|dhcp)-server|server-id|dhcp-boot|^\s*server=|:\/\/\[?$|(?:option(?:value|id)?[\s=>]+(?:[\w:-]+,)?|"code":\s*)0*(?:[467]|23|4[24]|66|150)\b/i
/** The start of a line that has only a value, whose name is in a line above. */
const ONLY_VALUE = /^\s*(?:"data":|<Value>|-|\s)[\s"\d.,]*$/
/** Where the name of a setting stops applying. */
const SETTING_END = /[;{}\]]|<OptionValue>|gateway|router/i
/** Columns that follow from a row's network, or only look like addresses. */
const NOT_MISSED =
  /usable|nutzbar|broadcast|host ?(?:min|max|range)|(?:first|last) host|firmware|version/i

export class Accounts {
  readonly #servers = new Set<string>()
  /** By sheet, the tables that were read, from the top. */
  readonly #tables = new Map<string | null, ReadTable[]>()
  readonly #addresses = new AddressSet()
  readonly #networks = new Set<string>()
  /** A CIDR may have become a range with the same ends. */
  readonly #rangeEnds = new Set<string>()
  /** By sheet, the lines that need no further look. */
  readonly #settled = new Map<string | null, Set<number>>()
  readonly #lines: UnreadLine[] = []
  #count = 0
  #bytes = 0
  /** Most addresses are in the same network as the one before. */
  #lastNetwork = ''

  /** The DNS servers and the like that went into no row. */
  get servers(): string[] {
    return [...this.#servers].filter(ip => !this.#addresses.has(ip))
  }

  get unread(): Unread {
    // A reader reports its lines before the frame does.
    const sheets = this.#lines.map(({ sheet }) => sheet)
    const lines = [...this.#lines].sort(
      (one, other) =>
        sheets.indexOf(one.sheet) - sheets.indexOf(other.sheet) ||
        (one.row ?? 0) - (other.row ?? 0),
    )
    return { count: this.#count, lines }
  }

  /** Counts all that the row shows as read. */
  enter(row: ParsedRow, columns: readonly FileColumn[]): void {
    if (!('item' in row)) {
      // A row that is left out as a heading or a remark does not explain the addresses in its other cells.
      const isExplained = row.result === 'refused' || [...addressesIn(row.value)].length > 0
      this.know([row.value, isExplained ? row.cells : null])
      return
    }
    const { item, cells, notes } = row
    const ip = 'ip' in item ? item.ip : null
    if (ip !== null) this.#addresses.add(ip)
    if (item.type === 'range' || item.type === 'named-range')
      this.#rangeEnds.add(item.first).add(item.last)
    if (item.type !== 'block' && 'prefixLength' in item && item.prefixLength !== null)
      this.#knowNetworkOf('ip' in item ? item.ip : item.first, item.prefixLength)
    for (const value of Object.values(item)) if (value && value !== ip) this.know(value)
    for (const { fields } of notes) this.know(fields)
    for (const [at, cell] of cells?.entries() ?? []) {
      const { use, title } = columns[at] as FileColumn
      if (use === 'none' || (use === null && NOT_MISSED.test(title))) this.know(cell)
      else if (use === null && SERVER.test(title))
        for (const { ip } of addressesIn(cell)) this.#noteServer(ip)
    }
  }

  /** Counts the addresses in a text, or in the texts of an array or object, as read. */
  know(value: unknown): void {
    if (typeof value === 'string')
      for (const { ip, prefixLength } of addressesIn(value)) {
        this.#addresses.add(ip)
        if (prefixLength !== null) this.#knowNetworkOf(ip, prefixLength)
      }
    else if (typeof value === 'object' && value !== null)
      for (const inner of Object.values(value)) this.know(inner)
  }

  noteTable(sheet: string | null, table: ReadTable): void {
    if (!this.#tables.get(sheet)?.push(table)) this.#tables.set(sheet, [table])
  }

  settle(sheet: string | null, row: number): void {
    this.#settled.set(sheet, (this.#settled.get(sheet) ?? new Set<number>()).add(row))
  }

  report({ row, sheet, text }: UnreadLine): void {
    if (++this.#count > UNREAD_LINES_MAX || this.#bytes > METADATA_BYTES_MAX / 3) return
    const excerpt = text.slice(0, EXCERPT_CHARACTERS).replace(/[\s\p{Cc}\p{Cs}]+/gu, ' ')
    this.#lines.push({ row, sheet: sheet && excerptOf(sheet), text: excerpt.trim() })
    this.#bytes += Buffer.byteLength(JSON.stringify(this.#lines.at(-1)))
  }

  /**
   * @param comments matches the format's comments, and in its first group the strings that only look like one
   * @param quotable removes the format's secrets
   */
  checkText(text: string, comments: RegExp, quotable = (all: string): string => all): void {
    const lines = quotable(text.replace(comments, (all, kept) => kept ?? all.replace(/.+/g, ' ')))
    for (let [row, start] = [1, 0]; start < lines.length; row++) {
      const end = lines.indexOf('\n', start) + 1 || lines.length
      const above = () => lines.slice(Math.max(0, start - OPTION_CHARACTERS), start)
      this.#checkLine(null, row, lines.slice(start, end), above)
      start = end
    }
  }

  /** @param hasComments a row that starts with `#` is a comment, and not a heading as in Markdown */
  checkSheets(sheets: readonly Sheet[], hasComments: boolean): void {
    for (const { name, rows } of sheets)
      for (const { row, cells } of rows) {
        if (cells.every(cell => typeof cell !== 'string' || this.#isAllRead(cell))) continue
        const line = cells.map(textOf).filter(Boolean).join(' | ')
        const sheet = sheets.length > 1 ? name : null
        if (!hasComments || !/^(?:#|\/\/)/.test(line))
          this.#checkLine(
            sheet,
            row,
            this.#unreadCells(sheet, row, cells.map(textOf)) ?? line,
            () => '',
          )
      }
  }

  /** Of a row that was imported, only the cells that were not. @returns null for any other row */
  #unreadCells(sheet: string | null, row: number, texts: readonly string[]): string | null {
    const tables = this.#tables.get(sheet) ?? []
    const table = tables[firstAtOrAfter(tables, row, ({ lastRow }) => lastRow)]
    const hasRead = (text: string): boolean =>
      [...addressesIn(text)].some(({ ip }) => this.#addresses.has(ip))
    if (table === undefined || row < table.firstRow || !texts.some(hasRead)) return null
    const named = texts.flatMap((text, at) =>
      this.#isAllRead(text) ? [] : `the cell ${table.titles[at] || at + 1}: ${text}`,
    )
    return named.join(' | ')
  }

  #checkLine(sheet: string | null, row: number, line: string, above: () => string): void {
    if (this.#settled.get(sheet)?.has(row)) return
    let quotedTo = 0
    for (const mention of addressesIn(line)) {
      if (mention.end <= quotedTo || this.#isRead(mention)) continue
      const from = Math.max(0, mention.at - LEAD_CHARACTERS)
      const lead = line.slice(Math.max(0, mention.at - OPTION_CHARACTERS), mention.at)
      const context = ONLY_VALUE.test(lead) ? above() + lead : lead
      const setting = context.split(SETTING_END).at(-1) ?? ''
      const isServer =
        mention.prefixLength === null && SERVER.test(setting) && !/range|pool/i.test(setting)
      if (isServer && this.#noteServer(mention.ip)) continue
      const start = line.length <= EXCERPT_CHARACTERS ? 0 : from
      quotedTo = start + EXCERPT_CHARACTERS
      this.report({ row, sheet, text: line.slice(start, quotedTo) })
    }
  }

  /** @returns false if the note has no room for it */
  #noteServer(ip: string): boolean {
    if (this.#servers.size < SERVERS_MAX) this.#servers.add(ip)
    return this.#servers.has(ip)
  }

  #isAllRead(text: string): boolean {
    for (const mention of addressesIn(text))
      if (!this.#isRead(mention) && !this.#servers.has(mention.ip)) return false
    return true
  }

  #isRead({ ip, prefixLength }: Mention): boolean {
    const isKnown = this.#addresses.has(ip)
    // This spares most hosts the arithmetic.
    const mayBeNetwork =
      prefixLength !== null && (isSmall(ip, prefixLength) || /(?:[.:]0|:)$/.test(ip))
    const network = mayBeNetwork ? networkOf(ip, prefixLength) : null
    if (network === null || network.first !== ip || network.last === ip)
      return isKnown || NEVER_INVENTORY.test(ip)
    return (
      this.#networks.has(network.cidr) ||
      this.#rangeEnds.has(ip) ||
      this.#rangeEnds.has(network.last) ||
      NEVER_INVENTORY.test(ip)
    )
  }

  #knowNetworkOf(ip: string, prefixLength: number): void {
    const key = `${isSmall(ip, prefixLength) ? ip : ip.replace(/\w+$/, '')}/${prefixLength}`
    const network = key === this.#lastNetwork ? null : networkOf(ip, prefixLength)
    this.#lastNetwork = key
    if (network === null) return
    this.#networks.add(network.cidr)
    this.#addresses.add(network.first).add(network.last)
  }
}

/** Whether the prefix reaches into the last octet or group. */
const isSmall = (ip: string, prefixLength: number) => prefixLength > (ip.includes(':') ? 112 : 24)

function networkOf(ip: string, prefixLength: number) {
  const cidr = parseCidr(`${ip}/${prefixLength}`)
  if (isFailure(cidr)) return null
  const { first, last } = networkRange(cidr)
  const format = (value: bigint) => formatAddress(cidr.family, value)
  return { cidr: formatCidr(cidr), first: format(first), last: format(last) }
}
