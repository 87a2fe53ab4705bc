// `/api/v1/search` finds ranges, reservations by their details, and addresses outside every network.

import type { Test } from 'tap'
import type { Command } from '../../../src/ledger/index.js'
import { StoreGateway } from '../../support/store-gateway.js'
import { t } from '../../support/tap.js'
import { Harness } from '../harness.js'
import { startOffice } from '../subnet/office.js'

type Row = { kind: string; ip?: string; cidr: string | null; range?: { name: string } }

/** Has the network 10.0.0.0/24 in the VRF; the test runs for the default VRF and another, which are indexed apart. */
async function start(t: Test, vrf: string) {
  const gateway = await StoreGateway.open()
  t.teardown(() => gateway.store.close())
  const { harness } = await startOffice(t, {}, new Harness(gateway))
  if (vrf !== 'default') await harness.call('POST', '/api/v1/vrfs', { name: vrf })
  const addNetwork = (cidr: string) => harness.call('POST', '/api/v1/networks', { cidr, vrf })
  await addNetwork('10.0.0.0/24')
  const search = (q: string) => harness.call('GET', `/api/v1/search?q=${encodeURIComponent(q)}`)
  return {
    addNetwork,
    search,
    exported: async (q: string) => {
      const path = `/api/v1/export?format=csv&entries=named-range&q=${encodeURIComponent(q)}`
      return (await harness.call('GET', path)).text.match(/printers|stray/g) ?? []
    },
    apply: (command: Command) => {
      const outcome = gateway.apply(command)
      if (!outcome.ok) throw new Error(JSON.stringify(outcome))
    },
    find: async (q: string): Promise<string[]> =>
      (await search(q)).json.map(
        (row: Row) => `${row.kind} ${row.range?.name ?? row.ip ?? row.cidr}`,
      ),
  }
}

const allocation = { type: 'allocation.create', description: null, tags: [], ttlMs: null } as const

for (const vrf of ['default', 'lab']) {
  t.test(`${vrf}: an address outside every network is found, also once adopted`, async t => {
    const { apply, find, search, addNetwork } = await start(t, vrf)
    t.same(await find('stray'), [], 'the index exists before the address')
    const place = { vrf, address: '192.0.2.9', outside: true }
    apply({ ...allocation, networkId: 0, place, hostname: 'stray' })
    for (const q of ['stray', '192.0.2.9', '192.000.002.009', '192.0.2.9/24'])
      t.same(await find(q), ['address 192.0.2.9'], q)
    t.match((await search('stray')).json, [{ network_id: 'net-2', cidr: null, vrf }])
    for (const q of ['0.0.0.0', '/0', '192.0.2.10']) {
      const { json, headers } = await search(q)
      t.same([json, headers.get('x-total-count')], [[], '0'], `${q} finds no hidden network`)
    }
    await addNetwork('192.0.2.0/24')
    t.match((await search('stray')).json, [{ network_id: 'net-3', cidr: '192.0.2.0/24' }])
    t.same(await find('192.0.2.9'), ['address 192.0.2.9', 'network 192.0.2.0/24'])
  })

  t.test(`${vrf}: a reservation is found by its current details`, async t => {
    const { apply, find, search } = await start(t, vrf)
    const details = {
      hostname: 'future-db',
      mac: '02:00:5e:10:00:2a',
      owner: 'Storage team',
      description: 'Arrives in May',
      tags: ['ordered'],
      customFields: { order: 'PO-991' },
    }
    const place = { uid: 'r-1', vrf, ip: '10.0.0.9' }
    apply({ type: 'reservation.create', ...place, reason: null, expiresMs: null, details })
    for (const q of ['future', '0200.5e10.002a', 'storage', 'arrives', 'ordered', 'po-991'])
      t.same(await find(q), ['address 10.0.0.9'], q)
    t.match((await search('future')).json, [
      { taken: { state: 'reserved', hostname: 'future-db' }, reservation: { id: 'reservation-1' } },
    ])
    const set = { hostname: 'renamed', tags: [] }
    apply({ type: 'reservation.update', id: 1, ifRevision: null, set })
    t.same([await find('future'), await find('ordered')], [[], []])
    t.same(await find('renamed'), ['address 10.0.0.9'])
  })

  t.test(`${vrf}: a range is found by its details, and by an address inside`, async t => {
    const { apply, find, search, exported, addNetwork } = await start(t, vrf)
    const create = { type: 'range.create', networkId: null, vrf, outside: true } as const
    const details = {
      name: 'printers',
      description: 'Second floor',
      tags: ['office'],
      customFields: { cost: 'CC-17' },
    }
    apply({ ...create, first: '10.0.0.20', last: '10.0.0.49', details })
    apply({ ...create, first: '2001:db8::10', last: '2001:db8::1f', details: { name: 'stray' } })
    for (const q of ['PRINT', 'floor second', 'office', 'cc-17'])
      t.same(await find(q), ['range printers'], q)
    t.same(await find('10.0.0.30'), ['address 10.0.0.30', 'range printers', 'network 10.0.0.0/24'])
    t.same(await find('10.0.0.50'), ['address 10.0.0.50', 'network 10.0.0.0/24'])
    for (const q of ['10.0.0.30', '010.000.000.030/24', 'cc-17'])
      t.same(await exported(q), ['printers'], q)
    t.same([await exported('2001:0DB8::0015'), await exported('10.0.0.2')], [['stray'], []])
    t.same(await find('2001:0DB8::0015'), ['range stray'])
    t.match((await search('stray')).json, [{ cidr: null }])
    await addNetwork('2001:db8::/64')
    t.match((await search('stray')).json, [{ cidr: '2001:db8::/64' }])
  })

  t.test(`${vrf}: an opened run is found as a range, and no longer as an address`, async t => {
    const { apply, find } = await start(t, vrf)
    const place = { first: '10.0.0.100', last: '10.0.0.199' }
    apply({ ...allocation, networkId: 1, place, hostname: 'dhcp' })
    t.same(await find('dhcp'), ['address 10.0.0.100'])
    apply({ type: 'range.open', id: 1, ifRevision: null })
    t.same(await find('dhcp'), ['range dhcp'])
    apply({ ...allocation, networkId: 0, place: { rangeId: 1 }, hostname: 'dhcp-client' })
    t.same(await find('dhcp'), ['address 10.0.0.100', 'range dhcp'])
  })
}
