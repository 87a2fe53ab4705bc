// Networks by CIDR, addresses in any notation, and nothing taken by guess.
import { once } from 'node:events'
import { type AddressInfo, connect, createServer } from 'node:net'
import t, { type Test } from 'tap'
import { Client } from '../../src/cli/client.js'
import { startHarness } from '../http/harness.js'
import { ipam } from '../support/command-line.js'

async function begun(t: Test) {
  const harness = await startHarness(t)
  return (...args: string[]) => ipam(args, { IPAM_SERVER: harness.url })
}

t.test('a network is named by its CIDR wherever its id is taken', async t => {
  const on = await begun(t)
  await on('network', 'add', '10.1.0.0/24')
  t.match(await on('allocate', '-n', '10.1.0.0/24', '-H', 'web-1'), { out: /^10\.1\.0\.1 alloc/ })
  t.match(await on('list', '-n', '10.1.0.0/24'), { code: 0, out: /web-1/ })
  // As an interface has it.
  t.match(await on('network', 'show', '10.1.0.7/24'), { code: 0, out: /id: +net-1\n/ })
  t.match(await on('network', 'stats', '10.1.0.0/24'), { code: 0, out: /allocated_ips: +1\n/ })
  t.match(await on('network', 'add', '--parent', '10.1.0.0/24', '--prefix-length', '28'), {
    code: 0,
    out: /added as net-2/,
  })
  t.match(await on('release', '10.1.0.1', '-n', '10.1.0.0/24'), { code: 0 })
  t.match(await on('network', 'delete', '10.1.0.0/24'), { code: 0 })
})

t.test('an unknown network is an error, never an empty list', async t => {
  const on = await begun(t)
  await on('network', 'add', '10.1.0.0/24')
  t.match(await on('list', '-n', '10.1.0.0/24'), { code: 0, out: 'No allocations found.\n' })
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
    t.match(await on(...args), { code: 1, out: '', err: message }, args.join(' '))
})

t.test('what is live in two VRFs is released by name only', async t => {
  const harness = await startHarness(t)
  const on = (...args: string[]) => ipam(args, { IPAM_SERVER: harness.url })
  harness.gateway.apply({ type: 'vrf.create', name: 'blue', description: null })
  await on('network', 'add', '172.31.0.0/16')
  await on('network', 'add', '172.31.0.0/16', '--vrf', 'blue')
  await on('allocate', '-n', 'net-1', '--ip', '172.31.9.5', '-H', 'web-1')
  await on('allocate', '-n', '172.31.0.0/16', '--vrf', 'blue', '--ip', '172.31.9.5', '-H', 'db-1')
  t.match(await on('release', '172.31.9.5'), {
    code: 1,
    err: /alloc-1 \(web-1\) in 172\.31\.0\.0\/16 of VRF default, alloc-2 \(db-1\) .* VRF blue/,
  })
  t.match(await on('network', 'delete', '172.31.0.0/16'), {
    code: 1,
    err: /net-1 in VRF default, net-2 in VRF blue/,
  })
  t.match((await on('list')).out, /web-1.*\n.*db-1/, 'both are as they were')
  t.match(await on('release', '172.31.9.5', '--vrf', 'blue'), { code: 0 })
  t.notMatch((await on('list')).out, /db-1/)
  t.match(await on('release', '172.31.9.5'), { code: 0 }, 'one is left')
  t.match(await on('list'), { out: 'No allocations found.\n' })
})

t.test('addresses, runs and blocks are found in any notation', async t => {
  const on = await begun(t)
  await on('network', 'add', '2001:db8::/64')
  await on('network', 'add', '10.0.0.0/24')
  const named: readonly [readonly string[], string][] = [
    [['--ip', '2001:db8::a'], '2001:0DB8:0:0:0:0:0:000A'],
    [['--ip', '2001:db8::a'], '2001:DB8::A/128'],
    [['-k', '3'], '2001:db8::1-2001:db8:0::3'],
    [['-k', '3'], '2001:DB8::1'],
    [['--prefix-length', '126'], '2001:DB8::4/126'],
  ]
  for (const [args, name] of named) {
    t.match(await on('allocate', '-n', '2001:db8::/64', ...args), { code: 0 })
    t.match(await on('release', name), { code: 0, out: `${name} released.\n` }, name)
  }
  await on('allocate', '-n', 'net-2', '-k', '4')
  for (const name of ['10.0.0.2', '10.0.0.1-10.0.0.3', '10.0.0.1/32', '10.0.0.1/30'])
    t.match(await on('release', name), { code: 1, err: /is a part of alloc-6/ }, name)
  t.match(await on('list', '--ip', '10.0.0.3'), { out: /10\.0\.0\.1-10\.0\.0\.4/ })
  t.match(await on('release', '10.0.0.01'), { code: 1, err: /10\.0\.0\.01.*\(400\)/ })
})

t.test('a write whose answer is lost is not done again at the next server', async t => {
  const { url } = await startHarness(t)
  // Passes the request on, and breaks off when the answer comes.
  const dying = createServer(client => {
    const node = connect(Number(new URL(url).port), '127.0.0.1')
    client.pipe(node).once('data', () => [client, node].map(socket => socket.destroy()))
  })
  await once(dying.listen(0, '127.0.0.1'), 'listening')
  t.teardown(() => dying.close())
  await ipam(['network', 'add', '10.1.0.0/24'], { IPAM_SERVER: url })
  const both = `http://127.0.0.1:${(dying.address() as AddressInfo).port},${url}`
  const { out } = await ipam(['allocate', '-n', 'net-1'], { IPAM_SERVER: both })
  t.equal(out, '10.1.0.1 allocated as alloc-1.\n')
})

t.test('a server that hangs is passed over', async t => {
  const { url } = await startHarness(t)
  const silent = createServer(socket => socket.resume())
  await once(silent.listen(0, '127.0.0.1'), 'listening')
  t.teardown(() => silent.close())
  const servers = [`http://127.0.0.1:${(silent.address() as AddressInfo).port}`, url]
  const client = new Client({ servers, token: null, ca: null, timeoutMs: 3000 })
  t.same(await client.call({ method: 'GET', path: '/api/v1/networks' }), [])
})

t.test('leases that end soon, of one network or of all', async t => {
  const on = await begun(t)
  for (const [cidr = '', ...more] of [
    ['10.1.0.0/24', '-T', '1'],
    ['10.2.0.0/24', '-T', '2'],
    ['10.3.0.0/24'],
  ]) {
    await on('network', 'add', cidr)
    await on('allocate', '-n', cidr, ...more)
  }
  const listed = async (...args: string[]) => (await on('list', ...args)).out.match(/10\.\d\.0\.1/g)
  t.same(await listed('--expires-before', '2999-01-01'), ['10.1.0.1', '10.2.0.1'])
  t.same(await listed('--expires-before', '2999-01-01', '-n', '10.2.0.0/24'), ['10.2.0.1'])
  t.match(await on('list', '--conflict'), { code: 0, out: /No allocations/ })
})

t.test('search finds addresses and networks', async t => {
  const on = await begun(t)
  await on('network', 'add', '10.1.0.0/24', '-d', 'web servers')
  await on('allocate', '-n', 'net-1', '-H', 'web-1')
  t.match((await on('search', 'web')).out, /10\.1\.0\.1 +used .*web-1.*\n10\.1\.0\.0\/24 +network/)
  t.match((await on('search', '10.1.0.9')).out, /10\.1\.0\.9 +free/)
  t.match(await on('search', 'web', 'mail'), { code: 0, out: 'Nothing found.\n' })
})
