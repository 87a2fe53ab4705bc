// Tests a clone and its package on Node 20, where SQLite is compiled. If the tests run on a newer Node, IPAM_OLDEST_NODE
// names the folder with that `node`.
import { mkdirSync, readFileSync, symlinkSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { restoreExtraCertificates } from '../support/extra-certificates.js'
import { t } from '../support/tap.js'
import {
  COMPILES_SQLITE,
  checkInstallAndRun,
  checkPrebuiltWasUsed,
  offerPrebuiltSqlite,
  pathWith,
} from './check-install.js'
import { temporaryDirectory } from './cluster-of-three.js'
import { cloneInto, prepare } from './fresh-clone.js'
import { runBash } from './workflow.js'

restoreExtraCertificates()

/** The only programs on the PATH of a simulated machine without a compiler. */
const PROGRAMS_WITHOUT_COMPILER = ['sh', 'env', 'git', 'node']
/** Optimization would take most of the time. */
const UNOPTIMIZED = { CFLAGS: '-O0', CXXFLAGS: '-O0' }

const nodeFolder = COMPILES_SQLITE ? dirname(process.execPath) : process.env.IPAM_OLDEST_NODE
const skip = !nodeFolder && 'IPAM_OLDEST_NODE is not set'

t.test('a clone asks for a compiler, compiles, and its package installs', { skip }, async t => {
  const node = join(nodeFolder ?? '', 'node')
  const PATH = pathWith(node)
  const find = async (name: string): Promise<string> =>
    (await runBash(`PATH='${PATH}'; realpath "$(command -v ${name})"`)).printed.trim()
  const directory = temporaryDirectory(t)
  const clone = await cloneInto(directory)
  const programs = join(directory, 'programs')
  mkdirSync(programs)
  for (const name of PROGRAMS_WITHOUT_COMPILER) symlinkSync(await find(name), join(programs, name))
  const npm = { npm_execpath: await find('npm'), npm_config_build_from_source: 'true' }

  const refused = await prepare(clone, { node, environment: { ...npm, PATH: programs } })
  t.equal(refused.exitCode, 1)
  t.match(refused.printed, /compiling SQLite failed: a C\+\+ compiler, make and python3 are needed/)
  t.match(refused.printed, 'apt-get install g++ make python3')
  const [, log = ''] = /All that was printed: (.*)/.exec(refused.printed) ?? []
  t.match(readFileSync(log, 'utf8'), /gyp/, "the log contains the tools' output")

  const done = await prepare(clone, { node, environment: { ...npm, ...UNOPTIMIZED, PATH } })
  t.same(done, { exitCode: 0, printed: 'ipam: compiling SQLite\n' })
  // `npm test` installs the development packages too, which must not discard the compiled SQLite.
  const installed = await runBash(
    `PATH='${PATH}' npm install --include=dev --ignore-scripts --no-save --prefer-offline`,
    { directory: clone },
  )
  t.equal(installed.exitCode, 0, installed.errors)
  const again = await prepare(clone, { node, environment: { PATH } })
  t.same(again, { exitCode: 0, printed: '' }, 'the next start has nothing to do')

  const packed = await runBash(`PATH='${PATH}' npm pack --silent`, { directory: clone })
  t.equal(packed.exitCode, 0, packed.errors)
  const file = join(clone, packed.printed.trim())
  // To compile it a second time would take another minute.
  const variables = await offerPrebuiltSqlite(directory, clone, node)
  checkPrebuiltWasUsed(t, await checkInstallAndRun(t, directory, `'${file}'`, { variables, node }))
})
