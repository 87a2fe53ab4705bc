// Runs all invariant checks on a simulated cluster. test/sim/README.md lists them.
import type {
  Membership,
  Message,
  NodeId,
  RaftNodeStatus,
  Ready,
} from '../../../src/raft/core/index.js'
import type { ApplyEntry } from '../../../src/raft/index.js'
import type { AppliedRequest } from '../../../src/store/index.js'
import { check, Invariants } from '../../raft/core/invariants.js'
import { ClockWatch, type ClockWatchOptions } from './clock-watch.js'
import type { Findings } from './findings.js'
import { RevisionWatch } from './history.js'
import { LedgerWatch } from './ledger-watch.js'
import { checkNonVoterFollows, describeMembership, MembersWatch } from './members-watch.js'
import type { NodeView } from './node-view.js'
import type { Trace } from './trace.js'
import { WebhookWatch } from './webhook-watch.js'

/** A node's role, term and commit index when it was last checked. */
type LastStatus = Pick<RaftNodeStatus, 'role' | 'term' | 'commit'> & { readonly view: NodeView }

export type ObserverOptions = {
  /** The cluster's initial members. */
  readonly founders: Membership
  /** The most that a learner may lag when it is promoted; null turns the check off. */
  readonly lagMax: number | null
  readonly clocks: ClockWatchOptions
  /** Whether the reference model knows the commands that will be applied. */
  readonly hasModel: boolean
}

export class Observer {
  readonly views = new Map<NodeId, NodeView>()
  readonly ledger: LedgerWatch
  readonly webhooks = new WebhookWatch()
  readonly history = new RevisionWatch()
  readonly members: MembersWatch
  /** Terms that had a leader. */
  readonly termsWithLeader = new Set<number>()
  /** Nodes that have learned, since their last start, that they were removed. */
  readonly retired = new Set<NodeId>()
  /** Votes waiting for the disk. A node that learns of its removal meanwhile still sends them, which is harmless. */
  readonly #votesUnderWay = new Set<string>()
  /** Members that the member list has ever named as voters. */
  readonly #intendedVoters = new Set<NodeId>()
  readonly #clocks: ClockWatch
  readonly #raft: Invariants
  readonly #lastStatuses = new Map<NodeId, LastStatus>()
  readonly #findings: Findings
  readonly #trace: Trace

  constructor(
    { founders, lagMax, clocks, hasModel }: ObserverOptions,
    { findings, trace }: { readonly findings: Findings; readonly trace: Trace },
  ) {
    this.#findings = findings
    this.#trace = trace
    this.ledger = new LedgerWatch(hasModel)
    this.#clocks = new ClockWatch(clocks)
    // The quorum check is turned off here and left to `members`, which follows membership changes.
    this.#raft = new Invariants(this.views, false)
    this.members = new MembersWatch(founders, this.views, lagMax)
  }

