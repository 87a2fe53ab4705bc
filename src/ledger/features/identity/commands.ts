// Commands for users, tokens and keys.
// The receiving node hashes or generates secrets, so applying a command needs no randomness.
import { Narrowing } from '../../core/access/entities.js'
import type { IdentityView } from '../../core/access/identities.js'
import type { Permission, Principal } from '../../core/access/identity.js'
import { ProviderIdentity } from '../../core/access/identity.js'
import { secretField } from '../../core/sealed.js'
import { type AnyCommandOf, byValue, command, since } from '../../declarations/command.js'
import {
  ACCESS_VERSION,
  LOGIN_TOKEN_VERSION,
  REVERSAL_VERSION,
} from '../../declarations/command-versions.js'
import {
  count,
  flag,
  maybe,
  number,
  numbers,
  oneOf,
  optional,
  text,
  texts,
} from '../../declarations/field.js'
import { roles, themes } from '../../declarations/names.js'
import { changes, part } from '../../declarations/record.js'

export const USERS_MAX = 10_000
export const API_TOKENS_OF_USER_MAX = 50
/** The most logged-out access tokens to remember. Each is kept until it expires. */
export const REVOCATIONS_MAX = 100_000
/** The most (username, address) pairs tracked for failed logins. Beyond it, the oldest are dropped. */
export const LOGIN_FAILURES_MAX = 10_000
/** The most signing keys that may be valid for verification at once. */
export const SIGNING_KEYS_MAX = 16

/** The most users in one `access.review`. */
export const REVIEWED_USERS_MAX = 200

type NeedByTarget<C> = (command: C, principal: Principal, identities: IdentityView) => Permission

const ownOrAdmin = (isOwn: boolean) => (isOwn ? 'read' : 'admin')

type UserUpdate = { id: number; set: { role?: unknown; isActive?: unknown } }
const toUpdateUser: NeedByTarget<UserUpdate> = ({ id, set }, { userId }) =>
  ownOrAdmin(id === userId && set.role === undefined && set.isActive === undefined)
const toCreateToken: NeedByTarget<{ userId: number }> = (command, { userId }) =>
  ownOrAdmin(command.userId === userId)
// A token that is gone is nobody else's: a retry gets its stored outcome, a new request "not found".
const toRevokeToken: NeedByTarget<{ id: number }> = ({ id }, { userId }, identities) =>
  ownOrAdmin((identities.apiToken(id)?.userId ?? userId) === userId)
const toSignOut: NeedByTarget<{ tokenId: string }> = ({ tokenId }, principal) =>
  ownOrAdmin(principal.kind === 'access' && principal.tokenId === tokenId)

const role = byValue((name: string) => (name === 'member' ? ACCESS_VERSION : 1), oneOf(roles))

const target = { id: count, ifRevision: maybe(number) }

/** The two numbers are the command's code in the log and the command version that introduced it. */
export const identityCommands = {
  /** Creates the first admin. Does nothing if a user exists or ever did. */
  'user.bootstrap': command(40, 4, 'cluster', { username: text, email: text, passwordHash: text }),
  'user.create': command(41, 4, 'admin', {
    username: text,
    email: text,
    role,
    theme: oneOf(themes),
    passwordHash: text,
  }),
  /** A new password or `isActive: false` ends all sessions and login tokens; `isActive: true` also unlocks. */
  'user.update': command(42, 4, toUpdateUser, {
    ...target,
    set: changes({
      email: text,
      role,
      theme: oneOf(themes),
      isActive: flag,
      passwordHash: text,
    }),
  }).asStep(REVERSAL_VERSION),
  /** Also deletes the user's tokens and grants. The id is never reused. */
  'user.delete': command(43, 4, 'admin', target),
  'service-account.create': command(235, 11, 'admin', { username: text, role: oneOf(roles) }),
  /** Says who the user is at an identity provider; null = nobody. */
  'user.link': command(236, 11, 'admin', { id: count, identity: maybe(part(ProviderIdentity)) }),
  /** Records that a provider vouched for somebody, and creates the user at the first time. Never demotes the last admin. */
  'provider.sign-in': command(237, 11, 'cluster', {
    identity: part(ProviderIdentity),
    /** A wish, for a new user only: a name that is taken or not allowed is changed. */
    username: text,
    email: text,
    role: oneOf(roles),
    groups: texts,
    tokensUntilMs: maybe(number),
    failuresKey: text,
  }),
  /** Records a successful login. */
  'login.record': command(44, 4, 'cluster', {
    userId: count,
    /** Identifies the (username, address) pair whose count of failed logins is reset. */
    failuresKey: text,
    /** The same password rehashed with current parameters, or null to keep the hash. Sessions stay valid. */
    renewedHash: maybe(text),
  }),
  /**
   * Records a login with a wrong password or unknown user. The command carries the limits, so that all nodes use the
   * same ones.
   */
  'login.fail': command(45, 4, 'cluster', {
    /** null: no user has that name. */
    userId: maybe(number),
    failuresKey: text,
    /** The window within which failures are counted. */
    windowMs: count,
    /** Consecutive failures that lock the account. */
    lockAfter: count,
    /** How long the account stays locked. */
    lockMs: count,
  }),
  'api-token.create': command(46, 4, toCreateToken, {
    userId: count,
    description: maybe(text),
    hash: text,
    /** The token's first characters, so that people can recognize it. */
    hint: text,
    /** CIDRs that the token may be used from; empty = anywhere. */
    addresses: texts,
    /** From the entry's time; null = never. */
    ttlMs: maybe(number),
    /** An absolute expiry that overrides `ttlMs`. */
    expiresMs: since(7, optional(count)),
    narrowing: since(ACCESS_VERSION, optional(part(Narrowing))),
    /** Whether the token is for `ipam login`. If it is absent, `isUndeclaredLogin` decides. */
    isLogin: since(LOGIN_TOKEN_VERSION, optional(flag)),
  }),
  'api-token.revoke': command(47, 4, toRevokeToken, { id: count }),
  /** Logout. Idempotent. */
  'access-token.revoke': command(48, 4, toSignOut, { tokenId: text, expiresMs: count }),
  /** The new key signs from now on; the ones before it verify for `keepMs` more. */
  'signing-key.rotate': command(49, 4, 'cluster', {
    id: text,
    secret: secretField(text),
    keepMs: count,
    /** If true, the key is added only if there is none yet, as in a new cluster. */
    onlyFirst: flag,
  }),
  /** Proposed by the leader, since both lists depend on its options. */
  'access.review': command(238, 13, 'cluster', {
    /** Linked users whose provider's time begins now, unless it has begun. */
    linkedUserIds: numbers,
    providerTtlMs: count,
    /** All webhooks that have lost their access or were disabled by failures. The alert about them is raised, changed or resolved. */
    stoppedWebhookIds: numbers,
  }),
  /** Proposed by the leader. Deletes expired revocations, API tokens, keys and login failures, up to `rowsMax` each. */
  'identity.tidy': command(50, 4, 'cluster', { failuresBeforeMs: number, rowsMax: number }),
}

export type IdentityCommand = AnyCommandOf<typeof identityCommands>
