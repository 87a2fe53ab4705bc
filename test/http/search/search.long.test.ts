// `/api/v1/search`, one search box for addresses, names, MACs and networks; and the history of an address.

import { StoreGateway } from '../../support/store-gateway.js'
import { t } from '../../support/tap.js'
import { Harness, type Reply, startHarness } from '../harness.js'
import { startOffice } from '../subnet/office.js'

t.test('an address, a part of a name, a MAC and a network are found', async t => {
  const gateway = await StoreGateway.open()
  t.teardown(() => gateway.store.close())
  const { harness } = await startOffice(t, {}, new Harness(gateway))
  const create = (path: string, body: object) => harness.call('POST', `/api/v1/${path}`, body)
  await create('networks', { cidr: '10.64.0.0/16', description: 'Frankfurt' })
  await create('networks', { cidr: '10.64.5.0/24', description: 'Storage', tags: ['fra'] })
  await create('allocations', {
    network_id: 'net-2',
    ip: '10.64.5.2',
    hostname: 'nas-01.fra',
    mac_address: '02:00:5e:10:00:2a',
  })
  const find = async (q: string) => {
    const { json } = await harness.call('GET', `/api/v1/search?q=${encodeURIComponent(q)}`)
    return json.map((row: { kind: string; ip?: string; cidr: string }) => row.ip ?? row.cidr)
  }
  const enclosingNetworks = ['10.64.0.0/16', '10.64.5.0/24']
  for (const text of ['10.64.5.2', 'https://10.64.5.2:8443/x', '10.64.5.2:53'])
    t.same(await find(text), ['10.64.5.2', ...enclosingNetworks], text)
  t.same(await find('10.64.5.9'), ['10.64.5.9', ...enclosingNetworks], 'a free one')
  for (const text of ['nas fra', 'FRA nas-01', '0200.5e10.002a', '00-2a', '10:00:2A'])
    t.same(await find(text), ['10.64.5.2'], text)
  t.same(await find('storage fra'), ['10.64.5.0/24'])
  t.same(await find('10.64.5.0/24'), ['10.64.5.0/24'])
  t.same(await find('nobody'), [])
  const { json: inside } = await harness.call('GET', '/api/v1/search?q=nas&network=net-1')
  t.same(inside, [], 'only in the network that was named')
  t.equal((await harness.call('GET', '/api/v1/search?q=nas&network=net-2')).json.length, 1)
  await create('allocations', { network_id: 'net-2', ip: '10.64.5.20', hostname: 'later' })
  t.same(
    await find('10.64.5.2'),
    ['10.64.5.2', '10.64.5.20', ...enclosingNetworks],
    'addresses with that prefix match too',
  )
  t.same(await find('10.64.5.2:53'), ['10.64.5.2', ...enclosingNetworks])
  await harness.call('PATCH', '/api/v1/allocations/alloc-2', { tags: ['x,y', 'env=later'] })
  for (const text of ['x,y', 'env', 'env=later']) t.same(await find(text), ['10.64.5.20'], text)
  const spellings = ['B\u00fcro', 'Bu\u0308ro']
  for (const description of spellings) {
    await harness.call('PATCH', '/api/v1/allocations/alloc-2', { description })
    await harness.call('PATCH', '/api/v1/networks/net-1', { description })
    for (const text of spellings)
      t.same(
        await find(text),
        ['10.64.5.20', '10.64.0.0/16'],
        'NFC and NFD spellings match each other',
      )
  }
  const [free] = (await harness.call('GET', '/api/v1/search?q=10.64.5.9')).json
  t.match(free, { kind: 'address', network_id: 'net-2', taken: null })
  const [taken] = (await harness.call('GET', '/api/v1/search?q=nas')).json
  t.match(taken, { taken: { hostname: 'nas-01.fra', allocation: 'alloc-1' }, vrf: 'default' })
})

t.test('many address hits do not crowd out networks, and all VRFs are searched', async t => {
  const harness = await startHarness(t)
  const create = (path: string, body: object) => harness.call('POST', `/api/v1/${path}`, body)
  await create('vrfs', { name: 'lab' })
  await create('networks', { cidr: '10.64.5.0/24', description: 'Storage' })
  await create('networks', { cidr: '10.64.5.0/24', description: 'Storage lab', vrf: 'lab' })
  const steps = Array.from({ length: 9 }, (_, n) => ({
    allocate: { network_id: n < 5 ? 'net-1' : 'net-2', hostname: `storage-${n}` },
  }))
  await create('allocations/bulk', { steps })
  const find = async (query: string) => {
    const { json } = await harness.call('GET', `/api/v1/search?${query}`)
    return json.map((row: Found) => row.taken?.hostname ?? row.description)
  }
  type Found = { taken?: { hostname: string }; description: string }
  t.same(await find('q=storage&limit=4'), ['storage-0', 'storage-1', 'Storage', 'Storage lab'])
  t.same(await find('q=storage-7'), ['storage-7'])
  t.same(await find('q=storage&network=net-2&limit=2'), ['storage-5', 'storage-6'])
})

