// Tracks which memberships took effect, and checks that each committed entry is on the synced disks of a quorum of
// voters: of both halves in a joint configuration, not counting learners or removed nodes.
import { isDeepStrictEqual } from 'node:util'
import type { Membership, RaftNodeStatus } from '../../../src/raft/core/index.js'
import type { ApplyEntry } from '../../../src/raft/index.js'
import { check, type ObservedNode } from '../../raft/core/invariants.js'

/** How many entries the leader may append between checking a learner's lag and proposing its promotion. */
const LAG_SLACK_ENTRIES = 20

/** The part of a node's log that survives a power cut. */
export type DurableLog = Pick<ObservedNode, 'lastDurable' | 'durableTermAt'> & {
  readonly disk: Pick<ObservedNode['disk'], 'compacted'>
}

export class MembersWatch {
  /** In log order, starting with the initial membership. */
  readonly #memberships: { readonly index: number; readonly membership: Membership }[]
  readonly #nodes: ReadonlyMap<number, DurableLog>
  /** How many entries a learner may lag behind when it is promoted; null turns the check off. */
  readonly #lagMax: number | null
  #lastIndex = 0

  constructor(
    initialMembership: Membership,
    nodes: ReadonlyMap<number, DurableLog>,
    lagMax: number | null,
  ) {
    this.#memberships = [{ index: 0, membership: initialMembership }]
    this.#nodes = nodes
    this.#lagMax = lagMax
  }

  /** As of the newest entry that any node applied. */
  get membership(): Membership {
    const last = this.#memberships.at(-1)
    if (last === undefined) throw new Error('there is always a membership')
    return last.membership
  }

  /** The voters of the last three memberships, one of which produced the newest entries. */
  get recentVoters(): readonly (readonly number[])[] {
    return this.#memberships
      .slice(-3)
      .map(({ membership }) => [...new Set([...membership.voters, ...membership.votersOutgoing])])
  }

  /** The number of membership changes so far. */
  get changes(): number {
    return this.#memberships.length - 1
  }

  /** @throws if the entry is not on a quorum of disks, or its membership is unsafe or differs between nodes */
  applied(nodeId: number, { index, term, membership }: ApplyEntry): void {
    if (index <= this.#lastIndex) {
      const known = this.#memberships.find(each => each.index === index)?.membership ?? null
      check(
        isDeepStrictEqual(known, membership),
        `node ${nodeId} has another membership at ${index}`,
      )
      return
    }
    this.#lastIndex = index
    this.#checkOnQuorum(index, term, membership)
    if (membership === null) return
    check(
      quorumsOverlap(this.membership, membership),
      `at ${index} a quorum of ${describeMembership(this.membership)} need not overlap one of ${describeMembership(membership)}`,
    )
    this.#checkLearnerLag(index, membership)
    this.#memberships.push({ index, membership })
  }

  /** A learner that the leader promotes automatically must have nearly the whole log on disk. */
  #checkLearnerLag(index: number, { voters }: Membership): void {
    if (this.#lagMax === null) return
    for (const nodeId of voters) {
      if (!this.membership.learners.includes(nodeId)) continue
      const last = this.#nodes.get(nodeId)?.lastDurable ?? 0
      check(
        last >= index - this.#lagMax - LAG_SLACK_ENTRIES,
        `learner ${nodeId} becomes a voter at ${index}, and its log ends at ${last}`,
      )
    }
  }

  /**
   * A leader computes the quorum from the membership it has applied, which is the last one before the entry or the one
   * before that. The entry that leaves a joint configuration always needs a quorum of that joint configuration;
   * otherwise the new voters could take over without entries that the old ones have.
   */
  #checkOnQuorum(index: number, term: number, membership: Membership | null): void {
    const holders = (ids: readonly number[]) =>
      ids.filter(id => this.#holds(this.#nodes.get(id), index, term))
    const isQuorum = ({ voters, votersOutgoing }: Membership) =>
      [voters, votersOutgoing].every(
        half => half.length === 0 || holders(half).length * 2 > half.length,
      )
    const leavesJoint = this.membership.votersOutgoing.length > 0 && membership !== null
    const candidates = this.#memberships.slice(leavesJoint ? -1 : -2).map(each => each.membership)
    check(
      candidates.some(isQuorum),
      `entry ${index} of term ${term} is committed, and only ${holders([...this.#nodes.keys()]).join(', ')} of ${describeMembership(this.membership)} keep it`,
    )
  }

  #holds(node: DurableLog | undefined, index: number, term: number): boolean {
    if (node === undefined) return false
    return node.disk.compacted.index >= index || node.durableTermAt(index) === term
  }
}

/** @throws if a node that has applied the loss of its vote leads or campaigns */
export function checkNonVoterFollows({ nodeId, role, membership }: RaftNodeStatus): void {
  if (membership.learners.includes(nodeId))
    check(role === 'follower', `non-voter ${nodeId} is a ${role}`)
}

export function membersOf({ voters, votersOutgoing, learners }: Membership): readonly number[] {
  return [...new Set([...voters, ...votersOutgoing, ...learners])]
}

/** Whether every quorum of `before` overlaps every quorum of `after`, by brute force over all subsets of nodes. */
function quorumsOverlap(before: Membership, after: Membership): boolean {
  const ids = [...new Set([...membersOf(before), ...membersOf(after)])]
  const sets = Array.from({ length: 2 ** ids.length }, (_, bits) =>
    ids.filter((_, at) => (bits >> at) & 1),
  )
  // Two quorums are disjoint exactly when one lies in the complement of the other.
  return !sets.some(
    set =>
      containsQuorum(before, set) &&
      containsQuorum(
        after,
        ids.filter(id => !set.includes(id)),
      ),
  )
}

function containsQuorum({ voters, votersOutgoing }: Membership, set: readonly number[]): boolean {
  return [voters, votersOutgoing].every(
    half => half.length === 0 || half.filter(id => set.includes(id)).length * 2 > half.length,
  )
}

/** Describes a membership for error messages. */
export function describeMembership({ voters, votersOutgoing, learners }: Membership): string {
  const joint = votersOutgoing.length > 0 ? ` and ${votersOutgoing.join(', ')}` : ''
  const others = learners.length > 0 ? `, learners ${learners.join(', ')}` : ''
  return `voters ${voters.join(', ')}${joint}${others}`
}
