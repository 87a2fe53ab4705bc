// Tests the encryption of links between nodes that have no certificates, and the rules for plaintext peers.
import { once } from 'node:events'
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net'
import { connect as connectTls, createServer as createTlsServer } from 'node:tls'
import type { Test } from 'tap'
import { peerRefusal } from '../../../src/raft/ws-transport/peer-policy.js'
import { deriveLinkKey } from '../../../src/raft/ws-transport/proof.js'
import { dialerTlsOptions } from '../../../src/raft/ws-transport/secret-tls.js'
import { newAuthority } from '../../support/certificates.js'
import { t } from '../../support/tap.js'
import { dialFailureAt, HOST, isConnected, SECRET, startNode, until } from './link-support.js'
import { dialRaw, listenRaw } from './raw-peer.js'

const TLS_HANDSHAKE_RECORD = 22
const PLAINTEXT = { isPlaintext: true }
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

t.test('a link opens with a round trip of 300 ms', async t => {
  const one = await startNode(t, { nodeId: 1 })
  const two = await startNode(t, { nodeId: 2 })
  const relay = await startRelay(t, two.port(), { roundTripMs: 300 })
  one.transport.setPeers([{ nodeId: 2, raftAddress: `${HOST}:${relay.port}` }])
  await until(() => isConnected(one, 2))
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

t.test('an outdated plaintext peer is told why it is refused, and can be identified', async t => {
  const one = await startNode(t, { nodeId: 1, judge: () => TOO_OLD })
  const port = await listenRaw(t, 2, () => {}, PLAINTEXT)
  const reason = 'node 2 is refused as a plaintext peer: start it with a newer program'
  t.match(await dialFailureAt(one, port), { code: 'program-too-old', reason })
  await t.rejects(dialRaw(t, one, 2, PLAINTEXT), { message: reason })
  const address = { nodeId: 2, raftAddress: `${HOST}:${port}` }
  t.match(await one.transport.identify(address), { nodeId: 2 })
})

t.test('a plaintext node of another cluster is still told so, in both directions', async t => {
  const one = await startNode(t, { nodeId: 1, judge: () => TOO_OLD })
  await t.rejects(dialRaw(t, one, 2, { ...PLAINTEXT, clusterId: 7 }), /node 2 belongs to cluster 7/)
  const port = await listenRaw(t, 2, () => {}, { ...PLAINTEXT, clusterId: 7 })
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
  await t.rejects(dialRaw(t, one, 2, PLAINTEXT))
  t.match(one.transport.linkHealth[0]?.failure, { reason: /refused as a plaintext peer/ })
})

t.test('a peer that the policy accepts still gets no plaintext link', async t => {
  const one = await startNode(t, { nodeId: 1 })
  await t.rejects(dialRaw(t, one, 2, PLAINTEXT), /refused as a plaintext peer/)
  const port = await listenRaw(t, 2, () => {}, PLAINTEXT)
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
