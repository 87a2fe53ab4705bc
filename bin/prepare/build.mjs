// Builds dist/: the bundle in dist/program and dist/bin and, for the tests, one module for each source file.
import { execFileSync } from 'node:child_process'
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  statSync,
  utimesSync,
  writeFileSync,
} from 'node:fs'
import { join } from 'node:path'
import { bundle } from './bundle.mjs'
import { buildClient } from './client.mjs'
import { buildModules } from './modules.mjs'
import { root } from './steps.mjs'

const dist = join(root, 'dist')
/** An empty file whose mtime is when the last successful bundling began. */
const bundleStamp = join(dist, '.bundled')
/** Not a source of this build: web.mjs builds the console. */
const webFolder = join('src', 'web')
const COMMIT_LENGTH = 12

/**
 * @param steps runs commands and shows their progress
 * @param purpose what the build is for: 'tests', 'program' or 'package'
 */
export async function build(steps, purpose) {
  if (purpose === 'tests') await buildModules(steps)
  if (isOlder(bundleStamp, ['src', 'bin', 'tsconfig.json', 'package-lock.json'])) {
    const startedAt = new Date()
    await steps.during('building', bundle)
    writeFileSync(bundleStamp, '')
    utimesSync(bundleStamp, startedAt, startedAt)
  }
  if (purpose !== 'program') await buildClient()
  writeCommit()
}

/** Records the commit, so that `ipam version` can show it in a package without git. */
function writeCommit() {
  const commit = existsSync(join(root, '.git')) ? commitOfClone() : commitOfArchive()
  if (commit === null) return
  mkdirSync(dist, { recursive: true })
  writeFileSync(join(dist, 'commit'), `${commit}\n`)
}

function commitOfClone() {
  try {
    const args = ['describe', '--always', '--dirty', `--abbrev=${COMMIT_LENGTH}`, '--exclude=*']
    const options = { cwd: root, encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'] }
    return execFileSync('git', args, options).trim()
  } catch {
    return null // No git on this machine.
  }
}

/** `git archive` fills in commit.txt (see .gitattributes), as in the tarballs GitHub serves to npm. */
function commitOfArchive() {
  const [commit] = readFileSync(join(root, 'bin', 'prepare', 'commit.txt'), 'utf8').split('\n')
  return /^[0-9a-f]{40,}$/.test(commit) ? commit.slice(0, COMMIT_LENGTH) : null
}

function isOlder(file, sources) {
  return !existsSync(file) || statSync(file).mtimeMs < newest(sources.map(name => join(root, name)))
}

/** Latest mtime, in ms, of any source file under `paths`. */
function newest(paths) {
  let latest = 0
  for (const path of paths) {
    if (path === join(root, webFolder)) continue
    const stat = statSync(path)
    if (stat.isDirectory())
      latest = Math.max(latest, newest(readdirSync(path).map(name => join(path, name))))
    else if (/\.(ts|mjs|json)$/.test(path)) latest = Math.max(latest, stat.mtimeMs)
  }
  return latest
}
