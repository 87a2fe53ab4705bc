// Raft cores on a network that delivers only when a test case says so: our counterpart of etcd-io/raft's interaction
// harness.
import type {
  Entry,
  MembershipChange,
  Message,
  ProposeChangeResult,
  RaftNodeStatus,
} from '../../../src/raft/core/index.js'
import { CoreNode, type Disk, emptyDisk, membershipOf } from './core-node.js'
import { DeliberateDifferences } from './interaction-on-purpose.js'

/** Node options that a test case can set. `inflight` is the maximum number of unacknowledged append messages. */
export type WorldNodeOptions = {
  readonly preVote: boolean
  readonly checkQuorum: boolean
  readonly async: boolean
  readonly inflight: number | undefined
}

/** The shortest election timeout. The longest is one tick less than twice this. */
export const ELECTION_TICKS = 3

export class WorldNode {
  readonly node: CoreNode
  /** With asynchronous storage: batches of committed entries that wait to be applied. */
  readonly applying: (readonly Entry[])[] = []
  /** To be sent with the next Ready (a batch of the core's output: messages, a Write and committed entries). */
  outbox: Message[] = []
  /**
   * With asynchronous storage: a Ready was taken while a Write was in flight, so another Write must follow it. etcd
   * queues writes, but our core issues one at a time.
   */
  writeOwed = false
  /** Membership changes that were refused until an entry of the leader's term is committed. */
  readonly deferred: MembershipChange[] = []
  /** The highest commit index learned from vote responses. */
  learned = 0
  /** The leader that `forget-leader` made this node forget; 0 if none. Our core keeps reporting it. */
  forgottenLeader = 0
  /** The election timeout in ticks that the case has set; null leaves it to the core. */
  electionTimeout: number | null = null
  #ticksWithoutLeader = 0

  constructor(
    readonly nodeId: number,
    disk: Disk,
    readonly options: WorldNodeOptions,
  ) {
    const { inflight } = options
    // The core gets the longest random timeout, so that none fires unless the case asks for it.
    const core = {
      electionTicks: ELECTION_TICKS,
      heartbeatTicks: 1,
      appendBytesMax: Number.MAX_SAFE_INTEGER,
    }
    const window = inflight === undefined ? {} : { inflightMessagesMax: inflight }
    this.node = new CoreNode(nodeId, disk, { ...core, ...window }, () => 0.99)
  }

  /** The core's own timeout is the longest possible, so a shorter one is simulated by calling `campaign`. */
  tick(): void {
    const { core } = this.node
    core.tick()
    this.#ticksWithoutLeader++
    if (core.status().role === 'leader' || this.electionTimeout === null) return
    if (this.#ticksWithoutLeader < this.electionTimeout) return
    this.#ticksWithoutLeader = 0
    core.campaign()
  }

  /** The core's status, with a forgotten leader hidden. */
  status(): RaftNodeStatus {
    const status = this.node.core.status()
    return status.leaderId === this.forgottenLeader ? { ...status, leaderId: 0 } : status
  }

  /** A message from the leader restarts the election timeout. */
  heardLeader(): void {
    this.#ticksWithoutLeader = 0
    this.forgottenLeader = 0
  }
}

const FROM_LEADER: ReadonlySet<Message['type']> = new Set(['append', 'heartbeat', 'snapshot'])

export class World {
  readonly nodes = new Map<number, WorldNode>()
  /** Records which of our deliberate differences from etcd the case has run into. */
  readonly deliberateDifferences = new DeliberateDifferences()
  #inFlight: Message[] = []

  node(nodeId: number): WorldNode {
    const node = this.nodes.get(nodeId)
    if (node === undefined) throw new Error(`there is no node ${nodeId}`)
    return node
  }

  /**
   * Adds nodes that start empty or from a snapshot at `index`. The snapshot gets term 0, because otherwise our nodes
   * would not start in term 0 as etcd's do.
   */
  add(
    count: number,
    start: { index: number; voters: number[]; learners: number[] },
    options: WorldNodeOptions,
  ): void {
    for (let added = 0; added < count; added++) {
      const nodeId = this.nodes.size + 1
      const { index, voters, learners } = start
      const disk = emptyDisk(membershipOf(voters, { learners }))
      disk.hardState = { term: 0, vote: 0, commit: index }
      disk.compacted = { index, term: 0, timeMs: 0 }
      disk.applied = { ...disk.applied, index }
      this.nodes.set(nodeId, new WorldNode(nodeId, disk, options))
    }
  }

  /**
   * Call after any input to the node: queues its outgoing messages for its next Ready. Each proposal and message is
   * processed separately, as in etcd, though our driver would batch them. Our core always asks for pre-votes, so in a
   * case without PreVote they are all granted here.
   */
  afterInput(node: WorldNode): void {
    const { messages } = node.node.take({ write: false, apply: false })
    for (const message of messages) {
      const isGrantedHere = message.type === 'vote' && message.pre && !node.options.preVote
      if (!isGrantedHere) node.outbox.push(message)
    }
    if (node.options.preVote) return
    for (const message of messages) {
      if (message.type !== 'vote' || !message.pre) continue
      this.deliberateDifferences.note('pre-vote')
      grant(message, node)
    }
    if (node.node.core.hasReady({ write: false, apply: false })) this.afterInput(node)
  }

