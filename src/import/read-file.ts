// Detects a file's format and parses it into rows.

import type { Choices } from './choices.js'
import { clause, english, type Sentence, uncoded } from './clauses/clause.js'
import type { Mentioned } from './completeness/mentioned.js'
import type { Unread } from './completeness/unread-addresses.js'
import { unsupportedFileTypes, workbookKindOf } from './file-signatures.js'
import { keaConfig } from './formats/dhcp/kea/kea-config.js'
import { dnsmasqLeases } from './formats/dnsmasq-leases.js'
import type { TextFormat } from './formats/format.js'
import { commentsOf, tableFormats, textFormatOf } from './formats/formats.js'
import { isOwnTable, ownJson, ownTable, readOwnTables } from './formats/ipam-export.js'
import { readOwnText } from './formats/ipam-export-text.js'
import { pagingKeyOf } from './formats/json.js'
import {
  notRead,
  refuseMessageBeforeJson,
  refuseOtherDump,
  refuseOtherKind,
} from './formats/unsupported-formats.js'
import { JoinedText } from './joined-text.js'
import { OTHER_ROWS_MAX } from './limits.js'
import type { Listing } from './listing.js'
import { NameList } from './name-list.js'
import { EmptyList, FileRefused, RowRefused } from './refusal.js'
import { RowEmitter } from './row-emitter.js'
import type { ParsedRow } from './rows.js'
import type { FileColumn } from './tables/file-columns.js'
import { readDelimitedText } from './tables/separated.js'
import { readTables } from './tables/tables.js'
import { readWorkbook } from './tables/workbook.js'
import { decode, type Encoding, type Text } from './text.js'
import { type Expanded, withIncludes } from './uploaded-includes.js'
import type { WantedNames } from './wanted-names.js'

const XML = /^\s*(?:<\?xml|<[\w:-]+(?: [^<>]*)?>\s*<\w)/
const MARKDOWN_RULE = /--:? ?\|/
const LEASE_KINDS = /-leases$/
/** What these list beside their rows is a former lease, or has not answered. */
const KINDS_WITHOUT_MENTIONS = /-leases$|^nmap/
/** These are recognized by their structure, even if they have no entries. */
const LIST_KINDS = /-leases$|^aws$/

/** What was found out about a file while reading it. */
export type FileMetadata = {
  /** The detected format, such as `netsh` or `table`. */
  readonly kind: string
  /** null for a workbook. */
  readonly encoding: Encoding | null
  /** Notes about the file as a whole. */
  readonly notes: readonly Sentence[]
  /** Empty if the file has no tables. */
  readonly columns: readonly FileColumn[]
  /** What went into no row. */
  readonly unread: Unread
  /** The addresses that stand somewhere in it, and that no row asks for. */
  readonly mentioned: readonly Mentioned[]
  readonly listing: Listing
  readonly dhcp?: NonNullable<RowEmitter['dhcp']>
}

/** What a file may refer to. */
export type References = {
  /** The form's field of that name. */
  readonly included?: Buffer
  readonly addressesOf?: WantedNames['addressesOf']
  /** Replaces the format of its kind, so that the file is read as a part of a larger listing. */
  readonly cloudFormat?: TextFormat | undefined
}

/**
 * @param choices the user's import options, such as the encoding
 * @param onRow called with each row as it is read
 * @param release called when a text is decoded, and its bytes are no longer needed
 * @throws FileRefused
 */
export function readFile(
  bytes: Buffer,
  choices: Choices,
  onRow: (row: ParsedRow) => void,
  release: () => void = () => {},
  references: References = {},
): FileMetadata {
  return readInto(bytes, new RowEmitter(choices, onRow), release, references)
}

/** As `readFile`, for a caller that needs the emitter. @throws FileRefused */
export function readInto(
  bytes: Buffer,
  rows: RowEmitter,
  release: () => void,
  { included, addressesOf, cloudFormat }: References,
): FileMetadata {
  const { choices } = rows
  if (bytes.length === 0) return readEmpty(rows)
  const unsupported = unsupportedFileTypes.find(({ start }) =>
    bytes.subarray(0, 16).includes(start),
  )
  if (unsupported !== undefined)
    throw new FileRefused('file-unknown', `This is ${unsupported.name}, whatever its name says.`)
  const workbookKind = workbookKindOf(bytes)
  if (workbookKind !== null) {
    const sheets = readWorkbook(bytes)
    const isIpamExport = sheets.some(sheet => isOwnTable(sheet.rows))
    if (isIpamExport) readOwnTables(sheets, rows)
    const corrected = isIpamExport ? sheets : readTables(sheets, rows)
    rows.accounts.checkSheets(corrected, false)
    if (!isIpamExport) rows.mentions.scanSheets(corrected, rows.columns.all)
    return buildMetadata(isIpamExport ? ownTable.kind : workbookKind, null, rows)
  }
  if (readOwnText(bytes, rows, release)) return buildMetadata(ownTable.kind, 'utf-8', rows)
  const text = decode(bytes, choices.encoding)
  release()
  if (text.text.trim() === '') return readEmpty(rows)
  noteGuessedEncoding(text, rows)
  const read = (whole: string): FileMetadata => {
    if (addressesOf !== undefined) rows.addressesOf = name => addressesOf(name, whole)
    return buildMetadata(readText(whole, rows, cloudFormat), text.encoding, rows)
  }
  const expanded = included?.length ? withIncludes(text.text, included, choices.encoding) : null
  return expanded === null ? read(text.text) : readWithIncludes(expanded, rows, read)
}

