// The cursor of a webhook's queue. A new leader continues from it, so an event that it passes too early can be lost.
import { WebhookQueue } from '../../../src/effects/webhooks/webhook-queue.js'
import type { Webhook } from '../../../src/ledger/index.js'
import { t } from '../../support/tap.js'
import { WebhookWorld } from './webhook-world.js'

t.test('the cursor does not pass an event whose first attempt is still running', async t => {
  const world = new WebhookWorld()
  const webhook = world.rows.webhook(world.addWebhook()) as Webhook
  const queue = new WebhookQueue(webhook, [], 0)
  const wanted = { revision: webhook.seen.revision + 1, n: 0 }
  const unwanted = { revision: webhook.seen.revision + 2, n: 0 }
  queue.offer(wanted, () => true)
  queue.offer(unwanted, () => false)
  t.same(queue.seen, webhook.seen, 'the event is queued')
  const delivery = { position: wanted, attempt: 1 }
  queue.begin(delivery)
  t.same(queue.seen, webhook.seen, 'its attempt is running')
  queue.end(delivery)
  queue.releaseSlot(delivery)
  t.same(queue.seen, unwanted, 'its attempt has ended')
})
