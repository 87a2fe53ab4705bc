// Recovers from permanent loss of quorum by turning one stopped node's data into a new single-node cluster.
import { randomUUID } from 'node:crypto'
import { constants } from 'node:fs'
import { copyFile } from 'node:fs/promises'
import { join, resolve } from 'node:path'
import { setImmediate } from 'node:timers/promises'
import { createLogger } from '../../observe/index.js'
import {
  createLogForNewCluster,
  type DirectoryIdentity,
  DirectoryLock,
  type Entry,
  LevelLogStore,
  logCompactedTo,
  type Membership,
  readIdentity,
  replaceIdentity,
  singleNodeBootstrap,
  verifyLogAtStartup,
} from '../../raft/index.js'
import { changeIdentity, oldClusterOf } from '../../split-brain/index.js'
import {
  installAsCurrentState,
  type LongRule,
  type OfflineState,
  REVISIONS_SKIPPED,
  readLongRules,
  readMisplacedNotes,
  readOfflineState,
  removeDatabase,
  resetStateForNewCluster,
  Store,
} from '../../store/index.js'

type RecoveryOptions = {
  readonly isForced?: boolean
  /** Whether automatic choice may begin at once. */
  readonly isConfirmed?: boolean | undefined
}

export type RecoveryResult = {
  readonly nodeId: number
  readonly clusterUuid: string
  /** The log index at which the new cluster starts. */
  readonly index: number
  /** Sentences that name the allocations whose VRF is not their network's. */
  readonly notes: readonly string[]
  readonly isUnconfirmed: boolean
  readonly unsureScopeCount: number
  readonly longRules: readonly LongRule[]
}

type LogEnd = {
  /** The last entry of the log, which the new state must hold. */
  readonly appliedIndex: number
  /** The highest term the node has seen. */
  readonly highestTerm: number
}

const CACHE_BYTES = 16 << 20
/** Entries per transaction. */
const BATCH_ENTRIES = 256

/**
 * Applies the whole log, including entries that may never have been committed. The identity file is first marked as
 * `recovering`, so that no daemon starts on a half-recovered directory. The old state and log are given up only after
 * the new state was read back, so a recovery that failed or was interrupted can be rerun.
 * @throws a readable error
 */
export async function recoverDirectory(
  path: string,
  { isForced = false, isConfirmed }: RecoveryOptions = {},
): Promise<RecoveryResult> {
  const directory = resolve(path)
  const lock = await DirectoryLock.take(directory)
  try {
    const { identity, offlineState } = await loadRecoverableNode(directory)
    const { nodeId, dataUuid } = identity
    const interruptedUuid = identity.recovering?.clusterUuid ?? null
    const clusterUuid = interruptedUuid ?? randomUUID()
    let marked: DirectoryIdentity = { ...identity, recovering: { clusterUuid } }
    // This also syncs the directory, which an earlier run may have failed to do after it switched states.
    await replaceIdentity(directory, marked)
    if (offlineState.cluster?.clusterUuid !== clusterUuid) {
      const logEnd = await applyWholeLog(directory, identity, offlineState)
      // Noted before the switch, as a run that is interrupted after it no longer finds the old members.
      marked = { ...marked, oldCluster: oldClusterOf(await requireState(directory), 'recovered') }
      await replaceIdentity(directory, marked)
      await rewriteAsNewCluster(directory, { ...identity, clusterUuid }, logEnd, isConfirmed)
    }
    const { applied, cluster, databasePath } = await requireState(directory)
    const notes = readMisplacedNotes(databasePath)
    const longRules = readLongRules(databasePath)
    const { recovering: _, diverged: __, ...kept } = marked
    const finalIdentity = {
      ...changeIdentity(kept, { type: 'recovered', isForced }),
      clusterUuid,
      bootstrap: singleNodeBootstrap(nodeId, dataUuid),
    }
    // Starts a new, empty Raft log at the state's index, and writes the final identity file.
    await createLogForNewCluster(directory, { ...finalIdentity, installing: null }, applied)
    const unsureScopeCount = cluster?.lostLeases?.scopes?.length ?? 0
    const isUnconfirmed = cluster?.isUnconfirmed === true
    return {
      nodeId,
      clusterUuid,
      index: applied.index,
      notes,
      isUnconfirmed,
      unsureScopeCount,
      longRules,
    }
  } finally {
    await lock.release()
  }
}

