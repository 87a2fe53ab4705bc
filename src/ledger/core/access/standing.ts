// Decides whether something may still act for a person: a session, token, watch, webhook, share, job or rule.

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
  /** null where the provider's time does not count. */
  readonly timeMs: number | null
  /** Whether the token or session behind it was revoked. */
  readonly isRevoked?: boolean
  /** `read` and `update` are needed by role, everywhere. `manage` is needed somewhere, so a grant will do. */
  readonly needs?: { readonly right: 'read' | 'update' | 'manage'; readonly of: Rights }
}

/** @param user null if deleted @returns why it must stop; null if it may go on */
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

/** For what follows its user and no token, and needs a permission everywhere: shares, rules and tag jobs. */
export function mayActFor(
  identities: Pick<IdentityView, 'user' | 'rightsOf'>,
  userId: number,
  { right, timeMs }: { readonly right: 'read' | 'update'; readonly timeMs: number | null },
): boolean {
  const needs = { right, of: identities.rightsOf(userId, null) }
  return lossOf(identities.user(userId), { timeMs, needs }) === null
}
