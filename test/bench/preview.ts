// npm run bench -- preview: what the preview of an import costs on one node, in turns with IPAM_OLDER_PROGRAM if given.
// Environment (defaults): PREVIEW_ROWS (100000), PREVIEW_STORED (100000), PREVIEW_TURNS (5).
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { Daemon, ipamProgram, makeCluster } from '../support/processes.js'
import { call } from '../system/http.js'
import { csvOf } from './bulk-rows.js'
import { megabytesOf, watchPeakMemory } from './memory.js'
import { processorSecondsOf } from './processor-time.js'
import { median, print } from './statistics.js'

const ROWS = Number(process.env.PREVIEW_ROWS ?? 100_000)
const STORED = Number(process.env.PREVIEW_STORED ?? 100_000)
const TURNS = Number(process.env.PREVIEW_TURNS ?? 5)
const TEN_ROWS = [
  'IP,Hostname',
  ...Array.from({ length: 10 }, (_, n) => `192.0.2.${n + 1},new-${n}`),
].join('\n')
const POLL_MS = 500
/** Processor time in one poll, below which a node counts as idle. */
const IDLE_SECONDS = 0.05

type Cost = { readonly seconds: number; readonly processor: number; readonly megabytes: number }

const directory = mkdtempSync(join(tmpdir(), 'ipam-preview-'))
const programs = [ipamProgram(), process.env.IPAM_OLDER_PROGRAM].filter(path => path !== undefined)
const nodes: Daemon[] = []
try {
  for (const [at, program] of programs.entries()) {
    const [made] = await makeCluster({ directory: join(directory, String(at)), nodes: 1 })
    const node = new Daemon({ ...(made as Daemon).options, program })
    nodes.push(node)
    node.start()
    await node.ready()
  }
  if (ROWS > 0) await compare(`${ROWS} rows, on an empty node`, csvOf(ROWS, 'plain'))
  for (const node of nodes) await fill(node)
  await compare(`10 rows, beside ${STORED} addresses`, TEN_ROWS)
} finally {
  await Promise.all(nodes.map(node => node.end('SIGTERM')))
  rmSync(directory, { recursive: true })
}

async function compare(title: string, file: string): Promise<void> {
  const costs = nodes.map((): Cost[] => [])
  for (let turn = 0; turn < TURNS; turn++)
    for (const [at, node] of nodes.entries()) costs[at]?.push(await measure(node, file))
  print(`${title}; medians of ${TURNS}`)
  for (const [at, own] of costs.entries()) {
    const of = (figure: keyof Cost) => median(own.map(cost => cost[figure]))
    const times = `${of('seconds').toFixed(2)} s, ${of('processor').toFixed(2)} s of processor`
    print(
      `  ${at === 0 ? 'this build' : 'the older '}  ${times}, ${of('megabytes')} MB more at the peak`,
    )
  }
}

async function measure(node: Daemon, file: string): Promise<Cost> {
  await untilIdle(node)
  const [startMs, used, resident] = [
    performance.now(),
    processorSecondsOf(node.pid),
    megabytesOf(node.pid, 'VmRSS'),
  ]
  const peak = watchPeakMemory(node.pid)
  const path = await upload(node, file)
  const seconds = (performance.now() - startMs) / 1000
  const cost = {
    seconds,
    processor: processorSecondsOf(node.pid) - used,
    megabytes: peak() - resident,
  }
  await call(node.url, path, { method: 'DELETE' })
  return cost
}

/** @returns the import's path */
async function upload({ url }: Daemon, file: string): Promise<string> {
  const answer = await fetch(`${url}/api/v1/imports`, { method: 'POST', body: file })
  const preview = (await answer.json()) as { id: string; rehearsed?: boolean }
  if (!answer.ok || preview.rehearsed === false) throw new Error(JSON.stringify(preview))
  return `/api/v1/imports/${preview.id}`
}

async function fill(node: Daemon): Promise<void> {
  const path = await upload(node, csvOf(STORED, 'plain'))
  await call(node.url, `${path}/apply`, { method: 'POST' })
  while (((await call(node.url, path)).body as { state: string }).state === 'applying')
    await sleep(POLL_MS)
}

/** The search index is built after an import, and must not count. */
async function untilIdle({ pid }: Daemon): Promise<void> {
  for (
    let before = Number.NEGATIVE_INFINITY;
    processorSecondsOf(pid) - before > IDLE_SECONDS;
    await sleep(POLL_MS)
  )
    before = processorSecondsOf(pid)
}
