// Long lists of a pool's allocations are streamed in full, with the right total even while others write.
// A list is read from the store in slices of 500 rows.
import type { Test } from 'tap'
import type { HttpOptions } from '../../../src/http/index.js'
import { t } from '../../support/tap.js'
import { type Harness, startHarness } from '../harness.js'
import { beforeEachSlice } from '../store-faults.js'

const IP_POOL = '/api/v1/ip-pools/p'
const RT_POOL = '/api/v1/rtrd-pools/rt'
const MANY = 1050

async function start(t: Test, options: Partial<HttpOptions> = {}): Promise<Harness> {
  const harness = await startHarness(t, options)
  const pool = { name: 'p', pool_type: 'ipv4', cidr: '10.0.0.0/16' }
  await harness.call('POST', '/api/v1/ip-pools', pool)
  await harness.call('POST', '/api/v1/rtrd-pools', {
    name: 'rt',
    pool_type: 'rt',
    format_type: 0,
    admin_value: '65000',
    range_start: 1,
    range_end: 9999,
  })
  for (let count = 0; count < MANY; count++) allocateBlockAndNumber(harness)
  return harness
}

function allocateBlockAndNumber({ gateway }: Harness): void {
  const facts = { description: 'x'.repeat(100), owner: null }
  gateway.apply({ type: 'block.allocate', pool: 'p', prefixLength: 30, ttlMs: null, ...facts })
  gateway.apply({ type: 'number.allocate', pool: 'rt', value: null, ...facts })
}

type Item = { readonly id: number }
const upTo = (last: number) => Array.from({ length: last }, (_, index) => index + 1)
const idsOf = (items: readonly Item[]) => items.map(({ id }) => id)

t.test('lists and details of large pools are complete and in order', async t => {
  const harness = await start(t)
  for (const path of [IP_POOL, RT_POOL]) {
    const list = await harness.call('GET', `${path}/allocations`)
    t.same(Object.keys(list.json), ['pool_name', 'total_allocations', 'allocations'])
    t.equal(list.json.total_allocations, MANY)
    t.same(idsOf(list.json.allocations), upTo(MANY), path)
    const detail = await harness.call('GET', path)
    t.equal(detail.status, 200)
    t.ok(detail.headers.get('etag'), path)
    t.same(detail.json.allocations, list.json.allocations)
  }
  t.equal((await harness.call('GET', '/api/v1/number-pools/rt/allocations')).json.length, MANY)
})

t.test('total_allocations is the number of items, even while others write', async t => {
  const harness = await start(t)
  beforeEachSlice(harness, async () => {
    allocateBlockAndNumber(harness)
    harness.gateway.apply({
      type: 'number.release',
      pool: 'rt',
      value: '65000:7',
      ifRevision: null,
    })
  })
  for (let round = 0; round < 5; round++)
    for (const path of [IP_POOL, RT_POOL]) {
      const { json } = await harness.call('GET', `${path}/allocations`)
      t.equal(json.allocations.length, json.total_allocations, path)
    }
})

t.test('every page has the overall total and links to the next', async t => {
  const harness = await start(t)
  for (const path of [IP_POOL, RT_POOL]) {
    const seen: number[] = []
    let next: string | null = `${path}/allocations?limit=200`
    while (next !== null) {
      const page = await harness.call('GET', next)
      t.equal(page.json.total_allocations, MANY)
      seen.push(...idsOf(page.json.allocations))
      next = /^<([^>]+)>; rel="next"$/.exec(page.headers.get('link') ?? '')?.[1] ?? null
    }
    t.same(seen, upTo(MANY), path)
  }
})

t.test('a list that fails midway is aborted', async t => {
  const harness = await start(t)
  let slices = 0
  beforeEachSlice(harness, async () => {
    if (++slices === 3) throw new Error('disk broken')
  })
  await t.rejects(harness.call('GET', `${IP_POOL}/allocations`))
  beforeEachSlice(harness, () => Promise.reject(new Error('disk broken')))
  t.match(await harness.call('GET', IP_POOL), { status: 500, json: { detail: /request id/ } })
})

t.test('a list that has become empty is still valid JSON', async t => {
  const harness = await start(t)
  const none = async function* () {}
  harness.gateway.store.scans.blocks = none
  t.same((await harness.call('GET', `${IP_POOL}/allocations`)).json, {
    pool_name: 'p',
    total_allocations: 0,
    allocations: [],
  })
  t.same((await harness.call('GET', IP_POOL)).json.allocations, [])
})

t.test('long lists of pools are streamed, and a pool deleted meanwhile is left out', async t => {
  const harness = await startHarness(t)
  for (let index = 0; index < 1050; index++)
    harness.gateway.apply({
      type: 'pool.create',
      name: `p${index}`,
      cidr: `10.${index >> 8}.${index & 255}.0/24`,
      description: null,
      strategy: 'first',
    })
  t.same(idsOf((await harness.call('GET', '/api/v1/ip-pools')).json), upTo(1050))
  let slices = 0
  beforeEachSlice(harness, async () => {
    if (++slices === 2)
      harness.gateway.apply({ type: 'pool.delete', name: 'p999', ifRevision: null })
  })
  t.same(
    idsOf((await harness.call('GET', '/api/v1/ip-pools')).json),
    upTo(1050).filter(id => id !== 1000),
  )
  t.equal((await harness.call('GET', '/api/v1/ip-pools?limit=7')).json.length, 7)
})
