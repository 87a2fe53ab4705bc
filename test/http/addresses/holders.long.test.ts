// Holders on /api/v1: asking again, sharing, listing, letting go and cleaning up.
import { t } from '../../support/tap.js'
import { type Ask, startScoped } from '../access/scoped.js'

async function names(ask: Ask, query = ''): Promise<string[]> {
  const { json } = await ask(`GET holders?${query}`)
  return json.holders.map(({ name }: { name: string }) => name)
}

t.test('whatever is taken with a holder is given again, listed and let go of', async t => {
  const { admin, make } = await startScoped(t)
  const range = { range_start: 5, range_end: 9 }
  await make('ip-pools', { name: 'links', pool_type: 'ipv4', cidr: '10.9.0.0/24' })
  await make('number-pools', { name: 'vlans', kind: 'vlan', ...range })
  await make('rtrd-pools', {
    name: 'rt',
    pool_type: 'rt',
    format_type: 0,
    admin_value: '1',
    ...range,
  })
  const host = { hostname: 'web', mac_address: '00:11:22:33:44:55' }
  const child = { parent: 'net-2', prefix_length: 24, gateway: '10.1.0.1', gateway_name: 'gw' }
  for (const [path, body, listed] of [
    [
      'allocations',
      { network_id: 'net-3', ...host },
      { id: 'alloc-1', value: '10.1.2.1', ...host },
    ],
    [
      'allocations',
      { network_id: 'net-4', count: 2 },
      { value: '10.2.0.1-10.2.0.2', vrf: 'default' },
    ],
    [
      'ip-pools/links/allocate',
      { prefix_length: 30 },
      { kind: 'allocation', value: '10.9.0.0/30' },
    ],
    [
      'networks',
      { parent: 'net-1', prefix_length: 16 },
      { value: '10.0.0.0/16', network_id: 'net-6' },
    ],
    ['number-pools/vlans/allocate', {}, { kind: 'number', value: '5', pool: 'vlans', vrf: null }],
    ['rtrd-pools/rt/allocate', {}, { value: '1:5', network_id: null }],
  ] as const) {
    const first = await admin(`POST ${path}`, { ...body, holder: 'job' })
    const again = await admin(`POST ${path}`, { ...body, holder: 'job' })
    t.strictSame([first.status, again.status, first.json.holders], [201, 200, ['job']], path)
    t.strictSame(again.json, first.json, path)
    t.has((await admin('GET holders?name=job')).json, { holders: [listed], next: null }, path)
    const inPool = path.startsWith('ip-pools') ? ['job'] : []
    t.strictSame(await names(admin, 'pool=links'), inPool, path)
    for (const released of [1, 0])
      t.strictSame((await admin('POST holders/release', { name: 'job' })).json, { released }, path)
  }
  for (const status of [201, 200])
    t.equal((await admin('POST networks', { ...child, holder: 'job' })).status, status)
})

t.test('steps take holders, and the answer is 200 if all were repeats', async t => {
  const { admin } = await startScoped(t)
  for (const holder of ['transactions', 'allocations/bulk']) {
    const steps = ['net-3', 'net-4'].map(id => ({ allocate: { network_id: id, holder } }))
    const statuses: number[] = []
    for (const some of [steps.slice(1), steps, steps])
      statuses.push((await admin(`POST ${holder}`, { steps: some })).status)
    t.strictSame(statuses, [201, 201, 200], holder)
    t.strictSame(await names(admin, `name=${holder}`), [holder, holder])
  }
})

t.test('a shared address stays until its last holder lets go, and is found by each', async t => {
  const { admin, make } = await startScoped(t)
  const vip = { network_id: 'net-3', ip: '10.1.2.9' }
  const found = async (q: string) => (await admin(`GET addresses?q=${q}`)).json.total
  await make('allocations', { ...vip, holder: 'router-a' })
  t.equal((await admin('POST allocations', { ...vip, holder: 'router-b' })).status, 409)
  await admin('PATCH allocations/alloc-1', { shared: true })
  const joined = await make('allocations', { ...vip, holder: 'router-b' })
  t.has(joined, { id: 'alloc-1', shared: true, holders: ['router-a', 'router-b'] })
  t.match((await admin('GET search?q=router-b')).text, '10.1.2.9')
  t.equal((await admin('PATCH allocations/alloc-1', joined)).status, 200, 'it may be sent back')
  const release = async (body: object) => (await admin('POST holders/release', body)).json.released
  t.equal(await release({ name: 'router-a', ip: '10.1.2.8' }), 0)
  t.equal(await release({ name: 'router-a', network_id: 'net-4' }), 0)
  t.equal(await release({ name: 'router-a', ...vip }), 1)
  t.strictSame([await found('router-a'), await found('router-b')], [0, 1])
  await release({ name: 'router-b' })
  t.equal((await admin('GET allocations/alloc-1')).json.status, 'released')
})

t.test('a release that names a holder ends only its share', async t => {
  const { admin, make } = await startScoped(t)
  for (const holder of ['a', 'b'])
    await make('allocations', { network_id: 'net-3', ip: '10.1.2.9', shared: true, holder })
  t.equal((await admin('DELETE /dry-run/api/v1/allocations/alloc-1?holder=a')).status, 200)
  for (const status of [204, 404])
    t.equal((await admin('DELETE allocations/alloc-1?holder=a')).status, status)
  await make('allocations', { network_id: 'net-3', ip: '10.1.2.9', holder: 'c' })
  await make('transactions', { steps: [{ release: { id: 'alloc-1', holder: 'c' } }] })
  t.strictSame(await names(admin), ['b'])
  t.equal((await admin('DELETE allocations/alloc-1?holder=b')).status, 204)
  t.equal((await admin('GET allocations/alloc-1')).json.status, 'released')
})

