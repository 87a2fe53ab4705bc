// When a node that has founded a cluster alone yields to a cluster that is still working.
import { parseNodeIdentity } from '../../src/raft/ws-transport/identity.js'
import {
  changeIdentity,
  describeStop,
  type GuardOptions,
  isUnused,
  type Peer,
  reportOf,
  type StoredIdentity,
} from '../../src/split-brain/index.js'
import { asForeignNode } from '../../src/split-brain/peers.js'
import { identityOf } from '../raft/ws-transport/link-support.js'
import { t } from '../support/tap.js'
import { Machine } from './machine.js'

const founded = changeIdentity<StoredIdentity>({ startCount: 1 }, { type: 'founded' })
const alone = { clusterUuid: 'new', members: [{ nodeId: 1, dataUuid: 'new-disk' }] }

function start(options: Partial<GuardOptions> = {}): Machine {
  return new Machine({ identity: founded, ...options }, { cluster: alone, peerAddresses: [] })
}

function member(nodeId: number, changes: Partial<Peer> = {}): Peer {
  return {
    ...identityOf(nodeId),
    clusterUuid: 'old',
    activity: 'running',
    highestId: 3,
    ...changes,
  }
}

function called(node: Machine, peer: Peer = member(2)): Machine {
  return node.send({ type: 'met', peer, calledAs: 1 })
}

t.test('a founder listens first, and yields to a cluster that dials it', async t => {
  const { state, view, effects } = called(start().wait(2_000)).wait(1_000)
  t.same(
    effects.map(({ type }) => type),
    ['store', 'refuse'],
  )
  const { stoppedBy } = state.identity
  t.match(stoppedBy, { nodeId: 2, working: { replaces: 1, freeId: 4 } })
  t.match(
    stoppedBy && describeStop(stoppedBy, '/data'),
    /empty data directory.*ipam cluster resume --data-dir \/data$/,
  )
  const hello = parseNodeIdentity({ ...identityOf(1), ...reportOf(state, view) })
  t.match(
    hello && asForeignNode({ ...hello, clusterUuid: 'new' }, { ...alone, clusterUuid: 'old' }),
    {
      hasYielded: true,
    },
  )

  const restarted = changeIdentity(state.identity, { type: 'started' })
  t.equal(start({ identity: restarted }).wait(3_000).state.phase, 'refusing', 'the stop is stored')
  const resumed = changeIdentity(restarted, { type: 'resumed' })
  t.equal(called(start({ identity: resumed })).wait(3_000).state.phase, 'serving')
})

t.test('only an unused founder with a peer port waits', async t => {
  t.equal(start().wait(2_999).state.phase, 'checking')
  t.equal(start().wait(3_000).state.phase, 'serving')
  t.same(start({ hasPeerPort: false }).effects, [{ type: 'serve' }])
  t.same(start({ identity: { startCount: 1 } }).effects, [{ type: 'serve' }])
})

t.test('a founder that serves yields until a client write or a second member', async t => {
  const serving = (identity: StoredIdentity = founded): Machine => start({ identity }).wait(3_000)
  t.equal(called(serving()).state.phase, 'closing')
  t.equal(called(serving(changeIdentity(founded, { type: 'started' }))).state.phase, 'closing')
  t.equal(called(serving().send({ type: 'client-write' })).state.phase, 'serving')

  const grown = serving()
  const members = [...alone.members, { nodeId: 2, dataUuid: null }]
  grown.view = { ...grown.view, cluster: { ...alone, members } }
  t.equal(called(grown).state.phase, 'serving')
  t.same(grown.effects.at(-1), { type: 'store', change: { type: 'used' } })
})

t.test('a founder yields only to a cluster that dials it, with or without a leader', async t => {
  const asked = start().send({ type: 'met', peer: member(2) })
  t.equal(asked.wait(3_000).state.phase, 'serving')
  const leaderless = (nodeId: number): Peer => member(nodeId, { activity: 'leaderless' })
  t.equal(
    start()
      .send({ type: 'met', peer: leaderless(2) })
      .wait(3_000).state.phase,
    'serving',
  )
  t.equal(called(start(), member(2, { activity: 'stopped' })).wait(3_000).state.phase, 'serving')
  const withoutQuorum = called(start(), leaderless(2)).wait(3_000)
  t.equal(withoutQuorum.state.phase, 'refusing')
  t.equal(withoutQuorum.state.identity.stoppedBy?.working?.replaces, undefined)
  t.equal(
    called(withoutQuorum).state.identity.stoppedBy?.working?.replaces,
    1,
    'a leader has returned',
  )
  const electing = called(called(start(), leaderless(2)), leaderless(3)).wait(10_000)
  t.equal(electing.state.phase, 'checking')
  t.equal(called(electing).state.phase, 'refusing')
})

t.test('a start with an earlier release makes a founder count as used', async t => {
  t.notOk('unusedAtStart' in founded, 'release 1.4.0 would advance that field after a write too')
  const rolledBack = { ...founded, startCount: founded.startCount + 1 }
  t.notOk(isUnused(changeIdentity(rolledBack, { type: 'started' })))
})
