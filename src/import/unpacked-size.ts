// Guards against ZIP bombs by measuring the real uncompressed size instead of trusting the declared one.
import { inflateRawSync } from 'node:zlib'
import { FileRefused } from './refusal.js'

const END = 0x06054b50
const END_BYTES = 22
const COMMENT_MAX = 0xffff
const ENTRY = 0x02014b50
const ENTRY_BYTES = 46
const LOCAL_BYTES = 30
const DEFLATED = 8

/** @returns the names of its files. @throws FileRefused */
export function checkUnpacked(bytes: Buffer, bytesMax: number): Set<string> {
  const names = new Set<string>()
  let left = bytesMax
  try {
    const end = endOf(bytes)
    let at = bytes.readUInt32LE(end + 16)
    for (let count = bytes.readUInt16LE(end + 10); count > 0; count--) {
      if (bytes.readUInt32LE(at) !== ENTRY) throw new RangeError('no entry')
      const nameBytes = bytes.readUInt16LE(at + 28)
      names.add(bytes.toString('utf8', at + ENTRY_BYTES, at + ENTRY_BYTES + nameBytes))
      left -= sizeOf(bytes, at, left)
      if (left <= 0) throw tooLarge(bytesMax)
      at += ENTRY_BYTES + nameBytes + bytes.readUInt16LE(at + 30) + bytes.readUInt16LE(at + 32)
    }
  } catch (error) {
    if (error instanceof FileRefused) throw error
    if ((error as NodeJS.ErrnoException).code === 'ERR_BUFFER_TOO_LARGE') throw tooLarge(bytesMax)
    throw new FileRefused('file-not-readable', 'The workbook is damaged or was cut off.')
  }
  return names
}

function endOf(bytes: Buffer): number {
  const first = Math.max(0, bytes.length - END_BYTES - COMMENT_MAX)
  for (let at = bytes.length - END_BYTES; at >= first; at--) {
    if (bytes.readUInt32LE(at) === END) return at
  }
  throw new RangeError('no end')
}

function sizeOf(bytes: Buffer, entry: number, sizeMax: number): number {
  const packed = bytes.readUInt32LE(entry + 20)
  const local = bytes.readUInt32LE(entry + 42)
  const from = local + LOCAL_BYTES + bytes.readUInt16LE(local + 26) + bytes.readUInt16LE(local + 28)
  const data = bytes.subarray(from, from + packed)
  if (bytes.readUInt16LE(entry + 10) !== DEFLATED) return data.length
  return data.length === 0 ? 0 : inflateRawSync(data, { maxOutputLength: sizeMax }).length
}

function tooLarge(bytesMax: number): FileRefused {
  const megabytes = Math.round(bytesMax / 1024 / 1024)
  return new FileRefused('file-too-large', `Unpacked, the workbook has more than ${megabytes} MiB.`)
}
