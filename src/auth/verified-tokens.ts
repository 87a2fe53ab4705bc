// An LRU cache of verified access tokens, so each signature is checked only once.
import { isFailure } from '../lib/index.js'
import {
  type AccessClaims,
  type AccessFailure,
  claimsFailure,
  type TrustedIssuer,
} from './access-claims.js'
import { verifyAccessToken } from './access-token.js'
import { sha256 } from './sha256.js'

/** Each entry takes about 500 bytes. */
export const VERIFIED_TOKENS_MAX = 4_096

/**
 * Caches only valid signatures, so unauthenticated clients cannot evict entries. Key, time and cluster are still
 * checked on every call.
 */
export class VerifiedTokens {
  readonly #entriesMax: number
  /** Claims by SHA-256 of the token, least recently used first. The tokens themselves are not kept in memory. */
  readonly #entries = new Map<string, AccessClaims>()

  constructor(options: { readonly entriesMax: number } = { entriesMax: VERIFIED_TOKENS_MAX }) {
    this.#entriesMax = options.entriesMax
  }

  get size(): number {
    return this.#entries.size
  }

  /**
   * A cached `verifyAccessToken`, with identical results.
   * @param trusted the signing keys and the cluster that this node accepts
   */
  async verify(
    text: string,
    trusted: TrustedIssuer,
    nowMs: number,
  ): Promise<AccessClaims | AccessFailure> {
    const digest = sha256(text)
    const cached = this.#entries.get(digest)
    const result =
      cached === undefined
        ? await verifyAccessToken(text, trusted, nowMs)
        : (claimsFailure(cached, trusted, nowMs) ?? cached)
    this.#entries.delete(digest)
    if (!isFailure(result)) this.#store(digest, result)
    return result
  }

  #store(digest: string, claims: AccessClaims): void {
    this.#entries.set(digest, claims)
    const [oldest] = this.#entries.keys()
    if (this.#entries.size > this.#entriesMax && oldest !== undefined) this.#entries.delete(oldest)
  }
}
