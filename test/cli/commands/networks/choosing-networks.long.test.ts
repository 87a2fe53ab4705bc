// Tests both families at once, lists of networks and filters, against a real HTTP server.
import type { Test } from 'tap'
import { startScoped } from '../../../http/access/scoped.js'
import { ipam } from '../../../support/command-line.js'
import { t } from '../../../support/tap.js'

/** The networks are net-5 and up. */
async function start(t: Test, networks: readonly string[]) {
  const { office, make } = await startScoped(t)
  const environment = {
    IPAM_SERVER: office.harness.url,
    IPAM_API_TOKEN: await office.token('admin'),
  }
  const cli = (line: string) => ipam(line.split(' '), environment)
  const values = async (line: string, field = 'ip'): Promise<unknown[]> => {
    const { code, out, err } = await cli(`${line} --json`)
    if (code !== 0) throw new Error(`${line}: ${err}`)
    return [JSON.parse(out)].flat().map(row => row[field])
  }
  for (const network of networks) await values(`network add ${network}`)
  return { cli, values, make }
}

t.test('a host gets both families or neither', async t => {
  const { cli, values } = await start(t, ['192.0.2.0/24', '2001:db8::/64', '2001:db8:1::1/128'])
  const out = '192.0.2.1 allocated as alloc-1.\n2001:db8::1 allocated as alloc-2.\n'
  for (const err of ['', 'web had them already.\n'])
    t.same(await cli('allocate -n net-6 -n 192.0.2.0/24 -H web --holder web'), {
      code: 0,
      out,
      err,
    })
  t.same(await values('allocate -n net-5 -n net-7 --ip 192.0.2.9 --force'), [
    '192.0.2.9',
    '2001:db8:1::1',
  ])
  t.match(await cli('allocate -n net-5 -n net-7 -H db'), {
    code: 1,
    err: /IPv6 was refused, so nothing/,
  })
  t.same(await values('list --exact-hostname db'), [])
  t.same(await values('allocate --ip 2001:db8::7 --ip 192.0.2.7'), ['192.0.2.7', '2001:db8::7'])
})

t.test('no option of allocate is dropped without a word', async t => {
  const { cli, values } = await start(t, ['192.0.2.0/24', '2001:db8::/64'])
  for (const options of [
    '--ip 192.0.2.1 --ip 192.0.2.2',
    '--ip 192.0.2.1 --ip 2001:db8::1',
    '-n net-4 --ip 192.0.2.1',
    '-n net-6 --range a',
    '-n net-6 --prefix-length 28',
    '--site berlin',
  ])
    t.has(await cli(`allocate -n net-5 ${options}`), { code: 2 }, options)
  t.same(await values('list'), [])
  t.same(await values('allocate -n net-5 -H a -H a -t x,y -t z,x', 'tags'), [['x', 'y', 'z']])
  for (const options of ['-H a -H b', '-k 1 --count 2', '-f a=1 -f a=2', '-o csv -o json'])
    t.match(
      await cli(`allocate -n net-5 ${options}`),
      { code: 0, err: /^warning: .* the last one counts/ },
      options,
    )
})

const PLAN = [
  '172.16.0.0/16 --site berlin --status container -t top',
  '172.16.0.1/32 --site berlin --role servers',
  '172.16.1.0/24 --site berlin --role servers --vlan 20 -t pci --tenant acme',
  '2001:db8::/64 --site berlin --role servers --vlan 20',
]

t.test('addresses come from the first network with room', async t => {
  const { cli, values } = await start(t, PLAN)
  for (const [options, ips] of [
    ['--site berlin --role servers', ['172.16.0.1']],
    ['--site berlin --role servers', ['172.16.1.1']],
    ['--vlan 20 --family 6,4', ['172.16.1.2', '2001:db8::1']],
    ['--network-tags pci --network-tags other -t mine', ['172.16.1.3']],
    ['--parent 172.16.0.0/16 --vrf default -k 2', ['172.16.1.4']],
    ['--tenant acme --prefix-length 28', ['172.16.1.16']],
    ['-n net-6 -n net-8 -n net-7 -n net-4', ['172.16.1.6', '2001:db8::2']],
    ['-n net-4 -n net-7', ['10.2.0.1']],
  ] as const)
    t.same(await values(`allocate ${options}`), ips, options)
  t.match(await cli('allocate --site paris'), { code: 1, err: /No network/ })
  t.match(await cli('allocate --tenant acme -k 250'), { code: 1, err: /free space/ })
  t.has(await cli('allocate --site='), { code: 1 })
  for (const options of ['--vrf default', '--family 5', '--network-tags ,', '-n net-4 --network='])
    t.has(await cli(`allocate ${options}`), { code: 2 }, options)
})

t.test('networks are listed and added by filters', async t => {
  const { cli, values } = await start(t, PLAN)
  await cli('vrf add blue')
  for (const [options, ids] of [
    ['--tags pci,top', ['net-5', 'net-7']],
    ['--vlan 20', ['net-7', 'net-8']],
    ['--vlan 20 --family 6', ['net-8']],
    ['--parent 172.16.0.0/16', ['net-6', 'net-7']],
    ['--parent net-5 --all-vrfs', ['net-6', 'net-7']],
  ] as const)
    t.same(await values(`network list ${options}`, 'id'), ids, options)
  const add = 'network add --prefix-length 24'
  t.match(await cli(`${add} --parent-tags top --dry-run`), { code: 0, out: /172\.16\.2\.0\/24/ })
  for (const [options, cidr] of [
    ['--parent net-6 --parent 172.16.0.0/16 --parent net-1', '172.16.2.0/24'],
    ['--parent-site berlin --parent-status container --family 4 --site spandau', '172.16.3.0/24'],
    ['--parent-within 10.0.0.0/8 --vrf default', '10.1.0.0/24'],
  ] as const)
    t.same(await values(`${add} ${options}`, 'cidr'), [cidr], options)
  t.same(await values('network list --site spandau', 'cidr'), ['172.16.3.0/24'])
  t.has(await cli(`${add} --parent net-5 --parent-site berlin`), { code: 2 })
})

t.test('warnings are printed, those of a transaction too', async t => {
  const { cli, make } = await start(t, [
    '192.0.2.0/24 --status container',
    '2001:db8::/64 --status deprecated',
  ])
  await make('/api/custom-fields', {
    entity_type: 'ip',
    field_name: 'rack',
    field_type: 'text',
    is_required: true,
  })
  t.match(await cli('allocate -n net-5'), { code: 0, err: /warning: .*container/ })
  const { err } = await cli('allocate -n net-5 -n net-6')
  t.same(err.match(/container|deprecated|rack/g)?.sort(), ['container', 'deprecated', 'rack'])
})
