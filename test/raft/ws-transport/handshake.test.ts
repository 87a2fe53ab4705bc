// Tests the peer handshake frame by frame: which peers are refused, replayed and forged frames, and what an
// unauthenticated peer can learn. The frames are challenge (from the acceptor), hello (dialer), answer (acceptor) and
// ready (dialer).
import * as fc from 'fast-check'
import {
  AcceptorHandshake,
  DialerHandshake,
  type Handshake,
  type HandshakeStep,
  readAnnouncement,
  writeAnnouncement,
} from '../../../src/raft/ws-transport/handshake.js'
import { type NodeIdentity, parseNodeIdentity } from '../../../src/raft/ws-transport/identity.js'
import {
  type PeerPolicy,
  type PeerRefusal,
  peerRefusal,
} from '../../../src/raft/ws-transport/peer-policy.js'
import { deriveLinkKey } from '../../../src/raft/ws-transport/proof.js'
import { runs } from '../../support/depth.js'
import { t } from '../../support/tap.js'
import { identityOf, SECRET } from './link-support.js'

/** A node's policy on peers: it returns a refusal, or null to accept. */
type Judge = (peer: NodeIdentity) => PeerRefusal | null

function context(identity: NodeIdentity, judge: Judge = () => null, secret: Uint8Array = SECRET) {
  const policy: PeerPolicy = {
    self: () => identity,
    checkPeer: judge,
    onAccepted: () => {},
    onRefused: () => {},
    onLinkLost: () => {},
  }
  return { key: deriveLinkKey(secret), policy }
}

/** `expected` is the id of the node that the dialer means to reach. */
function dialer(
  own: NodeIdentity,
  { expected = 2, judge, secret }: { expected?: number; judge?: Judge; secret?: Uint8Array } = {},
): DialerHandshake {
  return new DialerHandshake(context(own, judge, secret), { expected, channel: 'messages' })
}

function sent(step: HandshakeStep): string {
  if (step.send === null) throw new Error(`nothing was sent: ${JSON.stringify(step)}`)
  return step.send
}

/** Runs the handshake to its end. @returns the last step of each side */
function runHandshake(client: DialerHandshake, server: AcceptorHandshake) {
  let clientStep: HandshakeStep = client.receive(server.challenge)
  let serverStep: HandshakeStep | null = null
  while (clientStep.send !== null && serverStep?.type !== 'refused') {
    serverStep = server.receive(clientStep.send)
    if (serverStep.send === null || clientStep.type !== 'continue') break
    clientStep = client.receive(serverStep.send)
  }
  return { client: clientStep, server: serverStep }
}

/** The step's type, or for a refusal who refused (`us` or `them`) and its code. */
function codeOf(step: HandshakeStep | null): string {
  return step?.type === 'refused' ? `${step.by} ${step.refusal.code}` : (step?.type ?? 'silent')
}

t.test('two nodes of one cluster learn one another’s identity', async t => {
  const one = identityOf(1, { listed: [{ nodeId: 1, raftAddress: 'a:1', apiAddress: 'a:2' }] })
  const two = identityOf(2, { clusterUuid: 'a-b-c', logEmpty: false })
  const last = runHandshake(dialer(one), new AcceptorHandshake(context(two)))
  t.ok(last.client.type === 'done' && last.server?.type === 'done')
  if (last.client.type === 'done') t.same(last.client.peer, two)
  if (last.server?.type === 'done') {
    t.same(last.server.peer, one)
    t.equal(last.server.channel, 'messages')
  }
})

