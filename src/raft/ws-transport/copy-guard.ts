// Tells a member from a second process with its id, as on a cloned machine. Both have the secret and the same data, so
// the only evidence is that both are alive at once. The one that was there first stays the member.
import { deferred, isWildcardAddress } from '../../lib/index.js'
import type { NodeId } from '../core/index.js'
import type { Clock, PeerAddress } from '../ports.js'
import type { NodeIdentity } from './identity.js'
import { type PeerRefusal, peerRefusal } from './peer-policy.js'

export type RefusedCopy = {
  readonly nodeId: NodeId
  readonly memberAddress: string
  readonly copyAddress: string
}

/** `address` is the one that was dialed, or the IP address from which the peer has called. */
export type Way = { readonly direction: 'dialed' | 'accepted'; readonly address: string }

export type CopyGuardDependencies = {
  readonly clock: Clock
  readonly signOfLifeMs: number
  /** Pings each link that this node has with that one. */
  readonly pingLinks: (nodeId: NodeId) => readonly Promise<boolean>[]
  readonly dropLinks: (nodeId: NodeId) => void
  readonly recordedAddress: (nodeId: NodeId) => string | undefined
  readonly identify: (address: PeerAddress) => Promise<NodeIdentity | null>
}

/** A refused node calls again every second, or after 5 s for each of its other addresses that is dead. */
const SHOWN_MS = 15_000
const COPIES_MAX = 100

export class CopyGuard {
  readonly #dependencies: CopyGuardDependencies
  /** The process that was last admitted under each id. */
  readonly #members = new Map<NodeId, NodeIdentity>()
  /** By run id. A copy stays one while its member restarts, when it would otherwise be taken for a move. */
  readonly #copies = new Map<string, RefusedCopy & { readonly atMs: number }>()

  constructor(dependencies: CopyGuardDependencies) {
    this.#dependencies = dependencies
  }

  /** Those that have called lately. */
  get refused(): RefusedCopy[] {
    const oldestMs = this.#dependencies.clock.monotonicMs() - SHOWN_MS
    return [...this.#copies.values()]
      .filter(({ atMs }) => atMs >= oldestMs)
      .map(({ atMs: _, ...copy }) => copy)
  }

  /** Whether another process has been admitted under the peer's id. */
  isRival({ nodeId, runId }: NodeIdentity): boolean {
    const member = this.#members.get(nodeId)
    return member !== undefined && member.runId !== runId
  }

  /** Takes `signOfLifeMs` at most, unless several processes claim the id at once. @returns null if the peer is admitted */
  async check(peer: NodeIdentity, way: Way): Promise<PeerRefusal | null> {
    const { nodeId, runId } = peer
    if (peer.activity === 'copy') return this.#refuse(peer, way)
    const member = this.#members.get(nodeId)
    if (member !== undefined && member.runId === runId) return null
    const recorded = this.#dependencies.recordedAddress(nodeId)
    const isAtRecordedAddress = way.direction === 'dialed' && way.address === recorded
    const isKnownCopy = runId !== undefined && this.#copies.has(runId)
    if (isKnownCopy && !isAtRecordedAddress) return this.#refuse(peer, way)
    const signs = [...this.#dependencies.pingLinks(nodeId)]
    if (recorded !== undefined && !isAtRecordedAddress && runId !== undefined)
      signs.push(this.#isAnotherAt(recorded, peer))
    if (await this.#anyInTime(signs)) return this.#refuse(peer, way)
    if (this.#members.get(nodeId) !== member) return this.check(peer, way)
    this.#dependencies.dropLinks(nodeId)
    this.#members.set(nodeId, peer)
    this.#copies.delete(runId ?? '')
    return null
  }

  /** This node may have no link to the member yet, as after its own restart. */
  async #isAnotherAt(raftAddress: string, peer: NodeIdentity): Promise<boolean> {
    const there = await this.#dependencies.identify({ nodeId: peer.nodeId, raftAddress })
    if (there === null || there.activity === 'copy') return false
    return there.dataUuid === peer.dataUuid && there.runId !== peer.runId
  }

  #anyInTime(signs: readonly Promise<boolean>[]): Promise<boolean> {
    const { clock, signOfLifeMs } = this.#dependencies
    const verdict = deferred<boolean>()
    // If this process has stalled, the answer is waiting in its socket, which is read after the timers.
    const cancel = clock.after(signOfLifeMs, () => clock.soon(() => verdict.resolve(false)))
    const heard = signs.map(async sign => (await sign) && verdict.resolve(true))
    void Promise.all(heard).then(() => verdict.resolve(false))
    return verdict.promise.finally(cancel)
  }

  #refuse({ nodeId, runId, raftAddress }: NodeIdentity, way: Way): PeerRefusal {
    const { clock, recordedAddress } = this.#dependencies
    const own = this.#members.get(nodeId)?.raftAddress
    const isOwnUseful = own !== undefined && !isWildcardAddress(own)
    const memberAddress = isOwnUseful ? own : (recordedAddress(nodeId) ?? 'another address')
    // A clone whose configuration is unchanged claims the member's address.
    const isClaimUseful = raftAddress !== memberAddress && !isWildcardAddress(raftAddress)
    const copyAddress = isClaimUseful ? raftAddress : way.address
    const name = runId ?? `${nodeId} ${copyAddress}`
    this.#copies.delete(name)
    this.#copies.set(name, { nodeId, memberAddress, copyAddress, atMs: clock.monotonicMs() })
    const [oldest] = this.#copies.keys()
    if (oldest !== undefined && this.#copies.size > COPIES_MAX) this.#copies.delete(oldest)
    return peerRefusal(
      'copy',
      `node ${nodeId} runs at ${memberAddress}, so the process with its id at ${copyAddress} is taken for a copy`,
    )
  }
}
