// Disk space checks for copies of the state. They fail early where possible, because a full disk is fatal.

import { statSync } from 'node:fs'
import { statfs } from 'node:fs/promises'
import { dirname } from 'node:path'
import { poolTurns } from '../../lib/index.js'

/** SQLite's and the operating system's out-of-space errors. */
const NO_ROOM = /database or disk is full|ENOSPC|EDQUOT/

export class NoRoomError extends Error {
  override readonly name = 'NoRoomError'
}

/** Free space on the data directory's disk. */
export type DiskSpace = {
  /** Bytes available to non-root users on the path's file system. */
  readonly freeBytes: (path: string) => Promise<number>
  /** Headroom reserved for the Raft log. */
  readonly spareBytes: number
}

export const systemDiskSpace: DiskSpace = {
  async freeBytes(path) {
    const { bavail, bsize } = await poolTurns.diskSpace.run(() => statfs(path))
    return bavail * bsize
  },
  spareBytes: 64 << 20,
}

/** Checks for room to copy the database: at most its size plus that of its write-ahead log. @throws NoRoomError */
export async function assertRoomForCopy(
  databasePath: string,
  disk = systemDiskSpace,
  copies = 1,
): Promise<void> {
  const wal = statSync(`${databasePath}-wal`, { throwIfNoEntry: false })?.size ?? 0
  const bytes = copies * (statSync(databasePath).size + wal)
  await assertDiskSpace(disk, { what: 'a copy of the state', path: dirname(databasePath), bytes })
}

/** @param bytes how much remains to be written under the path @throws NoRoomError */
export async function assertDiskSpace(
  { freeBytes, spareBytes }: DiskSpace,
  { what, path, bytes }: { readonly what: string; readonly path: string; readonly bytes: number },
): Promise<void> {
  const needed = bytes + spareBytes
  const free = await freeBytes(path)
  if (free >= needed) return
  throw new NoRoomError(
    `Not enough disk space for ${what}: ${needed} bytes are needed, including headroom for the log, and ${free} are free.`,
  )
}

/** Converts an out-of-space error to a NoRoomError. Other errors are returned unchanged. */
export function asNoRoomError(error: unknown, what = 'the copy of the state'): unknown {
  if (!(error instanceof Error) || !NO_ROOM.test(error.message)) return error
  const message = `The disk was full before ${what} was complete (${error.message}).`
  return new NoRoomError(message, { cause: error })
}