/** dnsmasq's lease file is empty if it has no leases. @throws FileRefused unless leases were asked for, without a source */
function readEmpty(rows: RowEmitter): FileMetadata {
  const { leases, source } = rows.choices
  if (!leases || source !== null) throw new FileRefused('file-empty', 'The file is empty.')
  return buildMetadata(dnsmasqLeases.kind, null, rows)
}

/** The reader sees one text. Whatever names a line of it then gets its own file and line back. */
function readWithIncludes(
  { kind, names, pieces, guessed }: Expanded,
  rows: RowEmitter,
  read: (text: string) => FileMetadata,
): FileMetadata {
  if (guessed !== null) noteGuessedEncoding(guessed, rows)
  const joined = new JoinedText(pieces)
  // Read as anything else, such as a table, the included files would become cells of the plan.
  if (textFormatOf(joined.text)?.kind !== kind)
    throw new FileRefused(
      'file-unknown',
      `Nothing in the file can be imported. It has includes of the format ${kind}, but with them it has no network, host or record in that format.`,
    )
  const files = new NameList('row-files-read')
  for (const name of names) files.add(name)
  rows.nameOfRow = row => joined.nameOf(row)
  const { take } = rows
  // Kea's rows are numbered, and are not lines.
  if (kind !== keaConfig.kind) rows.take = row => take({ ...row, ...joined.placeOf(row.row) })
  try {
    const metadata = inOwnFiles(read(joined.text), joined)
    return { ...metadata, notes: [...metadata.notes, ...files.notes] }
  } catch (error) {
    if (!(error instanceof RowRefused)) throw error
    throw new FileRefused(error.reason, joined.nameOf(error.row) + error.rest)
  }
}

function inOwnFiles(metadata: FileMetadata, joined: JoinedText): FileMetadata {
  const { unread, dhcp } = metadata
  const lines = unread.lines.map(line =>
    line.row === null ? line : { ...line, ...joined.placeOf(line.row) },
  )
  const losses = (dhcp?.losses ?? []).map(loss => {
    if (loss.row === null) return loss
    const { sheet: file, row } = joined.placeOf(loss.row)
    return { ...loss, file, row }
  })
  return {
    ...metadata,
    mentioned: metadata.mentioned.map(one => ({ ...one, ...joined.placeOf(one.row) })),
    unread: { ...unread, lines },
    ...(dhcp && { dhcp: { ...dhcp, losses } }),
  }
}

/** @throws FileRefused when nothing was found */
function buildMetadata(kind: string, encoding: Encoding | null, rows: RowEmitter): FileMetadata {
  const { columns, notes, accounts } = rows
  const leftOut = columns.leftOut()
  if (leftOut.length > 0 && rows.count > 0)
    notes.push([clause('row-columns-left-out', { names: leftOut.join(', ') })])
  const hasNoLeases = LEASE_KINDS.test(kind) && rows.count + accounts.unread.count === 0
  if (hasNoLeases && rows.choices.source === null) notes.push([clause('row-no-leases')])
  else requireRows(kind, rows)
  for (const list of [
    columns.partlyLeftOut,
    rows.unreadTitles,
    rows.unreadKeys,
    rows.unknownStatuses,
    rows.mentions.unplaced,
  ])
    notes.push(...list.notes)
  if (accounts.servers.length > 0)
    notes.push([clause('row-servers', { addresses: accounts.servers.join(', ') })])
  if (rows.choices.oldServer.length > 0 && kind !== 'dnsmasq')
    notes.push([clause('row-old-server-unused')])
  if (rows.choices.origin !== null && kind !== 'zone-file')
    notes.push([uncoded('The origin (--origin) is not used, as this is not read as a zone file.')])
  const dhcp = rows.dhcp && { dhcp: rows.dhcp }
  const hasMentions = !KINDS_WITHOUT_MENTIONS.test(kind)
  if (hasMentions && rows.mentions.isCut)
    notes.push([clause('row-too-many-mentions', { max: OTHER_ROWS_MAX })])
  // A refused lease may still be in use, so its address is reserved even if the format has no other mentions.
  const mentioned = hasMentions ? rows.mentions.all : rows.mentions.ofRefusedRows
  const found = { unread: accounts.unread, mentioned }
  return {
    kind,
    encoding,
    notes,
    columns: columns.shown,
    listing: rows.listing.all,
    ...found,
    ...dhcp,
  }
}

