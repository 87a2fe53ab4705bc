// Opens and owns what the Raft thread works with: the data directory's lock and identity file, the log, the peer links
// and the replicator. The main thread takes it through these steps in order (see open-node.ts).
import { join } from 'node:path'
import { CommandGate } from '../../gateway/index.js'
import { assert } from '../../lib/index.js'
import { RaftNode, type RaftNodeOptions } from '../../raft/core/index.js'
import {
  type Channel,
  DataDirectory,
  type DirectoryIdentity,
  DurableLogStore,
  DurableSnapshotStore,
  LevelLogStore,
  type LoadedLog,
  type Log,
  type LogStore,
  logCompactedTo,
  type RaftDriverOptions,
  type RaftMetrics,
  Replicator,
  remoteSnapshots,
  type SnapshotMark,
  type StateCopy,
  type StatusCopy,
  systemClock,
  verifyLogAtStartup,
  WsSnapshotStreams,
} from '../../raft/index.js'
import { StandaloneTransport } from '../cluster/standalone-transport.js'
import { LinkHost } from './link-host.js'
import type { IdentityRecord } from './remote-directory.js'

export type RaftHostDependencies = {
  readonly log: Log
  readonly metrics: RaftMetrics
  readonly sharesMainThread: boolean
}

/** The calls that the main thread makes. */
export type ToRaftHost = {
  /** @throws DirectoryInUseError, DataDirectoryError */
  openDirectory(
    path: string,
    nodeId: number,
  ): Promise<Pick<DataDirectory, 'directory' | 'identity'>>
  record(method: IdentityRecord, values: readonly unknown[]): Promise<DirectoryIdentity>
  closeDirectory(): Promise<void>
  /** `isEmpty`: there is no entry, no snapshot, no term and no vote on disk. @throws LogDamagedError */
  openLog(): Promise<{ readonly isEmpty: boolean }>
  /** @throws RefusalToVote if the log is behind the identity file or the state */
  verifyLog(applied: SnapshotMark, clusterUuid: string | null): Promise<void>
  closeLog(): Promise<void>
  /** The replicator waits until the driver starts it. */
  createReplicator(options: RaftDriverOptions, core: RaftNodeOptions, state: StateCopy): StatusCopy
}

export function serveRaftHost(channel: Channel, dependencies: RaftHostDependencies): void {
  const { log } = dependencies
  const clock = systemClock
  const links = new LinkHost(channel, { clock, log })
  let directory: DataDirectory
  let levelStore: LevelLogStore
  let logStore: LogStore
  /** What the log held at startup; null once the core has it, so that compacted entries can be freed. */
  let loaded: LoadedLog | null = null

  channel.serve<ToRaftHost>({
    async openDirectory(path, nodeId) {
      directory = await DataDirectory.open(path, { nodeId })
      return { directory: directory.directory, identity: directory.identity }
    },

    async record(method, values) {
      await Reflect.apply(directory[method], directory, values)
      return directory.identity
    },

    closeDirectory: () => directory.close(),

    async openLog() {
      const { dataUuid, term } = directory.identity
      const opened = await LevelLogStore.open(join(directory.directory, 'raft'), { dataUuid })
      levelStore = opened.store
      loaded = opened.loaded
      if (opened.droppedBytes > 0)
        log.warn(
          { bytes: opened.droppedBytes },
          'an unfinished write at the end of the log was dropped',
        )
      const { hardState, compacted, entries } = loaded
      const hasTerm = term > 0 || hardState.term > 0
      return { isEmpty: !hasTerm && compacted.index === 0 && entries.length === 0 }
    },

    async verifyLog(applied, clusterUuid) {
      assert(loaded !== null, 'the log is open')
      const { identity } = directory
      const verdict = verifyLogAtStartup({ loaded, identity, applied, clusterUuid })
      // The node crashed after installing a snapshot, but before compacting the log. `logCompactedTo` below drops the
      // same entries from the copy in memory.
      if (verdict === 'finish-install') await levelStore.compact(applied)
      await directory.recordInstalling(null)
      logStore = await DurableLogStore.open(levelStore, directory, loaded.hardState)
      if (verdict !== 'sound') loaded = logCompactedTo(loaded, applied)
    },

    closeLog: () => levelStore.close(),

    createReplicator(options, coreOptions, state) {
      assert(loaded !== null, 'the log is open')
      const core = new RaftNode(coreOptions, { ...loaded, applied: state.applied }, Math.random)
      loaded = null
      const { transport } = links
      const { store, canOpen } = remoteSnapshots(channel)
      // A standalone node exchanges no snapshots. Its log is compacted as far as its state is durable.
      const snapshots = transport && {
        store: new DurableSnapshotStore(store, directory),
        streams: new WsSnapshotStreams(transport, clock),
        canOpen,
      }
      const replicator = new Replicator(options, {
        ...dependencies,
        core,
        logStore,
        transport: transport ?? new StandaloneTransport(),
        channel,
        state,
        clock,
        random: Math.random,
        ...(snapshots && { snapshots }),
        onFrame: (from, frame) => gate.onFrame(from, frame),
      })
      const gate: CommandGate = new CommandGate(options.nodeId, { raft: replicator, channel, log })
      return replicator.statusCopy()
    },
  })
}
