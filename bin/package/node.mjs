// The Node that goes into the packages is the one that is running. Not every build of it works on another machine.
import { existsSync, statSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'

const ADVICE = 'Run this with a Node from https://nodejs.org, nvm or NodeSource.'
/** The C and C++ runtimes of Linux, which is all that the official builds need. */
const RUNTIME_LIBRARY =
  /^(linux-(vdso|gate)|ld-|ld64|lib(c|m|dl|rt|pthread|gcc_s|stdc\+\+|atomic|nss_\w+)[.-])/
const MACOS_LIBRARY = /^\/(usr\/lib\/.*\.dylib$|System\/)/
/** Relative to the directory above `bin/node`: the official archives, then NodeSource's packages. */
const LICENCE_PLACES = ['LICENSE', 'share/doc/nodejs/LICENSE', 'share/doc/nodejs/copyright']

/** @throws if this Node cannot be packed */
export function checkNode() {
  if (process.platform === 'win32') throw new Error('there are no packages for Windows.')
  const foreign = process.report
    .getReport()
    .sharedObjects.filter(path => path !== process.execPath && !MACOS_LIBRARY.test(path))
    .map(path => basename(path))
    .filter(name => !RUNTIME_LIBRARY.test(name))
  if (foreign.length > 0) {
    throw new Error(
      `${process.execPath} cannot be packed: it needs libraries that other machines lack (${foreign.join(', ')}). ${ADVICE}`,
    )
  }
  nodeLicenceFile()
}

/**
 * The packages redistribute Node, so they must include its licence.
 * @throws if there is none
 */
export function nodeLicenceFile() {
  const named = process.env.IPAM_NODE_LICENSE
  if (named) {
    if (existsSync(named) && statSync(named).isFile()) return named
    throw new Error(`IPAM_NODE_LICENSE names ${named}, which is not a file.`)
  }
  const prefix = dirname(dirname(process.execPath))
  const file = LICENCE_PLACES.map(place => join(prefix, place)).find(existsSync)
  if (file !== undefined) return file
  throw new Error(
    `${process.execPath} cannot be packed: its licence is not in ${join(prefix, 'LICENSE')}. Set IPAM_NODE_LICENSE to the path of the LICENSE file of Node ${process.version}.`,
  )
}
