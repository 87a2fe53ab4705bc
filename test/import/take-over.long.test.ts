// Tests the way from a DHCP server's files to a scope, and from a scope through our exports.

import { spawnSync } from 'node:child_process'
import { join } from 'node:path'
import type { Test } from 'tap'
import { needs } from '../dns/dig.js'
import { entriesOfExport } from '../support/export-entries.js'
import { startImportServer } from '../support/import-server.js'
import { t } from '../support/tap.js'

type Entry = { readonly [field: string]: unknown }

const CONF = `default-lease-time 600; option domain-name-servers 192.0.2.1; option domain-name "old.example";
subnet 10.0.0.0 netmask 255.255.255.0 { option routers 10.0.0.1; range 10.0.0.100 10.0.0.199; range 10.0.0.210; }
host a { hardware ethernet 02:00:00:00:00:05; fixed-address 10.0.0.5; }`
const END_S = Math.floor(Date.now() / 1000) + 3600
const lease = (octet: number, endS = END_S, more = '') =>
  `lease 10.0.0.${octet} { ends epoch ${endS}; hardware ethernet 02:00:00:00:01:${octet.toString(16)}; ${more} }\n`
const LEASES = lease(100) + lease(150, END_S, 'uid "till";') + lease(210)

async function open(t: Test) {
  const { ask, finished, harness, gateway } = await startImportServer(t)
  const api = async (path: string, method = 'GET', body?: object) => {
    const json = body && {
      body: JSON.stringify(body),
      headers: { 'content-type': 'application/json' },
    }
    return fetch(`${harness.url}/api/v1${path}`, { method, ...json })
  }
  const exported = async (format: string) => (await api(`/export?format=${format}`)).text()
  const entries = async (): Promise<Entry[]> => entriesOfExport(await exported('json'))
  /** @returns the results that its rows had */
  const imported = async (file: string) => {
    const { id } = (await ask('POST', '?leases=true', file)).json
    await ask('POST', `/${id}/apply`)
    await finished(id)
    const rows: Entry[] = (await ask('GET', `/${id}/rows`)).json
    return [...new Set(rows.map(({ result, reason }) => (result === 'refused' ? reason : result)))]
  }
  const scope = async (body?: object) => {
    const [{ id }] = (await (await api('/networks')).json()) as [Entry]
    return (await api(`/networks/${id}/dhcp`, body && 'PUT', body)).json()
  }
  return { api, gateway, exported, entries, imported, scope }
}

t.test('scopes and leases are taken over in either order of the files', async t => {
  for (const files of [
    [CONF, LEASES],
    [LEASES, CONF],
  ]) {
    const { imported, scope, entries } = await open(t)
    for (const file of files) t.match(String(await imported(file)), /^(?:add,?|change,?)+$/)
    for (const file of files) t.same(await imported(file), ['same'])
    const fixed = lease(5, END_S, 'uid "a";').replace('01:5;', '00:05;')
    t.same(await imported(fixed), ['same'], 'the lease of a fixed address')
    t.match(await scope(), { code: 404 }, 'an import serves nothing')
    t.same(await imported(lease(150, END_S + 60, 'uid "till";')), ['add'], 'a later lease')
    t.match(await scope({ take_over: true, domain: 'new.example' }), {
      ...{ lease_time: 600, dns_servers: ['192.0.2.1'], domain: 'new.example' },
      ...{ size: 101, lease_count: 3 },
    })
    t.match(
      (await entries()).find(({ address }) => address === '10.0.0.150'),
      {
        ...{ dhcp: true, holders: ['dhcp/74696c6c'] },
        expires_at: new Date((END_S + 60) * 1000).toISOString().slice(0, 19),
      },
    )
    t.same(await imported(lease(100).replace('01:64', '09:64')), [
      'it is leased to another client here',
    ])
  }
})

t.test('a required custom field does not keep the settings out', async t => {
  const { gateway, imported } = await open(t)
  const field = { entityType: 'subnet', fieldName: 'site', fieldType: 'text' } as const
  t.ok(
    gateway.apply({ type: 'custom-field.create', ...field, isRequired: true, fieldOptions: null })
      .ok,
  )
  t.same(await imported(CONF), ['add'])
})

