// One text with the licences of everything in a package that others wrote.
import { readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { root } from '../prepare/steps.mjs'
import { filesIn, readManifest } from './files.mjs'
import { findPackage } from './modules.mjs'
import { nodeLicenceFile } from './node.mjs'

const NOTICE_FILE = /^(licen[cs]e|copying|notice)(-\w+)?(\.(md|txt))?$|-bundle\.js\.LICENSE\.txt$/i

/** @param moduleDirectories those of the packed node_modules */
export function thirdPartyLicences(moduleDirectories) {
  return [
    `Node.js ${process.version}\n\n${readText(nodeLicenceFile())}`,
    readText(join(root, 'dist', 'program', 'LICENSES.txt')),
    ...[...moduleDirectories, ...consoleDirectories()].map(noticesOf),
  ].join(`\n${'-'.repeat(80)}\n\n`)
}

/** The packages that are bundled into the console, with its fonts. */
function consoleDirectories() {
  const source = join(root, 'src', 'web')
  const directories = new Set([source])
  // The loop also visits the directories that it adds.
  for (const directory of directories) {
    const { dependencies = {} } = readManifest(directory)
    for (const name of Object.keys(dependencies)) directories.add(findPackage(name, directory))
  }
  directories.delete(source)
  return [...directories]
}

/** Also searches subdirectories: an addon contains other projects, such as LevelDB. */
function noticesOf(directory) {
  const { name, version, license } = readManifest(directory)
  const texts = filesIn(directory)
    .filter(path => NOTICE_FILE.test(basename(path)))
    .map(path => readText(join(directory, path)))
  return [`${name} ${version}: ${license ?? 'see below'}\n`, ...texts].join('\n')
}

function readText(file) {
  return `${readFileSync(file, 'utf8').trim()}\n`
}
