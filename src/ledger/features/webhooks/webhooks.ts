// Creates webhooks, and lets their owner or an admin update and delete them.

import { isFailure } from '../../../lib/index.js'
import type { ApiToken } from '../../core/access/identity.js'
import { seesVrf } from '../../core/access/touch.js'
import { checkRevision } from '../../core/checks.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { answer, type Decision, done, invalid, type Refused, refuse } from '../../core/decision.js'
import { changesNothing } from '../../core/no-change.js'
import { findAsOwnerOrAdmin, isShownToToken, notSignedIn, tokenOf } from '../../core/ownership.js'
import {
  WEBHOOK_OPTIONS_VERSION,
  WEBHOOK_OWNER_VERSION,
} from '../../declarations/command-versions.js'
import { imageOf } from '../../declarations/record.js'
import type { ChangeAction } from '../kinds.js'
import { WEBHOOKS_MAX, WEBHOOKS_OF_CLUSTER_MAX } from './commands.js'
import { NO_OWNER, REVOKED_TOKEN, Webhook, type WebhookWithoutSecret } from './entities.js'
import { asksForAlerts } from './filter.js'
import { checkResend, isDisabledByFailures, resumption } from './missed-events.js'
import { endOfEntry } from './position.js'
import { checkSecret, checkWebhook } from './webhook-checks.js'

type WebhooksWarning<Code> = { readonly code: Code; readonly count: number; readonly urls: string }

/** `urls` lists the first few of them. */
export type WebhookWarning =
  WebhooksWarning<'webhooks-deleted'> | WebhooksWarning<'webhooks-stopped'>

const URLS_SHOWN_MAX = 10

export function createWebhook(
  context: CommandContext,
  command: Command<'webhook.create'>,
): Decision {
  const { rows, origin, timeMs, revision } = context
  const { url, secret, events, description, filter = null } = command
  if (origin.userId === undefined && filter === null) return notSignedIn()
  const userId = origin.userId ?? NO_OWNER
  // The events of /ipam are not scoped.
  if (context.rights !== null && filter === null)
    return refuse({ code: 'not-permitted', permission: 'update', userId })
  const { format = 'json', secretUrl = null, authorization = null } = command
  const facts = { url, secret, events, description, filter, format, secretUrl, authorization }
  const token = tokenOf(context)
  const refused =
    checkWebhook(facts) ??
    checkVrf(context, filter?.vrfId) ??
    checkAlerts(context, { userId, ...token }, filter?.actions) ??
    checkSecret(secret) ??
    checkCount(context, userId)
  if (refused !== null) return refused
  const webhook: Webhook = {
    id: rows.nextId('webhook'),
    userId,
    ...facts,
    isActive: true,
    failures: 0,
    lastDeliveryMs: null,
    // The position in history up to which events count as delivered, so only future events are sent.
    seen: endOfEntry(revision),
    createdMs: timeMs,
    updatedMs: timeMs,
    revision,
    ...token,
    hasAuthorization: authorization !== null,
    firstMissed: null,
    resends: 0,
  }
  rows.webhooks.saveWebhook(webhook)
  context.record('webhook.created', 'webhook', webhook.id, null, imageOf(Webhook, webhook))
  return answerWithoutSecret(webhook)
}

export function updateWebhook(
  context: CommandContext,
  { id, set, resendMissed = false, ifRevision }: Command<'webhook.update'>,
): Decision {
  const lookup = findWebhook(context, id)
  if (isFailure(lookup)) return lookup
  const { found } = lookup
  if (found.filter === null && set.filter !== undefined)
    return invalid('filter', '(a filter)', 'cannot be given to a webhook with events')
  const edited = editedWebhook(found, set)
  const refused =
    checkRevision(ifRevision ?? null, found.revision) ??
    checkWebhook(edited) ??
    checkVrf(context, set.filter?.vrfId) ??
    checkAlerts(context, found, set.filter?.actions) ??
    (resendMissed ? checkResend(found, edited) : null)
  if (refused !== null) return refused
  if (changesNothing(context, found, edited)) return answerWithoutSecret(found)
  const isReenabled = !found.isActive && edited.isActive
  const resumed = isReenabled ? resumption(context, found, resendMissed) : {}
  const apiTokenId = tokenAfter(context, found, edited)
  return answerWithoutSecret(
    changeWebhook(context, 'webhook.updated', found, { ...edited, ...resumed, apiTokenId }),
  )
}

function editedWebhook(before: Webhook, set: Command<'webhook.update'>['set']): Webhook {
  const { filter: filterChanges, ...others } = set
  const filter = before.filter && { ...before.filter, ...filterChanges }
  const secretUrl = set.secretUrl ?? (set.url === undefined ? before.secretUrl : null)
  const edited = { ...before, ...others, filter, secretUrl }
  // Otherwise, whoever may edit the webhook could read the header by pointing the URL at a server of their own.
  const losesHeader = hasOtherUrl(before, edited) && set.authorization === undefined
  const authorization = losesHeader ? null : edited.authorization
  return { ...edited, authorization, hasAuthorization: authorization !== null }
}

function hasOtherUrl(before: Webhook, after: Webhook): boolean {
  return after.url !== before.url || after.secretUrl !== before.secretUrl
}

