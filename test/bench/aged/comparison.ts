// The CPU time that one node spends on a state comparison, and how soon it finds a changed byte in old history.
import { deflateSync, inflateSync } from 'node:zlib'
import { stateComparisonDefaults } from '../../../src/effects/index.js'
import type { SliceResult, StateSlice } from '../../../src/lib/index.js'
import { type Database, openDatabase } from '../../../src/store/open.js'
import { hashState } from '../../../src/store/scan/state-hash.js'
import type { BlockRow } from '../../../src/store/tables/change-block.js'
import { thisBuild } from '../builds.js'
import { processorSecondsOf } from '../processor-time.js'
import { median } from '../statistics.js'
import { AgedNode } from './aged-node.js'
import { ownCpuSeconds, printResult, type Run } from './costs.js'
import type { Histories } from './histories.js'
import { stateFile, withDatabase } from './state-file.js'

/** The page cache that the state worker gives to a scan. */
const CACHE_BYTES = 2 << 20

/** @returns the CPU seconds of one comparison */
export async function measureComparison(histories: Histories, run: Run): Promise<number> {
  const { build, changes } = run
  return build === thisBuild
    ? histories.withCopy(await histories.directory(changes), data => measureSlices(data, run))
    : histories.withCopy(await histories.indexedDirectory(changes), data => measureHash(data, run))
}

/** Release 1.4.0 compares the hash of the whole state. */
async function measureHash(data: string, run: Run): Promise<number> {
  const node = await AgedNode.start(data, run.build, { isCluster: true })
  await node.indexed()
  const before = processorSecondsOf(node.daemon.pid)
  await node.api('GET', '/api/v1/cluster/state-hash')
  const seconds = processorSecondsOf(node.daemon.pid) - before
  await node.stop()
  printResult(run, `${seconds.toFixed(1)} s of CPU time for the full hash`)
  return seconds
}

/** Calls the function of the state worker directly, because a running node would first build its search index. */
function measureSlices(data: string, run: Run): number {
  const block = withDatabase(data, changeOldestBlock)
  const db = openDatabase(stateFile(data), { mode: 'read', cacheBytes: CACHE_BYTES })
  const seconds: number[] = []
  let slice: SliceResult | undefined
  do {
    const before = ownCpuSeconds()
    slice = hashSlice(db, slice?.next ?? {})
    seconds.push(ownCpuSeconds() - before)
  } while (slice.damagedPosition === null && slice.next.changes !== undefined)
  db.close()
  if (slice.damagedPosition === null) throw new Error('No comparison found the changed byte')
  if ((slice.next.changes ?? 0) > block.last)
    throw new Error('Intact history was reported as damaged')
  const times = `median ${median(seconds).toFixed(2)} s, longest ${Math.max(...seconds).toFixed(2)} s`
  printResult(run, `${times} of CPU time; comparison ${seconds.length} found the changed byte`)
  return median(seconds)
}

function hashSlice(db: Database, before: StateSlice['before']): SliceResult {
  db.exec('BEGIN')
  const steps = hashState(db, { rows: stateComparisonDefaults.sliceRows, before })
  let step = steps.next()
  while (!step.done) step = steps.next()
  db.exec('COMMIT')
  if (step.value.slice === undefined) throw new Error('The hash has no slice')
  return step.value.slice
}

/**
 * The oldest block is verified last. It is compressed again, so that its checksum is valid and only the hash chain
 * can reveal the change.
 */
function changeOldestBlock(db: Database): BlockRow {
  const block = db.prepare('SELECT * FROM change_blocks ORDER BY last LIMIT 1').get() as BlockRow
  const text = inflateSync(block.lines).toString()
  const changed = text.replace('"admin"', '"admim"')
  if (changed === text) throw new Error('The oldest block does not mention the admin')
  db.prepare('UPDATE change_blocks SET lines = ? WHERE last = ?').run(
    deflateSync(changed),
    block.last,
  )
  return block
}
