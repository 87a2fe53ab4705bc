// `/api/v1/addresses` lists the addresses of all networks, and follows every change.
import type { Test } from 'tap'
import type { Command } from '../../../src/ledger/index.js'
import { cases } from '../../support/depth.js'
import { StoreGateway } from '../../support/store-gateway.js'
import { t } from '../../support/tap.js'
import { Harness } from '../harness.js'
import { startOffice } from '../subnet/office.js'

const allocation = { type: 'allocation.create', description: null, tags: [], ttlMs: null } as const

async function start(t: Test) {
  const gateway = await StoreGateway.open()
  t.teardown(() => gateway.store.close())
  const { harness } = await startOffice(t, {}, new Harness(gateway))
  const send = async (method: string, path: string, body?: object) => {
    const { status, json, text } = await harness.call(method, `/api/v1/${path}`, body)
    if (status >= 300) throw new Error(`${path}: ${text}`)
    return json
  }
  const apply = (command: Command) => {
    const outcome = gateway.apply(command)
    if (!outcome.ok) throw new Error(JSON.stringify(outcome))
  }
  /** Follows the pages, and checks the total against them. */
  const list = async (query: string, limit = 2): Promise<string[]> => {
    const ips: string[] = []
    let total: number | undefined
    for (let path: string | undefined = `/api/v1/addresses?${query}&limit=${limit}`; path;) {
      const { json, headers } = await harness.call('GET', path)
      if (json.reason === 'search-not-ready') continue
      if (json.error) throw new Error(`${path}: ${json.error}`)
      total ??= json.total
      ips.push(...json.addresses.map((row: { ip: string }) => row.ip))
      path = /<(.+)>/.exec(String(headers.get('link')))?.[1]
    }
    t.equal(total, ips.length, `the total of ${query}`)
    return ips
  }
  return { harness, send, apply, list }
}

const [WEB, RESERVED, LAB, OUTSIDE, V6] = [
  '10.0.0.9',
  '10.0.0.10',
  '10.0.1.5',
  '192.0.2.9',
  '2001:db8::5',
]

async function startWithPlan(t: Test) {
  const world = await start(t)
  const { send, apply } = world
  await send('POST', 'vrfs', { name: 'lab' })
  await send('POST', 'networks', { cidr: '10.0.0.0/24' })
  await send('POST', 'networks', { cidr: '10.0.1.0/24', vrf: 'lab' })
  await send('POST', 'networks', { cidr: '2001:db8::/64' })
  const web = { hostname: 'Web', assigned_to: 'Zoe', mac_address: '02:00:5e:0a:00:2b' }
  await send('POST', 'allocations', { ip: WEB, ...web, tags: ['env=prod'], description: '=1+1' })
  await send('POST', 'allocations', { ip: V6, hostname: 'api', custom_fields: { rack: 'R1' } })
  const place = { vrf: 'lab', address: LAB, outside: false }
  const facts = { owner: 'ann', customFields: { rack: 'R12' } }
  apply({ ...allocation, networkId: 0, place, hostname: 'db', facts, ttlMs: 60_000 })
  await send('POST', 'reservations', {
    cidr: `${RESERVED}/32`,
    reason: 'vlan 10 printer',
    assigned_to: 'Bob',
  })
  const outside = { vrf: 'default', address: OUTSIDE, outside: true }
  apply({ ...allocation, networkId: 0, place: outside, hostname: null })
  return world
}

t.test('filters and sorts cover all VRFs, both families, reservations and strays', async t => {
  const { list, send } = await startWithPlan(t)
  const expected = {
    '': [WEB, RESERVED, LAB, OUTSIDE, V6],
    'sort=-ip': [V6, OUTSIDE, LAB, RESERVED, WEB],
    'sort=hostname': [V6, LAB, WEB, RESERVED, OUTSIDE],
    'sort=-hostname': [WEB, LAB, V6, OUTSIDE, RESERVED],
    'sort=owner': [LAB, RESERVED, WEB, OUTSIDE, V6],
    'sort=expires_at&state=used': [LAB, WEB, OUTSIDE, V6],
    'vrf=lab': [LAB],
    'network=10.0.0.0/23&sort=-owner': [WEB, RESERVED, LAB],
    'network=10.0.0.0/23': [WEB, RESERVED, LAB],
    'network=10.0.0.0/23&sort=-ip': [LAB, RESERVED, WEB],
    'network=10.0.0.0/23&sort=expires_at': [LAB, WEB, RESERVED],
    'network=::/0': [V6],
    'state=reserved,held': [RESERVED],
    'tags=env': [],
    'tags=env=*': [WEB],
    'tags=en,env=pro': [],
    'owner=ZO': [],
    'field=rack': [LAB, V6],
    'field=rack&value=r1': [V6],
    'q=2001:0DB8:0:0::5': [V6],
    'q=0200.5e0a.002b': [WEB],
    'q=10.0.1.0/255.255.255.0': [LAB],
    'q=0.0.0.9': [],
    'q=db+ANN': [LAB],
    'q=vlan+10': [RESERVED],
    'q=vlan+1': [],
  }
  for (const [query, ips] of Object.entries(expected)) t.same(await list(query), ips, query)
  t.match((await send('GET', `addresses?q=${OUTSIDE}`)).addresses, [{ network: null }])
})

