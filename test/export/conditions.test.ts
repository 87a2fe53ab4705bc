// Tests that an export accepts the same filters as the lists and the search.

import { startHarness } from '../http/harness.js'
import { ipam } from '../support/command-line.js'
import { t } from '../support/tap.js'

t.test('only entries that match the filters are exported', async t => {
  const harness = await startHarness(t)
  const create = (path: string, body: object) => harness.call('POST', `/api/v1/${path}`, body)
  await create('vrfs', { name: 'lab', description: 'Bench' })
  await create('networks', { cidr: '10.0.0.0/24', description: 'Büro Süd', tags: ['site=fra'] })
  await create('networks', { cidr: '10.0.1.0/24', description: 'Storage', tags: ['site=ber'] })
  await create('networks', { cidr: '10.0.0.0/24', vrf: 'lab' })
  const mac_address = '02:00:5e:10:00:2a'
  await create('allocations/bulk', {
    steps: [
      { allocate: { network_id: 'net-1', ip: '10.0.0.5', hostname: 'web-1', tags: ['env=test'] } },
      { allocate: { network_id: 'net-1', ip: '10.0.0.6', hostname: 'web-2', ttl_hours: 1 } },
      { allocate: { network_id: 'net-2', ip: '10.0.1.5', hostname: 'nas-1', mac_address } },
      { allocate: { network_id: 'net-2', count: 4, hostname: 'pods' } },
      { allocate: { network_id: 'net-3', ip: '10.0.0.5', hostname: 'web-lab' } },
      { reserve: { network_id: 'net-1', ip: '10.0.0.9', reason: 'for the printer' } },
    ],
  })
  // A second MAC for the same address puts it in the state `conflict`.
  await harness.call('PATCH', '/api/v1/allocations/alloc-3', { mac_address: '02:00:5e:10:00:2b' })
  await create('number-pools', { name: 'vlans', kind: 'vlan', range_start: 100, range_end: 199 })
  await create('number-pools', { name: 'guests', kind: 'vlan', range_start: 200, range_end: 299 })
  await create('number-pools/vlans/allocate', { value: '100' })
  await create('number-pools/guests/allocate', { value: '200' })
  type Entry = { [field: string]: string | undefined }
  const names = (entries: readonly Entry[]) =>
    entries.map(one => one.hostname ?? one.number ?? one.address ?? one.network ?? one.vrf)
  const exportedNames = async (query: object) => {
    const parameters = new URLSearchParams({ format: 'json', ...query })
    const response = await fetch(`${harness.url}/api/v1/export?${parameters}`)
    return names(((await response.json()) as { entries: readonly Entry[] }).entries)
  }
  const cases: readonly (readonly [object, readonly string[]])[] = [
    [{ q: 'web' }, ['web-1', 'web-2', 'web-lab']],
    [{ q: 'süd' }, ['10.0.0.0/24']],
    [{ q: '0200.5e10.002b' }, ['nas-1']],
    [{ q: 'printer' }, ['10.0.0.9']],
    [{ q: 'web', vrf: 'lab' }, ['web-lab']],
    [{ q: 'bench' }, ['lab']],
    [{ tags: 'site=*,env=test' }, ['10.0.0.0/24', 'web-1', '10.0.1.0/24']],
    [{ tags: 'site=fra', entries: 'network' }, ['10.0.0.0/24']],
    [{ state: 'used', network: '10.0.0.0/24', vrf: 'default' }, ['web-1', 'web-2']],
    [{ state: 'conflict,reserved' }, ['nas-1', '10.0.0.9']],
    [{ state: 'block' }, ['pods']],
    [{ expires_before: '2024-01-16' }, ['web-2']],
    // The pool, which shows its first number, and the allocated number.
    [{ pool: 'guests' }, ['200', '200']],
    [{ pool: 'guests', entries: 'number' }, ['200']],
    [{ q: 'nobody' }, []],
  ]
  for (const [query, expected] of cases)
    t.same(await exportedNames(query), expected, JSON.stringify(query))
  t.equal((await harness.call('GET', '/api/v1/export?state=free')).status, 400)

  const args = ['export', '--format', 'json', '--search', 'web', '--tags', 'env=*']
  const { out } = await ipam(args, { IPAM_SERVER: harness.url })
  t.same(names(JSON.parse(out).entries), ['web-1'], 'the CLI passes the filters too')
})
