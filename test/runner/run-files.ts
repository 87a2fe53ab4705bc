// Runs test files one after the other in this process, each as a subtest: starting a process and loading its modules
// takes longer than most files take to run. It runs the files that it is given, or else asks the runner for one after
// another.
import { Socket } from 'node:net'
import { resolve } from 'node:path'
import { createInterface } from 'node:readline'
import { pathToFileURL } from 'node:url'
import type { Test } from 'tap'
import { cpuTimeMs } from './cpu-time.js'
import { LEFT_OPEN, OpenResources } from './open-resources.js'
import { withoutAsyncHook } from './without-async-hook.js'

/** Far above what any file takes, also on a busy machine: only a hanging test reaches it. */
const FILE_MS_MAX = 1_200_000
/** How long the process may stay alive after the last file. */
const CLOSING_MS_MAX = 30_000
/** A larger process collects garbage and starts children slowly, so it makes way for a new one. */
const RESIDENT_BYTES_MAX = 1.5e9
/** Not standard input or Node's own channel, which the code under test would find. */
const RUNNER_DESCRIPTOR = 3

// This must run before tap is loaded: tap names folders after the whole command line, which would be too long.
const givenFiles = process.argv.splice(2)
const { t: root, setTest } = await withoutAsyncHook(() => import('../support/tap.js'))

/** An empty line asks, and the answer is a line with a file, or the end of the stream. */
async function* filesOfRunner(): AsyncGenerator<string> {
  const runner = new Socket({ fd: RUNNER_DESCRIPTOR })
  runner.write('\n')
  for await (const file of createInterface({ input: runner })) {
    // Else a test that waits for nothing would hang, where tap can say that it is unfinished.
    runner.unref()
    yield file
    if (process.memoryUsage.rss() > RESIDENT_BYTES_MAX) break
    runner.ref().write('\n')
  }
  runner.destroy()
}

function runningTest(from: Test): Test {
  const [inner] = from.activeSubtests
  return inner === undefined ? from : runningTest(inner as Test)
}

// Report these as failed assertions. On a throw, tap would start the next test while this one's code is still running.
for (const event of ['uncaughtException', 'unhandledRejection'] as const) {
  process.on(event, (error: unknown) => {
    const { message, stack } = error instanceof Error ? error : new Error(String(error))
    runningTest(root).fail(message, { at: null, event, thrown: stack })
  })
}

// Coverage is measured in this process only. Its children run the bundle, whose coverage nobody reads.
delete process.env.NODE_V8_COVERAGE
const environment = { ...process.env }

/** So that a variable set by one file, such as one that turns off certificate checks, does not reach the next. */
function restoreEnvironment(): void {
  for (const name of Object.keys(process.env)) if (!(name in environment)) delete process.env[name]
  Object.assign(process.env, environment)
}

const openResources = new OpenResources()
root.setTimeout(0) // No overall timeout; each file has its own.
for await (const file of givenFiles.length > 0 ? givenFiles : filesOfRunner()) {
  const startedMs = performance.now()
  const cpuBeforeMs = cpuTimeMs()
  await root.test(file, { timeout: FILE_MS_MAX }, async t => {
    setTest(t)
    await import(pathToFileURL(resolve(file)).href)
  })
  restoreEnvironment()
  openResources.noteEndOf(file)
  const wallMs = Math.round(performance.now() - startedMs)
  const cpuMs = Math.round(cpuTimeMs() - cpuBeforeMs)
  root.comment(`took: ${wallMs} ms, ${cpuMs} ms of CPU, ${file}`)
}

// This timer does not keep the process alive, so it fires only if a test left something open.
setTimeout(() => {
  console.error([LEFT_OPEN, ...openResources.describe()].join('\n  '))
  process.exit(1)
}, CLOSING_MS_MAX).unref()
