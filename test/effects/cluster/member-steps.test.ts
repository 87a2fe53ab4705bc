// `nextMemberStep` picks the leader's next step to bring Raft's configuration in line with the address book (the
// replicated member list), also halfway through a change. A member is "bound" once the UUID of its data directory is
// recorded.

import {
  type ConnectedNode,
  type MembersView,
  nextMemberStep,
  TRANSFERS_MAX,
} from '../../../src/effects/cluster/member-steps.js'
import { type Member, unknownAddressOf } from '../../../src/ledger/index.js'
import type { LogProgress } from '../../../src/lib/index.js'
import { t } from '../../support/tap.js'

const member = (nodeId: number, set: Partial<Member> = {}): Member => ({
  nodeId,
  raftAddress: `n${nodeId}:1`,
  apiAddress: `n${nodeId}:2`,
  dataUuid: `d-${nodeId}`,
  ...set,
})
/**
 * A connected node. `named` is true if its addresses come from the `nodes` list in its configuration, and false if they
 * are just its listen addresses.
 */
const connectedNode = (nodeId: number, set: Partial<ConnectedNode> = {}): ConnectedNode => ({
  nodeId,
  dataUuid: `d-${nodeId}`,
  raftAddress: `n${nodeId}:1`,
  apiAddress: `n${nodeId}:2`,
  named: true,
  ...set,
})

/**
 * What the leader knows. By default node 1 leads voters 1, 2 and 3, and node 4 is connected and caught up. `live` lists
 * the nodes heard from recently, and `ready` the learners that have caught up.
 */
const view = (set: Partial<MembersView> & { live?: number[] }): MembersView => ({
  nodeId: 1,
  addressBook: [member(1), member(2), member(3)],
  voters: [1, 2, 3],
  votersOutgoing: [],
  learners: [],
  progress: (set.live ?? [1, 2, 3, 4]).map(nodeId => ({ nodeId, active: true, match: 10 })),
  probeIndex: 10,
  ready: new Set([4]),
  connected: [connectedNode(1), connectedNode(2), connectedNode(3), connectedNode(4)],
  unconfirmed: new Set(),
  transfersTried: 0,
  ...set,
})
const founders = [member(1), member(2), member(3)]
const change = (...changes: [string, number][]) => ({
  type: 'change',
  changes: changes.map(([type, nodeId]) => ({ type, nodeId })),
})

t.test('when address book and configuration agree there is nothing to do', async t => {
  t.equal(nextMemberStep(view({})), null)
  t.equal(nextMemberStep(view({ votersOutgoing: [1, 2] })), null)
})

t.test(
  'a new node is a learner first, and becomes a voter once it is caught up and bound',
  async t => {
    const addressBook = [...founders, member(4)]
    t.strictSame(nextMemberStep(view({ addressBook })), change(['learner', 4]))
    const learning = { addressBook, learners: [4] }
    t.strictSame(nextMemberStep(view(learning)), change(['voter', 4]))
    t.equal(nextMemberStep(view({ ...learning, ready: new Set() })), null, 'not caught up')
    t.equal(nextMemberStep(view({ ...learning, live: [1, 2, 3] })), null, 'not heard from recently')
    t.equal(
      nextMemberStep(view({ ...learning, connected: [connectedNode(4, { dataUuid: 'x' })] })),
      null,
      'another data directory',
    )
    t.equal(nextMemberStep(view({ ...learning, connected: [] })), null, 'not connected')
    const unbound = [...founders, member(4, { dataUuid: null, apiAddress: '' })]
    t.strictSame(
      nextMemberStep(
        view({
          addressBook: unbound,
          learners: [4],
          connected: [connectedNode(4, { named: false })],
        }),
      ),
      { type: 'update', nodeId: 4, set: { dataUuid: 'd-4', apiAddress: 'n4:2' } },
      'its data directory is recorded before it is promoted',
    )
  },
)

t.test('one configuration at a time: nothing is proposed while it is joint', async t => {
  const addressBook = [...founders, member(4)]
  t.equal(nextMemberStep(view({ addressBook, learners: [4], votersOutgoing: [1, 2, 3] })), null)
})

