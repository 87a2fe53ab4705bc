// Opens the identity file, the Raft log and the state database in that order, so that each can be checked against the
// earlier ones.
import type { Config } from '../config/index.js'
import type { BootstrapMember, Channel, Membership } from '../raft/index.js'
import { Store, type StoreDependencies } from '../store/index.js'
import type { CleanupStack } from './cleanup-stack.js'
import { admitToUpgradeWindow } from './cluster/upgrade-window.js'
import { assertKnownVersion } from './cluster/versions.js'
import type { ToRaftHost } from './raft-thread/raft-host.js'
import { openRemoteDirectory, type RemoteDirectory } from './raft-thread/remote-directory.js'
import { removeLeftovers } from './temporary-files.js'

export type NodeLog = {
  /** Leads to the Raft thread, which holds the log and the directory. */
  readonly channel: Channel
  readonly directory: RemoteDirectory
  /** No entry, no snapshot, no term and no vote on disk. */
  readonly empty: boolean
}

/**
 * The directory lock is taken first and released last.
 * @param closing collects the cleanup steps, which run in reverse order at shutdown
 * @throws a readable error if the directory is in use, is damaged, is too old or belongs to another node
 */
export async function openLog(
  config: Config,
  channel: Channel,
  closing: CleanupStack,
): Promise<NodeLog> {
  const directory = await openRemoteDirectory(channel, config.dataDirectory, config.nodeId)
  closing.add('data directory', () => directory.close())
  await admitToUpgradeWindow(config, directory)
  await removeLeftovers(config.dataDirectory)
  const host = channel.remote<ToRaftHost>()
  const { isEmpty } = await host.call('openLog')
  closing.add('log', () => host.call('closeLog'))
  return { channel, directory, empty: isEmpty }
}

export type NodeState = { readonly store: Store }

/** @throws RefusalToVote if the log is behind the identity file or the state */
export async function openState(
  config: Config,
  { channel }: NodeLog,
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
  assertKnownVersion(store.reads.cluster()?.commandVersion ?? 1)
  const clusterUuid = store.reads.cluster()?.clusterUuid ?? null
  await channel.remote<ToRaftHost>().call('verifyLog', store.applied, clusterUuid)
  return { store }
}

function firstMembership(members: readonly BootstrapMember[]): Membership {
  const voters = members.map(member => member.nodeId).sort((left, right) => left - right)
  return { voters, votersOutgoing: [], learners: [], learnersNext: [], autoLeave: false }
}