  /** A restarted node must remember the term, vote and commit index on its disk. */
  started(view: NodeView): void {
    this.retired.delete(view.nodeId)
    this.#findings.guard(() => {
      const before = this.views.get(view.nodeId)?.disk.hardState
      this.views.set(view.nodeId, view)
      const { hardState } = view.disk
      const { term, vote, commit } = view.core.status()
      const { nodeId } = view
      check(term === hardState.term, `node ${nodeId} came back in term ${term}`)
      check(vote === hardState.vote, `node ${nodeId} came back and has forgotten its vote`)
      check(
        commit >= hardState.commit,
        `node ${nodeId} came back and has forgotten what it committed`,
      )
      check(before === undefined || before.term <= term, `node ${nodeId} went back to term ${term}`)
    })
  }

  /** Called with each Ready (a batch of writes and messages) that a node's driver takes from its Raft core. */
  took(view: NodeView, ready: Ready): void {
    if (!this.retired.has(view.nodeId))
      for (const message of ready.write?.messages ?? [])
        if (isVote(message)) this.#votesUnderWay.add(keyOf(message))
    this.#findings.guard(() => {
      this.#raft.afterTake(view, ready)
      this.#raft.afterStep(view)
      this.#checkMatchIndexesAreDurable(view)
      this.#checkCommitsOwnTerm(view)
      checkNonVoterFollows(view.core.status())
      this.#checkOnePendingChange(view, ready)
    })
    const { status } = ready
    if (status?.role !== 'leader') return
    this.termsWithLeader.add(status.term)
    this.#trace.add(view.nodeId, `leads term ${status.term}`)
  }

  sent(messages: readonly Message[]): void {
    this.#findings.guard(() => {
      for (const message of messages) {
        this.#raft.beforeSend(message)
        this.#checkRemovedNodeDoesNotVote(message)
      }
    })
  }

  /** @param commandResults one for each command among the entries, in order */
  applied(
    nodeId: NodeId,
    entries: readonly ApplyEntry[],
    commandResults: readonly AppliedRequest[],
  ): void {
    this.#findings.guard(() => {
      let next = 0
      for (const entry of entries) {
        const outcome = entry.kind === 'command' ? (commandResults[next++]?.outcome ?? null) : null
        const isNew = entry.index > this.ledger.index
        if (isNew) this.#clocks.applied(entry, this.members.recentVoters)
        if (isNew) this.#checkNonVotersStay(entry)
        this.members.applied(nodeId, entry)
        this.ledger.applied(nodeId, entry, outcome)
        if (isNew && entry.membership !== null)
          this.#trace.add(nodeId, `applies ${entry.index}: ${describeMembership(entry.membership)}`)
      }
    })
  }

  /** A node that joined as a non-voter gets no vote until an administrator promotes it. */
  #checkNonVotersStay({ index, membership }: ApplyEntry): void {
    for (const { nodeId, nonVoting } of this.ledger.clusterMembers) {
      if (nonVoting !== true) this.#intendedVoters.add(nodeId)
      else if (membership?.voters.includes(nodeId))
        check(this.#intendedVoters.has(nodeId), `non-voter ${nodeId} gets a vote at ${index}`)
    }
  }

  /** A node that knows it was removed neither requests nor grants votes. */
  #checkRemovedNodeDoesNotVote(message: Message): void {
    const { from } = message
    if (!this.retired.has(from) || !isVote(message)) return
    const wasUnderWay = this.#votesUnderWay.has(keyOf(message))
    check(wasUnderWay, `removed node ${from} takes part in an election`)
  }

  /** A leader's match index for a peer is on that peer's disk, unless a later term has overwritten it. */
  #checkMatchIndexesAreDurable(view: NodeView): void {
    const { role, term, progress } = view.core.status()
    if (role !== 'leader') return
    for (const { nodeId, match } of progress) {
      const peer = this.views.get(nodeId)
      if (peer === undefined || peer.disk.hardState.term > term) continue
      check(
        match <= peer.lastDurable,
        `leader ${view.nodeId} counts on ${match} at ${nodeId}, whose disk ends at ${peer.lastDurable}`,
      )
    }
  }

  /** Raft §5.4.2: a leader only advances its commit index to entries of its own term. */
  #checkCommitsOwnTerm(view: NodeView): void {
    const { role, term, commit } = view.core.status()
    const before = this.#lastStatuses.get(view.nodeId)
    this.#lastStatuses.set(view.nodeId, { view, role, term, commit })
    if (role !== 'leader' || before?.view !== view || before.role !== 'leader') return
    if (before.term !== term || before.commit === commit) return
    const entryTerm = view.termAt(commit)
    check(
      entryTerm === undefined || entryTerm === term,
      `leader ${view.nodeId} of term ${term} commits up to ${commit}, which is from term ${entryTerm}`,
    )
  }

  /** A leader starts no membership change before the previous one is applied. */
  #checkOnePendingChange(view: NodeView, { write }: Ready): void {
    const { role, term, applied } = view.core.status()
    if (role !== 'leader' || write === null) return
    const pending = write.entries.filter(
      entry => entry.kind === 'membership' && entry.index > applied && entry.term === term,
    )
    check(pending.length <= 1, `leader ${view.nodeId} has ${pending.length} changes under way`)
  }
}

/** Whether the message requests or grants a vote. */
function isVote(message: Message): boolean {
  return message.type === 'vote' || (message.type === 'vote-response' && message.granted)
}

function keyOf({ type, from, to, term }: Message): string {
  return `${type} ${from} ${to} ${term}`
}