t.test('a removed node leaves the Raft configuration first, then the address book', async t => {
  const addressBook = [member(1), member(2), member(3, { leaving: true })]
  t.strictSame(nextMemberStep(view({ addressBook })), change(['remove', 3]))
  t.strictSame(nextMemberStep(view({ addressBook, voters: [1, 2] })), { type: 'forget', nodeId: 3 })
  t.strictSame(
    nextMemberStep(view({ addressBook, voters: [1, 2], learners: [3] })),
    change(['remove', 3]),
  )
})

t.test('only voters that can store an entry count, and they must prove it first', async t => {
  const withNode3 = (third: Partial<LogProgress>, second: Partial<LogProgress> = {}) =>
    [{}, second, third, {}].map((set, at) => ({ nodeId: at + 1, active: true, match: 10, ...set }))
  const removing2 = [member(1), member(2, { leaving: true }), member(3)]
  const held = { type: 'hold', nodeId: 2, risk: { voters: [1, 3], live: [1], behind: [3] } }
  const rows: readonly (readonly [Partial<LogProgress>, object])[] = [
    [{ isDiskStuck: true }, held],
    [{ match: 9, waitMs: 10_000 }, held],
    [{ match: 9, waitMs: 9_000 }, { type: 'probe' }],
    [{ waitMs: 9_000 }, change(['remove', 2])],
  ]
  for (const [third, step] of rows)
    t.strictSame(nextMemberStep(view({ addressBook: removing2, progress: withNode3(third) })), step)

  const behind = { match: 1, waitMs: 60_000 }
  const removing3 = [member(1), member(2), member(3, { leaving: true })]
  const stepWith = (third: Partial<LogProgress>) =>
    nextMemberStep(view({ addressBook: removing3, progress: withNode3(third, behind) }))
  t.strictSame(stepWith({ isDiskStuck: true }), change(['remove', 3]), 'a repair is not held')
  t.strictSame(stepWith({ ...behind, active: false }), change(['remove', 3]))
  t.match(stepWith({ active: false }), { type: 'hold' }, 'it may only have lost a packet')

  const adding = { addressBook: [...founders, member(4)], learners: [4] }
  t.equal(nextMemberStep(view({ ...adding, progress: withNode3(behind, behind) })), null)
  t.strictSame(nextMemberStep(view({ ...adding, probeIndex: 11 })), { type: 'probe' })
})

t.test('a removal waits while it would leave no live majority, unless forced', async t => {
  const addressBook = [member(1), member(2), member(3, { leaving: true })]
  const held = { type: 'hold', nodeId: 3, risk: { voters: [1, 2], live: [1], behind: [] } }
  t.strictSame(nextMemberStep(view({ addressBook, live: [1, 3] })), held)
  t.strictSame(
    nextMemberStep(view({ addressBook, live: [1, 2] })),
    change(['remove', 3]),
    'the node to remove is the dead one',
  )
  const forced = [member(1), member(2), member(3, { leaving: true, forced: true })]
  t.strictSame(nextMemberStep(view({ addressBook: forced, live: [1, 3] })), change(['remove', 3]))
  const leaderLeaving = [member(1, { leaving: true }), member(2), member(3)]
  t.match(nextMemberStep(view({ addressBook: leaderLeaving, live: [1, 3] })), {
    type: 'hold',
    nodeId: 1,
  })
  const learnerLeaving = [...founders, member(4, { leaving: true })]
  t.strictSame(
    nextMemberStep(view({ addressBook: learnerLeaving, learners: [4], live: [1, 2] })),
    change(['remove', 4]),
    'removing a learner cannot cost the majority',
  )
})

