// The leader's webhook job, on virtual time: every event is delivered or given up after three attempts, and first
// attempts go out in order. The `okResponse` response is a 200 and `serverErrorResponse` a 500.
// `world.events(n)` adds n events and returns their revisions. `receivedRevisions(id)` lists those that a webhook was sent,
// and `recorded(id, revision)` the status codes stored for one. `after(ms)` is a delayed response, by default a 200.

import { webhookJobDefaults } from '../../../src/effects/index.js'
import { GatewayError } from '../../../src/gateway/index.js'
import { PENDING_MAX, type ReportedAttempt } from '../../../src/ledger/index.js'
import { settle } from '../../support/sim-clock.js'
import { t } from '../../support/tap.js'
import {
  okResponse,
  type ReceivedPost,
  SECOND_MS,
  serverErrorResponse,
  WebhookWorld,
} from './webhook-world.js'

/** Long enough for a new leader to finish its initial wait and start sending. */
const SETTLED_MS = webhookJobDefaults.settleMs + 2 * webhookJobDefaults.everyMs
const noLeader = new GatewayError('no-leader', 'known', 'no leader')

t.test('every subscriber gets each event once and in order; then the job is idle', async t => {
  const world = new WebhookWorld()
  const [one, other] = [world.addWebhook(), world.addWebhook()]
  const notSubscribed = world.addWebhook({ events: ['region.created'] })
  const off = world.addWebhook({ isActive: false })
  world.start(t)
  const revisions = world.addEvents(30)
  await world.clock.run(SETTLED_MS + 5 * SECOND_MS)
  t.strictSame(world.receivedRevisions(one), revisions)
  t.strictSame(world.receivedRevisions(other), revisions)
  t.strictSame([...world.receivedRevisions(notSubscribed), ...world.receivedRevisions(off)], [])
  t.ok(world.rows.attemptsOf(one).every(({ statusCode }) => statusCode === 200))
  t.equal(new Set(world.received.map(({ deliveryId }) => deliveryId)).size, 60)
  t.equal(world.linearizableReadCount, 1, 'the leader catches up with the log only once')
  const { length } = world.submitted
  await world.clock.run(300 * SECOND_MS)
  t.ok(world.submitted.length - length <= 1, 'at most the position in history is recorded')
  t.strictSame(world.warnings, [])
  t.equal(world.deliveryResults.filter(result => result === 'delivered').length, 60)
})

t.test('webhooks at the same position in history share one read', async t => {
  const world = new WebhookWorld()
  for (let at = 0; at < 20; at += 1) world.addWebhook()
  world.addOtherChanges(950)
  world.start(t)
  await world.clock.run(SETTLED_MS + SECOND_MS)
  t.ok(world.historyReadCount <= 12, `${world.historyReadCount} pages`)
})

t.test('a cluster without webhooks reads no history and opens no transport', async t => {
  const world = new WebhookWorld()
  world.addEvents(50)
  world.start(t)
  await world.clock.run(60 * SECOND_MS)
  t.strictSame([world.historyReadCount, world.transportsOpened, world.submitted.length], [0, 0, 0])
})

t.test(
  'a failed delivery is retried after 2 s and 4 s, and given up after three attempts',
  async t => {
    const world = new WebhookWorld()
    const id = world.addWebhook()
    world.start(t)
    world.answer = ({ revision, attempt }) =>
      revision === bad || (revision === okOnThirdTry && attempt < 3)
        ? serverErrorResponse
        : okResponse
    const [first = 0, bad = 0, okOnThirdTry = 0, last = 0] = world.addEvents(4)
    await world.clock.run(SETTLED_MS + 12 * SECOND_MS)
    t.strictSame(
      world.receivedRevisions(id),
      [first, bad, okOnThirdTry, last],
      'the others do not wait',
    )
    t.strictSame(world.recordedStatusCodes(id, bad), [500, 500, 500])
    t.strictSame(world.recordedStatusCodes(id, okOnThirdTry), [500, 500, 200])
    const tries = world.received.filter(({ revision }) => revision === bad)
    const [firstMs = 0, secondMs = 0, thirdMs = 0] = tries.map(({ atMs }) => atMs)
    t.ok(secondMs - firstMs >= 2_000 && secondMs - firstMs < 2_500, `${secondMs - firstMs}`)
    t.ok(thirdMs - secondMs >= 4_000 && thirdMs - secondMs < 4_500, `${thirdMs - secondMs}`)
    t.equal(new Set(tries.map(({ deliveryId }) => deliveryId)).size, 1, 'one id')
    const bodies = world.posts
      .filter((_, at) => world.received[at]?.revision === bad)
      .map(({ body }) => body.toString())
    t.equal(new Set(bodies).size, 1, 'the same bytes')
    t.equal(world.rows.webhook(id)?.failures, 0, 'a later success reset the failure count')
    t.strictSame(world.rows.pendingOf(id), [])
  },
)

