// Creates, updates and deletes users. The last active admin can never be removed.

import { because, isFailure } from '../../../lib/index.js'
import { NO_PASSWORD, User } from '../../core/access/identity.js'
import { endLoginTokens } from '../../core/access/login-tokens.js'
import { checkEmail, checkRevision } from '../../core/checks.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { answer, type Decision, done, invalid, type Refused, refuse } from '../../core/decision.js'
import { changesNothing } from '../../core/no-change.js'
import { imageOf } from '../../declarations/record.js'
import type { ChangeAction } from '../kinds.js'
import { leaveTeams } from '../teams/teams.js'
import { deleteWebhooksOf } from '../webhooks/webhooks.js'
import { USERS_MAX } from './commands.js'

/**
 * Usernames appear in paths and logs.
 * Allows ASCII letters and digits, other scripts (but no lone surrogates), and `._@+-` after the first character.
 */
const USERNAME =
  /^[A-Za-z0-9\u{a1}-\u{d7ff}\u{e000}-\u{10ffff}][A-Za-z0-9._@+\-\u{a1}-\u{d7ff}\u{e000}-\u{10ffff}]{0,63}$/u
/** Leaves room in a username for a hyphen and a number beyond `USERS_MAX`. */
const STEM_CHARACTERS_MAX = 58
/** The actor that history records for anonymous callers. */
const ANONYMOUS = 'system'

/** Creates the first admin. The last admin cannot be deleted, so only a new cluster has no users. */
export function bootstrapUser(
  context: CommandContext,
  command: Command<'user.bootstrap'>,
): Decision {
  if (context.identities.userCount > 0) return done()
  return createUser(context, { ...command, type: 'user.create', role: 'admin', theme: 'light' })
}

export function createUser(context: CommandContext, command: Command<'user.create'>): Decision {
  const { username, email, role, theme, passwordHash } = command
  return (
    checkUsername(context, username) ??
    checkEmail('email', email) ??
    addUser(context, { username, email, role, theme, passwordHash })
  )
}

export function createServiceAccount(
  context: CommandContext,
  { username, role }: Command<'service-account.create'>,
): Decision {
  return (
    checkUsername(context, username) ??
    addUser(context, { username, email: '', role, passwordHash: NO_PASSWORD, isService: true })
  )
}

/** @param fields already checked */
export function addUser(
  context: CommandContext,
  fields: Pick<User, 'username' | 'email' | 'role' | 'passwordHash'> & Partial<User>,
): Decision {
  const { username, email, role, theme = 'light', passwordHash, ...others } = fields
  if (context.identities.userCount >= USERS_MAX)
    return refuse({ code: 'too-many-users', max: USERS_MAX })
  const user: User = {
    id: context.rows.nextId('user'),
    username,
    email,
    role,
    theme,
    passwordHash,
    isActive: true,
    // Access tokens carry the epoch, so incrementing it ends all of the user's sessions.
    epoch: 1,
    lastLoginMs: null,
    failedLogins: 0,
    lockedUntilMs: null,
    createdMs: context.timeMs,
    updatedMs: context.timeMs,
    revision: context.revision,
    isService: false,
    identity: null,
    groups: [],
    tokensUntilMs: null,
    ...others,
  }
  context.identities.saveUser(user)
  context.record('user.created', 'user', user.id, null, imageOf(User, user))
  return answer({ type: 'user', user })
}

export function updateUser(context: CommandContext, command: Command<'user.update'>): Decision {
  const { id, set } = command
  const old = context.identities.user(id)
  if (old === null) return refuse({ code: 'user-not-found', id })
  const user: User = {
    ...old,
    ...set,
    epoch: old.epoch + (endsSessions(context, old, set) ? 1 : 0),
    ...(unlocks(set) ? { failedLogins: 0, lockedUntilMs: null } : {}),
    updatedMs: context.timeMs,
    revision: context.revision,
  }
  const refused =
    checkRevision(command.ifRevision, old.revision) ??
    (user.email === old.email ? null : checkEmail('email', user.email)) ??
    (set.passwordHash === undefined ? null : refusePassword(old)) ??
    (isActiveAdmin(user) ? null : refuseLastAdmin(context, old))
  if (refused !== null) return refused
  if (changesNothing(context, old, user)) return answer({ type: 'user', user: old })
  const action = set.passwordHash === undefined ? 'user.updated' : 'user.password-changed'
  return replaceUser(context, action, old, user)
}

