// The cluster's signing keys, decrypted. A key that this node cannot decrypt is ignored.
import type { SigningKey } from '../ledger/index.js'
import { isSealed } from '../ledger/index.js'
import type { RandomBytes } from './random.js'
import { type Sealer, signingKeyPurpose } from './sealer.js'
import { makeSigningKey } from './signing-key.js'

export class KeyRing {
  readonly #sealer: Sealer
  readonly #random: RandomBytes
  /** Keyed by the stored list of keys, which is replaced on every change. Saves decrypting on each request. */
  #decrypted = new WeakMap<readonly SigningKey[], readonly SigningKey[]>()
  #sealerGeneration = 0

  constructor(sealer: Sealer, random: RandomBytes) {
    this.#sealer = sealer
    this.#random = random
  }

  /** Generates the fields of a `signing-key.rotate` command. */
  make(): Pick<SigningKey, 'id' | 'secret'> {
    const { id, secret } = makeSigningKey(this.#random)
    return { id, secret: this.#sealer.seal(secret, signingKeyPurpose(id)) }
  }

  /** Returns the decrypted keys in order. While the secrets stay, the same list yields the same list and key objects. */
  decryptKeys(keys: readonly SigningKey[]): readonly SigningKey[] {
    if (this.#sealerGeneration !== this.#sealer.generation) this.#decrypted = new WeakMap()
    this.#sealerGeneration = this.#sealer.generation
    const cached = this.#decrypted.get(keys)
    if (cached !== undefined) return cached
    const opened = keys.map(key => this.#decrypt(key)).filter(key => key !== null)
    this.#decrypted.set(keys, opened)
    return opened
  }

  /** Whether this node's secret can decrypt the key. */
  canOpen(key: SigningKey): boolean {
    return this.#decrypt(key) !== null
  }

  /** Whether the key is unencrypted even though there is a cluster secret. */
  needsSealing({ secret }: SigningKey): boolean {
    return this.#sealer.hasSecret && !isSealed(secret)
  }

  #decrypt(key: SigningKey): SigningKey | null {
    const secret = this.#sealer.open(key.secret, signingKeyPurpose(key.id))
    return secret === null ? null : { ...key, secret }
  }
}
