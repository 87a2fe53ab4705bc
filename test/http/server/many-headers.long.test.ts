// Headers that node:http would drop silently: those beyond the hundredth, and duplicates.
import { request } from 'node:http'
import type { Test } from 'tap'
import type { HttpOptions } from '../../../src/http/index.js'
import { t } from '../../support/tap.js'
import { startHarness } from '../harness.js'

type HeaderList = readonly (readonly [name: string, value: string])[]

async function start(t: Test, options: Partial<HttpOptions> = {}) {
  const harness = await startHarness(t, options, '10.0.0.0/24')
  const send = (method: string, path: string, headers: HeaderList) =>
    new Promise<{ status: number; text: string }>((resolve, reject) => {
      // node:http rather than fetch, so that duplicate headers are sent separately and in order.
      const sent = request(`${harness.url}${path}`, { method, agent: false }, response => {
        let text = ''
        response.on('data', piece => {
          text += piece
        })
        response.on('end', () => resolve({ status: response.statusCode ?? 0, text }))
      })
      for (const [name] of headers)
        sent.setHeader(
          name,
          headers.filter(([other]) => other === name).map(([, value]) => value),
        )
      sent.on('error', reject)
      sent.end()
    })
  return { harness, send }
}

/** Filler headers followed by `last`, making `count` in total with the client's own Host and Connection. */
const padded = (count: number, last: readonly [string, string]): HeaderList => [
  ...Array.from({ length: count - 3 }, (_, n) => [`x-${n}`, 'y'] as const),
  last,
]

t.test('all headers of a request with a hundred are read, including the last', async t => {
  const { send } = await start(t)
  const stale = ['If-Match', '"999"'] as const
  t.equal((await send('DELETE', '/api/v1/networks/net-1', padded(100, stale))).status, 412)
})

t.test(
  'a request with more than a hundred headers is refused on every path, and has no effect',
  async t => {
    const { harness, send } = await start(t, { trustedProxies: ['127.0.0.1'] })
    for (const count of [101, 128, 129, 500])
      for (const [method, path] of [
        ['DELETE', '/api/v1/networks/net-1'],
        ['GET', '/api/v1/ip-pools'],
        ['GET', '/api/subnets'],
        ['GET', '/ipam/regions'],
        ['OPTIONS', '/api/v1/networks'],
        ['GET', '/livez'],
      ] as const) {
        const headers = padded(count, ['X-Forwarded-For', '198.51.100.1'])
        const { status, text } = await send(method, path, headers)
        t.equal(status, 431, `${count} headers: ${method} ${path}`)
        t.match(text, 'more than 100 headers')
      }
    t.equal((await harness.call('GET', '/api/v1/networks/net-1')).status, 200)
  },
)

t.test('a request with two Authorization headers is refused', async t => {
  const { send } = await start(t)
  const tokens = ['a', 'b'].map(text => ['Authorization', `Bearer ${text}`] as const)
  t.equal((await send('GET', '/api/subnets', tokens)).status, 401)
})
