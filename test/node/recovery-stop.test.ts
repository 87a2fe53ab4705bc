// Whom a starting node takes for a recovered cluster, and when that stops it.
import { setImmediate } from 'node:timers/promises'
import { deferred } from '../../src/lib/index.js'
import { asForeignNode, OtherClusters, type OwnCluster } from '../../src/node/other-clusters.js'
import { findRecovery } from '../../src/node/recovery-stop.js'
import { type Activity, type NodeIdentity, singleNodeBootstrap } from '../../src/raft/index.js'
import { t } from '../support/tap.js'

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

/** `timeOut` ends the short wait, unless it was called off. */
function ask(answers: (NodeIdentity | null | Promise<NodeIdentity>)[], ignored: string[] = []) {
  let onTimeout: (() => void) | null = null
  const after = (_: number, callback: () => void) => {
    onTimeout = callback
    return () => {
      onTimeout = null
    }
  }
  const askMembers = () => answers.map(answer => Promise.resolve(answer))
  const verdict = findRecovery({ askMembers, ownCluster: () => old }, ignored, { after })
  return { verdict, timeOut: () => onTimeout?.() }
}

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
  for (const [what, answers, stoppedBy] of rows)
    t.equal((await ask(answers).verdict)?.nodeId, stoppedBy, what)
  t.equal(await ask([recovered], ['new']).verdict, null, 'the stop was lifted')
  t.ok(await ask([recovered], ['earlier']).verdict, 'a lift covers only one recovery')
})

t.test('a silent member delays a start briefly, but is awaited before a stop', async t => {
  const slow = deferred<NodeIdentity>()
  t.equal(await ask([slow.promise, member('running')]).verdict, null, 'no wait beside a leader')
  const [plain, doubtful] = [ask([slow.promise]), ask([slow.promise, recovered])]
  const beforeStop = ask([slow.promise.then(() => member('leaderless')), recovered])
  await setImmediate()
  for (const { timeOut } of [plain, doubtful, beforeStop]) timeOut()
  t.equal(await plain.verdict, null)
  slow.resolve(member('running'))
  t.equal(await doubtful.verdict, null)
  t.match(await beforeStop.verdict, { nodeId: 3 })
})

t.test('calls from a stopped node do not make a leaderless cluster count as running', async t => {
  const others = new OtherClusters({ monotonicMs: () => 0 })
  others.onLeader(true)
  others.onMet(member('stopped'))
  others.onLeader(false)
  t.equal(others.activity(), 'leaderless')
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
    let nowMs = 0
    const others = new OtherClusters({ monotonicMs: () => nowMs })
    others.onLeader(true)
    others.onLeader(false)
    others.onMet(recovered)
    t.equal(others.activity(), 'leaderless', 'its leader was gone before the recovery')
    others.onLeader(true)
    others.onMet(recovered)
    others.onLeader(false)
    t.same(others.peers(), [recovered])
    nowMs += 5 * 60_000
    t.equal(others.activity(), 'running')
    t.same(others.peers(), [], 'a node that no longer calls is forgotten')
    nowMs += 6 * 60_000
    t.equal(others.activity(), 'leaderless')
  },
)
