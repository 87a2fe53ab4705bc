// Records successful and failed logins in the replicated state, so limits apply across all nodes.

import type { Identities } from '../../core/access/identities.js'
import type { LoginFailures, User } from '../../core/access/identity.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { answer, type Decision, refuse } from '../../core/decision.js'
import { LOGIN_FAILURES_MAX } from './commands.js'
import { replaceUser } from './users.js'

export function recordLogin(context: CommandContext, command: Command<'login.record'>): Decision {
  // `renewedHash` is the same password hashed with the current parameters, or null to keep the stored hash.
  const { userId, failuresKey, renewedHash } = command
  const user = context.identities.user(userId)
  if (user === null) return refuse({ code: 'user-not-found', id: userId })
  if (!user.isActive || user.isService) return refuse({ code: 'not-signed-in' })
  context.identities.deleteLoginFailures(failuresKey)
  return replaceUser(context, 'user.logged-in', user, {
    ...user,
    lastLoginMs: context.timeMs,
    passwordHash: renewedHash ?? user.passwordHash,
    failedLogins: 0,
    lockedUntilMs: null,
    revision: context.revision,
  })
}

/** Counts the failure per (username, client address), and against the account if it exists. */
export function recordLoginFailure(
  context: CommandContext,
  command: Command<'login.fail'>,
): Decision {
  const failures = countFailure(context, command)
  const { userId } = command
  const user = userId === null ? null : context.identities.user(userId)
  const lockedUntilMs = user === null ? null : countAccountFailure(context, user, command)
  return answer({ type: 'login', failures, lockedUntilMs })
}

/** `failuresKey` identifies the (username, client address) pair. @returns its failures in the current window */
function countFailure(
  { identities, timeMs }: CommandContext,
  { failuresKey: key, windowMs }: Command<'login.fail'>,
): number {
  const previous = identities.loginFailures(key)
  const isInWindow = previous !== null && previous.sinceMs > timeMs - windowMs
  if (previous === null && identities.loginFailureCount >= LOGIN_FAILURES_MAX) {
    identities.deleteLoginFailures(oldestFailures(identities).key)
  }
  const failures = isInWindow
    ? { ...previous, count: previous.count + 1 }
    : { key, count: 1, sinceMs: timeMs }
  identities.saveLoginFailures(failures)
  return failures.count
}

/** Compares values rather than insertion order, so a restarted node evicts the same entry. */
function oldestFailures(identities: Identities): LoginFailures {
  return [...identities.allLoginFailures()].reduce((a, b) => {
    if (a.sinceMs !== b.sinceMs) return a.sinceMs < b.sinceMs ? a : b
    return a.key < b.key ? a : b
  })
}

/**
 * Attempts on a locked account do not count, or anyone could lock its owner out forever.
 * @returns when the lock ends
 */
function countAccountFailure(
  context: CommandContext,
  user: User,
  { lockAfter, lockMs }: Command<'login.fail'>,
): number | null {
  const { timeMs, revision } = context
  if (user.lockedUntilMs !== null && user.lockedUntilMs > timeMs) return user.lockedUntilMs
  const failedLogins = user.failedLogins + 1
  const isLocked = failedLogins >= lockAfter
  const lockedUntilMs = isLocked ? timeMs + lockMs : null
  replaceUser(context, 'user.login-failed', user, {
    ...user,
    failedLogins: isLocked ? 0 : failedLogins,
    lockedUntilMs,
    revision,
  })
  return lockedUntilMs
}
