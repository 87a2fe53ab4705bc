// The CLI first gives a read a short timeout, to notice quickly that there is no leader. That must not fail a read
// which only needs more time.
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { CommandClient } from '../../../src/cli/connection/command-client.js'
import { t } from '../../support/tap.js'

for (const reason of ['timeout', 'search-not-ready'])
  t.test(`a read that ends with ${reason} is repeated with the node's own timeout`, async t => {
    const timeouts: unknown[] = []
    const server = createServer(({ headers }, response) => {
      const timeout = headers['request-timeout']
      const isShort = timeout !== undefined
      timeouts.push(timeout)
      response.writeHead(isShort ? 503 : 200, { 'content-type': 'application/json' })
      response.end(JSON.stringify(isShort ? { error: 'Not yet.', reason, outcome: 'known' } : []))
    })
    t.teardown(() => void server.close().closeAllConnections())
    await once(server.listen(0, '127.0.0.1'), 'listening')
    const { port } = server.address() as AddressInfo
    const client = new CommandClient(
      { servers: [`http://127.0.0.1:${port}`] },
      {
        rewordsErrors: true,
        advice: null,
        onAnswered: null,
        onOldData: () => t.fail('the data is current, so there is no warning'),
      },
    )
    t.strictSame(await client.call({ method: 'GET', path: '/api/v1/vrfs' }), [])
    t.strictSame(timeouts, ['3', undefined])
  })
