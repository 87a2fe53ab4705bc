// Runs the test files it is given one after the other in this process, each as a subtest: starting a process
// and loading its modules takes longer than most files take to run.
import { register } from 'node:module'
import { resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { Test } from 'tap'
import { current } from './current-test.js'

/** Far above what any file takes, also on a busy machine: only a hanging test reaches it. */
const FILE_MS_MAX = 1_200_000
/** How long the process may stay alive after the last file. */
const CLOSING_MS_MAX = 30_000

// The next two lines must run before tap is loaded. The files are removed from argv because tap names folders after
// the whole command line, which would be too long.
const files = process.argv.splice(2)
register('./tap-hook.js', import.meta.url)
const { t } = await import('tap')

function runningTest(from: Test): Test {
  const [inner] = from.activeSubtests
  return inner === undefined ? from : runningTest(inner as Test)
}

// Report these as failed assertions. On a throw, tap would start the next test while this one's code is still running.
for (const event of ['uncaughtException', 'unhandledRejection'] as const) {
  process.on(event, (error: unknown) => {
    const { message, stack } = error instanceof Error ? error : new Error(String(error))
    runningTest(t).fail(message, { at: null, event, thrown: stack })
  })
}

const environment = { ...process.env }

/** So that a variable set by one file, such as one that turns off certificate checks, does not reach the next. */
function restoreEnvironment(): void {
  for (const name of Object.keys(process.env)) if (!(name in environment)) delete process.env[name]
  Object.assign(process.env, environment)
}

t.setTimeout(0) // No overall timeout; each file has its own.
for (const file of files) {
  const startedMs = performance.now()
  await t.test(file, { timeout: FILE_MS_MAX }, async t => {
    current.test = t
    await import(pathToFileURL(resolve(file)).href)
  })
  restoreEnvironment()
  t.comment(`took: ${Math.round(performance.now() - startedMs)} ms, ${file}`)
}

// This timer does not keep the process alive, so it fires only if a test left something open.
setTimeout(() => {
  console.error(`left open by a test: ${process.getActiveResourcesInfo().join(', ')}`)
  process.exit(1)
}, CLOSING_MS_MAX).unref()
