// Validates a webhook's fields. Whether the URL's host is allowed is not checked here, but on each delivery.
import { isFailure } from '../../../lib/index.js'
import { checkLine, checkText } from '../../core/checks.js'
import { invalid, type Refused, reasonOfRefusal } from '../../core/decision.js'
import { isSealed, sealedLength } from '../../core/sealed.js'
import { parseCidr } from '../../space/address/cidr-text.js'
import {
  AUTHORIZATION_CHARACTERS_MAX,
  EVENTS_PER_WEBHOOK_MAX,
  FILTER_ACTIONS_MAX,
} from './commands.js'
import { type Webhook, type WebhookFilter, webhookEvents } from './entities.js'

/** In code points. */
const URL_CHARACTERS_MAX = 500
const DESCRIPTION_CHARACTERS_MAX = 500
const ACTION_CHARACTERS_MAX = 100
const SECRET_CHARACTERS_MAX = 200
/** The limit for an encrypted ("sealed") secret. Allows for four UTF-8 bytes per character. */
const SEALED_SECRET_CHARACTERS_MAX = sealedLength(4 * SECRET_CHARACTERS_MAX)

/** Scheme and authority, and what follows them (RFC 3986, 3). */
const HTTP_URL = /^https?:\/\/([^/?#]+)(?:[/?#].*)?$/i

type FormatFields = Pick<Webhook, 'format' | 'secretUrl' | 'filter'>

export function checkWebhook(
  facts: FormatFields & Pick<Webhook, 'url' | 'events' | 'description' | 'authorization'>,
): Refused | null {
  const { url, events, description, filter } = facts
  return (
    checkWebhookUrl(url) ??
    checkFormat(facts) ??
    checkSealed('url', facts.secretUrl, 4 * URL_CHARACTERS_MAX) ??
    checkSealed('authorization', facts.authorization, AUTHORIZATION_CHARACTERS_MAX) ??
    (filter === null ? checkEvents(events) : checkFilter(filter, events)) ??
    (description === null
      ? null
      : checkText('description', description, DESCRIPTION_CHARACTERS_MAX))
  )
}

/** Backslashes are refused because URL parsers treat them as slashes, which end the host. */
export function checkWebhookUrl(url: string, field = 'webhook_url'): Refused | null {
  const refused = checkLine(field, url, URL_CHARACTERS_MAX)
  if (refused !== null) return refused
  if (/[\s\\]/u.test(url)) return invalid(field, url, 'must not hold spaces or backslashes')
  const authority = HTTP_URL.exec(url)?.[1]
  if (authority === undefined)
    return invalid(field, url, 'must be a URL that begins with http:// or https://')
  return authority.includes('@')
    ? invalid(field, '(with a password)', 'must not hold a user name or password')
    : null
}

/** A change of format needs the URL again, so that a secret URL is never shown, and a shown one never called secret. */
function checkFormat({ format, secretUrl, filter }: FormatFields): Refused | null {
  const isSlack = format === 'slack'
  if (isSlack && filter === null) return invalid('format', format, 'cannot go with events')
  if (isSlack === (secretUrl !== null)) return null
  return invalid('format', format, 'can be changed only together with the url')
}

/** The node that encrypted the value has validated its text. */
function checkSealed(field: string, sealed: string | null, bytesMax: number): Refused | null {
  if (sealed === null || (isSealed(sealed) && sealed.length <= sealedLength(bytesMax))) return null
  return invalid(field, '(secret)', `must be encrypted, and at most ${bytesMax} bytes long`)
}

function checkEvents(events: readonly string[]): Refused | null {
  const invalidEvents = (reason: string) => invalid('events', events.join(', '), reason)
  if (events.length === 0) return invalidEvents('must name at least one event')
  if (events.length > EVENTS_PER_WEBHOOK_MAX)
    return invalidEvents(`must name at most ${EVENTS_PER_WEBHOOK_MAX} events`)
  const known: readonly string[] = webhookEvents
  const unknown = events.find(event => !known.includes(event))
  if (unknown !== undefined)
    return invalid('events', unknown, `must be of ${webhookEvents.join(', ')}`)
  return new Set(events).size < events.length ? invalidEvents('must name each event once') : null
}

function checkFilter({ actions, cidr }: WebhookFilter, events: readonly string[]): Refused | null {
  if (events.length > 0) return invalid('events', events.join(', '), 'cannot go with a filter')
  if (actions.length > FILTER_ACTIONS_MAX)
    return invalid('actions', actions.length, `must name at most ${FILTER_ACTIONS_MAX} actions`)
  const parsed = cidr === null ? null : parseCidr(cidr)
  if (parsed !== null && isFailure(parsed)) return invalid('cidr', cidr, parsed.reason)
  const refusals = actions.map(action => checkLine('actions', action, ACTION_CHARACTERS_MAX))
  return refusals.find(refused => refused !== null) ?? null
}

/** The refusal never echoes the secret. An encrypted one was already validated as plaintext. */
export function checkSecret(secret: string): Refused | null {
  const max = isSealed(secret) ? SEALED_SECRET_CHARACTERS_MAX : SECRET_CHARACTERS_MAX
  const refused = checkLine('secret_key', secret, max)
  if (refused === null || refused.ok || refused.refusal.code !== 'invalid') return refused
  return invalid('secret_key', '(secret)', reasonOfRefusal(refused.refusal))
}
