// How the webhook job gets through a receiver's outage, on virtual time: Retry-After, and the resending of missed events.
import { RETRY_AFTER_MAX_MS, retryAfterMs } from '../../../src/effects/webhooks/retry-after.js'
import type { WebhookAnswer } from '../../../src/effects/webhooks/webhook-transport.js'
import type { Command } from '../../../src/ledger/index.js'
import { t } from '../../support/tap.js'
import { okResponse, SECOND_MS, serverErrorResponse, WebhookWorld } from './webhook-world.js'

const MINUTE_MS = 60 * SECOND_MS

function unavailable(seconds: number): WebhookAnswer {
  return { statusCode: 503, error: 'answered with status 503', retryAfter: String(seconds) }
}

function enable(id: number, resendMissed: boolean): Command {
  return { type: 'webhook.update', id, set: { isActive: true }, resendMissed }
}

t.test('Retry-After is read as seconds or as a date, up to the limit', async t => {
  const nowMs = Date.UTC(2027, 0, 4, 12)
  for (const [header, waitMs] of [
    ['20', 20_000],
    [' 0.5 ', 500],
    ['Mon, 04 Jan 2027 12:01:00 GMT', MINUTE_MS],
    ['Monday, 04-Jan-27 12:01:00 GMT', MINUTE_MS],
    ['Mon Jan  4 12:01:00 2027', MINUTE_MS],
    ['Mon, 04 Jan 2027 11:00:00 GMT', 0],
    ['9'.repeat(400), RETRY_AFTER_MAX_MS],
    ['-5', 0],
    ['Sunny', 0],
    [undefined, 0],
  ] as const)
    t.equal(retryAfterMs(header, nowMs), waitMs, String(header).slice(0, 40))
})

t.test('Retry-After pauses only its webhook, also across a change of leader', async t => {
  const world = new WebhookWorld()
  const paused = world.addWebhook()
  const other = world.addWebhook()
  const firstLeader = world.start(t)
  world.answer = ({ webhookId, atMs }) =>
    webhookId === paused && atMs < 5 * MINUTE_MS ? unavailable(300) : okResponse
  const revisions = world.addEvents(12)
  await world.clock.run(MINUTE_MS)
  t.strictSame(world.receivedRevisions(other), revisions)
  t.match(world.rows.attemptsOf(paused), [{ error: /503; pausing for 300 s/ }])

  void firstLeader.close()
  world.term = 2
  world.start(t)
  await world.clock.run(4 * MINUTE_MS - SECOND_MS)
  t.equal(world.rows.attemptsOf(paused).length, 1)
  await world.clock.run(10 * SECOND_MS)
  t.strictSame(world.receivedRevisions(paused), revisions)
  t.strictSame(world.recordedStatusCodes(paused, revisions[0] ?? 0), [503, 200])
})

t.test('an edit ends the pause', async t => {
  const world = new WebhookWorld()
  const id = world.addWebhook()
  world.start(t)
  world.answer = () => unavailable(3600)
  const revisions = world.addEvents(2)
  await world.clock.run(MINUTE_MS)
  world.answer = () => okResponse
  world.apply({ type: 'webhook.update', id, set: { url: `http://corrected/${id}` } })
  await world.clock.run(10 * SECOND_MS)
  t.strictSame(world.receivedRevisions(id), revisions)
  t.strictSame(world.rows.pendingOf(id), [])
})

for (const resendMissed of [true, false])
  t.test(`a webhook is enabled after an outage, with resendMissed ${resendMissed}`, async t => {
    const world = new WebhookWorld()
    const id = world.addWebhook()
    world.start(t)
    world.addEvents(2)
    await world.clock.run(MINUTE_MS)
    world.answer = () => serverErrorResponse
    const failed = world.addEvents(14)
    await world.clock.run(MINUTE_MS)
    t.equal(world.rows.webhook(id)?.isActive, false)
    const whileDisabled = world.addEvents(3)
    const firstId = world.received.find(({ revision }) => revision === failed[0])?.deliveryId

    world.received.splice(0)
    world.answer = () => okResponse
    t.ok(world.apply(enable(id, resendMissed)).ok)
    const later = world.addEvents(2)
    await world.clock.run(MINUTE_MS)
    const expected = resendMissed ? [...failed, ...whileDisabled, ...later] : later
    t.strictSame(world.receivedRevisions(id), expected)
    t.equal(world.received[0]?.deliveryId === firstId, resendMissed, 'the delivery id is kept')
    t.strictSame(world.warnings, [])
  })

t.test('an attempt that is still running does not make a resend skip events', async t => {
  const world = new WebhookWorld()
  const id = world.addWebhook()
  world.start(t)
  const revisions = world.addEvents(13)
  world.answer = ({ revision }) =>
    revision === revisions[11] ? world.delayedResponse(30 * SECOND_MS) : serverErrorResponse
  await world.clock.run(20 * SECOND_MS)
  t.equal(world.rows.webhook(id)?.isActive, false)
  world.received.splice(0)
  world.answer = () => okResponse
  world.apply(enable(id, true))
  await world.clock.run(MINUTE_MS)
  t.strictSame(world.receivedRevisions(id), revisions)
})
