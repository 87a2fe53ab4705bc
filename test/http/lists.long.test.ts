// Lists under `/api/v1`: streamed in full without `limit`, paged with it, and never silently truncated.
import { connect } from 'node:net'
import type { Test } from 'tap'
import type { HttpOptions } from '../../src/http/index.js'
import { ScanError } from '../../src/store/index.js'
import { t } from '../support/tap.js'
import { type Harness, startHarness } from './harness.js'
import { beforeEachSlice } from './store-faults.js'

/** Three slices of a scan. */
const ALLOCATION_COUNT = 1050

type Identified = { readonly id: string }

async function start(
  t: Test,
  options: Partial<HttpOptions> = {},
  rows = ALLOCATION_COUNT,
): Promise<Harness> {
  const harness = await startHarness(t, options)
  await harness.call('POST', '/api/v1/networks', { cidr: '10.0.0.0/16' })
  for (let count = 0; count < rows; count++)
    harness.gateway.apply({
      type: 'allocation.create',
      networkId: 1,
      place: { count: 1 },
      hostname: null,
      description: 'x'.repeat(200),
      tags: [],
      ttlMs: null,
    })
  return harness
}

t.test('a list without limit is complete, however long', async t => {
  const harness = await start(t)
  const all = await harness.call('GET', '/api/v1/allocations')
  t.equal(all.status, 200)
  t.same(
    all.json.map((row: { id: string }) => row.id),
    Array.from({ length: ALLOCATION_COUNT }, (_, index) => `alloc-${index + 1}`),
  )
  await harness.call('POST', '/api/v1/allocations/alloc-7/release')
  t.equal((await harness.call('GET', '/api/v1/allocations')).json.length, ALLOCATION_COUNT - 1)
  t.equal((await harness.call('GET', '/api/v1/allocations?all=true')).json.length, ALLOCATION_COUNT)
  t.equal(
    (await harness.call('GET', '/api/v1/allocations?all=false')).json.length,
    ALLOCATION_COUNT - 1,
  )
  t.equal(
    (await harness.call('GET', '/api/v1/allocations?network_id=net-1')).json.length,
    ALLOCATION_COUNT - 1,
  )
  t.equal((await harness.call('GET', '/api/v1/networks')).json.length, 1)
})

t.test('an empty list is an empty array', async t => {
  const harness = await startHarness(t)
  t.equal((await harness.call('GET', '/api/v1/networks')).text, '[]')
  t.equal((await harness.call('GET', '/api/v1/allocations?limit=5')).text, '[]')
})

t.test('following the links returns every row once and keeps the filter', async t => {
  const rows = 450
  const harness = await start(t, {}, rows)
  const seen: string[] = []
  let path: string | null = '/api/v1/allocations?network_id=net-1&limit=100'
  const sizes: number[] = []
  while (path !== null) {
    const page = await harness.call('GET', path)
    sizes.push(page.json.length)
    for (const row of page.json) seen.push(row.id)
    const link: string | null = page.headers.get('link')
    path =
      link === null
        ? null
        : (/^<(\/api\/v1\/allocations\?network_id=net-1&[^>]+)>; rel="next"$/.exec(link)?.[1] ?? '')
  }
  t.same(sizes, [100, 100, 100, 100, 50])
  t.equal(new Set(seen).size, rows)
  const exact = await harness.call('GET', `/api/v1/allocations?limit=${rows}`)
  t.equal(exact.json.length, rows)
  t.equal(exact.headers.get('link'), null)
})

t.test('a scan that fails midway aborts the response; one that fails at once is a 500', async t => {
  const harness = await start(t)
  let slices = 0
  // A scan reads in batches (slices), and awaits this hook before each.
  beforeEachSlice(harness, async () => {
    if (++slices === 3) throw new Error('disk broken')
  })
  await t.rejects(harness.call('GET', '/api/v1/allocations'))
  t.match(harness.logged.at(-1), { level: 'error', message: 'request failed' })
  beforeEachSlice(harness, () => Promise.reject(new Error('disk broken')))
  t.equal((await harness.call('GET', '/api/v1/allocations')).status, 500)
})

