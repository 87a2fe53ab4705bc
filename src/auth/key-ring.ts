// The cluster's signing keys, decrypted. A key that this node cannot decrypt is ignored.
import type { SigningKey } from '../ledger/index.js'
import { isSealed } from '../ledger/index.js'
import type { RandomBytes } from './random.js'
import { type Sealer, signingKeyPurpose } from './sealer.js'
import { makeSigningKey } from './signing-key.js'

export class KeyRing {
  readonly #sealer: Sealer
  readonly #random: RandomBytes
  /** Keyed by the ledger's key list, which is replaced on every change. Saves decrypting on each request. */
  readonly #opened = new WeakMap<readonly SigningKey[], readonly SigningKey[]>()

  constructor(sealer: Sealer, random: RandomBytes) {
    this.#sealer = sealer
    this.#random = random
  }

  /** Generates the fields of a `signing-key.rotate` command. */
  make(): Pick<SigningKey, 'id' | 'secret'> {
    const { id, secret } = makeSigningKey(this.#random)
    return { id, secret: this.#sealer.seal(secret, signingKeyPurpose(id)) }
  }

  /** Returns the decrypted keys in order. The same input list always yields the same list and key objects. */
  opened(keys: readonly SigningKey[]): readonly SigningKey[] {
    const cached = this.#opened.get(keys)
    if (cached !== undefined) return cached
    const opened = keys.map(key => this.#open(key)).filter(key => key !== null)
    this.#opened.set(keys, opened)
    return opened
  }

  canOpen(key: SigningKey): boolean {
    return this.#open(key) !== null
  }

  /** Whether the key is unencrypted even though there is a cluster secret. */
  needsSealing({ secret }: SigningKey): boolean {
    return this.#sealer.hasSecret && !isSealed(secret)
  }

  #open(key: SigningKey): SigningKey | null {
    const secret = this.#sealer.open(key.secret, signingKeyPurpose(key.id))
    return secret === null ? null : { ...key, secret }
  }
}
