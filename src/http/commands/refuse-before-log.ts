// Runs a rule's check before the command is submitted, for fields whose wrong values may hold a password. A refused
// command stays in the log, and its refusal is stored under the Idempotency-Key.
import { type checkWebhookUrl, reasonOfRefusal } from '../../ledger/index.js'
import { invalidSecret } from '../answer/api-error.js'

/** @param checked the result of the rule's check @throws ApiError 400, without the value */
export function refuseBeforeLog(checked: ReturnType<typeof checkWebhookUrl>): void {
  if (checked === null || checked.ok || checked.refusal.code !== 'invalid') return
  throw invalidSecret(checked.refusal.field, reasonOfRefusal(checked.refusal))
}
