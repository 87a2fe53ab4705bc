// Interfaces come, go and change under three real nodes, and the operator can ask what a client was answered.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Api } from '../../src/client/index.js'
import { ipam } from '../support/command-line.js'
import { t } from '../support/tap.js'
import { call } from '../system/http.js'
import { until } from '../system/until.js'
import { Client } from './clients.js'
import { type LabNode, needsLab, openLab } from './lab.js'
import { type Message, packet } from './messages.js'
import { createScope, leasesOf, smallNetwork } from './scopes.js'

t.setTimeout(600_000)

t.test('three nodes on wires that change', needsLab('busybox'), async t => {
  const lab = await openLab(t)
  lab.hidesArrivals = true
  const environment = { IPAM_DHCP_INTERFACES: 'e0,e1,e7' }
  const nodes = await lab.startNodes(environment)
  const [one, two, three] = nodes as [LabNode, LabNode, LabNode]
  const a = await createScope(one.url, smallNetwork(1), { ping_check: false })
  const b = await createScope(one.url, smallNetwork(2), { ping_check: false })
  const far = await createScope(one.url, smallNetwork(3), { ping_check: false })
  const servedFrom = (id: string, expected: string) =>
    until(`${id} is served from ${expected}`, async () => {
      const scope = (await call(two.url, `/api/v1/networks/${id}/dhcp`)).body as Api.DhcpScope
      return scope.served_by.map(({ address }) => address).join() === expected && scope
    })
  const decisionsOf = async (client: number) =>
    (await call(one.url, `/api/v1/dhcp/decisions?mac=02000000000${client}`))
      .body as Api.DhcpDecisions
  const log = () => readFileSync(join(lab.directory, 'node-1.log'), 'utf8')
  const socket = await lab.router.udpSocket('10.1.0.1', 68)
  t.teardown(() => void socket.close())
  socket.setBroadcast(true)
  const send = (message: Message, to = '255.255.255.255') =>
    new Promise(resolve => socket.send(packet(message), 67, to, resolve))

  await t.test('a missing interface costs one warning, and is served when it comes', async t => {
    t.has(await servedFrom(far, ''), { served: false })
    await lab.plug(one.host, 'far', 7, '10.3.0.11/24')
    await servedFrom(far, '10.3.0.11')
    const client = (await Client.plug(lab, 'far')).udhcpc()
    t.has(await client.bound(), { server: '10.3.0.11' })
    await client.stop()
    t.equal(log().match(/there is no such interface/g)?.length, 1)
  })

  await t.test('a new address is followed', async t => {
    await one.host.ip('addr flush dev e7', 'addr add 10.3.0.100/24 dev e7')
    await servedFrom(far, '10.3.0.100')
    const client = (await Client.plug(lab, 'far')).udhcpc()
    t.has(await client.bound(), { server: '10.3.0.100' })
    await client.stop()
  })

  await t.test('a node starts without a carrier, and keeps its address there', async t => {
    await one.host.ip('addr flush dev e1', 'addr add 10.2.0.100/24 dev e1')
    await servedFrom(b, '10.2.0.100,10.2.0.12,10.2.0.13')
    await one.daemon.end('SIGTERM')
    await lab.bridges.ip(`link set p${one.host.pid}e1 down`)
    one.daemon.start()
    await one.daemon.ready()
    await servedFrom(b, '10.2.0.12,10.2.0.13')
    const client = (await Client.plug(lab, 'b')).udhcpc('-r', '10.2.0.100')
    t.not((await client.bound()).ip, '10.2.0.100')
    await client.stop()
    await lab.bridges.ip(`link set p${one.host.pid}e1 up`)
    t.ok(await servedFrom(b, '10.2.0.100,10.2.0.12,10.2.0.13'))
  })

  await t.test('a broadcast is counted once, and its decisions name their wires', async t => {
    const naks = async () =>
      Number(/type="nak".*} (\d+)/.exec(String((await call(one.url, '/metrics')).body))?.[1])
    t.match(log(), /does not tell by which interface/)
    const before = await naks()
    await send({ type: 'request', client: 1, requested: '10.99.0.5' })
    const { decisions } = await until('all nodes have decided', async () => {
      const answer = await decisionsOf(1)
      return answer.decisions.length === 7 && answer
    })
    t.equal(await naks(), before + 1)
    t.match(
      decisions.find(({ node_id, network_id }) => node_id === 3 && network_id === a),
      { answer: 'nak', interface: 'e0', sentence: /^If the client is on e0: / },
    )
    const { out } = await ipam(['dhcp', 'why', '02:00:00:00:00:01'], { IPAM_SERVER: two.url })
    t.match(
      out,
      /^.* node \d \(heard by 1, 2, 3\), 10.\d.0.0\/24 {2}REQUEST -> NAK \(10.99.0.5\)\n.*\n$/,
    )
  })

  await t.test('a RELEASE that waited in a stopped node is dropped', async t => {
    const client = (await Client.plug(lab, 'a', '02:00:00:00:00:02')).udhcpc('-C')
    const { ip } = await client.bound()
    await client.stop()
    three.daemon.signal('SIGSTOP')
    await send({ type: 'release', client: 2, ciaddr: ip, server: three.address })
    await until('it is missed', async () => (await decisionsOf(2)).unreachable_nodes.includes(3))
    three.daemon.signal('SIGCONT')
    await until('it has read the RELEASE', async () =>
      (await decisionsOf(2)).decisions.some(one => one.node_id === 3 && one.message === 'release'),
    )
    t.has(await leasesOf(one.url, a), [{ ip }])
  })

  await t.test('a node that is down, or no longer serves, is not listed', async t => {
    await three.daemon.end('SIGTERM')
    await servedFrom(a, '10.1.0.11,10.1.0.12')
    Object.assign(three.daemon.options.environment ?? {}, { IPAM_DHCP_INTERFACES: undefined })
    three.daemon.start()
    await three.daemon.ready()
    await until('it answers', async () => (await decisionsOf(1)).unreachable_nodes.length === 0)
    t.ok(await servedFrom(a, '10.1.0.11,10.1.0.12'))
  })

  await t.test('without a majority, the decisions say so', async t => {
    await Promise.all([two.daemon.end('SIGKILL'), three.daemon.end('SIGKILL')])
    await send({ type: 'discover', client: 3 })
    const answer = await until('it is decided', async () => {
      const answer = await decisionsOf(3)
      return answer.decisions.length > 0 && answer
    })
    t.has(answer, { decisions: [{ reason: 'no-majority' }], unreachable_nodes: [2, 3] })
  })
})
