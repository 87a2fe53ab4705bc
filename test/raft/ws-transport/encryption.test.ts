// Tests the encryption of links between nodes that have no certificates, and the rules for plaintext peers.
import { once } from 'node:events'
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net'
import { connect as connectTls, createServer as createTlsServer } from 'node:tls'
import type { Test } from 'tap'
import type { WebSocket } from 'ws'
import { type PeerRefusal, peerRefusal } from '../../../src/raft/ws-transport/peer-policy.js'
import { ENCRYPTED_LINKS_VERSION } from '../../../src/raft/ws-transport/plaintext-links.js'
import { deriveLinkKey } from '../../../src/raft/ws-transport/proof.js'
import { dialerTlsOptions } from '../../../src/raft/ws-transport/secret-tls.js'
import { newAuthority } from '../../support/certificates.js'
import { t } from '../../support/tap.js'
import { dialFailureAt, HOST, isConnected, SECRET, startNode, until } from './link-support.js'
import { dialRaw, listenRaw } from './raw-peer.js'

const TLS_HANDSHAKE_RECORD = 22
const TOO_OLD = peerRefusal('program-too-old', 'start it with a newer program')

async function portOf(t: Test, server: Server): Promise<number> {
  await once(server.listen(0, HOST), 'listening')
  t.teardown(() => void server.close())
  return (server.address() as AddressInfo).port
}

type Relay = { readonly port: number; readonly seen: () => string }
type RelayOptions = { readonly blocksTls?: boolean; readonly roundTripMs?: number }

/** Passes connections on to a port, and records the bytes of both directions. */
async function startRelay(t: Test, to: number, options: RelayOptions = {}): Promise<Relay> {
  const delayMs = (options.roundTripMs ?? 0) / 2
  let seen = ''
  const pass = (from: Socket, into: Socket): void => {
    from.on('error', () => {}).on('close', () => setTimeout(() => into.destroy(), delayMs))
    from.on('data', (chunk: Buffer) => {
      if (options.blocksTls && chunk[0] === TLS_HANDSHAKE_RECORD) return void from.destroy()
      seen += chunk.toString('latin1')
      setTimeout(() => into.write(chunk), delayMs)
    })
  }
  const server = createServer(outer => {
    const inner = connect(to, HOST)
    pass(outer, inner)
    pass(inner, outer)
  })
  return { port: await portOf(t, server), seen: () => seen }
}

t.test('links, streams and identity questions reveal neither data nor names', async t => {
  const one = await startNode(t, { nodeId: 1 })
  const two = await startNode(t, { nodeId: 2 })
  const relay = await startRelay(t, two.port())
  const address = { nodeId: 2, raftAddress: `localhost:${relay.port}` }
  const streamed: string[] = []
  two.transport.onStream = (_, __, socket) => socket.on('message', data => streamed.push(`${data}`))
  one.transport.setPeers([address])
  await until(() => isConnected(one, 2))
  one.transport.sendApplication(2, Buffer.from('forwarded write'))
  const stream = await one.transport.openStream(2, 'snapshot')
  stream.on('error', () => {}).send('snapshot part')
  t.match(await one.transport.identify(address), { nodeId: 2 })
  await until(() => two.frames.length > 0 && streamed.length > 0)
  t.ok(relay.seen().length > 1_000)
  t.notMatch(relay.seen(), /forwarded write|snapshot part|data-of-node|localhost|HTTP/)
})

t.test('the session key comes from an ephemeral key exchange as well', async t => {
  const node = await startNode(t, { nodeId: 1 })
  const relay = await startRelay(t, node.port())
  const socket = connectTls(relay.port, HOST, dialerTlsOptions(deriveLinkKey(SECRET)))
  t.teardown(() => socket.destroy())
  await once(socket, 'secureConnect')
  t.equal(socket.getProtocol(), 'TLSv1.3')
  // The extension psk_key_exchange_modes (45) offers one mode, which is psk_dhe_ke (1).
  t.ok(relay.seen().includes('\x00\x2d\x00\x02\x01\x01'))
})

t.test('a link opens with a round trip of 300 ms, also to a peer that cannot encrypt', async t => {
  const one = await startNode(t, { nodeId: 1 })
  const ports = [(await startNode(t, { nodeId: 2 })).port(), await listenRaw(t, 3, () => {})]
  const peers = ports.map(async (port, index) => {
    const relay = await startRelay(t, port, { roundTripMs: 300 })
    return { nodeId: index + 2, raftAddress: `${HOST}:${relay.port}` }
  })
  one.transport.setPeers(await Promise.all(peers))
  await until(() => isConnected(one, 2) && isConnected(one, 3))
  t.equal(one.transport.counters.linksBroken, 0)
})

t.test('two nodes that can encrypt do not fall back to plaintext if TLS is blocked', async t => {
  const one = await startNode(t, { nodeId: 1 })
  const two = await startNode(t, { nodeId: 2 })
  const relay = await startRelay(t, two.port(), { blocksTls: true })
  t.match(await dialFailureAt(one, relay.port), { code: 'tls-blocked', reason: /firewall/ })
  t.equal(await one.transport.identify({ nodeId: 2, raftAddress: `${HOST}:${relay.port}` }), null)
  t.notMatch(relay.seen(), /data-of-node/)
  t.same([one.accepted, two.accepted], [[], []])
})

