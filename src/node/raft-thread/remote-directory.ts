// The data directory as the main thread sees it. The Raft thread owns the identity file, because it records its votes
// there and must not wait for another thread to do so.
import type { Channel, DataDirectory, DirectoryIdentity } from '../../raft/index.js'
import type { ToRaftHost } from './raft-host.js'

const IDENTITY_RECORDS = [
  'recordAdmission',
  'recordBootstrap',
  'recordChange',
  'recordCluster',
  'recordComparisonAsked',
  'recordComparisonProgress',
  'recordDiverged',
  'recordHold',
  'recordSecretInUse',
  'recordStateSound',
] as const satisfies readonly (keyof DataDirectory)[]

export type IdentityRecord = (typeof IDENTITY_RECORDS)[number]

/** `identity` is as of the last record that this thread has made, so its term and vote may be out of date. */
export type RemoteDirectory = Pick<
  DataDirectory,
  'directory' | 'identity' | 'close' | IdentityRecord
>

/** @throws DirectoryInUseError, DataDirectoryError */
export async function openRemoteDirectory(
  channel: Channel,
  path: string,
  nodeId: number,
): Promise<RemoteDirectory> {
  const host = channel.remote<ToRaftHost>()
  const opened = await host.call('openDirectory', path, nodeId)
  let identity: DirectoryIdentity = opened.identity
  const recorderOf =
    (method: IdentityRecord) =>
    async (...values: unknown[]): Promise<void> => {
      identity = await host.call('record', method, values)
    }
  const recorders = Object.fromEntries(IDENTITY_RECORDS.map(method => [method, recorderOf(method)]))
  return {
    ...(recorders as Pick<DataDirectory, IdentityRecord>),
    directory: opened.directory,
    get identity() {
      return identity
    },
    close: () => host.call('closeDirectory'),
  }
}
