// The releases that releases.json lists, oldest first.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { projectRoot } from './processes.js'

export type Release = {
  /** As in its package.json. Two early releases kept the version of the one before. */
  readonly version: string
  readonly commit: string
  readonly schema: number
  readonly commandVersion: number
  readonly backupFormat: number
}

export const RELEASES: readonly Release[] = JSON.parse(
  readFileSync(join(projectRoot(), 'releases.json'), 'utf8'),
)
export const LAST_RELEASE = RELEASES.at(-1) as Release
