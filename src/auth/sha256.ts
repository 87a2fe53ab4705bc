// The hash function for tokens.
import * as crypto from 'node:crypto'

/** SHA-256 (FIPS 180-4) of the text in UTF-8, base64url: 43 characters. */
export function sha256(text: string): string {
  // `hash` is twice as fast, but missing in early Node 20 releases.
  return (
    crypto.hash?.('sha256', text, 'base64url') ??
    crypto.createHash('sha256').update(text).digest('base64url')
  )
}
