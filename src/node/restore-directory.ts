// Restores a backup into the data directory of a new cluster's first member.
import { randomUUID } from 'node:crypto'
import { existsSync } from 'node:fs'
import { mkdir, readdir, rm } from 'node:fs/promises'
import { join, resolve } from 'node:path'
import type { BackupHeader } from '../backup/index.js'
import {
  createLogForNewCluster,
  type DirectoryIdentity,
  DirectoryLock,
  freshIdentity,
  OWN_SECRET_FILE,
  type SnapshotMark,
} from '../raft/index.js'
import {
  type CheckReport,
  installAsCurrentState,
  readOfflineState,
  resetStateForNewCluster,
} from '../store/index.js'
import { checkExtracted } from './check-backup.js'
import { extractBackup } from './extract-backup.js'

export type RestoreOptions = {
  readonly file: string
  readonly directory: string
  readonly nodeId: number
}

export type RestoreResult = {
  readonly header: BackupHeader
  readonly report: CheckReport
  readonly clusterUuid: string
  /** The log index at which the new cluster starts. */
  readonly index: number
  /** Whether the directory already held a standalone node's secret file. */
  readonly hasSecret: boolean
  readonly unsureScopeCount: number
}

type RestoredState = Pick<RestoreResult, 'header' | 'report' | 'clusterUuid'> & {
  readonly identity: Omit<DirectoryIdentity, 'term' | 'vote'>
  readonly logPosition: SnapshotMark
}

/** A directory with only these entries still counts as empty. */
const IGNORED_NAMES = new Set(['lost+found', OWN_SECRET_FILE])

/**
 * Writes the identity file last, so that no daemon can start on a partial restore.
 * @throws a readable error, after deleting everything it wrote
 */
export async function restoreDirectory(options: RestoreOptions): Promise<RestoreResult> {
  const { file, nodeId } = options
  const directory = resolve(options.directory)
  await requireEmptyDirectory(directory)
  const lock = await DirectoryLock.take(directory)
  try {
    const path = join(directory, 'restoring.db')
    const { header, report, clusterUuid, identity, logPosition } = await restoreState(file, {
      path,
      nodeId,
    })
    // Make the state current, and start an empty Raft log at its index.
    await installAsCurrentState(directory, path, logPosition)
    await createLogForNewCluster(directory, identity, logPosition)
    const unsureScopeCount = readOfflineState(directory)?.cluster?.lostLeases?.scopes?.length ?? 0
    await lock.release()
    const hasSecret = existsSync(join(directory, OWN_SECRET_FILE))
    return { header, report, clusterUuid, index: logPosition.index, hasSecret, unsureScopeCount }
  } catch (error) {
    await lock.release()
    await clear(directory)
    throw error
  }
}

/**
 * All of a restore that depends on the backup: extracts the state to `path`, checks it, and rewrites it as that of a
 * new single-member cluster.
 * @throws a readable error
 */
export async function restoreState(
  file: string,
  { path, nodeId }: { readonly path: string; readonly nodeId: number },
): Promise<RestoredState> {
  const header = await extractBackup(file, path)
  const report = checkExtracted(path)
  if (!report.ok) throw new Error(damagedMessage(report))
  const clusterUuid = randomUUID()
  const identity = freshIdentity(nodeId, clusterUuid)
  const { dataUuid } = identity
  const logPosition = resetStateForNewCluster(path, {
    action: 'cluster.restored',
    clusterUuid,
    member: { nodeId, raftAddress: '', apiAddress: '', dataUuid },
    // No old node can talk to this cluster, so all ids are free again.
    removed: [],
    // Nothing expires and no mail or webhook is sent until the operator runs `ipam effects on`.
    effectsOff: true,
    // The new cluster's term must be higher than the backup's.
    termAbove: header.term,
  })
  return { header, report, clusterUuid, identity, logPosition }
}

async function requireEmptyDirectory(directory: string): Promise<void> {
  await mkdir(directory, { recursive: true, mode: 0o700 })
  const existingNames = (await readdir(directory)).filter(name => !IGNORED_NAMES.has(name))
  if (existingNames.length === 0) return
  throw new Error(
    `${directory} is not empty (${existingNames.slice(0, 5).join(', ')}): a backup is restored into an empty directory. Name another, or move away what is there.`,
  )
}

/** Everything here came from this command, as the directory was empty. */
async function clear(directory: string): Promise<void> {
  const names = (await readdir(directory)).filter(name => !IGNORED_NAMES.has(name))
  for (const name of names) await rm(join(directory, name), { recursive: true, force: true })
}

function damagedMessage({ findings }: CheckReport): string {
  const firstFindings = findings.slice(0, 3).map(({ area, message }) => `${area}: ${message}`)
  return `The state in the backup is damaged, and nothing was restored: ${firstFindings.join(' ')}`
}
