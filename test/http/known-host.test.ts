// Where no token is needed, a web page must not reach the server under a name of its own.
import { request } from 'node:http'
import t from 'tap'
import type { Harness } from './harness.js'
import { startOffice } from './office.js'

type Answer = { readonly status: number; readonly text: string }

/** fetch sets the header itself. */
function ask(h: Harness, host: string, path = '/api/v1/networks', headers = {}): Promise<Answer> {
  return new Promise((resolve, reject) => {
    const sent = request({ port: h.port, path, headers: { host, ...headers } }, answer => {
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

t.test('an open server answers to its own names only', async t => {
  const office = await startOffice(t, {
    hosts: ['ipam.internal.example.com'],
    publicUrl: 'https://tools.example.com/ipam',
  })
  const { h } = office
  for (const host of [
    ...['127.0.0.1:8080', '[::1]:8080', '192.0.2.7', 'localhost:8080', 'ipam', 'a.localhost'],
    ...['IPAM.internal.example.com:80', 'ipam.internal.example.com.', 'tools.example.com'],
  ])
    t.equal((await ask(h, host)).status, 200, host)
  for (const host of ['evil.example.net:8080', 'example.com', '127.0.0.1.example.net']) {
    const { status, text } = await ask(h, host)
    t.equal(status, 403, host)
    t.match(JSON.parse(text), { reason: 'unknown-host', error: /add it to http\.hosts/ })
  }
  const foreign = 'ipam.other.example.com'
  t.equal((await ask(h, foreign, '/readyz')).status, 200, 'probes come by any name')
  const authorization = `Bearer ${await office.token('reader')}`
  t.equal((await ask(h, foreign, undefined, { authorization })).status, 200, 'and so do tokens')
})

t.test('where a token is needed, the name says nothing', async t => {
  const { h } = await startOffice(t, { auth: 'required' })
  t.equal((await ask(h, 'evil.example.net')).status, 401)
})
