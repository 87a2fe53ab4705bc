// Stores a change as one line of JSON. The lines form a hash chain: each hash covers the previous hash and the line,
// exactly as it is stored. A change's position is (revision, n): the log index, and the change's number within that
// log entry.
import { hash } from 'node:crypto'
import {
  CHANGES_PER_REVISION,
  type Change,
  type ChangeAction,
  DamagedHistoryError,
  type EntityKind,
  type Image,
} from '../../ledger/index.js'
import { assert } from '../../lib/index.js'

const HASH_BYTES = 32
const SCRATCH_BYTES = 4096

/** The hash that precedes the first change. */
export const CHAIN_START: Uint8Array = new Uint8Array(HASH_BYTES)

/** Packs (revision, n) into one sortable number. A large `n` is clamped; -1 means just before the revision. */
export function packChangePosition({
  revision,
  n,
}: {
  readonly revision: number
  readonly n: number
}): number {
  return revision * CHANGES_PER_REVISION + Math.max(-1, Math.min(n, CHANGES_PER_REVISION - 1))
}

export function revisionOf(position: number): number {
  return Math.floor(position / CHANGES_PER_REVISION)
}

/** The `n` of a position. */
export function changeNumberOf(position: number): number {
  return position % CHANGES_PER_REVISION
}

/** Formats a position as `revision.n`. */
export function formatPosition(position: number): string {
  return `${revisionOf(position)}.${changeNumberOf(position)}`
}

/**
 * [revision, n, time, actor, client address, user agent, action, entity, id, before, after], optionally followed by the
 * user id and region id.
 */
type Line = [
  number,
  number,
  number,
  string,
  string | null,
  string | null,
  ChangeAction,
  EntityKind,
  number,
  Image | null,
  Image | null,
  /** The signed-in user's id; null if there was none but a region id follows. */
  (number | null)?,
  /** Id of the region (10.X.Y.0/24 network) that the change happened in. */
  number?,
]

export function serializeChange(change: Change): string {
  assert(change.n >= 0 && change.n < CHANGES_PER_REVISION, 'an entry has at most 4096 Changes')
  const { origin } = change
  const line: Line = [
    change.revision,
    change.n,
    change.timeMs,
    origin.actor,
    origin.clientAddress,
    origin.userAgent,
    change.action,
    change.entity,
    change.entityId,
    change.before,
    change.after,
  ]
  const { regionId } = change
  if (regionId !== undefined) line.push(origin.userId ?? null, regionId)
  else if (origin.userId !== undefined) line.push(origin.userId)
  return JSON.stringify(line)
}

/** @throws DamagedHistoryError if the line is not JSON or has the wrong number of fields */
export function parseChangeLine(line: string): Change {
  const fields = fieldsOf(line)
  const [revision, n, timeMs, actor, clientAddress, userAgent, action, entity, entityId] = fields
  const userId = fields[11] ?? null
  const origin = { actor, clientAddress, userAgent, ...(userId === null ? {} : { userId }) }
  const region = fields[12] === undefined ? {} : { regionId: fields[12] }
  const [before, after] = [fields[9], fields[10]]
  return { revision, n, timeMs, origin, action, entity, entityId, ...region, before, after }
}

/** Reads only the line's first two fields; NaN if it has none. */
export function positionOfLine(line: string): number {
  const comma = line.indexOf(',')
  const n = Number(line.slice(comma + 1, line.indexOf(',', comma + 1)))
  return Number(line.slice(1, comma)) * CHANGES_PER_REVISION + n
}

/** Reads only the line's third field; NaN if it has none. */
export function timeOfLine(line: string): number {
  const start = line.indexOf(',', line.indexOf(',') + 1) + 1
  return Number(line.slice(start, line.indexOf(',', start)))
}

function fieldsOf(line: string): Line {
  let fields: unknown
  try {
    fields = JSON.parse(line)
  } catch (cause) {
    throw new DamagedHistoryError('A line of history is not JSON.', { cause })
  }
  if (Array.isArray(fields) && [11, 12, 13].includes(fields.length)) return fields as Line
  throw new DamagedHistoryError('A line of history does not have 11 to 13 fields.')
}

let scratch = Buffer.allocUnsafe(SCRATCH_BYTES)

/** SHA-256(previous, line in UTF-8). */
export function nextHash(previous: Uint8Array, line: string): Uint8Array {
  // A UTF-16 code unit takes at most three bytes in UTF-8.
  const bytesMax = HASH_BYTES + line.length * 3
  if (scratch.length < bytesMax) scratch = Buffer.allocUnsafe(bytesMax)
  scratch.set(previous)
  const bytes = HASH_BYTES + scratch.write(line, HASH_BYTES)
  // Going through a string puts the hash in Node's buffer pool; a separate allocation costs more than hashing.
  return Buffer.from(hash('sha256', scratch.subarray(0, bytes), 'binary'), 'binary')
}
