// The size of a running node's data directory before and after nine tenths of its history are pruned.
import { readdirSync, statSync } from 'node:fs'
import { basename, join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { thisBuild } from '../builds.js'
import { megabytesOf } from '../memory.js'
import { processorSecondsOf } from '../processor-time.js'
import { sum } from '../statistics.js'
import { AgedNode } from './aged-node.js'
import { formatCost, measureCommand, printResult, type Run } from './costs.js'
import type { Histories } from './histories.js'
import { stateOf } from './state-file.js'

/** Longer than the pause between two runs of the leader's pruning jobs. */
const QUIET_MS = 30_000
const POLL_MS = 5000
const WAIT_MS_MAX = 1_800_000

/** @returns the size afterwards, as a fraction of the size before */
export async function measurePruning(histories: Histories, run: Run): Promise<number> {
  return histories.withCopy(await histories.indexedDirectory(run.changes), async data => {
    if (run.build === thisBuild) await convert(data, run)
    const before = megabytesIn(data)
    printResult(run, `before pruning ${formatSizes(data)}`)
    const kept = Math.round(run.changes / 10)
    const environment = { IPAM_HISTORY_ROWS_MAX: String(kept) }
    const node = await AgedNode.start(data, run.build, { environment })
    await waitUntilPruned(data, kept)
    const after = megabytesIn(data)
    const { pid } = node.daemon
    const cost = { cpuSeconds: processorSecondsOf(pid), peakMb: megabytesOf(pid, 'VmHWM') }
    printResult(run, `after pruning ${formatSizes(data)}; ${formatCost(cost)}`)
    await node.stop()
    return after / before
  })
}

/** Files that an older release created cannot shrink until they are converted. */
async function convert(data: string, run: Run): Promise<void> {
  const cost = await measureCommand(run.build, ['vacuum', '--data-dir', data, '--yes'])
  printResult(run, `ipam vacuum took ${formatCost(cost)}`)
}

async function waitUntilPruned(data: string, kept: number): Promise<void> {
  const deadlineMs = performance.now() + WAIT_MS_MAX
  let previous = ''
  for (let quietMs = 0; quietMs < QUIET_MS;) {
    if (performance.now() > deadlineMs) throw new Error(`Pruning did not finish: ${previous}`)
    await sleep(POLL_MS)
    const { changeCount, appliedIndex } = stateOf(data)
    const current = `entry ${appliedIndex}, ${changeCount} changes, ${formatSizes(data)}`
    quietMs = changeCount <= kept && current === previous ? quietMs + POLL_MS : 0
    previous = current
  }
}

function formatSizes(data: string): string {
  const sizeOf = (name?: RegExp) => `${Math.round(megabytesIn(data, name))} MB`
  const files = `state.db ${sizeOf(/^state\.db$/)}, finder.db ${sizeOf(/^finder\.db$/)}`
  return `${sizeOf()} (${files}, write-ahead logs ${sizeOf(/-wal$/)})`
}

function megabytesIn(data: string, name = /./): number {
  const sizes = readdirSync(data, { recursive: true, encoding: 'utf8' })
    .filter(path => name.test(basename(path)))
    .map(path => statSync(join(data, path), { throwIfNoEntry: false })?.size ?? 0)
  return sum(sizes) / 2 ** 20
}
