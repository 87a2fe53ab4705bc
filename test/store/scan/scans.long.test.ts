// Scans stream a consistent view of one applied index from a worker thread while writes continue. Four can run at a
// time, each in a slot.
import type { Test } from 'tap'
import type { Allocation } from '../../../src/ledger/index.js'
import type { ApplyEntry } from '../../../src/raft/index.js'
import { ScanError, type Store } from '../../../src/store/index.js'
import { FileScans } from '../../../src/store/scan/file-scans.js'
import { ScanSlots } from '../../../src/store/scan/scan-slots.js'
import { SimClock } from '../../support/sim-clock.js'
import { t } from '../../support/tap.js'
import {
  createAllocation,
  createNetwork,
  EntryMaker,
  genesis,
  neverAborted,
  openStore,
  releaseAllocation,
  temporaryDirectory,
} from '../support.js'

const ALLOCATIONS = 1234
/** A filter for the allocations of all networks. `ended: true` would add released and expired ones. */
const live = { networkId: null, ended: false }

/** The store's clock is simulated, so timeouts fire only when a test advances it, however slow the machine is. */
async function filledStore(t: Test, directory: string, options = {}) {
  const time = new SimClock()
  const store = await openStore(t, directory, options, { clock: time.node() })
  const entries = new EntryMaker()
  const batch: ApplyEntry[] = [
    entries.command(genesis),
    entries.command(createNetwork('10.0.0.0/16')),
    entries.command(createNetwork('10.1.0.0/16', 1)),
  ]
  for (let at = 0; at < ALLOCATIONS; at++) {
    batch.push(entries.command(createAllocation(1 + (at % 2))))
  }
  store.apply(batch)
  return { store, entries, time }
}

async function collect(pages: AsyncIterable<readonly { readonly id: number }[]>) {
  const sizes: number[] = []
  const ids: number[] = []
  for await (const page of pages) {
    sizes.push(page.length)
    ids.push(...page.map(row => row.id))
  }
  return { sizes, ids }
}

const range = (from: number, to: number) =>
  Array.from({ length: to - from + 1 }, (_, at) => from + at)

for (const where of ['on disk', 'in memory']) {
  t.test(`a scan ${where} gives every row once, in id order, by pages`, async t => {
    const directory = where === 'on disk' ? temporaryDirectory(t) : ':memory:'
    const { store, entries } = await filledStore(t, directory)
    const all = await collect(store.scans.allocations(live, neverAborted))
    t.strictSame(all.ids, range(1, ALLOCATIONS))
    t.strictSame(all.sizes, [500, 500, 234])
    store.apply([
      entries.command(releaseAllocation(1)),
      entries.command(releaseAllocation(2)),
      entries.command(releaseAllocation(1000)),
    ])
    const remaining = range(3, ALLOCATIONS).filter(id => id !== 1000)
    t.strictSame((await collect(store.scans.allocations(live, neverAborted))).ids, remaining)
    const inNetwork1 = { networkId: 1, ended: false }
    const odd = (ids: number[]) => ids.filter(id => id % 2 === 1)
    t.strictSame(
      (await collect(store.scans.allocations(inNetwork1, neverAborted))).ids,
      odd(remaining),
    )
    for (const [filter, wanted] of [
      [{ networkId: null, ended: true }, range(1, ALLOCATIONS)],
      [{ networkId: 1, ended: true }, odd(range(1, ALLOCATIONS))],
      [{ networkId: 2, ended: true }, range(1, ALLOCATIONS).filter(id => id % 2 === 0)],
      [{ networkId: 9, ended: true }, []],
    ] as const) {
      const found = await collect(store.scans.allocations(filter, neverAborted))
      t.strictSame(found.ids, wanted, JSON.stringify(filter))
    }
    t.strictSame((await collect(store.scans.networks(1, neverAborted))).ids, [1, 2])
    t.strictSame((await collect(store.scans.networks(7, neverAborted))).ids, [])
  })
}

t.test('a scan returns the same rows as a direct read, bigints included', async t => {
  const { store } = await filledStore(t, temporaryDirectory(t))
  for await (const [first] of store.scans.allocations(live, neverAborted)) {
    t.strictSame(first, store.reads.allocation((first as Allocation).id))
  }
})

t.test('a scan sees the state at its start, and does not block writes', async t => {
  const { store, entries } = await filledStore(t, temporaryDirectory(t))
  const scan = store.scans.allocations(live, neverAborted)[Symbol.asyncIterator]()
  const first = await scan.next()
  t.equal(first.value.length, 500)
  for (let id = 600; id < 700; id++) store.apply([entries.command(releaseAllocation(id))])
  store.apply([entries.command(createAllocation(1))])
  t.equal(store.reads.allocation(650)?.status, 'released', 'applied between two pages')
  const rest = [(await scan.next()).value, (await scan.next()).value].flat() as Allocation[]
  t.strictSame(
    rest.map(row => row.id),
    range(501, ALLOCATIONS),
  )
  t.ok(rest.every(row => row.status === 'allocated'))
  t.equal((await scan.next()).done, true)
})

