// Decides whether a session, token, watch, webhook, share, job or rule may still act on behalf of its user.

import { type IdentityView, isPast } from './identities.js'
import type { User } from './identity.js'
import type { Rights } from './rights.js'

export const losses = [
  'user-deleted',
  'user-inactive',
  'token-revoked',
  'provider-time-over',
  'right-lost',
] as const
export type Loss = (typeof losses)[number]

export type Acting = {
  /**
   * The time to compare with the user's deadline for signing in at the identity provider again (`tokensUntilMs`), or
   * null if that deadline does not apply.
   */
  readonly timeMs: number | null
  /** Whether the token or session behind it was revoked. */
  readonly isRevoked?: boolean
  /**
   * The right that the user must still have. `read` and `update` must come from the role, and so apply everywhere.
   * `manage` is needed in only one place, so a grant is enough.
   */
  readonly needs?: { readonly right: 'read' | 'update' | 'manage'; readonly of: Rights }
}

/**
 * @param user null if the user was deleted
 * @returns the reason why acting for the user must stop, or null if it may continue
 */
export function lossOf(user: User | null, { timeMs, isRevoked, needs }: Acting): Loss | null {
  if (user === null) return 'user-deleted'
  if (!user.isActive) return 'user-inactive'
  if (isRevoked === true) return 'token-revoked'
  if (timeMs !== null && isPast(user.tokensUntilMs, timeMs)) return 'provider-time-over'
  if (needs === undefined) return null
  const { right, of: rights } = needs
  const hasRight = right === 'manage' ? rights.levelMax === 'manage' : rights.permits(right)
  return hasRight ? null : 'right-lost'
}

/**
 * The check for shares, rules and tag jobs. They depend on their user but not on a token, and need a permission that
 * applies everywhere.
 */
export function mayActFor(
  identities: Pick<IdentityView, 'user' | 'rightsOf'>,
  userId: number,
  { right, timeMs }: { readonly right: 'read' | 'update'; readonly timeMs: number | null },
): boolean {
  const needs = { right, of: identities.rightsOf(userId, null) }
  return lossOf(identities.user(userId), { timeMs, needs }) === null
}