/** Node one dials node two. `client` and `server` are the expected `codeOf` on each side. */
const REFUSALS: readonly {
  readonly title: string
  readonly one?: Partial<NodeIdentity>
  readonly two?: Partial<NodeIdentity>
  readonly expected?: number
  readonly judgeOne?: Judge
  readonly judgeTwo?: Judge
  readonly client: string
  readonly server: string
}[] = [
  {
    title: 'another cluster id',
    two: { clusterId: 200 },
    client: 'them wrong-cluster',
    server: 'us wrong-cluster',
  },
  {
    title: 'another cluster UUID under the same cluster id',
    one: { clusterUuid: 'first' },
    two: { clusterUuid: 'second' },
    client: 'them wrong-cluster',
    server: 'us wrong-cluster',
  },
  {
    title: 'another node than expected',
    expected: 3,
    client: 'them wrong-node',
    server: 'us wrong-node',
  },
  {
    title: 'a second node with the same id',
    two: { nodeId: 1 },
    expected: 1,
    client: 'them same-node-id',
    server: 'us same-node-id',
  },
  {
    title: 'itself, at an address that was meant to be another node’s',
    two: { nodeId: 1, dataUuid: 'data-of-node-1' },
    client: 'them self-connection',
    server: 'us self-connection',
  },
  {
    title: 'a peer that the acceptor’s policy refuses',
    judgeTwo: () => peerRefusal('removed', 'node 1 was removed'),
    client: 'them removed',
    server: 'us removed',
  },
  {
    title: 'a peer that the dialer’s policy refuses',
    judgeOne: () => peerRefusal('other-data', 'node 2 has another disk'),
    client: 'us other-data',
    server: 'them other-data',
  },
]

for (const row of REFUSALS)
  t.test(`refused on both sides, with the reason: ${row.title}`, async t => {
    const [one, two] = [identityOf(1, row.one), identityOf(2, row.two)]
    const client = dialer(one, {
      expected: row.expected ?? 2,
      ...(row.judgeOne ? { judge: row.judgeOne } : {}),
    })
    const last = runHandshake(client, new AcceptorHandshake(context(two, row.judgeTwo)))
    t.equal(codeOf(last.client), row.client)
    t.equal(codeOf(last.server), row.server)
    if (last.client.type === 'refused' && last.server?.type === 'refused') {
      t.equal(last.client.refusal.message, last.server.refusal.message)
      t.same(last.client.peer, two, 'the dialer knows who it was')
      t.same(last.server.peer, one, 'the acceptor knows who it was')
    }
  })

t.test('the acceptor checks its policy again at the ready frame', async t => {
  let refusal: PeerRefusal | null = null
  const server = new AcceptorHandshake(context(identityOf(2), () => refusal))
  const client = dialer(identityOf(1))
  const answer = sent(server.receive(sent(client.receive(server.challenge))))
  refusal = peerRefusal('unknown-node', 'the cluster has begun without node 1')
  t.equal(codeOf(server.receive(sent(client.receive(answer)))), 'us unknown-node')
})

t.test('a dialer with another secret learns nothing but a nonce', async t => {
  const server = new AcceptorHandshake(context(identityOf(2, { clusterUuid: 'kept-private' })))
  const last = runHandshake(dialer(identityOf(1), { secret: Buffer.from('a guess') }), server)
  t.equal(codeOf(last.server), 'us wrong-secret')
  t.equal(codeOf(last.client), 'them wrong-secret')
  const seenByDialer = server.challenge + (last.server?.send ?? '')
  t.notMatch(seenByDialer, /kept-private|data-of-node|nodeId|proof/)
})

t.test('the dialer refuses an acceptor with another secret', async t => {
  const client = dialer(identityOf(1))
  const real = new AcceptorHandshake(context(identityOf(2)))
  const forger = new AcceptorHandshake(context(identityOf(2), () => null, Buffer.from('a guess')))
  const hello = JSON.parse(sent(client.receive(real.challenge)))
  const otherHello = sent(
    dialer(identityOf(1), { secret: Buffer.from('a guess') }).receive(forger.challenge),
  )
  const forged = sent(forger.receive(otherHello))
  t.equal(hello.type, 'hello')
  t.equal(codeOf(client.receive(forged)), 'us wrong-secret')
})

