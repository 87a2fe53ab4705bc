// Fixtures for the authentication tests: one user, tokens and keys, plus counters of look-ups and crypto calls.
import crypto from 'node:crypto'
import { syncBuiltinESMExports } from 'node:module'
import { type IdentityView, issueAccessToken, type RandomBytes } from '../../src/auth/index.js'
import type { ApiToken, SigningKey, User } from '../../src/ledger/index.js'
import { seededRandom } from '../support/seeded-random.js'

/** 2026-01-01T00:00:00Z. It has no milliseconds, as tokens store times in seconds. */
export const NOW_MS = 1_767_225_600_000
/** The cluster's UUID. */
export const CLUSTER_UUID = '6f8f0f3e-58a5-4a6b-9d0c-2f3f7a4c1d11'

export function seededBytes(seed: number): RandomBytes {
  const random = seededRandom(seed)
  return byteCount => Uint8Array.from({ length: byteCount }, () => Math.floor(random() * 256))
}

export const anna: User = {
  id: 7,
  username: 'anna',
  email: 'anna@example.net',
  role: 'manager',
  theme: 'light',
  isActive: true,
  passwordHash: '$argon2id$v=19$m=19456,t=2,p=1$c2FsdA$aGFzaA',
  // Access tokens carry this counter. Raising it, as a password change does, invalidates them.
  epoch: 3,
  lastLoginMs: null,
  failedLogins: 0,
  lockedUntilMs: null,
  createdMs: NOW_MS,
  updatedMs: NOW_MS,
  revision: 1,
  isService: false,
  identity: null,
  groups: [],
  tokensUntilMs: null,
}

export function signingKey(id: string, retiresMs: number | null = null): SigningKey {
  const secret = crypto.createHash('sha256').update(`secret of ${id}`).digest('base64url')
  return { id, secret, createdMs: NOW_MS, retiresMs }
}

export const defaultSigningKey = signingKey('key-1')
/** What a token is verified against: the signing keys and the cluster's UUID. */
export const verificationContext = { keys: [defaultSigningKey], clusterUuid: CLUSTER_UUID }

/** Overrides for the identity state. By default it holds only `anna` and `key`. */
export type IdentityOverrides = {
  readonly users?: readonly User[]
  readonly apiTokens?: readonly ApiToken[]
  readonly keys?: readonly SigningKey[]
  /** Ids of revoked access tokens. */
  readonly revoked?: readonly string[]
  readonly clusterUuid?: string
}

/** An in-memory identity state. `asked` counts the look-ups. */
export function fakeIdentityView(world: IdentityOverrides = {}): IdentityView & { asked: number } {
  const { users = [anna], apiTokens = [], keys = [defaultSigningKey], revoked = [] } = world
  return {
    asked: 0,
    clusterUuid: world.clusterUuid ?? CLUSTER_UUID,
    user(id) {
      this.asked += 1
      return users.find(user => user.id === id) ?? null
    },
    apiTokenByHash(hash) {
      this.asked += 1
      return apiTokens.find(token => token.hash === hash) ?? null
    },
    signingKeys() {
      this.asked += 1
      return keys
    },
    isRevoked(tokenId) {
      this.asked += 1
      return revoked.includes(tokenId)
    },
  }
}

/** Issues an access token, by default for Anna in `CLUSTER_UUID` at `NOW_MS`. */
export function issueTestToken(
  overrides: Partial<Parameters<typeof issueAccessToken>[0]> = {},
  seed = 1,
) {
  const request = {
    user: anna,
    key: defaultSigningKey,
    clusterUuid: CLUSTER_UUID,
    nowMs: NOW_MS,
    ...overrides,
  }
  return issueAccessToken(request, seededBytes(seed))
}

/** Counts calls of a function of node:crypto, wherever it was imported, until `stop`. */
export function countCrypto(name: 'hash' | 'createHash' | 'createHmac' | 'createDecipheriv'): {
  count: number
  stop(): void
} {
  const original = crypto[name] as (...args: unknown[]) => unknown
  const replace = (implementation: unknown) => {
    Object.assign(crypto, { [name]: implementation })
    syncBuiltinESMExports()
  }
  const counter = { count: 0, stop: () => replace(original) }
  replace((...args: unknown[]) => {
    counter.count += 1
    return original.apply(crypto, args)
  })
  return counter
}

/** Counts signatures verified by WebCrypto until `stop`. */
export function countVerifications(): { count: number; stop(): void } {
  const { subtle } = globalThis.crypto
  const original = subtle.verify
  const counter = {
    count: 0,
    stop: () => {
      subtle.verify = original
    },
  }
  subtle.verify = (...args) => {
    counter.count += 1
    return original.apply(subtle, args)
  }
  return counter
}
