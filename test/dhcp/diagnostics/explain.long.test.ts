// What an explanation says of its sources, whom it finds, and that it changes and betrays nothing.
import type { Test } from 'tap'
import type { Api } from '../../../src/client/index.js'
import type { DhcpScope } from '../../../src/ledger/index.js'
import { NO_BOOT } from '../../../src/lib/index.js'
import { startScoped } from '../../http/access/scoped.js'
import { Harness } from '../../http/harness.js'
import { ipam } from '../../support/command-line.js'
import { t } from '../../support/tap.js'
import { openDesk } from '../desk.js'
import { option } from '../messages.js'

const MAC = '02:00:00:00:00:01'

async function start(t: Test, scope: Partial<DhcpScope> = {}) {
  const desk = await openDesk(t, scope)
  const harness = await new Harness(desk.gateway).start()
  t.teardown(() => harness.server.close())
  harness.dhcpServer = desk.responder
  const run = (line: string) =>
    ipam(['dhcp', 'explain', ...line.split(' ')], { IPAM_SERVER: harness.url })
  const explain = async (line = `${MAC} -n net-1`): Promise<Api.DhcpExplanation> =>
    JSON.parse((await run(`${line} -o json`)).out)
  return { ...desk, harness, run, explain }
}

t.test('each part has its source, and what is not sent its reason', async t => {
  const { allocate, explain, run } = await start(t, {
    dnsServers: ['10.1.0.53'],
    domain: 'a.example',
    ntpServers: ['10.1.0.54'],
    routes: [{ cidr: '10.8.0.0/16', via: '10.1.0.2' }],
    options: [{ code: 224, hex: '61'.repeat(300) }],
    boot: { ...NO_BOOT, server: '10.1.0.5', bios: 'all.0' },
  })
  const own = {
    ntpServers: [],
    options: [{ code: 26, hex: '0578' }],
    boot: { ...NO_BOOT, uefi: 'till.efi' },
  }
  allocate('10.1.0.20', { mac: MAC, dhcpSettings: JSON.stringify(own) }, 622_000)
  const line = `${MAC} --request routers,6,mtu,42,121,224,44 --vendor-class PXEClient --arch uefi`
  const answer = await explain(line)
  t.has(answer, { ip: '10.1.0.20', reason: 'static', lease_time: 600, not_set: [44] })
  t.strictSame(
    answer.options.map(({ code, value, source }) => `${code} ${source} ${value}`),
    [
      '51 expiry 600',
      '58 default 300',
      '59 default 450',
      '1 network 255.255.255.0',
      '3 network 10.1.0.1',
      '6 scope 10.1.0.53',
      '26 host 1400',
      '121 scope 10.8.0.0/16 via 10.1.0.2, 0.0.0.0/0 via 10.1.0.1',
      '93 client 7',
    ],
  )
  t.strictSame(
    answer.not_sent.map(({ code, reason }) => `${code} ${reason}`),
    ['224 does-not-fit', '15 not-asked', '42 host-has-none'],
  )
  const { out } = await run(`${line} --max-size 1500`)
  t.match(out, /10.1.0.5 \(scope\).*till.efi \(host\).*\n224 .*NOT SENT.*not asked for/s)
})

t.test('what goes into the field file is sent, and a compressed list has its names', async t => {
  const search = ['a.lab.example', 'b.lab.example']
  const { explain } = await start(t, { search, options: [{ code: 224, hex: '61'.repeat(255) }] })
  const { options, not_sent } = await explain()
  t.same([options.map(({ code }) => code), not_sent], [[51, 58, 59, 1, 3, 224, 119], []])
  t.match(options.at(-1)?.value, /^a.lab.example, ?b.lab.example$/)
})

t.test('it changes nothing, and knows what the node remembers', async t => {
  const { explain, offer, ask, submitted, prober, decisions } = await start(t, { pingCheck: true })
  const answer = await explain()
  const requested = String(answer.ip)
  t.has(answer, { reason: 'free', range: '10.1.0.100-10.1.0.199', probed_first: true })
  t.same([submitted(), prober.probed, decisions], [[], [], []])
  t.equal(await offer(2, { requested }), requested, 'it was not on offer')
  const { ip } = await explain()
  t.not(ip, requested)
  await ask({ type: 'decline', requested: String(ip) })
  t.equal((await explain()).ip, await offer(1))
})

