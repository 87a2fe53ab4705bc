// Opens the identity file, the Raft log and the state database in that order, so that each can be checked against the
// earlier ones.
import { join } from 'node:path'
import type { Config } from '../config/index.js'
import {
  type BootstrapMember,
  DataDirectory,
  DurableLogStore,
  LevelLogStore,
  type LoadedLog,
  type Log,
  type LogStore,
  logCompactedTo,
  type Membership,
  verifyLogAtStartup,
} from '../raft/index.js'
import { Store, type StoreDependencies } from '../store/index.js'
import type { CleanupStack } from './cleanup-stack.js'
import { assertUpgradeWindow } from './cluster/upgrade-window.js'
import { assertKnownVersion } from './cluster/versions.js'
import { removeLeftovers } from './temporary-files.js'

export type NodeLog = {
  readonly directory: DataDirectory
  readonly levelStore: LevelLogStore
  /** What the log held at startup. */
  readonly loaded: LoadedLog
  /** No entry, no snapshot, no term and no vote on disk. */
  readonly empty: boolean
}

/**
 * The directory lock is taken first and released last.
 * @param closing collects the cleanup steps, which run in reverse order at shutdown
 * @throws a readable error if the directory is in use, is damaged, is too old or belongs to another node
 */
export async function openLog(config: Config, log: Log, closing: CleanupStack): Promise<NodeLog> {
  const directory = await DataDirectory.open(config.dataDirectory, { nodeId: config.nodeId })
  closing.add('data directory', () => directory.close())
  assertUpgradeWindow(config, directory.identity)
  await removeLeftovers(config.dataDirectory)
  const { dataUuid, term } = directory.identity
  const {
    store: levelStore,
    loaded,
    droppedBytes,
  } = await LevelLogStore.open(join(config.dataDirectory, 'raft'), { dataUuid })
  closing.add('log', () => levelStore.close())
  if (droppedBytes > 0) {
    log.warn({ bytes: droppedBytes }, 'an unfinished write at the end of the log was dropped')
  }
  const { hardState, compacted, entries } = loaded
  const empty = term === 0 && hardState.term === 0 && compacted.index === 0 && entries.length === 0
  return { directory, levelStore, loaded, empty }
}

export type NodeState = {
  readonly store: Store
  readonly logStore: LogStore
  readonly loaded: LoadedLog
}

/** @throws RefusalToVote if the log is behind the identity file or the state */
export async function openState(
  config: Config,
  { directory, levelStore, loaded }: NodeLog,
  members: readonly BootstrapMember[],
  { closing, ...dependencies }: StoreDependencies & { readonly closing: CleanupStack },
): Promise<NodeState> {
  const store = await Store.open(
    {
      directory: config.dataDirectory,
      cachePagesBytes: config.cacheBytes,
      initialMembership: firstMembership(members),
    },
    dependencies,
  )
  closing.add('state', () => store.close())
  const { applied } = store
  assertKnownVersion(store.reads.cluster()?.commandVersion ?? 1)
  const clusterUuid = store.reads.cluster()?.clusterUuid ?? null
  const startupState = { loaded, identity: directory.identity, applied, clusterUuid }
  const verdict = verifyLogAtStartup(startupState)
  // The node crashed after installing a snapshot, but before compacting the log. `logCompactedTo` below drops the
  // same entries from the copy in memory.
  if (verdict === 'finish-install') await levelStore.compact(applied)
  await directory.recordInstalling(null)
  const logStore = await DurableLogStore.open(levelStore, directory, loaded.hardState)
  return { store, logStore, loaded: verdict === 'sound' ? loaded : logCompactedTo(loaded, applied) }
}

function firstMembership(members: readonly BootstrapMember[]): Membership {
  const voters = members.map(member => member.nodeId).sort((left, right) => left - right)
  return { voters, votersOutgoing: [], learners: [], learnersNext: [], autoLeave: false }
}
