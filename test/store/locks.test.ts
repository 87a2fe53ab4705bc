// SQLite's lock on the state file stops other programs from deleting the write-ahead log when they close the database.
// POSIX drops all of a process's locks on a file when it closes any descriptor of that file
// (sqlite.org/howtocorrupt.html, 2.2), so our code must never open the file outside SQLite.
import { existsSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import type { Test } from 'tap'
import { currentDatabasePath } from '../../src/store/directory-layout.js'
import { openDatabase } from '../../src/store/open.js'
import { t } from '../support/tap.js'
import { createNetwork, EntryMaker, genesis, openStore, temporaryDirectory } from './support.js'

const LOCKS = '/proc/locks'

/** Whether /proc/locks lists a lock on the file's inode. */
function isLocked(path: string): boolean {
  return readFileSync(LOCKS, 'utf8').includes(`:${statSync(path).ino} `)
}

/** Whether locks are visible here. Some file systems list them under different inode numbers. */
function showsLocks(directory: string): boolean {
  if (!existsSync(LOCKS)) return false
  const path = join(directory, 'control.db')
  const db = openDatabase(path, { mode: 'create', cacheBytes: 1 << 20 })
  db.exec('CREATE TABLE control (id INTEGER)')
  const isShown = isLocked(path)
  db.close()
  return isShown
}

function assertLocked(t: Test, directory: string, what: string): void {
  t.ok(isLocked(currentDatabasePath(directory) ?? ''), what)
}

const skip = showsLocks(temporaryDirectory(t)) ? false : 'this system does not list its locks'

t.test('the state file stays locked while it is open', { skip }, async t => {
  const directory = temporaryDirectory(t)
  const entries = new EntryMaker()
  const store = await openStore(t, directory)
  assertLocked(t, directory, 'a new file')
  store.apply([entries.command(genesis), entries.command(createNetwork('10.0.0.0/8'))])
  await store.checkpoint()
  // Takes a snapshot that covers both entries.
  const source = await store.take(2)
  assertLocked(t, directory, 'after a checkpoint and a snapshot')

  const followerDirectory = temporaryDirectory(t)
  const follower = await openStore(t, followerDirectory)
  const sink = await follower.receive(source.header)
  await sink.write(await source.read(0, source.header.bytes))
  await sink.finish()
  source.release()
  await follower.install(source.header.mark)
  assertLocked(t, followerDirectory, 'after installing a snapshot')

  await store.close()
  await openStore(t, directory)
  assertLocked(t, directory, 'after reopening')
})
