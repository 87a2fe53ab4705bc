// Finds stored secrets (signing keys, webhook and TSIG secrets, the mail password) that need encrypting with the cluster
// secret. They are unencrypted, or encrypted with the second secret or the one that this node used while standalone.
import type { Sealer } from '../../auth/index.js'
import { ChangedZones, type Command, type Zone, type ZoneView } from '../../ledger/index.js'
import type { Reads } from '../../store/index.js'
import {
  type SealedValue,
  sealedCredentials,
  sealedKeyOf,
  sealedSettings,
} from './sealed-values.js'

/** Checking a zone decrypts its secret, so a call leaves any further zones to the next one. */
const ZONES_PER_CALL = 500

export class SecretsToSeal {
  readonly #sealer: Sealer
  /** Webhooks up to this id need no further check, since a webhook's secret never changes. */
  #doneWebhookId = 0
  /** The credentials of a webhook can be replaced, so they are checked again if it changes after this revision. */
  #doneRevision = 0
  /** Under which that was found. */
  #conditions = ''
  readonly #uncheckedZoneIds = new Set<number>()
  readonly #changedZones = new ChangedZones()
  /** Zones that were created together share one sealed text. They keep sharing it, which keeps counting them cheap. */
  #lastResealed: (SealedValue & { readonly sealed: string }) | null = null

  constructor(sealer: Sealer) {
    this.#sealer = sealer
  }

  /**
   * Returns a command that re-encrypts ("seals") the next outdated value with the current secret, or null if there is
   * none.
   * @param isAgreed every member has the same main secret. Before that, leaders in turn would undo each other's work
   */
  next(reads: Reads, isAgreed = false): Command<'secret.seal'> | null {
    if (!this.#sealer.hasSecret) return null
    const conditions = `${this.#sealer.generation} ${isAgreed}`
    if (conditions !== this.#conditions) {
      this.#doneWebhookId = 0
      this.#doneRevision = 0
      this.#changedZones.reset()
      this.#lastResealed = null
    }
    this.#conditions = conditions
    // Whoever had the old secret knows the keys for logins that it has sealed. They are replaced, not sealed anew.
    for (const key of reads.identities().signingKeys()) {
      const command = this.#commandFor(sealedKeyOf(key), false)
      if (command !== null) return command
    }
    const zones = this.#uncheckedZones(reads.zones())
    for (const value of sealedSettings(reads, this.#doneWebhookId, zones)) {
      const command = this.#commandFor(value, isAgreed)
      if (command !== null) return command
      if (value.what === 'webhook') this.#doneWebhookId = Number(value.id)
    }
    for (const value of sealedCredentials(reads, this.#doneRevision)) {
      const command = this.#commandFor(value, isAgreed)
      if (command !== null) return command
    }
    this.#doneRevision = reads.chainHead().revision
    return null
  }

  /** A zone counts as checked once the caller asks for the next one. */
  *#uncheckedZones(zones: ZoneView): Generator<Zone> {
    for (const { id, tsig } of this.#changedZones.take(zones))
      if (tsig !== null) this.#uncheckedZoneIds.add(id)
    let count = 0
    for (const id of this.#uncheckedZoneIds) {
      if (++count > ZONES_PER_CALL) return
      const zone = zones.byId(id)
      if (zone !== null) yield zone
      this.#uncheckedZoneIds.delete(id)
    }
  }

  #commandFor(value: SealedValue, mayLeaveSecond: boolean): Command<'secret.seal'> | null {
    const { what, id, text, purpose } = value
    const last = this.#lastResealed
    const isRepeated = last?.text === text && last.purpose === purpose
    const sealed = isRepeated ? last.sealed : this.#sealer.reseal(text, purpose)
    if (sealed === null) return null
    if (what === 'tsig') this.#lastResealed = { sealed, ...value }
    if (!mayLeaveSecond && this.#sealer.sealedWith(text, purpose) === 'second') return null
    return { type: 'secret.seal', what, id, sealed }
  }
}
