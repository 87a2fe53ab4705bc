// Names in place of addresses are looked up in what the caller sees of the ledger.

import { IMPORTED_TAG } from '../../src/lib/index.js'
import { type Ask, startScoped } from '../http/access/scoped.js'
import { t } from '../support/tap.js'

/** What each name means to an administrator, and to anna. */
const meanings: readonly (readonly [name: string, admin: string, anna: string])[] = [
  ['Store.Mill.Example.', '10.1.2.11', '10.1.2.11'],
  ['store', '10.1.2.11', '10.1.2.11'],
  ['store.other.example', '', ''],
  ['www.mill.example', '10.1.2.11', ''],
  ['www', '10.1.2.11', ''],
  ['clock.mill.example', '10.1.2.53', ''],
  ['loop.mill.example', '', ''],
  ['twin', '', '10.1.2.12'],
  ['twin.other.example', '10.2.0.12', ''],
  ['far', '', ''],
  ['far.third.example', '10.2.0.14', ''],
  ['astray.mill.example', '', ''],
  ['guest.mill.example', '', ''],
  ['earlier', '', ''],
]

async function addressesFor(ask: Ask, query = ''): Promise<string[]> {
  const hosts = meanings.map(
    ([name], n) => `host h${n} { hardware ethernet 2:0:0:0:0:${n}; fixed-address ${name}; }`,
  )
  const lines = [...hosts, 'option domain-search "mill.example", "other.example";']
  const { json } = await ask(`POST imports${query}`, lines.join('\n'), {
    'content-type': 'text/plain',
  })
  const rows: { row: number; value: string }[] = (await ask(`GET imports/${json.id}/rows`)).json
  return hosts.map(
    (_, n) => rows.find(({ row, value }) => row === n + 1 && /^[\d.]+$/.test(value))?.value ?? '',
  )
}

t.test('a name means what the caller sees under it in the VRF', async t => {
  const { admin, anna, make, gateway } = await startScoped(t, 'manage')
  await make('vrfs', { name: 'lab' })
  await make('zones', { name: 'mill.example', networks: ['10.1.2.0/24'] })
  for (const [network_id, ip, hostname, ...tags] of [
    ['net-3', '10.1.2.11', 'store'],
    ['net-3', '10.1.2.12', 'twin'],
    ['net-3', '10.1.2.13', 'earlier', IMPORTED_TAG],
    ['net-4', '10.2.0.12', 'twin.other.example'],
    ['net-4', '10.2.0.14', 'far.third.example'],
    ['net-4', '10.2.0.13', 'astray.mill.example'],
  ])
    await make('allocations', { network_id, ip, hostname, tags })
  for (const [name, type, data] of [
    ['www', 'CNAME', 'shop'],
    ['shop', 'CNAME', 'store'],
    ['loop', 'CNAME', 'back'],
    ['back', 'CNAME', 'loop'],
    ['clock', 'A', '10.1.2.53'],
  ])
    await make('zones/mill.example/records', { name, type, data })
  const range = await make('ranges', { first: '10.1.2.100', last: '10.1.2.110' })
  t.match(await admin('PUT networks/net-3/dhcp', { ranges: [range.id] }), {
    status: 200,
  })
  const client = { key: '01020000000099', mac: '02:00:00:00:00:99', hostname: 'guest' }
  t.match(gateway.apply({ type: 'dhcp.lease', networkId: 3, ip: '10.1.2.100', ...client }), {
    ok: true,
  })

  t.same(
    await addressesFor(admin),
    meanings.map(([, ip]) => ip),
  )
  t.same(
    await addressesFor(anna),
    meanings.map(([, , ip]) => ip),
  )
  t.same(
    await addressesFor(admin, '?vrf=lab'),
    meanings.map(() => ''),
  )
})
