// Runs after `npm install` of the package, and provides SQLite where its driver brings no binary, as on Node 20.
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { compileIfNeeded } from './addons.mjs'
import { runNpm } from './packages.mjs'
import { SQLITE_12, sqliteDriver } from './runtime.mjs'
import { fail, root, Steps } from './steps.mjs'

// A clone does this when it starts. npm also makes one for a git URL, only to pack it.
if (existsSync(join(root, 'src'))) process.exit(0)

const steps = new Steps()
try {
  if (sqliteDriver === SQLITE_12) {
    // The program finds dist/node_modules too, and the npm that is running does not manage that folder.
    const args = ['install', '--ignore-scripts', '--prefix', join(root, 'dist'), SQLITE_12.spec]
    await runNpm(steps, [...args, '--no-save'], { what: 'installing SQLite' })
  }
  await compileIfNeeded(steps, sqliteDriver.name)
} catch (error) {
  steps.end()
  fail(error.message)
}
steps.end()
