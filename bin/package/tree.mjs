// The directory that both packages contain: the program, its Node, and launchers that work wherever it is.
import { chmodSync, existsSync, readFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { root } from '../prepare/steps.mjs'
import { copy, EXECUTABLE, filesIn, PLAIN, readManifest, write } from './files.mjs'
import { thirdPartyLicences } from './licences.mjs'
import { runtimeModules } from './modules.mjs'

export const manifest = readManifest(root)

const FOLDERS = ['dist/bin', 'dist/program', 'dist/web', 'dist/manual', 'deploy', 'docs']
/** Source maps, code caches, `npm run cluster`, what only the .deb needs, and hidden files such as a `.env`. */
const LEFT_OUT = /\.(map|cache)$|\/cluster\.js$|\/LICENSES\.txt$|^deploy\/debian\/|\/\./
const SCRIPT = /^deploy\/(ipam-|\w+\/update-)/

export function writeTree(tree) {
  for (const path of programFiles())
    copy(join(root, path), join(tree, path), SCRIPT.test(path) ? EXECUTABLE : PLAIN)
  const { name, version, license, type } = manifest
  write(join(tree, 'package.json'), `${JSON.stringify({ name, version, license, type })}\n`)
  const launcher = readFileSync(join(root, 'bin', 'package', 'launcher.sh'), 'utf8')
  for (const [program, script] of Object.entries(manifest.bin)) {
    write(join(tree, program), launcher.replace(manifest.bin.ipam, script))
    chmodSync(join(tree, program), EXECUTABLE)
  }
  copy(process.execPath, join(tree, 'libexec', 'node'), EXECUTABLE)

  const modules = runtimeModules()
  for (const { directory, files } of modules)
    for (const path of files.map(file => join(directory, file)))
      copy(path, join(tree, relative(root, path)))
  const licences = thirdPartyLicences(modules.map(({ directory }) => directory))
  write(join(tree, 'THIRD-PARTY-LICENSES.txt'), licences)
}

function programFiles() {
  const inFolders = FOLDERS.flatMap(folder =>
    filesIn(join(root, folder)).map(path => join(folder, path)),
  )
  // A build without git has no commit.
  const single = ['LICENSE', 'CHANGELOG.md', 'cluster.example.yaml', 'dist/commit'].filter(path =>
    existsSync(join(root, path)),
  )
  return [...single, ...inFolders.filter(path => !LEFT_OUT.test(path))]
}
