// One build's store for the benchmark `keys`, in a process of its own, so that the builds share no heap.
// Arguments: the build's folder `dist`, and the number of keys to store.
import { hash, randomUUID } from 'node:crypto'
import { join } from 'node:path'
import { setImmediate as nextTurn } from 'node:timers/promises'
import type { Command } from '../../src/ledger/index.js'
import type { ApplyEntry } from '../../src/raft/index.js'
import type { Store } from '../../src/store/index.js'
import { type Usage, watchUsage } from './usage.js'

export type Steps = typeof steps

const STORED = Number(process.argv[3])
const FILL = { batchSize: 50_000, cacheBytes: 512 << 20 }
/** A node's default. */
const CACHE_BYTES = 16 << 20
/** About what a busy cluster applies between two checkpoints. */
const TURN_COUNT = 2048
const BATCH_SIZE = 16

const load = (path: string) => import(join(process.argv[2] as string, path))
const stores: typeof import('../../src/store/index.js') = await load('src/store/index.js')
const ledger: typeof import('../../src/ledger/index.js') = await load('src/ledger/index.js')
const support: typeof import('../store/support.js') = await load('test/store/support.js')
let store: Store
let entries: InstanceType<typeof support.EntryMaker>

const steps = {
  /** An update that changes nothing stores a key with an allocation as its outcome, and no other row. */
  async fill(directory: string): Promise<void> {
    await openStore(directory, FILL.cacheBytes)
    const first = [support.genesis, support.createNetwork('10.0.0.0/8')]
    await store.apply([...first.map(command => entries.command(command)), allocation()])
    const update: Command = { type: 'allocation.update', id: 1, ifRevision: null, set: {} }
    for (let from = 0; from < STORED; from += FILL.batchSize) {
      const length = Math.min(FILL.batchSize, STORED - from)
      await store.apply(Array.from({ length }, (_, n) => withKey(update, `key ${from + n}`)))
      await store.checkpoint()
    }
    await store.close()
  },

  async open(directory: string): Promise<{ openMs: number; firstMs: number }> {
    const startMs = performance.now()
    await openStore(directory, CACHE_BYTES)
    const openedMs = performance.now()
    const allocated = () => Number(store.reads.statistics(1)?.allocated)
    const before = allocated()
    await store.apply([allocation(), allocation(`key ${STORED >> 1}`)])
    if (allocated() !== before + 1) throw new Error('a stored key was not recognised')
    return { openMs: openedMs - startMs, firstMs: performance.now() - openedMs }
  },

  /** With the checkpoint. */
  async allocate(): Promise<Usage & { wallMicros: number }> {
    const all = Array.from({ length: TURN_COUNT }, () => allocation())
    const [usage, startMs] = [watchUsage([process.pid]), performance.now()]
    for (let at = 0; at < TURN_COUNT; at += BATCH_SIZE) {
      await store.apply(all.slice(at, at + BATCH_SIZE))
      await nextTurn()
    }
    await store.checkpoint()
    return { wallMicros: ((performance.now() - startMs) * 1000) / TURN_COUNT, ...usage(TURN_COUNT) }
  },

  close: (): Promise<void> => store.close(),
}

process.on('message', async ({ step, directory }: { step: keyof Steps; directory: string }) => {
  process.send?.({ result: await steps[step](directory) })
})

async function openStore(directory: string, cachePagesBytes: number): Promise<void> {
  const options = { directory, cachePagesBytes, initialMembership: support.membership }
  store = await stores.Store.open(options, { log: support.silentLog })
  entries = new support.EntryMaker(store.appliedIndex(), (store.session(1)?.start ?? 0) + 1)
  store.onApplied(requests => {
    for (const { outcome } of requests)
      if (!outcome?.ok) throw new Error(`a command was refused: ${JSON.stringify(outcome)}`)
  })
}

function allocation(key: string = randomUUID()): ApplyEntry {
  return withKey(support.createAllocation(1, { hostname: `host-${randomUUID().slice(-12)}` }), key)
}

function withKey(command: Command, key: string): ApplyEntry {
  const scopeHash = hash('sha256', key, 'base64url')
  const idempotency = { scopeHash, requestHash: scopeHash }
  return entries.command(command, { version: ledger.COMMAND_VERSION, idempotency })
}
