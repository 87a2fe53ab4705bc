// The backup format: a JSON header line, the state as an SQLite database, and a JSON trailer line with checksums.
import { createHash } from 'node:crypto'
import { BackupDamagedError } from './backup-damaged-error.js'

export const BACKUP_FORMAT = 1
/** The state is checksummed in chunks of this size, so that corruption can be located. */
export const CHUNK_BYTES = 1 << 20
export const HEADER_BYTES_MAX = 4096

/** Backup metadata, all known before the first byte is written. */
export type BackupMetadata = {
  readonly clusterId: number
  readonly clusterUuid: string
  /** Index, term and time (cluster time, Unix ms) of the last Raft log entry included. */
  readonly index: number
  readonly term: number
  readonly timeMs: number
  /** The node that the state was copied from. */
  readonly nodeId: number
  /** Version of the program that wrote the backup. */
  readonly version: string
  /** Size and hex SHA-256 of the SQLite database. */
  readonly stateBytes: number
  readonly stateSha256: string
}

export type BackupHeader = BackupMetadata & {
  /** Length of the header including its newline, which is also the offset of the SQLite database. */
  readonly headerBytes: number
}

/** The header's JSON keys, in file order. */
type HeaderLine = {
  readonly ipam_backup: number
  readonly cluster_id: number
  readonly cluster_uuid: string
  readonly index: number
  readonly term: number
  /** Cluster time, in ISO 8601. */
  readonly taken_at: string
  readonly node_id: number
  readonly version: string
  readonly state_bytes: number
  readonly state_sha256: string
  readonly chunk_bytes: number
}

/** The magic prefix shared by all format versions. */
const MAGIC = Buffer.from('{"ipam_backup":')

export function beginsAsBackup(bytes: Buffer): boolean {
  return bytes.subarray(0, MAGIC.length).equals(MAGIC)
}

export function encodeHeader(facts: BackupMetadata): Buffer {
  const line: HeaderLine = {
    ipam_backup: BACKUP_FORMAT,
    cluster_id: facts.clusterId,
    cluster_uuid: facts.clusterUuid,
    index: facts.index,
    term: facts.term,
    taken_at: new Date(facts.timeMs).toISOString(),
    node_id: facts.nodeId,
    version: facts.version,
    state_bytes: facts.stateBytes,
    state_sha256: facts.stateSha256,
    chunk_bytes: CHUNK_BYTES,
  }
  return Buffer.from(`${JSON.stringify(line)}\n`)
}

/** @param line without its newline @throws BackupDamagedError */
export function decodeHeader(line: Buffer): BackupHeader {
  const value = parseJsonObject(line)
  const format = value?.ipam_backup
  if (!beginsAsBackup(line)) {
    throw new BackupDamagedError(
      'no-backup',
      'This is not an ipam backup: it does not start with a backup header line.',
    )
  }
  if (value === null || typeof format !== 'number' || line.length >= HEADER_BYTES_MAX)
    throw headerDamaged(line)
  if (format !== BACKUP_FORMAT) {
    throw new BackupDamagedError(
      'format-unknown',
      `This backup has format ${format}, and this program knows format ${BACKUP_FORMAT}: use the program that wrote it, or a newer one.`,
    )
  }
  const { cluster_id: clusterId, cluster_uuid: clusterUuid, index, term } = value
  const { taken_at: takenAt, node_id: nodeId, version } = value
  const { state_bytes: stateBytes, state_sha256: stateSha256 } = value
  const timeMs = typeof takenAt === 'string' ? Date.parse(takenAt) : Number.NaN
  const counts = [clusterId, index, term, nodeId, stateBytes]
  const texts = [clusterUuid, version, stateSha256]
  const isValid =
    counts.every(count => Number.isSafeInteger(count) && (count as number) >= 0) &&
    texts.every(text => typeof text === 'string') &&
    // A restore continues with the next term.
    term !== Number.MAX_SAFE_INTEGER &&
    value.chunk_bytes === CHUNK_BYTES &&
    !Number.isNaN(timeMs)
  if (!isValid) throw headerDamaged(line)
  const facts = { clusterId, clusterUuid, index, term, timeMs, nodeId, version, stateBytes }
  return {
    ...(facts as BackupMetadata),
    stateSha256: String(stateSha256),
    headerBytes: line.length + 1,
  }
}

function headerDamaged(line: Buffer): BackupDamagedError {
  return new BackupDamagedError(
    'damaged',
    `The backup is damaged between bytes 0 and ${line.length}: its first line has been altered.`,
  )
}

export function chunkCount({ stateBytes }: Pick<BackupMetadata, 'stateBytes'>): number {
  return Math.ceil(stateBytes / CHUNK_BYTES)
}

/**
 * @param headerHash hex SHA-256 of the header line, including its newline
 * @param chunkHashes hex SHA-256 of each chunk of the state
 */
export function encodeTrailer(headerHash: string, chunkHashes: readonly string[]): Buffer {
  const sum = trailerChecksum(headerHash, chunkHashes)
  return Buffer.from(`${JSON.stringify({ head: headerHash, chunks: chunkHashes, sum })}\n`)
}

/** The trailer's length. It is calculated without building one, because the count comes from an unverified header. */
export function trailerBytes(numberOfChunks: number): number {
  const hashBytes = numberOfChunks * JSON.stringify(EMPTY_DIGEST).length
  const commaBytes = Math.max(0, numberOfChunks - 1)
  return encodeTrailer(EMPTY_DIGEST, []).length + hashBytes + commaBytes
}

/** @returns the hashes of the header (`head`) and of the `chunks`; null if any byte of the trailer is corrupt */
export function decodeTrailer(
  line: Buffer,
): { readonly head: string; readonly chunks: readonly string[] } | null {
  const value = parseJsonObject(line)
  if (value === null) return null
  const { head, chunks } = value
  if (typeof head !== 'string' || !Array.isArray(chunks)) return null
  if (!chunks.every(chunk => typeof chunk === 'string')) return null
  return encodeTrailer(head, chunks).equals(line) ? { head, chunks } : null
}

export function sha256(bytes: Uint8Array): string {
  return createHash('sha256').update(bytes).digest('hex')
}

const EMPTY_DIGEST = sha256(new Uint8Array(0))

/** A checksum of the checksums, which protects the trailer itself. */
function trailerChecksum(headerHash: string, chunkHashes: readonly string[]): string {
  return sha256(Buffer.from([headerHash, ...chunkHashes].join('\n')))
}

function parseJsonObject(line: Buffer): Readonly<Record<string, unknown>> | null {
  try {
    const value: unknown = JSON.parse(line.toString())
    return typeof value === 'object' && value !== null ? { ...value } : null
  } catch {
    return null
  }
}
