// Creates and revokes tokens, rotates signing keys, and deletes both once expired.

import { because, isFailure } from '../../../lib/index.js'
import type { Scope } from '../../core/access/entities.js'
import { isPast } from '../../core/access/identities.js'
import { ApiToken } from '../../core/access/identity.js'
import { endApiToken, isUndeclaredLogin } from '../../core/access/login-tokens.js'
import { checkRowsMax, checkTtl } from '../../core/checks.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { answer, type Decision, done, invalid, type Refused, refuse } from '../../core/decision.js'
import {
  ACCESS_VERSION,
  LOGIN_TOKEN_VERSION,
  PROMISE_VERSION,
} from '../../declarations/command-versions.js'
import { COMMAND_ROWS_MAX } from '../../declarations/limits.js'
import { imageOf } from '../../declarations/record.js'
import { parseCidr } from '../../space/address/cidr-text.js'
import { SCOPES_OF_TOKEN_MAX } from '../teams/commands.js'
import { checkScope } from '../teams/grants.js'
import { stopWebhooksOf } from '../webhooks/webhooks.js'
import { API_TOKENS_OF_USER_MAX, REVOCATIONS_MAX, SIGNING_KEYS_MAX } from './commands.js'

/** The most CIDRs in an API token's `addresses`, the places from which it may be used. */
const ADDRESSES_MAX = 32
/** The number of row kinds that `identity.tidy` deletes. */
const TIDIED_KINDS = 4

export function createApiToken(
  context: CommandContext,
  command: Command<'api-token.create'>,
): Decision {
  const { userId, description, hash, hint, addresses, ttlMs, expiresMs, narrowing = null } = command
  const { identities, timeMs, revision } = context
  if (identities.user(userId) === null) return refuse({ code: 'user-not-found', id: userId })
  const refused =
    checkTtl(expiresMs === undefined ? ttlMs : expiresMs - timeMs, timeMs) ??
    checkAddresses(addresses) ??
    checkScopes(context, narrowing?.scopes ?? [])
  if (refused !== null) return refused
  // The token would take the other's place.
  if (context.version >= ACCESS_VERSION && identities.apiTokenByHash(hash) !== null)
    return invalid('token', hint, 'exists already')
  if (identities.apiTokensOf(userId).length >= API_TOKENS_OF_USER_MAX) {
    return refuse({ code: 'too-many-api-tokens', userId, max: API_TOKENS_OF_USER_MAX })
  }
  const fields: Omit<ApiToken, 'isLogin'> = {
    id: context.rows.nextId('api-token'),
    userId,
    description,
    hash,
    hint,
    addresses,
    expiresMs: expiresMs ?? (ttlMs === null ? null : timeMs + ttlMs),
    createdMs: timeMs,
    revision,
    narrowing,
  }
  const isLogin =
    context.version >= LOGIN_TOKEN_VERSION && (command.isLogin ?? isUndeclaredLogin(fields))
  const token: ApiToken = { ...fields, isLogin }
  identities.saveApiToken(token)
  context.record('api-token.created', 'api-token', token.id, null, imageOf(ApiToken, token))
  return answer({ type: 'api-token', token })
}

function checkAddresses(addresses: readonly string[]): Refused | null {
  if (addresses.length > ADDRESSES_MAX)
    return invalid('addresses', addresses.length, because('count-max', { max: ADDRESSES_MAX }))
  for (const text of addresses) {
    const cidr = parseCidr(text)
    if (isFailure(cidr)) return invalid('addresses', text, cidr.reason)
  }
  return null
}

function checkScopes(context: CommandContext, scopes: readonly Scope[]): Refused | null {
  if (scopes.length > SCOPES_OF_TOKEN_MAX)
    return invalid('scopes', scopes.length, because('count-max', { max: SCOPES_OF_TOKEN_MAX }))
  return scopes.map(scope => checkScope(context, scope)).find(Boolean) ?? null
}

function tokenToRevoke(
  { identities }: CommandContext,
  { id }: Command<'api-token.revoke'>,
): ApiToken | Refused {
  return identities.apiToken(id) ?? refuse({ code: 'api-token-not-found', id })
}

