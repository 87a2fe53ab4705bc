// The hash function for tokens.
import { hash } from 'node:crypto'

/** SHA-256 (FIPS 180-4) of the text in UTF-8, base64url: 43 characters. */
export function sha256(text: string): string {
  return hash('sha256', text, 'base64url')
}
