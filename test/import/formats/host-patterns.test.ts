// Ansible's ranges of hosts.
import { HostPatterns } from '../../../src/import/formats/host-patterns.js'
import { t } from '../../support/tap.js'
import { summarizeRows } from '../summary.js'

t.test('a pattern stands for the hosts that Ansible gives it', async t => {
  const examples = {
    '10.0.0.[1:3]': '10.0.0.1 10.0.0.2 10.0.0.3',
    'web[08:12:2].corp': 'web08.corp web10.corp web12.corp',
    'db-[a:e:2]': 'db-a db-c db-e',
    '10.0.[:1].[9:10]': '10.0.0.9 10.0.0.10 10.0.1.9 10.0.1.10',
  }
  for (const [pattern, hosts] of Object.entries(examples))
    t.equal(new HostPatterns().expand(pattern).join(' '), hosts)
  for (const invalid of ['a[3:1]', 'a[01:100]', 'a[1:3:0]', 'a[1:c]', '[2001:db8::1]'])
    t.same(new HostPatterns().expand(invalid), [invalid])
})

t.test('the patterns of a file are limited together', async t => {
  t.throws(() => new HostPatterns().expand('a[0:9999999999]'), /more than 100000 hosts/)
  const patterns = new HostPatterns()
  patterns.expand('a[1:10]')
  t.throws(() => patterns.expand('10.[1:100].[1:100].[1:10]'), /more than 100000 hosts/)
})

t.test('inventories are read with their ranges', async t => {
  t.same(summarizeRows('[web]\n10.0.0.[08:10:2]:22\n[1:1]a\n[all]\n1a ansible_host=10.0.0.5'), [
    'address 10.0.0.8 tags=group=web',
    'address 10.0.0.10 tags=group=web',
    'address 10.0.0.5 hostname=1a tags=group=web all',
  ])
  for (const file of [
    '10.0.0.[1:2] ansible_user=root',
    'web:\n  hosts:\n    10.0.0.[1:2]:',
    '{"web": {"hosts": ["10.0.0.[1:2]"]}}',
  ])
    t.same(summarizeRows(file), ['address 10.0.0.1', 'address 10.0.0.2'], file)
})
