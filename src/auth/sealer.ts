// Encrypts ("seals") and decrypts ("opens") values with the cluster secret, so that the log, state and backups hold
// only ciphertext, and never the secret itself. Uses AES-256-GCM (NIST SP 800-38D) with a key derived by HKDF-SHA256
// (RFC 5869).
import { createCipheriv, createDecipheriv, createHmac, hkdfSync } from 'node:crypto'
import { isSealed, SEALED_PREFIX } from '../ledger/index.js'
import type { RandomBytes } from './random.js'

const ALGORITHM = 'aes-256-gcm'
const KEY_BYTES = 32
const KEY_INFO = 'ipam sealing 1'
const DIGEST_KEY_INFO = 'ipam digest 1'
const FINGERPRINT_INFO = 'ipam fingerprint 1'
const FINGERPRINT_BYTES = 6
const NONCE_BYTES = 12
const TAG_BYTES = 16
/** The nonce, then the ciphertext with its tag appended. */
const SEALED_PATTERN = /^([\w-]{16})\.([\w-]{22,})$/

// Values for `purpose`. It is GCM's associated data, so a value encrypted for one purpose cannot be used for another.
export const SMTP_PASSWORD_PURPOSE = 'smtp-password'
export const TSIG_SECRET_PURPOSE = 'tsig-secret'
export const WEBHOOK_SECRET_PURPOSE = 'webhook-secret'

export function signingKeyPurpose(keyId: string): string {
  return `signing-key ${keyId}`
}

export class Sealer {
  #key: Buffer | null
  #secondKey: Buffer | null = null
  readonly #olderKeys: readonly Buffer[]
  #digestKey: Buffer
  #generation = 0
  readonly #random: RandomBytes

  /**
   * @param secret the randomly generated cluster secret; null disables encryption
   * @param older previous secrets, used only to decrypt
   */
  constructor(secret: string | null, random: RandomBytes, older: readonly string[] = []) {
    this.#key = secret === null ? null : deriveKey(secret)
    this.#olderKeys = older.map(each => deriveKey(each))
    this.#digestKey = deriveKey(secret ?? '', DIGEST_KEY_INFO)
    this.#random = random
  }

  get hasSecret(): boolean {
    return this.#key !== null
  }

  /** Rises whenever the secrets change, so that what was found with the earlier ones can be dropped. */
  get generation(): number {
    return this.#generation
  }

  /** @param second used only to decrypt, like the older ones */
  use(secret: string, second: string | null): void {
    this.#key = deriveKey(secret)
    this.#secondKey = second === null ? null : deriveKey(second)
    this.#digestKey = deriveKey(secret, DIGEST_KEY_INFO)
    this.#generation += 1
  }

  /** @returns null if it is not encrypted with either of the two */
  sealedWith(text: string, purpose: string): 'main' | 'second' | null {
    const opens = (key: Buffer | null): boolean =>
      key !== null && openWith(key, text, purpose) !== null
    if (!isSealed(text)) return null
    if (opens(this.#key)) return 'main'
    return opens(this.#secondKey) ? 'second' : null
  }

  /** The ciphertext differs on every call. Without a secret, returns the text unchanged. */
  seal(text: string, purpose: string): string {
    if (this.#key === null) return text
    const nonce = Buffer.from(this.#random(NONCE_BYTES))
    const cipher = createCipheriv(ALGORITHM, this.#key, nonce, { authTagLength: TAG_BYTES })
    cipher.setAAD(Buffer.from(purpose))
    const sealed = [cipher.update(text, 'utf8'), cipher.final(), cipher.getAuthTag()]
    return `${SEALED_PREFIX}${nonce.toString('base64url')}.${Buffer.concat(sealed).toString('base64url')}`
  }

  /**
   * Unencrypted text, which older versions wrote, is returned unchanged.
   * @returns null if it was encrypted with another secret or for another purpose, or is corrupt
   */
  open(text: string, purpose: string): string | null {
    if (!isSealed(text)) return text
    const keys = this.#key === null ? [] : [this.#key, this.#secondKey, ...this.#olderKeys]
    for (const key of keys) {
      const plaintext = key && openWith(key, text, purpose)
      if (plaintext !== null) return plaintext
    }
    return null
  }

  /** A hash that is the same on every node, and against which nobody can try guesses without the secret. */
  digest(text: string): string {
    return createHmac('sha256', this.#digestKey).update(text).digest('base64url')
  }

  /** Re-encrypts with the current secret. Returns null if that is unnecessary or impossible. */
  reseal(text: string, purpose: string): string | null {
    if (this.#key === null) return null
    if (isSealed(text) && openWith(this.#key, text, purpose) !== null) return null
    const plaintext = this.open(text, purpose)
    return plaintext === null ? null : this.seal(plaintext, purpose)
  }
}

/** Equal for equal secrets, and of no use as a key or a proof. */
export function fingerprintOfSecret(secret: string): string {
  return deriveKey(secret, FINGERPRINT_INFO).subarray(0, FINGERPRINT_BYTES).toString('base64url')
}

function openWith(key: Buffer, text: string, purpose: string): string | null {
  const [, nonce, sealed] = SEALED_PATTERN.exec(text.slice(SEALED_PREFIX.length)) ?? []
  if (nonce === undefined || sealed === undefined) return null
  const bytes = Buffer.from(sealed, 'base64url')
  const decipher = createDecipheriv(ALGORITHM, key, Buffer.from(nonce, 'base64url'), {
    authTagLength: TAG_BYTES,
  })
  decipher.setAAD(Buffer.from(purpose))
  decipher.setAuthTag(bytes.subarray(-TAG_BYTES))
  const plaintext = decipher.update(bytes.subarray(0, -TAG_BYTES))
  return isAuthentic(() => decipher.final()) ? plaintext.toString('utf8') : null
}

function deriveKey(secret: string, info = KEY_INFO): Buffer {
  return Buffer.from(hkdfSync('sha256', secret, '', info, KEY_BYTES))
}

/** Node reports a failed tag check only by throwing a generic error. */
function isAuthentic(finish: () => unknown): boolean {
  try {
    finish()
    return true
  } catch {
    return false
  }
}
