// A real node with 64 interfaces, real clients that meet rules on a shared wire, and a relay that selects the network.
import { once } from 'node:events'
import type { Api } from '../../../src/client/index.js'
import { ipam } from '../../support/command-line.js'
import { t } from '../../support/tap.js'
import { call } from '../../system/http.js'
import { until } from '../../system/until.js'
import { Client, PATIENT } from '../clients.js'
import { type LabNode, needsLab, openLab } from '../lab.js'
import { octets, option, packet, readReply } from '../messages.js'
import { createScope, smallNetwork } from '../scopes.js'

t.setTimeout(300_000)

t.test('one node on 64 wires', needsLab('busybox'), async t => {
  const lab = await openLab(t)
  const more = Array.from({ length: 62 }, (_, n) => 101 + n)
  const IPAM_DHCP_INTERFACES = ['e0', 'e1', ...more.map(n => `v.${n}`)].join()
  const [node] = await lab.startNodes({ IPAM_DHCP_INTERFACES }, 1)
  await node.host.ip(
    ...more.flatMap(n => [
      `link add name v.${n} up type veth peer name w${n}`,
      `link set w${n} up`,
      `addr add 10.${n}.0.11/24 dev v.${n}`,
    ]),
  )
  const ids = new Map<number, string>()
  for (const n of [1, 2, 4, ...more])
    ids.set(n, await createScope(node.url, smallNetwork(n), { ping_check: false }))
  const cli = async (line: string) => (await ipam(line.split(' '), { IPAM_SERVER: node.url })).out
  const scopeOf = async (n: number) =>
    (await call(node.url, `/api/v1/networks/${ids.get(n)}/dhcp`)).body as Api.DhcpScope
  await until('the last interface is served', async () => (await scopeOf(162)).served)

  await t.test('a broadcast is decided once, for the wire that it came by', async t => {
    const client = (await Client.plug(lab, 'b', '02:00:00:00:00:01')).udhcpc(PATIENT)
    t.match(await client.bound(), { ip: /^10\.2\./, server: '10.2.0.11' })
    const { decisions } = (await call(node.url, '/api/v1/dhcp/decisions?mac=020000000001'))
      .body as Api.DhcpDecisions
    t.same(
      decisions.map(({ answer, cidr }) => `${answer} ${cidr}`),
      ['ack 10.2.0.0/24', 'offer 10.2.0.0/24'],
    )
  })

  await t.test('a phone gets the second network of the wire, and renews there', async t => {
    await lab.router.ip('addr add 10.4.0.1/24 dev e0')
    await cli('dhcp set 10.4.0.0/24 --shares-wire-with 10.1.0.0/24')
    await cli(
      'dhcp rule add 10.4.0.0/24 phones --vendor-class phone* --range clients --lease-time 2h',
    )
    t.has(await scopeOf(4), { served: true })
    const phone = await Client.plug(lab, 'a', '02:00:00:00:00:02')
    const running = phone.udhcpc(PATIENT, '-V', 'phone-8')
    const told = await running.bound()
    t.match(told, { ip: /^10\.4\./, router: '10.4.0.1', lease: '7200' })
    await phone.host.ip('route add default via 10.4.0.1')
    running.child.kill('SIGUSR1')
    t.has(await running.bound(2), { ip: told.ip })
    t.match(
      await cli('dhcp why 02:00:00:00:00:02'),
      /this client's lease. Rules: phones \(decides\)/,
    )
    t.match(await (await Client.plug(lab, 'a')).udhcpc(PATIENT).bound(), { ip: /^10\.1\./ })
  })
})

t.test(
  'a scope that a relay has selected is served, while that relay is trusted',
  needsLab(),
  async t => {
    const lab = await openLab(t)
    const environment = { IPAM_DHCP_INTERFACES: 'e0', IPAM_DHCP_RELAYS: '10.1.0.1/32' }
    const [node, other] = (await lab.startNodes(environment, 2)) as [LabNode, LabNode]
    const id = await createScope(node.url, smallNetwork(3), { ping_check: false })
    const servers = async ({ url }: LabNode) =>
      ((await call(url, `/api/v1/networks/${id}/dhcp`)).body as Api.DhcpScope).served_by
        ?.map(({ node_id }) => node_id)
        .join()
    t.equal(await servers(node), '')
    const relay = await lab.router.udpSocket('10.1.0.1', 2067)
    t.teardown(() => void relay.close())
    const raw = option(82, [...option(150, octets('10.3.0.0')), 19, 0])
    relay.send(packet({ type: 'discover', giaddr: '10.1.0.1', raw }), 67, node.address)
    t.match(readReply((await once(relay, 'message'))[0]).yiaddr, /^10\.3\./)
    await until('the other node knows it', async () => (await servers(other)) === '1')
    const restart = async (IPAM_DHCP_RELAYS: string) => {
      await node.daemon.end('SIGTERM')
      Object.assign(node.daemon.options.environment ?? {}, { IPAM_DHCP_RELAYS })
      node.daemon.start()
      await node.daemon.ready()
    }
    await restart('10.1.0.0/24')
    t.ok(await until('it is still served', async () => (await servers(node)) === '1'))
    await restart('10.2.0.1/32')
    t.ok(
      await until(
        'it is no longer served',
        async () => (await servers(other)) === '' && (await servers(node)) === '',
      ),
    )
  },
)
