// Runs `ipam` as a child process: with piped input, or at a real terminal that a test types into.
import { type ChildProcess, spawn } from 'node:child_process'
import { ipamProgram } from './processes.js'

type Environment = { readonly [name: string]: string }
export type Ended = {
  readonly code: number | null
  readonly out: string
  readonly err: string
}

/** @param input what is piped in; null = standard input is closed at once */
export async function runPiped(
  args: readonly string[],
  environment: Environment,
  input: string | null,
): Promise<Ended> {
  const child = spawn(process.execPath, [ipamProgram(), ...args], {
    env: isolatedEnvironment(environment),
  })
  const collected = collect(child)
  child.stdin?.end(input ?? '')
  return collected.ended
}

export type TerminalOptions = {
  readonly environment: Environment
  readonly columns?: number
}

/** Python's pty module provides the terminal: Node has none, and the build needs Python anyway. */
const PTY = 'import os,pty,sys; sys.exit(os.waitstatus_to_exitcode(pty.spawn(sys.argv[1:])))'

export class Terminal {
  readonly #child: ChildProcess
  readonly #collected: ReturnType<typeof collect>

  constructor(args: readonly string[], { environment, columns = 200 }: TerminalOptions) {
    const start = `stty cols ${columns}; exec "$@"`
    const command = ['sh', '-c', start, 'sh', process.execPath, ipamProgram(), ...args]
    const env = { TERM: 'xterm-256color', ...isolatedEnvironment(environment) }
    this.#child = spawn('python3', ['-c', PTY, ...command], { env })
    this.#collected = collect(this.#child)
  }

  /** Waits until `question` is on the screen, then types `typed`. */
  async answer(question: string, typed: string): Promise<void> {
    await this.#collected.seen(question)
    this.#child.stdin?.write(typed)
  }

  /** Resolves when the program exits. `out` is everything that appeared on the screen. */
  ended(): Promise<Ended> {
    return this.#collected.ended
  }
}

/** The given variables plus PATH. Nothing else is inherited from the test's environment. */
function isolatedEnvironment(environment: Environment): Record<string, string> {
  return { PATH: process.env.PATH ?? '', ...environment }
}

function collect(child: ChildProcess) {
  let out = ''
  let err = ''
  const waiting = new Set<() => void>()
  child.stdout?.on('data', (bytes: Buffer) => {
    out += bytes.toString()
    for (const check of waiting) check()
  })
  child.stderr?.on('data', (bytes: Buffer) => {
    err += bytes.toString()
  })
  const ended = new Promise<Ended>(resolve => {
    child.once('close', code => resolve({ code, out, err }))
  })
  /** Resolves once the program has printed `text`. */
  const seen = (text: string) =>
    new Promise<void>((resolve, reject) => {
      const check = () => {
        if (!out.includes(text)) return
        waiting.delete(check)
        resolve()
      }
      waiting.add(check)
      check()
      ended.then(() => reject(new Error(`the program ended without printing ${text}: ${out}`)))
    })
  return { ended, seen }
}
