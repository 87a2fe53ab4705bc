// Replays a Docker engine's calls against a real node. docker.release.test.ts has real engines.
import { once } from 'node:events'
import { createServer, request } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { json } from 'node:stream/consumers'
import type { Test } from 'tap'
import { Cluster } from '../../src/drivers/cluster.js'
import type { Endpoint } from '../../src/drivers/docker/engine.js'
import { HostAddresses } from '../../src/drivers/docker/host-addresses.js'
import { protocolServer } from '../../src/drivers/docker/protocol.js'
import { ipam } from '../support/command-line.js'
import { t } from '../support/tap.js'
import { startWorld } from './docker-world.js'

type Answer = { Error?: string; Address?: string; PoolID?: string; Pool?: string }

const world = await startWorld(1)
t.teardown(world.close)
const LAN = '10.66.0.0/24||default'
const macOf = (n: number) => `02:42:00:00:00:0${n}`
const atOnce = async () => undefined
let hostCount = 0

/** A host with a mock engine. `way.passes` decides whether the node's answer to a request arrives. */
async function startHost(t: Test, needsMac = true, sharedName?: string) {
  const machineId = `host-${++hostCount}`
  const hostName = sharedName ?? machineId
  const engine = { endpoints: [] as Endpoint[], failingPath: '' }
  const way = { passes: async (_path: string) => true, before: async (_path: string) => {} }
  const engineSocket = join(world.directory, `${machineId}-engine.sock`)
  const socketPath = join(world.directory, `${machineId}.sock`)
  const mock = createServer(({ url }, response) => {
    const network = { Id: 'lan', IPAM: { Driver: 'ipam' }, Containers: { ...engine.endpoints } }
    response.statusCode = url === engine.failingPath ? 500 : 200
    response.end(JSON.stringify(url === '/networks' ? [network] : network))
  }).listen(engineSocket)
  const proxy = createServer(async (asked, response) => {
    const { url = '', method, headers } = asked
    await way.before(url)
    const [answer] = await once(
      asked.pipe(request(world.servers[0] + url, { method, headers })),
      'response',
    )
    if (await way.passes(url)) answer.pipe(response.writeHead(answer.statusCode, answer.headers))
    else response.destroy()
  }).listen(0, '127.0.0.1')
  await once(proxy, 'listening')
  const servers = [`http://127.0.0.1:${(proxy.address() as AddressInfo).port}`]
  const cluster = new Cluster({
    servers,
    tokenFile: world.tokenFile,
    caFile: null,
    caOptionName: '',
  })
  const addresses = new HostAddresses(
    { hostName, engineSocket, machine: { id: machineId } },
    cluster,
  )
  const plugin = protocolServer(cluster, addresses, { needsMac, report: () => undefined }).listen(
    socketPath,
  )
  t.teardown(() => {
    for (const server of [mock, proxy, plugin]) server.close().closeAllConnections()
  })
  const call = async (name: string, body?: object) => {
    const path = name.includes('.') ? `/${name}` : `/IpamDriver.${name}`
    const sent = request({ socketPath, path, method: 'POST' }).end(JSON.stringify(body))
    const [response] = await once(sent, 'response')
    if (response.statusCode !== 200) throw new Error(`${name} gave ${response.statusCode}`)
    return (await json(response)) as Answer
  }
  const take = (n: number, PoolID = LAN, Address = '') => {
    const Options = { 'com.docker.network.endpoint.macaddress': macOf(n) }
    return call('RequestAddress', { PoolID, Address, Options })
  }
  const run = async (n: number) => {
    const { Address: IPv4Address = '' } = await take(n)
    engine.endpoints.push({
      Name: `app_web_${n}`,
      MacAddress: macOf(n),
      IPv4Address,
      IPv6Address: '',
    })
  }
  const gateway = (PoolID: string | undefined, Address = '') => {
    const Options = { RequestAddressType: 'com.docker.network.gateway' }
    return call('RequestAddress', { PoolID, Address, Options })
  }
  const holders = () => world.holders(`docker/${hostName}/`)
  const held = async () => (await holders()).map(({ name }) => Number(name.at(-1)))
  return { engine, way, addresses, call, take, run, gateway, holders, held }
}

