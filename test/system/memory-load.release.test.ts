// Runs alone: its clients saturate three nodes, and a request that times out fails the test.
// Three nodes that may count on 1 GB each get large pages, stalled watchers, stalled uploads and previews at the same
// time. Allocations must go on, and no node may outgrow its memory. MEMORY_LOAD_SECONDS sets the duration.
import { createHash } from 'node:crypto'
import { setMaxListeners } from 'node:events'
import { readFileSync } from 'node:fs'
import { connect } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { type Daemon, makeCluster } from '../support/processes.js'
import { t } from '../support/tap.js'

const SECONDS = Number(process.env.MEMORY_LOAD_SECONDS ?? 60)
const MEMORY_BYTES = 1_000_000_000
const HOSTS = 30_000
/** These hosts have 20 kB of custom fields each, so a page of them takes 20 MB. */
const LARGE_HOSTS = 1_000
/** A client that stalls connects again after this long. */
const STALL_MS = 20_000
const RETRY_MS = 2_000

const PAGES = [
  '/api/v1/allocations?network_id=net-1&limit=1000',
  '/api/v1/allocations?network_id=net-1&limit=200',
  '/api/v1/allocations?network_id=net-2&limit=1000',
  '/api/v1/allocations',
  '/api/ipam/ip-addresses/?limit=1000',
  '/api/v1/audit?limit=10000',
  '/api/v1/changes?limit=1000',
  '/api/v1/addresses?limit=1000',
]
const BODY = Buffer.alloc(999_999, ' ')
const FILE = Buffer.alloc(20_000_000, 'x')

/** @returns the status; 0 if the connection failed */
async function statusOf(url: string, init: RequestInit): Promise<number> {
  try {
    const response = await fetch(url, init)
    await response.body?.pipeTo(new WritableStream())
    return response.status
  } catch {
    return 0
  }
}

function post(url: string, body: object, signal: AbortSignal | null = null): Promise<number> {
  const headers = { 'content-type': 'application/json' }
  return statusOf(url, { method: 'POST', headers, body: JSON.stringify(body), signal })
}

async function fill({ url }: Daemon): Promise<void> {
  const write = async (path: string, body: object) => {
    const status = await post(`${url}/api/v1/${path}`, body)
    if (status !== 200 && status !== 201) throw new Error(`${path} was answered with ${status}`)
  }
  for (const second of [1, 2, 3]) await write('networks', { cidr: `10.${second}.0.0/16` })
  const notes = Array.from({ length: 20 }, (_, at) => [
    `n${at}`,
    createHash('shake256', { outputLength: 750 }).update(`${at}`).digest('base64'),
  ])
  const large = { allocate: { network_id: 'net-1', custom_fields: Object.fromEntries(notes) } }
  const small = { allocate: { network_id: 'net-2', description: 'An ordinary host' } }
  for (let count = 0; count < LARGE_HOSTS; count += 20)
    await write('transactions', { steps: Array(20).fill(large) })
  for (let count = LARGE_HOSTS; count < HOSTS; count += 250)
    await write('transactions', { steps: Array(250).fill(small) })
}

let stallCount = 0

/** Sends a request, or the beginning of one, and neither reads nor sends anything further. */
async function stall(url: string, signal: AbortSignal, head: string, body?: Buffer): Promise<void> {
  const socket = connect(Number(new URL(url).port), '127.0.0.1').on('error', () => undefined)
  socket.write(`${head}\r\nHost: 127.0.0.1\r\n\r\n`)
  if (body !== undefined) socket.write(body)
  // The times differ, so that the clients do not all return at the same moment.
  await sleep(STALL_MS / 2 + ((stallCount++ * 7919) % STALL_MS), null, { signal }).catch(
    () => undefined,
  )
  socket.destroy()
}

function peakResidentBytes({ pid }: Daemon): number {
  return 1024 * Number(/VmHWM:\s+(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1])
}

type Tally = Record<string, number>

