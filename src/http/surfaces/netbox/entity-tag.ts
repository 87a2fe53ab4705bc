// The ETag of an object. It shows names and counts of others, which change without its revision.
import { createHash } from 'node:crypto'

/** Gives at most the 15 digits that If-Match reads. */
const HASH_BYTES = 6

/** Without quotes. If-Match goes by the revision alone. @param body of the answer */
export function entityTag(revision: number, body: string): string {
  return `${revision}-${createHash('sha256').update(body).digest().readUIntBE(0, HASH_BYTES)}`
}
