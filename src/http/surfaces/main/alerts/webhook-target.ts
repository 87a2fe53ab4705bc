// Turns the URL and format in a request into the fields of a command. The URL of a webhook for Slack is a secret, so the
// command contains it only in encrypted form.
import type { Webhook, WebhookFormat } from '../../../../ledger/index.js'
import { invalidSecret } from '../../../answer/api-error.js'
import type { Call } from '../../../call.js'

type Wanted = { readonly url: string; readonly format?: WebhookFormat | undefined }
type Target = { readonly url: string; readonly format?: WebhookFormat; readonly secretUrl?: string }

const HIDDEN_PATH = '/***'
const SLACK_URL = /^https:\/\/hooks\.slack(-gov)?\.com\/services\//i

/** Leaves out a format that does not change. @throws ApiError 400 */
export function targetOf(call: Call, wanted: Wanted, current?: Webhook): Target {
  const { url, format = defaultFormat(url, current) } = wanted
  const involvesSlack = format === 'slack' || current?.format === 'slack'
  if (involvesSlack && url.endsWith(HIDDEN_PATH))
    throw invalidSecret('url', `it must be the whole URL, with its path in place of ${HIDDEN_PATH}`)
  if (format === 'json') return current?.format === 'slack' ? { url, format } : { url }
  const secretUrl = call.app.service.secrets.seal(url, 'webhook')
  return { url: `${new URL(url).origin}${HIDDEN_PATH}`, format, secretUrl }
}

/** A client may send back the URL that it was shown, or the one that it gave. Neither is a change. @throws ApiError 400 */
export function targetChanges(
  call: Call,
  { url, format }: Partial<Wanted>,
  current: Webhook,
): Partial<Target> {
  const keepsFormat = (format ?? current.format) === current.format
  // The ledger refuses another format without a URL, and says why.
  if (url === undefined) return format === undefined || keepsFormat ? {} : { format }
  const { secrets } = call.app.service
  const secretUrl = current.secretUrl && secrets.open(current.secretUrl, 'webhook')
  const keepsUrl = url === current.url || url === secretUrl
  return keepsUrl && keepsFormat ? {} : targetOf(call, { url, format }, current)
}

/** Slack refuses every other format, and its URL must not be stored as plain text because the format was forgotten. */
function defaultFormat(url: string, current?: Webhook): WebhookFormat {
  return SLACK_URL.test(url) ? 'slack' : (current?.format ?? 'json')
}
