// When a restored or recovered node yields to a cluster that is still working, or to a sibling.

import { checkSameCluster } from '../../src/raft/ws-transport/peer-policy.js'
import {
  changeIdentity,
  foreignNodes,
  isAddressUnconfirmed,
  type Peer,
  type StoredIdentity,
} from '../../src/split-brain/index.js'
import { descentOf } from '../../src/split-brain/siblings.js'
import { identityOf } from '../raft/ws-transport/link-support.js'
import { t } from '../support/tap.js'
import { Machine } from './machine.js'

const members = [1, 2, 3].map(nodeId => ({ nodeId, raftAddress: `n${nodeId}:5001` }))
const self = { nodeId: 3, raftAddress: 'n3:5001' }
const oldCluster = {
  clusterUuid: 'old',
  term: 2,
  index: 9,
  members,
  highestId: 3,
  isRecovered: false,
}
const restored = changeIdentity<StoredIdentity>({ startCount: 1 }, { type: 'restored', oldCluster })

function peer(nodeId: number, changes: Partial<Peer> = {}): Peer {
  return { ...identityOf(nodeId), clusterUuid: 'old', activity: 'running', ...changes }
}

function start(identity = restored): Machine {
  const cluster = { clusterUuid: 'new', members: [{ ...self, dataUuid: 'new-disk' }] }
  return new Machine({ self, identity }, { cluster, peerAddresses: [] })
}

const inPlace = (identity = restored): Machine =>
  start(identity).send({ type: 'located', place: self })

t.test(
  'an unused node yields to its old cluster, unless the administrator overrides it',
  async t => {
    const beside = (identity: StoredIdentity, other = peer(1)) =>
      inPlace(identity).answer(other).answer(null).wait(3_000).state
    const stopped = beside(restored)
    t.equal(stopped.phase, 'refusing')
    const resumed = changeIdentity(stopped.identity, { type: 'resumed' })
    t.equal(beside(resumed).phase, 'serving')
    t.equal(
      beside(changeIdentity(resumed, { type: 'recovered' })).phase,
      'refusing',
      'a recovery forgets earlier overrides',
    )
    t.equal(
      beside(changeIdentity(restored, { type: 'recovered', isForced: true })).phase,
      'serving',
    )
    t.equal(beside(changeIdentity(restored, { type: 'used' })).phase, 'serving')
    t.equal(
      beside(restored, peer(1, { activity: 'leaderless' })).phase,
      'serving',
      'a lone survivor',
    )
    t.equal(beside(restored, peer(1, { clusterUuid: 'unrelated' })).phase, 'serving')
  },
)

t.test('it waits for calls, because the backup may not list its address', async t => {
  const node = start().send({ type: 'located', place: null }).wait(2_000)
  const caller = peer(1, { clusterUuid: 'later', highestId: 8 })
  const outdated = peer(2, { clusterUuid: 'later', activity: 'leaderless' })
  node.send({ type: 'met', peer: outdated, calledAs: 3 })
  node
    .send({ type: 'met', peer: caller, calledAs: 7 })
    .send({ type: 'met', peer: caller })
    .wait(1_000)
  t.same(
    node.effects.map(({ type }) => type),
    ['locate', 'store', 'refuse'],
  )
  t.match(node.state.identity.stoppedBy?.working, { replaces: 7, freeId: 15 })
})

t.test('it waits for an election in the old cluster, but not for ever', async t => {
  const electing = (): Machine =>
    inPlace()
      .answer(peer(1, { activity: 'leaderless' }))
      .answer(peer(2, { activity: 'leaderless' }))
      .wait(10_000)
  t.equal(electing().send({ type: 'met', peer: peer(1) }).state.phase, 'refusing')
  const late = electing().wait(5_000)
  t.equal(late.state.phase, 'serving')
  t.equal(late.send({ type: 'met', peer: peer(1) }).state.phase, 'closing')
})

t.test('it yields to a sibling that was restored from a later backup', async t => {
  const beside = (index: number): Machine => {
    const descent = descentOf({ ...oldCluster, index }, identityOf(1), true)
    const sibling = peer(1, { clusterUuid: 'sibling', descent })
    return inPlace().answer(sibling).answer(null).wait(3_000)
  }
  t.match(beside(oldCluster.index + 1).state, {
    phase: 'refusing',
    identity: { stoppedBy: { clusterUuid: 'sibling' } },
  })
  t.equal(beside(oldCluster.index - 1).state.phase, 'serving')
})

t.test('it asks the former members again every five seconds while it serves', async t => {
  const node = inPlace()
  const askedIds = (): number[] =>
    node.effects.splice(0).flatMap(effect => (effect.type === 'ask' ? [effect.address.nodeId] : []))
  t.same(askedIds(), [1, 2])
  for (const round of [2, 3]) {
    node.answer(null).answer(null).wait(4_999)
    t.same(askedIds(), [], `before round ${round}`)
    node.wait(1)
    t.same(askedIds(), [1, 2], `round ${round}`)
  }
  t.equal(node.state.phase, 'serving')
})

t.test('a node that cannot confirm its address calls nobody, and warns', async t => {
  for (const place of ['unconfirmed', null] as const) {
    const { state, view, effects } = start().send({ type: 'located', place }).wait(60_000)
    t.same(
      effects.map(({ type }) => type),
      ['locate', 'serve'],
    )
    t.equal(isAddressUnconfirmed(state, view), place !== null)
  }
})

t.test('a clone does not hide a second cluster', async t => {
  const { state, view } = inPlace()
    .answer(peer(1))
    .answer(peer(1, { raftAddress: 'clone:5001', activity: 'stopped' }))
  t.same(
    foreignNodes(state, view).map(({ kind }) => kind),
    ['former', 'stopped'],
  )
  const original = identityOf(1, { clusterUuid: 'old' })
  t.equal(checkSameCluster(original, { ...original, clusterUuid: 'new' })?.code, 'wrong-cluster')
})
