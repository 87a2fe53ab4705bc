// Carries out the admission rules of src/split-brain, which tell a member from a second process with its ID.
import { deferred } from '../../lib/index.js'
import {
  type AdmissionState,
  admit,
  type Claim,
  isAnotherProcess,
  isRival,
  NO_ADMISSIONS,
  type Probe,
  type RefusedCopy,
  refusedCopies,
  reportCopy,
  type Way,
} from '../../split-brain/index.js'
import type { NodeId } from '../core/index.js'
import type { Clock, PeerAddress } from '../ports.js'
import type { NodeIdentity } from './identity.js'
import { type PeerRefusal, peerRefusal } from './peer-policy.js'

export type CopyGuardDependencies = {
  readonly clock: Clock
  readonly signOfLifeMs: number
  /** Pings each link that this node has with that one. */
  readonly pingLinks: (nodeId: NodeId) => readonly Promise<boolean>[]
  readonly dropLinks: (nodeId: NodeId) => void
  readonly recordedAddress: (nodeId: NodeId) => string | undefined
  readonly identify: (address: PeerAddress) => Promise<NodeIdentity | null>
}

export class CopyGuard {
  readonly #dependencies: CopyGuardDependencies
  #state: AdmissionState = NO_ADMISSIONS

  constructor(dependencies: CopyGuardDependencies) {
    this.#dependencies = dependencies
  }

  /** Those that have called lately. */
  get refused(): RefusedCopy[] {
    return refusedCopies(this.#state, this.#dependencies.clock.monotonicMs())
  }

  /** Whether another process has been admitted under the peer's id. */
  isRival(peer: NodeIdentity): boolean {
    return isRival(this.#state, peer)
  }

  /** Takes `signOfLifeMs` at most, unless several processes claim the id at once. @returns null if the peer is admitted */
  async check(peer: NodeIdentity, way: Way, probed?: Claim['probed']): Promise<PeerRefusal | null> {
    const { clock, recordedAddress, dropLinks } = this.#dependencies
    const { state, effect } = admit(this.#state, {
      peer,
      way,
      probed,
      recordedAddress: recordedAddress(peer.nodeId),
      nowMs: clock.monotonicMs(),
    })
    this.#state = state
    if (effect.type === 'refuse') return peerRefusal('copy', effect.message)
    if (effect.type === 'probe')
      return this.check(peer, way, {
        probe: effect,
        isAnotherAlive: await this.#probe(peer, effect),
      })
    if (effect.isNewProcess) dropLinks(peer.nodeId)
    return null
  }

  /** A handshake that reached an unexpected node ends before `check`, but may still reveal a copy. */
  async onRefused(
    self: NodeIdentity,
    peer: NodeIdentity,
    { code }: PeerRefusal,
    way: Way,
  ): Promise<void> {
    if (code !== 'wrong-node' && code !== 'self-connection') return
    const { clock, recordedAddress, pingLinks } = this.#dependencies
    const { nodeId } = peer
    const member = nodeId === self.nodeId ? self : this.#state.members.get(nodeId)
    if (member === undefined || !isAnotherProcess(member, peer)) return
    if (member !== self && !(await this.#anyInTime(pingLinks(nodeId)))) return
    const claim = {
      peer,
      way,
      recordedAddress: recordedAddress(nodeId),
      nowMs: clock.monotonicMs(),
    }
    this.#state = reportCopy(this.#state, claim, member)
  }

  #probe(peer: NodeIdentity, { askAt }: Probe): Promise<boolean> {
    const { pingLinks, identify } = this.#dependencies
    const { nodeId } = peer
    const signs = [...pingLinks(nodeId)]
    if (askAt !== null)
      signs.push(
        identify({ nodeId, raftAddress: askAt }).then(there => isAnotherProcess(there, peer)),
      )
    return this.#anyInTime(signs)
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
}
