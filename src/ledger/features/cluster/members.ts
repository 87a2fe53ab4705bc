// The rules of the commands that edit the address book.

import { becauseIt } from '../../../lib/index.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { type Decision, done, invalid, type Refused, refuse } from '../../core/decision.js'
import type { Member } from '../../core/entities.js'
import { AddressBook, type MemberList } from './address-book.js'
import { type AddMemberCommand, MEMBERS_MAX, type RemoveMemberCommand } from './commands.js'
import { joinsAsVoter } from './voting.js'

const ADDRESS_LENGTH_MAX = 300

/** `member.update` later binds the new id to the first data directory seen with it. */
export function addMember(context: CommandContext, command: AddMemberCommand): Decision {
  const { nodeId, raftAddress, apiAddress } = command
  const book = new AddressBook(context)
  const refused = checkAddition(book, command)
  if (refused !== null) return refused
  putNewMember(book, { nodeId, raftAddress, apiAddress, dataUuid: null }, command)
  return done()
}

export function checkAddition(
  book: MemberList,
  command: Omit<AddMemberCommand, 'type'>,
): Refused | null {
  const { nodeId, replaces } = command
  if (book.state.cluster === null)
    return invalid('node_id', nodeId, 'the cluster is not founded yet')
  // `inPlace`: the new member takes over the address of the one it replaces.
  const addressSharedWith = command.inPlace === true ? replaces : null
  const refused =
    checkNewMember(book, nodeId) ??
    checkAddresses(book, [nodeId, addressSharedWith], command) ??
    book.checkNoChangeUnderWay(replaces)
  if (refused !== null || replaces === null) return refused
  if (book.find(replaces) === null) return refuse({ code: 'member-not-found', nodeId: replaces })
  const lastVoter = command.voting === false ? book.checkVoterRemains(replaces) : null
  return lastVoter ?? book.checkRemovedLimit()
}

/** Call `checkAddition` first. */
export function putNewMember(
  book: AddressBook,
  newcomer: Member,
  request: Pick<AddMemberCommand, 'replaces' | 'voting'>,
): void {
  const { replaces } = request
  const member: Member = joinsAsVoter(request, book.members)
    ? newcomer
    : { ...newcomer, nonVoting: true }
  const old = replaces === null ? null : book.find(replaces)
  book.put(old === null ? member : { ...member, replaces: old.nodeId }, 'member.added')
  if (old !== null) book.put({ ...old, leaving: true }, 'member.leaving')
}

/** Removes a member that never connected, even during another change: it has no vote. One that it was to replace stays. */
export function cancelUnconnected(book: AddressBook, nodeId: number): void {
  const existing = book.find(nodeId)
  if (existing === null || existing.dataUuid !== null || existing.leaving === true) return
  if (book.checkRemovedLimit() !== null) return
  const { replaces, ...member } = existing
  const replaced = replaces === undefined ? null : book.find(replaces)
  if (replaced !== null) book.put(withoutRemoval(replaced), 'member.changed')
  book.put({ ...member, leaving: true }, 'member.leaving')
}

function checkNewMember(book: MemberList, nodeId: number): Refused | null {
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
    const refused = book.checkNoChangeUnderWay(nodeId)
    if (refused !== null) return refused
    if (book.members.length === 1) return refuse({ code: 'last-member', nodeId })
    const lastVoter = book.checkVoterRemains(nodeId)
    if (lastVoter !== null) return lastVoter
  } else {
    // The replacement is cancelled, so the old node stays.
    book.put(withoutRemoval(replaced), 'member.changed')
  }
  book.put({ ...member, leaving: true, ...forced }, 'member.leaving')
  return done()
}

/**
 * Records whether the member should vote, which also cancels a pending change in the other direction. It is allowed
 * while other members are leaving, because a promotion may be what their removal waits for. Idempotent.
 */
export function setVoting(
  context: CommandContext,
  { nodeId, voting, forced }: Command<'member.set-voting'>,
): Decision {
  const book = new AddressBook(context)
  const existing = book.find(nodeId)
  if (existing === null) return refuse({ code: 'member-not-found', nodeId })
  if (existing.leaving === true) return book.refuseWhileLeaving(nodeId)
  const lastVoter = voting ? null : book.checkVoterRemains(nodeId)
  if (lastVoter !== null) return lastVoter
  const changed: Member = voting
    ? promoted(existing)
    : { ...existing, nonVoting: true, ...(forced && { forcedDemotion: true }) }
  const isUnchanged =
    changed.nonVoting === existing.nonVoting &&
    changed.forcedDemotion === existing.forcedDemotion &&
    changed.invited === existing.invited
  if (!isUnchanged) book.put(changed, 'member.changed')
  return done()
}

/** A node that has connected loses `invited`, so that an explicit promotion does not wait for a third voter. */
function promoted({ nonVoting: _, forcedDemotion: __, invited, ...member }: Member): Member {
  return invited && member.dataUuid === null ? { ...member, invited } : member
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
export function checkAddresses(
  book: MemberList,
  allowed: readonly (number | null)[],
  { raftAddress, apiAddress = '' }: Partial<Pick<Member, 'raftAddress' | 'apiAddress'>>,
): Refused | null {
  if (apiAddress.length > ADDRESS_LENGTH_MAX)
    return invalid('api_addr', apiAddress, becauseIt('characters-max', { max: ADDRESS_LENGTH_MAX }))
  if (raftAddress === undefined) return null
  if (raftAddress === '' || raftAddress.length > ADDRESS_LENGTH_MAX)
    return invalid('addr', raftAddress, `it must have 1 to ${ADDRESS_LENGTH_MAX} characters`)
  const holder = book.members.find(
    member => !allowed.includes(member.nodeId) && member.raftAddress === raftAddress,
  )
  if (holder === undefined) return null
  return refuse({ code: 'member-address-taken', raftAddress, nodeId: holder.nodeId })
}
