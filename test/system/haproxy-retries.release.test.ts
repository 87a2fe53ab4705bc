// Tests which requests the shipped HAProxy configuration retries. Fake nodes count the requests that reach them.
import { createServer, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import type { Test } from 'tap'
import { hasHaproxy } from '../support/haproxy.js'
import { t } from '../support/tap.js'
import { haproxyFor } from './haproxy.js'
import { call } from './http.js'

/**
 * Starts HAProxy in front of fake nodes that pass the health check but answer all other requests with 503.
 * @returns HAProxy's URL (`front`), and the requests that have reached a node (`seen`)
 */
async function startFailingNodes(
  t: Test,
  count: number,
): Promise<{ front: string; seen: string[] }> {
  const seen: string[] = []
  const servers = Array.from({ length: count }, () =>
    createServer((request, response) => {
      const isProbe = request.url === '/readyz'
      if (!isProbe) seen.push(`${request.method} ${request.url}`)
      request.resume()
      response.writeHead(isProbe ? 200 : 503).end()
    }),
  )
  const urls = await Promise.all(servers.map(server => listen(t, server)))
  return { front: await haproxyFor(t, urls), seen }
}

async function listen(t: Test, server: Server): Promise<string> {
  await new Promise<void>(resolve => server.listen(0, '127.0.0.1', resolve))
  t.teardown(() => {
    server.closeAllConnections()
    server.close()
  })
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`
}

t.test(
  'a backup request is not retried; requests that are safe to repeat are',
  { skip: hasHaproxy() ? false : 'HAProxy is not installed' },
  async t => {
    const { front, seen } = await startFailingNodes(t, 3)
    const attemptsFor = async (path: string, options: Parameters<typeof call>[2] = {}) => {
      seen.length = 0
      t.equal((await call(front, path, options)).status, 503)
      return seen.length
    }
    t.equal(await attemptsFor('/api/v1/backup'), 1)
    t.equal(await attemptsFor('/api/v1/backup?level=none'), 1)
    t.equal(
      await attemptsFor('/api/v1/networks', { method: 'POST', body: {} }),
      1,
      'a write without an idempotency key',
    )
    t.ok((await attemptsFor('/api/v1/networks')) > 1)
    const headers = { 'idempotency-key': 'k-1' }
    t.ok((await attemptsFor('/api/v1/networks', { method: 'POST', body: {}, headers })) > 1)
  },
)
