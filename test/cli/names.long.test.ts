// Tests how commands identify networks and allocations (by id, CIDR or address, never by guessing), plus failover
// between servers, list filters and search.
import { once } from 'node:events'
import { type AddressInfo, connect, createServer } from 'node:net'
import type { Test } from 'tap'
import { Client } from '../../src/client/index.js'
import { startHarness } from '../http/harness.js'
import { ipam } from '../support/command-line.js'
import { t } from '../support/tap.js'

async function startCli(t: Test) {
  const harness = await startHarness(t)
  return (...args: string[]) => ipam(args, { IPAM_SERVER: harness.url })
}

t.test('a CIDR is accepted wherever a network id is', async t => {
  const cli = await startCli(t)
  await cli('network', 'add', '10.1.0.0/24')
  t.match(await cli('allocate', '-n', '10.1.0.0/24', '-H', 'web-1'), { out: /^10\.1\.0\.1 alloc/ })
  t.match(await cli('list', '-n', '10.1.0.0/24'), { code: 0, out: /web-1/ })
  // With host bits set, as in an interface address.
  t.match(await cli('network', 'show', '10.1.0.7/24'), { code: 0, out: /id: +net-1\n/ })
  t.match(await cli('network', 'stats', '10.1.0.0/24'), { code: 0, out: /allocated_ips: +1\n/ })
  t.match(await cli('network', 'add', '--parent', '10.1.0.0/24', '--prefix-length', '28'), {
    code: 0,
    out: /added as net-2/,
  })
  t.match(await cli('release', '10.1.0.1', '-n', '10.1.0.0/24'), { code: 0 })
  t.match(await cli('network', 'delete', '10.1.0.0/24'), { code: 0 })
})

t.test('an unknown network is an error, never an empty list', async t => {
  const cli = await startCli(t)
  await cli('network', 'add', '10.1.0.0/24')
  t.match(await cli('list', '-n', '10.1.0.0/24'), { code: 0, out: 'No allocations found.\n' })
  const table: readonly [readonly string[], RegExp][] = [
    [['list', '-n', '10.2.0.0/24'], /there is no network 10\.2\.0\.0\/24/],
    [['list', '-n', 'net-9'], /Network net-9 not found.*\(404\)/],
    [['list', '-n', 'net-9', '--json'], /net-9/],
    [['list', '-n', 'office'], /office/],
    [['list', '--vrf', 'blue'], /VRF blue not found/],
    [['allocate', '-n', '10.1.0.0/25'], /there is no network 10\.1\.0\.0\/25/],
    [['network', 'show', '10.1.0.0/24', '--vrf', 'blue'], /VRF blue not found/],
  ]
  for (const [args, message] of table)
    t.match(await cli(...args), { code: 1, out: '', err: message }, args.join(' '))
})

t.test('an address allocated in two VRFs is released only if the VRF or id is given', async t => {
  const harness = await startHarness(t)
  const cli = (...args: string[]) => ipam(args, { IPAM_SERVER: harness.url })
  harness.gateway.apply({ type: 'vrf.create', name: 'blue', description: null })
  await cli('network', 'add', '172.31.0.0/16')
  await cli('network', 'add', '172.31.0.0/16', '--vrf', 'blue')
  await cli('allocate', '-n', 'net-1', '--ip', '172.31.9.5', '-H', 'web-1')
  await cli('allocate', '-n', '172.31.0.0/16', '--vrf', 'blue', '--ip', '172.31.9.5', '-H', 'db-1')
  t.match(await cli('release', '172.31.9.5'), {
    code: 1,
    err: /alloc-1 \(web-1\) in 172\.31\.0\.0\/16 of VRF default, alloc-2 \(db-1\) .* VRF blue/,
  })
  t.match(await cli('network', 'delete', '172.31.0.0/16'), {
    code: 1,
    err: /net-1 in VRF default, net-2 in VRF blue/,
  })
  t.match((await cli('list')).out, /web-1.*\n.*db-1/, 'both are unchanged')
  t.match(await cli('release', '172.31.9.5', '--vrf', 'blue'), { code: 0 })
  t.notMatch((await cli('list')).out, /db-1/)
  t.match(
    await cli('release', '172.31.9.5'),
    { code: 0 },
    'with only one left, the address is unambiguous',
  )
  t.match(await cli('list'), { out: 'No allocations found.\n' })
})

