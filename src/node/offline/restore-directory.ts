// Restores a backup into the data directory of a new cluster's first member.
import { randomUUID } from 'node:crypto'
import { cp, mkdir, readdir, realpath, rm, unlink, writeFile } from 'node:fs/promises'
import { join, relative, resolve, sep } from 'node:path'
import type { BackupHeader } from '../../backup/index.js'
import { pathExists } from '../../lib/index.js'
import {
  createLogForNewCluster,
  type DirectoryIdentity,
  DirectoryLock,
  freshIdentity,
  identityFile,
  OUTGOING_FOLDER,
  OWN_SECRET_FILE,
  RESTORING_FILE,
  readIdentity,
  type SnapshotMark,
  syncDirectory,
} from '../../raft/index.js'
import { changeIdentity, oldClusterOf } from '../../split-brain/index.js'
import {
  type CheckReport,
  installAsCurrentState,
  type LongRule,
  readLongRules,
  readOfflineState,
  readStateFile,
  resetStateForNewCluster,
  syncPath,
} from '../../store/index.js'
import { checkExtracted } from './check-backup.js'
import { extractBackup } from './extract-backup.js'
import { inheritOwner } from './file-owner.js'
import { type RestoreSecrets, type SealedReport, settleSealedValues } from './restore-sealed.js'
import { finishInterruptedMove, replaceData, whileReplacing } from './set-aside.js'

export type RestoreOptions = {
  readonly file: string
  readonly directory: string
  readonly nodeId: number
  /** By default, there is only the directory's own secret. */
  readonly secrets?: RestoreSecrets
  /** Whether automatic choice may begin at once. */
  readonly isConfirmed?: boolean | undefined
}

export type RestoreResult = {
  readonly header: BackupHeader
  readonly report: CheckReport
  readonly clusterUuid: string
  /** The log index at which the new cluster starts. */
  readonly index: number
  readonly sealed: SealedReport
  readonly isUnconfirmed: boolean
  readonly unsureScopeCount: number
  readonly longRules: readonly LongRule[]
  /** Only from `restoreOverData`: the folder with the old data, or null if there was none. */
  readonly setAside?: string | null
}

type RestoredState = Pick<RestoreResult, 'header' | 'report' | 'clusterUuid'> & {
  readonly identity: Omit<DirectoryIdentity, 'term' | 'vote'>
  readonly logPosition: SnapshotMark
}

/** A directory with only these and hidden entries still counts as empty. */
const IGNORED_NAMES = new Set(['lost+found', 'lock', OWN_SECRET_FILE])
/** What a restore writes. It deletes nothing else, such as a backup that somebody has put here since. */
const OWN_NAME =
  /^(restoring(\.db(-\w+)?)?|(identity\.json|CURRENT)(\.new)?|secret\.new|state|raft)$/
/** `restoreOverData` prepares the new data here. After a crash, nodes ignore it and the next run deletes it. */
const STAGING_FOLDER = '.ipam-restore'
const NO_SECRETS: RestoreSecrets = { readConfigured: () => [], old: [] }

/**
 * Writes the identity file last, so that no daemon can start on a partial restore.
 * @throws a readable error, after deleting everything it wrote; what it cannot delete, the next restore does
 */
export async function restoreDirectory(options: RestoreOptions): Promise<RestoreResult> {
  const directory = resolve(options.directory)
  await mkdir(directory, { recursive: true, mode: 0o700 })
  await requireEmptyDirectory(directory)
  const lock = await DirectoryLock.take(directory)
  let isCleared = false
  try {
    // Again, as only the lock keeps a node from starting here.
    await requireEmptyDirectory(directory)
    const hadSecret = pathExists(join(directory, OWN_SECRET_FILE))
    return await restoreInto(directory, options).catch(async (error: unknown) => {
      isCleared = await undoRestore(directory, hadSecret)
      throw error
    })
  } finally {
    await lock.release()
    if (isCleared) await rm(join(directory, 'lock'), { recursive: true }).catch(() => {})
  }
}

/**
 * Restores into a hidden folder first, so that the directory's data is set aside only for a backup that works.
 * @throws a readable error
 */
export async function restoreOverData(options: RestoreOptions): Promise<RestoreResult> {
  const directory = resolve(options.directory)
  await mkdir(directory, { recursive: true, mode: 0o700 })
  const incoming = join(directory, STAGING_FOLDER)
  const replacement = { incoming, staying: await entryContaining(directory, options.file) }
  return whileReplacing(directory, replacement, async () => {
    await finishInterruptedMove(directory)
    await rm(incoming, { recursive: true, force: true })
    try {
      await mkdir(incoming, { mode: 0o700 })
      await inheritOwner(incoming)
      await copyOwnSecret(directory, incoming)
      const restored = await restoreInto(incoming, options)
      return { ...restored, setAside: await replaceData(directory, replacement) }
    } finally {
      await rm(incoming, { recursive: true, force: true })
    }
  })
}

/** A backup in the data directory stays there, so that an interrupted command can be repeated. */
async function entryContaining(directory: string, file: string): Promise<string | undefined> {
  // A pipe has no real path.
  const path = await realpath(file).catch(() => file)
  const [name = '..'] = relative(await realpath(directory), path).split(sep)
  return name === '..' || OWN_NAME.test(name) ? undefined : name
}

