// The frames that share a link with Raft messages. Each goes to every receiver, while that waits for an answer.
import assert from 'node:assert/strict'
import { setImmediate } from 'node:timers/promises'
import { serialize } from 'node:v8'
import { deflateRawSync } from 'node:zlib'
import * as comparison from '../../../src/effects/cluster/comparison-frames.js'
import { decodeForwardFrame, encodeForwardFrame } from '../../../src/gateway/forward-frame.js'
import { packr, unpackFrame } from '../../../src/gateway/frame-fields.js'
import { LeaderViewExchange } from '../../../src/gateway/leader-view.js'
import { MemberFactsExchange } from '../../../src/gateway/member-facts.js'
import { PeerSearch } from '../../../src/gateway/peer-search.js'
import { judge } from '../../../src/raft/disk-rollback/check-report.js'
import { decodeReport, isReport } from '../../../src/raft/disk-rollback/report.js'
import { HealthNotices } from '../../../src/raft/health-notices.js'
import type { Raft } from '../../../src/raft/index.js'
import { decodeRequest, encodeRequest } from '../../../src/store/index.js'
import { membership, silentLog } from '../../store/support.js'
import { readGoldenLog } from '../../support/golden-log.js'
import { SimClock } from '../../support/sim-clock.js'
import { OWN_ID, type Part, PEER_ID } from './part.js'

const START = 1
const TIMEOUT_MS = 1000
const COMMAND_BYTES_MAX = 400
const HISTORY = Buffer.alloc(32)

/** The smallest recorded request of each command type. */
function sampleRequests(): Uint8Array[] {
  const requests = readGoldenLog(18)
    .entries.filter(({ kind, data }) => kind === 'command' && data.length < COMMAND_BYTES_MAX)
    .map(({ data }) => data)
    .sort((left, right) => right.length - left.length)
  return [...new Map(requests.map(data => [decodeRequest(data).command.type, data])).values()]
}

/** What a leader does with a forwarded command before it proposes it. */
export const forwardedCommands: Part = {
  seeds: sampleRequests(),
  run(input) {
    let request: ReturnType<typeof decodeRequest>
    try {
      request = decodeRequest(input)
    } catch (error) {
      if ((error as Error).name === 'Error') return 'refusal'
      throw error
    }
    decodeRequest(encodeRequest(request))
    return 'result'
  },
}

function createRaft(role: 'leader' | 'follower'): Raft {
  const status = { nodeId: OWN_ID, role, term: 1, lastIndex: 1, membership, progress: [] }
  const raft = {
    roleStatus: () => ({ role, leaderId: PEER_ID }),
    status: () => status,
    probeDisks: async () => status.lastIndex,
    sendApplication: (_: number, frame: Uint8Array) => assert.ok(unpackFrame(frame)),
  }
  return raft as unknown as Raft
}

function receiveReport(frame: Uint8Array): boolean {
  const report = isReport(frame) ? decodeReport(frame) : null
  if (report === null) return false
  const position = { term: 2, applied: 5, lastIndex: 6, leaderCommit: 5 }
  judge(report, { ...position, holds: ({ index }) => index <= 6, historyAt: () => HISTORY })
  return true
}

function receiveComparison(frame: Uint8Array): boolean {
  const decoded = comparison.decode(frame)
  if (comparison.isRequestedSlice(decoded?.[2])) comparison.hashTag(1, decoded[2])
  return decoded !== null
}

async function receiveInGateway(frame: Uint8Array): Promise<boolean> {
  const simulated = new SimClock()
  const follower = { raft: createRaft('follower'), clock: simulated.node() }
  const options = { nodeId: OWN_ID, sessionStart: START, resendMs: TIMEOUT_MS }
  const views = new LeaderViewExchange(options, follower)
  const facts = new MemberFactsExchange(options, follower)
  const leader = new LeaderViewExchange(options, { ...follower, raft: createRaft('leader') })
  const search = new PeerSearch(START, {
    ...follower,
    gateway: { read: async () => 1 },
    index: { has: () => true, queryLocally: async () => [] },
    appliedIndex: () => 1,
    peerIds: () => [PEER_ID],
    canServe: () => true,
    log: silentLog,
  })
  const asked = [views.ask(TIMEOUT_MS).catch(() => null), facts.ask([PEER_ID], TIMEOUT_MS)]
  const claims = [views, facts, leader, search].map(receiver => receiver.onFrame(PEER_ID, frame))
  if (!claims.includes(true)) return false
  views.close()
  await setImmediate()
  await simulated.run(TIMEOUT_MS)
  await Promise.all(asked)
  return true
}

const link = { nodeId: 3, outgoing: 'up', incoming: 'up', roundTripMs: 1 }
const failure = { code: 'other', address: 'a:1', reason: 'r' }
const facts = [
  ...[1, 'rack', 5, 9, 4, 7, false],
  [{ nodeId: 1, raftAddress: 'a:1', clusterUuid: 'c', kind: 'other' }],
  ...[[['a', 'b']], false, 5, [{ kind: 'ca', file: null, endMs: 1, isForPeers: true }]],
  ...[[['a', 'b']], [{ nodeId: 1, memberAddress: 'a', copyAddress: 'b' }], 1, [3], true, 0.5],
  ...[1, true, [link, { ...link, failure }], 2, false],
]
const query = deflateRawSync(serialize({ type: 'days', query: { fromDay: 0, toDay: 1 } }))

export const applicationFrames: Part = {
  seeds: [
    encodeForwardFrame({
      type: 'forward',
      start: START,
      commands: [{ sequence: 1, bytes: Buffer.of(1) }],
    }),
    encodeForwardFrame({ type: 'refused', start: START, reason: 'overloaded', sequences: [1, 2] }),
    // Frames are sent as [type, start count, request id, body], except for the last three.
    ...[
      [3, START, 1, 8],
      [3, START, 1, 'probe'],
      [4, START, 1, [1, 2, 9, [1, 2], [], [3], [[2, 1, 9, true, 0, false]], 0]],
      [5, START, 1, null],
      [6, START, 1, facts],
      [22, START, 1, { part: 'history', minRevision: 1, query }],
      [23, START, 1, { revision: 1, answer: null }],
      [10, 5, { step: 1, before: { changes: 9 }, rows: 5 }],
      [13, 2, 5, 2, HISTORY, true, 6, 2, 4, 2, 6, 2, false, false, false],
      [24, true],
    ].map(fields => packr.pack(fields)),
  ],
  async run(input) {
    const claims = [
      new HealthNotices(createRaft('leader')).onFrame(PEER_ID, input, 0),
      receiveReport(input),
      receiveComparison(input),
      decodeForwardFrame(input) !== null,
      await receiveInGateway(input),
    ]
    return claims.includes(true) ? 'result' : 'refusal'
  },
}
