// Renders sign-ins and changes to users, tokens, teams and grants for an admin's change stream. They are kept apart from
// the events of events.ts, which every reader and every webhook receives.

import { Type } from '@sinclair/typebox'
import type { Change, ChangeAction, Image } from '../../ledger/index.js'
import { stringOrNull } from '../answer/schema-parts.js'
import { timestamp, wholeSeconds } from '../answer/timestamps.js'
import { view } from '../answer/view.js'
import { formatId } from '../request/ids.js'
import { tokenId } from '../resources/tokens.js'
import { imageSchema, type RenderedEvent } from './events.js'

type Kind = {
  readonly event: string
  /** @param image the entity after the change, or before it for a deletion */
  readonly details: (image: Image, change: Change) => string
}

const kinds: { readonly [Action in ChangeAction]?: Kind } = {
  'user.logged-in': {
    event: 'sign_in_succeeded',
    details: (image, change) => `Successful sign-in ${attemptText(image, change)}`,
  },
  'user.login-failed': {
    event: 'sign_in_failed',
    details: (image, change) =>
      `Failed sign-in ${attemptText(image, change)}${image.locked_until ? `; the account is locked until ${wholeSeconds(String(image.locked_until))}` : ''}`,
  },
  'user.created': {
    event: 'user_created',
    details: image => `Created ${userText(image)} with the role ${image.role}`,
  },
  'user.updated': { event: 'user_updated', details: image => `Updated ${userText(image)}` },
  'user.password-changed': {
    event: 'user_password_changed',
    details: image => `Changed the password of ${userText(image)}`,
  },
  'user.deleted': { event: 'user_deleted', details: image => `Deleted ${userText(image)}` },
  'api-token.created': { event: 'token_created', details: image => `Created ${tokenText(image)}` },
  'api-token.renewed': {
    event: 'token_updated',
    details: image => `Corrected the dates of ${tokenText(image)}`,
  },
  'api-token.revoked': { event: 'token_revoked', details: image => `Revoked ${tokenText(image)}` },
  'team.created': { event: 'team_created', details: image => `Created team ${image.name}` },
  'team.updated': { event: 'team_updated', details: image => `Updated team ${image.name}` },
  'team.deleted': { event: 'team_deleted', details: image => `Deleted team ${image.name}` },
  'grant.created': { event: 'grant_created', details: image => `Created ${grantText(image)}` },
  'grant.deleted': { event: 'grant_deleted', details: image => `Deleted ${grantText(image)}` },
  'signing-key.rotated': {
    event: 'signing_key_rotated',
    details: () => 'Created a new key for signing sessions',
  },
}

const refusedProviderSignIn: Kind = {
  event: 'sign_in_failed',
  details: (image, change) =>
    `Failed sign-in ${attemptText(image, change)}; no group gives a role or a team`,
}

/** Half of the lowest `auth.provider_tokens_ttl`, which leaves room for a difference between the nodes' clocks. */
const TOKENS_LIFETIME_MIN_MS = 30_000
const TIME_FIELD = /_(at|until|login)$/

export const SecurityEvent = view<Change, Kind>(
  'SecurityEvent',
  {
    revision: [Type.Integer(), ({ revision }) => revision],
    n: [Type.Integer({ description: 'Position within the revision, from 0.' }), ({ n }) => n],
    time: [Type.String(), ({ timeMs }) => timestamp(timeMs)],
    action: [Type.String({ examples: ['sign_in_failed'] }), (_, { event }) => event],
    resource: [Type.String({ examples: ['user-2'] }), resourceOf],
    before: [imageSchema, change => presentImage(change, change.before)],
    after: [imageSchema, change => presentImage(change, change.after)],
    user: [
      Type.String({ description: 'Who acted; `system` if nobody was signed in.' }),
      ({ origin }) => origin.actor,
    ],
    details: [
      Type.String({ description: 'A readable description of the event.' }),
      (change, { details }) => details(change.after ?? change.before ?? {}, change),
    ],
    client_address: [
      Type.String({ nullable: true, description: 'Where the request came from.' }),
      ({ origin }) => origin.clientAddress,
    ],
    user_agent: [stringOrNull, ({ origin }) => origin.userAgent],
  },
  { description: 'A WatchEvent that only `security=true` sends, with the source of its request.' },
)

/** @returns null if the change is not a security event */
export function securityEvent(change: Change): RenderedEvent | null {
  const kind = isRefusedProviderSignIn(change) ? refusedProviderSignIn : kinds[change.action]
  if (kind === undefined) return null
  return { action: kind.event, json: JSON.stringify(SecurityEvent.toObject(change, kind)) }
}

/**
 * A user who has lost the last group at the identity provider is refused, but history stores the attempt as a sign-in
 * that ends the user's tokens at once. It must not be reported as a success.
 */
function isRefusedProviderSignIn({ action, before, after, timeMs }: Change): boolean {
  if (action !== 'user.logged-in' || after?.tokens_until === before?.tokens_until) return false
  return Date.parse(String(after?.tokens_until)) < timeMs + TOKENS_LIFETIME_MIN_MS
}

function resourceOf({ entity, entityId }: Change): string {
  if (entity === 'cluster') return 'cluster'
  return entity === 'api-token' ? tokenId(entityId) : formatId.other(entity, entityId)
}

/** History stores no secret, except that a token's `hint` is its first characters. */
function presentImage(change: Change, image: Image | null): object | null {
  if (image === null) return null
  const fields = Object.entries(image).filter(([field]) => field !== 'hint')
  return Object.fromEntries(
    fields.map(([field, value]) => [field, presentField(change, field, value)]),
  )
}

function presentField(change: Change, field: string, value: Image[string]): Image[string] {
  if (value === null) return null
  if (field === 'id') return resourceOf(change)
  if (field === 'user_id') return userId(value)
  if (field === 'user_ids' && Array.isArray(value)) return value.map(userId)
  if (field === 'team_id') return teamId(value)
  return typeof value === 'string' && TIME_FIELD.test(field) ? wholeSeconds(value) : value
}

function userId(id: unknown): string {
  return formatId.other('user', Number(id))
}

function teamId(id: unknown): string {
  return formatId.other('team', Number(id))
}

function attemptText({ username }: Image, { origin }: Change): string {
  return `as ${username}${origin.clientAddress === null ? '' : ` from ${origin.clientAddress}`}`
}

function userText(image: Image): string {
  return `${image.is_service ? 'service account' : 'user'} ${image.username}`
}

function tokenText(image: Image): string {
  return `token ${tokenId(Number(image.id))} of ${userId(image.user_id)}`
}

function grantText(image: Image): string {
  const holder = image.user_id === null ? teamId(image.team_id) : userId(image.user_id)
  return `a grant of ${image.level} on ${scopeText(image)} for ${holder}`
}

function scopeText({ scope_kind: kind, scope_id: id, scope_cidr: cidr }: Image): string {
  if (kind === 'cidr') return `${cidr} in ${formatId.vrf(Number(id))}`
  if (kind === 'vrf' || kind === 'zone') return formatId.other(kind, Number(id))
  return formatId.pool('number', Number(id))
}
