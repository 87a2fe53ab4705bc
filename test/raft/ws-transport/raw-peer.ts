// Peers on a bare WebSocket that complete the handshake, so that a test can then make them misbehave.
import { createServer } from 'node:http'
import { createServer as createHttpsServer } from 'node:https'
import type { Test } from 'tap'
import { WebSocket, WebSocketServer } from 'ws'
import {
  AcceptorHandshake,
  DialerHandshake,
  type Handshake,
} from '../../../src/raft/ws-transport/handshake.js'
import type { NodeIdentity } from '../../../src/raft/ws-transport/identity.js'
import type { PeerPolicy } from '../../../src/raft/ws-transport/peer-policy.js'
import { deriveLinkKey } from '../../../src/raft/ws-transport/proof.js'
import { acceptorTlsOptions, dialerTlsOptions } from '../../../src/raft/ws-transport/secret-tls.js'
import { HOST, identityOf, SECRET, type TestNode } from './link-support.js'

/** `isPlaintext` makes the peer behave like a release that cannot encrypt. */
type RawOptions = Partial<NodeIdentity> & { readonly isPlaintext?: boolean }

const KEY = deriveLinkKey(SECRET)

/** What a handshake needs: the shared key, and a policy that accepts every peer (`checkPeer` finds no objection). */
function contextOf(nodeId: number, identity: Partial<NodeIdentity>) {
  const policy: PeerPolicy = {
    self: () => identityOf(nodeId, identity),
    checkPeer: () => null,
    onAccepted: () => {},
    onRefused: () => {},
    onLinkLost: () => {},
  }
  return { key: KEY, policy }
}

function runHandshake(socket: WebSocket, handshake: Handshake): Promise<void> {
  return new Promise((resolve, reject) => {
    socket.on('error', reject)
    socket.on('message', (data: Buffer) => {
      const step = handshake.receive(data.toString())
      if (step.send !== null) socket.send(step.send)
      if (step.type === 'refused') reject(new Error(step.refusal.message))
      if (step.type !== 'done') return
      socket.removeAllListeners('message')
      resolve()
    })
  })
}

/** Dials `node` as node `nodeId` and returns the authenticated socket. */
export async function dialRaw(
  t: Test,
  node: TestNode,
  nodeId: number,
  { isPlaintext = false, ...identity }: RawOptions = {},
): Promise<WebSocket> {
  const url = `${isPlaintext ? 'ws' : 'wss'}://${HOST}:${node.port()}/`
  const tlsOptions: object = isPlaintext ? {} : dialerTlsOptions(KEY)
  const socket = new WebSocket(url, { ...tlsOptions, perMessageDeflate: false })
  t.teardown(() => socket.terminate())
  const target = { expected: node.nodeId, channel: 'messages' }
  await runHandshake(socket, new DialerHandshake(contextOf(nodeId, identity), target))
  return socket
}

/** Listens as node `nodeId` and passes each authenticated socket to `onPeer`. @returns the port */
export async function listenRaw(
  t: Test,
  nodeId: number,
  onPeer: (socket: WebSocket) => void,
  { isPlaintext = false, ...identity }: RawOptions = {},
): Promise<number> {
  const http = isPlaintext
    ? createServer().on('clientError', (_, socket) => socket.destroy())
    : createHttpsServer(acceptorTlsOptions({ accepted: [KEY] }, () => {}))
  const server = new WebSocketServer({ server: http.listen(0, HOST), perMessageDeflate: false })
  t.teardown(() => {
    for (const client of server.clients) client.terminate()
    http.close()
  })
  server.on('connection', socket => {
    const handshake = new AcceptorHandshake(contextOf(nodeId, identity))
    socket.send(handshake.challenge)
    runHandshake(socket, handshake).then(
      () => onPeer(socket),
      () => socket.terminate(),
    )
  })
  await new Promise(resolve => server.once('listening', resolve))
  const address = server.address()
  return typeof address === 'object' && address !== null ? address.port : 0
}
