// Keeps a leader from sending its state to a member whose older program cannot open it.
import type { Clock, Log } from '../../raft/index.js'
import type { ProgramVersion } from './versions.js'

/** Raft asks again with each heartbeat for as long as a member needs a snapshot. */
const WAITING_MS = 15_000

export type SnapshotGateDependencies = {
  readonly peerVersions: () => ReadonlyMap<number, ProgramVersion>
  readonly opensOurState: (version: ProgramVersion) => boolean
  readonly clock: Pick<Clock, 'monotonicMs'>
  readonly log: Pick<Log, 'warn'>
}

export class SnapshotGate {
  readonly #dependencies: SnapshotGateDependencies
  readonly #refusedAtMs = new Map<number, number>()

  constructor(dependencies: SnapshotGateDependencies) {
    this.#dependencies = dependencies
  }

  /** Called when that member needs a snapshot. */
  canOpen(nodeId: number): boolean {
    const { peerVersions, opensOurState, clock, log } = this.#dependencies
    const version = peerVersions().get(nodeId)
    if (version === undefined || opensOurState(version)) return true
    if (!this.waitingIds().includes(nodeId))
      log.warn(
        { peer: nodeId, program: version.program },
        'a member needs a snapshot that its older program cannot open; upgrade it next',
      )
    this.#refusedAtMs.set(nodeId, clock.monotonicMs())
    return false
  }

  /** The members that need a snapshot, and get none. */
  waitingIds(): number[] {
    const { peerVersions, opensOurState, clock } = this.#dependencies
    return [...this.#refusedAtMs].flatMap(([nodeId, atMs]) => {
      const version = peerVersions().get(nodeId)
      const isStillOld = version !== undefined && !opensOurState(version)
      return isStillOld && clock.monotonicMs() - atMs <= WAITING_MS ? [nodeId] : []
    })
  }
}
