// Every write of the NetBox API is one log entry: all or nothing, repeatable with an Idempotency-Key, and right when
// requests come at once.
import type { Test } from 'tap'
import { t } from '../../support/tap.js'
import type { Reply } from '../harness.js'
import { type NetBoxHarness, startNetBox } from './netbox.js'

const named = (n: number) => ({ name: `Name ${n}`, slug: `slug-${n}` })

/** A path, and the body of its nth object. */
const kinds: readonly (readonly [string, (n: number) => object])[] = [
  ['ipam/vrfs/', n => ({ name: `vrf-${n}`, rd: `65000:${n}` })],
  ['extras/tags/', named],
  ['tenancy/tenants/', named],
  ['dcim/sites/', named],
  ['ipam/roles/', named],
  ['ipam/rirs/', named],
  ['ipam/vlan-groups/', named],
  ['ipam/asn-ranges/', n => ({ ...named(n), slug: `asns-${n}`, start: 100 * n, end: 100 * n + 9 })],
  ['ipam/vlans/', n => ({ vid: n, name: `vlan-${n}` })],
  ['ipam/asns/', n => ({ asn: 100_000 + n })],
  ['ipam/route-targets/', n => ({ name: `65000:${n}` })],
  ['ipam/prefixes/', n => ({ prefix: `2001:db8:${n}::/48`, comments: 'With a second step' })],
  ['ipam/aggregates/', n => ({ prefix: `2001:db9:${n}::/48`, rir: { slug: 'base' } })],
  ['ipam/ip-addresses/', n => ({ address: `fd00::${n}/32` })],
  ['ipam/ip-ranges/', n => ({ start_address: `fd00::${n}:1/32`, end_address: `fd00::${n}:9/32` })],
  ['extras/custom-fields/', n => ({ name: `field_${n}` })],
]

async function start(t: Test, version?: number) {
  const netbox = await startNetBox(t, {}, 'admin', version)
  await netbox.create('ipam/rirs/', { name: 'base' })
  await netbox.create('ipam/prefixes/', { prefix: 'fd00::/32' })
  const { gateway } = netbox.office.harness
  return { netbox, gateway, call: netbox.callNetBoxApi.bind(netbox) }
}

const idsOf = (objects: readonly { id: number }[]) => objects.map(({ id }) => ({ id }))
const edited = (objects: readonly { id: number }[]) =>
  objects.map(({ id }) => ({ id, description: 'Edited' }))
const listed = async (netbox: NetBoxHarness, path: string) =>
  (await netbox.callNetBoxApi('GET', path)).json.results

/** Holds back commands until two are waiting, so that both requests have read before either writes. */
function meetBeforeWriting({ office }: NetBoxHarness): void {
  const waiting: (() => void)[] = []
  office.harness.gateway.beforeSubmit = () =>
    new Promise(resume => {
      if (waiting.push(resume) >= 2) for (const each of waiting) each()
    })
}

t.test('a list whose last item is refused creates nothing', async t => {
  const { netbox, call } = await start(t)
  for (const [path, body] of kinds) {
    await netbox.create(path, body(1))
    const before = await listed(netbox, path)
    const refused = await call('POST', path, [body(2), body(1)])
    t.equal(refused.status, 400, path)
    t.strictSame(refused.json[0], {}, `${path} blames the second item`)
    t.equal((await call('POST', path, [body(2), body(2)])).status, 400, `${path} twice`)
    t.strictSame(await listed(netbox, path), before, path)
  }
})

