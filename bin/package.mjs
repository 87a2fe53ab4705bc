// npm run package [-- DIRECTORY]: writes a .tar.gz and a .deb for this platform, with this Node inside, and SHA256SUMS.
import { execFileSync, spawnSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, dirname, join, resolve } from 'node:path'
import { missingDebianTool, writeDeb } from './package/deb.mjs'
import { checkNode } from './package/node.mjs'
import { manifest, writeTree } from './package/tree.mjs'
import { exitIfNodeIsTooOld } from './prepare/node-version.mjs'
import { fail, root } from './prepare/steps.mjs'

exitIfNodeIsTooOld()

const MB = 1e6
// npm runs scripts in the project's root, and says in INIT_CWD where it was called.
const target = resolve(process.env.INIT_CWD ?? '.', process.argv[2] ?? join(root, 'dist'))

// What is packed must be readable by every user, whatever the builder's umask.
process.umask(0o022)
try {
  checkNode()
  prepare()
  const files = writePackages()
  writeFileSync(join(target, 'SHA256SUMS'), files.map(checksumLine).join(''))
  for (const file of files) console.log(`${file} (${Math.round(statSync(file).size / MB)} MB)`)
} catch (error) {
  fail(error.message)
}

/** `program` makes the addons work but can do without the console; `package` insists on the console. */
function prepare() {
  for (const purpose of ['program', 'package']) {
    const args = [join(root, 'bin', 'prepare.mjs'), purpose]
    if (spawnSync(process.execPath, args, { stdio: 'inherit' }).status !== 0) process.exit(1)
  }
}

/** @returns their paths */
function writePackages() {
  const staging = mkdtempSync(join(tmpdir(), 'ipam-package-'))
  try {
    const tree = join(staging, `ipam-${manifest.version}-${process.platform}-${process.arch}`)
    writeTree(tree)
    mkdirSync(target, { recursive: true })
    const tarball = writeTarball(tree)
    const missing = missingDebianTool()
    if (missing === null) return [tarball, writeDeb(tree, target)]
    process.stderr.write(`ipam: no .deb is made, as ${missing}\n`)
    return [tarball]
  } finally {
    rmSync(staging, { recursive: true, force: true })
  }
}

function writeTarball(tree) {
  const file = join(target, `${basename(tree)}.tar.gz`)
  // Unpacked by root, the files would otherwise belong to whoever has the builder's user id.
  const owner = process.platform === 'linux' ? ['--owner=0', '--group=0'] : ['--uid=0', '--gid=0']
  const contents = ['-C', dirname(tree), basename(tree)]
  execFileSync('tar', ['-czf', file, ...owner, '--numeric-owner', ...contents], { stdio: 'pipe' })
  return file
}

function checksumLine(file) {
  return `${createHash('sha256').update(readFileSync(file)).digest('hex')}  ${basename(file)}\n`
}