t.test('the state hash covers one applied index while writes continue', async t => {
  const { store, entries } = await filledStore(t, temporaryDirectory(t))
  const twin = await filledStore(t, ':memory:')
  const wanted = await twin.store.scans.stateHash(neverAborted)
  const hashing = store.scans.stateHash(neverAborted)
  const later = store.scans.networks(1, neverAborted)
  t.equal((await collect(later)).ids.length, 2, 'another scan runs at the same time')
  store.apply([entries.command(releaseAllocation(5))])
  t.strictSame(await hashing, wanted)
  t.not((await store.scans.stateHash(neverAborted)).hash, wanted.hash)
})

t.test('an aborted scan rejects with the abort reason, and frees its slot', async t => {
  const { store } = await filledStore(t, temporaryDirectory(t))
  for (let round = 0; round < 6; round++) {
    const controller = new AbortController()
    const scan = store.scans.allocations(live, controller.signal)[Symbol.asyncIterator]()
    await scan.next()
    controller.abort(new Error('client went away'))
    if (round % 2 === 0) await t.rejects(scan.next(), /client went away/)
  }
  const controller = new AbortController()
  const hashing = store.scans.stateHash(controller.signal)
  controller.abort(new Error('not needed'))
  await t.rejects(hashing, /not needed/)
  await t.rejects(store.scans.stateHash(AbortSignal.abort(new Error('too late'))), /too late/)
  t.equal((await collect(store.scans.allocations(live, neverAborted))).ids.length, ALLOCATIONS)
})

t.test('a scan that is consumed too slowly times out, and frees its slot', async t => {
  const { store, time } = await filledStore(t, temporaryDirectory(t), { scanMsMax: 100 })
  const begin = () => store.scans.allocations(live, neverAborted)[Symbol.asyncIterator]()
  const slow = [begin(), begin(), begin(), begin()]
  for (const scan of slow) t.equal((await scan.next()).value.length, 500)
  await time.run(99)
  t.equal((await slow[0]?.next())?.value.length, 500, 'still in time')
  const waiting = begin().next()
  await time.run(1)
  for (const scan of slow) {
    const error = await scan.next().catch((error: unknown) => error)
    t.ok(error instanceof ScanError)
    t.match(error, { code: 'scan-too-long', message: 'the list was not read to its end' })
  }
  t.equal((await waiting).value.length, 500, 'the waiting scan gets a slot')
})

t.test('a state hash that times out has its own error message', async t => {
  const time = new SimClock()
  let rejectHash = (_: Error) => {}
  const hanging = new Promise<never>((_, reject) => {
    rejectHash = reject
  })
  /** A fake worker that hangs on a hash request until it is closed. */
  const worker = {
    call: async ({ type }: { readonly type: string }) => {
      if (type === 'hash') return hanging
      rejectHash(new Error('it was closed'))
      return null as never
    },
  }
  const slots = new ScanSlots({ activeMax: 4, waitingMax: 4 })
  const clock = time.node()
  const scans = new FileScans({ scanMsMax: 10, hashMsMax: 20 }, { worker, slots, clock })
  const hash = t.rejects(scans.stateHash(neverAborted), {
    code: 'scan-too-long',
    message: 'the state was not read to its end within 20 ms',
  })
  await time.run(20)
  await hash
})

t.test('waiting for a slot times out; a hash has a longer timeout', async t => {
  const { store, time } = await filledStore(t, temporaryDirectory(t), { scanMsMax: 100 })
  const begin = () => store.scans.allocations(live, new AbortController().signal)
  const running = Array.from({ length: 4 }, () => begin()[Symbol.asyncIterator]())
  for (const scan of running) await scan.next()
  const refused = t.rejects(collect(begin()), { name: 'ScanError', code: 'scan-too-long' })
  const hashing = store.scans.stateHash(neverAborted)
  await time.run(100)
  await refused
  t.equal((await hashing).appliedIndex, store.appliedIndex())
  await time.run(60_000)
  t.equal((await collect(begin())).ids.length, ALLOCATIONS, 'finished scans leave no timer behind')
})

t.test('scans beyond the limit queue for a slot; a full queue refuses them', async t => {
  const { store } = await filledStore(t, temporaryDirectory(t))
  const begin = () =>
    store.scans.allocations(live, new AbortController().signal)[Symbol.asyncIterator]()
  const running = [begin(), begin(), begin(), begin()]
  for (const scan of running) t.equal((await scan.next()).value.length, 500)
  const waiting = Array.from({ length: 64 }, begin)
  let admitted = 0
  const firstPages = waiting.map(scan => scan.next().then(() => admitted++))
  await t.rejects(begin().next(), { code: 'too-many-scans' })
  t.equal(admitted, 0)
  for (const scan of running) await scan.return?.()
  await Promise.all(firstPages.slice(0, 4))
  t.equal(admitted, 4, 'one per free slot')
  // Each scan that ends frees a slot for the next.
  for (const [at, scan] of waiting.entries()) {
    await firstPages[at]
    await scan.return?.()
  }
  t.equal(admitted, 64)
})

t.test('closing the store ends running and queued scans', async t => {
  const { store } = await filledStore(t, temporaryDirectory(t))
  const begin = () => store.scans.allocations(live, neverAborted)[Symbol.asyncIterator]()
  const running = [begin(), begin(), begin(), begin()]
  for (const scan of running) await scan.next()
  const waiting = t.rejects(begin().next(), /state was closed/)
  await store.close()
  await waiting
  for (const scan of running) await t.rejects(scan.next(), /state was closed/)
  t.throws(() => (store as Store).scans, /the store is open/)
})
