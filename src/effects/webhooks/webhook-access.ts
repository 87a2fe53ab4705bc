// What a webhook may be sent: what its maker may see at that moment, through the token with which it was made.
import {
  type Change,
  type IdentityView,
  lossOfWebhook,
  NO_OWNER,
  type Visible,
  type Webhook,
  type WebhookPolicy,
} from '../../ledger/index.js'
import type { WebhookJobDependencies } from './webhook-job.js'

type AccessReads = {
  identities(): IdentityView
  changeInScope(visible: Visible, change: Change): Change | null
}

export function webhookAccess(
  reads: () => AccessReads,
  { timeMs, ...policy }: WebhookPolicy & { readonly timeMs: () => number },
): Pick<WebhookJobDependencies, 'mayReceive' | 'changeSeenBy'> {
  const rightsOf = ({ userId, narrowing }: Webhook) =>
    reads().identities().rightsOf(userId, narrowing)
  return {
    mayReceive: webhook =>
      lossOfWebhook(reads().identities(), webhook, { ...policy, timeMs: timeMs() }) === null,
    changeSeenBy: (webhook, change) => {
      const visible = webhook.userId === NO_OWNER ? null : rightsOf(webhook).visible
      return visible === null ? change : reads().changeInScope(visible, change)
    },
  }
}
