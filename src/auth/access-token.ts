// Access tokens: JWTs (RFC 7519) signed with HS256 by keys that every node of the cluster has.

import { compactVerify, decodeProtectedHeader, errors, SignJWT } from 'jose'
import type { SigningKey, User } from '../ledger/index.js'
import { isFailure, poolTurns } from '../lib/index.js'
import {
  type AccessClaims,
  type AccessFailure,
  claimsFailure,
  ISSUER,
  readClaims,
  type TrustedIssuer,
} from './access-claims.js'
import { type RandomBytes, randomUuid } from './random.js'
import { keyObject, verifyingKey } from './signing-key.js'

export const ACCESS_TTL_SECONDS = 3600
/** Our tokens are about 340 characters. Anything over this limit is rejected without parsing. */
export const ACCESS_TOKEN_CHARS_MAX = 1024
const ALGORITHM = 'HS256'
const TYPE = 'JWT'
/** Three unpadded base64url parts; the last may be empty. Stricter than jose, which skips whitespace. */
const TOKEN_PATTERN = /^[\w-]+\.[\w-]+\.[\w-]*$/
/** 32 bytes in canonical base64url (RFC 4648, 3.5): the last character must be one whose two spare bits are zero. */
const SIGNATURE_PATTERN = /\.[\w-]{42}[AEIMQUYcgkosw048]$/

export type AccessTokenRequest = {
  /** `epoch` rises when all of the user's sessions are ended, which invalidates tokens that carry an older one. */
  readonly user: Pick<User, 'id' | 'epoch'>
  readonly key: SigningKey
  readonly clusterUuid: string
  readonly nowMs: number
  readonly ttlSeconds?: number
}

export type IssuedToken = {
  readonly text: string
  readonly tokenId: string
  /** `exp` is in whole seconds, so this can be up to a second before `nowMs` plus the TTL. */
  readonly expiresMs: number
  readonly ttlSeconds: number
}

export async function issueAccessToken(
  request: AccessTokenRequest,
  random: RandomBytes,
): Promise<IssuedToken> {
  const { user, key, clusterUuid, nowMs, ttlSeconds = ACCESS_TTL_SECONDS } = request
  const issuedSeconds = Math.floor(nowMs / 1000)
  const tokenId = randomUuid(random)
  const unsigned = new SignJWT({ epoch: user.epoch })
    .setProtectedHeader({ alg: ALGORITHM, typ: TYPE, kid: key.id })
    .setIssuer(ISSUER)
    .setAudience(clusterUuid)
    .setSubject(String(user.id))
    .setJti(tokenId)
    .setIssuedAt(issuedSeconds)
    .setExpirationTime(issuedSeconds + ttlSeconds)
  const text = await poolTurns.cryptography.run(() => unsigned.sign(keyObject(key)))
  return { text, tokenId, expiresMs: (issuedSeconds + ttlSeconds) * 1000, ttlSeconds }
}

/**
 * Verifies a token. The algorithm is fixed, whatever the header says (RFC 8725,
 * 3.1). Revocation and the user are checked elsewhere.
 * @param trusted the signing keys and the cluster that this node accepts
 */
export async function verifyAccessToken(
  text: string,
  trusted: TrustedIssuer,
  nowMs: number,
): Promise<AccessClaims | AccessFailure> {
  const header = readHeader(text)
  if (header === null) return { ok: false, code: 'malformed' }
  if (header.alg !== ALGORITHM) return { ok: false, code: 'wrong-algorithm' }
  if (header.typ !== TYPE || !SIGNATURE_PATTERN.test(text)) return { ok: false, code: 'malformed' }
  const key = verifyingKey(trusted.keys, header.kid, nowMs)
  if (key === null) return { ok: false, code: 'unknown-key' }
  const claims = await verifySignature(text, key)
  return isFailure(claims) ? claims : (claimsFailure(claims, trusted, nowMs) ?? claims)
}

function readHeader(text: string): ReturnType<typeof decodeProtectedHeader> | null {
  if (text.length > ACCESS_TOKEN_CHARS_MAX || !TOKEN_PATTERN.test(text)) return null
  try {
    return decodeProtectedHeader(text)
  } catch {
    return null // jose's error adds no detail.
  }
}

async function verifySignature(
  text: string,
  key: SigningKey,
): Promise<AccessClaims | AccessFailure> {
  try {
    const { payload } = await poolTurns.cryptography.run(() =>
      compactVerify(text, keyObject(key), { algorithms: [ALGORITHM] }),
    )
    return readClaims(payload, key.id) ?? { ok: false, code: 'malformed' }
  } catch (error) {
    if (error instanceof errors.JWSSignatureVerificationFailed)
      return { ok: false, code: 'bad-signature' }
    if (error instanceof errors.JOSEError) return { ok: false, code: 'malformed' }
    throw error
  }
}