t.test('a repeat with a null TTL removes the expiry', async t => {
  const { admin, make } = await startScoped(t)
  await make('ip-pools', { name: 'links', pool_type: 'ipv4', cidr: '10.9.0.0/24' })
  for (const [path, body] of [
    ['allocations', { network_id: 'net-3', holder: 'a' }],
    ['ip-pools/links/allocate', { prefix_length: 30, holder: 'a' }],
  ] as const) {
    await make(path, { ...body, ttl_hours: 1 })
    t.type((await admin(`POST ${path}`, body)).json.expires_at, 'string', path)
    const { status, json } = await admin(`POST ${path}`, { ...body, ttl_hours: null })
    t.strictSame([status, json.expires_at ?? null], [200, null], path)
  }
})

t.test('pages show each holder that stays once, and only those of the scope', async t => {
  const { admin, anna, make } = await startScoped(t)
  for (const holder of ['a', 'b', 'c', 'é/😀'])
    for (const id of ['net-4', 'net-3']) await make('allocations', { network_id: id, holder })
  const seen: string[] = []
  for (let after = ''; after !== null;) {
    const { json } = await anna(`GET holders?limit=1&after=${after}`)
    seen.push(`${json.holders[0].name} ${json.holders[0].network_id}`)
    await anna('POST holders/release', { name: json.holders[0].name })
    after = json.next
  }
  t.strictSame(seen, ['a net-3', 'b net-3', 'c net-3', 'é/😀 net-3'])
  t.strictSame(await names(admin), ['a', 'b', 'c', 'é/😀'], 'what is hidden stays')
  t.strictSame(await names(anna, 'network_id=net-1'), [])
})

t.test('a clean-up goes on in pages, and spares what is named, newer or hidden', async t => {
  const { admin, anna, make } = await startScoped(t)
  await make('allocations', { network_id: 'net-4', holder: 'host/hidden' })
  for (const part of [1, 2, 3]) {
    const steps = Array.from({ length: 400 }, (_, n) => ({
      allocate: { network_id: 'net-2', holder: `host/${part}/${n}` },
    }))
    await make('transactions', { steps })
  }
  const { revision } = (await anna('GET holders?limit=1')).json
  await make('allocations', { network_id: 'net-3', holder: 'host/newer' })
  const body = { prefix: 'host/', keep: ['host/2/7'], revision }
  const first = (await anna('POST holders/keep', body)).json
  const second = (await anna('POST holders/keep', { ...body, after: first.next })).json
  t.strictSame([first.released + second.released, second.next], [1199, null])
  t.strictSame(await names(admin), ['host/2/7', 'host/hidden', 'host/newer'])
})

t.test('bad input is refused', async t => {
  const { admin, make } = await startScoped(t)
  await make('allocations', { network_id: 'net-3', holder: 'a' })
  const keep = { prefix: 'a/', keep: [], revision: 1 }
  for (const [request, body, status] of [
    ['POST allocations', { network_id: 'net-3', holder: 'a', ip: '10.1.2.7' }, 409],
    ['POST allocations', { network_id: 'net-3', holder: '' }, 400],
    ['POST allocations', { network_id: 'net-3', holder: 'é'.repeat(257) }, 400],
    ['POST allocations', { network_id: 'net-3', holder: 'dhcp/a' }, 400],
    ['POST allocations', { network_id: 'net-3', count: 2, shared: true }, 400],
    ['POST networks', { cidr: '10.5.0.0/24', holder: 'a' }, 400],
    ['POST holders/release', { name: 'a', ip: 'alloc-1' }, 400],
    ['POST holders/release', { name: 'a', pool: 'none' }, 404],
    ['POST holders/keep', { ...keep, prefix: '' }, 400],
    [
      'POST holders/keep',
      { ...keep, prefix: 'a', revision: (await admin('GET holders')).json.revision },
      400,
    ],
    ['POST holders/keep', { ...keep, network_ids: [] }, 400],
    ['POST holders/keep', { ...keep, after: 'x' }, 400],
    ['GET holders?after=x', undefined, 400],
    ['GET holders?pool=none', undefined, 404],
  ] as const) {
    const reply = await admin(request, body)
    t.equal(reply.status, status, `${request}: ${reply.text}`)
  }
  t.strictSame(await names(admin), ['a'])
})

t.test("an address keeps its first request's origin, and shows it unless it is shared", async t => {
  const { admin } = await startScoped(t)
  const body = { network_id: 'net-3', holder_origin: 'machine-1' }
  const origins = async () => [
    (await admin('GET allocations/alloc-1')).json.holder_origin,
    (await admin('GET holders')).json.holders[0].holder_origin,
  ]
  t.match(await admin('POST allocations', body), { status: 400, text: /it needs holder/ })
  await admin('POST allocations', { ...body, holder: 'job' })
  await admin('POST allocations', { ...body, holder: 'job', holder_origin: 'machine-2' })
  await admin('PATCH allocations/alloc-1', { tags: ['web'], location: 'rack 1' })
  t.strictSame(await origins(), ['machine-1', 'machine-1'])
  await admin('PATCH allocations/alloc-1', { shared: true })
  t.strictSame(await origins(), [undefined, undefined])
})
