// The stored values that are sealed with the cluster's secret.
import {
  SMTP_PASSWORD_PURPOSE,
  signingKeyPurpose,
  TSIG_SECRET_PURPOSE,
  WEBHOOK_SECRET_PURPOSE,
} from '../../auth/index.js'
import {
  type Command,
  credentialFields,
  credentialId,
  type SigningKey,
  type Zone,
} from '../../ledger/index.js'
import type { Reads } from '../../store/index.js'

/** `what` and `id` name it as `secret.seal` does. */
export type SealedValue = Pick<Command<'secret.seal'>, 'what' | 'id'> & {
  readonly text: string
  readonly purpose: string
}

export function sealedKeyOf({ id, secret }: SigningKey): SealedValue {
  return { what: 'signing-key', id, text: secret, purpose: signingKeyPurpose(id) }
}

/** The secret URLs and Authorization headers of the webhooks that were changed after this revision. */
export function* sealedCredentials(reads: Reads, afterRevision = 0): Generator<SealedValue> {
  const purpose = WEBHOOK_SECRET_PURPOSE
  for (const webhook of reads.webhooks.withCredentials(afterRevision))
    for (const field of credentialFields) {
      const text = webhook[field]
      if (text !== null) yield { what: 'webhook', id: credentialId(webhook, field), text, purpose }
    }
}

/** All but the keys for logins and the credentials of webhooks. Some may be plain text, from an early release. */
export function* sealedSettings(
  reads: Reads,
  afterWebhookId = 0,
  zones: Iterable<Zone> = reads.zones().all(),
): Generator<SealedValue> {
  for (const { id, secret } of reads.webhooks.secretsAfter(afterWebhookId))
    yield { what: 'webhook', id: `${id}`, text: secret, purpose: WEBHOOK_SECRET_PURPOSE }
  for (const { id, revision, tsig } of zones)
    if (tsig !== null)
      yield {
        what: 'tsig',
        id: `${id} ${revision}`,
        text: tsig.secret,
        purpose: TSIG_SECRET_PURPOSE,
      }
  for (const { id, secret } of reads.zones().keys())
    yield { what: 'tsig', id: `key ${id}`, text: secret, purpose: TSIG_SECRET_PURPOSE }
  const { smtpPassword: text, smtpPasswordRevision } = reads.catalogue().settings()
  if (text !== null)
    yield {
      what: 'smtp-password',
      id: `${smtpPasswordRevision}`,
      text,
      purpose: SMTP_PASSWORD_PURPOSE,
    }
}

/** Those that must stay readable. A retired key for logins is not among them. */
export function neededValues(reads: Reads): SealedValue[] {
  const currentKey = reads.identities().signingKeys().slice(-1).map(sealedKeyOf)
  return [...currentKey, ...sealedSettings(reads), ...sealedCredentials(reads)]
}
