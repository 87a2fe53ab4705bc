// Contract tests for every implementation of WebhookRows and JobRows.
import type {
  DeliveryAttempt,
  LedgerRows,
  PendingDelivery,
  TagJob,
  User,
  Webhook,
} from '../../src/ledger/index.js'
import { HIGH_LIMIT, type WithRows } from './ledger-rows-samples.js'

/** The fields of command version 20 in a webhook that uses none of its features. */
export const noWebhookOptions = {
  format: 'json',
  hasAuthorization: false,
  firstMissed: null,
  resends: 0,
} as const
export const noCredentials = { secretUrl: null, authorization: null } as const

export function webhookRow(set: Partial<Webhook> & { id: number }): Webhook {
  return {
    userId: 1,
    url: 'https://hooks.example.com/ipam',
    secret: 'whsec_abc',
    events: ['region.created', 'capacity.critical'],
    description: null,
    isActive: true,
    failures: 0,
    lastDeliveryMs: null,
    // The webhook's cursor in the history: past every change of revision 7 (`n` is at most 4095).
    seen: { revision: 7, n: 4095 },
    createdMs: 1_700_000_000_000,
    updatedMs: 1_700_000_000_001,
    revision: 7,
    filter: null,
    narrowing: null,
    apiTokenId: null,
    ...noWebhookOptions,
    ...noCredentials,
    ...set,
  }
}

export function pendingRow(webhookId: number, revision: number, n = 0): PendingDelivery {
  return { webhookId, position: { revision, n }, attempts: 1, dueMs: 1_700_000_002_000 }
}

export function attemptRow(set: Partial<DeliveryAttempt> & { id: number }): DeliveryAttempt {
  return {
    webhookId: 1,
    position: { revision: 8, n: 0 },
    event: 'host.allocated',
    attempt: 1,
    statusCode: 200,
    responseMs: 12,
    error: null,
    attemptedMs: 1_700_000_000_000,
    ...set,
  }
}

export function jobRow(set: Partial<TagJob> & { id: number }): TagJob {
  return {
    userId: 1,
    resourceType: 'host',
    operation: 'add',
    tags: ['env=prod', 'blue'],
    items: [
      { key: 'a', id: 1 },
      { key: 'b “ü”', id: 0 },
    ],
    outcomes: [],
    createdMs: 1_700_000_000_000,
    startedMs: null,
    completedMs: null,
    revision: 7,
    ...set,
  }
}

export function userRow(id: number): User {
  return {
    id,
    username: `user${id}`,
    email: `user${id}@example.com`,
    role: 'manager',
    theme: 'light',
    isActive: true,
    passwordHash: '$',
    // Counts how often all of the user's sessions were ended.
    epoch: 0,
    lastLoginMs: null,
    failedLogins: 0,
    lockedUntilMs: null,
    isService: false,
    identity: null,
    groups: [],
    tokensUntilMs: null,
    createdMs: 1,
    updatedMs: 1,
    revision: 1,
  }
}

/** Runs the cleanup with cutoffs for deliveries and jobs only. @returns how many rows it deleted */
function tidy(
  rows: LedgerRows,
  before: { deliveriesMs?: number; jobsMs?: number },
  limit = HIGH_LIMIT,
) {
  const none = { notificationsMs: 0, sharesMs: 0, deliveriesMs: 0, jobsMs: 0 }
  return rows.personal.tidyPersonal({ ...none, ...before }, limit)
}

