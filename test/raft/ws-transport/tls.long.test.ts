// Tests the peer link over mutual TLS: both sides need a certificate from the same authority.
// `one.dialPeers(two)` makes node one dial node two. A node's `events` are its peers' connects and disconnects.
import { createConnection } from 'node:net'
import { isPeerPortAnswering } from '../../../src/raft/index.js'
import { newAuthority } from '../../support/certificates.js'
import { t } from '../../support/tap.js'
import {
  commits,
  dialFailureAt,
  heartbeat,
  isConnected,
  startNode,
  startPair,
  until,
} from './link-support.js'

const issue = newAuthority('the authority of this cluster')
const issueElsewhere = newAuthority('another authority')

t.test('nodes with certificates from the same authority exchange messages', async t => {
  const one = await startNode(t, { nodeId: 1, tls: issue() })
  const two = await startNode(t, { nodeId: 2, tls: issue() })
  one.dialPeers(two)
  two.dialPeers(one)
  await until(() => isConnected(one, 2) && isConnected(two, 1))
  one.transport.send(2, [heartbeat(1, 2, 1)])
  one.transport.sendApplication(2, new Uint8Array(300_000))
  await until(() => two.frames.length === 1)
  t.same(commits(two), [1], 'the heartbeat arrived, with its commit index')
  await two.transport.close()
  await until(() => !isConnected(one, 2))
})

t.test('another authority’s certificate is refused, even with the right secret', async t => {
  const one = await startNode(t, { nodeId: 1, tls: issue() })
  const two = await startNode(t, { nodeId: 2, tls: { ...issueElsewhere(), ca: issue().ca } })
  const three = await startNode(t, { nodeId: 3, tls: issue() })
  two.dialPeers(one)
  one.dialPeers(two)
  await until(() => one.lines.some(line => line.message === 'peer failed the TLS handshake'))
  three.dialPeers(one)
  await until(() => isConnected(three, 1) && one.accepted.length > 0)
  t.same(one.events, [])
  t.same(two.events, [])
  t.same(new Set(one.accepted.map(peer => peer.nodeId)), new Set([3]))
})

t.test('a node with TLS is found running by one who has no certificate', async t => {
  const one = await startNode(t, { nodeId: 1, tls: issue() })
  t.ok(await isPeerPortAnswering({ host: '127.0.0.1', port: one.port() }, 60_000))
})

t.test('a node without TLS cannot connect to one with TLS', async t => {
  const one = await startNode(t, { nodeId: 1, tls: issue() })
  const plain = await startNode(t, { nodeId: 2 })
  const three = await startNode(t, { nodeId: 3, tls: issue() })
  plain.dialPeers(one)
  one.dialPeers(plain)
  three.dialPeers(one)
  await until(() => isConnected(three, 1))
  t.same(plain.events, [])
  t.same(plain.accepted, [])
})

t.test('a TLS connection that sends nothing is closed after the handshake timeout', async t => {
  const { connect } = await import('node:tls')
  const one = await startNode(t, { nodeId: 1, tls: issue(), limits: { handshakeMs: 1_000 } })
  const { cert, key, ca } = issue()
  const socket = connect({ host: '127.0.0.1', port: one.port(), cert, key, ca })
  socket.on('error', () => {})
  await new Promise(resolve => socket.once('close', resolve))
  t.equal(
    one.transport.counters.unauthenticatedClosed,
    1,
    'counted as an unauthenticated connection',
  )
})

t.test('without certificates, nodes that share the secret connect', async t => {
  const [one, two] = await startPair(t)
  t.ok(isConnected(one, 2) && isConnected(two, 1))
})

t.test('trying the port without sending anything logs no warning', async t => {
  const one = await startNode(t, { nodeId: 1, tls: issue() })
  const socket = createConnection(one.port(), '127.0.0.1', () => socket.destroy())
  await until(() => one.transport.counters.unauthenticatedClosed === 1)
  t.same(
    one.lines.filter(({ level }) => level === 'warn'),
    [],
  )
})

t.test('a peer that cannot be reached is warned of, unless it is still awaited', async t => {
  const one = await startNode(t, { nodeId: 1, tls: issue(), limits: { unreachableMs: 0 } })
  // The dial fails at once, so the first peer has failed before the second.
  const raftAddress = 'no address'
  one.transport.setPeers([
    { nodeId: 2, raftAddress, isAwaited: true },
    { nodeId: 3, raftAddress },
  ])
  const warned = () => one.lines.filter(({ message }) => message === 'peer cannot be reached')
  await until(() => warned().length > 0)
  t.same(
    warned().map(({ fields }) => (fields as { peer: number }).peer),
    [3],
  )
})

t.test('a failed dial says what is wrong with TLS', async t => {
  const one = await startNode(t, { nodeId: 1, tls: issue() })
  const foreign = await startNode(t, { nodeId: 2, tls: issueElsewhere() })
  const distrustful = await startNode(t, {
    nodeId: 2,
    tls: { ...issue(), ca: issueElsewhere().ca },
  })
  const plain = await startNode(t, { nodeId: 3 })
  t.match(await dialFailureAt(one, foreign.port()), { code: /^tls$/, reason: /CERT|VERIFY/ })
  t.match(await dialFailureAt(one, distrustful.port()), { reason: /TLS/ })
  const mismatch = { code: /^tls$/, reason: /both nodes or neither have TLS certificates/ }
  t.match(await dialFailureAt(one, plain.port()), mismatch)
  t.match(await dialFailureAt(plain, foreign.port()), mismatch)
})