t.test('a scope and its leases in exports', async t => {
  const source = await open(t)
  for (const file of [CONF, LEASES]) await source.imported(file)
  const fixed =
    'host ip-10-0-0-5 { hardware ethernet 02:00:00:00:00:05; fixed-address 10.0.0.5; option host-name "a"; }\n'
  t.equal(await source.exported('dhcpd'), fixed, 'imported leases are no reservations')
  await source.scope({
    ...{
      take_over: true,
      options: [
        { code: 150, hex: 'c0000209' },
        { name: 't1', value: 100 },
      ],
    },
    ...{ router: '10.0.0.198', always_send: [150], send_hostname: true },
    routes: [{ cidr: '10.8.0.0/16', via: '10.0.0.2' }],
    boot: { server: '192.0.2.9', file: 'pxe.0', uefi: 'pxe.efi', http: 'http://a/b' },
  })
  const other = { entry: 'named-range', address: '10.0.0.20', last_address: '10.0.0.29' }
  t.same(await source.imported(JSON.stringify({ revision: 1, entries: [other] })), ['add'])
  t.equal(await source.exported('dhcpd'), fixed)
  t.equal(await source.exported('dnsmasq'), '02:00:00:00:00:05,10.0.0.5,a\n')
  const kea = await source.exported('kea')
  const {
    subnet4: [subnet],
    'user-context': context,
  } = JSON.parse(kea).Dhcp4
  t.same(subnet.pools, [
    { pool: '10.0.0.100 - 10.0.0.197' },
    { pool: '10.0.0.199 - 10.0.0.199' },
    { pool: '10.0.0.210 - 10.0.0.210' },
  ])
  t.equal(subnet.reservations.length, 1)
  t.match(subnet, {
    ...{ 'valid-lifetime': 600, 'next-server': '192.0.2.9', 'boot-file-name': 'pxe.0' },
    'renew-timer': 100,
    'option-data': [
      ...[{ data: '10.0.0.198' }, { data: '192.0.2.1' }, { data: 'old.example' }],
      ...[
        { code: 150, data: 'c0000209', 'always-send': true },
        { code: 121, data: '100a080a000002000a0000c6' },
      ],
    ],
  })
  t.match(context.warnings, [/pxe.efi is left out/, /a\/b is left out/])
  t.test('Kea accepts it', needs('kea-dhcp4'), async t => {
    const file = join(t.testdir({ kea }), 'kea')
    const { status, stdout, stderr } = spawnSync('kea-dhcp4', ['-t', file], { encoding: 'utf8' })
    t.equal(status, 0, status === 0 ? 'it does' : stdout + stderr)
  })
  for (const format of ['json', 'csv'])
    t.test(`${format} comes back, but only with a take-over`, async t => {
      const [file, target] = [await source.exported(format), await open(t)]
      t.same(await source.imported(file), ['same'])
      await target.imported(file)
      t.match(await target.scope(), { code: 404 })
      await target.scope({ take_over: true })
      t.strictSame(await target.entries(), await source.entries())
    })
})

t.test("Kea gets a scope's own default route, and no second one", async t => {
  const { imported, scope, exported } = await open(t)
  await imported(CONF)
  await scope({ routes: [{ cidr: '0.0.0.0/0', via: '10.0.0.2' }] })
  const [subnet] = JSON.parse(await exported('kea')).Dhcp4.subnet4
  t.match(subnet['option-data'].at(-1), { code: 121, data: /^000a000002$/ })
})

t.test('a take-over is refused while none of the ranges has arrived', async t => {
  const { gateway, imported, scope, api } = await open(t)
  const file = 'subnet 10.0.0.0 netmask 255.255.255.0 { range 10.0.0.100 10.0.0.101; }'
  await imported('IP,Hostname\n10.0.0.100/24,one\n10.0.0.101/24,two')
  t.match((await imported(file)).join(), /all of its addresses are in use here/)
  t.match(await (await api('/dhcp/take-over')).json(), { networks: [{ cidr: '10.0.0.0/24' }] })
  t.match(JSON.stringify(await scope({ take_over: true })), /none has arrived.*again/)
  gateway.apply({ type: 'allocation.release', id: 1, ifRevision: null })
  await imported(file)
  t.match(await scope({ take_over: true }), { ranges: [String] })
})
