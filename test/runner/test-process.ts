// One process that runs some test files, and what it said.
import { spawn } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { Parser, type Result } from 'tap-parser'

const program = fileURLToPath(new URL('./run-files.js', import.meta.url))
/** A test file is given up after 20 minutes (run-files.ts), and says so, unless it is in a loop without end. */
const SILENT_MS_MAX = 1_500_000
const STDERR_CHARACTERS_MAX = 4000
/** A larger young heap means less garbage collection. */
const NODE_FLAGS = ['--enable-source-maps', '--min-semi-space-size=32', '--max-semi-space-size=64']

export type Listener = {
  /** Each assertion, when it is known. */
  readonly onResult: (result: Result) => void
  readonly onFileEnd: () => void
  /** How long a file took. */
  readonly onCost: (file: string, ms: number) => void
}

/** @returns what went wrong with the process itself, apart from failed assertions; null if nothing. */
export function runProcess(files: readonly string[], listener: Listener): Promise<string | null> {
  const child = spawn(process.execPath, [...NODE_FLAGS, program, ...files], {
    stdio: ['ignore', 'pipe', 'pipe'],
    // A group of its own, so that whatever its tests have started can be ended with it.
    detached: true,
  })
  const endGroup = () => kill(child.pid)
  process.once('exit', endGroup)
  const parser = new Parser()
  let failures = 0
  let filesEnded = 0
  parser.on('result', (result: Result) => {
    if (!result.ok && !result.todo) failures += 1
    listener.onResult(result)
  })
  parser.on('assert', () => {
    filesEnded += 1
    listener.onFileEnd()
  })
  parser.on('comment', (comment: string) => {
    const [, ms, file] = /^# took: (\d+) ms, (.*)/.exec(comment) ?? []
    if (file) listener.onCost(file, Number(ms))
  })

  let errors = ''
  let hangs = false
  const silence = setTimeout(() => {
    hangs = true
    endGroup()
  }, SILENT_MS_MAX)
  child.stdout.on('data', chunk => {
    silence.refresh()
    parser.write(chunk)
  })
  child.stderr.setEncoding('utf8').on('data', text => {
    errors = (errors + text).slice(-STDERR_CHARACTERS_MAX)
  })

  return new Promise(resolve => {
    child.once('error', error => resolve(error.message))
    // What is left of the group would hold the pipes open, and `close` would never come.
    child.once('exit', endGroup)
    child.once('close', (code, signal) => {
      clearTimeout(silence)
      process.off('exit', endGroup)
      parser.end()
      const ended = hangs
        ? `killed: nothing heard from it for ${SILENT_MS_MAX / 60_000} minutes`
        : `ended with ${signal ?? `exit code ${code}`}`
      const whole = filesEnded >= files.length
      if (whole && (code === 0 || failures > 0)) return resolve(null)
      resolve(`${ended} in ${files[filesEnded] ?? 'closing'}\n${errors}`.trim())
    })
  })
}

/** Ends a whole group of processes, if there still is one. */
function kill(leader: number | undefined): void {
  if (leader === undefined) return
  try {
    process.kill(-leader, 'SIGKILL')
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error
  }
}
