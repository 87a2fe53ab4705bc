// Reads several files as one listing. Each row gets its file's name as its sheet.

import type { Choices } from './choices.js'
import { clause, english, type Sentence } from './clauses/clause.js'
import { UNREAD_LINES_MAX } from './completeness/unread-addresses.js'
import { workbookKindOf } from './file-signatures.js'
import { route53 } from './formats/dns/route53.js'
import { zoneFile } from './formats/dns/zone-file.js'
import type { TextFormat } from './formats/format.js'
import { textFormatOf } from './formats/formats.js'
import { parseJson } from './formats/json-values.js'
import { OTHER_ROWS_MAX } from './limits.js'
import { formatFamilyOf, ListingFacts } from './listing.js'
import { type FileMetadata, readInto } from './read-file.js'
import { EmptyList, FileRefused } from './refusal.js'
import { RowCount, RowEmitter } from './row-emitter.js'
import type { ParsedRow } from './rows.js'
import { FileColumns, shownCells } from './tables/file-columns.js'
import { decode } from './text.js'

export type NamedFile = { readonly name: string; readonly bytes: Buffer }
type ReadFile = FileMetadata & { readonly name: string }

const SHEET_JOINT = ': '
const NOTES_MAX = 100

/** @param files have different names @throws FileRefused */
export function readFiles(
  files: readonly NamedFile[],
  choices: Choices,
  onRow: (row: ParsedRow) => void,
): FileMetadata {
  const cloudFormat = cloudFormatOf(files, choices)
  const listing = new ListingFacts()
  const columns = new FileColumns()
  const count = new RowCount()
  const read: ReadFile[] = []
  const cloudRows: ParsedRow[] = []
  for (const { name, bytes } of files) {
    const take = (row: ParsedRow): void => {
      const cells = row.cells && inCommonColumns(row.cells, rows.columns, columns)
      const placed = { ...row, sheet: sheetIn(name, row.sheet), cells }
      if (cloudFormat === undefined) onRow(placed)
      else cloudRows.push(placed)
    }
    const rows: RowEmitter = new RowEmitter(choicesFor(name, choices), take, count)
    const metadata = inFile(name, () => readUnlessEmpty(bytes, rows, cloudFormat))
    listing.merge(rows.listing.all)
    if (metadata === null) continue
    read.push({ ...metadata, name })
    requireCompatible(read)
  }
  // A subnet may have the CIDR of its VPC, and then the order of the files must not decide which row counts.
  for (const row of cloudRows.filter(isVpc)) onRow(row)
  for (const row of cloudRows) if (!isVpc(row)) onRow(row)
  return { ...merged(read, choices), columns: columns.shown, listing: listing.all }
}

/** The format that places the networks of all files together, if these are cloud listings. */
function cloudFormatOf(files: readonly NamedFile[], { encoding }: Choices): TextFormat | undefined {
  let first: TextFormat | undefined
  const documents: unknown[] = []
  for (const { name, bytes } of files.filter(file => workbookKindOf(file.bytes) === null))
    inFile(name, () => {
      const { text } = decode(bytes, encoding)
      if (text.trim() === '')
        throw new FileRefused(
          'file-empty',
          'The file is empty; did the command that wrote it fail?',
        )
      const format = textFormatOf(text)
      if (format?.forListing === undefined) return
      first ??= format
      if (format === first) documents.push(parseJson(text))
    })
  return first && { ...first, read: first.forListing?.(documents) ?? first.read }
}

function isVpc(row: ParsedRow): boolean {
  return 'item' in row && row.item.type === 'network' && row.item.cloud?.kind === 'vpc'
}

/** @returns null if the file is a list without entries */
function readUnlessEmpty(
  bytes: Buffer,
  rows: RowEmitter,
  cloudFormat: TextFormat | undefined,
): FileMetadata | null {
  try {
    return readInto(bytes, rows, () => {}, { cloudFormat })
  } catch (error) {
    if (error instanceof EmptyList) return null
    throw error
  }
}

