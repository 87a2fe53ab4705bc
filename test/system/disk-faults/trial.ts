// One run of a scenario: a folder, a data directory on a faulty disk in it, its processes, and the checks at the end.
import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import { cpSync, existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { checkDirectory } from '../../../src/node/index.js'
import { Daemon, dataDirectoryOf, freePorts } from '../../support/processes.js'
import { logOf } from '../cluster-of-three.js'
import { until } from '../until.js'
import { Clients } from './clients.js'
import { type Fault, FaultyDisk } from './faulty-disk.js'

/** A data directory that trials begin with, and the clients who used it. */
export type Template = { readonly directory: string; readonly clients: Clients }

export type Tools = { readonly program: string; readonly library: string }

const NODE_ENVIRONMENT = {
  IPAM_ADMIN_PASSWORD: 'a password for this test',
  IPAM_LIMITS_ENABLED: 'false',
  IPAM_HTTP_DRAIN: '0ms',
  // So that the log is compacted, and pages are read from the disk.
  IPAM_RAFT_COMPACT_ENTRIES: '100',
  IPAM_RAFT_TAIL_ENTRIES: '0',
  IPAM_STORE_CACHE_BYTES: '1MiB',
}
const COMMAND_MS_MAX = 120_000

export class Trial {
  readonly data: string
  readonly disk: FaultyDisk
  clients = new Clients()
  readonly #program: string
  readonly #daemons: Daemon[] = []
  #secret: string | null = null

  constructor(
    readonly folder: string,
    { program, library }: Tools,
    fault: Fault | null,
  ) {
    this.#program = program
    this.data = join(folder, 'node-1')
    this.disk = new FaultyDisk(library, this.data, join(folder, 'orders'), fault)
  }

  beginWith({ directory, clients }: Template): void {
    cpSync(directory, this.data, { recursive: true })
    this.clients = new Clients(clients)
    this.#secret = this.#readSecret()
  }

  /** For scenarios in which the node gets a new one. */
  forgetSecret(): void {
    this.#secret = null
  }

  /** A single node on the faulty disk, not started yet. */
  async single(environment: Daemon['options']['environment'] = {}): Promise<Daemon> {
    const [port] = await freePorts(1)
    return this.own({
      url: `http://127.0.0.1:${port}`,
      args: ['--port', String(port), '--data-dir', this.data],
      logFile: join(this.folder, `node-${this.#daemons.length}.log`),
      environment,
    })
  }

  /** A daemon that ends with the trial. Only calls in `data` fail. */
  own(options: Daemon['options']): Daemon {
    const environment = { ...NODE_ENVIRONMENT, ...this.disk.environment, ...options.environment }
    const daemon = new Daemon({ ...options, program: this.#program, environment })
    this.#daemons.push(daemon)
    return daemon
  }

  /** @returns false if the node ended instead of getting ready */
  async startOnFaultyDisk(daemon: Daemon): Promise<boolean> {
    let hasEnded = false
    daemon.start()
    void daemon.exited().then(() => {
      hasEnded = true
    })
    const isReady = async () => (await fetch(`${daemon.url}/readyz`)).ok
    await until('the node is ready or has ended', async () => hasEnded || isReady())
    return !hasEnded
  }

  /** Ends a node that may have stopped by itself: if so in order, with a last sentence that says why. */
  async end(daemon: Daemon, signal: NodeJS.Signals): Promise<void> {
    const timer = setTimeout(() => daemon.signal('SIGABRT'), COMMAND_MS_MAX)
    const ending = await daemon.end(signal).finally(() => clearTimeout(timer))
    if (ending === 0 || ending === signal) return
    assert.equal(ending, 1, `the node ended with ${ending}`)
    const last = await until('the node has said why it ended', () =>
      /^(error: .+|Node\.js v.+)$/m.exec(logOf(daemon)),
    )
    assert.match(last[0], /^error: /, 'the node ended with an uncaught exception')
    assert.doesNotMatch(last[0], /Unknown system error/, 'the node did not name the cause')
  }

  /** Runs a command on the faulty disk. If it fails, it must succeed on a healthy one. @returns its output */
  async runCommand(
    args: readonly string[],
    isDone: RegExp | null = null,
    afterFailure = async (): Promise<void> => {},
  ): Promise<string> {
    this.disk.arm()
    const first = await this.#run(args)
    this.disk.heal()
    if (first.isOk) return first.text
    assert.doesNotMatch(first.text, /^Node\.js v/m, 'the command ended with an uncaught exception')
    await afterFailure()
    const { isOk, text } = await this.#run(args)
    assert.ok(isOk || isDone?.test(text), `after "${first.text}" it cannot be run again: ${text}`)
    return text
  }

  /** Starts a single node on the healed disk, and checks it. */
  async judgeSingle(environment: Daemon['options']['environment'] = {}): Promise<void> {
    this.disk.heal()
    const daemon = await this.single(environment)
    daemon.start()
    await this.judge([daemon])
    if (this.#secret !== null) assert.equal(this.#readSecret(), this.#secret, 'the secret changed')
  }

  /** Checks running nodes on healthy disks, then stops them and checks their directories. */
  async judge(daemons: readonly Daemon[]): Promise<void> {
    for (const daemon of daemons) await daemon.ready()
    await this.clients.verify(daemons.map(({ url }) => url))
    await Promise.all(daemons.map(daemon => daemon.end('SIGTERM')))
    const hashes = new Map<number | null, string | null>()
    for (const daemon of daemons) {
      const { ok, findings, log, state } = await checkDirectory(dataDirectoryOf(daemon))
      const found = [...findings, ...state.findings.map(({ message }) => message)]
      assert.ok(ok, `ipam check is not content: log ${log.state}; ${found[0]}`)
      assert.equal(
        state.stateHash,
        hashes.get(state.appliedIndex) ?? state.stateHash,
        'states differ',
      )
      hashes.set(state.appliedIndex, state.stateHash)
    }
  }

  async close(): Promise<void> {
    await Promise.all(this.#daemons.map(daemon => daemon.end('SIGKILL')))
  }

  #readSecret(): string | null {
    const path = join(this.data, 'secret')
    return existsSync(path) ? readFileSync(path, 'utf8') : null
  }

  #run(args: readonly string[]): Promise<{ readonly isOk: boolean; readonly text: string }> {
    const env = { HOME: this.folder, ...this.disk.environment }
    return new Promise((resolve, reject) =>
      execFile(
        process.execPath,
        [this.#program, ...args],
        { env, cwd: this.folder, timeout: COMMAND_MS_MAX, killSignal: 'SIGKILL' },
        (error, out, err) => {
          const text = `${out}${err}`.trim()
          if (error?.signal)
            reject(new Error(`the command hung or crashed (${error.signal}): ${text}`))
          else resolve({ isOk: error === null, text })
        },
      ),
    )
  }
}
