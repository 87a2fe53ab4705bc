// Installs a received snapshot. It is first passed to the Raft core as a message; the core then returns a `Write`
// that tells this class to install it.
import { assert, type Deferred, deferred } from '../../lib/index.js'
import type { Index, RaftNode, SnapshotMark, SnapshotMessage, Write } from '../core/index.js'
import type { LogWriter } from '../log-writer.js'
import type { SnapshotStore } from '../ports.js'

export type SnapshotInstallerDependencies = {
  readonly core: Pick<RaftNode, 'needsSnapshot' | 'installing' | 'step'>
  readonly store: SnapshotStore
  readonly logWriter: Pick<LogWriter, 'busy' | 'install'>
  /** Runs work unless the node has stopped; a throw is fatal. */
  readonly guard: <T>(work: () => T) => T | undefined
  /** Asks the driver to process the core's pending output. */
  readonly schedule: () => void
  /** Whether the main thread has applied all committed entries. */
  readonly isIdle: () => boolean
  readonly applied: () => Index
  readonly onInstalled: (write: Write, mark: SnapshotMark) => void
}

export class SnapshotInstaller {
  readonly #dependencies: SnapshotInstallerDependencies
  /** The pending install, held until the current apply and write have finished. */
  #write: Write | null = null
  /** What `deliver` waits for; resolves when the install has finished. */
  #delivered: Deferred<void> | null = null

  constructor(dependencies: SnapshotInstallerDependencies) {
    this.#dependencies = dependencies
  }

  /** Passes the snapshot to the core. Resolves once it is installed or found unnecessary; rejects if it is refused. */
  async deliver(message: SnapshotMessage): Promise<void> {
    const { guard, schedule } = this.#dependencies
    const result = guard(() => this.#step(message))
    schedule()
    if (result === undefined) throw new Error('this node is stopping')
    if (result === 'ignored') {
      throw new Error(
        'the sender is no longer the leader, or the snapshot does not list this node as a member',
      )
    }
    if (result === 'installing') await this.#delivered?.promise
  }

  /** Accepts the core's `Write` for a snapshot, and installs it as soon as possible. */
  take(write: Write): void {
    assert(this.#write === null, 'one snapshot is installed at a time')
    this.#write = write
    this.startPendingInstall()
  }

  /** Starts the pending install unless an apply or a write is running. Called whenever one has ended. */
  startPendingInstall(): void {
    const { store, logWriter, isIdle, applied, guard, onInstalled } = this.#dependencies
    const write = this.#write
    if (write === null || logWriter.busy || !isIdle()) return
    this.#write = null
    logWriter.install(write, { store, commit: applied() }, () => {
      guard(() => {
        if (write.snapshot !== null) onInstalled(write, write.snapshot)
      })
      this.#delivered?.resolve()
      this.#delivered = null
    })
  }

  /** Called when the node stops. */
  end(): void {
    this.#delivered?.reject(new Error('this node is stopping'))
    this.#delivered = null
  }

  /** @returns `known` if this node does not need the snapshot; `ignored` if the core rejected it */
  #step(message: SnapshotMessage): 'known' | 'installing' | 'ignored' {
    const { core } = this.#dependencies
    const isNeeded = core.needsSnapshot(message.snapshot)
    core.step(message)
    if (!isNeeded) return 'known'
    if (core.installing?.index !== message.snapshot.index) return 'ignored'
    this.#delivered = deferred()
    return 'installing'
  }
}
