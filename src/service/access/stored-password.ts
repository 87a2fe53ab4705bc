// Decides which users may sign in with a locally stored password. The sessions of those users do not depend on a recent
// sign-in at an identity provider.
import { lossOf, NO_PASSWORD, type User } from '../../ledger/index.js'
import type { IdentityTools } from '../ports.js'
import type { Service } from '../service.js'

export function hasProvider({ providers }: IdentityTools): boolean {
  return (providers?.oidc ?? providers?.ldap ?? null) !== null
}

/**
 * By default, a user from an identity provider may not use a stored password, because it would still work after the
 * user has left the company. The exception is when no provider is configured any more, which leaves no other way to
 * sign in. If `auth.password_users` is set, exactly the users that it lists may use one.
 */
export function mayUseStoredPassword(tools: IdentityTools, user: User): boolean {
  const named = tools.providers?.rules.passwordUsers ?? null
  if (named === null) return user.identity === null || !hasProvider(tools)
  return named.some(name => lowerCase(name) === lowerCase(user.username))
}

/** Whether the user has no other way to sign in. */
export function dependsOnProvider(tools: IdentityTools, user: User): boolean {
  return user.passwordHash === NO_PASSWORD || !mayUseStoredPassword(tools, user)
}

/**
 * Whether the user was deleted or deactivated, or depends on an identity provider and has not signed in there recently
 * enough. Without that time limit, someone who was removed from the provider could stay signed in forever.
 */
export function isSessionOver(service: Service, user: User | null): boolean {
  const needsProvider = user?.identity && dependsOnProvider(service.internal.identity, user)
  return lossOf(user, { timeMs: needsProvider ? service.nowMs() : null }) !== null
}

/** Lowercases only ASCII letters, matching how user names are compared in the replicated state. */
export function lowerCase(username: string): string {
  return username.replace(/[A-Z]/g, letter => letter.toLowerCase())
}
