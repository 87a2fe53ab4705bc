// Database files in the conditions that the vacuum meets.
import { currentDatabasePath } from '../../src/store/directory-layout.js'
import { withDatabase } from '../../src/store/open.js'

export function stateFileOf(directory: string): string {
  return currentDatabasePath(directory) as string
}

/** Makes the file like one that release 1.4.0 created. */
export function disableIncrementalVacuum(path: string): void {
  withDatabase(path, 'write', db => db.exec('PRAGMA auto_vacuum = NONE; VACUUM'))
}

/** Adds free pages, followed by a table `ballast` whose pages a vacuum has to move. Both sizes are in MB. */
export function addPages(
  path: string,
  sizes: { readonly free: number; readonly used: number },
): void {
  withDatabase(path, 'write', db =>
    db.exec(`
      CREATE TABLE dropped AS SELECT zeroblob(${sizes.free * 1e6}) AS bytes;
      CREATE TABLE ballast AS SELECT zeroblob(${sizes.used * 1e6}) AS bytes;
      DROP TABLE dropped`),
  )
}
