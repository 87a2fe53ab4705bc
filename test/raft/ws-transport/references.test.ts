// With MessagePack's references, a few hundred bytes can describe a value of any size, so no frame may contain one.
import { Packr } from 'msgpackr'
import { decode, HASH_REQUEST } from '../../../src/effects/cluster/comparison-frames.js'
import { unpackFrame } from '../../../src/gateway/frame-fields.js'
import { decodeReport } from '../../../src/raft/disk-rollback/report.js'
import { HealthNotices } from '../../../src/raft/health-notices.js'
import { decodeSnapshotReply } from '../../../src/raft/snapshots/frames.js'
import { decodeFrame } from '../../../src/raft/ws-transport/frame-codec.js'
import { unpack } from '../../../src/store/codec/packed.js'
import { t } from '../../support/tap.js'

const shared: number[] = []
const repeated = [shared, shared]

function readEach(packr: Packr): Readonly<Record<string, boolean>> {
  const succeeds = (read: () => unknown): boolean => {
    try {
      return read() !== null
    } catch {
      return false
    }
  }
  const disks = new HealthNotices({ sendApplication: () => {} })
  disks.onFrame(1, packr.pack([24, true, repeated]), 0)
  const report = [13, 2, 5, 2, Buffer.alloc(32), true, 6, 2, 4, 2, 6, 2, repeated]
  const snapshot = [8, 1, 1, 1, 1, [1], shared, shared, shared, false]
  return {
    gateway: unpackFrame(packr.pack([5, 1, 1, repeated])) !== null,
    comparison: decode(packr.pack([HASH_REQUEST, 1, repeated])) !== null,
    command: succeeds(() => unpack(packr.pack(repeated))),
    report: decodeReport(packr.pack(report)) !== null,
    diskNotice: disks.faultsOf(1).isDiskStuck,
    snapshotReply: succeeds(() => decodeSnapshotReply(packr.pack([5, repeated]))),
    raft: succeeds(() => decodeFrame(packr.pack([snapshot]), { from: 1, to: 2 })),
  }
}

t.test('a frame is refused if a repeated value is written as a reference', async t => {
  for (const structuredClone of [false, true]) {
    const results = readEach(new Packr({ useRecords: false, structuredClone }))
    for (const [name, isRead] of Object.entries(results)) t.equal(isRead, !structuredClone, name)
  }
})
