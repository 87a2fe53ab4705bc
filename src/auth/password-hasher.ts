// Hashes and verifies passwords with limited concurrency. Each hash takes 19 MiB and 10 ms on the thread pool that also
// fsyncs the Raft log.
import { assert } from '../lib/index.js'
import {
  type Argon2,
  type Argon2Parameters,
  argon2Defaults,
  randomHash,
  usesParameters,
} from './argon2.js'
import { ConcurrencyLimiter, type Timer } from './concurrency-limiter.js'
import { normalizePassword, PASSWORD_UNITS_MAX } from './password-rules.js'
import type { RandomBytes } from './random.js'

export type PasswordHasherOptions = {
  readonly parameters: Argon2Parameters
  /** Maximum concurrent hashes. src/lib/concurrency/thread-pool.ts counts on the default. */
  readonly runningMax: number
  /** How many calls may queue, and for how long, before they fail with TooBusyError. */
  readonly waitingMax: number
  readonly waitMs: number
}

export const passwordHasherDefaults: PasswordHasherOptions = {
  parameters: argon2Defaults,
  runningMax: 1,
  waitingMax: 64,
  waitMs: 5_000,
}

type Dependencies = {
  readonly argon2: Argon2
  readonly timer: Timer
  readonly random: RandomBytes
}

export class PasswordHasher {
  readonly #parameters: Argon2Parameters
  readonly #limiter: ConcurrencyLimiter
  readonly #argon2: Argon2
  /** What unknown users are verified against. */
  readonly #dummyHash: string

  constructor(options: PasswordHasherOptions, { argon2, timer, random }: Dependencies) {
    this.#parameters = options.parameters
    this.#limiter = new ConcurrencyLimiter(options, { timer })
    this.#argon2 = argon2
    this.#dummyHash = randomHash(options.parameters, random)
  }

  get waitingCount(): number {
    return this.#limiter.waitingCount
  }

  /** Returns the hash in PHC string format. @param password must have passed `findPasswordProblem` @throws TooBusyError */
  hash(password: string): Promise<string> {
    // The limit is in UTF-16 code units.
    assert(password.length <= PASSWORD_UNITS_MAX, 'a password was checked before it is hashed')
    const normalized = normalizePassword(password)
    return this.#limiter.run(() => this.#argon2.hash(normalized, this.#parameters))
  }

  /**
   * Does the same work whether or not the user exists (OWASP Authentication Cheat Sheet). Overlong input is rejected
   * without hashing.
   * @param hash the user's hash; null if there is none
   * @throws TooBusyError
   */
  async verify(hash: string | null, password: string): Promise<boolean> {
    if (password.length > PASSWORD_UNITS_MAX) return false
    const normalized = normalizePassword(password)
    const compared = hash ?? this.#dummyHash
    const matches = await this.#limiter.run(() => this.#argon2.verify(compared, normalized))
    return matches && hash !== null
  }

  /** Whether the hash uses outdated parameters. Call after a successful `verify`. */
  needsRehash(hash: string): boolean {
    return !usesParameters(hash, this.#parameters)
  }
}
