// Converts addresses to and from 16-byte big-endian blobs, which sort in address order in the database.
import { assert } from '../../../lib/index.js'
import { joinWords, splitWords } from './words.js'

export const ADDRESS_BYTES = 16

/** Scratch space for an address as four 32-bit words. */
const words = new Uint32Array(4)

/**
 * Big-endian, both families in 16 bytes: IPv4 10.0.0.1 is twelve zero bytes, then 0a 00 00 01.
 * @param value 0 to 2^128-1.
 */
export function addressToBytes(
  value: bigint,
  bytes: Uint8Array = new Uint8Array(ADDRESS_BYTES),
): Uint8Array {
  assert(value >= 0n && value >> 128n === 0n, 'an address is an integer from 0 to 2^128-1')
  splitWords(value, words, 0, 4)
  for (let i = 0; i < 4; i++) {
    const word = words[i] ?? 0
    bytes[i * 4] = word >>> 24
    bytes[i * 4 + 1] = word >>> 16
    bytes[i * 4 + 2] = word >>> 8
    bytes[i * 4 + 3] = word
  }
  return bytes
}

/** The inverse of `addressToBytes`. @param bytes exactly 16 of them (a Buffer will do). */
export function bytesToAddress(bytes: Uint8Array): bigint {
  assert(bytes.length === ADDRESS_BYTES, 'an address blob has 16 bytes')
  return addressAt(bytes, 0)
}

/** Reads one address from a buffer of concatenated addresses. @param offset byte offset */
export function addressAt(bytes: Uint8Array, offset: number): bigint {
  return joinWords(
    wordAt(bytes, offset),
    wordAt(bytes, offset + 4),
    wordAt(bytes, offset + 8),
    wordAt(bytes, offset + 12),
  )
}

function wordAt(bytes: Uint8Array, offset: number): number {
  return (
    ((bytes[offset] ?? 0) << 24) |
    ((bytes[offset + 1] ?? 0) << 16) |
    ((bytes[offset + 2] ?? 0) << 8) |
    (bytes[offset + 3] ?? 0)
  )
}
