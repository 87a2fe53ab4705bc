// Addresses inside IP ranges in the NetBox API. A range starts as a run, and is opened for its first address.
import type { Test } from 'tap'
import { t } from '../../support/tap.js'
import { startNetBox } from './netbox.js'

const RANGES = 'ipam/ip-ranges/'
const ADDRESSES = 'ipam/ip-addresses/'
const ends = (first: number, last: number) => ({
  start_address: `10.4.0.${first}/24`,
  end_address: `10.4.0.${last}/24`,
})

async function startWithPrefix(t: Test, version?: number) {
  const netbox = await startNetBox(t, {}, 'manager', version)
  const prefix = await netbox.create('ipam/prefixes/', { prefix: '10.4.0.0/24' })
  const get = async (path: string) => (await netbox.callNetBoxApi('GET', path)).json
  const free = async (path: string, limit: number) =>
    (await get(`${path}available-ips/?limit=${limit}`)).map(
      ({ address }: { address: string }) => address,
    )
  const isRun = async (id: number) =>
    (await netbox.callNativeApi('GET', `allocations/alloc-${id}`)).json.status === 'allocated'
  return { netbox, prefix, get, free, isRun }
}

t.test('a range is opened for its first address, and reads the same afterwards', async t => {
  const { netbox, prefix, get, free, isRun } = await startWithPrefix(t)
  const details = { description: 'DHCP', status: 'reserved', comments: 'Floor 2' }
  const custom_fields = { owner: 'ada', rack: 4 }
  const range = await netbox.create(RANGES, { ...ends(1, 3), ...details, custom_fields })
  const path = `${RANGES}${range.id}/`
  t.same(range.custom_fields, custom_fields, 'the marker is hidden')
  t.same(await free(path, 2), ['10.4.0.1/24', '10.4.0.2/24'])
  t.ok(await isRun(range.id))

  const two = await netbox.create(`${path}available-ips/`, [{ dns_name: 'vm1' }, {}])
  t.match(two, [{ address: '10.4.0.1/24', dns_name: 'vm1' }, { address: '10.4.0.2/24' }])
  t.notOk(await isRun(range.id))
  t.same({ ...(await get(path)), last_updated: null }, { ...range, last_updated: null })
  t.same(await free(path, 5), ['10.4.0.3/24'])
  t.same(await free(`ipam/prefixes/${prefix.id}/`, 1), ['10.4.0.4/24'])
  t.equal((await netbox.callNetBoxApi('POST', `${path}available-ips/`, [{}, {}])).status, 409)

  t.equal((await netbox.callNetBoxApi('DELETE', path)).status, 204)
  t.equal((await get(ADDRESSES)).count, 2, 'the addresses stay')
  t.same(await free(`ipam/prefixes/${prefix.id}/`, 1), ['10.4.0.3/24'])
})

t.test('a named address opens the range around it, unless the request is refused', async t => {
  const { netbox, isRun } = await startWithPrefix(t)
  const { id } = await netbox.create(RANGES, ends(100, 150))
  const address = { address: '10.4.0.120/24' }
  t.match(await netbox.callNetBoxApi('POST', ADDRESSES, [address, address]), {
    status: 400,
    json: [{}, { address: [/^Duplicate IP address found/] }],
  })
  t.ok(await isRun(id))
  t.match(await netbox.create(ADDRESSES, address), address)
  t.notOk(await isRun(id))
})

t.test('concurrent first allocations all get different addresses', async t => {
  const { netbox } = await startWithPrefix(t)
  const { id } = await netbox.create(RANGES, ends(100, 150))
  const made = await Promise.all([
    ...Array.from({ length: 16 }, () => netbox.create(`${RANGES}${id}/available-ips/`, {})),
    netbox.create(ADDRESSES, { address: '10.4.0.150/24' }),
  ])
  t.equal(new Set(made.map(({ address }) => address)).size, 17)
})

t.test('a range and an address inside it can be created at the same time', async t => {
  const { netbox, get } = await startWithPrefix(t)
  const range = (first: number) => netbox.create(RANGES, ends(first, first + 9))
  const address = (last: number) => netbox.create(ADDRESSES, { address: `10.4.0.${last}/24` })
  await Promise.all([range(10), address(15), address(25), range(20)])
  t.same([(await get(RANGES)).count, (await get(ADDRESSES)).count], [2, 2])
})