t.test(
  'a webhook is switched off after ten undeliverable events in a row, and is sent nothing more',
  async t => {
    const world = new WebhookWorld()
    const id = world.addWebhook()
    world.start(t)
    world.answer = () => serverErrorResponse
    world.addEvents(40)
    await world.clock.run(120 * SECOND_MS)
    t.match(world.rows.webhook(id), { isActive: false, failures: 10 })
    const { length } = world.received
    world.addEvents(5)
    await world.clock.run(60 * SECOND_MS)
    t.equal(world.received.length, length)
  },
)

t.test(
  'a webhook is sent one new event at a time; the next waits until the attempt is recorded',
  async t => {
    const world = new WebhookWorld()
    const [slow, quick] = [world.addWebhook(), world.addWebhook()]
    world.start(t)
    let maxInFlight = 0
    let inFlight = 0
    world.answer = async ({ webhookId }) => {
      if (webhookId !== slow) return okResponse
      maxInFlight = Math.max(maxInFlight, ++inFlight)
      await world.delayedResponse(SECOND_MS)
      inFlight -= 1
      return okResponse
    }
    const revisions = world.addEvents(5)
    await world.clock.run(SETTLED_MS + 700)
    t.strictSame(
      world.receivedRevisions(quick),
      revisions,
      'a fast receiver does not wait for a slow one',
    )
    t.equal(world.receivedRevisions(slow).length, 1)
    await world.clock.run(10 * SECOND_MS)
    t.strictSame(world.receivedRevisions(slow), revisions)
    t.equal(maxInFlight, 1)
  },
)

t.test(
  'a follower sends nothing; a new leader waits for its predecessor’s reports, then continues',
  async t => {
    const world = new WebhookWorld()
    const id = world.addWebhook()
    world.term = null
    world.start(t)
    const [sent = 0, next = 0] = world.addEvents(2)
    await world.clock.run(60 * SECOND_MS)
    t.strictSame([world.received.length, world.linearizableReadCount], [0, 0])
    const seen = { revision: sent, n: 0 }
    const attempt: ReportedAttempt = {
      ...{ position: seen, event: 'host.allocated', attempt: 1, statusCode: 200 },
      ...{ responseMs: 3, error: null, retryMs: 0 },
    }
    // The old leader's report: committed, but not yet applied on this node.
    world.unappliedCommands = [
      { type: 'deliveries.record', reports: [{ webhookId: id, seen, attempts: [attempt] }] },
    ]
    world.term = 5
    await world.clock.run(webhookJobDefaults.settleMs - 100)
    t.equal(world.received.length, 0)
    await world.clock.run(SECOND_MS)
    t.strictSame(world.receivedRevisions(id), [next])
  },
)

t.test('a deposed leader keeps trying to record what it sent', async t => {
  const world = new WebhookWorld()
  const id = world.addWebhook()
  world.start(t)
  world.answer = () => world.delayedResponse(SECOND_MS)
  const [only = 0] = world.addEvents(3)
  await world.clock.run(SETTLED_MS)
  t.equal(world.received.length, 1)
  world.term = null
  world.submitFailure = noLeader
  await world.clock.run(5 * SECOND_MS)
  t.strictSame(world.recordedStatusCodes(id, only), [])
  world.submitFailure = null
  await world.clock.run(SECOND_MS)
  t.strictSame(world.recordedStatusCodes(id, only), [200])
  t.equal(
    new Set(world.submitted.map(command => JSON.stringify(command))).size,
    1,
    'the same command each time',
  )
  t.equal(world.received.length, 1, 'and nothing new was begun')
  t.strictSame(world.warnings, [])
})

t.test('losing and regaining leadership does not resend an attempt in flight', async t => {
  const world = new WebhookWorld()
  const id = world.addWebhook()
  world.start(t)
  world.answer = ({ revision }) =>
    revision === first ? world.delayedResponse(8 * SECOND_MS) : okResponse
  const [first = 0, second = 0] = world.addEvents(2)
  await world.clock.run(SETTLED_MS)
  world.term = null
  await world.clock.run(SECOND_MS)
  world.term = 3
  await world.clock.run(12 * SECOND_MS)
  t.strictSame(world.receivedRevisions(id), [first, second])
  t.equal(world.linearizableReadCount, 2, 'but it catches up with the log again')
})

