// Real clients and relays get their addresses from three real nodes.

import { create } from '../dns/nodes.js'
import { t } from '../support/tap.js'
import { call } from '../system/http.js'
import { until } from '../system/until.js'
import { Client, PATIENT } from './clients.js'
import { type LabNode, needsLab, openLab } from './lab.js'
import { createScope, leasesOf, smallNetwork } from './scopes.js'

const PROGRAMS = ['dhclient', 'busybox', 'dhcpcd', 'dhcrelay', 'dnsmasq', 'dig']

t.setTimeout(600_000)

t.test('real clients', needsLab(...PROGRAMS), async t => {
  const lab = await openLab(t)
  const nodes = await lab.startNodes()
  const { url } = nodes[0]
  const addresses = nodes.map(node => node.address)
  const a = await createScope(url, smallNetwork(1), {
    lease_time: 3600,
    // So that a client finds a conflict itself. The other scopes probe.
    ping_check: false,
    dns_servers: addresses,
    domain: 'corp.example',
    search: ['corp.example', 'lab.corp.example'],
    ntp_servers: ['10.1.0.1'],
    routes: [{ cidr: '172.16.0.0/12', via: '10.1.0.2' }],
    options: [{ code: 26, hex: '0578' }],
  })
  const b = await createScope(url, smallNetwork(2), {
    router: '10.2.0.9',
    boot: { server: '10.2.0.5', file: 'any.img' },
    options: [{ name: 'root-path', value: '/srv/root' }],
    always_send: ['root-path'],
  })
  const far = await createScope(url, smallNetwork(3))
  await create(url, 'zones', { name: 'corp.example', networks: ['10.1.0.0/24'] })
  await create(url, 'zones', { name: '0.1.10.in-addr.arpa' })
  const leaseAt = async (networkId: string, ip: string) =>
    (await leasesOf(url, networkId)).find(lease => lease.ip === ip)
  const dig = async (client: Client, server: string, question: string) =>
    (await client.host.run(`dig -r +short +time=10 @${server} ${question}`)).trim()

  await t.test('dhclient gets a lease, reboots, moves and releases', async t => {
    const client = await Client.plug(lab, 'a', '02:00:00:00:00:01')
    const configuration = 'send host-name "Laptop"; also request ntp-servers, domain-search;'
    const first = client.dhclient(configuration)
    const told = await first.bound()
    for (const address of addresses)
      t.equal(await dig(client, address, 'laptop.corp.example'), told.ip, 'its name resolves')
    t.equal(await dig(client, told.server, `-x ${told.ip}`), 'laptop.corp.example.')
    t.has(told, {
      subnet_mask: '255.255.255.0',
      routers: '10.1.0.1',
      dhcp_lease_time: '3600',
      domain_name: 'corp.example',
      domain_name_servers: addresses.join(' '),
      domain_search: 'corp.example. lab.corp.example.',
      ntp_servers: '10.1.0.1',
    })
    t.has(await leaseAt(a, told.ip), {
      mac_address: '02:00:00:00:00:01',
      hostname: 'laptop',
      dhcp: true,
    })
    await first.stop()

    const rebooted = client.dhclient(configuration)
    t.has(await rebooted.bound(), { reason: 'REBOOT', ip: told.ip })
    await rebooted.stop()

    await lab.move(client.host, 'b')
    const moved = client.dhclient(configuration)
    const { ip, ...settings } = await moved.bound()
    t.has(settings, {
      routers: '10.2.0.9',
      next_server: '10.2.0.5',
      filename: 'any.img',
      root_path: '/srv/root',
    })
    t.match(ip, /^10\.2\.0\.1\d\d$/)
    t.match(moved.output(), /DHCPNAK from 10\.2\.0\.1[123]/)
    await moved.stop()

    t.ok(await leaseAt(b, ip))
    await client.dhclient(configuration, '-r').exited
    await until('the lease has ended', async () => (await leaseAt(b, ip)) === undefined)
  })

  await t.test('udhcpc declines an address that is in use, and gets another', async t => {
    await lab.addHost('a', '10.1.0.150/24')
    const udhcpc = (await Client.plug(lab, 'a')).udhcpc('-a500', '-r', '10.1.0.150')
    const { ip } = await udhcpc.bound()
    t.match(udhcpc.output(), /declining/)
    t.not(ip, '10.1.0.150')
    await udhcpc.stop()
    const other = (await Client.plug(lab, 'a')).udhcpc('-r', '10.1.0.150')
    t.not((await other.bound()).ip, '10.1.0.150', 'nobody else gets it')
    await other.stop()
  })

  await t.test('dhcpcd keeps its address by its DUID, and sets routes', async t => {
    const options = 'option classless_static_routes, interface_mtu'
    const configuration = ['duid 00:03:00:01:02:00:00:00:00:02', 'iaid 1', options]
    const client = await Client.plug(lab, 'a', '02:00:00:00:00:02')
    const first = client.dhcpcd(configuration)
    const told = await first.bound()
    t.equal(told.interface_mtu, '1400')
    const routes = await client.host.run('ip route')
    t.match(routes, '172.16.0.0/12 via 10.1.0.2')
    t.match(routes, 'default via 10.1.0.1')
    await first.stop()

    await client.host.ip('addr flush dev e0', 'link set e0 address 02:00:00:00:00:03')
    const second = client.dhcpcd(configuration)
    t.equal((await second.bound()).ip, told.ip)
    t.has(await leaseAt(a, told.ip), { mac_address: '02:00:00:00:00:03' })
    await second.stop()
  })

  await t.test('dhcpcd with an address of its own is informed, and gets no lease', async t => {
    const client = await Client.plug(lab, 'a')
    await client.host.ip('addr add 10.1.0.77/24 dev e0')
    const dhcpcd = client.dhcpcd(['option domain_name'], '-s 10.1.0.77/24')
    t.has(await dhcpcd.bound(), { reason: 'INFORM', domain_name: 'corp.example' })
    t.equal(await leaseAt(a, '10.1.0.77'), undefined)
    await dhcpcd.stop()
  })

  await t.test('every client gets the address that is allocated to its MAC', async t => {
    const mac = '02:00:00:00:00:04'
    const { id } = await create(url, 'allocations', {
      network_id: a,
      ip: '10.1.0.40',
      mac_address: mac,
    })
    const client = await Client.plug(lab, 'a', mac)
    for (const start of [client.dhclient, client.udhcpc, () => client.dhcpcd(['duid'])]) {
      const running = start.call(client)
      t.equal((await running.bound()).ip, '10.1.0.40')
      await running.stop()
      await client.host.ip('addr flush dev e0')
    }
    t.has((await call(url, `/api/v1/allocations/${id}`)).body, { dhcp: false, expires_at: null })
  })

  await t.test('a laptop gets its own settings under both MACs, as was explained', async t => {
    const [ip, wired, wireless] = ['10.1.0.41', '02:00:00:00:00:05', '02:00:00:00:00:06']
    const host = { network_id: a, ip, mac_address: wired, hostname: 'roamer' }
    const { id } = await create(url, 'allocations', host)
    const body = {
      other_macs: [wireless],
      router: '10.1.0.3',
      lease_time: 2_592_000,
      send_hostname: true,
    }
    await call(url, `/api/v1/allocations/${id}/dhcp`, { method: 'PUT', body })
    const explained = await call(url, '/api/v1/dhcp/explain?client=roamer')
    t.has(explained.body, { ip, lease_time: body.lease_time, not_served_code: null })
    const told = { ip, routers: '10.1.0.3', dhcp_lease_time: '2592000', host_name: 'roamer' }
    const client = await Client.plug(lab, 'a', wired)
    const first = client.dhclient()
    t.has(await first.bound(), told)
    await first.stop()
    await client.host.ip('addr flush dev e0', `link set e0 address ${wireless}`)
    const second = client.dhcpcd(['option classless_static_routes, host_name'])
    t.has(await second.bound(), told)
    t.match(await client.host.run('ip route'), 'default via 10.1.0.3')
    await second.stop()
  })

  const toEachNode = addresses.map(address => `--dhcp-relay=10.3.0.1,${address}`)
  for (const relay of [
    `dhcrelay -4 -d --no-pid -a -id e2 -iu e0 ${addresses.join(' ')}`,
    `dnsmasq -d -p 0 -C /dev/null ${toEachNode.join(' ')}`,
  ]) {
    await t.test(`a client behind ${relay.split(' ')[0]} gets a lease and renews it`, async t => {
      const running = lab.router.start(relay)
      const client = await Client.plug(lab, 'far')
      const udhcpc = client.udhcpc(PATIENT)
      const { ip, router } = await udhcpc.bound()
      t.equal(router, '10.3.0.1')
      t.ok(await leaseAt(far, ip))
      await client.host.ip('route add default via 10.3.0.1')
      udhcpc.child.kill('SIGUSR1')
      t.equal((await udhcpc.bound(2)).ip, ip)
      t.notMatch(udhcpc.output(), /lease lost|broadcasting renew/)
      await Promise.all([udhcpc.stop(), running.stop()])
    })
  }

  await t.test('a client outlives its node, and without a majority nobody is served', async t => {
    const udhcpc = (await Client.plug(lab, 'a')).udhcpc()
    const { ip, server } = await udhcpc.bound()
    const dead = nodes.find(node => node.address === server) as LabNode
    await dead.daemon.end('SIGKILL')
    udhcpc.child.kill('SIGUSR1')
    const renewed = await udhcpc.bound(2)
    t.equal(renewed.ip, ip)
    t.not(renewed.server, server)
    await udhcpc.stop()

    await (nodes.find(node => node !== dead) as LabNode).daemon.end('SIGKILL')
    const waiting = (await Client.plug(lab, 'a', '02:00:00:00:00:04')).udhcpc()
    await until('it has asked four times', () => waiting.output().split('discover').length > 4)
    t.notMatch(waiting.output(), /select/, 'not even a static address is offered')
    dead.daemon.start()
    t.equal((await waiting.bound()).ip, '10.1.0.40')
  })
})
