// Without a leader, the CLI shows a node's last known data, and its warning names that node.
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { CommandClient } from '../../../src/cli/connection/command-client.js'
import { t } from '../../support/tap.js'

for (const failover of [false, true])
  t.test(`the warning skips a server that is down, with failover ${failover}`, async t => {
    const down = createServer(request => request.socket.destroy())
    const survivor = createServer(({ url }, response) => {
      const acceptsOldData = url?.includes('level=none')
      const refusal = { error: 'No leader.', reason: 'no-leader' }
      response.writeHead(acceptsOldData ? 200 : 503, { 'content-type': 'application/json' })
      response.end(JSON.stringify(acceptsOldData ? [] : refusal))
    })
    const servers: string[] = []
    for (const server of [down, survivor]) {
      t.teardown(() => void server.close().closeAllConnections())
      await once(server.listen(0, '127.0.0.1'), 'listening')
      servers.push(`http://127.0.0.1:${(server.address() as AddressInfo).port}`)
    }
    const named: string[] = []
    const client = new CommandClient(
      { servers, failover },
      { rewordsErrors: true, advice: null, onAnswered: null, onOldData: url => named.push(url) },
    )
    t.strictSame(await client.call({ method: 'GET', path: '/api/v1/vrfs' }), [])
    t.strictSame(named, [servers[1]])
  })
