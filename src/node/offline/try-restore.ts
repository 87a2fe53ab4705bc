// Finds out whether a backup would restore, by restoring its state into a temporary directory.
import { rm, stat } from 'node:fs/promises'
import { dirname, join, resolve } from 'node:path'
import { assertDiskSpace, systemDiskSpace } from '../../store/index.js'
import { createCheckFolder } from '../temporary-files.js'
import { saysNothingOfBackup } from './backup-errors.js'
import { restoreState } from './restore-directory.js'

export type RestoreVerdict =
  | {
      readonly restorable: true
      readonly notes: readonly string[]
      readonly backupsKeptDays: number | null
    }
  /** null: this program or this machine cannot tell. */
  | { readonly restorable: false | null; readonly reason: string }

/** Needs as much space beside the file as the file takes. Never throws. */
export async function tryRestore(file: string, disk = systemDiskSpace): Promise<RestoreVerdict> {
  try {
    const parent = dirname(resolve(file))
    await assertRoomForTrial(parent, (await stat(file)).size, disk)
    const folder = await createCheckFolder(parent)
    try {
      const { report } = await restoreState(file, { path: join(folder, 'state.db'), nodeId: 1 })
      return { restorable: true, notes: report.notes, backupsKeptDays: report.backupsKeptDays }
    } finally {
      await rm(folder, { recursive: true, force: true })
    }
  } catch (error) {
    const restorable = saysNothingOfBackup(error as Error) ? null : false
    return { restorable, reason: (error as Error).message }
  }
}

/** Checked beforehand, because a node may run on the same disk, and would stop if it filled. @throws NoRoomError */
export function assertRoomForTrial(
  path: string,
  bytes: number,
  disk = systemDiskSpace,
): Promise<void> {
  return assertDiskSpace(disk, { what: `a trial restore in ${path}`, path, bytes })
}
