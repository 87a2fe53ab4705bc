// What /api/v1 and /ipam both need to create or edit a webhook: the check of its URL, and its secrets.
import { AUTHORIZATION_CHARACTERS_MAX, checkWebhookUrl, type Webhook } from '../../ledger/index.js'
import { becauseIt } from '../../lib/index.js'
import { ApiError, invalidSecret, invalidValueError } from '../answer/api-error.js'
import type { Call } from '../call.js'
import { ifMatchRevision } from '../request/request-headers.js'
import { stoppedReasonOf } from '../resources/webhooks.js'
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

/**
 * Checks the value of an Authorization header, and encrypts it as it is stored. null and undefined are passed through.
 * @throws ApiError 400, without the value
 */
export function sealedAuthorization<Absent extends null | undefined>(
  { app }: Call,
  text: string | Absent,
): string | Absent {
  if (typeof text !== 'string') return text
  const value = text.trim()
  const max = AUTHORIZATION_CHARACTERS_MAX
  if (value.length > max) throw invalidSecret('authorization', becauseIt('characters-max', { max }))
  if (!/^[ -~]+$/.test(value))
    throw invalidSecret('authorization', 'it must be one line of ASCII text, such as Bearer abc')
  if (/^authorization\s*:/i.test(value))
    throw invalidSecret('authorization', "it must be only the header's value, such as Bearer abc")
  return app.service.secrets.seal(value, 'webhook')
}

/**
 * The leader skips the events of a webhook whose owner has lost access, so resending them now would lose them for good.
 * @param webhook one that the caller may see, because the error tells about its owner
 * @throws ApiError 400
 */
export function requireAccessForResend(call: Call, webhook: Webhook): void {
  const loss = stoppedReasonOf(webhook, call)
  if (loss === null) return
  const why = `the webhook has lost its access (${loss}); restore its owner's access first, or enable it without resending`
  throw invalidValueError('resend_missed', true, why)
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

/** The field of `webhook.update` for If-Match. @throws ApiError 400 or 412 */
export function revisionCondition(call: Call): { readonly ifRevision?: number } {
  const expected = ifMatchRevision(call)
  return expected === null ? {} : { ifRevision: expected }
}
