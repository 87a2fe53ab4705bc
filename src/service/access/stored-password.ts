// Who may sign in with a password that is stored here, and whose sessions therefore outlast the provider's time.
import { lossOf, NO_PASSWORD, type User } from '../../ledger/index.js'
import type { IdentityTools } from '../ports.js'
import type { Service } from '../service.js'

export function hasProvider({ providers }: IdentityTools): boolean {
  return (providers?.oidc ?? providers?.ldap ?? null) !== null
}

/**
 * A provider's user has none, or it would outlast leaving the company. `auth.password_users` can name exceptions, and
 * without a provider nothing else is left.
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

/** Else somebody whom the provider no longer knows could stay signed in for good. */
export function isSessionOver(service: Service, user: User | null): boolean {
  const isBound = user?.identity && dependsOnProvider(service.internal.identity, user)
  return lossOf(user, { timeMs: isBound ? service.nowMs() : null }) !== null
}

/** Lowercases only ASCII letters, matching how user names are compared in the replicated state. */
export function lowerCase(username: string): string {
  return username.replace(/[A-Z]/g, letter => letter.toLowerCase())
}
