// Snapshot folders in the data directory: `snapshots` for outgoing ones, `receiving` for the incoming one. Both are
// cleared on restart: the sender takes a new snapshot, and a partial transfer starts over.
import { readdirSync, rmSync } from 'node:fs'
import { mkdir, rm } from 'node:fs/promises'
import { basename, dirname, join } from 'node:path'
import type { SnapshotMark } from '../../raft/index.js'

const OUTGOING_FOLDER = 'snapshots'
const RECEIVING_FOLDER = 'receiving'

/** Where this node keeps the snapshots that it takes to send to others. */
export function outgoingFolder(directory: string): string {
  return join(directory, OUTGOING_FOLDER)
}

export function receivingFolder(directory: string): string {
  return join(directory, RECEIVING_FOLDER)
}

export async function makeFolder(path: string): Promise<void> {
  await mkdir(path, { recursive: true, mode: 0o700 })
}

/** Each state database has its own folder, named after the log index and term that it started from. */
export function stateFolderName({ index, term }: Pick<SnapshotMark, 'index' | 'term'>): string {
  return `${index}-${term}`
}

/** Deletes all snapshots, and every state database but the current one. Call at startup, while none is in use. */
export function removeLeftovers(directory: string, databasePath: string): void {
  rmSync(outgoingFolder(directory), { recursive: true, force: true })
  rmSync(receivingFolder(directory), { recursive: true, force: true })
  const current = dirname(databasePath)
  const states = dirname(current)
  for (const name of readdirSync(states)) {
    if (name !== basename(current)) rmSync(join(states, name), { recursive: true, force: true })
  }
}

/** Deletes the folder of a replaced state database, once the file CURRENT names the new one. */
export async function removeReplacedState(databasePath: string): Promise<void> {
  await rm(dirname(databasePath), { recursive: true, force: true })
}
