// What a NetBox client has written reads back unchanged until a request changes that field of that object.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Test } from 'tap'
import { ipam } from '../../support/command-line.js'
import { startImportServer } from '../../support/import-server.js'
import { t } from '../../support/tap.js'
import type { Reply } from '../harness.js'
import { startNetBox } from './netbox.js'

async function start(t: Test) {
  const netbox = await startNetBox(t)
  const expectOk = async (reply: ReturnType<typeof netbox.callNetBoxApi>) => {
    const { status, text, json } = await reply
    if (status >= 300) throw new Error(`${status} ${text}`)
    return json
  }
  const send = (method: string, path: string, body?: object) =>
    expectOk(netbox.callNetBoxApi(method, path, body))
  const native = (method: string, path: string, body?: object) =>
    expectOk(netbox.callNativeApi(method, path, body))
  const undo = async () => {
    const { json } = await netbox.callNetBoxApi('GET', 'core/object-changes/?limit=1')
    const revision = Number.parseInt(json.results[0].request_id.split('-').at(-1), 16)
    await native('POST', `changes/${revision}/undo`, {})
  }
  const statusOf = async (method: string, path: string, body?: object) =>
    (await netbox.callNetBoxApi(method, path, body)).status
  return { netbox, send, native, undo, statusOf }
}

t.test('a PUT that omits the site removes only one that was set as the scope', async t => {
  const { send, undo } = await start(t)
  const site = (await send('POST', 'dcim/sites/', { name: 'Oslo' })).id
  const prefix = '10.1.0.0/24'
  const scope = { scope_type: 'dcim.site', scope_id: site }
  await send('POST', 'ipam/prefixes/', { prefix, site })
  const siteAfter = async (body: object) =>
    (await send('PUT', 'ipam/prefixes/1/', { prefix, ...body })).site?.slug ?? null
  t.equal(await siteAfter({ description: 'Web' }), 'oslo')
  t.equal(await siteAfter(await send('GET', 'ipam/prefixes/1/')), 'oslo')
  t.equal(await siteAfter({}), 'oslo', 'sending the whole object back does not make it a scope')
  t.equal(await siteAfter(scope), 'oslo')
  t.equal(await siteAfter({}), null, 'a client that repeated the scope can omit it')
  await undo()
  t.equal(await siteAfter({}), null, 'an undo restores the site as a scope')
  t.equal(await siteAfter(scope), 'oslo')
  t.equal(await siteAfter({ site }), 'oslo')
  t.equal(await siteAfter({}), 'oslo', 'the field that set the site last decides')
  t.equal(await siteAfter({ site: null }), null)
  await send('POST', 'ipam/prefixes/', { prefix: '10.2.0.0/24', ...scope })
  t.equal((await send('PUT', 'ipam/prefixes/2/', { prefix: '10.2.0.0/24' })).scope, null)
})

t.test('masks stay when an inner network comes or goes, and follow their own', async t => {
  const { send, native, undo } = await start(t)
  await send('POST', 'ipam/prefixes/', { prefix: '10.1.0.0/24' })
  const written = await send('POST', 'ipam/ip-addresses/', { address: '10.1.0.5/24' })
  await send('POST', 'ipam/prefixes/1/available-ips/', {})
  const ends = (first: number, last: number) => ({
    start_address: `10.1.0.${first}/24`,
    end_address: `10.1.0.${last}/24`,
  })
  await send('POST', 'ipam/ip-ranges/', [ends(8, 9), ends(10, 11), ends(12, 12)])
  const masks = async () => {
    const lists = [await send('GET', 'ipam/ip-addresses/'), await send('GET', 'ipam/ip-ranges/')]
    const items = lists.flatMap(({ results }) => results)
    return [...new Set(items.map(item => (item.address ?? item.start_address).split('/')[1]))]
  }
  await native('POST', 'networks', { cidr: '10.1.0.0/28' })
  t.same(await masks(), ['24'])
  await native('DELETE', 'networks/net-2?to_parent=true')
  t.same(await masks(), ['24'])
  await send('PATCH', 'ipam/prefixes/1/', { prefix: '10.1.0.0/23' })
  t.same(await masks(), ['23'], 'without the inner network, they follow a resize again')
  const inner = await send('POST', 'ipam/prefixes/', { prefix: '10.1.0.0/28' })
  const [run] = (await send('GET', 'ipam/ip-ranges/')).results
  await send('POST', `ipam/ip-ranges/${run.id}/available-ips/`, {})
  t.same(await masks(), ['23'], 'a run keeps its mask when it is opened')
  const path = `ipam/ip-addresses/${written.id}/`
  t.equal((await send('PATCH', path, { address: '10.1.0.5/28' })).address, '10.1.0.5/28')
  await undo()
  t.same(await masks(), ['23'], 'an undo restores the kept mask')
  await send('PATCH', path, { address: '10.1.0.5/28' })
  await native('DELETE', `networks/net-${inner.id}?to_parent=true`)
  t.equal((await send('GET', path)).address, '10.1.0.5/28', 'it keeps the mask of a deleted prefix')
})

