// The rules that make, use, revoke and end invitations.

import { assert, becauseIt } from '../../../lib/index.js'
import type { IdentityView } from '../../core/access/identities.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { type Decision, done, invalid, type Refused, refuse } from '../../core/decision.js'
import type { ClusterIdentity } from '../../core/ports.js'
import type { Image } from '../../declarations/image.js'
import { isoTime } from '../../declarations/iso-time.js'
import type { ChangeAction } from '../kinds.js'
import { AddressBook, MemberList } from './address-book.js'
import {
  hasExpired,
  INVITATION_TTL_MS,
  INVITATIONS_MAX,
  type Invitation,
  invitationId,
  isForgotten,
  isRevoked,
} from './invitations.js'
import {
  cancelUnconnected,
  checkAddition,
  checkAddresses,
  putNewMember,
  updateMember,
} from './members.js'

/** A request to join that would be accepted. If the invitation has a `use`, the same newcomer is asking again. */
export type Joining = {
  readonly ok: true
  readonly invitation: Invitation
  readonly nodeId: number
}

export function createInvitations(
  context: CommandContext,
  { hashes, replaces, voting }: Command<'invitation.create'>,
): Decision {
  const book = new AddressBook(context)
  const count = hashes.length
  if (context.state.cluster === null)
    return invalid('count', count, 'the cluster is not founded yet')
  if (count === 0) return invalid('count', count, becauseIt('at-least', { min: 1 }))
  if (replaces !== null && count > 1)
    return invalid('count', count, 'it must be 1, as one node replaces another')
  if (replaces !== null && book.find(replaces) === null)
    return refuse({ code: 'member-not-found', nodeId: replaces })
  const lastVoter = replaces !== null && voting === false ? book.checkVoterRemains(replaces) : null
  if (lastVoter !== null) return lastVoter
  const existing = invitationsOf(context)
  const { timeMs: createdMs, origin, creatorId: userId, callerTokenId: apiTokenId } = context
  const made = hashes.map(
    (hash): Invitation => ({
      hash,
      createdMs,
      createdBy: origin.actor,
      ...(userId === null ? {} : { maker: { userId, apiTokenId } }),
      replaces,
      ...(voting === undefined ? {} : { voting }),
      use: null,
      ended: null,
    }),
  )
  const all = [...existing, ...made]
  if (new Set(all.map(invitationId)).size < all.length)
    return invalid('count', count, 'an id came up twice; try again')
  const excess = Math.max(0, all.length - INVITATIONS_MAX)
  const dropped = existing.filter(each => isSpent(each, context)).slice(0, excess)
  if (dropped.length < excess) return refuse({ code: 'too-many-invitations', max: INVITATIONS_MAX })
  save(
    context,
    all.filter(each => !dropped.includes(each)),
  )
  for (const invitation of made) record(context, 'invitation.created', null, invitation)
  return done()
}

/** Whether it can let nobody in any more, and leaves no member to cancel. */
function isSpent(invitation: Invitation, { state, identities, timeMs }: CommandContext): boolean {
  const { use, ended } = invitation
  if (ended !== null) return true
  if (use !== null) return new MemberList(state).find(use.nodeId)?.dataUuid !== null
  return hasExpired(invitation, timeMs) || isRevoked(invitation, identities, timeMs)
}

/** What `invitation.use` would decide. Nodes ask first, so that strangers cannot fill the log. */
export function checkJoining(
  {
    cluster,
    identities,
  }: { readonly cluster: ClusterIdentity | null; readonly identities: IdentityView },
  command: Command<'invitation.use'>,
  nowMs: number,
): Joining | Refused {
  const invitation = cluster?.invitations?.find(({ hash }) => hash === command.hash)
  if (invitation === undefined) return refuse({ code: 'invitation-unknown' })
  const { use } = invitation
  const id = invitationId(invitation)
  if (isRevoked(invitation, identities, nowMs)) return refuse({ code: 'invitation-revoked', id })
  if (use !== null && use.nonceHash !== command.nonceHash)
    return refuse({ code: 'invitation-used', id, nodeId: use.nodeId })
  if (hasExpired(invitation, nowMs)) return refuse({ code: 'invitation-expired', id })
  const book = new MemberList({ cluster })
  if (use !== null) {
    const { nodeId } = use
    const member = book.find(nodeId)
    // Until it has connected, the newcomer may correct its addresses.
    const isElsewhere = member?.dataUuid !== null && member?.raftAddress !== command.raftAddress
    if (member === null || member.leaving === true || isElsewhere)
      return refuse({ code: 'invitation-used', id, nodeId })
    const sharing = [nodeId, member.replaces ?? null]
    return checkAddresses(book, sharing, command) ?? { ok: true, invitation, nodeId }
  }
  const nodeId = Math.max(0, ...book.members.map(member => member.nodeId), ...book.removed) + 1
  const refused = checkAddition(book, { ...invitation, ...command, nodeId, inPlace: true })
  return refused ?? { ok: true, invitation, nodeId }
}

