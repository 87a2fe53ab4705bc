// Verifies a backup: every byte of the file, and then the state inside it, as `ipam check` does.
import { rm } from 'node:fs/promises'
import { dirname, join, resolve } from 'node:path'
import type { BackupHeader } from '../backup/index.js'
import { COMMAND_VERSION } from '../ledger/index.js'
import { type CheckReport, checkStateFile, migrateStateFile } from '../store/index.js'
import { extractBackup } from './extract-backup.js'
import { createCheckFolder, writableDirectory } from './temporary-files.js'

export type BackupReport = { readonly header: BackupHeader; readonly state: CheckReport }

/**
 * Extracts the state to a temporary directory next to the file, or else in the data directory.
 * @throws BackupDamagedError, or an I/O error
 */
export async function checkBackup(file: string): Promise<BackupReport> {
  const folder = await createCheckFolder(await writableDirectory(dirname(resolve(file))))
  try {
    const path = join(folder, 'state.db')
    const header = await extractBackup(file, path)
    return { header, state: checkExtracted(path) }
  } finally {
    await rm(folder, { recursive: true, force: true })
  }
}

/**
 * Migrates a backup from an older release first, as the daemon would.
 * @throws a readable error for one from a newer release, whose rules this program cannot judge
 */
export function checkExtracted(path: string): CheckReport {
  migrateStateFile(path)
  const report = checkStateFile(path)
  const version = report.commandVersion ?? 1
  if (version <= COMMAND_VERSION) return report
  throw new Error(
    `The backup has command version ${version}, and this program knows versions up to ${COMMAND_VERSION}: use the version of ipam that wrote it, or a newer one.`,
  )
}
