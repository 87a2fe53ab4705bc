// Builds one workbook, in a child process. Its rows arrive in batches, and the file goes back in pieces.
import { createRequire } from 'node:module'
import { parentPort } from 'node:worker_threads'
import { PIECE_BYTES } from '../lib/index.js'
import { addressesText, columnsOf, type Entry, type EntryKind } from './entry.js'
import { type Cells, cellsOf, headerOf } from './formats/table.js'

/** Not imported: it is installed beside the program for imports, and a bundled copy would add 400 KB to the package. */
const workbooks: typeof import('node-xlsx') = createRequire(import.meta.url)('node-xlsx')

/** First the entries; then the kinds, one for each sheet, until the answer is null instead of a piece of the file. */
export type WorkbookQuestion =
  { readonly entries: readonly Entry[] } | { readonly kinds: readonly EntryKind[] }

/** null after a batch of entries, and after the last piece. */
export type WorkbookAnswer = Uint8Array | { readonly refusal: string } | null

/** Excel's limit. */
const CELL_CHARS_MAX = 32_767

const sheetNames: { readonly [Kind in EntryKind]: string } = {
  vrf: 'VRFs',
  network: 'Networks',
  address: 'Addresses',
  range: 'Ranges',
  'named-range': 'Named ranges',
  block: 'Blocks',
  region: 'Regions',
  reservation: 'Reservations',
  pool: 'Pools',
  number: 'Numbers',
  zone: 'Zones',
  record: 'Records',
  hold: 'Holds',
  tag: 'Tags',
  field: 'Custom fields',
}

const rowsByKind = new Map<EntryKind, Cells[]>()

function add(entries: readonly Entry[]): WorkbookAnswer {
  for (const entry of entries) {
    // `entry.entry` is the entry's kind.
    const fields = cellsOf(entry, columnsOf([entry.entry])).map(escapeUnderscores)
    const cells = [...fields, entry.export_stamp ?? null]
    const tooLong = cells.findIndex(cell => String(cell).length > CELL_CHARS_MAX)
    if (tooLong >= 0)
      return {
        refusal: `A workbook's cell holds at most ${CELL_CHARS_MAX} characters, which is too few for ${headerOf([entry.entry])[tooLong]} of ${labelOf(entry)}; shorten it, or ask for CSV.`,
      }
    const rows = rowsByKind.get(entry.entry) ?? []
    rows.push(cells)
    rowsByKind.set(entry.entry, rows)
  }
  return null
}

/** As in `address 10.0.0.5 in VRF default`. */
function labelOf(entry: Entry): string {
  const { entry: kind, vrf, address, block, pool, network, number, name, zone } = entry
  if (kind === 'vrf') return `VRF ${vrf}`
  if (kind === 'number') return `number ${number} of pool ${pool}`
  const subject = address ? addressesText(entry) : (block ?? pool ?? network ?? name ?? zone)
  return vrf === undefined ? `${kind} ${subject}` : `${kind} ${subject} in VRF ${vrf}`
}

/** In a workbook `_x0020_` stands for a space, and SheetJS does not escape a text that looks like that. */
function escapeUnderscores(cell: Cells[number]): Cells[number] {
  return typeof cell === 'string' ? cell.replace(/_(?=x[\da-f]{4})/gi, '_x005F_') : cell
}

/** Strings are stored as text cells, so none is treated as a formula. */
function* piecesOfFile(kinds: readonly EntryKind[]): Generator<Uint8Array> {
  // Empty sheets are left out, except the first: a workbook needs at least one.
  const sheets = kinds
    .filter((kind, index) => rowsByKind.has(kind) || index === 0)
    .map(kind => ({
      name: sheetNames[kind],
      data: [headerOf([kind]), ...(rowsByKind.get(kind) ?? [])] as unknown[][],
      options: {},
    }))
  // Shared strings, as SheetJS unescapes any other text twice when it reads the file.
  const file = workbooks.build(sheets, {
    parseOptions: { dense: true },
    writeOptions: { bookSST: true },
  })
  // A copy, as a view would be sent with the whole file behind it.
  for (let at = 0; at < file.length; at += PIECE_BYTES)
    yield new Uint8Array(file.subarray(at, at + PIECE_BYTES))
}

let pieces: Generator<Uint8Array> | null = null
parentPort?.on('message', (question: WorkbookQuestion) => {
  if ('entries' in question) return parentPort?.postMessage(add(question.entries))
  pieces ??= piecesOfFile(question.kinds)
  parentPort?.postMessage(pieces.next().value ?? null)
})