t.test('the history of an address is listed newest first, per VRF', async t => {
  const harness = await startHarness(t)
  await harness.call('POST', '/api/v1/networks', { cidr: '10.64.5.0/24' })
  await harness.call('POST', '/api/v1/allocations', { network_id: 'net-1', ip: '10.64.5.2' })
  await harness.call('PATCH', '/api/v1/allocations/alloc-1', { hostname: 'nas-01' })
  await harness.call('POST', '/api/v1/allocations/alloc-1/release', {})
  const { json } = await harness.call('GET', '/api/v1/addresses/10.64.5.2/history')
  t.match(json, [
    { action: 'ip_released', resource: 'alloc-1' },
    { action: 'ip_updated', before: { hostname: null }, after: { hostname: 'nas-01' } },
    { action: 'ip_allocated' },
  ])
  t.same((await harness.call('GET', '/api/v1/addresses/10.64.5.3/history')).json, [])
  t.match((await harness.call('GET', '/api/v1/addresses/nas/history')).json, { field: 'ip' })

  await harness.call('POST', '/api/v1/vrfs', { name: 'lab' })
  await harness.call('POST', '/api/v1/networks', { cidr: '10.64.5.0/24', vrf: 'lab' })
  const labAllocation = { network_id: 'net-2', ip: '10.64.5.2', hostname: 'bench' }
  await harness.call('POST', '/api/v1/allocations', labAllocation)
  const inLab = await harness.call('GET', '/api/v1/addresses/10.64.5.2/history?vrf=lab')
  t.match(inLab.json, [{ action: 'ip_allocated', after: { hostname: 'bench' } }])
  t.equal(inLab.json.length, 1)
  t.equal((await harness.call('GET', '/api/v1/addresses/10.64.5.2/history')).json.length, 3)
  t.equal((await harness.call('GET', '/api/v1/addresses/10.64.5.2/history?vrf=none')).status, 404)
})

t.test('a search counts its results, and its pages give each once', async t => {
  const gateway = await StoreGateway.open()
  t.teardown(() => gateway.store.close())
  const { harness } = await startOffice(t, {}, new Harness(gateway))
  const create = (path: string, body: object) => harness.call('POST', `/api/v1/${path}`, body)
  await create('vrfs', { name: 'lab' })
  for (const vrf of ['default', 'lab'])
    for (const cidr of ['10.1.0.0/24', '10.2.0.0/24'])
      await create('networks', { cidr, vrf, description: 'Storage' })
  const steps = Array.from({ length: 24 }, (_, n) => ({
    allocate: {
      network_id: n < 12 ? 'net-1' : 'net-3',
      ...(n % 2 === 0 ? { hostname: `storage-${n}` } : { tags: ['storage'] }),
    },
  }))
  await create('allocations/bulk', { steps })
  for (const [query, total] of [
    ['q=storage', 28],
    ['q=storage&kinds=network', 4],
    ['q=storage&network=net-3', 12],
    // In each VRF: .1, .10 to .12 and the network.
    ['q=10.1.0.1', 10],
    ['q=10.1.0.1/24', 4],
    ['q=nobody', 0],
  ] as const) {
    const rows: string[] = []
    for (let path: string | undefined = `/api/v1/search?${query}&limit=3`; path !== undefined;) {
      const { json, headers }: Reply = await harness.call('GET', path)
      t.equal(headers.get('x-total-count'), String(total), path)
      rows.push(...json.map((row: object) => JSON.stringify(row)))
      path = /<(.+)>/.exec(headers.get('link') ?? '')?.[1]
    }
    t.same([rows.length, new Set(rows).size], [total, total], query)
  }
  for (const field of ['cursor', 'kinds'])
    t.match((await harness.call('GET', `/api/v1/search?q=a&${field}=x`)).json, { field })
})

t.test('a VLAN is found by its number, on request', async t => {
  const harness = await startHarness(t)
  const pool = { kind: 'vlan', name: 'campus', range_start: 10, range_end: 200 }
  t.equal((await harness.call('POST', '/api/v1/number-pools', pool)).status, 201)
  for (const value of [10, 100])
    await harness.call('POST', '/api/v1/number-pools/campus/allocate', {
      value: String(value),
      name: `v${value}`,
    })
  const { json } = await harness.call('GET', '/api/v1/search?q=vlan+10&kinds=vlan,network')
  t.match(json, [{ kind: 'vlan', vlan: { pool: 'campus', number: 10, name: 'v10' } }])
  t.equal(json.length, 1)
  t.same((await harness.call('GET', '/api/v1/search?q=vlan+10')).json, [])
})
