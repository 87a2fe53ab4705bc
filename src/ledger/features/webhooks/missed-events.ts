// Decides where a re-enabled webhook continues: with new events, or with those that it missed through delivery failures.
import type { CommandContext } from '../../core/command-context.js'
import { invalid, type Refused } from '../../core/decision.js'
import { WEBHOOK_FAILURES_MAX } from './commands.js'
import { REVOKED_TOKEN, type Webhook, type WebhookWithoutSecret } from './entities.js'
import { endOfEntry, positionBefore } from './position.js'

/** False once the webhook's token is revoked, because its URL can then no longer be trusted with past events. */
export function isDisabledByFailures(webhook: WebhookWithoutSecret): boolean {
  const { isActive, failures, apiTokenId } = webhook
  return !isActive && failures >= WEBHOOK_FAILURES_MAX && apiTokenId !== REVOKED_TOKEN
}

export function checkResend(before: Webhook, after: Webhook): Refused | null {
  if (!isDisabledByFailures(before))
    return invalid('resend_missed', true, 'needs a webhook that was disabled by failed deliveries')
  return after.isActive ? null : invalid('resend_missed', true, 'needs is_active to be true')
}

/** The fields that change when a disabled webhook is enabled. */
export function resumption(
  { revision }: CommandContext,
  { firstMissed, seen, resends }: Webhook,
  resendMissed: boolean,
): Partial<Webhook> {
  const reset = { failures: 0, firstMissed: null }
  if (!resendMissed) return { ...reset, seen: endOfEntry(revision) }
  // A webhook that an earlier release disabled has no `firstMissed`, so it continues where it stopped.
  const resendAfter = firstMissed === null ? seen : positionBefore(firstMissed)
  return { ...reset, seen: resendAfter, resends: resends + 1 }
}