t.test('each list is one log entry, and a retry gets the first answer', async t => {
  const { netbox, gateway, call } = await start(t)
  for (const [path, body] of kinds) {
    const twice = async (method: string, url: string, sent: unknown, status: number) => {
      const [headers, index] = [{ 'idempotency-key': 'key' }, gateway.store.appliedIndex()]
      const first = await call(method, url, sent, headers)
      t.equal(first.status, status, `${method} ${url}`)
      t.equal(gateway.store.appliedIndex(), index + 1, `${method} ${url} is one entry`)
      const retry = await call(method, url, sent, headers)
      t.strictSame([retry.status, retry.text], [status, first.text], `${method} ${url} again`)
      t.equal(retry.headers.get('ipam-original-revision'), String(index + 1))
      return first.json
    }
    const before = await listed(netbox, path)
    const objects = await twice('POST', path, [body(1), body(2), body(3)], 201)
    t.match(
      objects,
      [1, 2, 3].map(body).map(({ rir: _, ...own }: { rir?: unknown }) => own),
    )
    t.match(await twice('PATCH', path, edited(objects), 200), edited(objects))
    await twice('DELETE', path, idsOf(objects.slice(1)), 204)
    await twice('DELETE', `${path}${objects[0].id}/`, undefined, 204)
    t.strictSame(await listed(netbox, path), before, path)
    const reused = await call('POST', path, [body(4)], { 'idempotency-key': 'key' })
    t.equal(reused.status, 422, `${path} with another body`)
  }
})

t.test('a refused change or deletion leaves the items before it alone', async t => {
  const { netbox, call } = await start(t)
  const tenants = await netbox.create('tenancy/tenants/', [1, 2, 3].map(named))
  const vrfs = await netbox.create('ipam/vrfs/', [{ name: 'a' }, { name: 'b' }])
  const prefixes = await netbox.create('ipam/prefixes/', [
    { prefix: '10.0.0.0/24' },
    { prefix: '10.1.0.0/24', vrf: vrfs[1].id, tenant: tenants[2].id },
  ])
  await netbox.create('ipam/ip-addresses/', { address: '10.1.0.200/24', vrf: vrfs[1].id })
  const [first, second] = idsOf(prefixes)
  for (const [method, path, body, status] of [
    ['DELETE', 'tenancy/tenants/', idsOf(tenants), 409],
    ['DELETE', 'ipam/vrfs/', idsOf(vrfs), 409],
    ['DELETE', 'ipam/prefixes/', idsOf(prefixes), 409],
    ['PATCH', 'tenancy/tenants/', [...edited([tenants[0]]), { ...tenants[2], slug: 'x' }], 400],
    ['PATCH', 'ipam/vrfs/', [...edited([vrfs[0]]), { ...vrfs[1], name: 'a' }], 400],
    [
      'PATCH',
      'ipam/prefixes/',
      [
        { ...first, vrf: vrfs[0].id },
        { ...second, prefix: '10.1.0.0/25' },
      ],
      400,
    ],
    // One object, resized and moved before its gateway is refused.
    [
      'PATCH',
      `ipam/prefixes/${first?.id}/`,
      { prefix: '10.0.0.0/23', vrf: vrfs[0].id, custom_fields: { gateway: '10.9.0.1' } },
      400,
    ],
  ] as const) {
    const before = (await call('GET', path)).json
    t.equal((await call(method, path, body)).status, status, `${method} ${path}`)
    t.strictSame((await call('GET', path)).json, before, `${method} ${path}`)
  }
})

t.test('a list may move a prefix and its child, and name an object twice', async t => {
  const { netbox, call } = await start(t)
  const { id: vrf } = await netbox.create('ipam/vrfs/', { name: 'a' })
  const nested = await netbox.create('ipam/prefixes/', [
    { prefix: '10.0.0.0/16' },
    { prefix: '10.0.1.0/24' },
  ])
  const moves = edited(nested).map(item => ({ ...item, vrf }))
  const moved = { vrf: { id: vrf }, description: 'Edited' }
  t.match((await call('PATCH', 'ipam/prefixes/', moves)).json, [moved, moved])
  const both = { name: 'b', description: 'Edited' }
  const changes = [{ id: vrf, name: 'b' }, ...edited([{ id: vrf }])]
  t.match((await call('PATCH', 'ipam/vrfs/', changes)).json, [both, both])
})

t.test('a retry with If-Match gets the first answer', async t => {
  const { netbox, call } = await start(t)
  const path = `ipam/vrfs/${(await netbox.create('ipam/vrfs/', { name: 'a' })).id}/`
  const etag = (await call('GET', path)).headers.get('etag')
  const headers = { 'if-match': etag, 'idempotency-key': 'key' }
  for (const _ of [1, 2]) t.equal((await call('PATCH', path, { name: 'b' }, headers)).status, 200)
  t.equal((await call('DELETE', path, undefined, headers)).status, 412)
})

