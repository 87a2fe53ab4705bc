// The peer connections of one process. A handshake takes no time, and runs the production checks in their real order.
import { checkPeerMembership } from '../../../src/raft/bootstrap/cluster-policy.js'
import type { NodeIdentity, PeerAddress } from '../../../src/raft/index.js'
import { CopyGuard } from '../../../src/raft/ws-transport/copy-guard.js'
import {
  checkSameCluster,
  type PeerRefusal,
  peerRefusal,
} from '../../../src/raft/ws-transport/peer-policy.js'
import type { Daemon } from './daemon.js'
import type { ClusterState } from './disk.js'

export class Links {
  readonly copies: CopyGuard
  /** Whether this process has asked who is at some address. */
  hasAsked = false
  readonly #daemon: Daemon
  readonly #outgoing = new Map<number, Daemon>()
  /** The addresses that are configured or that admitted peers have announced, by node ID. */
  readonly #discovered = new Map<number, string>()

  constructor(daemon: Daemon) {
    this.#daemon = daemon
    for (const { nodeId, raftAddress } of daemon.machine.configuredPeers)
      this.#discovered.set(nodeId, raftAddress)
    const nowMs = (): number => daemon.world.nowMs
    this.copies = new CopyGuard({
      // Pings are answered at once, so no timeout is needed.
      clock: { monotonicMs: nowMs, wallMs: nowMs, after: () => () => {}, soon: () => {} },
      signOfLifeMs: 0,
      pingLinks: nodeId =>
        daemon.world.daemons
          .filter(
            peer => peer.nodeId === nodeId && (this.sendsTo(peer) || peer.links.sendsTo(daemon)),
          )
          .map(async () => true),
      dropLinks: nodeId => this.#outgoing.delete(nodeId),
      recordedAddress: nodeId => this.addresses().find(peer => peer.nodeId === nodeId)?.raftAddress,
      identify: async ({ raftAddress }) => this.identify(raftAddress),
    })
  }

  /** The processes with which there is a link in each direction. */
  connected(): Daemon[] {
    return [...this.#outgoing.values()].filter(
      peer => this.sendsTo(peer) && peer.links.sendsTo(this.#daemon),
    )
  }

  hasLinkTo(nodeId: number): boolean {
    return this.#outgoing.has(nodeId)
  }

  /** Where the other members may be. A member's recorded address comes first. */
  addresses(): readonly PeerAddress[] {
    const { cluster, machine, mainThread, nodeId: ownId } = this.#daemon
    if (mainThread.staleAdmission !== null) return mainThread.staleAdmission.peerAddresses
    const all: PeerAddress[] = [...cluster.members]
    for (const [nodeId, raftAddress] of this.#discovered) {
      const isKnown = all.some(peer => peer.nodeId === nodeId && peer.raftAddress === raftAddress)
      if (!isKnown && !cluster.removed.includes(nodeId)) all.push({ nodeId, raftAddress })
    }
    return all.filter(
      ({ nodeId, raftAddress }) => nodeId !== ownId && raftAddress !== machine.configuredAddress,
    )
  }

  dropBroken(): void {
    for (const [nodeId, peer] of this.#outgoing) {
      const isRemoved = peer.links.#knownCluster().removed.includes(this.#daemon.nodeId)
      if (!this.sendsTo(peer) || isRemoved) this.#outgoing.delete(nodeId)
    }
  }

  async dialMembers(): Promise<void> {
    const { world, machine } = this.#daemon
    for (const address of this.addresses()) {
      if (this.#outgoing.has(address.nodeId) || !this.#daemon.isAlive) continue
      const acceptor = world.answering(machine, address.raftAddress)
      if (acceptor !== null) await this.#shakeHands(acceptor, address)
    }
  }

  /** Asks who is at the address, as `WsTransport.identify` does. */
  identify(address: string): NodeIdentity | null {
    const dialer = this.#daemon
    this.hasAsked = true
    const acceptor = dialer.world.answering(dialer.machine, address)
    if (acceptor === null) return null
    const hello = dialer.describe()
    const answer = acceptor.describe()
    const refusal = checkSameCluster(answer, hello)
    if (refusal?.code === 'wrong-cluster') {
      acceptor.onRefused(hello, refusal, 'us')
      dialer.onRefused(answer, refusal, 'them')
    }
    return answer
  }

  sendsTo(peer: Daemon): boolean {
    const { world, machine } = this.#daemon
    const isOpen = this.#outgoing.get(peer.nodeId) === peer && peer.isAlive
    return isOpen && world.canReach(machine, peer.machine)
  }

  async #shakeHands(acceptor: Daemon, { nodeId, raftAddress }: PeerAddress): Promise<void> {
    const dialer = this.#daemon
    const hello = dialer.describe()
    const answer = acceptor.describe()
    const byAcceptor =
      checkSameCluster(answer, hello) ??
      (answer.nodeId === nodeId ? null : peerRefusal('wrong-node', 'another node answers')) ??
      acceptor.links.#checkMembership(hello) ??
      (await acceptor.links.copies.check(hello, {
        direction: 'accepted',
        address: dialer.machine.address,
      }))
    const refusal =
      byAcceptor ??
      this.#checkMembership(answer) ??
      (await this.copies.check(answer, { direction: 'dialed', address: raftAddress }))
    if (refusal !== null) {
      acceptor.onRefused(hello, refusal, byAcceptor === null ? 'them' : 'us', nodeId)
      dialer.onRefused(answer, refusal, byAcceptor === null ? 'us' : 'them')
      const accepted = { direction: 'accepted', address: dialer.machine.address } as const
      void acceptor.links.copies.onRefused(answer, hello, refusal, accepted)
      void this.copies.onRefused(hello, answer, refusal, {
        direction: 'dialed',
        address: raftAddress,
      })
      return
    }
    this.#outgoing.set(nodeId, acceptor)
    acceptor.links.#discovered.set(hello.nodeId, hello.raftAddress)
    acceptor.onAccepted(hello)
    dialer.onAccepted(answer)
  }

  #knownCluster(): ClusterState {
    return this.#daemon.mainThread.staleAdmission?.cluster ?? this.#daemon.cluster
  }

  #checkMembership(peer: NodeIdentity): PeerRefusal | null {
    const { disk } = this.#daemon
    const cluster = this.#knownCluster()
    const addressBook = {
      members: () => cluster.members,
      isRemoved: (nodeId: number) => cluster.removed.includes(nodeId),
      commandVersion: () => 1,
    }
    return checkPeerMembership(disk.identity.bootstrap, addressBook, peer)
  }
}
