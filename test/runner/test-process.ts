// Runs test files in child processes, and parses their TAP output.
import { spawn } from 'node:child_process'
import type { Duplex, Readable } from 'node:stream'
import { fileURLToPath } from 'node:url'
import { Parser, type Result } from 'tap-parser'
import { hideExtraCertificates } from '../support/extra-certificates.js'
import type { Cost } from './durations.js'
import { LEFT_OPEN } from './open-resources.js'
import { tierOf } from './tiers.js'

const program = fileURLToPath(new URL('./run-files.js', import.meta.url))
/** Catches endless loops, which the 20-minute timeout per file in run-files.ts cannot interrupt. */
const SILENT_MS_MAX = 1_500_000
const STDERR_CHARACTERS_MAX = 4000
const NODE_FLAGS = [
  '--enable-source-maps',
  // A larger young heap means less garbage collection.
  '--min-semi-space-size=32',
  '--max-semi-space-size=64',
]
/** In quick tests, most code runs too briefly to repay the time that V8's optimizer spends on inlining. */
const QUICK_NODE_FLAGS = [...NODE_FLAGS, '--no-turbo-inlining']

export type Listener = {
  /** Called for each assertion. */
  readonly onResult: (result: Result) => void
  readonly onFileEnd: (file: string, hasPassed: boolean) => void
  /** How long a file took. */
  readonly onCost: (cost: Cost) => void
  /** A test has reported a measurement, with `t.comment('figure: …')`. */
  readonly onFigure?: (line: string) => void
  /** Something went wrong with a process itself, apart from failed assertions. @param files those that it was given */
  readonly onFault: (fault: string, files: readonly string[]) => void
}

/** Takes files from `waiting` until none is left. A process that ends early is replaced. */
export async function work(waiting: string[], listener: Listener): Promise<void> {
  while (waiting.length > 0) {
    const files: string[] = []
    const fault = await runProcess(waiting, files, listener)
    if (fault === null) continue
    listener.onFault(fault, files)
    // It could not even start, and neither would the next.
    if (files.length === 0) return
  }
}

/** @param files gets those that the process takes @returns its fault; null if it has none */
function runProcess(
  waiting: string[],
  files: string[],
  listener: Listener,
): Promise<string | null> {
  const flags = waiting.every(file => tierOf(file) === 'quick') ? QUICK_NODE_FLAGS : NODE_FLAGS
  const child = spawn(process.execPath, [...flags, program], {
    stdio: ['ignore', 'pipe', 'pipe', 'pipe'],
    env: hideExtraCertificates(process.env),
    // Its own process group, so that anything the tests start can be killed with it.
    detached: true,
  })
  const stdout = child.stdout as Readable
  const stderr = child.stderr as Readable
  const requests = child.stdio[3] as Duplex
  requests.on('data', () => {
    const file = waiting.shift()
    if (file === undefined) return void requests.end()
    files.push(file)
    requests.write(`${file}\n`)
  })
  // The process has died, which its `close` reports.
  requests.on('error', () => {})
  const killGroup = () => kill(child.pid)
  process.once('exit', killGroup)
  const parser = new Parser()
  let failures = 0
  let filesEnded = 0
  parser.on('result', (result: Result) => {
    if (!result.ok && !result.todo) failures += 1
    listener.onResult(result)
  })
  // Each file is one top-level test. Any other result up there was printed by the code under test.
  const strays: string[] = []
  parser.on('assert', ({ name, ok }: Result) => {
    if (name !== files[filesEnded]) return void strays.push(`${files[filesEnded]}: ${name}`)
    filesEnded += 1
    listener.onFileEnd(name, ok)
  })
  parser.on('comment', (comment: string) => {
    const [, wallMs, cpuMs, file] = /^# took: (\d+) ms, (\d+) ms of CPU, (.*)/.exec(comment) ?? []
    if (file === undefined) return
    const isFirst = file === files[0]
    listener.onCost({ file, wallMs: Number(wallMs), cpuMs: Number(cpuMs), isFirst })
  })
  parser.on('line', (line: string) => {
    const figure = /^ *# (figure: .*)/.exec(line)?.[1]
    if (figure) listener.onFigure?.(figure)
  })

  let stderrTail = ''
  let isHung = false
  const silence = setTimeout(() => {
    isHung = true
    killGroup()
  }, SILENT_MS_MAX)
  stdout.on('data', chunk => {
    silence.refresh()
    parser.write(chunk)
  })
  stderr.setEncoding('utf8').on('data', text => {
    stderrTail = (stderrTail + text).slice(-STDERR_CHARACTERS_MAX)
  })

  return new Promise(resolve => {
    child.once('error', error => resolve(error.message))
    // Leftover processes would hold the pipes open, and `close` would never come.
    child.once('exit', killGroup)
    child.once('close', (code, signal) => {
      clearTimeout(silence)
      process.off('exit', killGroup)
      parser.end()
      const ended = isHung
        ? `killed: nothing heard from it for ${SILENT_MS_MAX / 60_000} minutes`
        : `ended with ${signal ?? `exit code ${code}`}`
      if (strays.length > 0 && filesEnded === files.length)
        return resolve(`a test printed lines that read as results\n${strays.join('\n')}`)
      const allFilesEnded = filesEnded >= files.length
      const onlyAssertionsFailed = failures > 0 && !stderrTail.includes(LEFT_OPEN)
      if (allFilesEnded && (code === 0 || onlyAssertionsFailed)) return resolve(null)
      resolve(`${ended} in ${files[filesEnded] ?? 'closing'}\n${stderrTail}`.trim())
    })
  })
}

/** Kills a process group, if it still exists. */
function kill(leader: number | undefined): void {
  if (leader === undefined) return
  try {
    process.kill(-leader, 'SIGKILL')
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error
  }
}
