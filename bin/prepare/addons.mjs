// Native addons. Each is test-loaded, as an install may have been interrupted, run with --ignore-scripts, or made for
// another Node version or machine.
import { createRequire } from 'node:module'
import { availableParallelism } from 'node:os'
import { dirname, join } from 'node:path'
import { installAgain, runNpm } from './packages.mjs'
import { SQLITE_DRIVER } from './runtime.mjs'
import { root } from './steps.mjs'

/** Finds packages as the built program does. */
const require = createRequire(join(root, 'dist', 'program', 'node.cjs'))

/** npm can compile these locally; the others are only available prebuilt. */
const compiled = [SQLITE_DRIVER, 'classic-level']
const prebuilt = ['@node-rs/argon2', '@node-rs/crc32']

/** Parts of SQLite that the program does not use, and so need not be compiled. */
const UNUSED_FEATURES = ['FTS3', 'FTS3_PARENTHESIS', 'FTS4', 'RTREE', 'GEOPOLY', 'DBSTAT_VTAB']
  .map(feature => `-USQLITE_ENABLE_${feature}`)
  .join(' ')
/** GCC spends 20 seconds on this check in a file of SQLite's size, even though its warnings are hidden. */
const NO_INDENTATION_CHECK = '-Wno-misleading-indentation'

/** @param steps the progress display: `steps.during(text, work)` shows the text while the work runs */
export async function compileAddons(steps) {
  if (prebuilt.some(name => !loads(name))) {
    await steps.during('installing what is missing', () => installAgain(steps))
    const missing = prebuilt.find(name => !loads(name))
    if (missing !== undefined) throw new Error(`${missing} does not work on this machine.`)
  }
  for (const name of compiled) await compileIfNeeded(steps, name)
}

export async function compileIfNeeded(steps, name) {
  const label = name === SQLITE_DRIVER ? 'compiling SQLite' : `compiling ${name}`
  if (!loads(name)) await steps.during(label, () => compile(steps, name, label))
}

/**
 * SQLite is a single source file, so -flto is used to let GCC parallelize most of the work, with a plain build as the
 * fallback. -O1 compiles in about half the time of -O2. It slows plain SQL by a tenth, and allocations by less than
 * we can measure.
 */
async function compile(steps, name, label) {
  const jobs = String(availableParallelism())
  const build = flags => {
    const environment = {
      CXXFLAGS: flags,
      LDFLAGS: flags,
      JOBS: jobs,
      ...process.env,
      // The user's flags come last, so they win.
      CFLAGS: [flags, UNUSED_FEATURES, NO_INDENTATION_CHECK, process.env.CFLAGS ?? ''].join(' '),
    }
    const args = [...compileCommand(name), '--ignore-scripts=false', '--foreground-scripts']
    return runNpm(steps, args, { environment, what: label })
  }
  if (process.platform === 'linux' && jobs !== '1' && process.env.CFLAGS === undefined) {
    await build(`-O1 -flto=${jobs}`).catch(() => {})
    if (loads(name)) return
  }
  await build('-O1')
  if (!loads(name)) throw new Error(`${name} was compiled and still does not load.`)
}

/** @returns npm's arguments */
function compileCommand(name) {
  const folder = dirname(require.resolve(`${name}/package.json`))
  // It has no install script, as it brings binaries for the common platforms.
  if (name === SQLITE_DRIVER) return ['run', 'build-release', '--prefix', folder]
  return ['rebuild', name, '--prefix', dirname(dirname(folder))]
}

function loads(name) {
  try {
    const addon = require(name)
    // The native code is not loaded until a database is opened.
    if (name === SQLITE_DRIVER) new addon(':memory:').close()
    return true
  } catch {
    return false
  }
}