t.test('a replayed hello is refused', async t => {
  const first = new AcceptorHandshake(context(identityOf(2)))
  const hello = sent(dialer(identityOf(1)).receive(first.challenge))
  t.equal(first.receive(hello).type, 'continue')
  const second = new AcceptorHandshake(context(identityOf(2)))
  t.equal(codeOf(second.receive(hello)), 'us wrong-secret')
})

t.test('an answer replayed to another dialer is refused', async t => {
  const server = new AcceptorHandshake(context(identityOf(2)))
  const hello = sent(dialer(identityOf(1)).receive(server.challenge))
  const answer = sent(server.receive(hello))
  const victim = dialer(identityOf(1))
  victim.receive(server.challenge)
  t.equal(codeOf(victim.receive(answer)), 'us wrong-secret')
})

t.test('a dialer refuses its own proof reflected as the answer', async t => {
  const client = dialer(identityOf(1))
  const { challenge } = new AcceptorHandshake(context(identityOf(2)))
  const hello = JSON.parse(sent(client.receive(challenge)))
  const reflected = { type: 'answer', body: hello.body, proof: hello.proof }
  t.equal(codeOf(client.receive(JSON.stringify(reflected))), 'us wrong-secret')
})

t.test('a hello routed back to its sender is refused as a self-connection', async t => {
  const own = identityOf(1)
  const acceptor = new AcceptorHandshake(context(own))
  const hello = sent(dialer(own).receive(acceptor.challenge))
  t.equal(codeOf(acceptor.receive(hello)), 'us self-connection')
})

t.test('a hello meant for one node is refused by another', async t => {
  const three = new AcceptorHandshake(context(identityOf(3)))
  const hello = sent(dialer(identityOf(1), { expected: 2 }).receive(three.challenge))
  t.equal(codeOf(three.receive(hello)), 'us wrong-node')
})

t.test('a changed identity breaks the proof', async t => {
  const server = new AcceptorHandshake(context(identityOf(2)))
  const hello = JSON.parse(sent(dialer(identityOf(1)).receive(server.challenge)))
  hello.body = hello.body.replace('data-of-node-1', 'data-of-node-9')
  t.equal(codeOf(server.receive(JSON.stringify(hello))), 'us wrong-secret')
})

t.test('incompatible protocol versions are refused before the secret is checked', async t => {
  const future = { type: 'challenge', lowest: 7, highest: 9, nonce: 'x' }
  const step = dialer(identityOf(1)).receive(JSON.stringify(future))
  t.equal(codeOf(step), 'us protocol-version')
  if (step.type === 'refused') t.match(step.refusal.message, /7 to 9.*1 to 1/)
  const body = JSON.stringify({ lowest: 7, highest: 9 })
  const server = new AcceptorHandshake(context(identityOf(2)))
  const hello = JSON.stringify({ type: 'hello', body, proof: '' })
  t.equal(codeOf(server.receive(hello)), 'us protocol-version')
})

t.test('a version range that includes ours is accepted', async t => {
  const challenge = { type: 'challenge', lowest: 1, highest: 9, nonce: 'x' }
  t.equal(dialer(identityOf(1)).receive(JSON.stringify(challenge)).type, 'continue')
})

t.test('a refusal’s text is truncated, and an unknown code is treated as malformed', async t => {
  const refusal = { type: 'refusal', code: '__proto__', message: 'x'.repeat(10_000) }
  const step = dialer(identityOf(1)).receive(JSON.stringify(refusal))
  t.equal(codeOf(step), 'them malformed')
  if (step.type === 'refused') t.ok(step.refusal.message.length < 1_000)
})