t.test('400 prefixes are created, resized, moved and edited at once', async t => {
  const { netbox, call } = await start(t)
  const { id: vrf } = await netbox.create('ipam/vrfs/', { name: 'a' })
  const bodies = Array.from({ length: 400 }, (_, n) => ({
    prefix: `2001:db8:${n + 1}::/48`,
    comments: 'c',
  }))
  const created: Reply['json'][] = await netbox.create('ipam/prefixes/', bodies)
  const changes = created.map(({ id, prefix }) => ({
    id,
    vrf,
    prefix: prefix.replace('/48', '/49'),
    description: 'Edited',
  }))
  const { status, json } = await call('PATCH', 'ipam/prefixes/?brief=1', changes)
  t.strictSame([status, json.length], [200, 400])
})

t.test('a list that changes more than one log entry can hold is refused whole', async t => {
  const { netbox, gateway, call } = await start(t)
  const { id: vrf } = await netbox.create('ipam/vrfs/', { name: 'a' })
  const bodies = [1, 2, 3, 4, 5].map(n => ({ prefix: `10.${n}.0.0/16` }))
  const prefixes: { id: number }[] = await netbox.create('ipam/prefixes/', bodies)
  const blank = { hostname: null, description: null, tags: [], ttlMs: null }
  for (const { id: networkId } of prefixes) {
    const step = { type: 'allocation.create', networkId, place: { count: 1 }, ...blank } as const
    gateway.apply({ type: 'transaction', steps: Array.from({ length: 900 }, () => step) })
  }
  const moves = prefixes.map(({ id }) => ({ id, vrf }))
  t.match(await call('PATCH', 'ipam/prefixes/', moves), {
    status: 400,
    json: { detail: /at most 4000 are allowed; do it in smaller steps/ },
  })
  t.strictSame(await listed(netbox, `ipam/prefixes/?vrf_id=${vrf}`), [])
  t.equal((await call('PATCH', 'ipam/prefixes/', moves.slice(1))).status, 200)
})

t.test('of two requests at once for the same object, one is refused', async t => {
  const { netbox, call } = await start(t)
  const statuses = async (path: string, bodies: readonly object[]) => {
    meetBeforeWriting(netbox)
    const replies = await Promise.all(bodies.map(body => call('POST', path, body)))
    return replies.map(({ status }) => status).sort()
  }
  t.strictSame(
    await statuses(
      'ipam/vlans/',
      [8, 9].map(vid => ({ vid, name: 'v' })),
    ),
    [201, 201],
    'both may need the hidden pool',
  )
  for (const [path, body] of kinds)
    t.strictSame(await statuses(path, [body(1), body(1)]), [201, 400], path)
  const sameRd = ['a', 'b'].map(name => ({ name, rd: '1:1' }))
  t.strictSame(await statuses('ipam/vrfs/', sameRd), [201, 400], 'one rd')
  await netbox.create('ipam/prefixes/', { prefix: '10.0.0.0/8' })
  const aggregate = { prefix: '10.0.0.0/8', rir: { slug: 'base' } }
  t.strictSame(
    await statuses('ipam/aggregates/', [aggregate, aggregate]),
    [201, 400],
    'of a prefix',
  )
})

t.test('deleting a VLAN spares one that got its number meanwhile', async t => {
  const { netbox, gateway, call } = await start(t)
  const { id } = await netbox.create('ipam/vlans/', { vid: 7, name: 'old' })
  gateway.beforeSubmit = async () => {
    gateway.beforeSubmit = async () => {}
    await call('DELETE', `ipam/vlans/${id}/`)
    await netbox.create('ipam/vlans/', { vid: 7, name: 'new' })
  }
  t.equal((await call('DELETE', `ipam/vlans/${id}/`)).status, 404)
  t.match(await listed(netbox, 'ipam/vlans/'), [{ name: 'new' }])
})
