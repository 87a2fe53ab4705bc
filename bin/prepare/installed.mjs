// Runs after `npm install` or `npm ci`, and compiles SQLite on a platform for which its driver ships no binary.
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { compileIfNeeded } from './addons.mjs'
import { exitIfNodeIsTooOld } from './node-version.mjs'
import { SQLITE_DRIVER } from './runtime.mjs'
import { fail, root, Steps } from './steps.mjs'

exitIfNodeIsTooOld()

// To install from a git URL, npm makes a temporary clone and sets this variable. It only packs that clone.
const isTemporaryClone = '_PACOTE_NO_PREPARE_' in process.env && existsSync(join(root, 'src'))
if (isTemporaryClone) process.exit(0)

const steps = new Steps()
try {
  await compileIfNeeded(steps, SQLITE_DRIVER)
} catch (error) {
  steps.end()
  fail(error.message)
}
steps.end()
