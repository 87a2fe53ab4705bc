// Where a webhook that failures have disabled continues when it is enabled with `resendMissed`.
import {
  type Command,
  endOfEntry,
  isDisabledByFailures,
  WEBHOOK_FAILURES_MAX,
  type Webhook,
} from '../../../../src/ledger/index.js'
import { pendingRow, webhookRow } from '../../../support/ledger-rows-webhooks.js'
import { t } from '../../../support/tap.js'
import { asUser, refusalOf } from '../../office.js'
import { worldOfUsers } from '../../users.js'
import type { World } from '../../world.js'

const ANN = 2
const resend: Command = {
  type: 'webhook.update',
  id: 1,
  set: { isActive: true },
  resendMissed: true,
}
const at = (n: number) => ({ revision: 2, n })
const stored = (world: World) => world.rows.webhooks.webhook(1) as Webhook

function report(n: number, attempt: number, statusCode: number): Command {
  const result = { statusCode, responseMs: 1, error: null, retryMs: 0 }
  const attempts = [{ position: at(n), event: 'host.allocated', attempt, ...result } as const]
  return { type: 'deliveries.record', reports: [{ webhookId: 1, seen: at(n), attempts }] }
}

/** Event 5 is the tenth to fail, while event 3 still awaits a retry. */
function disabledWorld(): World {
  const world = worldOfUsers()
  const failures = WEBHOOK_FAILURES_MAX - 1
  const { webhooks } = world.rows
  webhooks.saveWebhook(
    webhookRow({ id: 1, userId: ANN, seen: at(5), failures, firstMissed: at(4) }),
  )
  for (const n of [3, 5]) webhooks.savePendingDelivery({ ...pendingRow(1, 2, n), attempts: 2 })
  world.result(report(5, 3, 500))
  return world
}

t.test('a resend begins with the earliest event that was given up or dropped', async t => {
  const world = disabledWorld()
  world.result(report(6, 1, 200))
  t.ok(isDisabledByFailures(stored(world)), 'although a running attempt has succeeded since')
  t.ok(asUser(world, ANN, resend).ok)
  t.has(stored(world), { isActive: true, failures: 0, firstMissed: null, resends: 1, seen: at(2) })
  world.result(report(7, 1, 200))
  t.strictSame(stored(world).seen, at(2), 'a report from before the resend is skipped')
})

t.test('a webhook that an earlier release disabled continues where it stopped', async t => {
  const world = worldOfUsers()
  const disabled = { isActive: false, failures: WEBHOOK_FAILURES_MAX, seen: endOfEntry(1) }
  world.rows.webhooks.saveWebhook(webhookRow({ id: 1, userId: ANN, ...disabled }))
  asUser(world, ANN, resend)
  t.has(stored(world), { isActive: true, seen: endOfEntry(1) })
})

t.test('only a webhook that failures have disabled can resend, and only when enabled', async t => {
  const world = disabledWorld()
  t.match(refusalOf(asUser(world, ANN, { ...resend, set: {} })), { reason: /is_active/ })
  for (const isActive of [true, false]) {
    asUser(world, ANN, { type: 'webhook.update', id: 1, set: { isActive } })
    t.match(refusalOf(asUser(world, ANN, resend)), { reason: /disabled by failed deliveries/ })
  }
})

t.test('revoking the token of a disabled webhook rules out a resend', async t => {
  const world = disabledWorld()
  const token = { description: null, hash: 'h', hint: 'h', addresses: [], ttlMs: null }
  world.result({ type: 'api-token.create', userId: ANN, ...token })
  world.rows.webhooks.saveWebhook({ ...stored(world), apiTokenId: 1 })
  world.result({ type: 'api-token.revoke', id: 1 })
  t.match(refusalOf(asUser(world, ANN, resend)), { field: 'resend_missed' })
})
