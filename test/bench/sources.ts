// npm run bench -- sources: compares the CPU time of a source's first run with that of repeating its listing, and with
// that of runs in which every host moves.
// Environment (defaults): SOURCE_ENTRIES (10000), SOURCE_NODES (3), SOURCE_REPEATS (5).
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { makeCluster } from '../support/processes.js'
import { seededRandom } from '../support/seeded-random.js'
import { call } from '../system/http.js'
import { processorSecondsOf } from './processor-time.js'
import { print } from './statistics.js'

const ENTRIES = Number(process.env.SOURCE_ENTRIES ?? 10_000)
const NODES = Number(process.env.SOURCE_NODES ?? 3)
const REPEATS = Number(process.env.SOURCE_REPEATS ?? 5)
const HOSTS_PER_NETWORK = 199
/** Each network is a /23, so that its upper half has room for all of its hosts. */
const NETWORK_SIZE = 512
const SHARE_MAX = 0.25
const MOVE_FACTOR_MAX = 3
const NETWORKS = Math.ceil(ENTRIES / (HOSTS_PER_NETWORK + 1))
const POLL_MS = 200
/** The followers, and the search index, finish their work after the answer. All kinds of run get the same time. */
const SETTLE_MS = 1500

type Summary = { readonly refused: number }
type Run = { readonly import: { readonly id: string } | null; readonly summary: Summary }
/** The address of each host, as its distance from 10.0.0.0. */
type Places = readonly number[]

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
  const places = firstPlaces()
  const first = await measure(url, 'first run', places)
  const history = await newestHistory(url)
  const repeats: number[] = []
  while (repeats.length < REPEATS) repeats.push(await measure(url, 'unchanged', places))
  const median = repeats.sort((one, other) => one - other)[Math.floor(REPEATS / 2)] ?? 0
  const isHistorySame = history === (await newestHistory(url))
  print(`share      ${Math.round((100 * median) / first)}% (target: at most ${100 * SHARE_MAX}%)`)
  print(`history    ${isHistorySame ? 'unchanged' : 'has grown'}`)
  if (median > first * SHARE_MAX || !isHistorySame) process.exitCode = 1
  for (const [title, moved] of movesFrom(places)) {
    const factor = (await measure(url, title, moved)) / first
    print(`factor     ${factor.toFixed(1)} of the first run (target: at most ${MOVE_FACTOR_MAX})`)
    if (factor > MOVE_FACTOR_MAX) process.exitCode = 1
  }
}

/** Runs the source to its end. @returns the CPU seconds */
async function measure(url: string, title: string, places: Places): Promise<number> {
  const usedNow = () => daemons.reduce((sum, { pid }) => sum + processorSecondsOf(pid), 0)
  const before = usedNow()
  const answer = await fetch(`${url}/api/v1/sources/bench/runs?prune_after_seconds=0&force=true`, {
    method: 'POST',
    body: listing(places),
  })
  if (!answer.ok) throw new Error(await answer.text())
  const run = (await answer.json()) as Run
  const summary = run.import === null ? run.summary : await apply(url, run.import.id)
  await sleep(SETTLE_MS)
  const seconds = usedNow() - before
  print(`${title}  ${seconds.toFixed(2)} s: ${JSON.stringify(summary)}`)
  if (summary.refused > 0) throw new Error('The run has refused rows, so its time means nothing.')
  return seconds
}

async function apply(url: string, id: string): Promise<Summary> {
  await call(url, `/api/v1/imports/${id}/apply`, { method: 'POST' })
  for (;;) {
    const { body } = await call(url, `/api/v1/imports/${id}`)
    const { state, summary } = body as { state: string; summary: Summary }
    if (state === 'applied') return summary
    if (state !== 'applying') throw new Error(`the import is ${state}`)
    await sleep(POLL_MS)
  }
}

async function newestHistory(url: string): Promise<string> {
  const { status, body } = await call(url, '/api/v1/audit?limit=1')
  if (status !== 200) throw new Error(JSON.stringify(body))
  return JSON.stringify(body)
}

function firstPlaces(): Places {
  return Array.from({ length: ENTRIES - NETWORKS }, (_, host) => {
    const network = Math.floor(host / HOSTS_PER_NETWORK)
    return network * NETWORK_SIZE + (host % HOSTS_PER_NETWORK) + 1
  })
}

/** Each of these listings gives every host another address than the listing before it. */
function movesFrom(places: Places): ReadonlyMap<string, Places> {
  const free = places.map(place => place + NETWORK_SIZE / 2)
  const shifted = free.map(place => place + 1)
  return new Map([
    ['moved to free addresses', free],
    ['shifted by one', shifted],
    ['shuffled', inOneCycle(shifted)],
  ])
}

/** Sattolo's shuffle, which leaves nothing in its place. */
function inOneCycle(places: Places): Places {
  const random = seededRandom(1)
  const shuffled = [...places]
  for (let at = shuffled.length - 1; at > 0; at--) {
    const other = Math.floor(random() * at)
    const place = shuffled[at] as number
    shuffled[at] = shuffled[other] as number
    shuffled[other] = place
  }
  return shuffled
}

function listing(places: Places): string {
  const ip = (place: number): string => `10.${place >> 16}.${(place >> 8) & 255}.${place & 255}`
  const networks = Array.from(
    { length: NETWORKS },
    (_, network) => `${ip(network * NETWORK_SIZE)}/23,,,network ${network}`,
  )
  const hosts = places.map((place, host) => `,${ip(place)},host-${host},`)
  return ['Subnet,IP address,Hostname,Description', ...networks, ...hosts].join('\n')
}
