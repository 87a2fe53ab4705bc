// Records in the data directory's identity file that a snapshot is being installed, so that a crash between replacing
// the state and compacting the log does not look like a lost log.
import type { Index, SnapshotMark } from '../core/index.js'
import type { SnapshotHeader, SnapshotSink, SnapshotSource, SnapshotStore } from '../ports.js'
import type { DataDirectory } from './data-directory.js'

/** Decorates a SnapshotStore. After a crash, the caller of verifyLogAtStartup finishes the install. */
export class DurableSnapshotStore implements SnapshotStore {
  readonly #snapshots: SnapshotStore
  readonly #directory: DataDirectory

  constructor(snapshots: SnapshotStore, directory: DataDirectory) {
    this.#snapshots = snapshots
    this.#directory = directory
  }

  take(leastIndex: Index): Promise<SnapshotSource> {
    return this.#snapshots.take(leastIndex)
  }

  receive(header: SnapshotHeader): Promise<SnapshotSink> {
    return this.#snapshots.receive(header)
  }

  async install(mark: SnapshotMark): Promise<void> {
    await this.#directory.recordInstalling(mark)
    await this.#snapshots.install(mark)
  }

  /** Called once the log has been compacted up to the snapshot. */
  async installed(): Promise<void> {
    await this.#snapshots.installed()
    await this.#directory.recordInstalling(null)
  }
}
