// Searches and totals over all networks reuse what they know of the networks that have not changed.
import type { Test } from 'tap'
import { type Command, DEFAULT_VRF_ID } from '../../../src/ledger/index.js'
import { allocate, network } from '../../ledger/world.js'
import { t } from '../../support/tap.js'
import { until } from '../../system/until.js'
import { type Ask, listed, startScoped } from '../access/scoped.js'
import { Harness } from '../harness.js'

const NETWORK_COUNT = 600
const CREATED_AT_ONCE = 200
/** It follows the four networks of `startScoped`. */
const FIRST_ID = 5

/** Adds /28 networks of the site Bonn to anna's 10.1.0.0/16, from 10.1.100.0 on. Each has one address. */
async function startLarge(t: Test) {
  const world = await startScoped(t)
  await world.admin('PATCH networks/net-2', { site: 'Bonn' })
  for (let from = 0; from < NETWORK_COUNT; from += CREATED_AT_ONCE) {
    const numbers = Array.from({ length: CREATED_AT_ONCE }, (_, at) => from + at)
    const cidrOf = (n: number): string => `10.1.${100 + Math.floor(n / 16)}.${(n % 16) * 16}/28`
    const steps = [
      ...numbers.map(n => network(cidrOf(n), { description: `Room ${n}` })),
      ...numbers.map(n => allocate(FIRST_ID + n)),
    ] as Command<'transaction'>['steps']
    // This bypasses HTTP, which would present and validate every result.
    const outcome = world.gateway.apply({ type: 'transaction', steps })
    if (!outcome.ok) throw new Error(JSON.stringify(outcome.refusal))
  }
  return world
}

/** @returns a function that gives the number of calls of the method since it was last called */
function countCalls(t: Test, holder: object, name: string): () => number {
  const calls = t.capture(holder as Record<string, () => unknown>, name, Reflect.get(holder, name))
  return () => calls().length
}

const treeMatchCount = async (ask: Ask, q: string): Promise<number> =>
  Number((await ask(`GET networks/tree?q=${q}&limit=1`)).headers.get('x-total-count'))

t.test('after a change, only the networks near the changed one are read again', async t => {
  const { admin, make, gateway } = await startLarge(t)
  const { reads } = gateway.store
  const readers = [
    countCalls(t, reads, 'figures'),
    countCalls(t, reads, 'claimCount'),
    countCalls(t, reads.plan, 'rangesOf'),
  ]
  const readsOf = async (path: string): Promise<number> => {
    for (const reader of readers) reader()
    await admin(`GET ${path}`)
    return readers.reduce((sum, reader) => sum + reader(), 0)
  }
  for (const path of [
    'search?q=nowhere',
    'networks/tree?q=nowhere',
    '/api/reports/dashboard',
    '/api/ipam/ip-ranges/',
    '/api/ipam/ip-addresses/?limit=1&status=active',
  ]) {
    await readsOf(path)
    const vrf = await make('vrfs', { name: `lab${path.length}` })
    await admin(`PATCH vrfs/${vrf.id}`, { description: 'Lab' })
    await admin('POST /api/tags', { name: `tag${path.length}` })
    await make('allocations', { network_id: 'net-3' })
    await admin('PATCH networks/net-3', { description: `${path.length} letters` })
    const count = await readsOf(path)
    t.ok(count > 0 && count < NETWORK_COUNT / 2, `${path}: ${count} reads`)
  }
})

t.test('a server computes the texts of the networks before its first search', async t => {
  const { admin, gateway } = await startLarge(t)
  const rangeReads = countCalls(t, gateway.store.reads.plan, 'rangesOf')
  const { server } = await new Harness(gateway).start()
  t.teardown(() => server.close())
  let count = 0
  await until('every network has been read', () => {
    count += rangeReads()
    return count === gateway.store.reads.plan.networkCount(DEFAULT_VRF_ID)
  })
  await admin('GET search?q=nowhere')
  t.ok(rangeReads() < NETWORK_COUNT / 10)
})