t.test('a retry of the first allocation gets the same address', async t => {
  const { netbox } = await startWithPrefix(t)
  const { id } = await netbox.create(RANGES, ends(100, 150))
  const send = () =>
    netbox.callNetBoxApi('POST', `${RANGES}${id}/available-ips/`, {}, { 'idempotency-key': 'k' })
  const first = await send()
  t.match(await send(), { status: 201, json: { id: first.json.id, address: '10.4.0.100/24' } })
})

t.test('what cannot be a run is a range at once', async t => {
  const { netbox, prefix, get, free, isRun } = await startWithPrefix(t)
  await netbox.create(ADDRESSES, { address: '10.4.0.20/24' })
  await netbox.callNetBoxApi('PATCH', `ipam/prefixes/${prefix.id}/`, {
    custom_fields: { gateway: '10.4.0.40' },
  })
  const cases = [
    [ends(0, 9), '10.4.0.0-9/24', '10.4.0.1/24'],
    [ends(20, 29), '10.4.0.20-29/24', '10.4.0.21/24'],
    [ends(30, 30), '10.4.0.30-10.4.0.30/24', '10.4.0.30/24'],
    [ends(40, 49), '10.4.0.40-49/24', '10.4.0.41/24'],
    [ends(254, 255), '10.4.0.254-255/24', '10.4.0.254/24'],
  ] as const
  for (const [body, display, next] of cases) {
    const range = await netbox.create(RANGES, { ...body, mark_utilized: true })
    t.match(range, { ...body, display })
    t.notOk(await isRun(range.id), display)
    t.same(await free(`${RANGES}${range.id}/`, 1), [next], display)
    t.match(await netbox.create(`${RANGES}${range.id}/available-ips/`, {}), { address: next })
  }
  await netbox.create(RANGES, ends(10, 12))
  const { results } = await get(`${RANGES}?limit=3`)
  t.match(results, [ends(0, 9), ends(10, 12), ends(20, 29)], 'runs and ranges are in one order')
  for (const [query, count] of Object.entries({
    'mark_utilized=true': 5,
    'size=1': 1,
    'contains=10.4.0.25&contains=10.4.0.26': 1,
    'parent=10.4.0.0/27': 4,
    'q=10.4.0.45': 1,
  }))
    t.equal((await get(`${RANGES}?${query}`)).count, count, query)
  t.match(await netbox.create(ADDRESSES, { address: '10.4.0.40/24' }), { address: '10.4.0.40/24' })
})

t.test('a populated range takes no new address, however it is stored', async t => {
  const { netbox, free } = await startWithPrefix(t)
  await netbox.create(ADDRESSES, { address: '10.4.0.20/24' })
  for (const first of [10, 20]) {
    const body = { ...ends(first, first + 9), mark_populated: true }
    const { id, display } = await netbox.create(RANGES, body)
    const [path, address] = [`${RANGES}${id}/`, `10.4.0.${first + 5}/24`]
    t.same(await free(path, 1), [])
    t.equal((await netbox.callNetBoxApi('POST', `${path}available-ips/`, {})).status, 409)
    t.match(await netbox.callNetBoxApi('POST', ADDRESSES, { address }), {
      status: 400,
      json: { address: [`Cannot create IP address ${address} inside range ${display}.`] },
    })
    await netbox.callNetBoxApi('PATCH', path, { mark_populated: false })
    t.match(await netbox.create(ADDRESSES, { address }), { address })
  }
})

t.test('a run of another API, or one that expires, stays closed', async t => {
  const { netbox, prefix, get, free } = await startWithPrefix(t)
  await netbox.callNativeApi('POST', 'allocations', { network_id: `net-${prefix.id}`, count: 5 })
  const custom_fields = { expires: '2099-01-01T00:00:00Z' }
  await netbox.create(RANGES, { ...ends(10, 19), custom_fields })
  const { results } = await get(RANGES)
  t.equal(results.length, 2)
  for (const { id, start_address: address } of results) {
    const path = `${RANGES}${id}/`
    const reason = /^Unlike in NetBox, range 10\.4\.0\./
    t.same(await free(path, 1), [])
    t.equal((await netbox.callNetBoxApi('POST', `${path}available-ips/`, {})).status, 409)
    t.match((await netbox.callNetBoxApi('POST', ADDRESSES, { address })).json, {
      address: [reason],
    })
    t.match((await netbox.callNetBoxApi('PATCH', path, ends(50, 60))).json, { __all__: [reason] })
  }
  t.match((await netbox.callNetBoxApi('POST', RANGES, ends(3, 3))).json, {
    __all__: ['Defined addresses overlap with range 10.4.0.1-5/24 in VRF None'],
  })
  t.match(await netbox.callNetBoxApi('POST', RANGES, { ...ends(30, 30), custom_fields }), {
    status: 400,
    json: { custom_fields: [/^expires: /] },
  })
})

