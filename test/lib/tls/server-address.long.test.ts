// TLS to an IPv6 address, on a Node that takes every such address for a name.
import { X509Certificate } from 'node:crypto'
import { once } from 'node:events'
import { createServer } from 'node:https'
import type { AddressInfo } from 'node:net'
import { networkInterfaces } from 'node:os'
import tls from 'node:tls'
import type { Test } from 'tap'
import type { KeysSource } from '../../../src/auth/index.js'
import { Client } from '../../../src/client/index.js'
import {
  addressCheckFor,
  checkAddressesByDefault,
  issueCertificate,
  type KeyedCertificate,
  makeAuthority,
  peerCertificateFault,
} from '../../../src/lib/index.js'
import { fetchKeys } from '../../../src/node/fetch-keys.js'
import { dialPeer } from '../../../src/raft/ws-transport/dial.js'
import type { LinkContext } from '../../../src/raft/ws-transport/link-context.js'
import { t } from '../../support/tap.js'

const authority = await makeAuthority()
const ca = authority.cert
const hasLoopback = Object.values(networkInterfaces()).some(list =>
  list?.some(({ address }) => address === '::1'),
)
const skip = !hasLoopback && 'this machine has no ::1'

function issueFor(host: string): Promise<KeyedCertificate> {
  const dates = { notBefore: new Date(0), notAfter: new Date(Date.now() + 3_600_000) }
  return issueCertificate(authority, { commonName: 'a server', hosts: [host], ...dates })
}

function plantBug(t: Test): void {
  const builtIn = tls.checkServerIdentity
  tls.checkServerIdentity = (host, cert) => builtIn(host.includes(':') ? '' : host, cert)
  t.teardown(() => {
    tls.checkServerIdentity = builtIn
  })
}

/** @returns the host and port of a server on ::1 */
async function serveAs(t: Test, host: string): Promise<string> {
  const server = createServer(await issueFor(host), (_, response) =>
    response.writeHead(200, { connection: 'close', 'content-type': 'application/json' }).end('[]'),
  )
  await once(server.listen(0, '::1'), 'listening')
  t.teardown(() => server.close())
  return `[::1]:${(server.address() as AddressInfo).port}`
}

t.test('an address matches however it is written, and nothing else does', async t => {
  const pems = await issueFor('fd77::7')
  const cert = new X509Certificate(pems.cert).toLegacyObject()
  const matches = (host: string): boolean =>
    addressCheckFor(host).checkServerIdentity?.(host, cert) === undefined
  const same = ['fd77::7', 'FD77:0:0:0:0:0:0:7', 'fd77::7%eth0']
  t.same([...same, 'fd77::8', 'no:address'].filter(matches), same)
  t.equal(await peerCertificateFault({ ...pems, ca }, '[fd77::7]:5001'), null)
})

t.test('the client compares the address itself', { skip }, async t => {
  plantBug(t)
  const ask = (address: string): Promise<unknown> =>
    new Client({ servers: [`https://${address}`], ca }).call({
      method: 'GET',
      path: '/api/v1/networks',
    })
  t.same(await ask(await serveAs(t, '::1')), [])
  await t.rejects(ask(await serveAs(t, '::2')), /certificate is for 0:0:0:0:0:0:0:2, not for ::1/)
})

t.test('a node compares the address of a peer itself', { skip }, async t => {
  plantBug(t)
  // The server is no peer, so the dial ends before it needs more than this.
  const context = {
    tls: { ...(await issueFor('::1')), ca },
    keys: {},
    limits: {},
    clock: { after: () => () => {} },
  } as unknown as LinkContext
  const failureAt = (raftAddress: string): Promise<string> =>
    new Promise(onFailed => {
      const target = { nodeId: 2, raftAddress, channel: 'messages', frameBytesMax: 1024 } as const
      dialPeer(context, target, { onOpen: () => {}, onFailed })
    })
  t.match(await failureAt(await serveAs(t, '::1')), /Unexpected server response: 200/)
  t.match(await failureAt(await serveAs(t, '::2')), /not for ::1/)
})

t.test("the daemon's other clients get the comparison by default", { skip }, async t => {
  plantBug(t)
  const ask = (address: string): Promise<unknown> =>
    fetchKeys({ keysUrl: `https://${address}`, ca } as KeysSource)
  const address = await serveAs(t, '::1')
  await t.rejects(ask(address), { code: 'ERR_TLS_CERT_ALTNAME_INVALID' }, 'the bug is there')
  await checkAddressesByDefault()
  t.same(await ask(address), [])
  await t.rejects(ask(await serveAs(t, '::2')), /not for ::1/)
  const named = new X509Certificate((await issueFor('a.example.com')).cert).toLegacyObject()
  t.notOk(tls.checkServerIdentity('a.example.com', named))
  t.ok(tls.checkServerIdentity('b.example.com', named))
})