t.test('with background jobs off nothing is sent; the backlog is sent afterwards', async t => {
  const world = new WebhookWorld()
  const id = world.addWebhook()
  world.effectsOff = true
  world.start(t)
  const revisions = world.addEvents(3)
  await world.clock.run(60 * SECOND_MS)
  t.equal(world.received.length, 0)
  world.effectsOff = false
  await world.clock.run(2 * SECOND_MS)
  t.strictSame(world.receivedRevisions(id), revisions)
})

t.test(
  'attempts in flight are limited, and failing webhooks get at most half the slots',
  async t => {
    const world = new WebhookWorld()
    const ids = Array.from({ length: 20 }, () => world.addWebhook())
    const good = ids.at(-1) ?? 0
    const job = world.start(t, { concurrency: 8 })
    let maxInFlight = 0
    const answer = ({ webhookId }: ReceivedPost) => {
      maxInFlight = Math.max(maxInFlight, job.inFlight)
      return webhookId === good
        ? okResponse
        : world.delayedResponse(10 * SECOND_MS, serverErrorResponse)
    }
    world.answer = answer
    world.addEvents(40)
    await world.clock.run(45 * SECOND_MS)
    const deliveredCount = world.receivedRevisions(good).length
    t.ok(maxInFlight <= 8, `${maxInFlight}`)
    t.equal(deliveredCount, 40, 'the healthy receiver already has every event')
    await world.clock.run(30 * SECOND_MS)
    const tried = new Set(world.received.map(({ webhookId }) => webhookId))
    t.equal(tried.size, 20, 'each had its turn')
  },
)

t.test('attempts per hour are limited, and the remaining events wait', async t => {
  const world = new WebhookWorld()
  const [id] = [world.addWebhook()]
  world.start(t, { perHour: 10 })
  const revisions = world.addEvents(15)
  await world.clock.run(600 * SECOND_MS)
  t.strictSame(world.receivedRevisions(id), revisions.slice(0, 10))
  t.ok(world.quotaChecks < 100, `${world.quotaChecks} quota checks meanwhile`)
  await world.clock.run(3600 * SECOND_MS)
  t.strictSame(world.receivedRevisions(id), revisions)
})

t.test('while too many events await a retry, no new event is attempted', async t => {
  const world = new WebhookWorld()
  const id = world.addWebhook()
  world.start(t, { retryMs: 3600 * SECOND_MS, perHour: 100_000 })
  world.answer = () => serverErrorResponse
  world.addEvents(PENDING_MAX + 50)
  await world.clock.run(600 * SECOND_MS)
  t.equal(world.received.length, PENDING_MAX)
  t.equal(world.rows.pendingCount(id), PENDING_MAX)
})

t.test('a webhook that is switched off or deleted is sent nothing from then on', async t => {
  const world = new WebhookWorld()
  const [deleted, off] = [world.addWebhook(), world.addWebhook()]
  world.start(t)
  world.answer = () => world.delayedResponse(200)
  world.addEvents(20)
  await world.clock.run(SETTLED_MS + SECOND_MS)
  const { length } = world.received
  t.ok(length > 2)
  world.rows.deleteWebhook(deleted)
  const webhook = world.rows.webhook(off)
  if (webhook !== null) world.rows.saveWebhook({ ...webhook, isActive: false, revision: 999 })
  await world.clock.run(60 * SECOND_MS)
  t.ok(world.received.length <= length + 2, 'apart from attempts already in flight')
  t.strictSame(world.warnings, [])
})

t.test('a webhook that changes its subscription gets only later events, each once', async t => {
  const world = new WebhookWorld()
  const id = world.addWebhook({ events: ['region.created'] })
  world.start(t)
  world.addEvents(3)
  await world.clock.run(SETTLED_MS + 40 * SECOND_MS)
  t.strictSame(world.receivedRevisions(id), [])
  const webhook = world.rows.webhook(id)
  t.equal(webhook?.seen.revision, world.changes.at(-1)?.revision, 'its position has advanced')
  if (webhook !== null)
    world.rows.saveWebhook({ ...webhook, events: ['host.allocated'], revision: 999 })
  await world.clock.run(2 * SECOND_MS)
  const revisions = world.addEvents(2)
  await world.clock.run(2 * SECOND_MS)
  t.strictSame(world.receivedRevisions(id), revisions)
})