const prefix = '172.16.0.0/12'
const fieldsOf = ({ description, comments, tenant, tags, custom_fields }: Reply['json']) => ({
  description,
  comments,
  tenant: tenant?.id ?? null,
  tags: tags.map(({ id }: { id: number }) => id),
  custom_fields,
})

for (const order of [
  ['prefixes', 'aggregates'],
  ['aggregates', 'prefixes'],
] as const)
  t.test(`a prefix and an aggregate keep their own fields, with ${order[0]} first`, async t => {
    const { send, undo, statusOf } = await start(t)
    const rir = (await send('POST', 'ipam/rirs/', { name: 'Private' })).id
    const fieldsFor = async (name: string) => ({
      description: name,
      comments: name,
      tenant: (await send('POST', 'tenancy/tenants/', { name })).id,
      tags: [(await send('POST', 'extras/tags/', { name })).id],
      custom_fields: { [name]: 1 },
    })
    const wanted = { prefixes: await fieldsFor('lan'), aggregates: await fieldsFor('block') }
    const create = (kind: keyof typeof wanted) =>
      send('POST', `ipam/${kind}/`, { prefix, rir, ...wanted[kind] })
    const check = async (...kinds: (keyof typeof wanted)[]) => {
      for (const kind of order) {
        const { count, results } = await send('GET', `ipam/${kind}/`)
        const expected = kinds.includes(kind) ? [wanted[kind]] : []
        t.strictSame([count, results.map(fieldsOf)], [expected.length, expected], kind)
      }
    }
    for (const kind of order) t.strictSame(fieldsOf(await create(kind)), wanted[kind])
    await check(...order)
    t.equal(await statusOf('DELETE', `tenancy/tenants/${wanted.aggregates.tenant}/`), 409)
    t.equal(await statusOf('PATCH', 'ipam/prefixes/1/', { prefix: '172.16.0.0/13' }), 400)
    const found = await send('GET', `ipam/aggregates/?tenant_id=${wanted.aggregates.tenant}`)
    t.equal(found.count, 1)
    for (const kind of order) {
      const other = kind === 'prefixes' ? 'aggregates' : 'prefixes'
      await send('PATCH', `ipam/${kind}/1/`, { description: '', tenant: null, tags: [] })
      t.strictSame(fieldsOf(await send('GET', `ipam/${other}/1/`)), wanted[other])
      await undo()
      await send('DELETE', `ipam/${kind}/1/`)
      await check(other)
      await undo()
      await check(...order)
      await send('DELETE', `ipam/${kind}/1/`)
      await create(kind)
      await check(...order)
    }
    for (const kind of order) await send('DELETE', `ipam/${kind}/1/`)
    await check()
  })

t.test('a subnet keeps the tenant of a deleted prefix whose aggregate stays', async t => {
  const { send, native } = await start(t)
  const rir = (await send('POST', 'ipam/rirs/', { name: 'Private' })).id
  await native('POST', 'networks', { cidr: prefix, tags: ['tenant=shop'] })
  await native('POST', 'networks', { cidr: '172.16.0.0/24' })
  await send('POST', 'ipam/aggregates/', { prefix, rir })
  await send('DELETE', 'ipam/prefixes/1/')
  t.strictSame((await native('GET', 'networks/net-1')).tags, ['rir=private'])
  t.strictSame((await native('GET', 'networks/net-2')).tags, ['tenant=shop'])
})

