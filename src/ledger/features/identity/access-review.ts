// Starts the provider's time of linked users who never signed in there, and keeps the alert about stopped webhooks.

import { checkTtl } from '../../core/checks.js'
import { noteExpiryChange } from '../../core/claims/expiry-shift.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { type Decision, done, refuse } from '../../core/decision.js'
import { reconcileNamed } from '../alerts/alerts.js'
import { WEBHOOKS_OF_CLUSTER_MAX } from '../webhooks/commands.js'
import { REVIEWED_USERS_MAX } from './commands.js'
import { replaceUser } from './users.js'

export function reviewAccess(context: CommandContext, command: Command<'access.review'>): Decision {
  const { linkedUserIds, providerTtlMs, stoppedWebhookIds } = command
  for (const [{ length: rows }, rowsMax] of [
    [linkedUserIds, REVIEWED_USERS_MAX],
    [stoppedWebhookIds, WEBHOOKS_OF_CLUSTER_MAX],
  ] as const)
    if (rows > rowsMax) return refuse({ code: 'too-many-rows', rows, rowsMax })
  const refused = checkTtl(providerTtlMs, context.timeMs)
  if (refused !== null) return refused
  for (const id of linkedUserIds) startProviderTime(context, id, context.timeMs + providerTtlMs)
  const names = stoppedWebhookIds.map(id => `webhook-${id}`)
  reconcileNamed(context, 'webhook-stopped', names)
  return done()
}

function startProviderTime(context: CommandContext, id: number, tokensUntilMs: number): void {
  const user = context.identities.user(id)
  if (user === null || user.identity === null || user.tokensUntilMs !== null) return
  noteExpiryChange(context, { kind: 'user', id }, { before: null, after: tokensUntilMs })
  replaceUser(context, 'user.updated', user, { ...user, tokensUntilMs, revision: context.revision })
}
