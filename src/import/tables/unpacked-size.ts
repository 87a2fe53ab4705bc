// Guards against ZIP bombs by measuring the real uncompressed size instead of trusting the declared one. Counts
// the cells on the way, as each takes many times its size once it is parsed.
import { inflateRawSync } from 'node:zlib'
import { FileRefused } from '../refusal.js'

// Signatures and sizes from the ZIP specification: the end-of-central-directory record, a central directory entry, and
// a local file header. The numeric offsets below are fields of those records.
const END_SIGNATURE = 0x06054b50
const END_BYTES = 22
const COMMENT_MAX = 0xffff
const ENTRY_SIGNATURE = 0x02014b50
const ENTRY_BYTES = 46
const LOCAL_HEADER_BYTES = 30
const DEFLATED = 8
/** The end of a cell in a sheet's XML. An empty cell has none: it is written as `<c …/>`. */
const CELL_END = /<\/(?:\w{1,20}:)?c>/g

type Limits = { readonly bytesMax: number; readonly cellsMax: number }

/** @returns the names of the archive's files @throws FileRefused if it is damaged or over a limit */
export function checkUnpacked(bytes: Buffer, { bytesMax, cellsMax }: Limits): Set<string> {
  const names = new Set<string>()
  let bytesLeft = bytesMax
  let cellsLeft = cellsMax
  try {
    const end = findEndRecord(bytes)
    // +16: offset of the central directory; +10: number of entries.
    let at = bytes.readUInt32LE(end + 16)
    for (let count = bytes.readUInt16LE(end + 10); count > 0; count--) {
      if (bytes.readUInt32LE(at) !== ENTRY_SIGNATURE) throw new RangeError('no entry')
      const nameBytes = bytes.readUInt16LE(at + 28)
      names.add(bytes.toString('utf8', at + ENTRY_BYTES, at + ENTRY_BYTES + nameBytes))
      const content = unpack(bytes, at, bytesLeft)
      bytesLeft -= content.length
      if (bytesLeft <= 0) throw tooLarge(bytesMax)
      cellsLeft -= countCells(content)
      if (cellsLeft < 0) throw tooManyCells(cellsMax)
      // +28, +30, +32: lengths of the name, the extra field and the comment.
      at += ENTRY_BYTES + nameBytes + bytes.readUInt16LE(at + 30) + bytes.readUInt16LE(at + 32)
    }
  } catch (error) {
    if (error instanceof FileRefused) throw error
    if ((error as NodeJS.ErrnoException).code === 'ERR_BUFFER_TOO_LARGE') throw tooLarge(bytesMax)
    throw new FileRefused('file-not-readable', 'The workbook is damaged or was cut off.')
  }
  return names
}

function findEndRecord(bytes: Buffer): number {
  const first = Math.max(0, bytes.length - END_BYTES - COMMENT_MAX)
  for (let at = bytes.length - END_BYTES; at >= first; at--) {
    if (bytes.readUInt32LE(at) === END_SIGNATURE) return at
  }
  throw new RangeError('no end')
}

function unpack(bytes: Buffer, entryOffset: number, sizeMax: number): Buffer {
  // +20: compressed size; +42: offset of the local header; +10: compression method.
  const packedSize = bytes.readUInt32LE(entryOffset + 20)
  const headerOffset = bytes.readUInt32LE(entryOffset + 42)
  // +26, +28: lengths of the local header's name and extra field. The data follows them.
  const from =
    headerOffset +
    LOCAL_HEADER_BYTES +
    bytes.readUInt16LE(headerOffset + 26) +
    bytes.readUInt16LE(headerOffset + 28)
  const data = bytes.subarray(from, from + packedSize)
  if (bytes.readUInt16LE(entryOffset + 10) !== DEFLATED || data.length === 0) return data
  return inflateRawSync(data, { maxOutputLength: sizeMax })
}

function countCells(content: Buffer): number {
  const text = content.toString('latin1')
  let count = 0
  while (CELL_END.test(text)) count++
  return count
}

function tooManyCells(cellsMax: number): FileRefused {
  return new FileRefused(
    'file-too-large',
    `The workbook has more than ${cellsMax} cells; delete the columns that you do not need, or send it in parts.`,
  )
}

function tooLarge(bytesMax: number): FileRefused {
  const megabytes = Math.round(bytesMax / 1024 / 1024)
  return new FileRefused('file-too-large', `Unpacked, the workbook has more than ${megabytes} MiB.`)
}
