// Writes the identity file and log that "refound" a cluster: start a new one from an existing state, such as a
// backup.
import { randomUUID } from 'node:crypto'
import { join } from 'node:path'
import type { SnapshotMark } from '../core/index.js'
import { LevelLogStore } from '../level-log-store/level-log-store.js'
import { replaceFile } from './durable-file.js'
import { type DirectoryIdentity, encodeIdentity, identityFile } from './identity.js'

/**
 * Starts an empty log after the state's last entry, then writes the identity file. After a crash between the two, the
 * node refuses to start, and the restore or recovery can be run again.
 * @param identity the new identity, without term and vote
 */
export async function createLogForNewCluster(
  directory: string,
  identity: Omit<DirectoryIdentity, 'term' | 'vote'>,
  { index, term, timeMs }: Pick<SnapshotMark, 'index' | 'term' | 'timeMs'>,
): Promise<void> {
  const { dataUuid } = identity
  const { store } = await LevelLogStore.open(join(directory, 'raft'), { dataUuid })
  try {
    // The state's last entry is past the end of any existing log, so all old entries are discarded.
    await store.compact({ index, term, timeMs })
    await store.append({ hardState: { term, vote: 0, commit: index }, entries: [], sync: true })
  } finally {
    await store.close()
  }
  await replaceIdentity(directory, { ...identity, term, vote: 0 })
}

/** The caller holds the directory's lock. */
export function replaceIdentity(directory: string, identity: DirectoryIdentity): Promise<void> {
  return replaceFile(join(directory, identityFile), encodeIdentity(identity))
}

/** The identity of a new cluster's only member, whose state was checked. */
export function freshIdentity(
  nodeId: number,
  clusterUuid: string,
): Omit<DirectoryIdentity, 'term' | 'vote'> {
  const dataUuid = randomUUID()
  return {
    nodeId,
    dataUuid,
    clusterUuid,
    startCount: 0,
    bootstrap: singleNodeBootstrap(nodeId, dataUuid),
    installing: null,
    isStateSound: true,
  }
}

/** The initial member list of a single-node cluster. Addresses are filled in once the node runs. */
export function singleNodeBootstrap(
  nodeId: number,
  dataUuid: string,
): DirectoryIdentity['bootstrap'] {
  return [{ nodeId, raftAddress: '', apiAddress: '', dataUuid }]
}