/** A token of its maker that starts it again or points it elsewhere answers for it from then on. */
function tokenAfter(context: CommandContext, before: Webhook, after: Webhook): number | null {
  const own = context.origin.userId === before.userId ? context.callerTokenId : null
  if (before.apiTokenId === REVOKED_TOKEN) return after.isActive ? own : REVOKED_TOKEN
  // A narrowed token would no longer see its webhook.
  const isTakenOver = hasOtherUrl(before, after) && before.narrowing === null
  return (isTakenOver ? own : null) ?? before.apiTokenId
}

/** Switches off the webhooks of a token that is revoked. */
export function stopWebhooksOf(context: CommandContext, token: ApiToken): void {
  const { webhooks } = context.rows
  const stoppedOnes: Webhook[] = []
  for (const id of webhooks.webhookIdsOf(token.userId)) {
    const webhook = webhooks.webhook(id)
    if (webhook?.apiTokenId !== token.id) continue
    const couldResend = context.version >= WEBHOOK_OPTIONS_VERSION && isDisabledByFailures(webhook)
    if (!webhook.isActive && !couldResend) continue
    const stopped = { isActive: false, apiTokenId: REVOKED_TOKEN }
    changeWebhook(context, 'webhook.disabled', webhook, stopped)
    stoppedOnes.push(webhook)
  }
  // A narrowed token, which can revoke only itself, is told only of its own webhooks.
  warnOfWebhooks(context, 'webhooks-stopped', stoppedOnes)
}

/** Deletes the webhooks of a user who is deleted. In earlier versions, `personal.tidy` does that later. */
export function deleteWebhooksOf(context: CommandContext, userId: number): void {
  if (context.version < WEBHOOK_OWNER_VERSION) return
  const { webhooks } = context.rows
  const owned = webhooks.webhookIdsOf(userId).flatMap(id => webhooks.webhook(id) ?? [])
  for (const webhook of owned) removeWebhook(context, webhook)
  warnOfWebhooks(context, 'webhooks-deleted', owned)
}

function warnOfWebhooks(
  context: CommandContext,
  code: WebhookWarning['code'],
  webhooks: readonly Webhook[],
): void {
  if (context.version < WEBHOOK_OWNER_VERSION || webhooks.length === 0) return
  const shown = webhooks.slice(0, URLS_SHOWN_MAX).map(({ url }) => url)
  const urls = [...shown, ...(webhooks.length > shown.length ? ['…'] : [])].join(', ')
  context.warn({ code, count: webhooks.length, urls })
}

/** @returns the updated webhook */
export function changeWebhook(
  context: CommandContext,
  action: ChangeAction,
  before: Webhook,
  set: Partial<Webhook>,
): Webhook {
  const { timeMs: updatedMs, revision } = context
  const { webhooks } = context.rows
  const after = { ...before, ...set, updatedMs, revision }
  webhooks.saveWebhook(after)
  if (!after.isActive) webhooks.endPendingDeliveries(after.id)
  context.record(action, 'webhook', after.id, imageOf(Webhook, before), imageOf(Webhook, after))
  return after
}

export function deleteWebhook(
  context: CommandContext,
  { id }: Command<'webhook.delete'>,
): Decision {
  const lookup = findWebhook(context, id)
  if (isFailure(lookup)) return lookup
  removeWebhook(context, lookup.found)
  return done()
}

function removeWebhook(context: CommandContext, webhook: Webhook): void {
  context.rows.webhooks.deleteWebhook(webhook.id)
  context.record('webhook.deleted', 'webhook', webhook.id, imageOf(Webhook, webhook), null)
}

function findWebhook(context: CommandContext, id: number) {
  const stored = context.rows.webhooks.webhook(id)
  const item = isShownToToken(context, stored) ? stored : null
  if (item?.userId === NO_OWNER && context.origin.userId === undefined) return { found: item }
  return findAsOwnerOrAdmin(context, { noun: 'webhook', id, item })
}

function checkVrf(context: CommandContext, id: number | null = null): Refused | null {
  if (id === null || (context.vrfs.get(id) !== null && seesVrf(context, id))) return null
  return refuse({ code: 'vrf-not-found', vrf: String(id) })
}

/** It is the owner who must be an admin, because deliveries have the owner's permissions. */
function checkAlerts(
  { version, identities }: CommandContext,
  { userId, narrowing }: Pick<Webhook, 'userId' | 'narrowing'>,
  actions: readonly string[] = [],
): Refused | null {
  if (version < WEBHOOK_OPTIONS_VERSION || !asksForAlerts(actions)) return null
  if (userId !== NO_OWNER && identities.rightsOf(userId, narrowing).permits('admin')) return null
  return invalid('actions', actions.join(', '), 'may name alerts only if an admin owns the webhook')
}

function checkCount({ rows }: CommandContext, userId: number): Refused | null {
  // The limit per user, then that of the whole cluster (owner null).
  for (const [max, ownerId] of [
    [WEBHOOKS_MAX, userId],
    [WEBHOOKS_OF_CLUSTER_MAX, null],
  ] as const) {
    if (rows.webhooks.webhookCount(ownerId) >= max)
      return refuse({ code: 'too-many-personal', noun: 'webhooks', max })
  }
  return null
}

function answerWithoutSecret(stored: Webhook): Decision {
  const { secret: _secret, secretUrl: _secretUrl, authorization: _authorization, ...shown } = stored
  return answer({ type: 'webhook', webhook: shown satisfies WebhookWithoutSecret })
}