t.test('the ends of a range can change, but never overlap another', async t => {
  const { netbox, free } = await startWithPrefix(t)
  const [run, range, moved] = await netbox.create(RANGES, [
    ends(10, 19),
    ends(30, 30),
    ends(50, 59),
  ])
  const path = `${RANGES}${moved.id}/`
  const overlapWith = ({ display }: { display: string }) => ({
    status: 400,
    json: { __all__: [`Defined addresses overlap with range ${display} in VRF None`] },
  })
  for (const [body, other] of [
    [ends(15, 25), run],
    [ends(15, 15), run],
    [ends(0, 10), run],
    [ends(25, 35), range],
    [ends(30, 30), range],
  ]) {
    t.match(await netbox.callNetBoxApi('POST', RANGES, body), overlapWith(other))
    t.match(await netbox.callNetBoxApi('PATCH', path, body), overlapWith(other))
  }
  const change = { end_address: '10.4.0.70/24', description: 'Wider' }
  t.match(await netbox.callNetBoxApi('PATCH', path, change), {
    status: 200,
    json: { id: moved.id, size: 21, ...change },
  })
  await netbox.callNetBoxApi('PATCH', path, { start_address: '10.4.0.70/24' })
  t.same(await free(path, 5), ['10.4.0.70/24'])
  const [asRun, asRange] = [ends(80, 89), ends(85, 85)]
  for (const list of [
    [asRun, asRange],
    [asRange, asRun],
  ])
    t.match(await netbox.callNetBoxApi('POST', RANGES, list), {
      status: 400,
      json: [{}, { __all__: [/^Defined addresses overlap with 10\.4\.0\.85/] }],
    })
  const atOnce = await Promise.all(
    [asRun, asRange].map(body => netbox.callNetBoxApi('POST', RANGES, body)),
  )
  t.same(atOnce.map(({ status }) => status).sort(), [201, 400])
})

t.test('a range lies in one prefix', async t => {
  const { netbox } = await startWithPrefix(t)
  await netbox.create('ipam/prefixes/', { prefix: '10.4.0.64/28' })
  for (const [start_address, end_address] of [
    ['10.4.0.200/16', '10.4.1.9/16'],
    ['10.3.255.200/8', '10.4.0.9/8'],
    ['10.4.0.60/24', '10.4.0.90/24'],
  ])
    t.match(await netbox.callNetBoxApi('POST', RANGES, { start_address, end_address }), {
      status: 400,
      json: { __all__: [/^Unlike in NetBox, .*10\.4\.0\.(0\/24|64\/28)/] },
    })
})

t.test('a reserved region lists no free address, since it hands out none', async t => {
  const { netbox, get, free } = await startWithPrefix(t)
  const headers = { authorization: `Bearer ${netbox.token}` }
  const callIpam = (method: string, path: string, body: object) =>
    netbox.office.harness.call(method, `/ipam/${path}`, body, headers)
  netbox.office.harness.openApiValidator = null
  const { json } = await callIpam('POST', 'regions', { country: 'India', region_name: 'Lab' })
  const [prefix] = (await get(`ipam/prefixes/?prefix=${json.cidr}`)).results
  const [start_address, end_address] = ['10/', '19/'].map(end => json.cidr.replace('0/', end))
  const range = await netbox.create(RANGES, { start_address, end_address })
  await callIpam('PATCH', `regions/${json.region_id}`, { status: 'Reserved' })
  for (const path of [`ipam/prefixes/${prefix.id}/`, `${RANGES}${range.id}/`]) {
    t.same(await free(path, 1), [], path)
    t.match((await netbox.callNetBoxApi('POST', `${path}available-ips/`, {})).text, /reserved/i)
  }
})

t.test('the free blocks of a prefix leave out its ranges', async t => {
  const { netbox, prefix, get } = await startWithPrefix(t)
  await netbox.create(RANGES, ends(0, 127))
  const path = `ipam/prefixes/${prefix.id}/available-prefixes/`
  t.same(await get(path), [{ family: 4, prefix: '10.4.0.128/25', vrf: null }])
  t.match(await netbox.create(path, { prefix_length: 26 }), { prefix: '10.4.0.128/26' })
})
