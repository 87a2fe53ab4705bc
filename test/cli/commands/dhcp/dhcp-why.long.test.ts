// Tests `ipam dhcp why` for people, programs and members.
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import type { Test } from 'tap'
import { ipam } from '../../../support/command-line.js'
import { t } from '../../../support/tap.js'

const MAC = '02:00:00:00:00:07'
const row = {
  ...{ time: '2025-11-12T10:00:00Z', node_id: 2, mac: MAC, relay: null, cidr: '10.1.0.0/24' },
  ...{ message: 'request', answer: 'ack', ip: '10.1.0.100', sentence: 'It was free.' },
}

/** A server that gives this answer. */
async function serve(t: Test, answer: object) {
  const queries: string[] = []
  const server = createServer((request, response) => {
    const { searchParams } = new URL(request.url ?? '', 'http://127.0.0.1')
    queries.push([...searchParams.keys()].join())
    response.writeHead(200, { 'content-type': 'application/json' })
    response.end(JSON.stringify({ unreachable_nodes: [], ...answer }))
  }).listen(0, '127.0.0.1')
  await once(server, 'listening')
  t.teardown(() => void server.close())
  const IPAM_SERVER = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  return { queries, why: (...args: string[]) => ipam(['dhcp', 'why', ...args], { IPAM_SERVER }) }
}

t.test('people get a row for each packet, and programs one for each node', async t => {
  const decisions = [{ ...row, hostname: 'laptop-1', node_ids: [1, 2, 3], rules: [], rule: null }]
  const { why, queries } = await serve(t, { decisions, only_own_networks: false })
  const line = `${MAC} laptop-1  node 2 (heard by 1, 2, 3), 10.1.0.0/24  REQUEST -> ACK`
  t.match((await why('laptop-1')).out, line)
  await why('--failures')
  await why('0200.0000.0007', '-o', 'csv')
  t.strictSame(queries, ['hostname,per,limit', 'failures,per,limit', 'mac,limit'])
})

t.test('a member is told what she sees, and is not sent to the cable', async t => {
  const { why } = await serve(t, { decisions: [], only_own_networks: true })
  const { out, err } = await why(MAC)
  t.notMatch(out, 'cable')
  t.match(err, 'only the decisions of your own networks')
})
