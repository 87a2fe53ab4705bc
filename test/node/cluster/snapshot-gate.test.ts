// A leader sends no snapshot that the member's program cannot open.
import { setImmediate } from 'node:timers/promises'
import { COMMAND_VERSION } from '../../../src/ledger/index.js'
import { PREVIOUS_RELEASE } from '../../../src/lib/index.js'
import { SnapshotGate } from '../../../src/node/cluster/snapshot-gate.js'
import { opensOurState, type ProgramVersion } from '../../../src/node/cluster/versions.js'
import type { SnapshotMessage } from '../../../src/raft/core/index.js'
import {
  SnapshotTraffic,
  type SnapshotTrafficDependencies,
} from '../../../src/raft/snapshots/snapshot-traffic.js'
import { SCHEMA_VERSION } from '../../../src/store/index.js'
import { recordingLogger } from '../../raft/ws-transport/link-support.js'
import { t } from '../../support/tap.js'

t.test('a release opens the state if it has our schema', async t => {
  const { version: program, commandVersion, schema } = PREVIOUS_RELEASE
  t.equal(opensOurState({ program, commandVersion }), schema === SCHEMA_VERSION, program)
  t.ok(opensOurState({ program: '9.0.0', commandVersion: COMMAND_VERSION + 1 }), 'a later one')
})

t.test('no snapshot is made for an old member, until it is upgraded', async t => {
  const versions = new Map<number, ProgramVersion>([[3, { program: '1.6.0', commandVersion: 20 }]])
  const { log, lines } = recordingLogger()
  const clock = { monotonicMs: () => 0 }
  const gate = new SnapshotGate({
    peerVersions: () => versions,
    opensOurState: ({ commandVersion }) => commandVersion >= COMMAND_VERSION,
    clock,
    log,
  })
  const events: string[] = []
  const take = (): Promise<never> => {
    events.push('taken')
    return new Promise(() => {})
  }
  const traffic = new SnapshotTraffic({
    store: { take },
    streams: {},
    clock,
    log,
    canOpen: (nodeId: number) => gate.canOpen(nodeId),
    onReported: (_: number, result: string) => events.push(result),
  } as unknown as SnapshotTrafficDependencies)
  const offer = (): Promise<void> => {
    traffic.send({ to: 3 } as SnapshotMessage, 1)
    return setImmediate()
  }
  await offer()
  await offer()
  t.same([events, gate.waitingIds(), lines.length], [['failed', 'failed'], [3], 1])
  versions.set(3, { program: '9.0.0', commandVersion: COMMAND_VERSION })
  t.same(gate.waitingIds(), [])
  await offer()
  t.equal(events.at(-1), 'taken')
})
