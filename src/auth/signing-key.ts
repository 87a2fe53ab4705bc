// Signing keys for access tokens: generating them, and choosing the one to sign or verify with.
import { createSecretKey, type KeyObject } from 'node:crypto'
import type { SigningKey } from '../ledger/index.js'
import { assert } from '../lib/index.js'
import type { RandomBytes } from './random.js'

/** HS256 needs a key as long as its hash output (RFC 7518, 3.2). */
export const SIGNING_KEY_BYTES = 32
const KEY_ID_BYTES = 8

/** Generates the fields of a `signing-key.rotate` command, with the secret still in plaintext. */
export function makeSigningKey(random: RandomBytes): Pick<SigningKey, 'id' | 'secret'> {
  const text = (byteCount: number) => Buffer.from(random(byteCount)).toString('base64url')
  return { id: text(KEY_ID_BYTES), secret: text(SIGNING_KEY_BYTES) }
}

/** The key to sign with: the newest, or null if it is retired or absent. @param keys decrypted, oldest first */
export function newestKey(keys: readonly SigningKey[], nowMs: number): SigningKey | null {
  const newest = keys.at(-1)
  return newest === undefined || isRetired(newest, nowMs) ? null : newest
}

/** The key with this id, or null if it is unknown or retired. */
export function verifyingKey(
  keys: readonly SigningKey[],
  keyId: unknown,
  nowMs: number,
): SigningKey | null {
  const key = keys.find(({ id }) => id === keyId)
  return key === undefined || isRetired(key, nowMs) ? null : key
}

function isRetired({ retiresMs }: SigningKey, nowMs: number): boolean {
  return retiresMs !== null && retiresMs <= nowMs
}

const keyObjects = new WeakMap<SigningKey, KeyObject>()

/** Converts a key for the JWT library jose. Memoized, because jose's own cache is keyed by the `KeyObject`. */
export function keyObject(key: SigningKey): KeyObject {
  const cached = keyObjects.get(key)
  if (cached !== undefined) return cached
  const bytes = Buffer.from(key.secret, 'base64url')
  assert(bytes.length === SIGNING_KEY_BYTES, 'a signing key has 32 bytes')
  const secretKey = createSecretKey(bytes)
  keyObjects.set(key, secretKey)
  return secretKey
}
