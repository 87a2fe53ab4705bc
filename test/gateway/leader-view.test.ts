// Tests the request for the leader's view of the cluster.

import { LeaderViewExchange } from '../../src/gateway/leader-view.js'
import type { Raft, RaftStatus, RoleStatus } from '../../src/raft/index.js'
import { SimClock, settle } from '../support/sim-clock.js'
import { t } from '../support/tap.js'

/** The leader's replication progress for one node. */
const peer = { nodeId: 1, state: 'replicate', match: 5, active: true }
const stalledPeer = { ...peer, cannotServe: true, isStalled: true }
const membership = { voters: [1, 2], votersOutgoing: [], learners: [] }
const status = { nodeId: 1, term: 3, lastIndex: 5, membership, progress: [stalledPeer] }

function node(role: RoleStatus['role'], sent: Uint8Array[], known = { leaderId: 1 }) {
  const raft = {
    roleStatus: () => ({ role, term: 3, ...known }),
    status: () => ({ ...status, role, clocksAheadMs: 1_500 }) as unknown as RaftStatus,
    probeDisks: async () => status.lastIndex,
    sendApplication: (_to: number, frame: Uint8Array) => sent.push(frame),
  } as unknown as Raft
  // `sessionStart` counts the node's starts; requests and responses carry it. Any number will do.
  return new LeaderViewExchange(
    { sessionStart: 7, resendMs: 100 },
    { raft, clock: new SimClock().node() },
  )
}

for (const probesDisks of [false, true])
  t.test(`a leader answers ${probesDisks ? 'a probe' : 'a request'} with every field`, async t => {
    const requests: Uint8Array[] = []
    const responses: Uint8Array[] = []
    const follower = node('follower', requests)
    const view = follower.ask(1_000, { probesDisks })
    node('leader', responses).onFrame(2, requests[0] as Uint8Array)
    await settle()
    follower.onFrame(1, responses[0] as Uint8Array)
    t.match(await view, { leaderId: 1, progress: [stalledPeer], clocksAheadMs: 1_500 })
  })

t.test('a new leader is asked without waiting for the time to resend', async t => {
  const requests: Uint8Array[] = []
  const known = { leaderId: 1 }
  const follower = node('follower', requests, known)
  const view = follower.ask(1_000)
  follower.sweep(0)
  t.equal(requests.length, 1)
  known.leaderId = 3
  follower.sweep(0)
  follower.sweep(0)
  t.equal(requests.length, 2)
  follower.close()
  await t.rejects(view, { code: 'stopping' })
})
