// Argon2id (RFC 9106). Only this file imports the package, so tests can count the calls.
import { hash, parseOptions, verify } from '@node-rs/argon2'
import type { RandomBytes } from './random.js'

export type Argon2Parameters = {
  readonly memoryKib: number
  readonly passes: number
  readonly lanes: number
}

/** OWASP Password Storage Cheat Sheet, 2024: Argon2id with m = 19 MiB, t = 2, p = 1. */
export const argon2Defaults: Argon2Parameters = { memoryKib: 19_456, passes: 2, lanes: 1 }

/** Runs on libuv's thread pool, never on the main thread. */
export interface Argon2 {
  /** Returns a PHC string (`$argon2id$v=19$...`) with a fresh 16-byte salt. */
  hash(password: string, parameters: Argon2Parameters): Promise<string>
  /** Uses the parameters stored in the hash. @throws if it is not an Argon2 PHC string */
  verify(hash: string, password: string): Promise<boolean>
}

// Values of the package's enums, which exist only at compile time. The version is 0x13 (1.3).
const ARGON2ID = 2
const VERSION_13 = 1
/** As in the package's hashes. */
const SALT_BYTES = 16
const DIGEST_BYTES = 32

export const nativeArgon2: Argon2 = {
  hash: (password, { memoryKib, passes, lanes }) =>
    hash(password, {
      algorithm: ARGON2ID,
      version: VERSION_13,
      memoryCost: memoryKib,
      timeCost: passes,
      parallelism: lanes,
    }),
  verify: (phc, password) => verify(phc, password),
}

/** A PHC string of random bytes. It takes no hashing to make, and as long to verify against as a real one. */
export function randomHash(
  { memoryKib, passes, lanes }: Argon2Parameters,
  random: RandomBytes,
): string {
  const [salt, digest] = [SALT_BYTES, DIGEST_BYTES].map(count =>
    Buffer.from(random(count)).toString('base64').replaceAll('=', ''),
  )
  return `$argon2id$v=19$m=${memoryKib},t=${passes},p=${lanes}$${salt}$${digest}`
}

/** Whether the hash uses exactly this algorithm and these parameters. @throws if it is not a PHC string */
export function usesParameters(phc: string, parameters: Argon2Parameters): boolean {
  const used = parseOptions(phc)
  return (
    used.algorithm === ARGON2ID &&
    used.version === VERSION_13 &&
    used.memoryCost === parameters.memoryKib &&
    used.timeCost === parameters.passes &&
    used.parallelism === parameters.lanes
  )
}
