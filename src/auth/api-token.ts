// Permanent API tokens: `ipam_`, 32 random bytes and a checksum. The prefix and checksum help secret scanners and catch
// copy-and-paste mistakes.
import { crc32 } from '@node-rs/crc32'
import type { RandomBytes } from './random.js'
import { sha256 } from './sha256.js'

export const API_TOKEN_PREFIX = 'ipam_'
const RANDOM_BYTES = 32
/** Fixed widths, so all tokens are the same length: 62^43 is just above 2^256, and 62^6 is above 2^32. */
const RANDOM_CHARS = 43
const CHECKSUM_CHARS = 6
const HINT_CHARS = API_TOKEN_PREFIX.length + 4
const BASE62_DIGITS = '0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz'
const TOKEN_PATTERN = new RegExp(
  `^${API_TOKEN_PREFIX}[0-9A-Za-z]{${RANDOM_CHARS + CHECKSUM_CHARS}}$`,
)

export type MadeApiToken = {
  /** Shown once and never stored. */
  readonly text: string
  readonly hash: string
  /** The start of the token; reveals 24 of its 256 bits. */
  readonly hint: string
}

export function makeApiToken(random: RandomBytes): MadeApiToken {
  const bytes = Buffer.from(random(RANDOM_BYTES))
  const secret = base62(BigInt(`0x${bytes.toString('hex')}`), RANDOM_CHARS)
  const text = `${API_TOKEN_PREFIX}${secret}${checksumOf(secret)}`
  return { text, hash: hashApiToken(text), hint: text.slice(0, HINT_CHARS) }
}

/**
 * The replicated state keeps this hash instead of the token. A fast hash without salt is right here, unlike for
 * passwords: 256 random bits cannot be guessed (OWASP ASVS 5, 6.5.2).
 */
export function hashApiToken(text: string): string {
  return sha256(text)
}

/** Checks format and checksum only, not whether the token exists. */
export function isApiTokenText(text: string): boolean {
  if (!TOKEN_PATTERN.test(text)) return false
  // Every request with a token comes here, and reading the checksum is cheaper than formatting one.
  let checksum = 0
  for (const digit of text.slice(-CHECKSUM_CHARS))
    checksum = checksum * 62 + BASE62_DIGITS.indexOf(digit)
  return checksum === crc32(text.slice(API_TOKEN_PREFIX.length, -CHECKSUM_CHARS))
}

/** CRC-32 (ISO-HDLC, as in zip) of the random part. */
function checksumOf(secret: string): string {
  return base62(BigInt(crc32(secret)), CHECKSUM_CHARS)
}

/** Most significant digit first, zero-padded. */
function base62(value: bigint, length: number): string {
  let text = ''
  for (let rest = value; text.length < length; rest /= 62n)
    text = BASE62_DIGITS[Number(rest % 62n)] + text
  return text
}