t.test('the list follows edits, holds, merges, moves and deletions', async t => {
  const { list, send, apply } = await startWithPlan(t)
  t.same(await list('owner=zoe'), [WEB])
  await send('PATCH', 'allocations/alloc-1', { assigned_to: 'Max' })
  t.same([await list('owner=zoe'), await list('owner=max')], [[], [WEB]])
  await send('POST', 'networks/net-2/move', { vrf: 'default' })
  t.same(await list('vrf=lab'), [])
  await send('POST', 'networks/net-1/merge', { with: ['net-2'] })
  t.same(await list('vrf=default&network=10.0.0.0/8'), [WEB, RESERVED, LAB])
  apply({ type: 'network.update', id: 3, ifRevision: null, set: { holdHours: 1 } })
  apply({ type: 'allocation.release', id: 2, ifRevision: null })
  t.same([await list('state=held'), await list('q=api')], [[V6], []])
  await send('DELETE', 'networks/net-3')
  t.match(await send('GET', 'addresses?network=::/0'), {
    addresses: [{ ip: V6, state: 'held', network: null }],
  })
})

t.test('rare matches among many rows come in the same order', async t => {
  const { harness, list, send, apply } = await start(t)
  await send('POST', 'networks', { cidr: '10.0.0.0/16' })
  const plain = { ...allocation, networkId: 1, place: { count: 1 }, hostname: 'm' }
  // Even the smaller number gives the export three pages.
  const batches = cases(18)
  for (const hostname of ['z', null, 'a']) {
    const steps = Array.from({ length: 400 }, () => plain)
    apply({ ...plain, hostname, tags: ['rare'] })
    for (let batch = 0; batch < batches; batch++) apply({ type: 'bulk', steps })
  }
  const rowsPerName = 1 + batches * 400
  const ipOf = (row: number) => `10.0.${row >> 8}.${row & 255}`
  const [z, none, a] = [ipOf(1), ipOf(1 + rowsPerName), ipOf(1 + 2 * rowsPerName)]
  t.same(await list('tags=rare&sort=hostname', 1), [a, z, none])
  t.same(await list('tags=rare&sort=-hostname&network=10.0.0.0/8', 1), [z, a, none])
  t.same(await list('tags=rare&sort=-ip', 5), [a, none, z])
  const { text } = await harness.call('GET', '/api/v1/addresses/export?columns=ip&sort=hostname')
  t.equal(new Set(text.trim().split('\r\n')).size, 1 + 3 * rowsPerName, 'all pages')
})

t.test('the export has the rows and columns of the view', async t => {
  const { harness } = await startWithPlan(t)
  const query = 'state=used&network=10.0.0.0/8&sort=-ip&columns=ip,description,custom_fields.rack'
  const { text } = await harness.call('GET', `/api/v1/addresses/export?${query}`)
  const lines = ['ip,description,custom_fields.rack', `${LAB},,R12`, `${WEB},'=1+1,`]
  t.same(text.trim().split('\r\n'), lines)
})

t.test('bad input is refused by name', async t => {
  const { harness } = await startWithPlan(t)
  const { headers } = await harness.call('GET', '/api/v1/addresses?limit=1')
  const cursor = /cursor=([\w-]+)/.exec(String(headers.get('link')))?.[1]
  const refusals = {
    '?vrf=nowhere': /nowhere/,
    '?network=10.0.0': /10\.0\.0/,
    '?value=R1': /field/,
    '?sort=size': /sort/,
    '?cursor=abc': /Link/,
    [`?cursor=${cursor}&sort=owner`]: /same sort/,
    '/export?columns=size': /size/,
  }
  for (const [query, error] of Object.entries(refusals))
    t.match((await harness.call('GET', `/api/v1/addresses${query}`)).json, { error }, query)
})
