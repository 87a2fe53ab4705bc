// Recording webhook delivery attempts: each counts once, failures wait for a retry, and repeated failures disable the
// webhook. `seen` is a webhook's cursor in the history; an event's position is a revision and an index `n` within it.
import * as fc from 'fast-check'
import type { Test } from 'tap'
import {
  type Command,
  DELIVERY_ATTEMPTS_MAX,
  type DeliveryAttempt,
  PENDING_MAX,
  REPORTED_ATTEMPTS_MAX,
  type ReportedAttempt,
  WEBHOOK_FAILURES_MAX,
  type Webhook,
} from '../../../../src/ledger/index.js'
import { runs } from '../../../support/depth.js'
import { webhookRow } from '../../../support/ledger-rows-webhooks.js'
import { t } from '../../../support/tap.js'
import { worldOfUsers } from '../../users.js'
import type { World } from '../../world.js'

type Reports = Command<'deliveries.record'>['reports']
type Report = Reports[number]

const EVENTS_MAX = 200
const positionAt = (n: number) => ({ revision: 2, n })
const recordCommand = (...reports: Reports): Command => ({ type: 'deliveries.record', reports })
/** By default, a successful first attempt to deliver event `n`. */
const attempt = (n: number, set: Partial<ReportedAttempt> = {}): ReportedAttempt => ({
  position: positionAt(n),
  event: 'host.allocated',
  attempt: 1,
  statusCode: 200,
  responseMs: 7,
  error: null,
  retryMs: 2000,
  ...set,
})
const failed = (n: number, attemptNumber = 1): ReportedAttempt =>
  attempt(n, {
    attempt: attemptNumber,
    statusCode: 500,
    error: 'HTTP 500',
    retryMs: attemptNumber * 2000,
  })
const reportOf = (
  attempts: readonly ReportedAttempt[],
  seen = attempts.at(-1)?.position,
): Report => ({
  ...{ webhookId: 1, seen: seen ?? positionAt(0), attempts },
})

/** Webhook 1's cursor is at the end of revision 1 (4095 is the highest index), just before the test's events. */
function worldOfWebhook(set: Partial<Webhook> = {}): World {
  const world = worldOfUsers()
  const seen = { revision: 1, n: 4095 }
  world.rows.webhooks.saveWebhook(webhookRow({ id: 1, userId: 2, seen, ...set }))
  return world
}

/** Submits the reports and returns how many attempts were accepted. */
function recordAttempts(world: World, ...reports: Reports): number {
  const result = world.result(recordCommand(...reports))
  if (result.type !== 'slice' || result.more) throw new Error('no slice, or more of them')
  return result.rows
}

const webhook = (world: World) => world.rows.webhooks.webhook(1)
/** Each as [event, attempts so far]. */
const pendingRetries = (world: World) => {
  const rows = world.rows.webhooks.pendingDeliveries(1)
  return rows.map(({ position, attempts }) => [position.n, attempts])
}
const summarize = (attempts: readonly DeliveryAttempt[]) =>
  attempts.map(({ position, attempt, statusCode }) => [position.n, attempt, statusCode])

t.test('a success is stored and advances the cursor', async t => {
  const world = worldOfWebhook({ failures: 3 })
  world.timeMs += 5
  t.equal(recordAttempts(world, reportOf([attempt(4)], positionAt(6))), 1)
  t.strictSame(world.rows.webhooks.attempts(), [
    {
      id: 1,
      webhookId: 1,
      position: positionAt(4),
      event: 'host.allocated',
      attempt: 1,
      statusCode: 200,
      responseMs: 7,
      error: null,
      attemptedMs: world.timeMs,
    },
  ])
  t.match(webhook(world), { failures: 0, lastDeliveryMs: world.timeMs, seen: positionAt(6) })
  t.equal(webhook(world)?.revision, 7, 'deliveries do not change its revision')
  t.strictSame(pendingRetries(world), [])
  t.strictSame(world.lastChanges(), [])
})

t.test('success is 2xx and nothing else', async t => {
  for (const [statusCode, isRetried] of [
    [200, false],
    [299, false],
    [199, true],
    [300, true],
    [404, true],
    [null, true],
  ] as const) {
    const world = worldOfWebhook()
    recordAttempts(world, reportOf([attempt(1, { statusCode })]))
    t.equal(world.rows.webhooks.pendingCount(1), isRetried ? 1 : 0, String(statusCode))
    t.equal(webhook(world)?.lastDeliveryMs, isRetried ? null : world.timeMs)
  }
})

