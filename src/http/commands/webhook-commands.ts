// What /api/v1 and /ipam both need to create a webhook: the check of its URL, and its secret.
import { checkWebhookUrl } from '../../ledger/index.js'
import { ApiError, invalidSecret } from '../answer/api-error.js'
import type { Call } from '../call.js'
import { refuseBeforeLog } from './refuse-before-log.js'

const SECRET_PREFIX = 'whsec_'
const SECRET_BYTES = 32

/** Checks only the syntax and scheme; the destination address is checked at delivery time. @throws ApiError 400 */
export function requireUrl(field: 'url' | 'webhook_url', text: string): void {
  const url = URL.canParse(text) ? new URL(text) : null
  if (url === null || !/^https?:$/.test(url.protocol))
    throw invalidSecret(field, 'it must be a URL that begins with http:// or https://')
  refuseBeforeLog(checkWebhookUrl(text, field))
}

/** A new signing key, encrypted as it is stored. */
export function newSealedSecret({ app }: Call): string {
  const { secrets } = app.service
  const secret = SECRET_PREFIX + Buffer.from(secrets.random(SECRET_BYTES)).toString('base64url')
  return secrets.seal(secret, 'webhook')
}

/**
 * Reads the secret from the state, as an earlier attempt with the same Idempotency-Key may have created the webhook.
 * @throws ApiError 409 when it cannot be decrypted any more
 */
export function secretOf({ app, view }: Call, id: number): string {
  const encrypted = view.reads.webhooks.webhook(id)?.secret ?? null
  const secret = encrypted === null ? null : app.service.secrets.open(encrypted, 'webhook')
  if (secret !== null) return secret
  throw new ApiError(
    409,
    'secret-shown-before',
    'An earlier try with this Idempotency-Key made the webhook, and its secret cannot be shown again; make another one with a new key.',
  )
}
