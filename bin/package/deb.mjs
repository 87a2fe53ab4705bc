// Makes the .deb from the tree of the tarball and the files of deploy/debian.
import { execFileSync, spawnSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import {
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
} from 'node:fs'
import { dirname, join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { root } from '../prepare/steps.mjs'
import { copy, EXECUTABLE, write } from './files.mjs'
import { manifest } from './tree.mjs'

const source = join(root, 'deploy', 'debian')
const CONFIGURATION = 'etc/ipam/cluster.yaml'
const MAINTAINER = 'The IPAM maintainers <maintainers@ipam.invalid>'
/** For dpkg, only a tilde sorts a pre-release before its release. */
const version = manifest.version.replaceAll('-', '~')
const KIB = 1024

/** @returns the end of a sentence, or null if all are there */
export function missingDebianTool() {
  const tool = ['dpkg-deb', 'dpkg-shlibdeps'].find(name => spawnSync(name, ['--version']).error)
  if (tool === undefined) return null
  return `${tool} is missing. On Debian or Ubuntu: sudo apt-get install --no-install-recommends dpkg-dev`
}

/** Uses up the tree. @returns the path of the package, which is in `target` */
export function writeDeb(tree, target) {
  const staging = dirname(tree)
  const image = join(staging, 'image')
  placeProgram(tree, image)
  placeService(image)
  placeCompletion(image)
  placeDocuments(image)
  const architecture = run('dpkg', ['--print-architecture']).trim()
  writeControl(image, architecture)
  const file = join(target, `ipam_${version}_${architecture}.deb`)
  // Every dpkg reads gzip, and it takes seconds where xz takes a minute.
  run('dpkg-deb', ['--root-owner-group', '-Zgzip', '-z6', '--build', image, file])
  return file
}

function placeProgram(tree, image) {
  const move = (from, to) => {
    mkdirSync(dirname(join(image, to)), { recursive: true })
    renameSync(join(tree, from), join(image, to))
  }
  move('deploy/ipam-backup', 'usr/bin/ipam-backup')
  move('deploy/ipam-rolling-restart', 'usr/bin/ipam-rolling-restart')
  move('deploy', 'usr/share/ipam/deploy')
  move('cluster.example.yaml', 'usr/share/ipam/cluster.example.yaml')
  // Not in /usr/share/doc, where small systems keep nothing but `copyright`.
  move('THIRD-PARTY-LICENSES.txt', 'usr/share/ipam/THIRD-PARTY-LICENSES.txt')
  move('docs', 'usr/share/ipam/docs')
  move('CHANGELOG.md', 'usr/share/ipam/CHANGELOG.md')
  rmSync(join(tree, 'LICENSE'))
  move('.', 'usr/lib/ipam')
  symlinkSync('../lib/ipam/ipam', join(image, 'usr/bin/ipam'))
  // Where Debian's container runtimes look for plugins.
  mkdirSync(join(image, 'usr/lib/cni'))
  symlinkSync('../ipam/ipam-cni', join(image, 'usr/lib/cni/ipam-cni'))
}

function placeService(image) {
  const units = join(image, 'usr/share/ipam/deploy/systemd')
  for (const name of readdirSync(units).filter(name => /\.(service|timer)$/.test(name))) {
    // Without a path, systemd would prefer an earlier installation in /usr/local/bin.
    const unit = readFileSync(join(units, name), 'utf8').replace(/^ExecStart=/m, '$&/usr/bin/')
    write(join(image, 'usr/lib/systemd/system', name), unit)
  }
  // Drop-ins stay, for the administrator to switch on.
  for (const name of readdirSync(units)) if (!name.endsWith('.conf')) rmSync(join(units, name))
  copy(join(source, 'cluster.yaml'), join(image, CONFIGURATION))
}

function placeCompletion(image) {
  const places = {
    bash: 'usr/share/bash-completion/completions/ipam',
    fish: 'usr/share/fish/vendor_completions.d/ipam.fish',
  }
  // Not the packed program, which would leave its code cache in the package.
  const program = join(root, 'dist', 'bin', 'ipam.js')
  for (const [shell, path] of Object.entries(places))
    write(join(image, path), run(process.execPath, [program, 'completion', shell]))
}

function placeDocuments(image) {
  const date = new Date().toUTCString().replace('GMT', '+0000')
  const changelog = `ipam (${version}) stable; urgency=medium\n\n  * See CHANGELOG.md.gz.\n\n -- ${MAINTAINER}  ${date}\n`
  const compressed = {
    'changelog.gz': changelog,
    'CHANGELOG.md.gz': readFileSync(join(root, 'CHANGELOG.md')),
  }
  for (const [name, text] of Object.entries(compressed))
    write(join(image, 'usr/share/doc/ipam', name), gzipSync(text, { level: 9 }))
  copy(join(source, 'copyright'), join(image, 'usr/share/doc/ipam/copyright'))
  copy(join(source, 'lintian-overrides'), join(image, 'usr/share/lintian/overrides/ipam'))
}

function writeControl(image, architecture) {
  const files = readdirSync(image, { recursive: true })
    .filter(path => lstatSync(join(image, path)).isFile())
    .sort()
  const sizeKib = path => Math.ceil(lstatSync(join(image, path)).size / KIB)
  const binaries = files.filter(path => /[./]node$/.test(path)).map(path => join(image, path))
  const fields = {
    Package: 'ipam',
    Version: version,
    Architecture: architecture,
    Maintainer: MAINTAINER,
    'Installed-Size': files.reduce((sum, path) => sum + sizeKib(path), 0),
    Depends: `${libraryDependencies(binaries, dirname(image))}, passwd`,
    Recommends: 'fping, iproute2',
    Suggests: 'bind9-dnsutils, krb5-user',
    Section: 'net',
    Priority: 'optional',
    Description: readFileSync(join(source, 'description'), 'utf8').trim().replaceAll('\n', '\n '),
  }
  const md5Line = path =>
    `${createHash('md5')
      .update(readFileSync(join(image, path)))
      .digest('hex')}  ${path}\n`
  const control = join(image, 'DEBIAN')
  const lines = Object.entries(fields).map(([name, value]) => `${name}: ${value}\n`)
  write(join(control, 'control'), lines.join(''))
  write(join(control, 'conffiles'), `/${CONFIGURATION}\n`)
  write(
    join(control, 'md5sums'),
    files
      .filter(path => path !== CONFIGURATION)
      .map(md5Line)
      .join(''),
  )
  for (const script of ['preinst', 'postinst', 'prerm', 'postrm'])
    copy(join(source, script), join(control, script), EXECUTABLE)
}

/** Such as `libc6 (>= 2.28), libstdc++6 (>= 11)`, from the symbols that the binaries use. */
function libraryDependencies(binaries, staging) {
  // dpkg-shlibdeps only runs where this file exists.
  write(join(staging, 'debian', 'control'), '')
  const printed = run('dpkg-shlibdeps', ['-O', ...binaries], staging)
  return printed.trim().replace('shlibs:Depends=', '')
}

function run(command, args, cwd = root) {
  return execFileSync(command, args, { cwd, encoding: 'utf8', stdio: 'pipe' })
}
