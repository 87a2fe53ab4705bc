// Times on the command line are counted by the cluster's clock. The harness's is far from this machine's.
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { clusterNowMs } from '../../src/cli/cluster-time.js'
import { Client } from '../../src/client/index.js'
import { Harness } from '../http/harness.js'
import { ipam } from '../support/command-line.js'
import { StoreGateway } from '../support/store-gateway.js'
import { t } from '../support/tap.js'

t.test('what is to end at a time, or after some hours, does', async t => {
  const gateway = await StoreGateway.openFor(t)
  const harness = await new Harness(gateway).start()
  t.teardown(() => harness.server.close())
  const cli = (line: string) => ipam(line.split(' '), { IPAM_SERVER: harness.url })
  await cli('network add 10.1.0.0/24')
  const inHours = (hours: number) => new Date(gateway.timeMs + hours * 3_600_000).toISOString()
  for (const [line, hours] of [
    [`allocate --ip 10.1.0.1 --until ${inHours(5)}`, 5],
    [`renew 10.1.0.1 --until ${inHours(6)}`, 6],
    [`reservation add 10.1.0.2 --until ${inHours(7)}`, 7],
    [`renew 10.1.0.2 --until ${inHours(8)}`, 8],
    ['renew 10.1.0.2 --ttl-hours 9', 9],
  ] as const) {
    const { out, err } = await cli(`${line} --json`)
    t.equal(err, '', line)
    const offMs = Date.parse(JSON.parse(out).expires_at) - Date.parse(inHours(hours))
    t.ok(Math.abs(offMs) <= 1000, line)
  }
  for (const address of ['10.1.0.1', '10.1.0.2'])
    t.has(await cli(`renew ${address} --until ${inHours(-1)}`), { code: 2 })
})

t.test("who may not read the cluster's clock goes by the node's", async t => {
  const date = 'Wed, 12 Nov 2025 10:00:00 GMT'
  const server = createServer(({ url }, response) =>
    response
      .writeHead(url === '/api/v1/session' ? 200 : 403, { date, connection: 'close' })
      .end('{}'),
  )
  await once(server.listen(0, '127.0.0.1'), 'listening')
  t.teardown(() => server.close())
  const servers = [`http://127.0.0.1:${(server.address() as AddressInfo).port}`]
  t.equal(await clusterNowMs(new Client({ servers })), Date.parse(date) + 500)
})