t.test('a failure is retried, up to three attempts in all', async t => {
  const world = worldOfWebhook()
  recordAttempts(world, reportOf([failed(1)]))
  t.strictSame(world.rows.webhooks.pendingDeliveries(1), [
    { webhookId: 1, position: positionAt(1), attempts: 1, dueMs: world.timeMs + 2000 },
  ])
  world.timeMs += 2100
  recordAttempts(world, reportOf([failed(1, 2)]))
  t.strictSame(world.rows.webhooks.pendingDeliveries(1), [
    { webhookId: 1, position: positionAt(1), attempts: 2, dueMs: world.timeMs + 4000 },
  ])
  t.equal(webhook(world)?.failures, 0)
  recordAttempts(world, reportOf([failed(1, 3)]))
  t.strictSame(pendingRetries(world), [])
  t.match(webhook(world), { failures: 1, isActive: true, lastDeliveryMs: null })
  t.strictSame(summarize(world.rows.webhooks.attempts()), [
    [1, 1, 500],
    [1, 2, 500],
    [1, 3, 500],
  ])
})

t.test('a success on retry clears the pending delivery and the failure count', async t => {
  const world = worldOfWebhook({ failures: 9 })
  recordAttempts(world, reportOf([failed(1)]))
  t.equal(webhook(world)?.failures, 9, 'the event is still being retried')
  recordAttempts(world, reportOf([attempt(1, { attempt: 2 })]))
  t.strictSame(pendingRetries(world), [])
  t.equal(webhook(world)?.failures, 0)
})

t.test('duplicate and out-of-order reports are ignored', async t => {
  const world = worldOfWebhook()
  t.equal(recordAttempts(world, reportOf([failed(1), attempt(2)])), 2)
  for (const attempts of [[failed(1)], [attempt(2)], [failed(1), attempt(2)], [attempt(1)]])
    t.equal(recordAttempts(world, reportOf(attempts)), 0)
  t.equal(recordAttempts(world, reportOf([failed(1, 3)])), 0, 'attempt 3 cannot precede attempt 2')
  t.equal(
    recordAttempts(world, reportOf([attempt(2, { attempt: 2 })])),
    0,
    'event 2 has no retry pending',
  )
  t.equal(recordAttempts(world, reportOf([failed(1, 2)])), 1)
  t.equal(recordAttempts(world, reportOf([failed(1, 2)])), 0)
  t.equal(
    recordAttempts(world, reportOf([failed(3), failed(3), failed(3, 2)])),
    2,
    'twice in one report',
  )
  t.strictSame(pendingRetries(world), [
    [1, 2],
    [3, 2],
  ])
})

t.test('the cursor never moves back', async t => {
  const world = worldOfWebhook()
  recordAttempts(world, reportOf([], positionAt(9)))
  t.strictSame(webhook(world)?.seen, positionAt(9))
  recordAttempts(world, reportOf([], positionAt(3)))
  t.strictSame(webhook(world)?.seen, positionAt(9))
  t.equal(recordAttempts(world, reportOf([attempt(9)])), 0)
  t.equal(recordAttempts(world, reportOf([attempt(10)], positionAt(3))), 1)
  t.strictSame(webhook(world)?.seen, positionAt(10), 'the cursor covers every attempted event')
})

t.test('ten abandoned events in a row disable the webhook', async t => {
  const world = worldOfWebhook({ failures: WEBHOOK_FAILURES_MAX - 1 })
  recordAttempts(world, reportOf([failed(1), failed(2), failed(3)]))
  recordAttempts(world, reportOf([failed(1, 2), failed(2, 2)]))
  const attempts = [failed(1, 3), failed(2, 3), attempt(4), failed(5)]
  t.equal(recordAttempts(world, reportOf(attempts)), 3, 'pending retries are dropped')
  t.match(webhook(world), { isActive: false, seen: positionAt(5), revision: world.revision })
  t.strictSame(pendingRetries(world), [])
  t.match(world.lastChanges(), [
    {
      action: 'webhook.disabled',
      entityId: 1,
      before: { is_active: true },
      after: { is_active: false, revision: world.revision },
    },
  ])
  t.strictSame(summarize(world.rows.webhooks.attempts()).slice(-3), [
    [1, 3, 500],
    [4, 1, 200],
    [5, 1, 500],
  ])
})

t.test('a disabled webhook records first attempts once and schedules no retries', async t => {
  const world = worldOfWebhook({ isActive: false, failures: 4 })
  t.equal(recordAttempts(world, reportOf([failed(1), failed(1, 2), failed(2)])), 2)
  t.equal(recordAttempts(world, reportOf([failed(1), failed(2)])), 0)
  t.strictSame(pendingRetries(world), [])
  t.match(webhook(world), { isActive: false, failures: 4, seen: positionAt(2) })
})