/** Both the old and the restored data need a single node's secret. An interrupted run may have moved it already. */
async function copyOwnSecret(directory: string, target: string): Promise<void> {
  const source = [directory, join(directory, OUTGOING_FOLDER)]
    .map(folder => join(folder, OWN_SECRET_FILE))
    .find(path => pathExists(path))
  if (source === undefined) return
  await cp(source, join(target, OWN_SECRET_FILE))
  syncPath(join(target, OWN_SECRET_FILE))
}

/** @returns whether all that the restore wrote is gone */
async function undoRestore(directory: string, hadSecret: boolean): Promise<boolean> {
  try {
    await clear(directory)
    // Last, so that no state outlives the secret that it was sealed with.
    if (!hadSecret) await rm(join(directory, OWN_SECRET_FILE), { force: true })
    return true
  } catch {
    return false
  }
}

async function restoreInto(
  directory: string,
  { file, nodeId, secrets = NO_SECRETS, isConfirmed }: RestoreOptions,
): Promise<RestoreResult> {
  await clear(directory)
  const marker = join(directory, RESTORING_FILE)
  await writeFile(marker, '')
  await syncDirectory(directory)
  const path = join(directory, 'restoring.db')
  const { header, report, clusterUuid, identity, logPosition } = await restoreState(file, {
    path,
    nodeId,
    isConfirmed,
  })
  const sealed = await settleSealedValues({ databasePath: path, directory }, secrets)
  // Make the state current, and start an empty Raft log at its index.
  await installAsCurrentState(directory, path, logPosition)
  const state = readOfflineState(directory)
  const unsureScopeCount = state?.cluster?.lostLeases?.scopes?.length ?? 0
  const longRules = state === null ? [] : readLongRules(state.databasePath)
  await createLogForNewCluster(directory, identity, logPosition)
  // The marker must still exist if this fails, so that the command can be repeated.
  for (const name of [...(await listContents(directory)), 'lock', OWN_SECRET_FILE])
    await inheritOwner(join(directory, name))
  await unlink(marker)
  return {
    header,
    report,
    clusterUuid,
    index: logPosition.index,
    sealed,
    isUnconfirmed: state?.cluster?.isUnconfirmed === true,
    unsureScopeCount,
    longRules,
  }
}

/**
 * All of a restore that depends on the backup: extracts the state to `path`, checks it, and rewrites it as that of a
 * new single-member cluster.
 * @throws a readable error
 */
export async function restoreState(
  file: string,
  {
    path,
    nodeId,
    isConfirmed,
  }: Pick<RestoreOptions, 'nodeId' | 'isConfirmed'> & { readonly path: string },
): Promise<RestoredState> {
  const header = await extractBackup(file, path)
  const report = await checkExtracted(path, { skipHash: true })
  if (!report.ok) throw new Error(damagedMessage(report))
  if (report.clusterUuid === null)
    throw new Error(
      'The state in the backup never belonged to a cluster, and nothing was restored.',
    )
  const clusterUuid = randomUUID()
  const oldCluster = oldClusterOf(readStateFile(path), 'restored')
  const identity = changeIdentity(freshIdentity(nodeId, clusterUuid), {
    type: 'restored',
    oldCluster,
  })
  const { dataUuid } = identity
  const logPosition = resetStateForNewCluster(path, {
    action: 'cluster.restored',
    clusterUuid,
    member: { nodeId, raftAddress: '', apiAddress: '', dataUuid },
    // No old node can talk to this cluster, so all ids are free again.
    removed: [],
    // Nothing expires and no mail or webhook is sent until the operator runs `ipam effects on`.
    effectsOff: true,
    isConfirmed,
    // The new cluster's term must be higher than the backup's.
    termAbove: header.term,
  })
  return { header, report, clusterUuid, identity, logPosition }
}

/** What an unfinished restore has left does not count. */
async function requireEmptyDirectory(directory: string): Promise<void> {
  const names = await listContents(directory)
  if (names.length === 0 || (await isUnfinishedRestore(directory, names))) return
  throw new Error(
    `${directory} is not empty (${names.slice(0, 5).join(', ')}): a backup is restored into an empty directory. Name another, or add --set-aside to move a stopped node's data into a folder inside it.`,
  )
}

/** A node may have started on a restore that lacked only its last step. */
async function isUnfinishedRestore(directory: string, names: readonly string[]): Promise<boolean> {
  if (!names.includes(RESTORING_FILE) || !names.every(name => OWN_NAME.test(name))) return false
  return !names.includes(identityFile) || (await readIdentity(directory))?.startCount === 0
}

/** No node starts once the identity is gone, and the marker says why. */
async function clear(directory: string): Promise<void> {
  const rank = (name: string) => (name === identityFile ? 0 : name === RESTORING_FILE ? 2 : 1)
  const names = (await listContents(directory)).filter(name => OWN_NAME.test(name))
  for (const name of names.sort((left, right) => rank(left) - rank(right)))
    await rm(join(directory, name), { recursive: true })
}

async function listContents(directory: string): Promise<string[]> {
  return (await readdir(directory)).filter(
    name => !IGNORED_NAMES.has(name) && !name.startsWith('.'),
  )
}

function damagedMessage({ findings }: CheckReport): string {
  const firstFindings = findings.slice(0, 3).map(({ area, message }) => `${area}: ${message}`)
  return `The state in the backup is damaged, and nothing was restored: ${firstFindings.join(' ')}`
}
