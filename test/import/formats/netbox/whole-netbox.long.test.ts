// What `ipam import --from-netbox` brings reads on our NetBox API as it does at its source.
import { once } from 'node:events'
import { createServer, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import type { Test } from 'tap'
import { readNetBox } from '../../../../src/cli/netbox.js'
import { startNetBox } from '../../../http/netbox/netbox.js'
import { ipam } from '../../../support/command-line.js'
import { startImportServer } from '../../../support/import-server.js'
import { t } from '../../../support/tap.js'

t.setTimeout(120_000)

type Lists = { readonly [endpoint: string]: readonly object[] }

const acme = { slug: 'acme' }
const [north, south] = [{ slug: 'north' }, { slug: 'south' }]
const posted: Lists = {
  'extras/tags': [
    { name: 'Deep Blue', slug: 'blue', color: '2196f3' },
    { name: 'Unused', slug: 'unused' },
  ],
  'tenancy/tenants': [
    { name: 'Acme, Inc.', ...acme, comments: 'pays late', tags: [{ slug: 'blue' }] },
  ],
  'dcim/sites': [
    {
      name: 'The North',
      ...north,
      tenant: acme,
      latitude: 1.5,
      physical_address: '1 High Street\nLeeds',
      status: 'planned',
    },
    { name: 'The South', ...south },
  ],
  'ipam/roles': [{ name: 'Guest Access', slug: 'guests', weight: 5 }],
  'ipam/rirs': [
    { name: 'RFC 1918', slug: 'private', is_private: true },
    { name: 'RIPE', slug: 'ripe' },
  ],
  'ipam/route-targets': [{ name: '65000:9', tenant: acme }, { name: '192.0.2.1:7' }],
  'ipam/vrfs': [
    {
      name: 'red',
      rd: '65000:1',
      import_targets: [{ name: '65000:9' }, { name: '192.0.2.1:7' }],
      export_targets: [{ name: '65000:9' }],
    },
  ],
  'ipam/vlan-groups': [north, south].map(site => ({
    name: `Floor ${site.slug}`,
    slug: 'f1',
    scope_type: 'dcim.site',
    scope_id: site,
    vid_ranges: [[5, 200]],
  })),
  'ipam/vlans': [
    { vid: 100, name: 'a', site: north, role: { slug: 'guests' } },
    { vid: 100, name: 'b', site: south, comments: 'two\nlines' },
    { vid: 100, name: 'c', group: { name: 'Floor north' } },
    { vid: 100, name: 'd', group: { name: 'Floor south' } },
    { vid: 100, name: 'e' },
  ],
  'ipam/asn-ranges': [
    { name: 'Ours', slug: 'ours', start: 64512, end: 64600, rir: { slug: 'private' } },
  ],
  'ipam/asns': [{ asn: 64513 }, { asn: 65100, tenant: acme }],
  'ipam/prefixes': [
    ...['a', 'b', 'c', 'd', 'e'].map((name, at) => ({ prefix: `10.0.${at}.0/24`, vlan: { name } })),
    {
      prefix: '10.1.0.0/29',
      vrf: { name: 'red' },
      is_pool: true,
      mark_utilized: true,
      comments: 'ask first',
    },
  ],
  'ipam/aggregates': [
    {
      prefix: '10.0.0.0/8',
      rir: { slug: 'private' },
      date_added: '2020-01-02',
      description: 'RFC 1918',
    },
  ],
  'ipam/ip-addresses': [
    { address: '203.0.113.5/32' },
    { address: '198.51.100.5/24', role: 'vip' },
    { address: '10.1.0.0/29', vrf: { name: 'red' }, comments: 'first' },
    { address: '10.0.0.15/24', tags: [{ slug: 'blue' }] },
  ],
  'ipam/ip-ranges': [
    ['10.0.0.10/24', '10.0.0.19/24'],
    ['10.0.0.30/16', '10.0.0.39/16'],
    ['10.0.1.0/24', '10.0.1.9/24'],
    ['10.0.2.7/24', '10.0.2.7/24'],
    ['192.0.2.10/24', '192.0.2.19/24'],
  ].map(([start_address, end_address]) => ({ start_address, end_address, mark_utilized: true })),
}

/** Without what differs between any two servers. */
function comparable(text: string): readonly string[] {
  const own = /^(id|scope_id|url|display_url|created|last_updated)$/
  const { results } = JSON.parse(text, (name, value) => (own.test(name) ? undefined : value))
  return results.map((one: object) => JSON.stringify(one)).sort()
}

async function startTarget(t: Test) {
  const { url } = (await startImportServer(t)).harness
  const run = (...words: string[]) => ipam(['import', ...words, '--server', url])
  return {
    run,
    list: async (path: string) => (await fetch(`${url}/api/${path}`)).text(),
    json: async (...words: string[]) => JSON.parse((await run(...words, '-o', 'json')).out),
  }
}

/** @param intercept returns true if it has answered */
async function serve(
  t: Test,
  lists: Lists,
  intercept = (_path: string, _response: ServerResponse) => false,
): Promise<string> {
  const server = createServer((request, response) => {
    const path = (request.url ?? '').replace(/^\/api\/|\/\?.*/g, '')
    const results = (lists[path] ?? []).map((one, at) => ({ id: at + 1, ...one }))
    if (!intercept(path, response)) response.end(JSON.stringify({ count: results.length, results }))
  }).listen(0, '127.0.0.1')
  t.teardown(() => server.close())
  await once(server, 'listening')
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`
}

t.test('every list reads as at the source; a second run and an undo leave nothing', async t => {
  const source = await startNetBox(t)
  const made = new Map<string, number>()
  for (const [path, bodies] of Object.entries(posted))
    for (const body of bodies) {
      const { id, address } = await source.create(`${path}/`, body)
      made.set(address, id)
    }
  const nat = { nat_inside: made.get('10.1.0.0/29') }
  const path = `ipam/ip-addresses/${made.get('203.0.113.5/32')}/`
  t.equal((await source.callNetBoxApi('PATCH', path, nat)).status, 200)

  const target = await startTarget(t)
  const from = ['--from-netbox', source.url, '--token', source.token]
  const first = await target.run(...from, '--yes')
  t.equal(first.code, 0, first.out + first.err)
  for (const path of Object.keys(posted)) {
    const { text } = await source.callNetBoxApi('GET', `${path}/`)
    t.strictSame(comparable(await target.list(`${path}/`)), comparable(text), path)
  }
  const { rows } = await target.json(...from, '--dry-run')
  t.strictSame(
    rows.filter((row: { result: string }) => row.result !== 'same'),
    [],
  )

  const undone = await target.run('--undo', /--undo (\w+)/.exec(first.out)?.[1] ?? '')
  t.equal(undone.code, 0, undone.err)
  for (const path of Object.keys(posted))
    t.strictSame(comparable(await target.list(`${path}/`)), [], path)
})

t.test('VRFs of one name stay apart, and the preview shows a clash of rd', async t => {
  const target = await startTarget(t)
  const from = async (vrfs: readonly object[], prefixes: readonly object[] = []) => [
    '--from-netbox',
    await serve(t, { 'ipam/vrfs': vrfs, 'ipam/prefixes': prefixes }),
  ]
  const inVrf = (vrf: object, at: number) => ({
    prefix: '10.0.0.0/24',
    vrf: { id: at + 1, ...vrf },
  })
  const vrfs = [
    { name: 'a', rd: '1:1' },
    { name: 'a', rd: '1:2' },
    { name: 'a' },
    { name: 'default' },
  ]
  await target.run(...(await from(vrfs, vrfs.map(inVrf))), '--yes')
  const later = [{ name: 'a', rd: '1:9' }]
  await target.run(...(await from(later, later.map(inVrf))), '--yes')
  const { results } = JSON.parse(await target.list('ipam/prefixes/'))
  t.strictSame(
    results.map(({ vrf }: { vrf: { name: string; rd: string } }) => [vrf.name, vrf.rd]),
    [
      ['a', '1:1'],
      ['a (1:2)', '1:2'],
      ['a (3)', null],
      ['default (4)', null],
      ['a (1:9)', '1:9'],
    ],
  )
  const { rows } = await target.json(...(await from([{ name: 'b', rd: '1:1' }])), '--dry-run')
  t.match(rows, [{ result: 'refused', reason: 'the VRF a has its rd 1:1' }])
})

t.test(
  'a prefix and an aggregate of one CIDR both arrive, and notes say what does not',
  async t => {
    const lists = {
      'ipam/aggregates': [{ prefix: '10.0.0.0/8', rir: { name: 'RIPE', slug: 'ripe' } }],
      'ipam/prefixes': [
        { prefix: '10.0.0.0/8', description: 'all', tenant: { name: 'Acme', ...acme } },
      ],
      'ipam/services': [{}, {}],
      'ipam/vlans': [{ vid: 5, name: 'a', qinq_role: { value: 'svlan' } }],
    }
    const url = await serve(
      t,
      lists,
      (path, response) => path === 'tenancy/tenants' && !!response.writeHead(403).end(),
    )
    const target = await startTarget(t)
    const { notes } = await target.json('--from-netbox', url, '--yes')
    t.strictSame(notes, [
      'NetBox also has what is not kept here: 2 ipam/services, 1 qinq_role of ipam/vlans.',
      'The token may not read tenancy/tenants, so these may be incomplete.',
    ])
    t.match(JSON.parse(await target.list('ipam/aggregates/')).results, [
      { rir: { name: 'RIPE' }, tenant: null, description: /^$/ },
    ])
    t.match(JSON.parse(await target.list('ipam/prefixes/')).results, [
      { tenant: { name: 'Acme' }, description: 'all' },
    ])
  },
)

t.test('VLANs that are here already are not made twice, and a nested VRF needs no id', async t => {
  const target = await startTarget(t)
  const group = { name: 'Floor 1', slug: 'f1' }
  const vlans = [
    { vid: 7, name: 'a', group },
    { vid: 8, name: 'b', site: north },
  ]
  // A CSV puts them where earlier releases put a NetBox's.
  const file = join(
    t.testdir({ 'vlans.csv': 'VID,Name,Site,Group\n7,a,,Floor 1\n8,b,North,\n' }),
    'vlans.csv',
  )
  await target.run(file, '--yes')
  const vrfs = [
    { name: 'a', rd: '1:1' },
    { name: 'a', rd: '1:2' },
  ]
  const prefixes = vlans.map(({ vid, name }, at) => ({
    prefix: '10.0.0.0/24',
    vrf: vrfs[at],
    vlan: { id: at + 1, vid, name },
  }))
  const lists = {
    'ipam/vlan-groups': [group],
    'ipam/vlans': vlans,
    'ipam/vrfs': vrfs,
    'ipam/prefixes': prefixes,
  }
  await target.run('--from-netbox', await serve(t, lists), '--yes')
  t.equal(JSON.parse(await target.list('ipam/vlans/')).count, 2)
  t.match(JSON.parse(await target.list('ipam/prefixes/')).results, [
    { vrf: { rd: '1:1' }, vlan: { name: 'a' } },
    { vrf: { rd: '1:2' }, vlan: { name: 'b' } },
  ])
})

t.test('a 429 is waited out, but not for ever', async t => {
  const read = async (refusals: number, after: string) => {
    let left = refusals
    const url = await serve(
      t,
      { 'ipam/vrfs': [{ name: 'a' }] },
      (_path, response) => left-- > 0 && !!response.writeHead(429, { 'retry-after': after }).end(),
    )
    return JSON.parse(String((await readNetBox({ url, token: null, ca: null }, () => {})).bytes))
  }
  for (const after of ['0', 'Wed, 21 Oct 2015 07:28:00 GMT'])
    t.match((await read(3, after)).netbox['ipam/vrfs'], [{ name: 'a' }], after)
  await t.rejects(read(99, '0'), /refused ipam\/vrfs.*429/)
  await t.rejects(read(1, '86400'), /refused ipam\/vrfs.*429/)
})
