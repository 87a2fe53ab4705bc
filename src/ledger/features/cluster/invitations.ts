// An invitation lets one machine join. The cluster's record keeps the hash of its secret; the secret is only in the token.

import type { IdentityView } from '../../core/access/identities.js'
import { lossOf } from '../../core/access/lost-access.js'
import type { Member } from '../../core/entities.js'
import { shouldVote } from './voting.js'

export const INVITATION_TTL_MS = 3_600_000
/** How many are kept, open or not. Few, as the cluster's record is written with every batch of entries. */
export const INVITATIONS_MAX = 20
/** How long one is kept after its hour, so that a late newcomer is told what became of it. */
const REMEMBERED_MS = 24 * 3_600_000
const ID_DIGITS = 8

export type Invitation = {
  /** SHA-256 of its secret, in hex. */
  readonly hash: string
  readonly createdMs: number
  readonly createdBy: string
  /** The signed-in user, and the permanent token if one was used. */
  readonly maker?: { readonly userId: number; readonly apiTokenId: number | null }
  /** The member that the newcomer replaces. */
  readonly replaces: number | null
  /** Present only if the request stated it; `joinsAsVoter` gives the effective setting. */
  readonly voting?: boolean
  /** Who used it. Only the holder of that nonce may repeat the request. */
  readonly use: { readonly nodeId: number; readonly nonceHash: string } | null
  /** `expired` is set by the leader, a little after `hasExpired`. */
  readonly ended: 'expired' | 'revoked' | null
}

export type InvitationRefusal =
  | { readonly code: 'invitation-not-found'; readonly id: string }
  /** No invitation has this secret. */
  | { readonly code: 'invitation-unknown' }
  | { readonly code: 'invitation-expired'; readonly id: string }
  | { readonly code: 'invitation-revoked'; readonly id: string }
  | { readonly code: 'invitation-used'; readonly id: string; readonly nodeId: number }
  | { readonly code: 'too-many-invitations'; readonly max: number }

export function invitationId({ hash }: Pick<Invitation, 'hash'>): string {
  return `inv_${hash.slice(0, ID_DIGITS)}`
}

export function hasExpired(invitation: Invitation, nowMs: number): boolean {
  return invitation.ended === 'expired' || ageMs(invitation, nowMs) >= INVITATION_TTL_MS
}

/** It works only while its maker could make it again: otherwise a former admin could still fetch the secret. */
export function isRevoked(
  { ended, maker, createdMs }: Invitation,
  identities: IdentityView,
  timeMs: number,
): boolean {
  if (ended !== null || maker === undefined) return ended === 'revoked'
  const { userId, apiTokenId } = maker
  const isTokenGone = apiTokenId !== null && identities.apiToken(apiTokenId) === null
  const user = identities.user(userId)
  // So an intruder's invitation stays dead when the account gets a new password, or is switched on again.
  // A time in the future comes from a clock that was wrong, and is no change.
  if (user !== null && user.updatedMs > createdMs && user.updatedMs <= timeMs) return true
  if (lossOf(user, { timeMs, isRevoked: isTokenGone }) !== null) return true
  return !identities.rightsOf(userId, null).permits('admin')
}

export function isForgotten(invitation: Invitation, nowMs: number): boolean {
  return ageMs(invitation, nowMs) >= INVITATION_TTL_MS + REMEMBERED_MS
}

/** When `invitation.end` has something to do: 0 or less = now, Infinity = never. */
export function msUntilInvitationsEnd(invitations: readonly Invitation[], nowMs: number): number {
  const msLeft = (invitation: Invitation) =>
    INVITATION_TTL_MS + (invitation.ended === null ? 0 : REMEMBERED_MS) - ageMs(invitation, nowMs)
  return Math.min(...invitations.map(msLeft))
}

/** Counts both ways, so that one made under a clock far ahead does not outlast the correction. */
function ageMs({ createdMs }: Invitation, nowMs: number): number {
  return Math.abs(nowMs - createdMs)
}

/** Whether this learner must not get its vote alone: two voters bear no failure, and have twice the chance of one. */
export function awaitsPartner(
  { invited, replaces, nonVoting }: Pick<Member, 'invited' | 'replaces' | 'nonVoting'>,
  members: readonly Member[],
  voters: readonly number[],
): boolean {
  const [voter] = voters
  if (invited !== true || nonVoting || voters.length !== 1 || replaces === voter) return false
  // A sole voter that is being removed or demoted needs somebody to hand over to.
  const losesVote = members.some(member => member.nodeId === voter && !shouldVote(member))
  return !losesVote || members.some(member => member.replaces === voter && shouldVote(member))
}
