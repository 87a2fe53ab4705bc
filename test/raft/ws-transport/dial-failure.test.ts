// Tests the reasons that a transport gives for a peer to which it cannot connect.
import dns from 'node:dns'
import { once } from 'node:events'
import { type AddressInfo, createServer, type LookupFunction } from 'node:net'
import type { Test } from 'tap'
import { causeOfError } from '../../../src/raft/ws-transport/dial-failure.js'
import { t } from '../../support/tap.js'
import {
  dialFailureAt,
  freePort,
  HOST,
  isConnected,
  type NodeSetup,
  startNode,
  until,
} from './link-support.js'

async function portAnswering(t: Test, text: string): Promise<number> {
  const server = createServer(socket =>
    socket.on('error', () => {}).once('data', () => socket.write(text)),
  )
  t.teardown(() => void server.close())
  await once(server.listen(0, HOST), 'listening')
  return (server.address() as AddressInfo).port
}

t.test('each wrong peer has its own reason, which a connection clears', async t => {
  const one = await startNode(t, { nodeId: 1 })
  const portOf = async (setup: Partial<NodeSetup>) =>
    (await startNode(t, { nodeId: 2, ...setup })).port()
  const unused = await freePort()
  for (const [code, port] of [
    ['not-raft', await portAnswering(t, 'HTTP/1.1 404 Not Found\r\n\r\n')],
    ['not-raft', await portAnswering(t, 'SSH-2.0-OpenSSH\r\n')],
    ['wrong-secret', await portOf({ secret: Buffer.from('another secret') })],
    ['wrong-node', await portOf({ nodeId: 3 })],
    ['wrong-node', await portOf({ nodeId: 1 })],
    ['wrong-cluster', await portOf({ identity: { clusterId: 7 } })],
    ['refused', unused],
  ] as const)
    t.has(await dialFailureAt(one, port), { code, address: `${HOST}:${port}` }, code)
  await portOf({ port: unused })
  await until(() => isConnected(one, 2))
  t.equal(one.transport.linkHealth[0]?.failure, undefined)
})

t.test('a silent port is a timeout', async t => {
  const one = await startNode(t, { nodeId: 1, limits: { handshakeMs: 30 } })
  t.has(await dialFailureAt(one, await portAnswering(t, '')), { code: 'timeout' })
})

t.test('a lookup that hangs is named as the cause, unlike one that has answered', async t => {
  const builtIn = dns.lookup
  t.teardown(() => Object.assign(dns, { lookup: builtIn }))
  const lookup: LookupFunction = (hostname, options, done) => {
    if (hostname !== 'silent.test') builtIn(HOST, options, done)
  }
  Object.assign(dns, { lookup })
  const { transport } = await startNode(t, { nodeId: 1, limits: { handshakeMs: 30 } })
  const port = await portAnswering(t, '')
  transport.setPeers([
    { nodeId: 2, raftAddress: `silent.test:${port}` },
    { nodeId: 3, raftAddress: `known.test:${port}` },
  ])
  await until(() => transport.linkHealth.every(({ failure }) => failure !== undefined))
  t.match(transport.linkHealth, [
    { failure: { code: 'unknown-name', reason: /lookup of the host name times out/ } },
    { failure: { code: 'timeout' } },
  ])
})

t.test('errors that loopback cannot produce are recognised by their codes', async t => {
  const codes = ['ENOTFOUND', 'EAI_AGAIN', 'EHOSTUNREACH', 'EMFILE'].map(
    code => causeOfError(Object.assign(new Error(), { code })).code,
  )
  t.same(codes, ['unknown-name', 'unknown-name', 'no-route', 'other'])
})
