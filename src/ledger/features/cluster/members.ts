// The cluster's address book lists the intended members with their addresses and data directories.
// The Raft configuration follows it.

import { assert } from '../../../lib/index.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { type Decision, done, invalid, type Refused, refuse } from '../../core/decision.js'
import type { Member } from '../../core/entities.js'
import { memberImage } from '../../core/history/images.js'
import type { ChangeAction } from '../kinds.js'
import {
  type AddMemberCommand,
  MEMBERS_MAX,
  REMOVED_MEMBERS_MAX,
  type RemoveMemberCommand,
} from './commands.js'

const ADDRESS_LENGTH_MAX = 300

/** `member.update` later binds the new id to the first data directory seen with it. */
export function addMember(context: CommandContext, command: AddMemberCommand): Decision {
  const { nodeId, raftAddress, apiAddress, replaces } = command
  const book = new AddressBook(context)
  if (context.state.cluster === null)
    return invalid('node_id', nodeId, 'the cluster is not founded yet')
  // `inPlace`: the new member takes over the address of the one it replaces.
  const addressSharedWith = command.inPlace === true ? replaces : null
  const refused =
    checkNewMember(book, nodeId) ?? checkAddresses(book, [nodeId, addressSharedWith], command)
  if (refused !== null) return refused
  const busy = book.checkNoChangeUnderWay()
  if (busy !== null) return busy
  const member: Member = { nodeId, raftAddress, apiAddress, dataUuid: null }
  if (replaces === null) {
    book.put(member, 'member.added')
    return done()
  }
  const old = book.find(replaces)
  if (old === null) return refuse({ code: 'member-not-found', nodeId: replaces })
  const overLimit = book.checkRemovedLimit()
  if (overLimit !== null) return overLimit
  book.put({ ...member, replaces }, 'member.added')
  book.put({ ...old, leaving: true }, 'member.leaving')
  return done()
}

function checkNewMember(book: AddressBook, nodeId: number): Refused | null {
  if (!Number.isSafeInteger(nodeId) || nodeId < 1)
    return invalid('node_id', nodeId, 'it must be a whole number from 1')
  const existing = book.find(nodeId)
  if (existing !== null)
    return refuse({ code: 'member-exists', nodeId, raftAddress: existing.raftAddress })
  if (book.removed.includes(nodeId)) return refuse({ code: 'member-id-used', nodeId })
  if (book.members.length < MEMBERS_MAX) return null
  return refuse({ code: 'too-many-members', what: 'members', max: MEMBERS_MAX })
}

export function updateMember(context: CommandContext, command: Command<'member.update'>): Decision {
  const { nodeId, set } = command
  const book = new AddressBook(context)
  const existing = book.find(nodeId)
  if (existing === null) return refuse({ code: 'member-not-found', nodeId })
  const refused = checkAddresses(book, [nodeId, existing.replaces ?? null], set)
  if (refused !== null) return refused
  if (
    set.dataUuid !== undefined &&
    existing.dataUuid !== null &&
    existing.dataUuid !== set.dataUuid
  )
    return refuse({ code: 'member-other-data', nodeId })
  const changed = { ...existing, ...set }
  const isUnchanged =
    changed.raftAddress === existing.raftAddress &&
    changed.apiAddress === existing.apiAddress &&
    changed.dataUuid === existing.dataUuid
  if (!isUnchanged) book.put(changed, 'member.changed')
  return done()
}

/**
 * Marks the member as leaving; the leader then takes it out of the Raft configuration. With `forced` it does so even if
 * no reachable majority remains. Idempotent.
 */
export function removeMember(context: CommandContext, command: RemoveMemberCommand): Decision {
  const { nodeId } = command
  const forced = command.forced === true ? ({ forced: true } as const) : {}
  const book = new AddressBook(context)
  const existing = book.find(nodeId)
  if (existing === null) return refuse({ code: 'member-not-found', nodeId })
  if (existing.leaving === true) {
    if (existing.forced !== command.forced && command.forced === true)
      book.put({ ...existing, ...forced }, 'member.leaving')
    return done()
  }
  const overLimit = book.checkRemovedLimit()
  if (overLimit !== null) return overLimit
  const { replaces, ...member } = existing
  const replaced = replaces === undefined ? null : book.find(replaces)
  if (replaced === null) {
    const refused = book.checkNoChangeUnderWay()
    if (refused !== null) return refused
    if (book.members.length === 1) return refuse({ code: 'last-member', nodeId })
  } else {
    // The replacement is cancelled, so the old node stays.
    book.put(withoutRemoval(replaced), 'member.changed')
  }
  book.put({ ...member, leaving: true, ...forced }, 'member.leaving')
  return done()
}

