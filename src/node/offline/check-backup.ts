// Verifies a backup: every byte of the file, and then the state inside it, as `ipam check` does.
import { rm } from 'node:fs/promises'
import { dirname, join, resolve } from 'node:path'
import type { BackupHeader } from '../../backup/index.js'
import { COMMAND_VERSION } from '../../ledger/index.js'
import {
  type CheckOptions,
  type CheckReport,
  checkStateFile,
  migrateStateFile,
  originFindings,
} from '../../store/index.js'
import { createCheckFolder, keepSqliteFilesIn, writableDirectory } from '../temporary-files.js'
import { asStateError } from './backup-errors.js'
import { extractBackup } from './extract-backup.js'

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
    return { header, state: await checkExtracted(path) }
  } finally {
    await rm(folder, { recursive: true, force: true })
  }
}

/**
 * Migrates a backup from an older release first, as the daemon would.
 * @throws a readable error if the state cannot be read, or is from a newer release, whose rules this program cannot judge
 */
export async function checkExtracted(
  path: string,
  options: CheckOptions = {},
): Promise<CheckReport> {
  // A migration may sort a large table, and the system's temporary directory may be small or read-only.
  keepSqliteFilesIn(dirname(path))
  const report = await migrateAndCheck(path, options).catch((error: Error) => {
    throw asStateError(error)
  })
  const version = report.commandVersion
  if (typeof version !== 'number' || version <= COMMAND_VERSION) return report
  throw new Error(
    `The backup has command version ${version}, and this program knows versions up to ${COMMAND_VERSION}: use the version of ipam that wrote it, or a newer one.`,
  )
}

async function migrateAndCheck(path: string, options: CheckOptions): Promise<CheckReport> {
  migrateStateFile(path)
  const report = checkStateFile(path, options)
  if (!report.ok) return report
  const findings = originFindings(path)
  return { ...report, ok: findings.length === 0, findings }
}
