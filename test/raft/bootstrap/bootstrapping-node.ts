// Test nodes that bootstrap ("begin") a cluster without sockets. Handshakes run step by step, and a disk is a field
// that can be wiped.
import { ClusterBootstrap } from '../../../src/raft/bootstrap/cluster-bootstrap.js'
import type { NodeId } from '../../../src/raft/core/index.js'
import type { BootstrapMember } from '../../../src/raft/data-directory/identity.js'
import {
  AcceptorHandshake,
  DialerHandshake,
  type HandshakeStep,
} from '../../../src/raft/ws-transport/handshake.js'
import type { NodeIdentity } from '../../../src/raft/ws-transport/identity.js'
import type { PeerPolicy } from '../../../src/raft/ws-transport/peer-policy.js'
import { deriveLinkKey } from '../../../src/raft/ws-transport/proof.js'
import { listedNodesOf } from './beginning-support.js'
import { policyOf } from './bootstrap-policy.js'

const KEY = deriveLinkKey(Buffer.from('the secret of this cluster'))
const LOG = { debug: () => {}, info: () => {}, warn: () => {}, error: () => {} }

export class BootstrappingNode {
  readonly nodeId: NodeId
  /** How often the disk was replaced; part of its data UUID. */
  disk = 0
  /** The founding member list on this node's disk; null until it is written. */
  recorded: readonly BootstrapMember[] | null = null
  clusterBootstrap!: ClusterBootstrap
  policy!: PeerPolicy
  /** Completes the pending write of the founding member list; null if there is none. */
  finishRecord: (() => void) | null = null
  /** The nodes in this node's configuration file; empty if it joins an existing cluster. */
  readonly #listed: readonly NodeId[]

  constructor(nodeId: NodeId, listed: readonly NodeId[]) {
    this.nodeId = nodeId
    this.#listed = listed
    this.start()
  }

  get dataUuid(): string {
    return `data-${this.nodeId}-${this.disk}`
  }

  /** Starts or restarts the node on its current disk. A pending write is lost. */
  start(): void {
    this.finishRecord = null
    // A token for this run of the process: a write started before a restart must not complete after it.
    const life = {}
    this.#life = life
    const listed = listedNodesOf(...this.#listed)
    const listEntry = listedNodesOf(this.nodeId)[0]
    if (listEntry === undefined) throw new Error('every node has a line')
    const ownIdentity = {
      ...listEntry,
      dataUuid: this.dataUuid,
      logEmpty: true,
      beginning: this.recorded,
    }
    const record = (members: readonly BootstrapMember[]) =>
      new Promise<void>(resolve => {
        this.finishRecord = () => {
          if (this.#life !== life) return
          this.recorded = members
          this.finishRecord = null
          resolve()
        }
      })
    const config = { listed, join: this.#listed.length === 0 }
    this.clusterBootstrap = new ClusterBootstrap(config, ownIdentity, {
      saveInitialMembers: record,
      log: LOG,
    })
    this.policy = policyOf(this.clusterBootstrap)
    this.clusterBootstrap.start()
  }
  #life: object = {}

  wipe(): void {
    this.disk += 1
    this.recorded = null
    this.start()
  }
}

/** Runs a complete handshake. @returns whether the two accepted each other */
export function dial(dialer: BootstrappingNode, acceptor: BootstrappingNode): boolean {
  const client = new DialerHandshake(
    { key: KEY, policy: dialer.policy },
    { expected: acceptor.nodeId, channel: 'messages' },
  )
  const server = new AcceptorHandshake({ key: KEY, policy: acceptor.policy })
  let text: string | null = server.challenge
  let [receiver, policy] = [client as DialerHandshake | AcceptorHandshake, dialer.policy]
  const accepted: (() => void)[] = []
  while (text !== null) {
    const step: HandshakeStep = receiver.receive(text)
    if (step.type === 'refused' && step.peer !== null)
      policy.onRefused(step.peer, step.refusal, step.by)
    const [receiverPolicy, peer] = [policy, step.type === 'done' ? step.peer : null]
    if (peer !== null) accepted.push(() => receiverPolicy.onAccepted(peer))
    text = step.send
    if (receiver === client) [receiver, policy] = [server, acceptor.policy]
    else [receiver, policy] = [client, dialer.policy]
    if (step.type === 'refused' && step.by === 'them') break
  }
  for (const notify of accepted) notify()
  return accepted.length === 2
}

/** `from` announces its identity over an existing link, and `to` accepts or refuses it again. */
export function announce(from: BootstrappingNode, to: BootstrappingNode): void {
  const identity: NodeIdentity = from.policy.self()
  const refusal = to.policy.checkPeer(identity)
  if (refusal === null) to.policy.onAccepted(identity)
  else to.policy.onRefused(identity, refusal, 'us')
}

/** Runs the promise callbacks that follow a completed write. */
export async function settle(): Promise<void> {
  for (let turn = 0; turn < 5; turn++) await Promise.resolve()
}
