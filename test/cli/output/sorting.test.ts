// Tests that --sort compares values, and not the text that a table shows for them.
import { sortRows } from '../../../src/cli/output/sorting.js'
import { ipam } from '../../support/command-line.js'
import { startImportServer } from '../../support/import-server.js'
import { t } from '../../support/tap.js'

t.test('each kind of value has its own order', async t => {
  for (const values of [
    ['65000:200', '65000:2000', '65000:10000', '4200000000:1'],
    ['2026-01-01T12:00:00Z', '2026-01-01T12:00:00.25Z', '2026-01-01T12:00:00.5Z'],
    ['02:00:00:00:00:09', '02:00:00:00:00:0a,02:00:00:00:00:01', '02:00:00:00:00:10'],
    ['9999999999999999', '18446744073709551616'],
    ['10.0.0.9', '10.0.0.10', '2001:db8::/48', '2001:db8::/64', '2001:db8::a', '2001:db8::10'],
    [{ percent: 0.39 }, { percent: 9.25 }, { percent: 9.5 }, { percent: 98 }],
    [[{ name: 'a' }], [{ name: 'b' }], []],
  ]) {
    const rows = values.map(value => ({ value }))
    t.same([...sortRows(rows.toReversed(), 'value', [])], rows)
  }
})

t.test('lists are sorted by what their columns stand for', async t => {
  const { harness } = await startImportServer(t)
  const cli = (line: string) => ipam(line.split(' '), { IPAM_SERVER: harness.url })
  for (const line of [
    'network add 10.0.2.0/24 --vlan 100 --site c',
    'network add 10.0.1.0/24 --vlan 20 --site b',
    'network add 10.0.0.0/24 --vlan 3 --site a',
    'number create campus vlan 200 299',
    'vlan add 200 --name servers',
    'network edit net-1 --vlan servers',
    'allocate -n net-1 -k 250',
    'allocate -n net-2 -k 24',
    'allocate -n net-3',
    'dhcp set net-2 --range 10.0.1.100-199 --lease-time 1d',
    'dhcp set net-3 --range 10.0.0.100-199 --lease-time 30m',
  ])
    t.match(await cli(line), { code: 0 }, line)
  for (const [line, order] of [
    ['network list --sort -full', /10.0.2.0.*10.0.1.0.*10.0.0.0/s],
    ['network list --sort fullness --json', /10.0.0.0.*10.0.1.0.*10.0.2.0/s],
    ['network list --sort vlan', /10.0.0.0.*10.0.1.0.*10.0.2.0/s],
    ['site list --sort -used', /\nc .*\nb .*\na /],
    ['list --sort network -o csv', /net-3.*net-2.*net-1/s],
    ['list --sort site', /10.0.0.1.*10.0.1.1.*10.0.2.1/s],
  ] as const)
    t.match((await cli(line)).out, order, line)
  const scopes = await ipam(['dhcp', 'list', '--sort', 'lease time'], { IPAM_SERVER: harness.url })
  t.match(scopes.out, /10.0.0.0.*10.0.1.0/s)
})