t.test('reports for a deleted webhook are ignored, the others are not', async t => {
  const world = worldOfWebhook()
  const gone = { ...reportOf([attempt(1)]), webhookId: 9 }
  t.equal(recordAttempts(world, gone, reportOf([attempt(1)])), 1)
  t.match(world.rows.webhooks.attempts(), [{ webhookId: 1 }])
})

t.test('pending retries are limited; later events count once there is space', async t => {
  const world = worldOfWebhook()
  const all = Array.from({ length: PENDING_MAX }, (_, n) => failed(n))
  t.equal(recordAttempts(world, reportOf(all)), PENDING_MAX)
  const laterEvents = [attempt(PENDING_MAX), failed(PENDING_MAX + 1), attempt(PENDING_MAX + 2)]
  t.equal(recordAttempts(world, reportOf(laterEvents)), 1, 'a success needs no retry slot')
  t.strictSame(webhook(world)?.seen, positionAt(PENDING_MAX), 'the cursor skips no event')
  t.equal(recordAttempts(world, reportOf([attempt(0, { attempt: 2 }), ...laterEvents])), 3)
  t.equal(world.rows.webhooks.pendingCount(1), PENDING_MAX)
  t.strictSame(webhook(world)?.seen, positionAt(PENDING_MAX + 2))
})

t.test('an invalid attempt is refused with the field name', async t => {
  const world = worldOfWebhook()
  const reportsWith = (set: Partial<ReportedAttempt>) => [
    reportOf([attempt(1, set)], positionAt(1)),
  ]
  const outOfOrder = [reportOf([attempt(2), attempt(1)])]
  for (const [reports, field] of [
    [[reportOf([], { revision: 99, n: 0 })], 'seen'],
    [[reportOf([], { revision: 1, n: 4096 })], 'seen'],
    [[reportOf([], { revision: 1.5, n: 0 })], 'seen'],
    [reportsWith({ position: { revision: 99, n: 0 } }), 'position'],
    [reportsWith({ position: { revision: 2, n: -1 } }), 'position'],
    [reportsWith({ event: 'host.renamed' as 'host.updated' }), 'event'],
    [reportsWith({ attempt: 0 }), 'attempt'],
    [reportsWith({ attempt: DELIVERY_ATTEMPTS_MAX + 1 }), 'attempt'],
    [reportsWith({ statusCode: 99 }), 'status_code'],
    [reportsWith({ statusCode: 1000 }), 'status_code'],
    [reportsWith({ responseMs: -1 }), 'response_ms'],
    [reportsWith({ error: 'x'.repeat(501) }), 'error'],
    [reportsWith({ error: '\ud800' }), 'error'],
    [reportsWith({ retryMs: -1 }), 'retry_ms'],
    [reportsWith({ retryMs: Number.MAX_SAFE_INTEGER }), 'retry_ms'],
    [outOfOrder, 'attempts'],
  ] as [Reports, string][])
    t.match(world.refusal(recordCommand(...reports)), { code: 'invalid', field }, field)
  t.equal(
    recordAttempts(world, reportOf([attempt(1, { error: 'x'.repeat(500), responseMs: null })])),
    1,
  )
})

t.test('the number of attempts and reports per command is limited', async t => {
  const world = worldOfWebhook()
  const halfOfLimit = Array.from({ length: REPORTED_ATTEMPTS_MAX / 2 }, (_, n) => attempt(n))
  const [rows, rowsMax] = [REPORTED_ATTEMPTS_MAX + 1, REPORTED_ATTEMPTS_MAX]
  t.strictSame(
    world.refusal(recordCommand(reportOf(halfOfLimit), reportOf([...halfOfLimit, attempt(100)]))),
    {
      ...{ code: 'too-many-rows', rows, rowsMax },
    },
  )
  const many = Array.from({ length: 501 }, () => reportOf([]))
  t.match(world.refusal(recordCommand(...many)), { code: 'too-many-rows', rows: 501, rowsMax: 500 })
})

/** A simulated Raft leader. It attempts deliveries based on current state; its reports may arrive after another's. */
class Leader {
  readonly #unsent: Report[] = []

  constructor(
    readonly world: World,
    readonly eventCount: number,
    /** Whether the webhook's receiver accepts the next delivery. */
    readonly isUp: () => boolean,
  ) {}