/** Cancels a pending removal. Once the node is removed, it can only rejoin under a new id. */
export function keepMember(context: CommandContext, { nodeId }: Command<'member.keep'>): Decision {
  const book = new AddressBook(context)
  const existing = book.find(nodeId)
  if (existing === null) return refuse({ code: 'member-not-found', nodeId })
  if (existing.leaving !== true) return refuse({ code: 'member-not-leaving', nodeId })
  book.put(withoutRemoval(existing), 'member.changed')
  const successor = book.members.find(member => member.replaces === nodeId)
  if (successor === undefined) return done()
  // The old node stays, so the one that was to replace it must leave.
  const overLimit = book.checkRemovedLimit()
  if (overLimit !== null) return overLimit
  const { replaces: _, ...member } = successor
  book.put({ ...member, leaving: true }, 'member.leaving')
  return done()
}

function withoutRemoval(member: Member): Member {
  const { leaving: _, forced: __, ...rest } = member
  return rest
}

/** Proposed by the leader once the node is out of the Raft configuration. */
export function forgetMember(
  context: CommandContext,
  { nodeId }: Command<'member.forget'>,
): Decision {
  const book = new AddressBook(context)
  const existing = book.find(nodeId)
  if (existing === null)
    return book.removed.includes(nodeId) ? done() : refuse({ code: 'member-not-found', nodeId })
  if (existing.leaving !== true) return refuse({ code: 'member-not-leaving', nodeId })
  book.remove(existing)
  for (const member of book.members) {
    if (member.replaces !== nodeId) continue
    const { replaces: _, ...successor } = member
    book.put(successor, 'member.changed')
  }
  return done()
}

/** @param allowed ids of the nodes that are allowed to have the same Raft address */
function checkAddresses(
  book: AddressBook,
  allowed: readonly (number | null)[],
  { raftAddress, apiAddress = '' }: Partial<Pick<Member, 'raftAddress' | 'apiAddress'>>,
): Refused | null {
  if (apiAddress.length > ADDRESS_LENGTH_MAX)
    return invalid('api_addr', apiAddress, `it must have at most ${ADDRESS_LENGTH_MAX} characters`)
  if (raftAddress === undefined) return null
  if (raftAddress === '' || raftAddress.length > ADDRESS_LENGTH_MAX)
    return invalid('addr', raftAddress, `it must have 1 to ${ADDRESS_LENGTH_MAX} characters`)
  const holder = book.members.find(
    member => !allowed.includes(member.nodeId) && member.raftAddress === raftAddress,
  )
  if (holder === undefined) return null
  return refuse({ code: 'member-address-taken', raftAddress, nodeId: holder.nodeId })
}

/** Edits the address book, recording every change in history. */
class AddressBook {
  constructor(readonly context: CommandContext) {}

  get members(): readonly Member[] {
    return this.context.state.cluster?.members ?? []
  }

  get removed(): readonly number[] {
    return this.context.state.cluster?.removed ?? []
  }

  find(nodeId: number): Member | null {
    return this.members.find(member => member.nodeId === nodeId) ?? null
  }

  /** Refuses while another change is under way. */
  checkNoChangeUnderWay(): Refused | null {
    const leaving = this.members.find(member => member.leaving === true)
    if (leaving === undefined) return null
    return refuse({ code: 'member-change-under-way', nodeId: leaving.nodeId })
  }

  /** Ids of removed nodes are kept for ever, so their number is limited. */
  checkRemovedLimit(): Refused | null {
    if (this.removed.length < REMOVED_MEMBERS_MAX) return null
    return refuse({ code: 'too-many-members', what: 'removed', max: REMOVED_MEMBERS_MAX })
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
