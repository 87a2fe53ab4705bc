// A worker that creates, converts, verifies or migrates one snapshot file, then exits. A snapshot's "mark" is the last
// log entry that it covers, with the membership at that entry.
import { createHash } from 'node:crypto'
import { closeSync, openSync, readSync, rmSync } from 'node:fs'
import { dirname } from 'node:path'
import { parentPort, workerData } from 'node:worker_threads'
import { assert } from '../../lib/index.js'
import type { SnapshotHeader, SnapshotMark } from '../../raft/index.js'
import { syncPath } from '../directory-layout.js'
import { openDatabase } from '../open.js'
import { writeCompactCopy } from '../vacuum/free-pages.js'
import { convertIfRoom } from '../vacuum/rewrite-file.js'
import { assertSameBytes, assertSameMark, readSnapshotMark } from './same-snapshot.js'
import type { SnapshotJob, SnapshotReport } from './snapshot-job.js'

const CACHE_BYTES = 2 << 20
const READ_BYTES = 1 << 20

async function run(job: SnapshotJob): Promise<SnapshotHeader> {
  if (job.type === 'migrate') {
    const { migrateStateFile } = await import('../open-state.js')
    migrateStateFile(job.path)
    return job.header
  }
  if (job.type === 'copy') copy(job.databasePath, job.path)
  if (job.type === 'convert') {
    // Loaded on demand, because copying and verifying need neither the migrations nor the ledger.
    const { convertBackupCopy } = await import('../convert-to-older-schema.js')
    convertBackupCopy(job.path, job.release)
  }
  const header = computeHeader(job.path)
  if (job.type === 'verify') {
    assertSameBytes(header, job.header)
    assertSameMark(header.mark, job.header.mark)
    await convertIfRoom(job.path)
  }
  syncPath(job.path)
  syncPath(dirname(job.path))
  return header
}

/** Copies in one read transaction, so the copy is consistent even if entries are applied meanwhile. */
function copy(databasePath: string, path: string): void {
  rmSync(path, { force: true })
  const db = openDatabase(databasePath, { mode: 'read', cacheBytes: CACHE_BYTES })
  try {
    writeCompactCopy(db, path)
  } finally {
    db.close()
  }
}

/** One buffer is reused, because the allocator would keep the memory of a stream's many buffers. */
function computeHeader(path: string): SnapshotHeader {
  const sha = createHash('sha256')
  let bytes = 0
  const buffer = Buffer.allocUnsafe(READ_BYTES)
  const file = openSync(path, 'r')
  try {
    for (let length = readSync(file, buffer); length > 0; length = readSync(file, buffer)) {
      sha.update(buffer.subarray(0, length))
      bytes += length
    }
  } finally {
    closeSync(file)
  }
  return { mark: readMarkOfFile(path), bytes, sha256: sha.digest('hex') }
}

function readMarkOfFile(path: string): SnapshotMark {
  const db = openDatabase(path, { mode: 'read', cacheBytes: CACHE_BYTES })
  try {
    return readSnapshotMark(db)
  } finally {
    db.close()
  }
}

assert(parentPort !== null, 'the snapshot worker is a worker thread')
const port = parentPort
const job = workerData as SnapshotJob
run(job).then(
  header => port.postMessage({ header } satisfies SnapshotReport),
  (error: Error) => port.postMessage({ error: error.message } satisfies SnapshotReport),
)