  /** Retries the pending deliveries and attempts the next `span` events. */
  try(span: number): void {
    const { world, eventCount } = this
    const repeated = world.rows.webhooks
      .pendingDeliveries(1)
      .map(({ position, attempts }) => this.#attemptDelivery(position.n, attempts + 1))
    const seen = webhook(world)?.seen ?? positionAt(0)
    const from = seen.revision < 2 ? 0 : seen.n + 1
    const to = Math.min(eventCount, from + span)
    const first = Array.from({ length: to - from }, (_, n) => this.#attemptDelivery(from + n, 1))
    this.#unsent.push(reportOf([...repeated, ...first], to === from ? seen : positionAt(to - 1)))
  }

  /** Submits one unsent report. @param twice the response was lost, so the report is proposed again */
  report(which: number, twice: boolean): void {
    const [chosen] = this.#unsent.splice(which % Math.max(1, this.#unsent.length), 1)
    if (chosen === undefined) return
    recordAttempts(this.world, chosen)
    if (twice) recordAttempts(this.world, chosen)
  }

  #attemptDelivery(n: number, attemptNumber: number): ReportedAttempt {
    return this.isUp() ? attempt(n, { attempt: attemptNumber }) : failed(n, attemptNumber)
  }
}

const step = fc.record({
  leader: fc.nat(1),
  does: fc.constantFrom('try', 'try', 'report'),
  span: fc.nat(12),
  which: fc.nat(5),
  twice: fc.boolean(),
})

t.test('with two leaders reporting, each event is delivered or given up exactly once', async t => {
  await fc.assert(
    fc.property(
      fc.array(step, { maxLength: 60 }),
      fc.integer({ min: 1, max: EVENTS_MAX }),
      fc.iterator(fc.nat(2), { minLength: Number.POSITIVE_INFINITY }),
      (steps, eventCount, chances) => {
        const world = worldOfWebhook()
        const isUp = () => chances.next().value !== 0
        const leaders = [0, 1].map(() => new Leader(world, eventCount, isUp))
        for (const { leader, does, span, which, twice } of steps) {
          if (does === 'try') leaders[leader]?.try(span)
          else leaders[leader]?.report(which, twice)
        }
        finish(world, leaders)
        checkEvents(t, world, eventCount)
      },
    ),
    runs(100),
  )
})

/** Lets one leader deliver all remaining events, then submits any reports still unsent. */
function finish(world: World, leaders: readonly Leader[]): void {
  const [finisher] = leaders
  const isFinished = () =>
    (webhook(world)?.seen.n ?? 0) + 1 >= (finisher?.eventCount ?? 0) &&
    webhook(world)?.seen.revision === 2 &&
    world.rows.webhooks.pendingCount(1) === 0
  for (let round = 0; !isFinished() && webhook(world)?.isActive; round += 1) {
    if (round > 2000) throw new Error('it comes to no end')
    finisher?.try(20)
    for (const leader of leaders) leader.report(0, round % 3 === 0)
  }
  for (const leader of leaders) for (let n = 0; n < 70; n += 1) leader.report(n, true)
}

function checkEvents(t: Test, world: World, eventCount: number): void {
  const attempts = world.rows.webhooks.attempts()
  const firsts = attempts.filter(({ attempt }) => attempt === 1).map(({ position }) => position.n)
  const isEnabled = webhook(world)?.isActive === true
  if (isEnabled) t.strictSame(firsts, [...Array(eventCount).keys()])
  else
    t.strictSame(
      firsts,
      [...firsts].sort((a, b) => a - b),
    )
  const wrong = firsts.filter(n => {
    const eventAttempts = attempts.filter(({ position }) => position.n === n)
    return !isComplete(eventAttempts, isEnabled)
  })
  t.strictSame(
    wrong,
    [],
    "each event's attempts are numbered without gaps, and end with a success or the third failure",
  )
  t.equal(failuresInARow(attempts), webhook(world)?.failures)
}

/** Whether one event's attempts are in order and complete. A disabled webhook may leave them incomplete. */
function isComplete(attempts: readonly DeliveryAttempt[], isEnabled: boolean): boolean {
  const successes = attempts.filter(({ statusCode }) => statusCode === 200)
  const isInOrder = attempts.every(({ attempt }, index) => attempt === index + 1)
  const isDelivered = successes.length === 1 && attempts.at(-1) === successes[0]
  const isGivenUp = successes.length === 0 && attempts.length === DELIVERY_ATTEMPTS_MAX
  return isInOrder && (isDelivered || isGivenUp || !isEnabled)
}

/** Events given up since the last success. */
function failuresInARow(attempts: readonly DeliveryAttempt[]): number {
  const last = attempts.findLastIndex(({ statusCode }) => statusCode === 200)
  return attempts.slice(last + 1).filter(({ attempt }) => attempt === DELIVERY_ATTEMPTS_MAX).length
}
