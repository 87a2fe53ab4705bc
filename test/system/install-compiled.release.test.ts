// Tests a clone on a platform for which the SQLite driver ships no binary, which is simulated by deleting the binaries.
import { existsSync, mkdirSync, readFileSync, rmSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { restoreExtraCertificates } from '../support/extra-certificates.js'
import { t } from '../support/tap.js'
import { temporaryDirectory } from './cluster-of-three.js'
import { cloneInto, prepare } from './fresh-clone.js'
import { runBash } from './workflow.js'

restoreExtraCertificates()

/** The only programs on the PATH of a simulated machine without a compiler. */
const PROGRAMS_WITHOUT_COMPILER = ['sh', 'env', 'git', 'node']
/** Optimization would take most of the time. */
const UNOPTIMIZED = 'CFLAGS=-O0 CXXFLAGS=-O0'

async function find(program: string): Promise<string> {
  return (await runBash(`realpath "$(command -v ${program})"`)).printed.trim()
}

t.test('without a binary of SQLite, a clone asks for a compiler, and compiles it once', async t => {
  const directory = temporaryDirectory(t)
  const clone = await cloneInto(directory)
  t.match(await prepare(clone), { exitCode: 0 })
  const driver = join(clone, 'node_modules', 'better-sqlite3')
  rmSync(join(driver, 'prebuilds'), { recursive: true })
  const programs = join(directory, 'programs')
  mkdirSync(programs)
  for (const name of PROGRAMS_WITHOUT_COMPILER) symlinkSync(await find(name), join(programs, name))
  const npm = { npm_execpath: await find('npm') }

  const refused = await prepare(clone, { environment: { ...npm, PATH: programs } })
  t.equal(refused.exitCode, 1)
  t.match(refused.printed, /compiling SQLite failed: a C\+\+ compiler, make and python3 are needed/)
  t.match(refused.printed, 'apt-get install g++ make python3')
  const [, log = ''] = /All that was printed: (.*)/.exec(refused.printed) ?? []
  t.match(readFileSync(log, 'utf8'), /gyp/, "the log contains the tools' output")

  // This is how an installed package compiles it.
  const done = await runBash(`${UNOPTIMIZED} npm run --silent postinstall`, { directory: clone })
  t.match(done, { exitCode: 0, errors: /^ipam: compiling SQLite\n$/ })
  t.ok(existsSync(join(driver, 'build', 'Release', 'better_sqlite3.node')))
  // `npm test` installs the development packages too, which must not discard the compiled SQLite.
  const installed = await runBash(
    'npm install --include=dev --ignore-scripts --no-save --prefer-offline',
    { directory: clone },
  )
  t.equal(installed.exitCode, 0, installed.errors)
  t.same(await prepare(clone), { exitCode: 0, printed: '' }, 'the next start has nothing to do')
})
