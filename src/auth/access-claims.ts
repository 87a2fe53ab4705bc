// Access token claims (RFC 7519, 4.1), and the checks that run on every request even if the signature was verified
// earlier.
import type { SigningKey } from '../ledger/index.js'
import { verifyingKey } from './signing-key.js'

export const ISSUER = 'ipam'

export type AccessClaims = {
  readonly userId: number
  /** `jti`: the UUID that a logout revokes. */
  readonly tokenId: string
  /** A per-user counter, as it was at issue time. Raising it, as a password change does, invalidates older tokens. */
  readonly epoch: number
  readonly issuedMs: number
  /** The token is invalid from this millisecond on. */
  readonly expiresMs: number
  /** `aud`: the cluster that issued the token and accepts it. */
  readonly clusterUuid: string
  /** `kid` of the key that verified the token. Each new key gets a new id; ids are never reused. */
  readonly keyId: string
}

/** The signing keys and the cluster that this node trusts. */
export type TrustedIssuer = {
  readonly keys: readonly SigningKey[]
  readonly clusterUuid: string
}

export type AccessFailure = {
  readonly ok: false
  readonly code:
    | 'malformed'
    | 'wrong-algorithm'
    | 'unknown-key'
    | 'bad-signature'
    | 'expired'
    | 'from-the-future'
    | 'other-cluster'
}

/** @param payload the verified UTF-8 JSON @returns null unless it has the shape that `issueAccessToken` writes */
export function readClaims(payload: Uint8Array, keyId: string): AccessClaims | null {
  const claims = parseObject(payload)
  if (claims === null) return null
  const { iss, sub, jti, epoch, iat, exp, aud } = claims
  if (iss !== ISSUER || typeof jti !== 'string' || typeof aud !== 'string') return null
  // The subject is a user id; at most 15 digits keep it a safe integer.
  if (typeof sub !== 'string' || !/^[1-9]\d{0,14}$/.test(sub)) return null
  if (!isCount(epoch) || !isCount(iat) || !isCount(exp)) return null
  return {
    userId: Number(sub),
    tokenId: jti,
    epoch,
    issuedMs: iat * 1000,
    expiresMs: exp * 1000,
    clusterUuid: aud,
    keyId,
  }
}

/** Allowed clock skew; far more than nodes ever disagree about cluster time. */
const CLOCK_SKEW_MS_MAX = 5 * 60_000

/**
 * Checks the claims of a correctly signed token. A token from the future was issued while the clocks were ahead, and
 * would otherwise stay valid for that much longer.
 */
export function claimsFailure(
  claims: AccessClaims,
  trust: TrustedIssuer,
  nowMs: number,
): AccessFailure | null {
  if (verifyingKey(trust.keys, claims.keyId, nowMs) === null)
    return { ok: false, code: 'unknown-key' }
  // A restored cluster has the original's keys but a new UUID.
  if (claims.clusterUuid !== trust.clusterUuid) return { ok: false, code: 'other-cluster' }
  if (claims.issuedMs - nowMs > CLOCK_SKEW_MS_MAX) return { ok: false, code: 'from-the-future' }
  return nowMs >= claims.expiresMs ? { ok: false, code: 'expired' } : null
}

function parseObject(bytes: Uint8Array): Readonly<Record<string, unknown>> | null {
  try {
    const value: unknown = JSON.parse(Buffer.from(bytes).toString('utf8'))
    return typeof value === 'object' && value !== null ? (value as Record<string, unknown>) : null
  } catch {
    return null // Signed with our key, but not a token.
  }
}

function isCount(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0
}
