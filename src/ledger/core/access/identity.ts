// Users, their tokens and the access token signing keys. All are cached in memory, as every request needs them.
// `record` declares an entity by its field types: `count` is a non-negative integer, `maybe` allows null, `historyAs`
// gives a field another name in history, and `secret` keeps it out of history and results.

import {
  addedLater,
  count,
  flag,
  historyAs,
  maybe,
  notInHistory,
  oneOf,
  secret,
  text,
  texts,
  time,
} from '../../declarations/field.js'
import { isoTime } from '../../declarations/iso-time.js'
import type { NameOf } from '../../declarations/name-codes.js'
import { type permissions, roles, themes } from '../../declarations/names.js'
import { part, type RecordOf, record } from '../../declarations/record.js'
import { type Grant, Narrowing, type Team } from './entities.js'

/** Most privileged first. `rolePermissions` defines what each may do. */
export type Role = NameOf<typeof roles>

/** A permission that a route can require. */
export type Permission = NameOf<typeof permissions>

export const rolePermissions: { readonly [R in Role]: ReadonlySet<Permission> } = {
  admin: new Set(['read', 'allocate', 'release', 'update', 'admin']),
  manager: new Set(['read', 'allocate', 'release', 'update']),
  user: new Set(['read']),
  /** Has nothing but grants. */
  member: new Set(),
}

/** Who a user is at an identity provider. */
export const ProviderIdentity = record({ issuer: text, subject: text })
export type ProviderIdentity = RecordOf<typeof ProviderIdentity>

/** The `passwordHash` of a service account, and of a user whom a provider's sign-in created. */
export const NO_PASSWORD = ''

export const User = record({
  id: count,
  /** Unique, ignoring ASCII case. */
  username: text,
  /** Empty for a service account, or if the provider knows none. */
  email: text,
  role: oneOf(roles),
  theme: oneOf(themes),
  isActive: flag,
  /** PHC string of argon2id (RFC 9106); never shown. */
  passwordHash: notInHistory(text),
  /** Raised by each change that ends all sessions (password, deactivation); access tokens carry it. */
  epoch: notInHistory(count),
  lastLoginMs: historyAs('last_login', maybe(time)),
  /** Failed logins in a row. */
  failedLogins: count,
  /** Logins are refused until then; null if not locked. */
  lockedUntilMs: historyAs('locked_until', maybe(time)),
  createdMs: time,
  updatedMs: time,
  revision: count,
  /** Has tokens only. */
  isService: addedLater(
    historyAs('is_service', flag, isService => isService || undefined),
    () => false,
  ),
  /** Unique. */
  identity: addedLater(maybe(part(ProviderIdentity)), () => null),
  /** From the last sign-in at the provider. The user is in each team that lists one of them. */
  groups: addedLater(
    historyAs('groups', texts, groups => (groups.length > 0 ? groups : undefined)),
    () => [],
  ),
  /** The user's API tokens work until then; each sign-in at the provider moves it on. null = no such end. */
  tokensUntilMs: addedLater(
    historyAs('tokens_until', maybe(time), ms => (ms === null ? undefined : isoTime(ms))),
    () => null,
  ),
})
export type User = RecordOf<typeof User>

/** A long-lived token. Its text is shown once and not kept. */
export const ApiToken = record({
  id: count,
  userId: count,
  description: maybe(text),
  /** SHA-256 of the text, base64url. */
  hash: notInHistory(text),
  /** The token's first characters, so people can recognize it. */
  hint: text,
  /** CIDRs that requests may come from; empty = from anywhere. */
  addresses: texts,
  expiresMs: maybe(time),
  createdMs: time,
  revision: count,
  narrowing: addedLater(maybe(part(Narrowing)), () => null),
  /** Saved by `ipam login`. Unlike other tokens, it ends with its user's sessions, as on a password change. */
  isLogin: addedLater(notInHistory(flag), () => false),
})
export type ApiToken = RecordOf<typeof ApiToken>

/** Signs access tokens (HS256, RFC 7515). The newest one signs; older ones still verify until they are dropped. */
export const SigningKey = record({
  /** The key id (`kid`) in the header of each JWT that it signed. */
  id: text,
  /** 32 bytes, base64url; encrypted if the cluster has a secret. */
  secret: secret(text),
  createdMs: time,
  /** When it stops verifying tokens; null for the newest key. */
  retiresMs: maybe(time),
})
export type SigningKey = RecordOf<typeof SigningKey>

/** A logged-out access token: its JWT id (`jti`) and original expiry. */
export const Revocation = record({ tokenId: text, expiresMs: time })
export type Revocation = RecordOf<typeof Revocation>

/** Failed logins under one name from one address, since `sinceMs`. */
export const LoginFailures = record({
  /** A hash of the lowercase name and address, so unknown usernames are not stored. */
  key: text,
  count,
  sinceMs: time,
})
export type LoginFailures = RecordOf<typeof LoginFailures>

/** The identity state as loaded at startup. */
export type StoredIdentities = {
  readonly users: readonly User[]
  readonly apiTokens: readonly ApiToken[]
  readonly signingKeys: readonly SigningKey[]
  readonly revocations: readonly Revocation[]
  readonly loginFailures: readonly LoginFailures[]
  readonly teams: readonly Team[]
  readonly grants: readonly Grant[]
}

/**
 * The authenticated caller, checked again when the command is applied.
 * A deactivation or revocation earlier in the log takes effect even if the receiving node had not seen it.
 */
export type Principal = {
  readonly userId: number
  /**
   * The permission that the route requires. `open`: it serves anonymous callers too, so the user's role does not limit
   * the command.
   */
  readonly permission: Permission | 'open'
} & (
  | { readonly kind: 'access'; readonly tokenId: string; readonly epoch: number }
  | { readonly kind: 'api'; readonly apiTokenId: number }
  /** A service account, by a token that a trusted issuer gave to a pod or a job. */
  | { readonly kind: 'workload'; readonly expiresMs: number }
)