t.test('two hosts get the same pool and gateway, and different addresses', async t => {
  const [a, b] = [await startHost(t), await startHost(t)]
  t.same(await a.call('Plugin.Activate'), { Implements: ['IpamDriver'] })
  t.same(await a.call('GetCapabilities'), {
    RequiresMACAddress: true,
    RequiresRequestReplay: false,
  })
  t.same(await a.call('GetDefaultAddressSpaces'), {
    LocalDefaultAddressSpace: 'ipam',
    GlobalDefaultAddressSpace: 'ipam-global',
  })
  for (const [Pool, start, length] of [
    ['10.66.0.0/24', '10.66.0.', 24],
    ['fd66::/64', 'fd66::', 64],
  ]) {
    const pool = await a.call('RequestPool', { Pool, SubPool: '', Options: {}, V6: length === 64 })
    const { PoolID } = pool
    t.same(await b.call('RequestPool', { Pool, Options: { vrf: 'default' } }), { PoolID, Pool })
    t.same(await a.gateway(PoolID), { Address: `${start}1/${length}` })
    t.same(await b.gateway(PoolID, `${start}1`), { Address: `${start}1/${length}` })
    t.same(await a.take(1, PoolID), { Address: `${start}2/${length}` })
    t.same(await b.take(1, PoolID), { Address: `${start}3/${length}` })
    for (const Address of [`${start}1`, `${start}2`, `${start}3`, `${start}50`])
      t.same(await a.call('ReleaseAddress', { PoolID, Address }), {})
    t.same(await a.call('ReleasePool', { PoolID }), {})
  }
  t.same([await a.held(), await b.held()], [[], [1, 1]], 'a host lets go of its own only')
})

t.test('what cannot be given is refused with a reason', async t => {
  const { call, take, run, gateway, held } = await startHost(t)
  const Pool = '10.66.0.0/24'
  await run(1)
  const refusals: [Answer, RegExp][] = [
    [await take(2, LAN, '10.66.0.50'), /10\.66\.0\.50 is taken.*db-1/],
    [await take(2, LAN, '10.66.0.1'), /10\.66\.0\.1 is the gateway of 10\.66\.0\.0\/24/],
    [await take(1), /app_web_1 has the MAC address 02:42:00:00:00:01 already/],
    [await take(2, 'other'), /the pool other is not/],
    [
      await gateway(LAN, '10.66.0.9'),
      /gateway of 10\.66\.0\.0\/24 is 10\.66\.0\.1, not 10\.66\.0\.9/,
    ],
    [await call('RequestAddress', { PoolID: LAN, Address: '10.66.0.9', Options: null }), /--aux/],
    [await call('RequestAddress'), /connection .* was lost/],
    [await call('RequestPool', { Pool: '10.9.0.0/24' }), /no network 10\.9\.0\.0\/24/],
    [await call('RequestPool', { Pool, SubPool: '10.66.0.64/26' }), /no range 10\.66\.0\.64\/26/],
    [await call('RequestPool', { Pool, Options: { vfr: 'lab' } }), /no --ipam-opt vfr/],
    [await call('RequestPool', { Pool: '', V6: true }), /give an IPv6 --subnet/],
    [await call('Other', {}), /no call/],
  ]
  for (const [answer, reason] of refusals) t.match(answer, { Error: reason })
  t.same(await held(), [1])
})

t.test('--ip-range gives the addresses of a range until it is full', async t => {
  const { call, take } = await startHost(t)
  await world.make('ranges', {
    network_id: world.lan.id,
    first: '10.66.0.128',
    last: '10.66.0.129',
  })
  const { PoolID } = await call('RequestPool', { Pool: '10.66.0.0/24', SubPool: '10.66.0.128/31' })
  t.same(await take(1, PoolID), { Address: '10.66.0.128/24' })
  t.same(await take(2, PoolID), { Address: '10.66.0.129/24' })
  t.match(await take(3, PoolID), { Error: /10\.66\.0\.128/ })
  t.same(await take(3, PoolID, '10.66.0.200'), { Address: '10.66.0.200/24' }, '--ip may be outside')
})

t.test('a lost answer and a repeated call take one address', async t => {
  const { way, take, held } = await startHost(t)
  let lost = 0
  way.passes = async path => !path.endsWith('/allocations') || lost++ > 0
  const first = await take(1)
  t.match(first, { Address: /^10\.66\.0\./ })
  t.equal(lost, 2)
  t.same(await take(1), first)
  t.same(await held(), [1])
})

t.test('allocations get the names of their containers', async t => {
  const { addresses, run, take, holders } = await startHost(t)
  await run(1)
  await take(2)
  t.same(await addresses.nameAll(), [])
  t.match(await holders(), [{ hostname: 'app_web_1', mac_address: macOf(1) }, { hostname: null }])
})

t.test('a clean-up frees what is gone, and nothing of containers that start meanwhile', async t => {
  const [{ addresses, engine, run, take, held }, other] = [await startHost(t), await startHost(t)]
  await other.take(1)
  for (const n of [1, 2, 3, 4]) await run(n)
  const [listedLate] = engine.endpoints.splice(1)
  const meanwhile = async () => {
    engine.endpoints.push(listedLate as Endpoint)
    await take(3)
    await take(5)
  }
  t.equal(await addresses.cleanUp(meanwhile), 1)
  t.same(await held(), [1, 2, 3, 5])
  engine.endpoints = []
  t.equal(await addresses.cleanUp(atOnce), 4, 'after a reboot')
  t.same([await held(), await other.held()], [[], [1]])
})

t.test("two machines with one host name neither free nor use each other's addresses", async t => {
  const first = await startHost(t, true, 'ubuntu')
  const second = await startHost(t, true, 'ubuntu')
  await first.run(1)
  await second.take(2)
  t.equal(await second.addresses.cleanUp(atOnce), 1)
  const Address = (await first.holders())[0]?.value
  t.same(await second.call('ReleaseAddress', { PoolID: LAN, Address }), {})
  t.same(await first.held(), [1])
  t.match(await second.take(1), { Error: /another machine with this host name.*IPAM_HOST_NAME/ })
})

