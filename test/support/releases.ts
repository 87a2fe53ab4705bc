// The releases that releases.json lists, oldest first.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { COMMAND_VERSION } from '../../src/ledger/declarations/command-versions.js'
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

/** False from a release until the next command version begins. An upgrade hold then has nothing to hold back. */
export const HAS_UNRELEASED_VERSION: boolean = COMMAND_VERSION > LAST_RELEASE.commandVersion