t.test('a certificate does not stand in for the secret', async t => {
  const one = await startNode(t, { nodeId: 1 })
  let received = 0
  const server = createTlsServer(newAuthority('another CA')(), socket =>
    socket.on('error', () => {}).on('data', () => (received += 1)),
  )
  const failure = await dialFailureAt(one, await portOf(t, server))
  t.match(failure, { code: 'tls', reason: /both nodes or neither have TLS certificates/ })
  t.equal(received, 0)
})

t.test('plaintext links end when the upgrade is final, and the status says why', async t => {
  let refusal: PeerRefusal | null = null
  const one = await startNode(t, { nodeId: 1, judge: () => refusal })
  const sockets: WebSocket[] = []
  const port = await listenRaw(t, 2, socket => sockets.push(socket))
  const address = { nodeId: 2, raftAddress: `${HOST}:${port}` }
  one.transport.setPeers([address])
  await until(() => isConnected(one, 2))
  const stream = await one.transport.openStream(2, 'snapshot')
  sockets.push(stream, await dialRaw(t, one, 2))
  await until(() => sockets.length === 4)

  refusal = TOO_OLD
  one.transport.announce()
  await until(() => sockets.every(socket => socket.readyState === socket.CLOSED))
  await until(() => one.transport.linkHealth[0]?.failure !== undefined)
  const reason = 'node 2 is refused as a plaintext peer: start it with a newer program'
  t.match(one.transport.linkHealth[0]?.failure, { code: 'program-too-old', reason })
  await t.rejects(dialRaw(t, one, 2), { message: reason })
  t.match(await one.transport.identify(address), { nodeId: 2 }, 'it can still be identified')
})

t.test('a plaintext node of another cluster is still told so, in both directions', async t => {
  const one = await startNode(t, { nodeId: 1, judge: () => TOO_OLD })
  await t.rejects(dialRaw(t, one, 2, { clusterId: 7 }), /node 2 belongs to cluster 7/)
  const port = await listenRaw(t, 2, () => {}, { clusterId: 7 })
  t.match(await dialFailureAt(one, port), { code: 'wrong-cluster' })
  t.match(one.refused, [
    { by: 'us', refusal: { code: 'wrong-cluster' } },
    { by: 'them', refusal: { code: 'wrong-cluster' } },
  ])
})

t.test('the status keeps the refusal of a plaintext peer that has exited since', async t => {
  const one = await startNode(t, { nodeId: 1, judge: () => TOO_OLD })
  const stopped = await startNode(t, { nodeId: 2 })
  const port = stopped.port()
  await stopped.transport.close()
  t.match(await dialFailureAt(one, port), { code: 'refused' })
  await t.rejects(dialRaw(t, one, 2))
  t.match(one.transport.linkHealth[0]?.failure, { reason: /refused as a plaintext peer/ })
})

t.test('a program that should be able to encrypt gets no plaintext link', async t => {
  const one = await startNode(t, { nodeId: 1 })
  const identity = { commandVersion: ENCRYPTED_LINKS_VERSION }
  await t.rejects(dialRaw(t, one, 2, identity), /refused as a plaintext peer/)
  const port = await listenRaw(t, 2, () => {}, identity)
  t.match(await dialFailureAt(one, port), { code: 'plaintext' })
  t.same(one.accepted, [])
})

t.test('a TLS handshake that stalls or is garbage ends, and peers still get in', async t => {
  const one = await startNode(t, { nodeId: 1, limits: { handshakeMs: 500 } })
  const starts = ['\x16', '\x16\x03\x01\x02\x00\x01', '\x16\x03\x01\x00\x04junk', '\x16garbage']
  const sockets = starts.map(start => {
    const socket = connect(one.port(), HOST)
    socket.write(start, 'latin1')
    return socket
  })
  const silent = connectTls(one.port(), HOST, dialerTlsOptions(deriveLinkKey(SECRET)))
  const closed = (socket: Socket): Promise<unknown> =>
    new Promise(resolve => socket.on('error', resolve).on('close', resolve).resume())
  await Promise.all([...sockets, silent].map(closed))
  t.equal(one.transport.counters.unauthenticatedClosed, starts.length + 1)
  const two = await startNode(t, { nodeId: 2 })
  two.dialPeers(one)
  await until(() => isConnected(two, 1))
})

t.test('connections that have ended, with either secret, do not use up the limits', async t => {
  const one = await startNode(t, { nodeId: 1, limits: { acceptedMax: 6, unauthenticatedMax: 6 } })
  const two = await startNode(t, { nodeId: 2 })
  const stranger = await startNode(t, { nodeId: 3, secret: Buffer.from('another secret') })
  const address = { nodeId: 1, raftAddress: `${HOST}:${one.port()}` }
  for (let count = 0; count < 10; count++) {
    t.equal(await stranger.transport.identify(address), null)
    t.match(await two.transport.identify(address), { nodeId: 1 })
  }
  t.has(one.transport.counters, { handshakesRefused: 10, unauthenticatedClosed: 0 })
})
