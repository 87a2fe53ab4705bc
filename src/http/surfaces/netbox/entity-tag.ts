// ETags include a hash of the body, because related names and counts can change without a new revision.
import { createHash } from 'node:crypto'

/** The If-Match parser accepts a hash of at most 15 decimal digits. A six-byte number always fits. */
const HASH_BYTES = 6

/** Returns the ETag without quotes. If-Match compares only its revision. @param body the response body */
export function entityTag(revision: number, body: string): string {
  return `${revision}-${createHash('sha256').update(body).digest().readUIntBE(0, HASH_BYTES)}`
}