export function revokeApiToken(
  context: CommandContext,
  command: Command<'api-token.revoke'>,
): Decision {
  const token = tokenToRevoke(context, command)
  if (isFailure(token)) return token
  endApiToken(context, token)
  if (context.version >= PROMISE_VERSION) stopWebhooksOf(context, token)
  return done()
}

export function revokeAccessToken(
  { identities, timeMs }: CommandContext,
  { tokenId, expiresMs }: Command<'access-token.revoke'>,
): Decision {
  if (expiresMs <= timeMs || identities.isRevoked(tokenId)) return done()
  if (identities.revocationCount >= REVOCATIONS_MAX)
    return refuse({ code: 'too-many-revocations', max: REVOCATIONS_MAX })
  identities.saveRevocation({ tokenId, expiresMs })
  return done()
}

/**
 * Adds a signing key. The current key remains valid for verifying tokens for another `keepMs`. With `onlyFirst`, does
 * nothing if a key already exists.
 */
export function rotateSigningKey(
  context: CommandContext,
  command: Command<'signing-key.rotate'>,
): Decision {
  const { identities, timeMs } = context
  const { id, secret, keepMs, onlyFirst } = command
  const keys = identities.signingKeys()
  if (keys.some(key => key.id === id) || (onlyFirst && keys.length > 0)) return done()
  if (keys.length >= SIGNING_KEYS_MAX)
    return invalid(
      'keys',
      keys.length,
      `must be fewer than ${SIGNING_KEYS_MAX}: wait until old ones are over`,
    )
  for (const key of keys) {
    if (key.retiresMs === null) identities.saveSigningKey({ ...key, retiresMs: timeMs + keepMs })
  }
  // Keys are ordered by age, so no two may have the same time.
  const newestCreatedMs = keys.at(-1)?.createdMs ?? 0
  identities.saveSigningKey({
    id,
    secret,
    createdMs: Math.max(timeMs, newestCreatedMs + 1),
    retiresMs: null,
  })
  context.record('signing-key.rotated', 'cluster', context.state.cluster?.clusterId ?? 0, null, {
    key_id: id,
  })
  return done()
}

/**
 * Deletes expired revocations, API tokens, keys and login failures: at most `rowsMax` of each. The result's `more`
 * says whether to run the command again.
 */
export function tidyIdentity(context: CommandContext, command: Command<'identity.tidy'>): Decision {
  const { rowsMax, failuresBeforeMs } = command
  const refused = checkRowsMax(rowsMax, COMMAND_ROWS_MAX / TIDIED_KINDS)
  if (refused !== null) return refused
  const { identities, expiryCutoffMs } = context
  const revocations = firstDue(
    identities.revocations(),
    rowsMax,
    row => isPast(row.expiresMs, expiryCutoffMs),
    row => row.tokenId,
  )
  for (const { tokenId } of revocations) identities.deleteRevocation(tokenId)
  const tokens = firstDue(
    identities.apiTokens(),
    rowsMax,
    row => isPast(row.expiresMs, expiryCutoffMs),
    row => row.id,
  )
  for (const token of tokens) endApiToken(context, token)
  const keys = identities.signingKeys().filter(({ retiresMs }) => isPast(retiresMs, expiryCutoffMs))
  for (const key of keys) identities.deleteSigningKey(key)
  const failures = firstDue(
    identities.allLoginFailures(),
    rowsMax,
    row => row.sinceMs < failuresBeforeMs,
    row => row.key,
  )
  for (const { key } of failures) identities.deleteLoginFailures(key)
  const largestBatch = Math.max(revocations.length, tokens.length, failures.length)
  const rows = revocations.length + tokens.length + keys.length + failures.length
  return answer({ type: 'slice', rows, more: largestBatch === rowsMax })
}

/** Up to `limit` items that are due. If there are more, the lowest keys win, so that every node picks the same. */
function firstDue<T, Key extends string | number>(
  items: Iterable<T>,
  limit: number,
  isDue: (item: T) => boolean,
  keyOf: (item: T) => Key,
): readonly T[] {
  const found = [...items].filter(isDue)
  if (found.length <= limit) return found
  return found.sort((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1)).slice(0, limit)
}
