// `/api/v1/search` finds VRFs, numbers and inherited labels, and tells which addresses no host can get.
import type { Api } from '../../../src/client/index.js'
import { t } from '../../support/tap.js'
import { type Ask, startScoped } from '../access/scoped.js'

const search = async (ask: Ask, q: string, kinds: string): Promise<Api.SearchResult[]> =>
  (await ask(`GET search?${new URLSearchParams({ q, kinds })}`)).json

t.test('VRFs and numbers are found, within the grants', async t => {
  const { admin, anna, make, grant } = await startScoped(t)
  const found = async (q: string, ask = admin) =>
    (await search(ask, q, 'vrf,number')).map(({ vrf_details: vrf, number }) =>
      number ? `${number.kind} ${number.value}` : vrf?.name,
    )
  await make('vrfs', { name: 'bank', rd: '192.0.2.1:7', import_targets: ['65000:10'] })
  await make('vrfs', { name: 'lab', description: 'Bank tests', export_targets: ['65000:100'] })
  await make('number-pools', { name: 'as', kind: 'asn', range_start: 65536, range_end: 70000 })
  await make('number-pools/as/allocate', { value: '65546' })

  t.same(await found('BANK'), ['bank', 'lab'])
  t.same(await found('vrf lab'), ['lab'])
  t.same(await found('192.0.2.1:7'), ['bank'])
  t.same(await found('065000:10'), ['bank', 'rt 65000:10'])
  t.same(await found('65000'), ['lab', 'bank'])
  for (const q of ['65546', 'AS65546', 'asn 65546', 'as1.10']) t.same(await found(q), ['asn 65546'])
  for (const q of ['65547', '9999999999', '65000:1', 'as', '1.99999', '1.2.3:4'])
    t.same(await found(q), [], q)
  t.same(await search(admin, 'bank', 'address,range,network'), [], 'only on request')

  for (const q of ['bank', '192.0.2.1:7', '65000:10', '65000', 'AS65546'])
    t.same(await found(q, anna), [], `${q} is hidden from the member`)
  grant({ kind: 'cidr', id: 3, cidr: '10.7.0.0/24' })
  t.same(await found('bank', anna), ['lab'])
})

t.test('a network is found by the site that it inherits', async t => {
  const { admin, anna, make } = await startScoped(t)
  await make('networks', { cidr: '10.1.16.0/20', site: 'Hamburg' })
  await make('networks', { cidr: '10.1.17.0/24', description: 'Servers' })
  await make('networks', { cidr: '10.1.40.0/24', description: 'Servers' })
  for (const ask of [admin, anna])
    t.match(await search(ask, 'hamburg servers', 'network'), {
      length: 1,
      0: { cidr: '10.1.17.0/24' },
    })
})

t.test("a network's own and broadcast addresses are unusable", async t => {
  const { admin, make } = await startScoped(t)
  await make('networks', { cidr: '10.1.9.0/31' })
  await make('networks', { cidr: '2001:db8::/120' })
  for (const [ip, expected] of [
    ['10.1.2.0', 'network'],
    ['10.1.2.255', 'broadcast'],
    ['10.1.2.1', undefined],
    ['10.1.9.0', undefined],
    ['2001:db8::', 'network'],
    ['2001:db8::ff', undefined],
  ] as const) {
    const [result] = await search(admin, ip, 'address')
    t.strictSame([result?.ip, result?.unusable], [ip, expected])
  }
})