  hasReady({ node, outbox, options }: WorldNode): boolean {
    const canWrite = node.write === null
    return (
      outbox.length > 0 ||
      node.core.hasReady({ write: canWrite, apply: true }) ||
      (!options.async && !canWrite)
    )
  }

  /**
   * Sends, writes and applies one Ready. With asynchronous storage, writing is left to `processAppend` and applying to
   * `processApply`.
   */
  processReady(node: WorldNode): void {
    this.#inFlight.push(...node.outbox)
    node.outbox = []
    if (node.options.async) this.#startAsyncWork(node)
    else this.#inFlight.push(...node.node.take().messages, ...node.node.persist())
    this.afterInput(node)
    this.#proposeDeferred(node)
  }

  processAppend(node: WorldNode): void {
    this.#inFlight.push(...node.node.persist())
    if (node.writeOwed) {
      node.writeOwed = false
      node.outbox.push(...node.node.take({ write: true, apply: false }).messages)
    }
    this.afterInput(node)
    this.#proposeDeferred(node)
  }

  processApply(node: WorldNode): void {
    node.node.applyBatch(node.applying.shift() ?? [])
    this.afterInput(node)
    this.#proposeDeferred(node)
  }

  hasMessagesFor(nodeId: number): boolean {
    return this.#inFlight.some(message => message.to === nodeId)
  }

  /** Injects a snapshot message without involving the sender's core. */
  sendSnapshot(from: WorldNode, to: number): void {
    const { term } = from.node.core.status()
    const snapshot = from.node.state
    this.#inFlight.push({ type: 'snapshot', from: from.nodeId, to, term, snapshot })
  }

  /**
   * Delivers the node's in-flight messages in the order they were sent, or drops them if `lose` is set.
   * @param type only messages of this type; undefined = all
   */
  deliver(nodeId: number, lose: boolean, type?: Message['type']): void {
    const isDue = (message: Message) =>
      message.to === nodeId && (type === undefined || message.type === type)
    const due = this.#inFlight.filter(isDue)
    this.#inFlight = this.#inFlight.filter(message => !isDue(message))
    const node = this.nodes.get(nodeId)
    if (lose || node === undefined) return
    for (const message of due) {
      if (message.type === 'vote-response') node.learned = Math.max(node.learned, message.commit)
      node.node.core.step(this.#withEtcdVoteRules(message, node))
      if (FROM_LEADER.has(message.type)) node.heardLeader()
      this.afterInput(node)
    }
  }

  /** @returns what the core answered; a change that comes too early is offered again after each Ready */
  proposeChange(node: WorldNode, change: MembershipChange): ProposeChangeResult {
    const result = node.node.core.proposeChange(change, 0)
    if (result === 'term-not-committed') {
      this.deliberateDifferences.note('change-waits')
      node.deferred.push(change)
    }
    this.afterInput(node)
    return result
  }

  #proposeDeferred(node: WorldNode): void {
    const change = node.deferred.shift()
    if (change !== undefined) this.proposeChange(node, change)
  }

  /** The node that handles a proposal made at `node`. etcd's core forwards it to the leader; our gateway does that. */
  leaderFor(node: WorldNode): WorldNode {
    const { leaderId } = node.status()
    if (leaderId === 0 || leaderId === node.nodeId) return node
    this.deliberateDifferences.note('forwarded')
    return this.node(leaderId)
  }

  /**
   * Our nodes refuse to vote while they hear from a leader, unless the request has `force`. etcd's nodes refuse only
   * with CheckQuorum, so this sets `force` where they would vote.
   */
  #withEtcdVoteRules(message: Message, node: WorldNode): Message {
    if (message.type !== 'vote' || message.force) return message
    if (node.options.checkQuorum && node.forgottenLeader === 0) return message
    if (node.status().leaderId !== 0) this.deliberateDifferences.note('leader-protected')
    return { ...message, force: true }
  }

  #startAsyncWork(node: WorldNode): void {
    const busy = node.node.write !== null
    const ready = node.node.takeUnapplied()
    if (busy) node.writeOwed = true
    if (ready.committed.length > 0) node.applying.push(ready.committed)
    this.#inFlight.push(...ready.messages)
  }
}

/** Feeds the node a fabricated response that grants its pre-vote. */
function grant({ from, to, term }: Message, { node }: WorldNode): void {
  const answer = { type: 'vote-response', pre: true, granted: true } as const
  node.core.step({ ...answer, from: to, to: from, term, commit: 0, commitTerm: 0 })
}