t.test('a clean-up that is under way does not free a leftover that is asked for again', async t => {
  const { addresses, way, take, held } = await startHost(t)
  await take(1)
  way.before = async path => void (path.endsWith('/keep') && (await take(1)))
  t.equal(await addresses.cleanUp(atOnce), 0)
  t.same(await held(), [1])
})

t.test('without MACs, a container is known by its address', async t => {
  const { addresses, engine, call, holders } = await startHost(t, false)
  t.match(await call('GetCapabilities'), { RequiresMACAddress: false })
  const take = (Address = '') => call('RequestAddress', { PoolID: LAN, Address, Options: null })
  const [web, gone, fixed] = [await take(), await take(), await take('10.66.0.99')]
  t.not(web.Address, gone.Address)
  t.same(await take('10.66.0.99'), fixed, 'after a crash, its --ip is found again')
  for (const [Name, { Address = '' }] of Object.entries({ web, fixed }))
    engine.endpoints.push({ Name, MacAddress: '', IPv4Address: Address, IPv6Address: '' })
  t.match(await take('10.66.0.99'), { Error: /fixed has the address 10\.66\.0\.99 already/ })
  t.equal(await addresses.cleanUp(atOnce), 1)
  await addresses.nameAll()
  t.same((await holders()).map(({ hostname }) => hostname).sort(), ['fixed', 'web'])
  await call('ReleaseAddress', { PoolID: LAN, Address: '10.66.0.99' })
  t.match(await holders(), [{ hostname: 'web', mac_address: null }])
})

t.test('a failed or partial listing frees nothing', async t => {
  const { addresses, engine, take, held } = await startHost(t)
  await take(1)
  for (engine.failingPath of ['/networks', '/networks/lan'])
    await t.rejects(addresses.cleanUp(atOnce), /with 500/)
  t.same(await held(), [1])
})

t.test('the addresses of a host that never comes back are freed by their holders', async t => {
  const { take, held } = await startHost(t)
  await take(1)
  const environment = { IPAM_SERVER: world.servers.join(), IPAM_API_TOKEN_FILE: world.tokenFile }
  const { out } = await ipam(['holder', 'list', `docker/host-${hostCount}/`, '--json'], environment)
  for (const { name } of JSON.parse(out)) await ipam(['release', '--holder', name], environment)
  t.same(await held(), [])
})

t.test('a revoked token is refused, and a new one needs no restart', async t => {
  const { take } = await startHost(t)
  await world.admin.call({
    method: 'DELETE',
    path: '/api/v1/tokens/{id}',
    params: { id: world.tokenId },
  })
  t.match(await take(1), { Error: /token.*\(401\)/i })
  await world.useToken('allocate', ['10.66.0.0/24'])
  t.match(await take(1), { Address: /^10\.66\.0\./ })
})

t.test('hosts that ask by one name share the next free network', async t => {
  const [a, b] = [await startHost(t), await startHost(t)]
  await world.useToken('manage', ['10.70.0.0/16', 'fd70::/48'])
  for (const [parent, prefix_length, Pool, gateway] of [
    ['10.70.0.0/16', '30', '10.70.0.0/30', '10.70.0.1/30'],
    ['fd70::/48', '64', 'fd70::/64', 'fd70::1/64'],
  ] as const) {
    await world.make('networks', { cidr: parent })
    const asked = {
      Pool: '',
      V6: Pool.includes(':'),
      Options: { parent, prefix_length, name: 'shop' },
    }
    const pool = await a.call('RequestPool', asked)
    t.match(pool, { Pool })
    t.same(await a.gateway(pool.PoolID), { Address: gateway })
    t.same(await b.call('RequestPool', asked), pool)
    t.match(await b.call('RequestPool', asked), { Error: /overlaps a route/ })
  }
  t.same(await a.take(1, '10.70.0.0/30||default'), { Address: '10.70.0.2/30' })
  t.match(await b.take(1, '10.70.0.0/30||default'), { Error: /10\.70\.0\.0\/30/ }, 'it is full')
  t.match(await a.gateway('10.70.0.0/16||default'), { Error: /10\.70\.0\.0\/16 has none/ })
})

t.test(
  'the command refuses a host name that others may have, and a token outside a file',
  async t => {
    const sockets = ['--socket', '--engine-socket'].flatMap(flag => [
      flag,
      join(world.directory, flag),
    ])
    for (const [flags, err] of [
      ['--host-name localhost', /give a --host-name/],
      ['--host-name a/b', /give a --host-name/],
      ['--token secret', /--token-file/],
    ] as const) {
      const args = ['docker-plugin', '--server', ...world.servers, ...sockets, ...flags.split(' ')]
      t.match(await ipam(args), { code: 2, err })
    }
  },
)
