// Reads the usual question quickly, and gives it a key for the answer cache. All else is left to `readAnyQuery`.
import type { Query } from './wire.js'

const HEADER_BYTES = 12
/** An OPT record without options. */
export const OPT_BYTES = 11
const NAME_LENGTH_MAX = 253
const LABEL_BYTES_MAX = 63
const DOT = 0x2e
const [CLASS_IN, TYPE_OPT, OPTION_COOKIE] = [1, 41, 10]
const [OPCODE, RECURSION_DESIRED, DNSSEC_OK] = [0x7800, 0x0100, 0x8000]

/** No answer to them has the serial, except in a denial. */
const TYPES: { readonly [code: number]: string } = {
  1: 'A',
  2: 'NS',
  5: 'CNAME',
  12: 'PTR',
  15: 'MX',
  16: 'TXT',
  28: 'AAAA',
  33: 'SRV',
  65: 'HTTPS',
}
/** The lower case of a letter, digit, dash or underscore; 0 for other bytes. */
const LOWER = Uint8Array.from({ length: 256 }, (_, code) => {
  const letter = String.fromCharCode(code)
  return /[\w-]/.test(letter) ? letter.toLowerCase().charCodeAt(0) : 0
})
/** The name, the type and the flags. */
const keyBytes = Buffer.alloc(NAME_LENGTH_MAX + 2)

/**
 * null unless it is one faultless question of a common type, followed by at most an OPT with at most a cookie.
 * @param bytes has passed `isQuestion`
 */
export function readPlainQuery(bytes: Buffer): Query | null {
  const flags = bytes.readUInt16BE(2)
  if ((flags & OPCODE) !== 0 || bytes.readUInt16BE(4) !== 1 || bytes.readUInt32BE(6) !== 0)
    return null
  const length = copyName(bytes)
  const nameEnd = HEADER_BYTES + length + 2
  const questionEnd = nameEnd + 4
  if (length < 1 || questionEnd > bytes.length) return null
  const code = bytes.readUInt16BE(nameEnd)
  const type = TYPES[code]
  if (type === undefined || bytes.readUInt16BE(nameEnd + 2) !== CLASS_IN) return null
  const hasMore = questionEnd < bytes.length
  const edns = hasMore ? readOpt(bytes, questionEnd) : null
  if (bytes.readUInt16BE(10) !== Number(hasMore) || (hasMore && edns === null)) return null
  const ednsKind = edns === null ? 0 : edns.flags & DNSSEC_OK ? 4 : 2
  keyBytes[length] = code
  keyBytes[length + 1] = ednsKind | (flags & RECURSION_DESIRED ? 1 : 0)
  const key = keyBytes.toString('latin1', 0, length + 2)
  return { bytes, key, records: null, questionEnd, name: key.slice(0, -2), type, edns, fault: null }
}

/** Into `keyBytes`, in lower case. @returns its length; -1 for the root and for a name that is not plain */
function copyName(bytes: Buffer): number {
  let length = -1
  for (let at = HEADER_BYTES; bytes[at] !== 0;) {
    const size = bytes[at++] ?? Infinity
    if (size > LABEL_BYTES_MAX || length + 1 + size > NAME_LENGTH_MAX) return -1
    if (length >= 0) keyBytes[length] = DOT
    length += 1
    for (const end = at + size; at < end; at++) {
      const letter = LOWER[bytes[at] ?? 0] as number
      if (letter === 0) return -1
      keyBytes[length++] = letter
    }
  }
  return length
}

/** null unless it is of version 0 and ends the message. */
function readOpt(bytes: Buffer, at: number): Query['edns'] {
  const dataBytes = bytes.length - at - OPT_BYTES
  if (dataBytes < 0 || bytes.readUIntBE(at, 3) !== TYPE_OPT || bytes[at + 6] !== 0) return null
  const isCookie =
    dataBytes >= 4 &&
    bytes.readUInt16BE(at + OPT_BYTES) === OPTION_COOKIE &&
    bytes.readUInt16BE(at + OPT_BYTES + 2) === dataBytes - 4
  if (bytes.readUInt16BE(at + 9) !== dataBytes || (dataBytes > 0 && !isCookie)) return null
  return { udpPayloadSize: bytes.readUInt16BE(at + 3), flags: bytes.readUInt16BE(at + 7) }
}
