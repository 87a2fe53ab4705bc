// Secure random bytes and values made from them. The source is injected, so tests are repeatable.
import { randomBytes } from 'node:crypto'

/** Returns cryptographically secure random bytes (RFC 4086). */
export type RandomBytes = (byteCount: number) => Uint8Array

/** The operating system's generator. */
export const systemRandom: RandomBytes = byteCount => randomBytes(byteCount)

/** A version 4 UUID: 122 random bits (RFC 9562, 5.4). */
export function randomUuid(random: RandomBytes): string {
  const bytes = Buffer.from(random(16))
  // Set the version (4) and variant (binary 10) bits.
  bytes.writeUInt8((bytes.readUInt8(6) & 0x0f) | 0x40, 6)
  bytes.writeUInt8((bytes.readUInt8(8) & 0x3f) | 0x80, 8)
  const hex = bytes.toString('hex')
  return [
    hex.slice(0, 8),
    hex.slice(8, 12),
    hex.slice(12, 16),
    hex.slice(16, 20),
    hex.slice(20),
  ].join('-')
}

/**
 * Picks characters uniformly, using rejection sampling to avoid modulo bias.
 * @param alphabet 1 to 256 distinct characters
 */
export function randomText(random: RandomBytes, alphabet: string, length: number): string {
  const bound = 256 - (256 % alphabet.length)
  let text = ''
  while (text.length < length) {
    for (const byte of random(length - text.length)) {
      if (byte < bound) text += alphabet[byte % alphabet.length]
    }
  }
  return text
}