t.test('a search sees every change of what describes a network', async t => {
  const { admin, make } = await startScoped(t)
  await make('number-pools', { name: 'vlans', kind: 'vlan', range_start: 1, range_end: 9 })
  const vlan = await make('number-pools/vlans/allocate', { name: 'old' })
  await admin('PATCH networks/net-3', { vlan: vlan.id })
  const changes: [word: string, count: number, request: string, body: object][] = [
    ['cellar', 1, 'PATCH networks/net-4', { description: 'Cellar' }],
    ['site=bonn', 2, 'PATCH networks/net-2', { site: 'Bonn' }],
    ['acme', 3, 'POST networks', { cidr: '10.0.0.0/15', tenant: 'acme' }],
    ['limited', 3, 'POST /api/tenancy/tenants/', { name: 'Acme Limited', slug: 'acme' }],
    ['voice', 1, 'PATCH /api/ipam/vlans/1/', { name: 'Voice' }],
    ['attic', 1, 'PATCH networks/net-4', { tags: longTags('attic') }],
  ]
  for (const [word, count, request, body] of changes) {
    t.equal(await treeMatchCount(admin, word), 0, `${word} before`)
    await admin(request, body)
    t.equal(await treeMatchCount(admin, word), count, `${word} after`)
  }
  await make('ranges', { first: '10.1.2.10', last: '10.1.2.19', name: 'Printers' })
  for (const q of ['printers', '10.1.2.15', '10.1.2.10-'])
    t.same(await listed(admin, `search?q=${q}&kinds=range`, 'cidr'), ['10.1.2.0/24'], q)
})

/** More text than is kept of a network, with the word at its end. */
function longTags(word: string): string[] {
  return [...Array.from({ length: 45 }, (_, n) => `${n}`.padEnd(48, 'x')), word]
}

t.test('a page of allocations asks the index for more until it is full', async t => {
  const { admin, make, gateway } = await startLarge(t)
  await make('allocations', { network_id: 'net-3' })
  await make('allocations', { network_id: 'net-3' })
  const ips = await listed(admin, 'allocations?site=bonn&network_id=net-3&limit=2', 'ip')
  t.same(ips, ['10.1.2.1', '10.1.2.2'])
  const { searchIndex } = gateway.store
  const questions = t.capture(searchIndex, 'candidates', searchIndex.candidates)
  await admin('GET allocations?site=bonn&limit=2')
  const answers = await Promise.all(questions().map(call => 'returned' in call && call.returned))
  t.match(answers, { length: 1, 0: { ids: { length: 3 } } }, 'and for no more than that')
})

t.test("a member's request for a site does not walk through all of her networks", async t => {
  const { admin, anna, gateway } = await startLarge(t)
  await admin('PATCH networks/net-1', { site: 'Europe' })
  await admin('PATCH networks/net-3', { site: 'Cellar' })
  await admin('PATCH networks/net-4', { site: 'Rome' })
  const rangeReads = countCalls(t, gateway.store.reads.plan, 'rangesOf')
  for (const [name, status] of Object.entries({ cellar: 200, none: 404, rome: 404 })) {
    t.equal((await anna(`GET sites/${name}`)).status, status, name)
    t.ok(rangeReads() < NETWORK_COUNT / 4, name)
  }
})

t.test('the rename of a site reads only the networks that have its label', async t => {
  const { admin, gateway } = await startLarge(t)
  await admin('PATCH networks/net-4', { site: 'Rome' })
  const rangeReads = countCalls(t, gateway.store.reads.plan, 'rangesOf')
  const { json } = await admin('POST sites/rome/rename', { name: 'Milan' })
  t.equal(json.changed.networks, 1)
  t.ok(rangeReads() < NETWORK_COUNT / 10)
})

t.test('the teams of a site are those whose grant covers one of its networks', async t => {
  const { admin, make } = await startScoped(t)
  await make('vrfs', { name: 'lab' })
  await make('networks', { cidr: 'fd00::/64', site: 'bonn' })
  await admin('PATCH networks/net-2', { site: 'bonn' })
  const covering = ['0.0.0.0/0', '10.1.0.0/16', '10.1.0.0/17', '10.1.2.0/24', 'fd00::/8']
  const others = ['10.0.0.0/16', '10.1.0.0/23', '10.1.2.0/25', '10.2.0.0/24', 'fd00::/65']
  const scopes = [
    ...[...covering, ...others].map(cidr => ({ cidr })),
    { vrf: 'lab' },
    { vrf: 'default' },
  ]
  for (const [at, scope] of scopes.entries()) {
    await make('teams', { name: `t${at}` })
    await make('grants', { team: `t${at}`, scope, level: 'view' })
  }
  const { teams } = (await admin('GET sites/bonn')).json
  t.same(
    teams.map(({ name }: { name: string }) => name),
    [0, 1, 11, 2, 3, 4].map(at => `t${at}`),
  )
})
