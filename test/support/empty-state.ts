// Copies of an empty state, which is migrated once in each process: migrating takes longer than most tests.
import { existsSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { createStateFolder } from '../../src/store/directory-layout.js'
import { type Database, openSerializedDatabase } from '../../src/store/open.js'
import { emptyImage, IN_MEMORY } from '../../src/store/open-state.js'

const CACHE_BYTES = 1 << 20

/** In memory. */
export function openEmptyDatabase(): Database {
  return openSerializedDatabase(emptyImage(), CACHE_BYTES)
}

/** Puts a copy where the store would create its database, unless the directory has had a state. */
export function copyEmptyStateTo(directory: string): void {
  if (directory === IN_MEMORY || existsSync(join(directory, 'state'))) return
  writeFileSync(createStateFolder(directory), emptyImage())
}