/** Puts the file's name before the message of a refusal. */
function inFile<Result>(name: string, read: () => Result): Result {
  try {
    return read()
  } catch (error) {
    if (!(error instanceof FileRefused)) throw error
    throw new FileRefused(error.reason, `${name}: ${error.message}`, error.field)
  }
}

/** Checks the file that was read last. @throws FileRefused */
function requireCompatible(read: readonly ReadFile[]): void {
  const first = read[0] as ReadFile
  const { name, kind, dhcp } = read.at(-1) as ReadFile
  if (dhcp !== undefined || kind === zoneFile.kind || kind === route53.kind)
    throw new FileRefused(
      'file-unknown',
      `${name} (${kind}) cannot be imported together with other files. Import each DHCP configuration and each zone separately.`,
    )
  if (formatFamilyOf(kind) !== formatFamilyOf(first.kind))
    throw new FileRefused(
      'file-unknown',
      `${first.name} (${first.kind}) and ${name} (${kind}) have different formats. Import them separately.`,
    )
}

function sheetIn(name: string, sheet: string | null): string {
  return sheet === null ? name : `${name}${SHEET_JOINT}${sheet}`
}

/** A corrected cell names its sheet as the preview showed it. */
function choicesFor(name: string, choices: Choices): Choices {
  const prefix = name + SHEET_JOINT
  const cells = choices.cells
    .filter(({ sheet }) => sheet === name || sheet?.startsWith(prefix))
    .map(cell => ({ ...cell, sheet: cell.sheet?.slice(prefix.length) || null }))
  return { ...choices, fileName: name, cells }
}

/** Rearranges a row's cells from the columns of its file to those of all files. */
function inCommonColumns(cells: readonly string[], own: FileColumns, all: FileColumns): string[] {
  const indexes = own.shown.map(({ title, use }) => all.add(title, use))
  return shownCells({ row: 0, cells }, indexes)
}

/** @throws EmptyList */
function merged(
  read: readonly ReadFile[],
  choices: Choices,
): Omit<FileMetadata, 'columns' | 'listing'> {
  const [first] = read
  if (first === undefined) throw new EmptyList(choices, 'None of the files has any entries.')
  const lines = read.flatMap(({ name, unread }) =>
    unread.lines.map(line => ({ ...line, sheet: sheetIn(name, line.sheet) })),
  )
  const mentioned = read.flatMap(({ name, mentioned: own }) =>
    own.map(one => ({ ...one, sheet: sheetIn(name, one.sheet) })),
  )
  if (mentioned.length > OTHER_ROWS_MAX)
    throw new FileRefused(
      'file-too-large',
      `The files mention more than ${OTHER_ROWS_MAX} addresses that they do not allocate; import them separately.`,
    )
  return {
    kind: read.every(({ kind }) => kind === first.kind) ? first.kind : formatFamilyOf(first.kind),
    encoding: first.encoding,
    notes: notesOf(read),
    unread: {
      count: read.reduce((sum, { unread }) => sum + unread.count, 0),
      lines: lines.slice(0, UNREAD_LINES_MAX),
    },
    mentioned,
  }
}

/** Each note appears once, after the name of the first file that has it, unless all files have it. */
function notesOf(read: readonly ReadFile[]): Sentence[] {
  const byText = new Map<string, { readonly note: Sentence; readonly names: Set<string> }>()
  for (const { name, notes } of read)
    for (const note of notes) {
      const entry = byText.get(english(note)) ?? { note, names: new Set<string>() }
      byText.set(english(note), entry)
      entry.names.add(name)
    }
  return [...byText.values()].slice(0, NOTES_MAX).map(({ note, names }) => {
    const [name] = names
    const others = names.size > 1 ? ' …' : ''
    return names.size === read.length
      ? note
      : [clause('row-in-files', { names: `${name}${others}` }), ...note]
  })
}
