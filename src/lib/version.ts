// The program's version from package.json and its build commit, found by searching upwards from this file.
import { existsSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'

/** The directory that contains package.json. */
export const programRoot: string | null = findPackageRoot(dirname(fileURLToPath(import.meta.url)))

export const softwareVersion: string =
  programRoot === null
    ? 'unknown'
    : (JSON.parse(readFileSync(join(programRoot, 'package.json'), 'utf8')) as { version: string })
        .version

/** Ends in `-dirty` if there were uncommitted changes. null if built without git. */
export const programCommit: string | null = programRoot === null ? null : readCommit(programRoot)

function findPackageRoot(directory: string): string | null {
  if (existsSync(join(directory, 'package.json'))) return directory
  const parent = dirname(directory)
  return parent === directory ? null : findPackageRoot(parent)
}

/** The build writes this file, so packaged installs have it too. */
function readCommit(directory: string): string | null {
  const path = join(directory, 'dist', 'commit')
  return existsSync(path) ? readFileSync(path, 'utf8').trim() : null
}