export function useInvitation(
  context: CommandContext,
  command: Command<'invitation.use'>,
): Decision {
  const joining = checkJoining(context.state, command, context.timeMs)
  if (!joining.ok) return joining
  const { invitation, nodeId } = joining
  const { nonceHash, raftAddress, apiAddress } = command
  const book = new AddressBook(context)
  if (invitation.use !== null) {
    if (book.find(nodeId)?.dataUuid !== null) return done()
    return updateMember(context, {
      type: 'member.update',
      nodeId,
      set: { raftAddress, apiAddress },
    })
  }
  change(context, 'invitation.used', invitation, { ...invitation, use: { nodeId, nonceHash } })
  const member = { nodeId, raftAddress, apiAddress, dataUuid: null, invited: true } as const
  putNewMember(book, member, invitation)
  return done()
}

/** Idempotent. A member that it let in stays if it has connected. */
export function revokeInvitation(
  context: CommandContext,
  { id }: Command<'invitation.revoke'>,
): Decision {
  const invitation = invitationsOf(context).find(each => invitationId(each) === id)
  if (invitation === undefined) return refuse({ code: 'invitation-not-found', id })
  if (invitation.ended !== null) return done()
  change(context, 'invitation.revoked', invitation, { ...invitation, ended: 'revoked' })
  if (invitation.use !== null) cancelUnconnected(new AddressBook(context), invitation.use.nodeId)
  return done()
}

export function endInvitations(context: CommandContext): Decision {
  const { timeMs } = context
  const all = invitationsOf(context)
  if (all.length === 0) return done()
  const ending = all.filter(each => each.ended === null && hasExpired(each, timeMs))
  for (const { use } of ending)
    if (use !== null) cancelUnconnected(new AddressBook(context), use.nodeId)
  const kept = all.filter(each => !isForgotten(each, timeMs))
  save(
    context,
    kept.map(each => (ending.includes(each) ? { ...each, ended: 'expired' } : each)),
  )
  return done()
}

function invitationsOf({ state }: CommandContext): readonly Invitation[] {
  return state.cluster?.invitations ?? []
}

function change(
  context: CommandContext,
  action: ChangeAction,
  before: Invitation,
  after: Invitation,
): void {
  save(
    context,
    invitationsOf(context).map(each => (each === before ? after : each)),
  )
  record(context, action, before, after)
}

function save({ rows, state }: CommandContext, invitations: readonly Invitation[]): void {
  assert(state.cluster !== null, 'genesis comes before every invitation')
  const { invitations: _, ...cluster } = state.cluster
  state.cluster = invitations.length === 0 ? cluster : { ...cluster, invitations }
  rows.saveCluster(state.cluster)
}

function record(
  context: CommandContext,
  action: ChangeAction,
  before: Invitation | null,
  after: Invitation,
): void {
  const clusterId = context.state.cluster?.clusterId ?? 0
  context.record(
    action,
    'cluster',
    clusterId,
    before && invitationImage(before),
    invitationImage(after),
  )
}

function invitationImage(invitation: Invitation): Image {
  return {
    invitation_id: invitationId(invitation),
    expires_at: isoTime(invitation.createdMs + INVITATION_TTL_MS),
    replaces: invitation.replaces,
    node_id: invitation.use?.nodeId ?? null,
    ...(invitation.voting === undefined ? {} : { voting: invitation.voting }),
    ...(invitation.ended === 'revoked' ? { revoked: true } : {}),
  }
}