/** @throws FileRefused if the file yielded no rows */
function requireRows(kind: string, rows: RowEmitter): void {
  const { count, notes, accounts, columns, mayNeedOrigin } = rows
  if (count > 0) return
  const [first] = accounts.unread.lines
  const unread = first === undefined ? [] : [`The first line that was not read: ${first.text}`]
  const isEmptyList = columns.all.length === 0 && LIST_KINDS.test(kind)
  const contents = isEmptyList ? 'Its list is empty.' : 'There are only headers in it.'
  const why = [...notes.slice(-1).map(english), ...unread].join(' ') || contents
  const message = `Nothing in the file can be imported. ${why}`
  // An error message in place of a listing has no rows either, but it has no known columns.
  const isList = columns.all.length > 0 || LIST_KINDS.test(kind)
  if (isList && accounts.unread.count === 0) throw new EmptyList(rows.choices, message)
  const field = mayNeedOrigin ? 'origin' : undefined
  throw new FileRefused('file-unknown', message, field)
}

/** @returns the name of the detected format */
function readText(text: string, rows: RowEmitter, cloudFormat?: TextFormat): string {
  const isMarkdown = MARKDOWN_RULE.test(text)
  refuseMessageBeforeJson(text)
  if (!isMarkdown) refuseOtherKind(text)
  const format = textFormatOf(text)
  if (format !== undefined) {
    const pagingKey = format === ownJson ? null : pagingKeyOf(text)
    rows.listing.isPaginated = pagingKey !== null
    const reader = format.kind === cloudFormat?.kind ? cloudFormat : format
    rows.isLeaseFile = LEASE_KINDS.test(format.kind)
    // The text is searched as it was uploaded, and what a corrected line said before is not missed.
    for (const { sheet, row } of rows.choices.cells) {
      rows.accounts.settle(sheet, row)
      rows.mentions.ignoreRow(sheet, row)
    }
    reader.read(text, rows)
    rows.accounts.checkText(text, commentsOf(format, text), format.quotable)
    if (format === ownJson) return format.kind
    if (pagingKey !== null) rows.notes.push([clause('row-one-page', { key: pagingKey })])
    if (!KINDS_WITHOUT_MENTIONS.test(format.kind))
      rows.mentions.scanText(format.quotable?.(text) ?? text)
    return format.kind
  }
  if (!isMarkdown) refuseOtherDump(text)
  if (!isMarkdown && XML.test(text)) throw notRead('XML of an unknown program')
  const sheet = readDelimitedText(text)
  const tableFormat = tableFormats.find(({ recognizes }) => recognizes(sheet.rows))
  rows.isLeaseFile = LEASE_KINDS.test(tableFormat?.kind ?? '')
  tableFormat?.read(sheet.rows, rows)
  const corrected = tableFormat === undefined ? readTables([sheet], rows) : [sheet]
  for (const { row, text } of sheet.swallowed) rows.unread(row, `inside a quoted cell: ${text}`)
  rows.accounts.checkSheets(corrected, !isMarkdown)
  if (!rows.isExact) rows.mentions.scanSheets(corrected, rows.columns.all)
  const isColumnless = () =>
    sheet.rows.filter(({ cells }) => cells.length > 1).length < sheet.rows.length / 4
  if (rows.count === 0 && rows.accounts.unread.count > 0 && !isMarkdown && isColumnless())
    throw notRead('neither a table nor a known format')
  return tableFormat?.kind ?? 'table'
}

/** If the encoding was guessed, quotes some non-ASCII text so that the user can check it. */
function noteGuessedEncoding({ text, encoding, guessed }: Text, rows: RowEmitter): void {
  const sample = guessed
    ? /[^;,\t|"\n]{0,20}[^\p{ASCII}][^;,\t|"\n]{0,20}/u.exec(text)?.[0].trim()
    : undefined
  if (sample !== undefined) rows.notes.push([clause('row-encoding', { encoding, sample })])
}
