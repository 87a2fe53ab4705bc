// A program for hung-disk.release.test.ts. It uses a store while an fsync hangs, and prints what happened. Only its own
// main thread lets an fsync continue, so the program cannot finish if that thread waits for the disk or for the worker.
import { existsSync, rmSync, statSync, writeFileSync, writeSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { currentDatabasePath } from '../../../src/store/directory-layout.js'
import { Store } from '../../../src/store/index.js'
import {
  createAllocation,
  createNetwork,
  EntryMaker,
  genesis,
  membership,
  neverAborted,
  START_MS,
  silentLog,
} from '../../store/support.js'

const ENTRIES_MAX = 10_000

const [scenario, directory = '', walBytesMax] = process.argv.slice(2)
const holdPath = String(process.env.SYNCS_HOLD)
let shouldHold = (): boolean => false
let isHolding = false
setInterval(() => {
  if (!existsSync(holdPath)) return
  isHolding = shouldHold()
  if (!isHolding) rmSync(holdPath)
}, 1)

const options = {
  directory,
  cachePagesBytes: 4 << 20,
  initialMembership: membership,
  checkpointMs: scenario === 'reset' ? 1 << 30 : 5,
  walBytesMax: Number(walBytesMax),
}
const store = await Store.open(options, { log: silentLog })
// Opening has synced files on this thread.
writeFileSync(String(process.env.SYNCS_REPORT), '')
const entries = new EntryMaker()
const allocate = () => store.apply([entries.command(createAllocation(1))])
const walBytes = () => statSync(`${currentDatabasePath(directory)}-wal`).size
const isPaused = () => store.apply([]) !== undefined

async function holdReset(): Promise<object> {
  shouldHold = isPaused
  const checkpoint = store.checkpoint()
  while (!isHolding) await sleep(1)
  const finished: string[] = []
  const origin = { actor: 'system', clientAddress: null, userAgent: null }
  const command = createNetwork('192.0.2.0/24')
  const question = { command, origin, principal: null, nowMs: START_MS }
  const waiting = [
    allocate()?.then(() => finished.push('entry')),
    store
      .tryPreview(question, neverAborted)
      .then(preview => finished.push(preview?.outcome.ok ? 'preview' : 'refusal')),
  ]
  const abandoned = await store
    .tryPreview(question, AbortSignal.timeout(20))
    .catch(({ name }) => name)
  const during = { finished: [...finished], abandoned, network: store.reads.network(1)?.id }
  shouldHold = () => false
  await Promise.all([checkpoint, ...waiting])
  return { during, finished, appliedIndex: store.appliedIndex() }
}

async function holdCheckpoint(): Promise<object> {
  shouldHold = () => true
  while (!isHolding) await sleep(1)
  while (!isPaused() && store.appliedIndex() < ENTRIES_MAX) {
    allocate()
    await sleep(1)
  }
  const during = { isPaused: isPaused(), durableIndex: store.durableIndex(), walBytes: walBytes() }
  shouldHold = () => false
  await allocate()
  while (store.durableIndex() < store.appliedIndex() || isPaused()) await sleep(1)
  return { during, walBytes: walBytes() }
}

store.apply([entries.command(genesis), entries.command(createNetwork('10.0.0.0/8'))])
writeSync(1, JSON.stringify(await (scenario === 'reset' ? holdReset() : holdCheckpoint())))
// Closing the store would sync on this thread, as it does once a node has stopped serving.
process.kill(process.pid, 'SIGKILL')
