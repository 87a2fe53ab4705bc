// Runs an ordinary test file with a planted bug.
import { spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { Parser, type Result } from 'tap-parser'
import { projectRoot } from '../../support/processes.js'

/** A planted bug can cause an endless loop. */
const FILE_MS_MAX = 300_000
const runFiles = fileURLToPath(new URL('../../runner/run-files.js', import.meta.url))

export type Failures = {
  /** The assertions that failed. */
  readonly failed: readonly string[]
  /** Exceptions and timeouts. They prove nothing, because a module that cannot be loaded causes them too. */
  readonly thrown: readonly string[]
  readonly stderr: string
}

/** @param name a test file's name, such as `raft/core/read-index` */
export function compiledTestFile(name: string): string {
  return join(projectRoot(), 'dist', 'test', `${name}.test.js`)
}

export function failedAssertions(file: string, mutation: string): Failures {
  const preload = new URL(`./preload.js?mutation=${mutation}`, import.meta.url)
  const command = ['--import', preload.href, runFiles, compiledTestFile(file)]
  // The file must catch the bug at its everyday depth and seed, and must not record what the bug does.
  const { IPAM_TEST_DEPTH, IPAM_TEST_SEED, RECORD, ...env } = process.env
  const { stdout, stderr } = spawnSync(process.execPath, command, {
    env,
    encoding: 'utf8',
    maxBuffer: 1 << 26,
    timeout: FILE_MS_MAX,
    killSignal: 'SIGKILL',
  })
  const failed: string[] = []
  const thrown: string[] = []
  const parser = new Parser()
  parser.on('result', (result: Result) => {
    if (result.ok || result.todo) return
    const list = isAssertion(result) ? failed : thrown
    list.push(result.fullname)
  })
  parser.end(stdout)
  return { failed, thrown, stderr }
}

/** tap marks what it catches, what times out and what never ends; run-files.ts marks uncaught exceptions. */
function isAssertion({ diag, name }: Result): boolean {
  const isThrown = diag?.tapCaught !== undefined || diag?.thrown !== undefined
  return !isThrown && diag?.expired === undefined && name !== 'test unfinished'
}