t.test('a handshake refuses arbitrary text, and never throws', async t => {
  const texts = fc.oneof(
    fc.string(),
    fc.json(),
    fc
      .record({
        type: fc.constantFrom('challenge', 'hello', 'answer', 'ready', 'refusal'),
        body: fc.oneof(fc.json(), fc.string(), fc.jsonValue()),
        proof: fc.oneof(fc.string(), fc.base64String(), fc.jsonValue()),
        nonce: fc.jsonValue(),
        lowest: fc.oneof(fc.constant(1), fc.jsonValue()),
        highest: fc.oneof(fc.constant(1), fc.jsonValue()),
        code: fc.jsonValue(),
        message: fc.jsonValue(),
      })
      .map(value => JSON.stringify(value)),
  )
  const waitingHandshakes = (): readonly Handshake[] => {
    const dialerAfterHello = dialer(identityOf(1))
    dialerAfterHello.receive(new AcceptorHandshake(context(identityOf(2))).challenge)
    return [dialerAfterHello, new AcceptorHandshake(context(identityOf(2)))]
  }
  await fc.assert(
    fc.property(texts, text =>
      waitingHandshakes().every(handshake => handshake.receive(text).type === 'refused'),
    ),
    runs(500),
  )
  t.pass('500 texts')
})

t.test('an identity is accepted only when every field is in range', async t => {
  // `listed` is the node's configured list of nodes, and `beginning` its cluster's initial members.
  const good = identityOf(1, {
    listed: [{ nodeId: 1, raftAddress: 'a:1', apiAddress: 'a:2' }],
    beginning: [{ nodeId: 1, raftAddress: 'a:1', apiAddress: 'a:2', dataUuid: 'd' }],
  })
  t.same(parseNodeIdentity(JSON.parse(JSON.stringify(good))), good)
  const node = { nodeId: 1, raftAddress: 'a:1', apiAddress: 'a:2' }
  const bad: readonly Readonly<Record<string, unknown>>[] = [
    { clusterId: -1 },
    { clusterId: 1.5 },
    { clusterUuid: '' },
    { clusterUuid: 7 },
    { nodeId: 0 },
    { nodeId: 2 ** 53 },
    { dataUuid: 'with space' },
    { dataUuid: 'x'.repeat(65) },
    { raftAddress: 'a\nb' },
    { raftAddress: 'x'.repeat(301) },
    { apiAddress: null },
    { logEmpty: 'yes' },
    { listed: null },
    { listed: [node, node] },
    { listed: [{ ...node, nodeId: 2 }, node] },
    { listed: Array.from({ length: 101 }, (_, place) => ({ ...node, nodeId: place + 1 })) },
    { beginning: [node] },
    { beginning: 'none' },
  ]
  for (const change of bad)
    t.equal(parseNodeIdentity({ ...good, ...change }), null, JSON.stringify(change).slice(0, 60))
  // An older peer sends neither `program` nor `commandVersion`, and gets the defaults.
  const { program: _program, commandVersion: _version, ...older } = good
  t.match(parseNodeIdentity(older), { nodeId: 1, program: '', commandVersion: 1 })
  for (const change of [{ program: 7 }, { program: 'x'.repeat(101) }, { commandVersion: -1 }])
    t.equal(parseNodeIdentity({ ...good, ...change }), null, JSON.stringify(change).slice(0, 60))
  for (const field of Object.keys(older)) {
    const { [field]: _, ...rest } = good as Readonly<Record<string, unknown>>
    t.equal(parseNodeIdentity(rest), null, `without ${field}`)
  }
})

// An announcement is a connected peer's update of its own identity.
t.test('an announcement may change anything but the node id and the data UUID', async t => {
  const known = identityOf(1)
  const changed = identityOf(1, { logEmpty: false, clusterUuid: 'minted' })
  t.same(readAnnouncement(writeAnnouncement(changed), known), changed)
  t.equal(readAnnouncement(writeAnnouncement(identityOf(2)), known), null)
  t.equal(readAnnouncement(writeAnnouncement(identityOf(1, { dataUuid: 'x' })), known), null)
  t.equal(readAnnouncement('{"type":"identity"}', known), null)
})
