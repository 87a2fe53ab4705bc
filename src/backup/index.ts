// The backup file: writes, reads and verifies it.
export { BackupDamagedError } from './backup-damaged-error.js'
export type { BackupHeader, BackupMetadata } from './format.js'
export { BackupReader } from './read-backup.js'
export type { BackupBody } from './write-backup.js'
export { backupFileSize, writeBackup } from './write-backup.js'
