// Whom a starting node takes for a recovered cluster, and when that stops it.
import { type NodeIdentity, singleNodeBootstrap } from '../../src/raft/index.js'
import {
  type Activity,
  foreignNodes,
  type OwnCluster,
  reportOf,
} from '../../src/split-brain/index.js'
import { asForeignNode } from '../../src/split-brain/peers.js'
import { t } from '../support/tap.js'
import { Machine } from './machine.js'

const withDisks = (...ids: number[]): OwnCluster['members'] =>
  ids.map(id => ({ dataUuid: `disk-${id}` }))
/** Founded by node 1, as with `init`. */
const old: OwnCluster = { clusterUuid: 'old', members: withDisks(1, 2, 3) }

function peer(
  clusterUuid: string,
  nodeId: number,
  founder: string,
  activity?: Activity,
): NodeIdentity {
  const beginning = singleNodeBootstrap(1, founder)
  return {
    clusterUuid,
    nodeId,
    raftAddress: `n${nodeId}:5001`,
    beginning,
    activity,
  } as NodeIdentity
}

const member = (activity?: Activity): NodeIdentity => peer('old', 2, 'disk-1', activity)
const ranBeside = (clusterUuid: string): NodeIdentity => ({
  ...member('leaderless'),
  ignoredRecoveries: [clusterUuid],
})
const recovered = peer('new', 3, 'disk-3', 'running')
const restored = peer('new', 3, 'a-new-disk', 'running')

/** Starts node 1, which asks its two members and gets these answers. */
function ask(answers: (NodeIdentity | null)[], ignoredRecoveries: string[] = []): Machine {
  const peerAddresses = [2, 3].map(nodeId => ({ nodeId, raftAddress: `n${nodeId}:5001` }))
  const node = new Machine(
    { identity: { startCount: 1, ignoredRecoveries } },
    { cluster: old, peerAddresses },
  )
  for (const answer of answers) node.answer(answer)
  return node
}

const activityOf = ({ state, view }: Machine): Activity | undefined =>
  reportOf(state, view).activity

t.test('only a recovery stops a node, and only if no member has a leader', async t => {
  const rows: [string, (NodeIdentity | null)[], number | undefined][] = [
    ['the other is off', [recovered, null], 3],
    ['the other starts too', [recovered, member('leaderless')], 3],
    ['the other has stopped', [recovered, member('stopped')], 3],
    ['a later member of the recovered cluster answers', [peer('new', 4, 'disk-3'), null], 4],
    ['the other has a leader', [recovered, member('running')], undefined],
    ['the other is too old to say', [recovered, member()], undefined],
    ['the other has run beside it', [recovered, ranBeside('new')], undefined],
    ['the other has run beside an earlier recovery', [recovered, ranBeside('earlier')], 3],
    ['a restore', [restored, member('leaderless')], undefined],
    ['nobody answers', [null, null], undefined],
  ]
  for (const [what, answers, stoppedBy] of rows) {
    const { phase, identity } = ask(answers).state
    t.same(
      [phase, identity.stoppedBy?.nodeId],
      [stoppedBy ? 'refusing' : 'serving', stoppedBy],
      what,
    )
  }
  t.equal(ask([recovered, null], ['new']).state.phase, 'serving', 'the stop was lifted')
  t.equal(
    ask([recovered, null], ['earlier']).state.phase,
    'refusing',
    'a lift covers only one recovery',
  )
})

t.test('a silent member delays a start briefly, but is awaited before a stop', async t => {
  t.equal(ask([member('running')]).state.phase, 'serving', 'no wait beside a leader')
  t.equal(ask([null]).wait(2_999).state.phase, 'checking')
  t.equal(ask([null]).wait(3_000).state.phase, 'serving')
  t.equal(ask([recovered]).wait(4_000).answer(member('running')).state.phase, 'serving')
  t.equal(ask([recovered]).wait(4_000).answer(member('leaderless')).state.phase, 'refusing')
})