/** Runs all clients of one node until the signal aborts. */
async function load({ url }: Daemon, signal: AbortSignal, tally: Tally, allocationMs: number[]) {
  const clients: Promise<void>[] = []
  const repeat = (count: number, act: (client: number) => Promise<void>) => {
    const run = async (client: number) => {
      while (!signal.aborted) await act(client)
    }
    clients.push(...Array.from({ length: count }, (_, client) => run(client)))
  }
  const note = async (kind: string, status: number, pauseMs: number) => {
    if (signal.aborted) return
    tally[`${kind} ${status}`] = (tally[`${kind} ${status}`] ?? 0) + 1
    await sleep(status === 0 || status >= 500 ? RETRY_MS : pauseMs)
  }
  const pageOf = (client: number) => PAGES[client % PAGES.length]
  const headOf = (path: string, type: string, body: Buffer) =>
    `POST /api/v1/${path} HTTP/1.1\r\nContent-Type: ${type}\r\nContent-Length: ${body.length + 1}`
  const steps = Array(400).fill({ allocate: { network_id: 'net-3' } })

  repeat(24, async at => note('page', await statusOf(url + pageOf(at), { signal }), 500))
  repeat(40, at => stall(url, signal, `GET ${pageOf(at)} HTTP/1.1`))
  repeat(200, () => stall(url, signal, 'GET /api/v1/watch?from=1 HTTP/1.1'))
  repeat(200, () => stall(url, signal, headOf('transactions', 'application/json', BODY), BODY))
  repeat(2, () => stall(url, signal, headOf('imports', 'text/csv', FILE), FILE))
  repeat(3, async () =>
    note('preview', await post(`${url}/dry-run/api/v1/transactions`, { steps }, signal), 500),
  )
  repeat(1, async () => {
    const path = '/api/v1/networks/net-1/split?dry_run=true'
    await note('preview of a split', await post(url + path, { prefix_length: 17 }, signal), 500)
  })
  repeat(1, async () => note('health check', await statusOf(`${url}/livez`, { signal }), 1000))
  repeat(1, async () => {
    const startedMs = performance.now()
    const status = await post(`${url}/api/v1/allocations`, { network_id: 'net-3' }, signal)
    allocationMs.push(Math.round(performance.now() - startedMs))
    await note('allocation', status, 100)
  })
  await Promise.all(clients)
}

const options = { timeout: (SECONDS + 600) * 1000, skip: process.platform !== 'linux' }

t.test('three nodes stay within 1 GB each under every kind of heavy client', options, async t => {
  const environment = { IPAM_MEMORY_BYTES: `${MEMORY_BYTES}B` }
  const nodes = await makeCluster({ directory: t.testdir(), nodes: 3, environment })
  t.teardown(() => Promise.all(nodes.map(node => node.end('SIGKILL'))))
  for (const node of nodes) node.start()
  await Promise.all(nodes.map(node => node.ready()))
  await fill(nodes[0] as Daemon)

  const stop = new AbortController()
  setMaxListeners(Number.POSITIVE_INFINITY, stop.signal)
  const tally: Tally = {}
  const allocationMs: number[] = []
  const running = Promise.all(nodes.map(node => load(node, stop.signal, tally, allocationMs)))
  await sleep(SECONDS * 1000)
  stop.abort()
  await running

  allocationMs.sort((a, b) => a - b)
  const peaks = nodes.map(peakResidentBytes)
  const report = {
    peakMegabytes: peaks.map(bytes => Math.round(bytes / 1e6)),
    responses: Object.fromEntries(Object.entries(tally).sort()),
    allocationMs: { median: allocationMs[allocationMs.length >> 1], max: allocationMs.at(-1) },
  }
  process.stderr.write(`${JSON.stringify(report)}\n`)
  for (const bytes of peaks) t.ok(bytes < MEMORY_BYTES, `a node peaked at ${bytes} bytes`)
  const outcomesOf = (kind: string) => Object.keys(tally).filter(key => key.startsWith(kind))
  t.same(outcomesOf('allocation'), ['allocation 201'])
  t.same(outcomesOf('health check'), ['health check 200'])
  t.ok(tally['page 200'], 'large pages are still served')
  t.same(
    Object.keys(tally).filter(key => key.endsWith(' 500')),
    [],
  )
  for (const { url } of nodes) {
    const isUnused = async () =>
      /^http_memory_used_bytes 0$/m.test(await (await fetch(`${url}/metrics`)).text())
    // The test times out if a node never gets all its bytes back.
    while (!(await isUnused())) await sleep(500)
  }
})
