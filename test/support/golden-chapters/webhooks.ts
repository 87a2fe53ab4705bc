// Part of the script for the golden log: the options of webhooks (command version 20).
import {
  type Command,
  type ReportedAttempt,
  SEALED_PREFIX,
  WEBHOOK_FAILURES_MAX,
} from '../../../src/ledger/index.js'
import type { GoldenScript } from '../golden-script.js'
import type { ScriptUsers } from './identities.js'

type CreateWebhook = Extract<Command, { type: 'webhook.create' }>

function webhook(set: Partial<CreateWebhook> = {}): CreateWebhook {
  const where = { url: 'https://hooks.example.net/ipam', secret: 'geheim “3”' }
  const events = ['region.created', 'host.allocated', 'capacity.critical'] as const
  return { type: 'webhook.create', ...where, events, description: null, ...set }
}

/** An attempt to deliver the event of the given revision; successful by default. */
function attemptAt(revision: number, set: Partial<ReportedAttempt> = {}): ReportedAttempt {
  const answer = { statusCode: 200, responseMs: 12, error: null, retryMs: 0 }
  const delivery = { position: { revision, n: 0 }, event: 'host.allocated', attempt: 1 } as const
  return { ...delivery, ...answer, ...set }
}

function failed(revision: number, attempt: number): ReportedAttempt {
  const result = attempt === 2 ? { statusCode: 503 } : { statusCode: null, error: 'timed out' }
  return attemptAt(revision, { ...result, attempt, retryMs: attempt < 3 ? 2000 * attempt : 0 })
}

/** The command that records attempts. @param seenRevision how far the webhook has got in the history */
function deliveryReport(
  seenRevision: number,
  attempts: readonly ReportedAttempt[],
  webhookId = 1,
): Command {
  const seen = { revision: seenRevision, n: 0 }
  return { type: 'deliveries.record', reports: [{ webhookId, seen, attempts }] }
}

/** Slack's format, an Authorization header, alerts, and the resending of missed events (command version 20). */
export function webhookOptions(script: GoldenScript, { admin }: ScriptUsers): void {
  const asAdmin = script.signedIn(admin, 'admin')
  const sealed = (text: string) => `${SEALED_PREFIX}nonce.${text}`
  const filter = { actions: ['alert.*'], vrfId: null, cidr: null }
  const slack = {
    events: [],
    filter,
    url: 'https://chat.example.net/***',
    format: 'slack',
  } as const
  script.expectRefusal('invalid', webhook(slack), asAdmin)
  script.expectRefusal('invalid', webhook({ ...slack, secretUrl: 'in plain text' }), asAdmin)
  const credentials = { secretUrl: sealed('url'), authorization: sealed('header') }
  const id = script.runAndGetId(webhook({ ...slack, ...credentials }), asAdmin)
  const sealId = `${id} ${script.entries.length} authorization`
  script.run({ type: 'secret.seal', what: 'webhook', id: sealId, sealed: sealed('again') })
  const resend = {
    type: 'webhook.update',
    id,
    set: { isActive: true },
    resendMissed: true,
  } as const
  script.expectRefusal('invalid', resend, asAdmin)
  for (let count = 0; count < WEBHOOK_FAILURES_MAX; count++) {
    const revision = script.entries.length
    for (const attempt of [1, 2, 3])
      script.run(deliveryReport(revision, [failed(revision, attempt)], id))
  }
  script.run(resend, asAdmin)
  // A report from before the resend is skipped.
  script.run(deliveryReport(script.entries.length, [], id))
  script.expectRefusal('invalid', { type: 'webhook.update', id, set: { format: 'json' } }, asAdmin)
  const set = { url: 'https://other.example.net', format: 'json' } as const
  script.run({ type: 'webhook.update', id, set }, asAdmin)
}
