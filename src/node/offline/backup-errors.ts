// Distinguishes the errors that a backup causes from those of this machine or this program.
import { NoRoomError } from '../../store/index.js'

/** Errors of a program that is older than the backup or lacks SQLite, and of an unsuitable file system. */
const ENVIRONMENT_UNFIT = /this program knows|SQLite is not compiled|has no shared memory/
const MACHINE_CODES = /^SQLITE_(?:FULL|IOERR|CANTOPEN|NOMEM|BUSY|READONLY)/

export function saysNothingOfBackup(error: NodeJS.ErrnoException): boolean {
  if (error instanceof NoRoomError || error.syscall !== undefined) return true
  if (MACHINE_CODES.test(error.code ?? '') || ENVIRONMENT_UNFIT.test(error.message)) return true
  return error.cause instanceof Error && saysNothingOfBackup(error.cause)
}

/** The error of SQLite or of a row's decoder does not say by itself that it is about the backup. */
export function asStateError(error: Error): Error {
  if (saysNothingOfBackup(error)) return error
  return new Error(`The state in the backup cannot be read: ${error.message}`, { cause: error })
}