t.test('an export brings aggregates and kept masks to another cluster', async t => {
  const from = await start(t)
  const rir = (await from.send('POST', 'ipam/rirs/', { name: 'Private' })).id
  await from.send('POST', 'ipam/prefixes/', { prefix, description: 'Campus' })
  await from.send('POST', 'ipam/aggregates/', { prefix, rir, description: 'RFC 1918, "B"' })
  await from.send('POST', 'ipam/ip-addresses/', { address: '172.16.0.5/12' })
  await from.send('POST', 'ipam/prefixes/', { prefix: '172.16.0.0/24' })
  const { text } = await from.netbox.callNativeApi('GET', 'export?format=csv')
  const file = join(t.testdir(), 'plan.csv')
  writeFileSync(file, text)
  const { url } = (await startImportServer(t)).harness
  const { code, err } = await ipam(['import', file, '--yes', '--server', url])
  t.equal(code, 0, err)
  const list = async (path: string) => (await fetch(`${url}/api/ipam/${path}`)).json()
  t.match(await list('aggregates/'), { results: [{ description: 'RFC 1918, "B"' }] })
  t.match(await list(`prefixes/?prefix=${prefix}`), { results: [{ description: 'Campus' }] })
  t.match(await list('ip-addresses/'), { results: [{ address: '172.16.0.5/12' }] })
})

t.test('the undo of an import restores the mask of a host in a network that it added', async t => {
  const { harness, gateway } = await startImportServer(t)
  const { url } = harness
  const importHost = async (network: string, fields: object): Promise<void> => {
    const file = join(t.testdir(), 'plan.json')
    const entries = [
      { entry: 'network', vrf: 'default', network },
      { entry: 'address', vrf: 'default', network, address: '10.1.0.5', ...fields },
    ]
    writeFileSync(file, JSON.stringify({ revision: 1, entries }))
    const { code, err } = await ipam([
      'import',
      file,
      '--existing',
      'fill',
      '--yes',
      '--server',
      url,
    ])
    t.equal(code, 0, err)
  }
  const addresses = async () => (await fetch(`${url}/api/ipam/ip-addresses/`)).json()
  await importHost('10.1.0.0/24', {})
  // The list of imports is sorted by time, and the test's clock does not advance by itself.
  gateway.timeMs += 1_000
  await importHost('10.1.0.0/28', { custom_fields: { mask_length: 20 } })
  t.match(await addresses(), { results: [{ address: '10.1.0.5/20' }] })
  const imports = await fetch(`${url}/api/v1/imports`)
  const [latest] = (await imports.json()) as [{ id: string }]
  const { code, err } = await ipam(['import', '--undo', latest.id, '--yes', '--server', url])
  t.equal(code, 0, err)
  t.match(await addresses(), { results: [{ address: '10.1.0.5/24' }] })
})

t.test('a custom field keeps a false default and the settings for forms', async t => {
  const { send } = await start(t)
  const settings = { default: false, search_weight: 5, is_cloneable: true }
  const body = { name: 'keep', type: 'boolean', ui_visible: 'if-set', ui_editable: 'no' }
  const { id } = await send('POST', 'extras/custom-fields/', { ...body, ...settings })
  t.hasStrict(await send('GET', `extras/custom-fields/${id}/`), {
    ...settings,
    ui_visible: { value: 'if-set', label: 'If set' },
    ui_editable: { value: 'no', label: 'No' },
  })
  t.strictSame((await send('POST', 'ipam/prefixes/', { prefix })).custom_fields, { keep: false })
})

t.test('an address shows a custom field whose name only networks reserve', async t => {
  const { send } = await start(t)
  const body = { address: '10.1.0.5/24', custom_fields: { vlan: 10, date_added: '2026-01-02' } }
  t.hasStrict(await send('POST', 'ipam/ip-addresses/', body), body)
})