t.test(
  'a sealed secret is decrypted for signing; one that cannot be decrypted fails the attempt',
  async t => {
    const world = new WebhookWorld()
    const [sealed, plain] = [world.addWebhook({ secret: 'sealed whsec_x' }), world.addWebhook()]
    const undecryptable = world.addWebhook({ secret: 'lost' })
    world.start(t)
    const [revision = 0] = world.addEvents(1)
    await world.clock.run(SETTLED_MS + 10 * SECOND_MS)
    const signatures = new Set(world.posts.map(({ headers }) => headers['X-IPAM-Signature']))
    t.equal(signatures.size, 1)
    t.strictSame(world.received.map(({ webhookId }) => webhookId).sort(), [sealed, plain])
    t.strictSame(world.recordedStatusCodes(undecryptable, revision), [null, null, null])
    t.match(world.rows.attemptsOf(undecryptable)[0], {
      error: /another cluster secret/,
      responseMs: null,
    })
    t.notMatch(JSON.stringify(world.submitted), /whsec/)
  },
)

t.test(
  'an event pruned from history is skipped, or given up if it was already attempted',
  async t => {
    const world = new WebhookWorld()
    const id = world.addWebhook()
    world.start(t)
    world.answer = () => serverErrorResponse
    const [tried = 0] = world.addEvents(1)
    await world.clock.run(SETTLED_MS)
    t.strictSame(world.recordedStatusCodes(id, tried), [500])
    world.changes.splice(0)
    world.answer = () => okResponse
    const [next = 0] = world.addEvents(1)
    await world.clock.run(10 * SECOND_MS)
    t.strictSame(world.recordedStatusCodes(id, tried), [500, null, null])
    t.match(world.rows.attemptsOf(id).at(-1), {
      event: 'host.allocated',
      error: /does not reach back/,
    })
    t.strictSame(world.receivedRevisions(id), [tried, next])
  },
)

t.test('a stopping node lets attempts finish, records them, and aborts the rest', async t => {
  const world = new WebhookWorld()
  const [quick, hung] = [world.addWebhook(), world.addWebhook()]
  const job = world.start(t)
  world.answer = ({ webhookId }) =>
    webhookId === quick ? world.delayedResponse(SECOND_MS) : new Promise(() => {})
  const [revision = 0] = world.addEvents(2)
  await world.clock.run(SETTLED_MS)
  const closing = job.close()
  await settle()
  await world.clock.run(2 * webhookJobDefaults.stopMs)
  await closing
  t.strictSame(world.recordedStatusCodes(quick, revision), [200])
  t.strictSame(world.recordedStatusCodes(hung, revision), [], 'the next leader makes this attempt')
  t.equal(world.received.length, 2)
})

t.test('a report that the ledger refuses blocks no other webhook and causes no flood', async t => {
  const world = new WebhookWorld()
  const [bad, good] = [world.addWebhook(), world.addWebhook()]
  world.start(t)
  world.answer = ({ webhookId }) =>
    webhookId === bad ? { statusCode: 7, error: 'no' } : okResponse
  const revisions = world.addEvents(10)
  await world.clock.run(SETTLED_MS + 20 * SECOND_MS)
  t.strictSame(world.receivedRevisions(good), revisions)
  t.strictSame(
    world.receivedRevisions(bad),
    revisions.slice(0, 1),
    'it is retried only after a pause',
  )
  t.match(world.warnings, [/refused/])
  world.answer = () => okResponse
  await world.clock.run(60 * SECOND_MS)
  t.strictSame(world.receivedRevisions(bad), [revisions[0], ...revisions], 'nothing is lost')
})

t.test('slow webhooks also get at most half the slots', async t => {
  const world = new WebhookWorld()
  const ids = Array.from({ length: 20 }, () => world.addWebhook())
  const good = ids.at(-1) ?? 0
  world.start(t, { concurrency: 8 })
  world.answer = ({ webhookId }) =>
    webhookId === good ? okResponse : world.delayedResponse(9 * SECOND_MS)
  world.addEvents(40)
  await world.clock.run(45 * SECOND_MS)
  t.equal(world.receivedRevisions(good).length, 40, 'the fast receiver already has every event')
})

t.test('a node that has stopped proposes nothing any more', async t => {
  const world = new WebhookWorld()
  world.addWebhook()
  const job = world.start(t)
  world.submitFailure = noLeader
  world.addEvents(1)
  await world.clock.run(SETTLED_MS + SECOND_MS)
  const closing = job.close()
  await settle()
  await world.clock.run(3 * webhookJobDefaults.stopMs)
  await closing
  const { length } = world.submitted
  await world.clock.run(60 * SECOND_MS)
  t.equal(world.submitted.length, length)
})
