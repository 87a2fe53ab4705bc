// Finds stored secrets (signing keys, webhook and TSIG secrets, the mail password) that need encrypting with the cluster
// secret. They are unencrypted, or encrypted with the second secret or the one that this node used while standalone.
import type { Sealer } from '../../auth/index.js'
import type { Command } from '../../ledger/index.js'
import type { Reads } from '../../store/index.js'
import { type SealedValue, sealedKeyOf, sealedSettings } from './sealed-values.js'

/** The first command version that supports `secret.seal`. */
const SEALING_VERSION = 7

export class SecretsToSeal {
  readonly #sealer: Sealer
  /** Webhooks up to this id need no further check, since a webhook's secret never changes. */
  #doneWebhookId = 0
  /** Under which that was found. */
  #conditions = ''

  constructor(sealer: Sealer) {
    this.#sealer = sealer
  }

  /**
   * Returns a command that re-encrypts ("seals") the next outdated value with the current secret, or null if there is
   * none.
   * @param isAgreed every member has the same main secret. Before that, leaders in turn would undo each other's work
   */
  next(reads: Reads, isAgreed = false): Command<'secret.seal'> | null {
    const isSupported = (reads.cluster()?.commandVersion ?? 1) >= SEALING_VERSION
    if (!this.#sealer.hasSecret || !isSupported) return null
    const conditions = `${this.#sealer.generation} ${isAgreed}`
    if (conditions !== this.#conditions) this.#doneWebhookId = 0
    this.#conditions = conditions
    // Whoever had the old secret knows the keys for logins that it has sealed. They are replaced, not sealed anew.
    for (const key of reads.identities().signingKeys()) {
      const command = this.#commandFor(sealedKeyOf(key), false)
      if (command !== null) return command
    }
    for (const value of sealedSettings(reads, this.#doneWebhookId)) {
      const command = this.#commandFor(value, isAgreed)
      if (command !== null) return command
      if (value.what === 'webhook') this.#doneWebhookId = Number(value.id)
    }
    return null
  }

  #commandFor(value: SealedValue, mayLeaveSecond: boolean): Command<'secret.seal'> | null {
    const { what, id, text, purpose } = value
    const sealed = this.#sealer.reseal(text, purpose)
    if (sealed === null) return null
    if (!mayLeaveSecond && this.#sealer.sealedWith(text, purpose) === 'second') return null
    return { type: 'secret.seal', what, id, sealed }
  }
}
