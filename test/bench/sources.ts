// npm run bench -- sources: compares the CPU time of a source's first run with that of repeating its listing.
// Environment (defaults): SOURCE_ENTRIES (10000), SOURCE_NODES (3), SOURCE_REPEATS (5).
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { makeCluster } from '../support/processes.js'
import { call } from '../system/http.js'
import { processorSecondsOf } from './processor-time.js'
import { print } from './statistics.js'

const ENTRIES = Number(process.env.SOURCE_ENTRIES ?? 10_000)
const NODES = Number(process.env.SOURCE_NODES ?? 3)
const REPEATS = Number(process.env.SOURCE_REPEATS ?? 5)
const HOSTS_PER_NETWORK = 199
const SHARE_MAX = 0.25
const POLL_MS = 200
/** The followers, and the search index, finish their work after the answer. Both kinds of run get the same time. */
const SETTLE_MS = 1500

type Run = { readonly import: { readonly id: string } | null; readonly summary: object }

const directory = mkdtempSync(join(tmpdir(), 'ipam-sources-'))
const daemons = await makeCluster({ directory, nodes: NODES })
try {
  for (const daemon of daemons) daemon.start()
  await Promise.all(daemons.map(daemon => daemon.ready()))
  await compare(daemons[0]?.url ?? '')
} finally {
  await Promise.all(daemons.map(daemon => daemon.end('SIGTERM')))
  rmSync(directory, { recursive: true })
}

async function compare(url: string): Promise<void> {
  print(`${ENTRIES} entries, ${NODES} nodes; CPU seconds of all nodes and their child processes`)
  await sleep(SETTLE_MS)
  const first = await measure(url, 'first run')
  const history = await newestHistory(url)
  const repeats: number[] = []
  while (repeats.length < REPEATS) repeats.push(await measure(url, 'unchanged'))
  const median = repeats.sort((one, other) => one - other)[Math.floor(REPEATS / 2)] ?? 0
  const isHistorySame = history === (await newestHistory(url))
  print(`share      ${Math.round((100 * median) / first)}% (target: at most ${100 * SHARE_MAX}%)`)
  print(`history    ${isHistorySame ? 'unchanged' : 'has grown'}`)
  if (median > first * SHARE_MAX || !isHistorySame) process.exitCode = 1
}

/** Runs the source to its end. @returns the CPU seconds */
async function measure(url: string, title: string): Promise<number> {
  const usedNow = () => daemons.reduce((sum, { pid }) => sum + processorSecondsOf(pid), 0)
  const before = usedNow()
  const answer = await fetch(`${url}/api/v1/sources/bench/runs`, {
    method: 'POST',
    body: listing(),
  })
  if (!answer.ok) throw new Error(await answer.text())
  const run = (await answer.json()) as Run
  if (run.import !== null) await apply(url, run.import.id)
  await sleep(SETTLE_MS)
  const seconds = usedNow() - before
  print(`${title}  ${seconds.toFixed(2)} s: ${JSON.stringify(run.summary)}`)
  return seconds
}

async function apply(url: string, id: string): Promise<void> {
  await call(url, `/api/v1/imports/${id}/apply`, { method: 'POST' })
  for (;;) {
    const { state } = (await call(url, `/api/v1/imports/${id}`)).body as { state: string }
    if (state === 'applied') return
    if (state !== 'applying') throw new Error(`the import is ${state}`)
    await sleep(POLL_MS)
  }
}

async function newestHistory(url: string): Promise<string> {
  const { status, body } = await call(url, '/api/v1/audit?limit=1')
  if (status !== 200) throw new Error(JSON.stringify(body))
  return JSON.stringify(body)
}

/** Networks, each followed by its hosts. */
function listing(): string {
  const lines = Array.from({ length: ENTRIES }, (_, at) => {
    const network = Math.floor(at / (HOSTS_PER_NETWORK + 1))
    const host = at % (HOSTS_PER_NETWORK + 1)
    const prefix = `10.${network >> 8}.${network & 255}`
    return host === 0 ? `${prefix}.0/24,,,network ${network}` : `,${prefix}.${host},host-${at},`
  })
  return ['Subnet,IP address,Hostname,Description', ...lines].join('\n')
}
