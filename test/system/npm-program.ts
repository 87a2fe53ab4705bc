// Runs `npm start` or `npm run cluster` as a user would: in its own process group, stopped with Ctrl-C.
import { type ChildProcess, spawn } from 'node:child_process'
import { connect } from 'node:net'
import type { Test } from 'tap'
import { projectRoot } from '../support/processes.js'
import { until } from './until.js'
import { environmentWithoutTestHooks } from './workflow.js'

export class NpmProgram {
  readonly #child: ChildProcess
  readonly #exited: Promise<void>
  #printed = ''

  /** The program is killed when the test ends. @param args npm's arguments @param clone where npm runs */
  constructor(
    t: Test,
    args: readonly string[],
    environment: { readonly [name: string]: string } = {},
    clone = projectRoot(),
  ) {
    // `detached` creates a process group, so that a signal reaches all its processes, as Ctrl-C does.
    // `environmentWithoutTestHooks()` is this process's environment without the test runner's NODE_OPTIONS.
    this.#child = spawn('npm', [...args], {
      cwd: clone,
      detached: true,
      stdio: ['ignore', 'pipe', 'pipe'],
      env: { ...environmentWithoutTestHooks(), ...environment },
    })
    for (const stream of [this.#child.stdout, this.#child.stderr]) {
      stream?.on('data', (chunk: Buffer) => {
        this.#printed += chunk.toString()
      })
    }
    this.#exited = new Promise((resolve, reject) => {
      this.#child.once('error', reject)
      this.#child.once('close', () => resolve())
    })
    t.teardown(() => this.#signal('SIGKILL'))
  }

  /** Everything on standard output and standard error so far. */
  get printed(): string {
    return this.#printed
  }

  /** Waits until the output matches the pattern. */
  async waitForOutput(pattern: RegExp): Promise<RegExpExecArray> {
    try {
      return await until(`${pattern} is printed`, () => pattern.exec(this.#printed))
    } catch (error) {
      throw new Error(`${(error as Error).message}; printed was:\n${this.#printed}`)
    }
  }

  /** Waits until the program exits by itself. @returns its exit code */
  async waitForExit(): Promise<number | null> {
    await this.#exited
    return this.#child.exitCode
  }

  /** Sends Ctrl-C, and waits until all processes of the program have closed their output. */
  async interrupt(): Promise<void> {
    this.#signal('SIGINT')
    await this.#exited
  }

  #signal(signal: NodeJS.Signals): void {
    if (this.#child.pid === undefined) return
    try {
      process.kill(-this.#child.pid, signal)
    } catch {
      // The whole group has ended.
    }
  }
}

/** Whether something listens on this local port. */
export function isPortInUse(port: number): Promise<boolean> {
  return new Promise(resolve => {
    const socket = connect(port, '127.0.0.1')
    const answer = (taken: boolean) => {
      socket.destroy()
      resolve(taken)
    }
    socket.once('connect', () => answer(true))
    socket.once('error', () => answer(false))
  })
}
