// Identifies the caller from `Authorization: Bearer` (RFC 6750). It holds either an access token, which is a JWT issued
// at sign-in, or a long-lived API token. "Claims" here are those of the JWT.

import {
  type ApiToken,
  type Loss,
  lossOf,
  type Principal,
  type SigningKey,
  type User,
} from '../ledger/index.js'
import { type Failure, isFailure, unreachable } from '../lib/index.js'
import type { AccessClaims, AccessFailure } from './access-claims.js'
import { isAddressAllowed } from './address-limits.js'
import { API_TOKEN_PREFIX, hashApiToken, isApiTokenText } from './api-token.js'
import type { VerifiedTokens } from './verified-tokens.js'

/** Longer than any valid token. Longer input is rejected before hashing. */
export const BEARER_CHARS_MAX = 1024

/** This node's copy of the users and keys. The caller must first wait until it is fresh enough. */
export interface IdentityView {
  readonly clusterUuid: string
  user(id: number): User | null
  apiTokenByHash(hash: string): ApiToken | null
  /** The keys that this node can decrypt, in plaintext. */
  signingKeys(): readonly SigningKey[]
  /** Whether an access token was logged out. @param tokenId its `jti` */
  isRevoked(tokenId: string): boolean
}

export type Bearer = {
  readonly text: string
  /** As reported by the socket or a trusted proxy; null if unknown. */
  readonly clientAddress: string | null
}

type WithoutPermission<P> = P extends Principal ? Omit<P, 'permission'> : never

/** A `Principal` (user and token) without the permission that the route requires, which is added later. */
export type PrincipalWithoutPermission = WithoutPermission<Principal>

export type Authenticated = {
  readonly user: User
  /** For an access token, this includes the id that a logout revokes. */
  readonly principal: PrincipalWithoutPermission
  /** null if the token never expires. */
  readonly expiresMs: number | null
}

export type AuthenticationFailure = Failure &
  (
    | {
        readonly code:
          | 'token-malformed'
          | 'token-expired'
          | 'token-revoked'
          | 'user-inactive'
          | 'address-not-allowed'
      }
    | {
        readonly code: 'token-invalid'
        /** For the log only; never sent to the client. */
        readonly reason:
          | 'wrong-algorithm'
          | 'unknown-key'
          | 'bad-signature'
          | 'other-cluster'
          | 'unknown-token'
      }
  )

/**
 * Users are looked up only for a valid token, so neither the response nor its
 * timing reveals which users exist. The state machine checks the token again when it applies a command.
 */
export async function authenticate(
  bearer: Bearer,
  dependencies: { readonly state: IdentityView; readonly verified: VerifiedTokens },
  nowMs: number,
): Promise<Authenticated | AuthenticationFailure> {
  const { state, verified } = dependencies
  if (bearer.text.length > BEARER_CHARS_MAX) return { ok: false, code: 'token-malformed' }
  if (bearer.text.startsWith(API_TOKEN_PREFIX)) return authenticateApiToken(bearer, state, nowMs)
  const issuer = { keys: state.signingKeys(), clusterUuid: state.clusterUuid }
  const claims = await verified.verify(bearer.text, issuer, nowMs)
  return isFailure(claims) ? accessFailure(claims) : authenticateClaims(claims, state)
}

/**
 * A token counts as revoked after a logout, if its user was deleted, or if the user's `epoch` has changed. That counter
 * is raised to end all of a user's sessions, as on a password change.
 */
function authenticateClaims(
  claims: AccessClaims,
  state: IdentityView,
): Authenticated | AuthenticationFailure {
  const { userId, tokenId, epoch, expiresMs } = claims
  const user = state.user(userId)
  if (user === null || state.isRevoked(tokenId)) return { ok: false, code: 'token-revoked' }
  const loss = lossOf(user, { timeMs: null, isRevoked: user.epoch !== epoch })
  if (loss !== null) return failureOf(loss)
  return { user, principal: { kind: 'access', userId, tokenId, epoch }, expiresMs }
}

/** Checks the address first, so someone using a leaked token from elsewhere learns nothing more about it. */
function authenticateApiToken(
  { text, clientAddress }: Bearer,
  state: IdentityView,
  nowMs: number,
): Authenticated | AuthenticationFailure {
  if (!isApiTokenText(text)) return { ok: false, code: 'token-malformed' }
  const token = state.apiTokenByHash(hashApiToken(text))
  if (token === null) return { ok: false, code: 'token-invalid', reason: 'unknown-token' }
  const { id: apiTokenId, userId, addresses, expiresMs } = token
  if (!isAddressAllowed(addresses, clientAddress)) return { ok: false, code: 'address-not-allowed' }
  if (expiresMs !== null && nowMs >= expiresMs) return { ok: false, code: 'token-expired' }
  const user = state.user(userId)
  if (user === null) return { ok: false, code: 'token-revoked' }
  const loss = lossOf(user, { timeMs: nowMs })
  if (loss !== null) return failureOf(loss)
  return { user, principal: { kind: 'api', userId, apiTokenId }, expiresMs }
}

function failureOf(loss: Loss): AuthenticationFailure {
  if (loss === 'provider-time-over') return { ok: false, code: 'token-expired' }
  return { ok: false, code: loss === 'user-inactive' ? loss : 'token-revoked' }
}

function accessFailure({ code }: AccessFailure): AuthenticationFailure {
  switch (code) {
    case 'malformed':
      return { ok: false, code: 'token-malformed' }
    case 'expired':
    case 'from-the-future':
      return { ok: false, code: 'token-expired' }
    case 'wrong-algorithm':
    case 'unknown-key':
    case 'bad-signature':
    case 'other-cluster':
      return { ok: false, code: 'token-invalid', reason: code }
    default:
      return unreachable(code, 'failure of an access token')
  }
}
