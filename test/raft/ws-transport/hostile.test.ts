// Tests the peer port against garbage, floods and silence from unauthenticated clients ("strangers"), and against
// authenticated peers that violate the protocol.
import { connect, type Socket } from 'node:net'
import * as fc from 'fast-check'
import type { Test } from 'tap'
import { WebSocket } from 'ws'
import { runs } from '../../support/depth.js'
import { t } from '../../support/tap.js'
import {
  HOST,
  heartbeat,
  isConnected,
  startNode,
  startPair,
  type TestNode,
  until,
} from './link-support.js'
import { dialRaw } from './raw-peer.js'

async function openSocket(t: Test, node: TestNode): Promise<Socket> {
  const socket = connect(node.port(), HOST)
  socket.on('error', () => {})
  t.teardown(() => socket.destroy())
  await new Promise(resolve => socket.once('connect', resolve))
  return socket
}

function closed(socket: Socket | WebSocket): Promise<void> {
  return new Promise(resolve => void socket.once('close', () => resolve()))
}

/** Opens a WebSocket and waits for the node's authentication challenge, without answering it. */
async function connectStranger(t: Test, node: TestNode): Promise<WebSocket> {
  const socket = new WebSocket(`ws://${HOST}:${node.port()}/`)
  socket.on('error', () => {})
  t.teardown(() => socket.terminate())
  await new Promise(resolve => socket.once('message', resolve))
  return socket
}

/** Asserts that the node still accepts a real peer and its messages. */
async function assertServesPeers(t: Test, node: TestNode): Promise<void> {
  const peer = await startNode(t, { nodeId: 7 })
  // `dialPeers` makes the peer dial the node.
  peer.dialPeers(node)
  await until(() => isConnected(peer, node.nodeId))
  peer.transport.send(node.nodeId, [heartbeat(7, node.nodeId, 1)])
  await until(() => node.messages.length > 0)
  t.match(node.messages.at(-1), { from: 7 })
}

t.test('garbage on the port does not stop the node from serving peers', async t => {
  const node = await startNode(t, { nodeId: 1 })
  const upgrade = `GET / HTTP/1.1\r\nHost: x\r\nConnection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n\r\n`
  const bytes = fc.oneof(
    fc.uint8Array({ maxLength: 500 }).map(tail => Buffer.from(tail)),
    fc
      .uint8Array({ maxLength: 300 })
      .map(tail => Buffer.concat([Buffer.from(upgrade), Buffer.from(tail)])),
    fc.string().map(line => Buffer.from(`GET ${line} HTTP/1.1\r\n\r\n`)),
  )
  await fc.assert(
    fc.property(bytes, async garbage => {
      const socket = connect(node.port(), HOST)
      socket.on('error', () => {})
      socket.resume()
      socket.end(garbage)
      await closed(socket)
    }),
    runs(150),
  )
  t.same(node.accepted, [])
  await assertServesPeers(t, node)
})

t.test('garbage in place of handshake frames is refused', async t => {
  const node = await startNode(t, { nodeId: 1 })
  const frames: readonly (string | Buffer)[] = [
    '',
    'x',
    '[]',
    '{"type":"ready"}',
    '{"type":"hello"}',
    Buffer.of(0x91, 0x09),
    '[['.repeat(10_000),
  ]
  for (const frame of frames) {
    const socket = await connectStranger(t, node)
    socket.send(frame)
    await closed(socket)
  }
  t.equal(node.transport.counters.handshakesRefused, frames.length)
  t.same(node.accepted, [])
  t.same(node.messages, [])
})

t.test('a stranger may not send more than a handshake', async t => {
  const node = await startNode(t, { nodeId: 1 })
  const socket = await connectStranger(t, node)
  socket.send(Buffer.alloc(1_000_000))
  await closed(socket)
  t.equal(node.transport.counters.unauthenticatedClosed, 1)
})

t.test('a silent stranger is disconnected, at every stage', async t => {
  const node = await startNode(t, { nodeId: 1, limits: { handshakeMs: 1_000 } })
  const silent = await openSocket(t, node)
  const midRequest = await openSocket(t, node)
  midRequest.write('GET / HTTP/1.1\r\nHost:')
  const challenged = await connectStranger(t, node)
  await Promise.all([closed(silent), closed(midRequest), closed(challenged)])
  t.equal(node.transport.counters.unauthenticatedClosed, 3)
})

t.test('a flood of strangers evicts the oldest of them, and peers still get in', async t => {
  const node = await startNode(t, { nodeId: 1, limits: { unauthenticatedMax: 4 } })
  const flood: Socket[] = []
  for (let count = 0; count < 20; count++) flood.push(await openSocket(t, node))
  await until(() => node.transport.counters.unauthenticatedClosed === 16)
  await assertServesPeers(t, node)
})

