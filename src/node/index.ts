// This module's interface to the CLI.
export { COMMAND_VERSION } from '../ledger/index.js'
export type { RecoveredNode } from '../split-brain/index.js'
export { loadDriver } from '../store/index.js'

export { RESET_FILE } from './admin-reset.js'
export { isUpgradePending, lastRanWithHold } from './cluster/upgrade-hold.js'
export { daemonOutput } from './daemon-output.js'
export { firstAdminPasswordReader } from './identity.js'
export { isolateLookups } from './name-lookup/isolate-lookups.js'
export type { BackupReport } from './offline/check-backup.js'
export { checkBackup } from './offline/check-backup.js'
export type { DirectoryReport } from './offline/check-directory.js'
export { checkDirectory } from './offline/check-directory.js'
export { foundCluster } from './offline/create-cluster.js'
export type { DirectoryContents } from './offline/directory-contents.js'
export {
  isDirectoryInUse,
  moveContentsAside,
  readDirectoryContents,
} from './offline/directory-contents.js'
export type { Downgrade } from './offline/downgrade-directory.js'
export { DowngradeRefusal, downgradeDirectory } from './offline/downgrade-directory.js'
export type { RecoveryResult } from './offline/recover-directory.js'
export { recoverDirectory } from './offline/recover-directory.js'
export type { RecoveryPlan } from './offline/recovery-plan.js'
export { findAnsweringMembers, planRecovery } from './offline/recovery-plan.js'
export type { RestoreResult } from './offline/restore-directory.js'
export { restoreDirectory, restoreOverData } from './offline/restore-directory.js'
export type {
  OldSecret,
  RestoreSecrets,
  SealedCounts,
  SealedReport,
} from './offline/restore-sealed.js'
export { liftStop } from './offline/resume-directory.js'
export { listSetAsideFolders, putDataBack, setDataAside } from './offline/set-aside.js'
export type { RestoreVerdict } from './offline/try-restore.js'
export { assertRoomForTrial, tryRestore } from './offline/try-restore.js'
export { type VacuumedFile, vacuumDirectory } from './offline/vacuum-directory.js'
export type { IpamNode } from './open-node.js'
export { openNode } from './open-node.js'
export { readOrCreateOwnSecret } from './secrets/own-secret.js'
export { createCheckFolder, keepSqliteFilesIn, writableDirectory } from './temporary-files.js'