t.test('a leaving leader transfers leadership, and leaves anyway if nobody takes over', async t => {
  const addressBook = [member(1, { leaving: true }), member(2), member(3)]
  t.strictSame(nextMemberStep(view({ addressBook })), { type: 'transfer', to: [2, 3] })
  const large = {
    addressBook: [...addressBook, member(4)],
    voters: [1, 2, 3, 4],
    live: [1, 3, 4],
  }
  t.strictSame(nextMemberStep(view(large)), { type: 'transfer', to: [3, 4] })
  const stepIfLate = (...lateIds: number[]) => {
    const progress = view({}).progress.map(peer => ({
      ...peer,
      cannotServe: lateIds.includes(peer.nodeId),
    }))
    return nextMemberStep(view({ addressBook, progress }))
  }
  t.strictSame(stepIfLate(2), { type: 'transfer', to: [3] }, 'node 2 cannot serve')
  t.strictSame(stepIfLate(2, 3), { type: 'transfer', to: [2, 3] }, 'neither can')
  t.strictSame(
    nextMemberStep(view({ addressBook, transfersTried: TRANSFERS_MAX })),
    change(['remove', 1]),
  )
  const alone = {
    addressBook: [member(1, { leaving: true }), member(4)],
    voters: [1],
    learners: [4],
  }
  t.equal(nextMemberStep(view({ ...alone, ready: new Set() })), null, 'the last voter waits')
  t.strictSame(nextMemberStep(view(alone)), change(['voter', 4]), 'until a successor is ready')
})

t.test('a replacement is one change, when the new node is ready', async t => {
  const addressBook = [
    member(1),
    member(2),
    member(3, { leaving: true }),
    member(4, { replaces: 3 }),
  ]
  t.strictSame(nextMemberStep(view({ addressBook })), change(['learner', 4]))
  t.equal(
    nextMemberStep(view({ addressBook, learners: [4], ready: new Set() })),
    null,
    'the old one stays',
  )
  t.strictSame(
    nextMemberStep(view({ addressBook, learners: [4] })),
    change(['voter', 4], ['remove', 3]),
  )
  t.strictSame(
    nextMemberStep(view({ addressBook, learners: [4], live: [1, 2, 4] })),
    change(['voter', 4], ['remove', 3]),
    'the old one may be dead',
  )
  t.equal(
    nextMemberStep(view({ addressBook, learners: [4], live: [4] })),
    null,
    'but the new configuration needs a live majority',
  )
  t.strictSame(nextMemberStep(view({ addressBook, voters: [1, 2, 4] })), {
    type: 'forget',
    nodeId: 3,
  })
  const leaderLeaving = [
    member(1, { leaving: true }),
    member(2),
    member(3),
    member(4, { replaces: 1 }),
  ]
  t.strictSame(nextMemberStep(view({ addressBook: leaderLeaving, learners: [4] })), {
    type: 'transfer',
    to: [2, 3],
  })
})

t.test('a Raft member that is not in the address book is removed', async t => {
  t.strictSame(nextMemberStep(view({ learners: [4] })), change(['remove', 4]))
})

t.test(
  'a member gets the address from its own configuration, unless that is a wildcard',
  async t => {
    const stepForNode2 = (set: Partial<ConnectedNode>) =>
      nextMemberStep(view({ connected: [connectedNode(2, set)] }))
    t.strictSame(stepForNode2({ raftAddress: 'new:1' }), {
      type: 'update',
      nodeId: 2,
      set: { raftAddress: 'new:1' },
    })
    t.equal(stepForNode2({ raftAddress: 'new:1', named: false }), null)
    t.equal(stepForNode2({ raftAddress: '0.0.0.0:5001' }), null)
    t.equal(stepForNode2({ raftAddress: '[::]:5001' }), null)
    t.match(stepForNode2({ raftAddress: 'n3:1' }), { type: 'vacate', nodeId: 3 }, 'node 3 has it')
    t.equal(stepForNode2({ dataUuid: 'x', raftAddress: 'new:1' }), null, 'another directory')
    t.equal(stepForNode2({ raftAddress: '' }), null)
  },
)