function userToDelete(
  context: CommandContext,
  { id, ifRevision }: Command<'user.delete'>,
): User | Refused {
  const user = context.identities.user(id)
  if (user === null) return refuse({ code: 'user-not-found', id })
  return checkRevision(ifRevision, user.revision) ?? refuseLastAdmin(context, user) ?? user
}

export function deleteUser(context: CommandContext, command: Command<'user.delete'>): Decision {
  const { id } = command
  const old = userToDelete(context, command)
  if (isFailure(old)) return old
  leaveTeams(context, old)
  deleteWebhooksOf(context, id)
  context.identities.deleteUser(old)
  context.record('user.deleted', 'user', id, imageOf(User, old), null)
  return done()
}

/** Also used for the changes that logins make. */
export function replaceUser(
  context: CommandContext,
  action: ChangeAction,
  old: User,
  user: User,
): Decision {
  context.identities.saveUser(user)
  context.record(action, 'user', user.id, imageOf(User, old), imageOf(User, user))
  if (user.epoch !== old.epoch) endLoginTokens(context, user.id)
  return answer({ type: 'user', user })
}

type UserChanges = Command<'user.update'>['set']

/** A new password or deactivation ends all sessions. Below command version 7, so does deactivating an inactive user. */
function endsSessions(
  { version }: CommandContext,
  old: User,
  { passwordHash, isActive }: UserChanges,
): boolean {
  if (passwordHash !== undefined) return true
  return isActive === false && (old.isActive || version < 7)
}

function unlocks({ passwordHash, isActive }: UserChanges): boolean {
  return passwordHash !== undefined || isActive === true
}

/** A password would let a provider's user in after the provider has stopped doing so. */
function refusePassword({ username, isService, identity, passwordHash }: User): Refused | null {
  if (isService) return invalid('user', username, 'is a service account, which has no password')
  if (identity === null || passwordHash !== NO_PASSWORD) return null
  return invalid('user', username, 'signs in through an identity provider, and has no password')
}

/** A service account does not count, as it cannot sign in. */
function isActiveAdmin(user: User): boolean {
  return user.isActive && user.role === 'admin' && !user.isService
}

/** @param user the user who would stop being an active admin */
export function refuseLastAdmin({ identities }: CommandContext, user: User): Refused | null {
  if (!isActiveAdmin(user)) return null
  const hasOtherAdmin = identities
    .users()
    .some(other => other.id !== user.id && isActiveAdmin(other))
  return hasOtherAdmin ? null : refuse({ code: 'last-admin', id: user.id })
}

/** The wish itself if it can be had; otherwise something like it, such as `admin-2`. */
export function freeUsername(context: CommandContext, wish: string): string {
  if (checkUsername(context, wish) === null) return wish
  const allowed = Array.from(wish, letter => (USERNAME.test(`a${letter}`) ? letter : '-'))
  const stem =
    allowed
      .slice(0, STEM_CHARACTERS_MAX)
      .join('')
      .replace(/^[._@+-]+/, '') || 'user'
  let name = stem
  for (let number = 2; checkUsername(context, name) !== null; number++) name = `${stem}-${number}`
  return name
}

function checkUsername({ identities }: CommandContext, username: string): Refused | null {
  if (!USERNAME.test(username) || username.toLowerCase() === ANONYMOUS) {
    const reason = because('user-name')
    return invalid('username', username, reason)
  }
  const existing = identities.userNamed(username)
  return existing === null ? null : refuse({ code: 'user-exists', username, id: existing.id })
}
