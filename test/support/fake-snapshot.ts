// A snapshot with any content, for tests of backups.
import { createHash } from 'node:crypto'
import type { SnapshotSource } from '../../src/raft/index.js'

const TAKEN_MS = Date.UTC(2024, 0, 15, 10, 30, 0)

/** A fake snapshot at `index` whose content is `bytes`. */
export function fakeSnapshot(index: number, bytes: Uint8Array): SnapshotSource {
  const membership = { voters: [1], votersOutgoing: [], learners: [], learnersNext: [] }
  const mark = { index, term: 3, timeMs: TAKEN_MS, membership: { ...membership, autoLeave: false } }
  const sha256 = createHash('sha256').update(bytes).digest('hex')
  return {
    header: { mark, bytes: bytes.length, sha256 },
    read: async (offset, count) => bytes.slice(offset, offset + count),
    release: () => {},
  }
}
