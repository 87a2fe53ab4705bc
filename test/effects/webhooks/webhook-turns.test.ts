// The webhook job on virtual time, with disturbances: deactivated users, clocks that go back, reads that fail.

import { webhookJobDefaults } from '../../../src/effects/index.js'
import { t } from '../../support/tap.js'
import { okResponse, SECOND_MS, serverErrorResponse, WebhookWorld } from './webhook-world.js'

/** Long enough for a new leader to finish its initial wait and start sending. */
const SETTLED_MS = webhookJobDefaults.settleMs + 2 * webhookJobDefaults.everyMs

t.test("a reactivated user's webhook gets new events, but not those it missed", async t => {
  const world = new WebhookWorld()
  const [deactivated, other] = [world.addWebhook({ userId: 8 }), world.addWebhook()]
  world.start(t)
  const before = world.addEvents(2)
  await world.clock.run(SETTLED_MS + SECOND_MS)
  world.inactiveUserIds.add(8)
  await world.clock.run(2 * SECOND_MS)
  const missed = world.addEvents(5)
  await world.clock.run(60 * SECOND_MS)
  world.inactiveUserIds.delete(8)
  await world.clock.run(2 * SECOND_MS)
  const after = world.addEvents(2)
  await world.clock.run(2 * SECOND_MS)
  t.strictSame(world.receivedRevisions(deactivated), [...before, ...after])
  t.strictSame(world.receivedRevisions(other), [...before, ...missed, ...after])
})

t.test('missed events stay skipped after a change of leader', async t => {
  const world = new WebhookWorld()
  const id = world.addWebhook({ userId: 8 })
  world.inactiveUserIds.add(8)
  world.start(t)
  world.addEvents(300)
  await world.clock.run(60 * SECOND_MS)
  // `seen` is the position in history up to which the webhook is done.
  t.equal(world.rows.webhook(id)?.seen.revision, world.changes.at(-1)?.revision)
  const { length } = world.submitted
  await world.clock.run(300 * SECOND_MS)
  t.equal(world.submitted.length, length, 'the job submits nothing more')
  world.inactiveUserIds.delete(8)
  world.term = 2
  await world.clock.run(SETTLED_MS + 2 * SECOND_MS)
  const after = world.addEvents(2)
  await world.clock.run(2 * SECOND_MS)
  t.strictSame(world.receivedRevisions(id), after)
})

t.test('retries are not delayed by a clock that was turned back', async t => {
  const world = new WebhookWorld()
  const id = world.addWebhook()
  world.start(t)
  // The receiver answers 500 (`serverErrorResponse`) twice, then 200 (`okResponse`).
  world.answer = ({ attempt }) => (attempt < 3 ? serverErrorResponse : okResponse)
  const [revision = 0] = world.addEvents(1)
  await world.clock.run(SETTLED_MS)
  world.clockOffsetMs = -3_600 * SECOND_MS
  await world.clock.run(10 * SECOND_MS)
  t.strictSame(world.recordedStatusCodes(id, revision), [500, 500, 200])
  const [firstMs = 0, secondMs = 0, thirdMs = 0] = world.received.map(({ atMs }) => atMs)
  t.ok(secondMs - firstMs >= 2_000 && secondMs - firstMs < 2_500, `${secondMs - firstMs}`)
  t.ok(thirdMs - secondMs >= 4_000 && thirdMs - secondMs < 4_500, `${thirdMs - secondMs}`)
})

t.test('a read that fails after an attempt is logged, and delivery continues', async t => {
  const world = new WebhookWorld()
  const [one, other] = [world.addWebhook(), world.addWebhook()]
  world.start(t, { concurrency: 1 })
  // The receiver takes a second to answer.
  world.answer = () => world.delayedResponse(SECOND_MS)
  const revisions = world.addEvents(2)
  await world.clock.run(SETTLED_MS)
  world.readFailure = new Error('the disk is gone')
  await world.clock.run(3 * SECOND_MS)
  world.readFailure = null
  await world.clock.run(20 * SECOND_MS)
  t.strictSame(world.receivedRevisions(one), revisions)
  t.strictSame(world.receivedRevisions(other), revisions)
  t.match(world.warnings[0], /processing webhook deliveries failed/)
})
