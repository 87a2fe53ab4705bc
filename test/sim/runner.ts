// Runs the simulation for each random seed in a child process, so that several can run in parallel and a crash ends
// only one of them.
import { type ChildProcess, fork } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { emptyReport, type SeedReport } from './report.js'

export type SeedRunner = {
  run(seed: number): Promise<SeedReport>
  close(): void
}

/** A seed that takes longer is considered hung. The slowest take a few seconds. */
const SEED_MS_MAX = 180_000
const STDERR_CHARS_KEPT = 4_000

const worker = fileURLToPath(
  new URL(import.meta.url.endsWith('.ts') ? 'worker.ts' : 'worker.js', import.meta.url),
)

export class ProcessRunner implements SeedRunner {
  readonly #mutation: string | null
  readonly #scenario: string | undefined
  #process: ChildProcess | null = null
  #stderr = ''

  /**
   * @param mutation the name of a deliberate bug to inject, or null
   * @param scenario the only scenario to run; by default all run
   */
  constructor(mutation: string | null, scenario?: string) {
    this.#mutation = mutation
    this.#scenario = scenario
  }

  /** If the child exits during a seed, that is reported as a failure (a "finding"). The next seed gets a new child. */
  run(seed: number): Promise<SeedReport> {
    const child = this.#ensureChild()
    return new Promise(resolve => {
      const end = (report: SeedReport): void => {
        clearTimeout(timer)
        child.removeAllListeners('message')
        child.removeAllListeners('exit')
        resolve(report)
      }
      const fail = (finding: string): void => {
        this.close()
        end({ ...emptyReport(seed), findings: [`${finding}\n${this.#stderr}`] })
      }
      const timer = setTimeout(() => fail('the simulation did not finish'), SEED_MS_MAX)
      child.once('message', message => end(message as SeedReport))
      child.once('exit', (code, signal) => fail(`its process ended with ${signal ?? code}`))
      child.send({ seed, scenario: this.#scenario })
    })
  }

  close(): void {
    this.#process?.kill('SIGKILL')
    this.#process = null
  }

  #ensureChild(): ChildProcess {
    if (this.#process !== null) return this.#process
    const args = this.#mutation === null ? [] : [this.#mutation]
    this.#stderr = ''
    const child = fork(worker, args, {
      stdio: ['ignore', 'inherit', 'pipe', 'ipc'],
      serialization: 'advanced',
    })
    child.stderr?.on('data', data => {
      this.#stderr = `${this.#stderr}${data}`.slice(-STDERR_CHARS_KEPT)
    })
    this.#process = child
    return child
  }
}
