// Background load for benchmarks: clients that keep allocating with an Idempotency-Key until stopped, and the
// statistics of any time span of that load.
import { randomUUID } from 'node:crypto'
import { RawClient, requestBytes } from './raw-client.js'
import { milliseconds, percentile, print } from './statistics.js'

const FAILURE_CHARS_KEPT = 300
const FAILURES_KEPT = 100

/** The statistics of one time span of the load. */
export type IntervalStatistics = {
  readonly perSecond: number
  readonly p50Ms: number
  readonly p99Ms: number
  /** The longest time without an accepted write, including the gaps at the start and end of the span. */
  readonly pauseMs: number
  /** When that pause began. */
  readonly pauseFromMs: number
}

export function formatStatistics({ perSecond, p50Ms, p99Ms, pauseMs }: IntervalStatistics): string {
  const [p50, p99, pause] = [p50Ms, p99Ms, pauseMs].map(milliseconds)
  return `${Math.round(perSecond)}/s, p50 ${p50}, p99 ${p99}, longest pause ${pause}`
}

/** Prints the failed requests, and fails the benchmark if there are any. */
export function reportFailures(load: SteadyLoad): void {
  print(`${load.accepted} writes, ${load.failures.length} failed`)
  for (const failure of new Set(load.failures)) print(`  ${failure}`)
  if (load.failures.length > 0) process.exitCode = 1
}

export class SteadyLoad {
  readonly #url: URL
  readonly #body: object
  readonly #running: Promise<void>[]
  #stopping = false
  /** When each accepted write was answered, and how long it took; in order. */
  readonly #answeredMs: number[] = []
  readonly #tookMs: number[] = []
  /** Answers other than 201, and broken connections; the first hundred. */
  readonly failures: string[] = []

  constructor(options: { readonly url: URL; readonly clients: number; readonly body: object }) {
    this.#url = new URL('/api/v1/allocations', options.url)
    this.#body = options.body
    this.#running = Array.from({ length: options.clients }, () => this.#runClient())
  }

  get accepted(): number {
    return this.#answeredMs.length
  }

  /** Stops the clients and waits for their requests in flight. */
  async stop(): Promise<void> {
    this.#stopping = true
    await Promise.all(this.#running)
  }

  /** @param fromMs,toMs timestamps from performance.now() */
  figures(fromMs: number, toMs: number): IntervalStatistics {
    const latenciesMs: number[] = []
    let pauseMs = 0
    let pauseFromMs = fromMs
    let lastMs = fromMs
    const endPauseAt = (ms: number): void => {
      if (ms - lastMs > pauseMs) {
        pauseMs = ms - lastMs
        pauseFromMs = lastMs
      }
      lastMs = ms
    }
    for (const [n, answeredMs] of this.#answeredMs.entries()) {
      if (answeredMs < fromMs || answeredMs >= toMs) continue
      latenciesMs.push(this.#tookMs[n] as number)
      endPauseAt(answeredMs)
    }
    endPauseAt(toMs)
    latenciesMs.sort((a, b) => a - b)
    return {
      perSecond: latenciesMs.length / ((toMs - fromMs) / 1000),
      // `percentile` picks a percentile of sorted values.
      p50Ms: percentile(latenciesMs, 0.5),
      p99Ms: percentile(latenciesMs, 0.99),
      pauseMs,
      pauseFromMs,
    }
  }

  async #runClient(): Promise<void> {
    let connection: RawClient | null = null
    while (!this.#stopping) {
      connection ??= await RawClient.open(this.#url)
      const startedMs = performance.now()
      const answer = await connection.ask(
        requestBytes('POST', this.#url, this.#body, { 'idempotency-key': randomUUID() }),
      )
      if (answer instanceof Error) {
        this.#fail(answer.message)
        connection = null
      } else if (answer.status !== 201) {
        this.#fail(`${answer.status} ${answer.body.toString('utf8', 0, FAILURE_CHARS_KEPT)}`)
      } else {
        const answeredMs = performance.now()
        this.#answeredMs.push(answeredMs)
        this.#tookMs.push(answeredMs - startedMs)
      }
    }
    connection?.close()
  }

  #fail(reason: string): void {
    if (this.failures.length < FAILURES_KEPT) this.failures.push(reason)
  }
}