/** Checks that a recovery makes sense here. @throws a readable error */
export async function loadRecoverableNode(
  directory: string,
): Promise<{ readonly identity: DirectoryIdentity; readonly offlineState: OfflineState }> {
  const identity = await readIdentity(directory)
  if (identity === null) throw new Error(`${directory} holds no node.`)
  const offlineState = await requireState(directory)
  const { cluster, membership } = offlineState
  const { nodeId, recovering } = identity
  if (cluster === null || membership === null)
    throw new Error(`Node ${nodeId} was never in a cluster: there is nothing to recover.`)
  if (recovering !== undefined) return { identity, offlineState }
  if (cluster.removed?.includes(nodeId))
    throw new Error(
      `Node ${nodeId} was removed from its cluster and may lack what came later: recover another node, or restore a backup.`,
    )
  const voters = new Set([...membership.voters, ...membership.votersOutgoing])
  if (voters.size === 1 && voters.has(nodeId))
    throw new Error(
      `Node ${nodeId} is the only voter of its cluster and needs no recovery: just start it.`,
    )
  return { identity, offlineState }
}

async function requireState(directory: string): Promise<OfflineState> {
  const offlineState = readOfflineState(directory)
  if (offlineState === null)
    throw new Error(`${directory} holds no state: there is nothing to recover.`)
  return offlineState
}

/** @throws RefusalToVote, or an error describing the corruption found */
async function applyWholeLog(
  directory: string,
  identity: DirectoryIdentity,
  offlineState: OfflineState,
): Promise<LogEnd> {
  const { dataUuid } = identity
  const { membership, cluster } = offlineState
  if (membership === null) throw new Error(`${directory} holds a state that was never initialized.`)
  const { store: levelStore, loaded } = await LevelLogStore.open(join(directory, 'raft'), {
    dataUuid,
  })
  try {
    const options = { directory, cachePagesBytes: CACHE_BYTES, initialMembership: membership }
    const store = await Store.open(options, {
      log: createLogger({ level: 'warn', nodeId: identity.nodeId }),
    })
    try {
      const { applied } = store
      const clusterUuid = cluster?.clusterUuid ?? null
      verifyLogAtStartup({ loaded, identity, applied, clusterUuid })
      // The entries that the state has not applied yet.
      const { entries } = logCompactedTo(loaded, applied)
      await apply(store, entries, membership)
      // Throws if the last commit failed, which closing would not.
      await store.checkpoint()
    } finally {
      await store.close()
    }
    return {
      appliedIndex: store.appliedIndex(),
      highestTerm: Math.max(identity.term, loaded.hardState.term),
    }
  } finally {
    await levelStore.close()
  }
}

/** @param membership stands in for the outcome of membership entries, since recovery replaces the members anyway */
async function apply(
  store: Store,
  entries: readonly Entry[],
  membership: Membership,
): Promise<void> {
  for (let start = 0; start < entries.length; start += BATCH_ENTRIES) {
    const batch = entries.slice(start, start + BATCH_ENTRIES)
    await store.apply(
      batch.map(entry => {
        return { ...entry, membership: entry.kind === 'membership' ? membership : null }
      }),
    )
    await setImmediate()
  }
}

async function rewriteAsNewCluster(
  directory: string,
  { nodeId, dataUuid, clusterUuid }: DirectoryIdentity & { readonly clusterUuid: string },
  { appliedIndex, highestTerm }: LogEnd,
  isConfirmed: boolean | undefined,
): Promise<void> {
  const { databasePath, cluster } = await requireState(directory)
  const copy = join(directory, 'recovering.db')
  removeDatabase(copy)
  await copyFile(databasePath, copy, constants.COPYFILE_FICLONE)
  const members = cluster?.members ?? []
  const self = members.find(member => member.nodeId === nodeId)
  const others = members.map(member => member.nodeId).filter(id => id !== nodeId)
  // Rewrites the copy as the state of a new cluster; `installAsCurrentState` then makes it the current state.
  const logStart = resetStateForNewCluster(copy, {
    action: 'cluster.recovered',
    clusterUuid,
    member: {
      nodeId,
      raftAddress: self?.raftAddress ?? '',
      apiAddress: self?.apiAddress ?? '',
      dataUuid,
    },
    removed: [...new Set([...(cluster?.removed ?? []), ...others])].sort((a, b) => a - b),
    effectsOff: false,
    isConfirmed,
    termAbove: highestTerm,
  })
  const copiedIndex = logStart.index - REVISIONS_SKIPPED
  if (copiedIndex !== appliedIndex)
    throw new Error(
      `The copy of the state ends at entry ${copiedIndex}, and the log at ${appliedIndex}. Another program may have ${databasePath} open.`,
    )
  await installAsCurrentState(directory, copy, logStart)
}
