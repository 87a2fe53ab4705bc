// The cluster's address book lists the intended members with their addresses and data directories.
// The Raft configuration follows it.

import { assert } from '../../../lib/index.js'
import type { CommandContext } from '../../core/command-context.js'
import { type Refused, refuse } from '../../core/decision.js'
import type { Member } from '../../core/entities.js'
import { memberImage } from '../../core/history/images.js'
import type { ClusterIdentity } from '../../core/ports.js'
import { NAMED_SUCCESSOR_VERSION } from '../../declarations/command-versions.js'
import type { ChangeAction } from '../kinds.js'
import { REMOVED_MEMBERS_MAX } from './commands.js'
import { shouldVote } from './voting.js'

/** Reads the address book. */
export class MemberList {
  constructor(readonly state: { readonly cluster: ClusterIdentity | null }) {}

  get members(): readonly Member[] {
    return this.state.cluster?.members ?? []
  }

  get removed(): readonly number[] {
    return this.state.cluster?.removed ?? []
  }

  find(nodeId: number): Member | null {
    return this.members.find(member => member.nodeId === nodeId) ?? null
  }

  /** Refuses to take the vote of the only member that is meant to keep one. */
  checkVoterRemains(nodeId: number): Refused | null {
    const voters = this.members.filter(shouldVote)
    const isLast = voters.length === 1 && voters[0]?.nodeId === nodeId
    return isLast ? refuse({ code: 'no-voter-left', nodeId }) : null
  }

  /**
   * Refuses while another change is under way. A non-voter that is leaving blocks only changes to itself and to its
   * replacement, so that an unreachable branch office cannot prevent the repair of the voters.
   * @param nodeId the existing member that the new change affects, if any
   */
  checkNoChangeUnderWay(nodeId: number | null): Refused | null {
    const affected = nodeId === null ? [] : [nodeId, this.find(nodeId)?.replaces]
    const leaving = this.members.find(
      member => member.leaving && (!member.nonVoting || affected.includes(member.nodeId)),
    )
    return leaving === undefined ? null : this.refuseWhileLeaving(leaving.nodeId)
  }

  refuseWhileLeaving(nodeId: number): Refused {
    const successor = this.members.find(member => member.replaces === nodeId)
    const namesSuccessor = (this.state.cluster?.commandVersion ?? 0) >= NAMED_SUCCESSOR_VERSION
    const replacement = namesSuccessor && successor && { replacedBy: successor.nodeId }
    return refuse({ code: 'member-change-under-way', nodeId, ...replacement })
  }

  /** Ids of removed nodes are kept for ever, so their number is limited. */
  checkRemovedLimit(): Refused | null {
    if (this.removed.length < REMOVED_MEMBERS_MAX) return null
    return refuse({ code: 'too-many-members', what: 'removed', max: REMOVED_MEMBERS_MAX })
  }
}

/** Edits the address book, recording every change in history. */
export class AddressBook extends MemberList {
  constructor(readonly context: CommandContext) {
    super(context.state)
  }

  put(member: Member, action: ChangeAction): void {
    const before = this.find(member.nodeId)
    this.record(action, before, member)
    const others = this.members.filter(other => other.nodeId !== member.nodeId)
    this.save([...others, member], this.context.state.cluster?.removed)
  }

  remove(member: Member): void {
    this.record('member.removed', member, null)
    const removed = [...this.removed, member.nodeId].sort((left, right) => left - right)
    this.save(
      this.members.filter(other => other.nodeId !== member.nodeId),
      removed,
    )
  }

  private save(members: readonly Member[], removed: readonly number[] | undefined): void {
    const { rows, state } = this.context
    const { cluster } = state
    assert(cluster !== null, 'genesis comes before every change of members')
    const sorted = [...members].sort((left, right) => left.nodeId - right.nodeId)
    const saved = { ...cluster, members: sorted, ...(removed === undefined ? {} : { removed }) }
    rows.saveCluster(saved)
    state.cluster = saved
  }

  private record(action: ChangeAction, before: Member | null, after: Member | null): void {
    this.context.record(
      action,
      'cluster',
      this.context.state.cluster?.clusterId ?? 0,
      before === null ? null : memberImage(before),
      after === null ? null : memberImage(after),
    )
  }
}