t.test('addresses, ranges and blocks are found in any notation', async t => {
  const cli = await startCli(t)
  await cli('network', 'add', '2001:db8::/64')
  await cli('network', 'add', '10.0.0.0/24')
  // The options of `allocate` (-k is the number of addresses), and the notation given to `release`.
  const cases: readonly [readonly string[], string][] = [
    [['--ip', '2001:db8::a'], '2001:0DB8:0:0:0:0:0:000A'],
    [['--ip', '2001:db8::a'], '2001:DB8::A/128'],
    [['-k', '3'], '2001:db8::1-2001:db8:0::3'],
    [['-k', '3'], '2001:DB8::1-2001:DB8::3'],
    [['--prefix-length', '126'], '2001:DB8::4/126'],
  ]
  for (const [args, name] of cases) {
    t.match(await cli('allocate', '-n', '2001:db8::/64', ...args), { code: 0 })
    t.match(await cli('release', name), { code: 0, out: `${name} released.\n` }, name)
  }
  await cli('allocate', '-n', 'net-2', '-k', '4')
  for (const name of ['10.0.0.1', '10.0.0.2', '10.0.0.1-10.0.0.3', '10.0.0.1/32', '10.0.0.1/30'])
    t.match(await cli('release', name), { code: 1, err: /is a part of alloc-6/ }, name)
  t.match(await cli('list', '--ip', '10.0.0.3'), { out: /10\.0\.0\.1-10\.0\.0\.4/ })
  t.match(await cli('release', '10.0.0.01'), { code: 1, err: /10\.0\.0\.01.*\(400\)/ })
})

t.test('a write whose response is lost is not applied again on the next server', async t => {
  const { url } = await startHarness(t)
  // A proxy that forwards the request and drops the connection when the response arrives.
  const lossyProxy = createServer(client => {
    const node = connect(Number(new URL(url).port), '127.0.0.1')
    client.pipe(node).once('data', () => [client, node].map(socket => socket.destroy()))
  })
  await once(lossyProxy.listen(0, '127.0.0.1'), 'listening')
  t.teardown(() => lossyProxy.close())
  await ipam(['network', 'add', '10.1.0.0/24'], { IPAM_SERVER: url })
  const servers = `http://127.0.0.1:${(lossyProxy.address() as AddressInfo).port},${url}`
  const { out } = await ipam(['allocate', '-n', 'net-1'], { IPAM_SERVER: servers })
  t.equal(out, '10.1.0.1 allocated as alloc-1.\n')
})

t.test('a server that hangs is skipped', async t => {
  const { url } = await startHarness(t)
  const silent = createServer(socket => socket.resume())
  await once(silent.listen(0, '127.0.0.1'), 'listening')
  t.teardown(() => silent.close())
  const servers = [`http://127.0.0.1:${(silent.address() as AddressInfo).port}`, url]
  const client = new Client({ servers, token: null, ca: null, timeoutMs: 3000 })
  t.same(await client.call({ method: 'GET', path: '/api/v1/networks' }), [])
})

t.test('--expires-before lists leases in one network or in all', async t => {
  const cli = await startCli(t)
  // -T makes the allocation a lease of that many hours.
  for (const [cidr = '', ...leaseArgs] of [
    ['10.1.0.0/24', '-T', '1'],
    ['10.2.0.0/24', '-T', '2'],
    ['10.3.0.0/24'],
  ]) {
    await cli('network', 'add', cidr)
    await cli('allocate', '-n', cidr, ...leaseArgs)
  }
  const listed = async (...args: string[]) =>
    (await cli('list', ...args)).out.match(/10\.\d\.0\.1/g)
  t.same(await listed('--expires-before', '2999-01-01'), ['10.1.0.1', '10.2.0.1'])
  t.same(await listed('--expires-before', '2999-01-01', '-n', '10.2.0.0/24'), ['10.2.0.1'])
  t.match(await cli('list', '--conflict'), { code: 0, out: /No allocations/ })
})

t.test('search finds addresses and networks', async t => {
  const cli = await startCli(t)
  await cli('network', 'add', '10.1.0.0/24', '-d', 'web servers')
  await cli('allocate', '-n', 'net-1', '-H', 'web-1')
  t.match((await cli('search', 'web')).out, /10\.1\.0\.1 +used .*web-1.*\n10\.1\.0\.0\/24 +network/)
  t.match((await cli('search', '10.1.0.9')).out, /10\.1\.0\.9 +free/)
  t.match(await cli('search', 'web', 'mail'), { code: 0, out: 'Nothing found.\n' })
})
