// Users whom an identity provider vouches for. They are found by issuer and subject only, never by name or address.

import { NO_PASSWORD, type ProviderIdentity, type User } from '../../core/access/identity.js'
import { checkEmail, checkLine } from '../../core/checks.js'
import { noteExpiryChange } from '../../core/claims/expiry-shift.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { answer, type Decision, invalid, type Refused, refuse } from '../../core/decision.js'
import { changesNothing } from '../../core/no-change.js'
import { TIME_MS_MAX } from '../../declarations/iso-time.js'
import { checkGroups } from '../teams/teams.js'
import { addUser, freeUsername, refuseLastAdmin, replaceUser } from './users.js'

const IDENTITY_CHARACTERS_MAX = 1000

export function signInByProvider(
  context: CommandContext,
  command: Command<'provider.sign-in'>,
): Decision {
  const { identities, timeMs, revision } = context
  const { identity, role, tokensUntilMs } = command
  const groups = [...new Set(command.groups)]
  const refused = checkIdentity(identity) ?? checkGroups(groups) ?? checkEnd(tokensUntilMs)
  if (refused !== null) return refused
  const old = identities.userWithIdentity(identity.issuer, identity.subject)
  if (old?.isActive === false) return refuse({ code: 'not-signed-in' })
  // Not every provider knows an address, and that is no reason to turn anybody away.
  const email = checkEmail('email', command.email) === null ? command.email : (old?.email ?? '')
  const vouched = { email, role, groups, tokensUntilMs }
  const decision =
    old === null
      ? addUser(context, {
          ...vouched,
          username: freeUsername(context, command.username),
          passwordHash: NO_PASSWORD,
          identity,
        })
      : answer({ type: 'user', user: old })
  if (!decision.ok || decision.result.type !== 'user') return decision
  const { user } = decision.result
  identities.deleteLoginFailures(command.failuresKey)
  const end = { before: old?.tokensUntilMs ?? null, after: tokensUntilMs }
  noteExpiryChange(context, { kind: 'user', id: user.id }, end)
  return replaceUser(context, 'user.logged-in', user, {
    ...user,
    ...vouched,
    role: refuseLastAdmin(context, user) === null ? role : user.role,
    lastLoginMs: timeMs,
    failedLogins: 0,
    lockedUntilMs: null,
    revision,
  })
}

/** What the former identity brought ends with it: its groups, sessions and login tokens. */
export function linkUser(context: CommandContext, command: Command<'user.link'>): Decision {
  const { identities, timeMs, revision } = context
  const { id, identity } = command
  const old = identities.user(id)
  if (old === null) return refuse({ code: 'user-not-found', id })
  if (changesNothing(context, old, { ...old, identity })) return answer({ type: 'user', user: old })
  const refused = identity === null ? checkUnlink(context, old) : checkLink(context, old, identity)
  if (refused !== null) return refused
  return replaceUser(context, 'user.updated', old, {
    ...old,
    identity,
    groups: [],
    tokensUntilMs: identity === null ? null : old.tokensUntilMs,
    epoch: old.epoch + (old.identity === null ? 0 : 1),
    updatedMs: timeMs,
    revision,
  })
}

/** Without a password, the last admin would have no way left to sign in. */
function checkUnlink(context: CommandContext, user: User): Refused | null {
  return user.passwordHash === NO_PASSWORD ? refuseLastAdmin(context, user) : null
}

function checkLink(
  { identities }: CommandContext,
  { username, isService }: User,
  identity: ProviderIdentity,
): Refused | null {
  if (isService) return invalid('user', username, 'is a service account, which cannot sign in')
  const other = identities.userWithIdentity(identity.issuer, identity.subject)
  if (other !== null) return refuse({ code: 'identity-taken', username: other.username })
  return checkIdentity(identity)
}

function checkIdentity({ issuer, subject }: ProviderIdentity): Refused | null {
  return (
    checkLine('issuer', issuer, IDENTITY_CHARACTERS_MAX) ??
    checkLine('subject', subject, IDENTITY_CHARACTERS_MAX)
  )
}

function checkEnd(endMs: number | null): Refused | null {
  if (endMs === null || (Number.isInteger(endMs) && endMs >= 0 && endMs <= TIME_MS_MAX)) return null
  return invalid('tokensUntilMs', endMs, 'must be a time from 1970 to 9999')
}
