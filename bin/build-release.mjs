// Builds a release of releases.json from git's history, for the Node that runs this, and prints the path of its program.
//   node bin/build-release.mjs [VERSION-OR-COMMIT]    the last release by default
import { execFileSync, spawnSync } from 'node:child_process'
import {
  chmodSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
} from 'node:fs'
import { homedir } from 'node:os'
import { delimiter, dirname, join, resolve } from 'node:path'
import { fail, root } from './prepare/steps.mjs'

const COMMIT_LENGTH_MIN = 7
const STDERR = 2

const release = findRelease(process.argv[2])
const cache = resolve(process.env.XDG_CACHE_HOME || join(homedir(), '.cache'), 'ipam-releases')
// Native addons are made for one version of Node's interface.
const folder = join(cache, `${release.commit}-node-abi-${process.versions.modules}`)
const program = join(folder, 'dist', 'bin', 'ipam.js')
try {
  if (!existsSync(program)) build(release)
  addClient()
} catch (error) {
  fail(`${release.version} could not be built: ${error.message}`)
}
process.stdout.write(`${program}\n`)

/** Of two releases with one version, the later is found. */
function findRelease(wanted) {
  const releases = JSON.parse(readFileSync(join(root, 'releases.json'), 'utf8'))
  if (wanted === undefined) return releases.at(-1)
  const canBeCommit = wanted.length >= COMMIT_LENGTH_MIN
  const found = releases.findLast(
    ({ version, commit }) => version === wanted || (canBeCommit && commit.startsWith(wanted)),
  )
  const known = releases.map(({ version, commit }) => `${version} (${commit.slice(0, 8)})`)
  return found ?? fail(`${wanted} is no release. releases.json has ${known.join(', ')}.`)
}

/** The folder gets its name last, so that an interrupted build is never taken for a finished one. */
function build({ commit }) {
  if (spawnSync('git', ['cat-file', '-e', commit], { cwd: root }).status !== 0)
    throw new Error(
      `git does not find commit ${commit} here. In a shallow clone, run \`git fetch --unshallow\`.`,
    )
  mkdirSync(cache, { recursive: true })
  const unfinished = mkdtempSync(`${folder}.unfinished-`)
  try {
    // In a container, tests run the program as another user.
    chmodSync(unfinished, 0o755)
    const archive = join(unfinished, 'source.tar')
    run('git', ['archive', '--output', archive, commit], root)
    run('tar', ['-xf', archive], unfinished)
    rmSync(archive)
    run(process.execPath, [join('bin', 'prepare.mjs'), 'program'], unfinished)
  } catch (error) {
    throw new Error(`${error.message}\nThe unfinished build is in ${unfinished}.`)
  }
  // Another run may have finished first.
  if (existsSync(program)) return rmSync(unfinished, { recursive: true })
  rmSync(folder, { recursive: true, force: true })
  renameSync(unfinished, folder)
}

/** The judge of programs needs `ipam/client`, which a build of the program leaves out. The first releases have none. */
function addClient() {
  const builder = './bin/prepare/client.mjs'
  const isBuilt = existsSync(join(folder, 'dist', 'client', 'client.js'))
  if (isBuilt || !existsSync(join(folder, builder))) return
  run(
    process.execPath,
    ['-e', `import('${builder}').then(({ buildClient }) => buildClient())`],
    folder,
  )
}

/** npm takes its Node from the PATH. If that Node has its headers beside it, node-gyp need not download them. */
function run(command, args, cwd) {
  const prefix = dirname(dirname(process.execPath))
  const hasHeaders = existsSync(join(prefix, 'include', 'node', 'node.h'))
  const env = {
    ...(hasHeaders && { npm_config_nodedir: prefix }),
    ...process.env,
    PATH: `${dirname(process.execPath)}${delimiter}${process.env.PATH}`,
  }
  execFileSync(command, args, { cwd, env, stdio: ['ignore', STDERR, STDERR] })
}
