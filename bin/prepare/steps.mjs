// Runs the setup steps. Shows a live status line on a terminal, otherwise one line per step; tool output goes to a log
// file.
import { spawn } from 'node:child_process'
import { closeSync, mkdirSync, openSync, rmSync, writeSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { explain } from './explain.mjs'

export const root = dirname(dirname(dirname(fileURLToPath(import.meta.url))))
const logFile = join(root, 'dist', 'prepare.log')
const CLEAR_LINE = '\r\u001b[K'
const DRAW_EVERY_MS = 250
/** On a full disk npm only warns about each file that it cannot write, goes on for minutes, and may even succeed. */
const NPM_DISK_FULL = 'TAR_ENTRY_ERROR ENOSPC'

export function fail(reason) {
  process.stderr.write(`ipam: ${reason}\n`)
  process.exit(1)
}

export class Steps {
  #running = new Map()
  #children = new Set()
  #log = null
  #timer = null

  constructor() {
    process.once('SIGTERM', () => {
      this.#stopChildren()
      process.exit(143)
    })
  }

  /** Shows `text` until the work is done. */
  async during(text, work) {
    const { isTTY } = process.stderr
    if (!isTTY) process.stderr.write(`ipam: ${text}\n`)
    const step = Symbol(text)
    this.#running.set(step, { text, since: Date.now() })
    if (isTTY) this.#timer ??= setInterval(() => this.#draw(), DRAW_EVERY_MS)
    try {
      return await work()
    } finally {
      this.#running.delete(step)
    }
  }

  /**
   * Runs a tool and logs its output. On failure, throws a short message naming the cause and the log file.
   * `what` names the step in that message, such as 'building'. The folders `installsInto` are removed if the disk fills
   * up, as npm would later take half-written packages for complete ones.
   */
  async run(command, args, { environment = {}, what, installsInto = [] }) {
    const log = this.#openLog()
    writeSync(log, `\n$ ${command} ${args.join(' ')}\n`)
    const child = spawn(command, args, {
      cwd: root,
      stdio: ['ignore', 'pipe', 'pipe'],
      env: { ...process.env, ...environment },
    })
    this.#children.add(child)
    const printed = []
    for (const stream of [child.stdout, child.stderr]) {
      stream.on('data', chunk => {
        printed.push(chunk)
        if (chunk.includes(NPM_DISK_FULL)) child.kill('SIGKILL')
        try {
          writeSync(log, chunk)
        } catch {
          // If the disk is full the tool reports it too, and that error is shown below.
        }
      })
    }
    const failure = await new Promise(resolve => {
      child.once('error', error => resolve(error.message))
      child.once('close', (code, signal) =>
        resolve(code === 0 ? null : (signal ?? `exit code ${code}`)),
      )
    })
    this.#children.delete(child)
    const output = Buffer.concat(printed).toString()
    const isDiskFull = output.includes(NPM_DISK_FULL)
    if (failure === null && !isDiskFull) return
    if (isDiskFull)
      for (const folder of installsInto) rmSync(folder, { recursive: true, force: true })
    throw new Error(explain(what, failure ?? 'files are missing', output, logFile))
  }

  end() {
    clearInterval(this.#timer)
    this.#stopChildren()
    if (this.#timer !== null) process.stderr.write(CLEAR_LINE)
    if (this.#log !== null) closeSync(this.#log)
  }

  #openLog() {
    if (this.#log === null) {
      mkdirSync(dirname(logFile), { recursive: true })
      this.#log = openSync(logFile, 'w')
    }
    return this.#log
  }

  #stopChildren() {
    for (const child of this.#children) child.kill()
  }

  #draw() {
    const steps = [...this.#running.values()].map(
      ({ text, since }) => `${text}: ${Math.round((Date.now() - since) / 1000)} s`,
    )
    const line = `ipam: ${steps.join(', ')}`
    process.stderr.write(CLEAR_LINE + line.slice(0, (process.stderr.columns || 80) - 1))
  }
}