t.test('a recovery that is found later stops a node only before its first leader', async t => {
  const asking = (): Machine => ask([null, null]).send({ type: 'met', peer: recovered }).wait(250)
  t.match(asking().answer(recovered).answer(null).effects.slice(-2), [
    { type: 'store' },
    { type: 'exit' },
  ])
  const led = asking().answer(recovered).send({ type: 'leader', hasLeader: true }).answer(null)
  t.match(led.state, { phase: 'serving', identity: { ignoredRecoveries: ['new'] } })
})

t.test('calls from a stopped node do not make a leaderless cluster count as running', async t => {
  const node = ask([null, null])
  node.send({ type: 'leader', hasLeader: true })
  node.send({ type: 'met', peer: member('stopped') })
  node.send({ type: 'leader', hasLeader: false })
  t.equal(activityOf(node), 'leaderless')
})

t.test('a cluster recovered from its founder does not take the old one for newer', async t => {
  const once = { clusterUuid: 'new', idSpace: 'old', removed: [2, 3], members: withDisks(1, 4, 5) }
  const twice = { ...once, clusterUuid: 'newer', removed: [2, 3, 4, 5], members: withDisks(1, 6) }
  t.equal(asForeignNode(peer('new', 1, 'disk-1'), old)?.kind, 'recovered')
  t.equal(asForeignNode(member(), once)?.kind, 'former')
  t.equal(asForeignNode(peer('newer', 1, 'disk-1'), once)?.kind, 'recovered')
  t.equal(asForeignNode(peer('new', 4, 'disk-1'), twice)?.kind, 'former')
})

t.test(
  'only a cluster that ran beside another counts as running while a node restarts',
  async t => {
    const node = ask([null, null])
    node.send({ type: 'leader', hasLeader: true })
    node.send({ type: 'leader', hasLeader: false })
    node.send({ type: 'met', peer: recovered })
    t.equal(activityOf(node), 'leaderless', 'its leader was gone before the recovery')
    node.send({ type: 'leader', hasLeader: true })
    node.send({ type: 'met', peer: recovered })
    node.send({ type: 'leader', hasLeader: false })
    t.match(foreignNodes(node.state, node.view), [{ nodeId: 3 }])
    node.wait(5 * 60_000)
    t.equal(activityOf(node), 'running')
    t.same(foreignNodes(node.state, node.view), [], 'a node that no longer calls is forgotten')
    node.wait(6 * 60_000)
    t.equal(activityOf(node), 'leaderless')
  },
)

t.test('a non-voter counts as running only while it has a leader', async t => {
  const node = ask([null, null])
  node.send({ type: 'leader', hasLeader: true, isNonVoter: true })
  node.send({ type: 'met', peer: recovered })
  t.equal(activityOf(node), 'running')
  node.send({ type: 'leader', hasLeader: false, isNonVoter: true })
  t.equal(activityOf(node), 'leaderless')

  const nonVoter = { ...member(), ...reportOf(node.state, node.view) }
  t.equal(
    ask([recovered, nonVoter]).state.phase,
    'serving',
    'it still tells a restarting voter that the cluster has run beside this recovery',
  )
  const laterRecovery = peer('newer', 3, 'disk-3', 'running')
  t.equal(
    ask([laterRecovery, nonVoter]).state.phase,
    'refusing',
    'it does not let a lost voter serve beside a later recovery',
  )
})

t.test('a second recovery of a reverted disk is not a recovery of the first one', async t => {
  const first = { clusterUuid: 'first', idSpace: 'old', removed: [1, 2], members: withDisks(3, 4) }
  const descent = {
    term: 1,
    index: 9,
    formerId: 3,
    highestId: 3,
    isRecovered: true,
    isUnused: true,
  }
  const kindFrom = (oldClusterUuid: string): string | undefined =>
    asForeignNode({ ...recovered, descent: { ...descent, oldClusterUuid } }, first)?.kind
  t.same(['old', 'first'].map(kindFrom), ['other', 'recovered'])
})
