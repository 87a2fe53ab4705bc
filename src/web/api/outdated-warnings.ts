// Recognises the later change that removes the cause of a warning.
import type { Fields } from '../errors/word-error'
import type { Change } from './types'

type Rule = (change: Change, details: Fields) => boolean

/** Whether the object is gone, or has another value in one of these fields. */
const alters = ({ before, after }: Change, fields: readonly string[]): boolean =>
  before !== null && fields.some(field => before[field] !== after?.[field])

const recordChanges: Rule = (change, { name }) =>
  change.action.startsWith('record_') &&
  change.before?.name === name &&
  alters(change, ['name', 'data'])

const addressChanges =
  (...fields: readonly string[]): Rule =>
  (change, { ip }) =>
    change.before?.ip === ip && alters(change, ['ip', 'status', ...fields])

const hostIsRenamed = addressChanges('hostname')
const recordOrHostChanges: Rule = (change, details) =>
  recordChanges(change, details) || hostIsRenamed(change, details)

/** Any other warning reports what has happened, which stays true. */
const rules: { readonly [code: string]: Rule } = {
  'record-left-behind': recordChanges,
  'cname-left-behind': recordChanges,
  'target-left-behind': recordChanges,
  'record-points-here': (change, details) =>
    recordChanges(change, details) || addressChanges()(change, details),
  'name-hidden-by-cname': recordOrHostChanges,
  'name-delegated': recordOrHostChanges,
  'name-not-published': hostIsRenamed,
  // It names the other host, but renaming either one ends it.
  'name-shared': (change, { name }) =>
    String(name).split('.')[0] === String(change.before?.hostname).split('.')[0] &&
    alters(change, ['hostname', 'status']),
  'held-for-client': ({ action, before }, { ip }) =>
    before?.ip === ip && (action === 'ip_hold_ended' || action === 'ip_restored'),
  'reservation-not-served': addressChanges('mac_address'),
  'expiry-added': addressChanges('expires_at'),
  'expiry-brought-forward': addressChanges('expires_at'),
}

export const removesCause = (change: Change, code: string, details: Fields = {}): boolean =>
  rules[code]?.(change, details) ?? false