t.test('a node whose connection attempt gets no answer times out and tries again', async t => {
  const sockets = new Set<Socket>()
  const { createServer } = await import('node:net')
  const server = createServer(socket => void sockets.add(socket))
  await new Promise<void>(resolve => server.listen(0, HOST, resolve))
  t.teardown(() => {
    for (const socket of sockets) socket.destroy()
    server.close()
  })
  const address = server.address()
  const port = typeof address === 'object' && address !== null ? address.port : 0
  const node = await startNode(t, { nodeId: 1, limits: { handshakeMs: 30 } })
  node.transport.setPeers([{ nodeId: 2, raftAddress: `${HOST}:${port}` }])
  await until(() => sockets.size >= 3)
  t.same(node.events, [])
})

t.test('a wrong secret is refused on both sides, and logged only once despite retries', async t => {
  const one = await startNode(t, { nodeId: 1 })
  const two = await startNode(t, { nodeId: 2, secret: Buffer.from('another secret') })
  one.dialPeers(two)
  await until(() => one.transport.counters.handshakesRefused >= 4)
  await until(() => two.transport.counters.handshakesRefused >= 4)
  for (const node of [one, two]) {
    const warnings = node.lines.filter(line => line.level === 'warn')
    t.equal(warnings.length, 1)
    t.match(warnings[0]?.fields, { code: 'wrong-secret' })
    t.notMatch(JSON.stringify(node.lines), /the secret of this cluster|another secret/)
    t.same(node.accepted, [])
    t.same(node.events, [])
  }
})

t.test('a node of another cluster is refused, and both sides learn why', async t => {
  const one = await startNode(t, { nodeId: 1 })
  const two = await startNode(t, { nodeId: 2, identity: { clusterId: 200 } })
  one.dialPeers(two)
  await until(() => one.refused.length > 0 && two.refused.length > 0)
  t.match(one.refused[0], { by: 'them', peer: { nodeId: 2 }, refusal: { code: 'wrong-cluster' } })
  t.match(two.refused[0], { by: 'us', peer: { nodeId: 1 }, refusal: { code: 'wrong-cluster' } })
  t.match(
    two.refused[0]?.refusal.message,
    /node 1 belongs to cluster 100 and node 2 to cluster 200/,
  )
})

t.test('a different node at the expected address is refused', async t => {
  const [one, three] = [await startNode(t, { nodeId: 1 }), await startNode(t, { nodeId: 3 })]
  one.transport.setPeers([{ nodeId: 2, raftAddress: `${HOST}:${three.port()}` }])
  await until(() => one.refused.length > 0)
  t.match(one.refused[0], { by: 'them', refusal: { code: 'wrong-node' } })
  t.same(one.events, [])
})

t.test('a node detects a connection to itself', async t => {
  const one = await startNode(t, { nodeId: 1 })
  one.transport.setPeers([{ nodeId: 2, raftAddress: `${HOST}:${one.port()}` }])
  await until(() => one.refused.length > 0)
  t.equal(one.refused[0]?.refusal.code, 'self-connection')
})

for (const [title, frame] of [
  ['an invalid frame', Buffer.of(1, 2, 3)],
  ['an invalid message', Buffer.of(0x91, 0x91, 0x63)],
  ['an invalid announcement', 'hello'],
  ['another node’s announcement', '{"type":"identity","identity":{"nodeId":3}}'],
] as const)
  t.test(`a peer that sends ${title} is cut off and counted`, async t => {
    const node = await startNode(t, { nodeId: 1 })
    const socket = await dialRaw(t, node, 2)
    socket.send(frame)
    await closed(socket)
    t.equal(node.transport.counters.framesMalformed, 1)
    t.same(node.messages, [])
    await assertServesPeers(t, node)
  })

t.test('a peer that sends more than a frame may hold is cut off and counted', async t => {
  const node = await startNode(t, { nodeId: 1, limits: { frameBytesMax: 100_000 } })
  const socket = await dialRaw(t, node, 2)
  socket.send(Buffer.alloc(100_001))
  await closed(socket)
  t.equal(node.transport.counters.framesMalformed, 1)
  await assertServesPeers(t, node)
})

t.test('nothing after a malformed frame is read', async t => {
  const node = await startNode(t, { nodeId: 1 })
  const socket = await dialRaw(t, node, 2)
  socket.send(Buffer.of(1))
  for (let count = 0; count < 10; count++) socket.send(Buffer.of(0x91, 0x92, 0x09, 0x01))
  await closed(socket)
  t.same(node.messages, [])
  t.equal(node.transport.counters.framesMalformed, 1)
})

t.test('an HTTP client is told that this is the peer port', async t => {
  const node = await startNode(t, { nodeId: 1 })
  const response = await fetch(`http://${HOST}:${node.port()}/`)
  t.equal(response.status, 426)
  t.match(await response.text(), /peer port/)
})

t.test('closing ends all connections, including unfinished handshakes', async t => {
  const [one] = await startPair(t)
  const silent = await openSocket(t, one)
  const challenged = await connectStranger(t, one)
  const port = one.port()
  await Promise.all([one.transport.close(), closed(silent), closed(challenged)])
  const afterClose = connect(port, HOST)
  const refused = await new Promise(resolve => afterClose.once('error', resolve))
  t.match(refused, { code: 'ECONNREFUSED' })
})
