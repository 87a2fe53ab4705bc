// Reads and writes the TSIG record at the end of a message (RFC 8945 §4.2), which dns-packet does not know.
import { nameBytesOf } from '../../ledger/index.js'
import { Cursor } from './cursor.js'

export const HEADER_BYTES = 12
const ADDITIONAL_COUNT_AT = 10
const TYPE_TSIG = 250
/** Class ANY and TTL 0. */
export const CLASS_AND_TTL = Buffer.from([0, 255, 0, 0, 0, 0])

/** Names are in canonical wire form: lower case, without compression. */
export type Tsig = {
  readonly keyName: Buffer
  readonly algorithm: Buffer
  readonly signedSeconds: number
  readonly fudgeSeconds: number
  readonly mac: Buffer
  readonly error: number
  readonly other: Buffer
}

/** `unsigned` is the message as it was signed: with its original id, and without the record. */
export type Signed = Tsig & { readonly unsigned: Buffer }

/** @returns null if the message has no TSIG record; `damaged` also if that is not the very last thing in it */
export function readTsig(message: Buffer): Signed | 'damaged' | null {
  try {
    const cursor = new Cursor(message, 4)
    const counts = [cursor.number(2), cursor.number(2), cursor.number(2), cursor.number(2)] as const
    const [questions, answers, authorities, additionals] = counts
    for (let left = questions; left > 0; left--) cursor.skipName().take(4)
    for (let left = answers + authorities + additionals; left > 0; left--) {
      const start = cursor.at
      if (cursor.skipName().number(2) === TYPE_TSIG)
        return left === 1 && additionals > 0 ? readRecord(message, start) : 'damaged'
      cursor.take(CLASS_AND_TTL.length)
      cursor.sized()
    }
    return null
  } catch (error) {
    if (error instanceof RangeError) return 'damaged'
    throw error
  }
}

function readRecord(message: Buffer, start: number): Signed | 'damaged' {
  const cursor = new Cursor(message, start)
  const keyName = cursor.name()
  const isOfClassAny = cursor.take(8).subarray(2).equals(CLASS_AND_TTL)
  const end = cursor.number(2) + cursor.at
  const algorithm = cursor.name()
  const [signedSeconds, fudgeSeconds, mac] = [cursor.number(6), cursor.number(2), cursor.sized()]
  const [id, error, other] = [cursor.take(2), cursor.number(2), cursor.sized()]
  if (!isOfClassAny || cursor.at !== end || end !== message.length) return 'damaged'
  const unsigned = addToCount(Buffer.concat([id, message.subarray(2, start)]), -1)
  return { keyName, algorithm, signedSeconds, fudgeSeconds, mac, error, other, unsigned }
}

export function appendTsig(message: Buffer, tsig: Tsig): Buffer {
  const { keyName, algorithm, mac, error, other } = tsig
  const id = message.subarray(0, 2)
  const data = [algorithm, timersOf(tsig), sized(mac), id, bytesOf(error, 2), sized(other)]
  const record = [keyName, bytesOf(TYPE_TSIG, 2), CLASS_AND_TTL, sized(Buffer.concat(data))]
  return addToCount(Buffer.concat([message, ...record]), 1)
}

export function timersOf({ signedSeconds, fudgeSeconds }: Tsig): Buffer {
  return Buffer.concat([bytesOf(signedSeconds, 6), bytesOf(fudgeSeconds, 2)])
}

/** @param name a valid name in lower case, without a final dot */
export function wireName(name: string): Buffer {
  return Buffer.from(nameBytesOf(name))
}

/** The bytes after their length. */
export function sized(bytes: Buffer): Buffer {
  return Buffer.concat([bytesOf(bytes.length, 2), bytes])
}

export function bytesOf(value: number, size: number): Buffer {
  const bytes = Buffer.alloc(size)
  bytes.writeUIntBE(value, 0, size)
  return bytes
}

function addToCount(message: Buffer, count: number): Buffer {
  message.writeUInt16BE(message.readUInt16BE(ADDITIONAL_COUNT_AT) + count, ADDITIONAL_COUNT_AT)
  return message
}
