// Creates webhooks, and lets their owner or an admin update and delete them.

import { isFailure } from '../../../lib/index.js'
import type { ApiToken } from '../../core/access/identity.js'
import { seesVrf } from '../../core/access/touch.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { answer, type Decision, done, invalid, type Refused, refuse } from '../../core/decision.js'
import { changesNothing } from '../../core/no-change.js'
import { findAsOwnerOrAdmin, isShownToToken, notSignedIn, tokenOf } from '../../core/ownership.js'
import { imageOf } from '../../declarations/record.js'
import type { ChangeAction } from '../kinds.js'
import { WEBHOOKS_MAX, WEBHOOKS_OF_CLUSTER_MAX } from './commands.js'
import { NO_OWNER, REVOKED_TOKEN, Webhook } from './entities.js'
import { endOfEntry } from './position.js'
import { checkSecret, checkWebhook } from './webhook-checks.js'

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
  const facts = { url, secret, events, description, filter }
  const refused =
    checkWebhook(facts) ??
    checkVrf(context, filter?.vrfId) ??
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
    ...tokenOf(context),
  }
  rows.webhooks.saveWebhook(webhook)
  context.record('webhook.created', 'webhook', webhook.id, null, imageOf(Webhook, webhook))
  return answerWithoutSecret(webhook)
}

/** Disabling drops pending retries. Re-enabling resets the failure count and delivers only new events. */
export function updateWebhook(
  context: CommandContext,
  command: Command<'webhook.update'>,
): Decision {
  const { filter: filterChanges, ...others } = command.set
  const lookup = findWebhook(context, command.id)
  if (isFailure(lookup)) return lookup
  const { found } = lookup
  if (found.filter === null && filterChanges !== undefined)
    return invalid('filter', '(a filter)', 'cannot be given to a webhook with events')
  const set = { ...others, filter: found.filter && { ...found.filter, ...filterChanges } }
  const refused = checkWebhook({ ...found, ...set }) ?? checkVrf(context, filterChanges?.vrfId)
  if (refused !== null) return refused
  const isReenabled = !found.isActive && set.isActive === true
  const reset = isReenabled ? { failures: 0, seen: endOfEntry(context.revision) } : {}
  if (changesNothing(context, found, { ...found, ...set })) return answerWithoutSecret(found)
  const apiTokenId = tokenAfter(context, found, { ...found, ...set })
  return answerWithoutSecret(
    changeWebhook(context, 'webhook.updated', found, { ...set, ...reset, apiTokenId }),
  )
}

/** A token of its maker that starts it again or points it elsewhere answers for it from then on. */
function tokenAfter(context: CommandContext, before: Webhook, after: Webhook): number | null {
  const own = context.origin.userId === before.userId ? context.callerTokenId : null
  if (before.apiTokenId === REVOKED_TOKEN) return after.isActive ? own : REVOKED_TOKEN
  // A narrowed token would no longer see its webhook.
  const isTakenOver = after.url !== before.url && before.narrowing === null
  return (isTakenOver ? own : null) ?? before.apiTokenId
}

/** Switches off the webhooks of a token that is revoked. */
export function stopWebhooksOf(context: CommandContext, token: ApiToken): void {
  const { webhooks } = context.rows
  for (const id of webhooks.webhookIdsOf(token.userId)) {
    const webhook = webhooks.webhook(id)
    if (webhook?.apiTokenId !== token.id || !webhook.isActive) continue
    const stopped = { isActive: false, apiTokenId: REVOKED_TOKEN }
    changeWebhook(context, 'webhook.disabled', webhook, stopped)
  }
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
  context.rows.webhooks.deleteWebhook(id)
  context.record('webhook.deleted', 'webhook', id, imageOf(Webhook, lookup.found), null)
  return done()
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

function answerWithoutSecret({ secret: _, ...webhook }: Webhook): Decision {
  return answer({ type: 'webhook', webhook })
}
