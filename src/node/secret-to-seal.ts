// Finds stored secrets (signing keys, webhook and TSIG secrets, the mail password) that need encrypting with the cluster
// secret. They are either unencrypted, or still encrypted with the secret that this node used while standalone.

import {
  type Sealer,
  SMTP_PASSWORD_PURPOSE,
  signingKeyPurpose,
  TSIG_SECRET_PURPOSE,
  WEBHOOK_SECRET_PURPOSE,
} from '../auth/index.js'
import type { Command } from '../ledger/index.js'
import type { Reads } from '../store/index.js'

/** The first command version that supports `secret.seal`. */
const SEALING_VERSION = 7

export class SecretsToSeal {
  readonly #sealer: Sealer
  /** Webhooks up to this id need no further check, since a webhook's secret never changes. */
  #doneWebhookId = 0

  constructor(sealer: Sealer) {
    this.#sealer = sealer
  }

  /**
   * Returns a command that re-encrypts ("seals") the next outdated value with the current secret, or null if there is
   * none.
   */
  next(reads: Reads): Command<'secret.seal'> | null {
    const isSupported = (reads.cluster()?.commandVersion ?? 1) >= SEALING_VERSION
    if (!this.#sealer.hasSecret || !isSupported) return null
    return (
      this.#signingKey(reads) ??
      this.#webhook(reads) ??
      this.#tsig(reads) ??
      this.#smtpPassword(reads)
    )
  }

  #signingKey(reads: Reads): Command<'secret.seal'> | null {
    for (const { id, secret } of reads.identities().signingKeys()) {
      const sealed = this.#sealer.reseal(secret, signingKeyPurpose(id))
      if (sealed !== null) return { type: 'secret.seal', what: 'signing-key', id, sealed }
    }
    return null
  }

  #webhook(reads: Reads): Command<'secret.seal'> | null {
    for (const { id, secret } of reads.webhooks.secretsAfter(this.#doneWebhookId)) {
      const sealed = this.#sealer.reseal(secret, WEBHOOK_SECRET_PURPOSE)
      if (sealed !== null) return { type: 'secret.seal', what: 'webhook', id: `${id}`, sealed }
      this.#doneWebhookId = id
    }
    return null
  }

  #tsig(reads: Reads): Command<'secret.seal'> | null {
    for (const { id, revision, tsig } of reads.zones().all()) {
      const sealed = tsig && this.#sealer.reseal(tsig.secret, TSIG_SECRET_PURPOSE)
      if (sealed !== null)
        return { type: 'secret.seal', what: 'tsig', id: `${id} ${revision}`, sealed }
    }
    return null
  }

  #smtpPassword(reads: Reads): Command<'secret.seal'> | null {
    const { smtpPassword, smtpPasswordRevision } = reads.catalogue().settings()
    if (smtpPassword === null) return null
    const sealed = this.#sealer.reseal(smtpPassword, SMTP_PASSWORD_PURPOSE)
    if (sealed === null) return null
    return { type: 'secret.seal', what: 'smtp-password', id: `${smtpPasswordRevision}`, sealed }
  }
}
