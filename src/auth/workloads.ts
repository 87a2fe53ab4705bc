// Checks the short-lived tokens that Kubernetes or a CI system signs for its workloads, and finds their service account.
import { decodeJwt, errors, type JWTPayload, type JWTVerifyGetKey, jwtVerify } from 'jose'
import { type Failure, poolTurns } from '../lib/index.js'
import {
  IssuerKeys,
  type KeysDependencies,
  type KeysSource,
  KeysUnavailable,
} from './issuer-keys.js'

const TOKEN_CHARS_MAX = 8192
/** Asymmetric only: with HS256, the public key would serve as the secret (RFC 8725, 2.1). */
const ALGORITHMS = [
  ...['RS', 'PS', 'ES'].flatMap(family => [256, 384, 512].map(bits => `${family}${bits}`)),
  ...['EdDSA', 'Ed25519'],
]
/** How far the issuer's clock may be ahead. An expiry gets no such allowance. */
const CLOCK_AHEAD_SECONDS_MAX = 60
/** The expiry goes into log entries, which hold only safe integers. */
const EXPIRES_MS_MAX = Date.UTC(9999, 0)

export type Claims = { readonly [name: string]: string | Claims }

/** One entry of `auth.workloads`. */
export type WorkloadRule = KeysSource & {
  readonly issuer: string
  readonly audience: string
  readonly claims: Claims
  readonly serviceAccount: string
}

export type Workload = { readonly serviceAccount: string; readonly expiresMs: number }

export type WorkloadRefusal =
  | { readonly code: 'workload-refused'; readonly why: string; readonly isExpired?: true }
  | { readonly code: 'issuer-unavailable'; readonly why: string; readonly waitMs: number }

type Issuer = { readonly keys: IssuerKeys; readonly rules: WorkloadRule[] }

export class Workloads {
  readonly #issuers = new Map<unknown, Issuer>()

  /** @param rules those of one issuer have the same source of keys */
  constructor(
    rules: readonly WorkloadRule[],
    readonly dependencies: KeysDependencies,
  ) {
    for (const rule of rules) {
      const known = this.#issuers.get(rule.issuer)
      const issuer = known ?? { keys: new IssuerKeys(rule, dependencies), rules: [] }
      issuer.rules.push(rule)
      this.#issuers.set(rule.issuer, issuer)
    }
  }

  /** The first rule that fits decides. @returns null unless the text is a JWT that names a trusted issuer */
  async verify(
    text: string,
    nowMs: number,
  ): Promise<Workload | (Failure & WorkloadRefusal) | null> {
    const issuer = this.#issuers.get(claimedIssuer(text))
    if (issuer === undefined) return null
    if (text.length > TOKEN_CHARS_MAX) return refused('it is longer than 8 KB')
    let endTurn = (): void => {}
    // The turn begins only once the key is known, because fetching it can take seconds.
    const findKey: JWTVerifyGetKey = async header => {
      const key = await issuer.keys.find(header)
      endTurn = await poolTurns.cryptography.take()
      return key
    }
    const payload = await jwtVerify(text, findKey, {
      algorithms: ALGORITHMS,
      requiredClaims: ['exp'],
      clockTolerance: CLOCK_AHEAD_SECONDS_MAX,
      currentDate: new Date(nowMs),
    }).then(
      verified => verified.payload,
      (error: Error) => error,
    )
    endTurn()
    if (payload instanceof Error) return failureOf(payload)
    const expiresMs = Math.min(Math.floor(Number(payload.exp) * 1000), EXPIRES_MS_MAX)
    if (expiresMs <= nowMs) return EXPIRED
    const rules = issuer.rules.filter(({ audience }) => [payload.aud].flat().includes(audience))
    const rule = rules.find(({ claims }) => hasClaims(payload, claims))
    if (rule !== undefined) return { serviceAccount: rule.serviceAccount, expiresMs }
    const { iss, sub, aud } = payload
    this.dependencies.log.info(
      { iss, sub, aud },
      'a workload token fits no entry of auth.workloads',
    )
    return refused(
      rules.length === 0
        ? 'it was issued for another audience'
        : 'its claims fit no entry of auth.workloads',
    )
  }
}

function claimedIssuer(text: string): JWTPayload['iss'] {
  try {
    return decodeJwt(text).iss
  } catch {
    return undefined
  }
}

/** Numbers and booleans are compared as text, since issuers differ in whether they quote them. */
function hasClaims(actual: unknown, expected: string | Claims): boolean {
  if (typeof actual !== 'object') return actual !== undefined && String(actual) === expected
  if (actual === null || typeof expected === 'string') return false
  const claims = new Map(Object.entries(actual))
  return Object.entries(expected).every(([name, value]) => hasClaims(claims.get(name), value))
}

const EXPIRED = { ...refused('it has expired'), isExpired: true } as const

function failureOf(error: Error): Failure & WorkloadRefusal {
  if (error instanceof KeysUnavailable)
    return { ok: false, code: 'issuer-unavailable', why: error.message, waitMs: error.waitMs }
  if (error instanceof errors.JWTExpired) return EXPIRED
  if (error instanceof errors.JWKSNoMatchingKey) return refused('its issuer has no such key')
  return refused(error.message)
}

function refused(why: string) {
  return { ok: false, code: 'workload-refused', why } as const
}
