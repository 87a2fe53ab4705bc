import { byValue, type Versioned } from '../declarations/command.js'

/** The number is the format version. */
export const SEALED_PREFIX = 'sealed.1.'

/** Length after encryption: the prefix, then nonce (12 bytes), dot, ciphertext and tag (16 bytes) in base64url. */
export function sealedLength(plaintextBytes: number): number {
  return SEALED_PREFIX.length + base64Length(12) + 1 + base64Length(plaintextBytes + 16)
}

export function isSealed(text: string): boolean {
  return text.startsWith(SEALED_PREFIX)
}

/** Without padding. */
function base64Length(bytes: number): number {
  return Math.ceil((bytes * 4) / 3)
}

/** The field of a secret, which needs command version 5 once it is sealed. */
export function secretField<F extends Versioned>(of: F): F {
  return byValue((text: string | null) => (isSealed(text ?? '') ? 5 : 1), of)
}
