// One turn of the bulk benchmark: a fresh node imports a file, and then does each job on those addresses.
import { mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { Daemon, freePorts } from '../support/processes.js'
import { call, createNetwork } from '../system/http.js'
import { addressOf, csvOf, dotted, type Kind } from './bulk-rows.js'
import { watchPeakMemory } from './memory.js'
import { processorTime, threadsTime } from './processor-time.js'
import { waitForIndex } from './search-index.js'

export const JOBS = [
  'preview',
  'apply',
  'indexed-apply',
  'export',
  'grid',
  'index',
  'disk',
  'start',
  'idle',
] as const
export type Job = (typeof JOBS)[number]
/** Processor µs a row, but bytes a row for `disk`, and per cent of a processor for `idle`. */
export type Figures = { [job in Job]?: number }
export type Turn = { readonly costs: Figures; readonly peakMegabytes: Figures }
export type TurnOptions = {
  readonly program: string
  readonly rows: number
  readonly kind: Kind
  readonly jobs: ReadonlySet<Job>
}

export const IDLE_MS = 5_000
const POLL_MS = 100
/** A node has finished its work when it uses less than a twentieth of a processor for this long. */
const QUIET_MS = 500

export async function runTurn(options: TurnOptions): Promise<Turn> {
  const directory = mkdtempSync(join(tmpdir(), 'ipam-bulk-'))
  const [port] = await freePorts(1)
  const daemon = new Daemon({
    program: options.program,
    url: `http://127.0.0.1:${port}`,
    logFile: join(directory, 'log'),
    args: ['--port', String(port), '--data-dir', join(directory, 'data')],
  })
  try {
    const turn = new NodeTurn(daemon, join(directory, 'data'), options)
    await turn.run()
    return turn
  } finally {
    await daemon.end('SIGKILL')
    rmSync(directory, { recursive: true })
  }
}

class NodeTurn implements Turn {
  readonly costs: Figures = {}
  readonly peakMegabytes: Figures = {}

  constructor(
    readonly daemon: Daemon,
    readonly data: string,
    readonly options: TurnOptions,
  ) {}

  async run(): Promise<void> {
    const { jobs, rows, kind } = this.options
    const file = csvOf(rows, kind)
    await this.#restart()
    const emptyStart = await this.#restart()
    if (jobs.has('idle')) await this.#idle()
    if ([...jobs].some(job => !['idle', 'indexed-apply', 'grid'].includes(job))) {
      const id = await this.#measure('preview', () => this.#preview(file))
      if ([...jobs].some(job => job !== 'preview')) await this.#withImport(id, emptyStart)
    }
    if (jobs.has('indexed-apply')) await this.#indexedApply(file)
    if (jobs.has('grid')) await this.#grid()
  }

  async #withImport(id: string, emptyStart: number): Promise<void> {
    const { jobs, rows } = this.options
    await this.#measure('apply', () => this.#apply(id))
    // The node begins its index by itself after an import; that must not count for the next job.
    await waitForIndex(this.daemon.url)
    if (jobs.has('export')) await this.#measure('export', () => this.#export())
    await this.#settle()
    const start = await this.#restart(() => {
      this.costs.disk = bytesIn(join(this.data, 'state')) / rows
      for (const name of readdirSync(this.data))
        if (name.startsWith('finder.db')) rmSync(join(this.data, name))
    })
    this.costs.start = (start - emptyStart) / rows
    // Counted from the moment the node is ready, as it begins by itself.
    if (jobs.has('index')) await this.#count('index', () => waitForIndex(this.daemon.url))
  }

  /** Until the index has the new rows too. */
  async #indexedApply(file: string): Promise<void> {
    await this.#restart(() => rmSync(this.data, { recursive: true }))
    const id = await this.#preview(file)
    await waitForIndex(this.daemon.url)
    await this.#measure('indexed-apply', async () => {
      await this.#apply(id)
      await waitForIndex(this.daemon.url)
    })
  }

  /** Reads a /16 with 64,000 addresses as the console does, as often as gives the other jobs' number of rows. */
  async #grid(): Promise<void> {
    const { rows, kind } = this.options
    const { url } = this.daemon
    await this.#restart(() => rmSync(this.data, { recursive: true }))
    const { id } = await createNetwork(url, '10.0.0.0/16')
    await this.#apply(await this.#preview(csvOf(Math.min(rows, 64_000), kind)))
    await waitForIndex(this.daemon.url)
    await this.#measure('grid', async () => {
      for (let read = 0, chunk = 0; read < rows; chunk++) {
        const from = dotted(addressOf(0) - 1 + (chunk % 16) * 4096)
        const path = `/api/v1/networks/${id}/addresses?from=${from}&count=4096`
        read += ((await this.#get(path)) as { taken: unknown[] }).taken.length
      }
    })
  }

  async #idle(): Promise<void> {
    await this.#settle()
    // V8 compiles and collects for some seconds after the start.
    await sleep(2 * IDLE_MS)
    const before = threadsTime(this.daemon.pid)
    await sleep(IDLE_MS)
    this.costs.idle = (threadsTime(this.daemon.pid) - before) / (IDLE_MS * 10)
  }

  async #preview(file: string): Promise<string> {
    const answer = await fetch(`${this.daemon.url}/api/v1/imports`, { method: 'POST', body: file })
    if (!answer.ok) throw new Error(`preview: ${answer.status} ${await answer.text()}`)
    return ((await answer.json()) as { id: string }).id
  }

  async #apply(id: string): Promise<void> {
    await call(this.daemon.url, `/api/v1/imports/${id}/apply`, { method: 'POST' })
    for (;;) {
      const { state } = (await this.#get(`/api/v1/imports/${id}`)) as { state: string }
      if (state === 'applied') return
      if (state !== 'applying') throw new Error(`the import is ${state}`)
      await sleep(POLL_MS)
    }
  }

  async #export(): Promise<void> {
    const answer = await fetch(`${this.daemon.url}/api/v1/export?format=csv&entries=address`)
    const lines = (await answer.text()).split('\n').length - 2
    if (lines !== this.options.rows) throw new Error(`the export has ${lines} rows`)
  }

  async #get(path: string): Promise<unknown> {
    const { status, body } = await call(this.daemon.url, path)
    if (status !== 200) throw new Error(`${path}: ${status} ${JSON.stringify(body)}`)
    return body
  }

  async #measure<T>(job: Job, work: () => Promise<T>): Promise<T> {
    await this.#settle()
    return this.#count(job, work)
  }

  async #count<T>(job: Job, work: () => Promise<T>): Promise<T> {
    const { pid } = this.daemon
    const peakMegabytes = watchPeakMemory(pid)
    const before = processorTime(pid)
    try {
      const result = await work()
      this.costs[job] = (processorTime(pid) - before) / this.options.rows
      return result
    } finally {
      this.peakMegabytes[job] = peakMegabytes()
    }
  }

  async #settle(): Promise<void> {
    for (;;) {
      const before = processorTime(this.daemon.pid)
      await sleep(QUIET_MS)
      if (processorTime(this.daemon.pid) - before < (QUIET_MS * 1000) / 20) return
    }
  }

  /** @returns the processor time until the node was ready */
  async #restart(whileStopped = (): void => {}): Promise<number> {
    await this.daemon.end('SIGTERM')
    whileStopped()
    this.daemon.start()
    await this.daemon.ready(() => sleep(10))
    return processorTime(this.daemon.pid)
  }
}

function bytesIn(directory: string): number {
  const files = readdirSync(directory, { recursive: true, encoding: 'utf8' })
  return files.reduce((sum, name) => sum + statSync(join(directory, name)).size, 0)
}
