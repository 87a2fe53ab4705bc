// Child process of log.long.test.ts, with fail-call.c preloaded: fails every call that opening a log makes, one after the
// other, and opens the log again on a healthy disk. Prints the number of trials.
import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { cpSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { type Entry, LevelLogStore, LogDamagedError } from '../../../src/raft/index.js'
import { type Fault, FaultyDisk } from './faulty-disk.js'

const [library, data, orders] = process.argv.slice(2) as [string, string, string]
const [original, log] = [`${data}-original`, join(data, 'raft')]
const options = { dataUuid: randomUUID() }
const entries: Entry[] = []

// Two tables, and a write-ahead file that LevelDB reads in two blocks.
for (let run = 0; run < 3; run++) {
  const { store } = await LevelLogStore.open(original, options)
  for (let count = 0; count < 4; count++) {
    const index = entries.length + 1
    entries.push({ index, term: 1, kind: 'command', timeMs: index, data: new Uint8Array(10_000) })
    const hardState = { term: 1, vote: 1, commit: 0 }
    await store.append({ hardState, entries: entries.slice(-1), sync: true })
  }
  await store.close()
}

async function countEntries(): Promise<number> {
  const { store, loaded } = await LevelLogStore.open(log, options)
  await store.close()
  return loaded.entries.length
}

async function openWith(fault: Fault | null): Promise<FaultyDisk> {
  rmSync(log, { recursive: true, force: true })
  cpSync(original, log, { recursive: true })
  const disk = new FaultyDisk(library, data, orders, fault)
  disk.arm()
  const outcome = await countEntries().catch((error: Error) => error)
  disk.heal()
  const trial = `${JSON.stringify(fault)} (${disk.firstFailure()})`
  assert.ok(!(outcome instanceof LogDamagedError), `${trial} is called damage: ${outcome}`)
  if (!(outcome instanceof Error)) assert.equal(outcome, entries.length, trial)
  assert.equal(await countEntries(), entries.length, `after ${trial}`)
  return disk
}

let trialCount = 0
for (const { call, area, count } of (await openWith(null)).counts())
  for (let nth = 1; nth <= count; nth++)
    for (const lasts of ['once', 'and all calls from then on'] as const)
      if ((await openWith({ call, area, nth, lasts, error: 'EIO' })).firstFailure()) trialCount++
console.log(trialCount)
