// Tests the error messages of `npm start` (bin/prepare.mjs) on machines where it cannot work, in a fresh clone with
// real npm and a real compiler.
import { spawn } from 'node:child_process'
import { chmodSync, existsSync, mkdirSync, readFileSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { restoreExtraCertificates } from '../support/extra-certificates.js'
import { projectRoot } from '../support/processes.js'
import { t } from '../support/tap.js'
import { COMPILES_SQLITE } from './check-install.js'
import { temporaryDirectory } from './cluster-of-three.js'
import { mountDisk } from './small-disk.js'
import { environmentWithoutTestHooks, runBash } from './workflow.js'

restoreExtraCertificates()

const SMALL_DISK_BYTES = 48 * 1024 * 1024
const NOBODY_UID = 65_534
/** The only programs on the PATH of a simulated machine without a compiler. */
const PROGRAMS_WITHOUT_COMPILER = ['sh', 'env', 'git']

type Outcome = { readonly exitCode: number | null; readonly printed: string }

function prepare(
  clone: string,
  options: { environment?: NodeJS.ProcessEnv; nodeArgs?: string[]; user?: number } = {},
): Promise<Outcome> {
  const { environment = {}, nodeArgs = [], user } = options
  const args = [...nodeArgs, join(clone, 'bin', 'prepare.mjs'), 'program']
  const child = spawn(process.execPath, args, {
    cwd: clone,
    stdio: ['ignore', 'ignore', 'pipe'],
    env: { ...environmentWithoutTestHooks(), npm_config_prefer_offline: 'true', ...environment },
    ...(user === undefined ? {} : { uid: user, gid: user }),
  })
  let printed = ''
  child.stderr.on('data', (chunk: Buffer) => {
    printed += chunk.toString()
  })
  return new Promise((resolve, reject) => {
    child.once('error', reject)
    child.once('close', exitCode => resolve({ exitCode, printed }))
  })
}

async function cloneInto(directory: string): Promise<string> {
  const clone = join(directory, 'ipam')
  const { exitCode, errors } = await runBash(
    `git clone -q --depth 1 'file://${projectRoot()}' '${clone}'`,
  )
  if (exitCode !== 0) throw new Error(errors)
  return clone
}

t.test('Node is too old', async t => {
  const code = `Object.defineProperty(process, 'versions', { value: { ...process.versions, node: '18.20.8' } })`
  const nodeArgs = ['--import', `data:text/javascript,${encodeURIComponent(code)}`]
  const { exitCode, printed } = await prepare(projectRoot(), { nodeArgs })
  t.equal(exitCode, 1)
  t.match(printed, /^ipam: Node 18\.20\.8 is too old: install Node 20 or newer/)
})

t.test('the directory is not writable', async t => {
  const directory = temporaryDirectory(t)
  const clone = await cloneInto(directory)
  chmodSync(directory, 0o755)
  chmodSync(clone, 0o555)
  const user = process.getuid?.() === 0 ? { user: NOBODY_UID } : {}
  const { exitCode, printed } = await prepare(clone, user)
  t.equal(exitCode, 1)
  t.match(printed, `${clone} cannot be written by this user`)
  chmodSync(clone, 0o755)
})

t.test(
  'without a compiler it says what to install, and compiles once one is available',
  { skip: !COMPILES_SQLITE && 'this Node needs no compiler' },
  async t => {
    const directory = temporaryDirectory(t)
    const clone = await cloneInto(directory)
    const programs = join(directory, 'programs')
    mkdirSync(programs)
    for (const name of PROGRAMS_WITHOUT_COMPILER) {
      const { printed } = await runBash(`command -v ${name}`)
      symlinkSync(printed.trim(), join(programs, name))
    }
    const npm =
      process.env.npm_execpath ?? (await runBash('realpath $(command -v npm)')).printed.trim()
    const environment = {
      PATH: programs,
      npm_execpath: npm,
      npm_config_build_from_source: 'true',
    }
    symlinkSync(process.execPath, join(programs, 'node'))
    const refused = await prepare(clone, { environment })
    t.equal(refused.exitCode, 1)
    t.match(
      refused.printed,
      /compiling SQLite failed: a C\+\+ compiler, make and python3 are needed/,
    )
    t.match(refused.printed, 'apt-get install g++ make python3')
    const [, log = ''] = /All that was printed: (.*)/.exec(refused.printed) ?? []
    t.match(readFileSync(log, 'utf8'), /gyp/, "the log contains the tools' output")

    // Skip optimization, which would take most of the time.
    const unoptimized = { CFLAGS: '-O0', CXXFLAGS: '-O0', npm_config_build_from_source: 'true' }
    const done = await prepare(clone, { environment: { ...unoptimized, npm_execpath: npm } })
    t.same(done, { exitCode: 0, printed: 'ipam: compiling SQLite\n' })
    const again = await prepare(clone)
    t.same(again, { exitCode: 0, printed: '' }, 'the next start has nothing to do')
  },
)

t.test('the disk fills up while packages are installed', async t => {
  const disk = join(temporaryDirectory(t), 'disk')
  const mountError = mountDisk(t, disk, SMALL_DISK_BYTES)
  if (mountError !== null) {
    t.pass(`skipped: a small file system could not be mounted (${mountError})`, { skip: true })
    return
  }
  const clone = await cloneInto(disk)
  const { exitCode, printed } = await prepare(clone)
  t.equal(exitCode, 1)
  t.match(printed, /installing failed: the disk is full/)
  t.notOk(existsSync(join(clone, 'node_modules')), 'no half-written packages are left')
})
