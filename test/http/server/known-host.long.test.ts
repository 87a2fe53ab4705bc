// Protection against DNS rebinding: where no token is needed, the server rejects an unknown Host header.
import { request } from 'node:http'
import { openGateway } from '../../support/store-gateway.js'
import { t } from '../../support/tap.js'
import { Harness } from '../harness.js'
import { startOffice } from '../subnet/office.js'

type Answer = { readonly status: number; readonly text: string }

/** Uses node:http, because fetch does not let the caller set the Host header. */
function getWithHost(
  harness: Harness,
  host: string,
  path = '/api/v1/networks',
  headers = {},
): Promise<Answer> {
  return new Promise((resolve, reject) => {
    const sent = request({ port: harness.port, path, headers: { host, ...headers } }, answer => {
      let text = ''
      answer.on('data', piece => {
        text += piece
      })
      answer.on('end', () => resolve({ status: answer.statusCode ?? 0, text }))
    })
    sent.on('error', reject)
    sent.end()
  })
}

t.test('a server that needs no token accepts only its own host names', async t => {
  const office = await startOffice(t, {
    allowedHostNames: ['ipam.internal.example.com'],
    publicUrl: 'https://tools.example.com/ipam',
  })
  const { harness } = office
  for (const host of [
    ...['127.0.0.1:8080', '[::1]:8080', '192.0.2.7', 'localhost:8080', 'ipam', 'a.localhost'],
    ...['IPAM.internal.example.com:80', 'ipam.internal.example.com.', 'tools.example.com'],
  ])
    t.equal((await getWithHost(harness, host)).status, 200, host)
  for (const host of ['evil.example.net:8080', 'example.com', '127.0.0.1.example.net']) {
    const { status, text } = await getWithHost(harness, host)
    t.equal(status, 403, host)
    t.match(JSON.parse(text), { reason: 'unknown-host', error: /add it to http\.hosts/ })
  }
  const foreign = 'ipam.other.example.com'
  t.equal(
    (await getWithHost(harness, foreign, '/readyz')).status,
    200,
    'health probes may use any host name',
  )
  const authorization = `Bearer ${await office.token('reader')}`
  t.equal(
    (await getWithHost(harness, foreign, undefined, { authorization })).status,
    200,
    'requests with a token may use any host name',
  )
})

t.test('where a token is required, the host name is not checked', async t => {
  const { harness } = await startOffice(t, { auth: 'required' })
  t.equal((await getWithHost(harness, 'evil.example.net')).status, 401)
})

t.test('a cluster that release 1.0.0 founded checks the host name too', async t => {
  const gateway = await openGateway(t, 1)
  gateway.raiseVersion()
  const { harness } = await startOffice(t, {}, new Harness(gateway))
  t.match(await getWithHost(harness, 'ipam.example.com'), { status: 403, text: /unknown-host/ })
})
