// The secrets of a webhook that an edit can replace, and how secret rotation refers to them.
import type { Webhook } from './entities.js'

export const credentialFields = ['secretUrl', 'authorization'] as const
export type CredentialField = (typeof credentialFields)[number]

/** The id in `secret.seal`. It contains the revision, so that re-encrypting an old value never undoes an edit. */
export function credentialId({ id, revision }: Webhook, field: CredentialField): string {
  return `${id} ${revision} ${field}`
}
