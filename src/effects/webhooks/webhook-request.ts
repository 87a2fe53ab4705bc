// Builds the request for a webhook's event, in the webhook's format and with its decrypted secrets.
import type { Webhook } from '../../ledger/index.js'
import { buildWebhookHeaders } from './webhook-body.js'
import type { WebhookPost } from './webhook-transport.js'

export type WebhookTarget = Pick<
  Webhook,
  'url' | 'secret' | 'format' | 'secretUrl' | 'authorization'
>

export type OutgoingEvent = {
  /** The event's name, as the receiver knows it. */
  readonly name: string
  /** The event as JSON. */
  readonly body: Buffer
  readonly deliveryId: string
  readonly attempt: number
}

const SECRET_LOST = 'its secret was encrypted with another cluster secret: create the webhook again'
const SLACK_ESCAPES: { readonly [character: string]: string } = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
}

/** @param openSecret decrypts a stored value, and returns null if it was encrypted with another cluster secret */
export function buildWebhookRequest(
  target: WebhookTarget,
  { name, body: json, deliveryId, attempt }: OutgoingEvent,
  openSecret: (sealed: string) => string | null,
): { readonly post: WebhookPost } | { readonly error: string } {
  const secret = openSecret(target.secret)
  const url = target.secretUrl === null ? target.url : openSecret(target.secretUrl)
  const authorization = target.authorization === null ? undefined : openSecret(target.authorization)
  if (secret === null || url === null || authorization === null) return { error: SECRET_LOST }
  const body = target.format === 'slack' ? slackBodyOf(json) : json
  const headers = {
    ...buildWebhookHeaders(body, { event: name, secret, deliveryId, attempt }),
    ...(authorization === undefined ? {} : { Authorization: authorization }),
  }
  return { post: { url, body, headers } }
}

/** Users' text is escaped, because Slack would read `<!channel>` as a mention and `<url|text>` as a link. */
function slackBodyOf(json: Buffer): Buffer {
  const { details, user } = JSON.parse(json.toString()) as { details: string; user: string }
  const text = user === 'system' ? details : `${details} (by ${user})`
  const escaped = text.replace(/[&<>]/g, character => SLACK_ESCAPES[character] ?? character)
  return Buffer.from(JSON.stringify({ text: escaped, mrkdwn: false }))
}