export function testWebhookRows(withRows: WithRows): void {
  withRows('a webhook comes back as it was written, and as it was replaced', (t, { rows }) => {
    const { webhooks } = rows
    const full = webhookRow({
      id: 2 ** 40,
      secret: 'sealed.1.x',
      description: 'für “alle”',
      lastDeliveryMs: 1_700_000_000_005,
      failures: 9,
      seen: { revision: 2 ** 40, n: 3 },
    })
    webhooks.saveWebhook(full)
    webhooks.saveWebhook(webhookRow({ id: 1 }))
    t.strictSame(webhooks.webhook(2 ** 40), full)
    t.equal(webhooks.webhook(2), null)
    const off = webhookRow({ id: 1, isActive: false, events: ['host.released'], userId: 2 })
    webhooks.saveWebhook(off)
    t.strictSame(webhooks.webhook(1), off)
    webhooks.deleteWebhook(1)
    t.equal(webhooks.webhook(1), null)
  })

  withRows('webhooks are counted by user, and all together', (t, { rows }) => {
    const { webhooks } = rows
    for (const [id, userId] of [
      [1, 1],
      [2, 2],
      [3, 1],
    ] as const)
      webhooks.saveWebhook(webhookRow({ id, userId, isActive: id !== 3 }))
    t.strictSame(
      [1, 2, 3, null].map(userId => webhooks.webhookCount(userId)),
      [2, 1, 0, 3],
    )
  })

  withRows('a pending delivery is found by its position, replaced, and ended', (t, { rows }) => {
    const { webhooks } = rows
    const [first, second] = [pendingRow(1, 2 ** 38, 4094), pendingRow(1, 9, 1)]
    for (const one of [first, second, pendingRow(2, 9, 1)]) webhooks.savePendingDelivery(one)
    t.strictSame(webhooks.pendingDelivery(1, first.position), first)
    t.equal(webhooks.pendingDelivery(1, { revision: 9, n: 2 }), null)
    const again = { ...second, attempts: 2, dueMs: 1_700_000_006_000 }
    webhooks.savePendingDelivery(again)
    t.strictSame(webhooks.pendingDelivery(1, second.position), again)
    t.equal(webhooks.pendingCount(1), 2)
    webhooks.endPendingDelivery(1, second.position)
    webhooks.endPendingDelivery(1, second.position)
    t.equal(webhooks.pendingDelivery(1, second.position), null)
    webhooks.endPendingDeliveries(1)
    t.equal(webhooks.pendingDelivery(1, first.position), null)
    t.equal(webhooks.pendingCount(2), 1)
    webhooks.saveWebhook(webhookRow({ id: 2 }))
    webhooks.deleteWebhook(2)
    t.equal(webhooks.pendingCount(2), 0, 'deleted along with the webhook')
  })

  withRows('an attempt cannot be inserted twice', (t, { rows }) => {
    rows.webhooks.insertAttempt(attemptRow({ id: 1 }))
    t.throws(() => rows.webhooks.insertAttempt(attemptRow({ id: 1 })))
  })

  withRows('attempts of deleted webhooks are removed first, then the oldest', (t, fixture) => {
    const { rows } = fixture
    const { webhooks } = rows
    rows.users.save(userRow(1))
    webhooks.saveWebhook(webhookRow({ id: 1 }))
    for (const [id, webhookId, attemptedMs] of [
      [1, 1, 30],
      [2, 1, 10],
      [3, 2, 99],
      [4, 1, 20],
      [5, 3, 5],
    ] as const)
      webhooks.insertAttempt(attemptRow({ id, webhookId, attemptedMs }))
    // Inserting a duplicate id throws. If the id was missing, this check adds it.
    const isThere = (id: number) => {
      try {
        webhooks.insertAttempt(attemptRow({ id }))
      } catch {
        return true
      }
      return false
    }
    t.equal(tidy(rows, { deliveriesMs: 10 }, 1), 1)
    t.equal(tidy(rows, { deliveriesMs: 10 }), 1, 'the cutoff is exclusive')
    t.strictSame([3, 5].map(isThere), [false, false])
    t.equal(tidy(rows, { deliveriesMs: 30 }, 1), 1)
    t.equal(isThere(2), false)
    t.equal(isThere(4), true)
  })

  withRows('webhooks and jobs of deleted users are removed in batches', (t, { rows }) => {
    const { webhooks, jobs } = rows
    rows.users.save(userRow(2))
    for (const [id, userId] of [
      [1, 3],
      [2, 2],
      [3, 1],
    ] as const) {
      webhooks.saveWebhook(webhookRow({ id, userId }))
      webhooks.savePendingDelivery(pendingRow(id, 9))
      webhooks.savePendingDelivery(pendingRow(id, 8))
      jobs.save(jobRow({ id, userId }))
    }
    // Only user 2 exists. Each pending delivery, webhook and job of the others counts as one deleted row.
    const pendingCounts = () => [1, 2, 3].map(id => webhooks.pendingCount(id))
    t.equal(tidy(rows, {}, 1), 1)
    t.strictSame(pendingCounts(), [2, 2, 1])
    t.equal(webhooks.pendingDelivery(3, { revision: 8, n: 0 }), null, 'the oldest goes first')
    t.equal(tidy(rows, {}, 2), 2)
    t.strictSame([pendingCounts(), webhooks.webhook(3)], [[2, 2, 0], null])
    t.equal(tidy(rows, {}, 4), 4)
    t.strictSame(
      [1, 2, 3].map(id => webhooks.webhook(id)?.id ?? null),
      [null, 2, null],
    )
    t.equal(tidy(rows, {}), 1)
    t.strictSame(
      [1, 2, 3].map(id => jobs.byKey(id)?.id ?? null),
      [null, 2, null],
    )
    t.equal(tidy(rows, {}), 0)
    rows.users.delete(2)
    t.equal(tidy(rows, {}), 4)
  })
}

export function testJobRows(withRows: WithRows): void {
  withRows('a job comes back as it was written, and as it was replaced', (t, { rows }) => {
    const { jobs } = rows
    const finished = jobRow({
      id: 2 ** 40,
      outcomes: [null, 'Resource not found'],
      startedMs: 1_700_000_000_001,
      completedMs: 1_700_000_000_002,
    })
    jobs.save(finished)
    jobs.save(jobRow({ id: 1, resourceType: 'region', operation: 'replace', tags: [] }))
    t.strictSame(jobs.byKey(2 ** 40), finished)
    t.equal(jobs.byKey(2), null)
    const replaced = jobRow({ id: 1, operation: 'remove', outcomes: [null], revision: 8 })
    jobs.save(replaced)
    t.strictSame(jobs.byKey(1), replaced)
  })

  withRows('jobs under way are counted by user', (t, { rows }) => {
    const { jobs } = rows
    jobs.save(jobRow({ id: 1 }))
    jobs.save(jobRow({ id: 2, startedMs: 5 }))
    jobs.save(jobRow({ id: 3, startedMs: 5, completedMs: 6 }))
    jobs.save(jobRow({ id: 4, userId: 2 }))
    t.strictSame(
      [1, 2, 3].map(userId => jobs.openCount(userId)),
      [2, 1, 0],
    )
  })

  withRows('jobs that finished long ago are deleted, oldest first', (t, { rows }) => {
    const { jobs } = rows
    rows.users.save(userRow(1))
    for (const [id, completedMs] of [
      [1, 30],
      [2, 10],
      [3, null],
      [4, 20],
    ] as const)
      jobs.save(jobRow({ id, completedMs }))
    const remainingIds = () => [1, 2, 3, 4].filter(id => jobs.byKey(id) !== null)
    t.equal(tidy(rows, { jobsMs: 10 }), 0, 'the cutoff is exclusive')
    t.equal(tidy(rows, { jobsMs: 30 }, 1), 1)
    t.strictSame(remainingIds(), [1, 3, 4])
    t.equal(tidy(rows, { jobsMs: 99 }), 2)
    t.strictSame(remainingIds(), [3], 'one that is under way stays')
  })
}