t.test('a lease is found without its client identifier, until it must go', async t => {
  const { explain, take, offer, setScope } = await start(t)
  const raw = option(61, [255, 1, 2])
  await take('10.1.0.150', 1, raw)
  t.has(await explain(MAC), { ip: '10.1.0.150', reason: 'own-lease', client_id: 'ff0102' })
  t.has(await explain(`${MAC} --client-id none`), { reason: 'free', client_id: null })
  setScope({ routes: [{ cidr: '10.8.0.0/16', via: '10.1.0.150' }] })
  t.has(await explain(MAC), { reason: 'free', ip: await offer(1, { raw }) })
})

t.test('it says what stands in the way, and what is wrong with a question', async t => {
  const { run, setScope, addNetwork, harness } = await start(t, { rangeIds: [], enabled: false })
  setScope({ rangeIds: [addNetwork(2)] }, 2)
  addNetwork(3)
  const post = (path: string, body: object) => harness.call('POST', `/api/v1/${path}`, body)
  for (const n of [1, 2])
    await post('allocations', { network_id: `net-${n}`, mac_address: '02:00:00:00:00:09' })
  await post('networks', { cidr: '10.4.0.0/24', custom_fields: { dhcp_dns_servers: 'nowhere' } })
  await post('ranges', { first: '10.4.0.9', last: '10.4.0.19', tags: ['status=dhcp'] })
  for (const [line, code, text] of [
    [`${MAC} -n net-1`, 0, /switched off.*no answer.*has no range/s],
    [`${MAC} -n 10.2.0.0/24`, 0, /not served.*would get 10.2.0.1\d\d/s],
    [`${MAC} -n net-3`, 1, /No DHCP scope serves 10.3.0.0/],
    [`${MAC} -n net-4`, 1, /nowhere/],
    [MAC, 1, /name the network/],
    ['0200.0000.0009', 1, /10.1.0.0\/24, .*10.2.0.0\/24/],
    [`${MAC} --request 300`, 1, /1 to 254/],
    [`${MAC} --client-id 0g`, 1, /in hex/],
    [`${MAC} --requested-ip ::1`, 1, /IPv4/],
    [`${MAC} -n net-2 --relay 10.1.0.1`, 1, /not in 10.2.0.0/],
    [`${MAC} --arch vax`, 2, /bios, uefi/],
  ] as const) {
    const result = await run(line)
    t.match({ code: result.code, text: result.out + result.err }, { code, text }, line)
  }
})

t.test('a member is told the same, whatever is hidden from her', async t => {
  const { admin, anna, make } = await startScoped(t)
  const host = { hostname: 'till', mac_address: MAC }
  await admin('PUT networks/net-3/dhcp', {})
  await make('allocations', { network_id: 'net-3', ...host })
  const clients = [
    'till',
    MAC,
    'safe',
    '02:00:00:00:00:02',
    `${MAC}&network_id=net-2`,
    `${MAC}&network_id=net-4`,
  ]
  const askAll = () =>
    Promise.all(clients.map(async client => (await anna(`GET dhcp/explain?client=${client}`)).json))
  const before = await askAll()
  t.same(
    before.map(({ reason }) => reason),
    ['static', 'static', 'invalid', 'invalid', 'dhcp-is-off', 'network-not-found'],
  )
  await admin('PUT networks/net-1/dhcp', {})
  await make('allocations', { network_id: 'net-4', ...host })
  await make('allocations', {
    network_id: 'net-4',
    hostname: 'safe',
    mac_address: '02:00:00:00:00:02',
  })
  t.strictSame(await askAll(), before)
  t.has((await admin('GET dhcp/explain?client=safe')).json, { cidr: '10.0.0.0/8' })
})
