// The public keys of one issuer of workload tokens. Anybody can send a token that names an unknown key, so fetches are
// limited by time and not by need.
import { createLocalJWKSet, errors, type JSONWebKeySet, type JWSHeaderParameters } from 'jose'
import type { Log } from '../lib/index.js'

const FETCH_EVERY_MS_MIN = 60_000
/** A key that the issuer has withdrawn works for at most this long. */
const FRESH_MS = 10 * 60_000
/** Or for this long, while the issuer does not answer. */
const KEPT_MS = 60 * 60_000

export type KeysSource = {
  readonly keysUrl: string
  /** Certificates in PEM that are trusted instead of those of the system. */
  readonly ca: string | null
}

export type KeysDependencies = {
  /** Gives the parsed JSON, or throws, within a few seconds. */
  readonly fetchKeys: (source: KeysSource) => Promise<unknown>
  readonly monotonicMs: () => number
  readonly log: Log
}

/** The token may be good, but that cannot be told before the next fetch. */
export class KeysUnavailable extends Error {
  constructor(
    message: string,
    readonly waitMs: number,
  ) {
    super(message)
  }
}

type KeySet = ReturnType<typeof createLocalJWKSet>

export class IssuerKeys {
  #keys: KeySet | null = null
  #fetchedMs = Number.NEGATIVE_INFINITY
  #triedMs = Number.NEGATIVE_INFINITY
  #fetching: Promise<void> | null = null

  constructor(
    readonly source: KeysSource,
    readonly dependencies: KeysDependencies,
  ) {}

  /** Takes only `alg` and `kid` from the header, never a key or a URL. @throws KeysUnavailable, and jose's errors */
  async find(header: JWSHeaderParameters): ReturnType<KeySet> {
    const cached = await this.#findCached(header, FRESH_MS)
    if (cached !== null) return cached
    const isFetched = await this.#refresh()
    const key = await this.#findCached(header, KEPT_MS)
    if (key !== null) return key
    const waitMs = this.#triedMs + FETCH_EVERY_MS_MIN - this.dependencies.monotonicMs()
    if (this.#fetchedMs < this.#triedMs)
      throw new KeysUnavailable("its keys cannot be fetched; the node's log says why", waitMs)
    if (isFetched) throw new errors.JWKSNoMatchingKey()
    throw new KeysUnavailable('the key is not among those fetched less than a minute ago', waitMs)
  }

  async #findCached(header: JWSHeaderParameters, ageMsMax: number) {
    const ageMs = this.dependencies.monotonicMs() - this.#fetchedMs
    if (this.#keys === null || ageMs > ageMsMax) return null
    return this.#keys(header).catch(error => {
      if (error instanceof errors.JWKSNoMatchingKey) return null
      throw error
    })
  }

  /** Concurrent requests share one fetch. @returns false if it is too early for another */
  async #refresh(): Promise<boolean> {
    const nowMs = this.dependencies.monotonicMs()
    if (nowMs - this.#triedMs >= FETCH_EVERY_MS_MIN) {
      this.#triedMs = nowMs
      this.#fetching = this.#fetch()
    }
    if (this.#fetching === null) return false
    await this.#fetching
    this.#fetching = null
    return true
  }

  async #fetch(): Promise<void> {
    const { fetchKeys, log } = this.dependencies
    const url = this.source.keysUrl
    try {
      const set = (await fetchKeys(this.source)) as JSONWebKeySet
      const before = JSON.stringify(this.#keys?.jwks())
      this.#keys = createLocalJWKSet(set)
      this.#fetchedMs = this.#triedMs
      if (JSON.stringify(set) !== before)
        log.info({ url, keyIds: set.keys.map(key => key.kid) }, 'new keys of a workload issuer')
    } catch (error) {
      const reason = (error as Error).message
      log.warn({ url, reason }, 'cannot fetch the keys of a workload issuer')
    }
  }
}