t.test("a sole voter's invitees get their votes in a pair", async t => {
  const invited = (nodeId: number, set: Partial<Member> = {}) =>
    member(nodeId, { invited: true, ...set })
  const step = (addressBook: Member[], ready: number[], voters = [1]) => {
    const learners = addressBook.map(({ nodeId }) => nodeId).filter(id => !voters.includes(id))
    return nextMemberStep(view({ addressBook, voters, learners, ready: new Set(ready) }))
  }
  const three = [member(1), invited(2), invited(3)]
  t.equal(step([member(1), invited(2)], [2]), null, 'alone it waits')
  t.equal(step(three, [2]), null, 'and while the second catches up')
  t.strictSame(step(three, [2, 3]), change(['voter', 2], ['voter', 3]))
  t.strictSame(step(three, [3], [1, 2]), change(['voter', 3]), 'beside two voters it does not')
  t.strictSame(step([member(1), member(2)], [2]), change(['voter', 2]), 'nor one added by hand')
  const leaving = member(1, { leaving: true })
  t.strictSame(step([leaving, invited(2)], [2]), change(['voter', 2]), 'nor if the voter goes')
  t.strictSame(
    step([leaving, invited(2), invited(3, { replaces: 1 })], [2, 3]),
    change(['voter', 3], ['remove', 1]),
    "the voter's replacement takes its vote alone",
  )
  t.strictSame(
    step([member(1), invited(2, { leaving: true }), invited(3, { replaces: 2 })], [3]),
    change(['remove', 2]),
    "a learner's replacement takes its place as a learner",
  )
})

t.test('a member keeps an address that it still claims, or that a stranger claims', async t => {
  const stepWith = (...connected: ConnectedNode[]) => nextMemberStep(view({ connected }))
  const claimant = connectedNode(2, { raftAddress: 'n3:1' })
  t.equal(stepWith(claimant, connectedNode(3)), null)
  t.equal(stepWith({ ...claimant, dataUuid: 'x' }), null)
})

t.test('a member whose address is unknown gets its listen address', async t => {
  const addressBook = [member(1), member(2), member(3, { raftAddress: unknownAddressOf(3) })]
  const connected = [connectedNode(3, { named: false })]
  const update = { type: 'update', nodeId: 3, set: { raftAddress: 'n3:1' } }
  t.strictSame(nextMemberStep(view({ addressBook, connected })), update)
})

const nonVoter = (nodeId: number, set: Partial<Member> = {}) =>
  member(nodeId, { nonVoting: true, ...set })

t.test('a non-voter is not promoted, not even as the third voter', async t => {
  const addressBook = [member(1), member(2, { invited: true }), nonVoter(4, { invited: true })]
  t.equal(
    nextMemberStep(view({ addressBook, voters: [1], learners: [2, 4], ready: new Set([2, 4]) })),
    null,
  )
})

t.test('a demotion needs a live majority or force, and a leader hands over first', async t => {
  const step = (third: Member, set: Parameters<typeof view>[0]) =>
    nextMemberStep(view({ addressBook: [member(1), member(2), third], ...set }))
  t.same(step(nonVoter(3), {}), change(['learner', 3]))
  t.match(step(nonVoter(3), { live: [1, 3] }), { type: 'hold', nodeId: 3 })
  t.same(step(nonVoter(3, { forcedDemotion: true }), { live: [1, 3] }), change(['learner', 3]))
  const addressBook = [nonVoter(1), nonVoter(2), member(3)]
  t.same(nextMemberStep(view({ addressBook })), { type: 'transfer', to: [3] })
  t.same(
    nextMemberStep(view({ addressBook, live: [1, 3] })),
    change(['learner', 2]),
    'despite the hold on node 1',
  )
  t.equal(nextMemberStep(view({ addressBook, voters: [1], learners: [2, 3] })), null)
})

t.test('a member that a non-voter replaces is removed once that has caught up', async t => {
  const addressBook = [
    member(1),
    member(2),
    member(3, { leaving: true }),
    nonVoter(4, { replaces: 3 }),
  ]
  const replacing = { addressBook, learners: [4] }
  t.equal(nextMemberStep(view({ ...replacing, ready: new Set() })), null)
  t.same(nextMemberStep(view(replacing)), change(['remove', 3]))
  t.match(nextMemberStep(view({ ...replacing, live: [1, 3, 4] })), { type: 'hold', nodeId: 3 })
})
