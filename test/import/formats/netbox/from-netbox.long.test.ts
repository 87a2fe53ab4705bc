// Tests `ipam import --from-netbox`. This project's NetBox-compatible API stands in for NetBox; features that only a
// real NetBox has are tested with canned responses.
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { readNetBox } from '../../../../src/cli/netbox.js'
import { startNetBox } from '../../../http/netbox/netbox.js'
import { ipam } from '../../../support/command-line.js'
import { startImportServer } from '../../../support/import-server.js'
import { t } from '../../../support/tap.js'
import { parseImportFile } from '../../read.js'

t.test("NetBox's data is imported, and a second import changes nothing", async t => {
  const netbox = await startNetBox(t)
  await netbox.create('tenancy/tenants/', { name: 'Acme', slug: 'acme' })
  const vrf = await netbox.create('ipam/vrfs/', { name: 'Mgmt', rd: '65000:1' })
  await netbox.create('ipam/prefixes/', { prefix: '10.20.0.0/16', status: 'container' })
  const prefix = { prefix: '10.20.1.0/24', vrf: vrf.id, tenant: 1, description: 'Web' }
  await netbox.create('ipam/prefixes/', prefix)
  const web = { address: '10.20.1.7/24', vrf: vrf.id, dns_name: 'web-1.example.com' }
  await netbox.create('ipam/ip-addresses/', { ...web, custom_fields: { rack: 4 } })
  await netbox.create('ipam/vlans/', { vid: 30, name: 'web' })

  const { harness } = await startImportServer(t)
  const runImport = (...more: string[]) => {
    const from = ['--from-netbox', `${netbox.url}/api/`, '--token', netbox.token]
    return ipam(['import', ...from, '--server', harness.url, ...more])
  }
  const first = await runImport('--yes')
  t.equal(first.code, 0, first.err)
  const exported = await fetch(`${harness.url}/api/v1/export?format=json`)
  const { entries } = (await exported.json()) as { readonly entries: readonly object[] }
  const mgmt = { vrf: 'Mgmt' }
  t.match(
    new Set(entries),
    new Set([
      { entry: 'vrf', ...mgmt, custom_fields: { rd: '65000:1' } },
      { entry: 'network', vrf: 'default', network: '10.20.0.0/16', tags: ['status=container'] },
      { ...{ entry: 'network', ...mgmt, network: '10.20.1.0/24' }, description: 'Web' },
      { ...{ entry: 'address', ...mgmt, address: '10.20.1.7' }, hostname: 'web-1.example.com' },
      { entry: 'number', kind: 'vlan', number: '30', name: 'web' },
    ]),
  )
  const again = await runImport('-o', 'json', '--dry-run')
  const { summary } = JSON.parse(again.out)
  t.match(summary, { add: 0, change: 0, refused: 0 })
  t.ok(summary.same > 0)

  const withWrongToken = await ipam([
    'import',
    '--from-netbox',
    netbox.url,
    '--token',
    'x',
    '--server',
    harness.url,
  ])
  t.match(withWrongToken, {
    code: 1,
    err: /refused ipam\/vrfs: .*not contain a token from this server/,
  })
})

t.test("NetBox's sites, devices and VLANs become locations, tags and fields", t => {
  const site = { name: 'HQ', slug: 'hq' }
  const lists = {
    'ipam/prefixes': [
      { prefix: '10.1.0.0/24', scope_type: 'dcim.site', scope: site, vlan: { vid: 30 } },
      { prefix: 'x' },
    ],
    'ipam/ip-ranges': [{ start_address: '10.1.0.100/24', end_address: '10.1.0.120/24' }],
    'ipam/ip-addresses': [
      {
        address: '10.1.0.7/24',
        role: { value: 'vip' },
        assigned_object: { name: 'eth0', device: { name: 'sw-1' } },
        custom_fields: { url: 'https://example.com', racks: [4, 5] },
      },
    ],
  }
  const { kind, rows } = parseImportFile(Buffer.from(JSON.stringify({ netbox: lists })))
  t.equal(kind, 'netbox')
  t.match(rows, [
    { item: { type: 'tag', name: 'site=hq', title: 'HQ' } },
    { item: { cidr: '10.1.0.0/24', vlanId: 30, location: 'HQ', tags: ['site=hq'] } },
    { result: 'refused', value: 'x' },
    { item: { type: 'range', first: '10.1.0.100', last: '10.1.0.120' } },
    {
      item: {
        ip: '10.1.0.7',
        tags: ['ip-role=vip'],
        customFields: { ...{ device: 'sw-1', interface: 'eth0' }, racks: '[4,5]' },
      },
    },
  ])
  t.end()
})

t.test(
  'no row is missed if rows are deleted while paging, and a wrong URL is an error',
  async t => {
    const all = Array.from({ length: 12 }, (_, id) => ({ id, prefix: `10.${id}.0.0/16` }))
    let rows = all
    const server = createServer((request, response) => {
      const { pathname, searchParams } = new URL(request.url ?? '', 'http://localhost')
      if (pathname !== '/api/ipam/prefixes/') return void response.writeHead(404).end()
      const offset = Number(searchParams.get('offset'))
      response.end(JSON.stringify({ count: rows.length, results: rows.slice(offset, offset + 4) }))
      rows = all.slice(3)
    }).listen(0, '127.0.0.1')
    t.teardown(() => server.close())
    await once(server, 'listening')
    const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
    const read = (url: string) => readNetBox({ url, token: null, ca: null }, () => undefined)
    const { netbox } = JSON.parse(String((await read(origin)).bytes))
    t.same(
      netbox['ipam/prefixes'],
      all.map(({ prefix }) => ({ prefix })),
    )
    await t.rejects(read(`${origin}/wrong`), /is not a NetBox/)
  },
)
