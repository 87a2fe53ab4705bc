// `ipam cluster join` sends its invitation only to a node that the CA of the token has signed.
import { once } from 'node:events'
import { createServer as createHttpServer } from 'node:http'
import { createServer } from 'node:https'
import type { AddressInfo, Server } from 'node:net'
import type { Test } from 'tap'
import { type Newcomer, preview } from '../../../src/cli/local/join-exchange.js'
import {
  fingerprintOf,
  issueCertificate,
  JOIN_SERVER_NAME,
  makeAuthority,
} from '../../../src/lib/index.js'
import { t } from '../../support/tap.js'

const [ours, theirs] = [await makeAuthority(), await makeAuthority()]

function certificateFrom(authority: typeof ours) {
  const dates = { notBefore: new Date(0), notAfter: new Date(Date.now() + 3_600_000) }
  return issueCertificate(authority, { commonName: 'node', hosts: [JOIN_SERVER_NAME], ...dates })
}

async function listen(t: Test, server: Server): Promise<string> {
  await once(server.listen(0, '127.0.0.1'), 'listening')
  t.teardown(() => void server.close())
  return `127.0.0.1:${(server.address() as AddressInfo).port}`
}

async function member(t: Test, status: number, answer: object): Promise<string> {
  const server = createServer(await certificateFrom(ours), (_request, response) =>
    response.writeHead(status).end(JSON.stringify(answer)),
  )
  return listen(t, server)
}

function newcomer(...addresses: string[]): Newcomer {
  return {
    token: { addresses, caFingerprint: fingerprintOf(ours.cert), secret: Buffer.alloc(32, 7) },
    nonce: 'a nonce that is long enough',
    raftAddress: '127.0.0.1:2',
    apiAddress: '127.0.0.1:1',
    commandVersion: 1,
    timeoutMs: 0,
    signal: new AbortController().signal,
    onProgress: () => {},
  }
}

t.test('a stranger at the address gets no request', async t => {
  const foreign = await certificateFrom(theirs)
  const [leaf] = foreign.cert.split(/(?<=-----END CERTIFICATE-----)/)
  const strangers = {
    'another cluster': createServer(foreign),
    "one that shows the cluster's public CA": createServer({
      key: foreign.key,
      cert: `${leaf}\n${ours.cert}`,
    }),
    'a node without TLS': createHttpServer(),
  }
  for (const [who, server] of Object.entries(strangers)) {
    let requestCount = 0
    server.on('request', (_request, response) => response.end(String(++requestCount)))
    const message =
      /another cluster or program answers.*was not sent: check where that address leads/
    await t.rejects(preview(newcomer(await listen(t, server))), { exitCode: 1, message }, who)
    t.equal(requestCount, 0, who)
  }
})

t.test('the next address is tried after a stranger, or a member without a leader', async t => {
  const addresses = [
    await listen(t, createServer(await certificateFrom(theirs))),
    await member(t, 503, { error: 'no leader' }),
    await member(t, 200, { node_id: 7 }),
  ]
  t.match(await preview(newcomer(...addresses)), { node_id: 7 })
})

t.test('a cluster that stays without a leader is told, with the cure', async t => {
  await t.rejects(preview(newcomer(await member(t, 503, { error: 'no leader' }))), {
    exitCode: 3,
    message: /did not decide in time.*no leader.*nothing was changed.*ipam cluster status/,
  })
})
