// The handshake before and after authentication, and the rules that act on the identity which a peer reports in it.
import assert from 'node:assert/strict'
import { decideBootstrap } from '../../../src/raft/bootstrap/bootstrap-decision.js'
import {
  AcceptorHandshake,
  DialerHandshake,
  type HandshakeContext,
  type HandshakeStep,
  readAnnouncement,
  writeAnnouncement,
} from '../../../src/raft/ws-transport/handshake.js'
import type { NodeIdentity } from '../../../src/raft/ws-transport/identity.js'
import { LINK_LIMITS } from '../../../src/raft/ws-transport/limits.js'
import { deriveLinkKey, prove } from '../../../src/raft/ws-transport/proof.js'
import {
  changeIdentity,
  describeStop,
  foreignNodes,
  type StoredIdentity,
} from '../../../src/split-brain/index.js'
import { identityOf, SECRET } from '../../raft/ws-transport/link-support.js'
import { Machine } from '../../split-brain/machine.js'
import type { Outcome } from '../target.js'
import { OWN_ID, type Part, PEER_ID } from './part.js'

const listed = [PEER_ID, OWN_ID].map(nodeId => ({
  nodeId,
  raftAddress: `n${nodeId}:5001`,
  apiAddress: `n${nodeId}:8080`,
}))
const beginning = listed.map(node => ({ ...node, dataUuid: `data-of-node-${node.nodeId}` }))
const own = identityOf(OWN_ID, { clusterUuid: 'ours', listed })
const origin = { term: 2, index: 9, highestId: 3, isRecovered: true }
const descent = { ...origin, oldClusterUuid: 'old', formerId: 1, isUnused: true }
const identities: readonly NodeIdentity[] = [
  identityOf(PEER_ID, { listed }),
  identityOf(PEER_ID, { clusterUuid: 'ours', beginning, secrets: { main: 'a', also: 'b' } }),
  identityOf(PEER_ID, { clusterUuid: 'old', activity: 'running', highestId: 3, beginning }),
  identityOf(PEER_ID, { clusterUuid: 'new', runId: 'r', descent, ignoredRecoveries: ['a'] }),
  identityOf(PEER_ID, { clusterUuid: 'new', beginning: beginning.slice(0, 1) }),
]
const noop = (): void => {}
const context: HandshakeContext = {
  key: deriveLinkKey(SECRET),
  policy: {
    self: () => own,
    checkPeer: () => null,
    onAccepted: noop,
    onRefused: noop,
    onLinkLost: noop,
  },
}
const CHALLENGE = { type: 'challenge', lowest: 1, highest: 1, nonce: 'n' }

function json(value: unknown): Buffer {
  return Buffer.from(JSON.stringify(value))
}

function assertReadable(message: string): void {
  assert.doesNotMatch(message, /undefined|NaN|\[object Object\]/)
}

function outcomeOf(steps: readonly HandshakeStep[]): Outcome {
  for (const step of steps) {
    assert.ok((step.send?.length ?? 0) < LINK_LIMITS.handshakeBytesMax, 'a reply fits its limit')
    // The other side's own words are passed on as they are.
    if (step.type === 'refused' && step.peer === null && step.by === 'us')
      assertReadable(step.refusal.message)
  }
  return steps.some(step => step.type !== 'refused') ? 'result' : 'refusal'
}

function createDialer(): DialerHandshake {
  return new DialerHandshake(context, { expected: PEER_ID, channel: 'messages' })
}

/** Frames from somebody who does not know the secret, and who therefore must never be admitted. */
export const handshakeFrames: Part = {
  seeds: [
    CHALLENGE,
    { type: 'hello', body: JSON.stringify({ lowest: 1, highest: 1 }), proof: 'AAAA' },
    { type: 'answer', body: '{}', proof: 'AAAA' },
    { type: 'refusal', code: 'removed', message: 'it was removed' },
    { type: 'ready' },
  ].map(json),
  run(input) {
    const text = input.toString()
    const challenged = createDialer()
    challenged.receive(JSON.stringify(CHALLENGE))
    const refused = [new AcceptorHandshake(context).receive(text), challenged.receive(text)]
    assert.equal(outcomeOf(refused), 'refusal')
    return outcomeOf([createDialer().receive(text)])
  },
}

/** The body of a hello and of an answer, to which the right proof is added. */
export const signedBodies: Part = {
  seeds: identities.map(identity => {
    const hello = { lowest: 1, highest: 1, nonce: 'n', expected: OWN_ID, channel: 'messages' }
    return json({ ...hello, identity, refusal: null })
  }),
  run(input) {
    const body = input.toString()
    const acceptor = new AcceptorHandshake(context)
    const dialerProof = prove(context.key, 'dialer', [acceptor.challenge, body])
    const steps = [acceptor.receive(JSON.stringify({ type: 'hello', body, proof: dialerProof }))]
    if (steps[0]?.type === 'continue') steps.push(acceptor.receive('{"type":"ready"}'))
    const dialer = createDialer()
    const hello = dialer.receive(acceptor.challenge).send ?? ''
    const proof = prove(context.key, 'acceptor', [acceptor.challenge, hello, body])
    steps.push(dialer.receive(JSON.stringify({ type: 'answer', body, proof })))
    return outcomeOf(steps)
  },
}

const self = { nodeId: OWN_ID, raftAddress: `n${OWN_ID}:5001` }
const oldCluster = { ...origin, clusterUuid: 'old', members: listed }
const used: StoredIdentity = { startCount: 1 }
const storedIdentities: readonly StoredIdentity[] = [
  used,
  changeIdentity(used, { type: 'founded' }),
  changeIdentity(used, { type: 'restored', oldCluster }),
]

function applySplitBrainRules(peer: NodeIdentity, identity: StoredIdentity): void {
  const members = identity === used ? beginning : beginning.slice(1)
  const view = { cluster: { clusterUuid: 'ours', members }, peerAddresses: listed.slice(0, 1) }
  const machine = new Machine({ self, identity }, view)
  machine.send({ type: 'located', place: self }).answer(peer)
  machine.send({ type: 'met', peer, calledAs: OWN_ID }).wait(4000)
  machine.send({ type: 'member-report', peer })
  foreignNodes(machine.state, machine.view)
  const { stoppedBy } = machine.state.identity
  if (stoppedBy !== undefined) assertReadable(describeStop({ ...stoppedBy, ...self }, 'data'))
}

/** An announced identity, as the bootstrap and the split-brain rules use it. */
export const peerIdentities: Part = {
  seeds: identities.map(identity => Buffer.from(writeAnnouncement(identity))),
  run(input) {
    const peer = readAnnouncement(input.toString(), identityOf(PEER_ID))
    if (peer === null) return 'refusal'
    const repeated = readAnnouncement(writeAnnouncement(peer), peer)
    assert.equal(JSON.stringify(repeated), JSON.stringify(peer))
    const peers = new Map([[PEER_ID, { peer, present: true, refusal: null }]])
    decideBootstrap({ listed, join: false }, own, peers)
    for (const identity of storedIdentities) applySplitBrainRules(peer, identity)
    return 'result'
  },
}