t.test(
  'concurrent list streams are limited, and a client that disconnects frees its slot',
  async t => {
    const harness = await start(t, { listsMax: 1 })
    let release: () => void = () => undefined
    const released = new Promise<void>(resolve => {
      release = resolve
    })
    beforeEachSlice(harness, () => released)
    const controller = new AbortController()
    const first = fetch(`${harness.url}/api/v1/allocations`, { signal: controller.signal }).catch(
      () => null,
    )
    let second = await harness.call('GET', '/api/v1/allocations?limit=1')
    while (second.status !== 503) {
      // If the first request has not arrived yet, this probe takes the slot instead and is aborted.
      const probe = new AbortController()
      const answer = fetch(`${harness.url}/api/v1/allocations`, { signal: probe.signal })
      const status = await Promise.race([
        answer.then(response => response.status),
        new Promise<number>(resolve => setTimeout(() => resolve(0), 100)),
      ]).catch(() => 0)
      if (status === 503) second = await harness.call('GET', '/api/v1/allocations')
      probe.abort()
      await answer.catch(() => null)
    }
    // `outcome: 'known'` tells the client that the request had no effect.
    t.match(second, { status: 503, json: { reason: 'overloaded', outcome: 'known' } })
    t.equal(second.headers.get('retry-after'), '1')
    controller.abort()
    await first
    release()
    beforeEachSlice(harness, () => Promise.resolve())
    let last = await harness.call('GET', '/api/v1/allocations')
    while (last.status === 503) last = await harness.call('GET', '/api/v1/allocations')
    t.equal(last.json.length, ALLOCATION_COUNT)
  },
)

t.test('a stream goes no faster than its client reads', async t => {
  const harness = await start(t)
  let slices = 0
  // An endless list: only backpressure from the client can stop the scan.
  harness.gateway.store.scans.allocations = async function* (_filter, signal) {
    const page = harness.gateway.allocations().slice(0, 100)
    while (!signal.aborted) {
      slices++
      yield page
    }
  }
  const socket = connect(harness.port, '127.0.0.1')
  socket.pause()
  socket.write('GET /api/v1/allocations HTTP/1.1\r\nHost: x\r\n\r\n')
  let before = -1
  while (before !== slices || slices === 0) {
    before = slices
    await new Promise(resolve => setTimeout(resolve, 100))
  }
  t.ok(slices < 2000, `${slices} slices were read for a client that reads nothing`)
  socket.destroy()
  await new Promise(resolve => socket.once('close', resolve))
})

t.test('a list is a 503 when the store already runs too many scans', async t => {
  const harness = await start(t)
  // biome-ignore lint/correctness/useYield: it fails before the first slice, like a scan that is refused.
  harness.gateway.store.scans.allocations = async function* () {
    throw new ScanError('too-many-scans', 'too many lists and reports are being read')
  }
  const answer = await harness.call('GET', '/api/v1/allocations')
  t.match(answer, {
    status: 503,
    json: { reason: 'overloaded', outcome: 'known', error: /too many lists.*limit/ },
  })
  t.equal(answer.headers.get('retry-after'), '1')
})

t.test('a CIDR or address is looked up in one VRF, or across thousands', async t => {
  const harness = await startHarness(t)
  const vrfs = 3000
  for (let n = 2; n <= vrfs; n += 1)
    harness.gateway.apply({ type: 'vrf.create', name: `v${n}`, description: null })
  const ids: string[][] = []
  for (const vrf of ['default', 'v1500', `v${vrfs}`]) {
    const network = await harness.call('POST', '/api/v1/networks', { cidr: '10.0.0.0/24', vrf })
    const address = { network_id: network.json.id, ip: '10.0.0.9' }
    ids.push([
      network.json.id,
      (await harness.call('POST', '/api/v1/allocations', address)).json.id,
    ])
  }
  const found = async (query: string) => {
    const networks = await harness.call('GET', `/api/v1/networks?cidr=10.0.0.0/24${query}`)
    const allocations = await harness.call('GET', `/api/v1/allocations?ip=10.0.0.9${query}`)
    return networks.json.map(({ id }: Identified, at: number) => [id, allocations.json[at].id])
  }
  t.strictSame(await found(''), ids)
  t.strictSame(await found('&vrf=v1500'), [ids[1]])
  t.strictSame(await found('&vrf=v7'), [])
  t.equal((await harness.call('GET', '/api/v1/networks?cidr=10.0.0.0/24&vrf=none')).status, 404)
  const all: string[] = []
  let path: string | null = '/api/v1/vrfs?limit=900'
  while (path !== null) {
    const page = await harness.call('GET', path)
    all.push(...page.json.map(({ id }: Identified) => id))
    path = /^<([^>]+)>; rel="next"$/.exec(page.headers.get('link') ?? '')?.[1] ?? null
  }
  t.strictSame(
    all,
    Array.from({ length: vrfs }, (_, n) => `vrf-${n + 1}`),
  )
})
