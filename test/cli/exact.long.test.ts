// Tests the options that name one thing exactly, against a real HTTP server.

import { startHarness } from '../http/harness.js'
import { ipam } from '../support/command-line.js'
import { t } from '../support/tap.js'

t.test('addresses are listed by their whole name or MAC', async t => {
  const harness = await startHarness(t)
  const cli = (line: string) => ipam(line.split(' '), { IPAM_SERVER: harness.url })
  await cli('network add 10.0.0.0/24')
  await cli('allocate -n net-1 -H sw-2 -T 1')
  await cli('allocate -n net-1 -H sw-20 -T 1 --mac aa:bb:cc:00:00:01')
  for (const [options, names] of [
    ['--hostname sw-2', ['sw-2', 'sw-20']],
    ['--exact-hostname SW-2', ['sw-2']],
    ['--exact-hostname sw-2 --expires-before 2999-01-01', ['sw-2']],
    ['--mac AABB.CC00.0001 -n 10.0.0.0/24 --vrf default', ['sw-20']],
  ] as const) {
    const rows: { hostname: string }[] = JSON.parse((await cli(`list ${options} --json`)).out)
    t.same(
      rows.map(row => row.hostname),
      names,
      options,
    )
  }
  t.match(await cli('list --mac aa'), { code: 1, err: /must be a MAC address/ })
  t.has(await cli('list --exact-hostname='), { code: 2 })
  for (const ended of ['--all', '--status released'])
    t.has(await cli(`list --exact-hostname sw-2 ${ended}`), { code: 2 })
})

t.test('a chosen number is taken', async t => {
  const harness = await startHarness(t)
  const cli = (line: string) => ipam(line.split(' '), { IPAM_SERVER: harness.url })
  await cli('number create vlans vlan 10 99')
  t.has(await cli('number allocate vlans --value 20'), { out: '20 allocated from vlans.\n' })
  for (const value of ['20', '100', 'x'])
    t.has(await cli(`number allocate vlans --value ${value}`), { code: 1 }, value)
})

t.test('an unset variable does not widen a command', async t => {
  const harness = await startHarness(t, {}, '10.0.0.0/24')
  const cli = (line: string) => ipam(line.split(' '), { IPAM_SERVER: harness.url })
  for (const line of [
    'list --hostname=',
    'list --ip=',
    'list -n ',
    'network list --vrf=',
    'export --pool=',
    'release --holder ci --pool=',
    'holder list ',
    'dhcp why ',
    'dhcp rule add net-1 phones --mac=',
    'token create --from=',
    'token create --for=',
    'webhook add https://receiver.invalid/ --cidr=',
    'zone key add example.com certbot --names=,',
  ])
    t.match(await cli(line), { code: 2, err: /is empty; give it a value|A value is needed/ }, line)
  for (const line of ['export --search=', 'network edit net-1 --description='])
    t.has(await cli(line), { code: 0 }, line)
})
