// Contract tests for every implementation of PersonalRows: per-user rows read back unchanged, are counted by user, and
// are cleaned up in limited batches.
import type {
  Crossing,
  LedgerRows,
  Notification,
  NotificationRule,
  SavedFilter,
  Share,
} from '../../src/ledger/index.js'
import { HIGH_LIMIT, ids, type WithRows } from './ledger-rows-samples.js'
import { attemptRow, jobRow, userRow } from './ledger-rows-webhooks.js'

export function shareRow(overrides: Partial<Share> & { id: number }): Share {
  return {
    token: `token-${overrides.id}`,
    resourceType: 'region',
    resourceId: 3,
    description: null,
    userId: 1,
    username: 'alice',
    viewCount: 0,
    lastViewedMs: null,
    createdMs: 1_700_000_000_000,
    expiresMs: 1_700_000_100_000,
    revision: 7,
    ...overrides,
  }
}

export function filterRow(overrides: Partial<SavedFilter> & { id: number }): SavedFilter {
  return {
    userId: 1,
    name: 'full',
    criteria: '{"a":1}',
    createdMs: 1_700_000_000_000,
    ...overrides,
  }
}

export function notificationRow(overrides: Partial<Notification> & { id: number }): Notification {
  return {
    userId: 1,
    ruleId: 1,
    type: 'capacity_warning',
    severity: 'warning',
    message: 'Region 10.5.23.0/24 is at 85% capacity',
    resourceType: 'region',
    resourceId: 3,
    createdMs: 1_700_000_000_000,
    readMs: null,
    revision: 7,
    ...overrides,
  }
}

export function ruleRow(overrides: Partial<NotificationRule> & { id: number }): NotificationRule {
  return {
    userId: 1,
    name: 'nearly full',
    // In hundredths of a percent.
    threshold: 8500,
    resourceType: null,
    resourceIds: [],
    channels: ['in_app'],
    severity: 'warning',
    isActive: true,
    lastTriggeredMs: null,
    createdMs: 1_700_000_000_000,
    updatedMs: 1_700_000_000_001,
    revision: 7,
    ...overrides,
  }
}

/** Records that a resource has crossed a rule's threshold, so that the rule notifies only once. */
const crossing = (ruleId: number, resourceId = 3): Crossing => ({
  ...{ ruleId, resourceType: 'region', resourceId },
})
/** Cutoff times at which nothing is old enough to delete. */
const KEEP_ALL = { notificationsMs: 0, sharesMs: 0, deliveriesMs: 0, jobsMs: 0 }

export function testPersonalRows(withRows: WithRows): void {
  testShares(withRows)
  testPreferences(withRows)
  testNotifications(withRows)
  testRules(withRows)
  testTidy(withRows)
}

function testShares(withRows: WithRows): void {
  withRows('a share is found by id and token, replaced and deleted', (t, { rows }) => {
    const { personal } = rows
    const full = shareRow({
      id: 2 ** 40,
      resourceType: 'country',
      description: 'für “ü”',
      viewCount: 5,
      lastViewedMs: 9,
    })
    personal.shares.save(full)
    personal.shares.save(shareRow({ id: 1, resourceType: 'host', userId: 2 }))
    t.strictSame(personal.shares.byKey(2 ** 40), full)
    t.strictSame(personal.shares.byToken(full.token), full)
    t.strictSame([personal.shares.byKey(2), personal.shares.byToken('token')], [null, null])
    const viewed = shareRow({ id: 1, token: 'another', userId: 2, viewCount: 1, lastViewedMs: 3 })
    personal.shares.save(viewed)
    t.strictSame(personal.shares.byKey(1), viewed)
    t.equal(personal.shares.byToken('token-1'), null)
    t.strictSame(
      [1, 2, 3].map(user => personal.shares.count(user)),
      [1, 1, 0],
    )
    personal.shares.delete(1)
    t.equal(personal.shares.byKey(1), null)
    t.equal(personal.shares.count(2), 0)
  })
}

function testPreferences(withRows: WithRows): void {
  withRows('preferences are one row per user, and the last save wins', (t, { rows }) => {
    t.equal(rows.preferences.byKey(1), null)
    const first = { userId: 1, document: '{}', updatedMs: 5, revision: 6 }
    rows.preferences.save(first)
    rows.preferences.save({ ...first, userId: 2 })
    const second = { userId: 1, document: '{"__proto__":"“ü”"}', updatedMs: 8, revision: 9 }
    rows.preferences.save(second)
    t.strictSame(rows.preferences.byKey(1), second)
    t.strictSame(rows.preferences.byKey(2), { ...first, userId: 2 })
  })

  withRows('saved filters are listed by user, the oldest first, within the limit', (t, fixture) => {
    const { personal } = fixture.rows
    for (const id of [3, 1, 2]) personal.filters.save(filterRow({ id, name: `“${id}”` }))
    personal.filters.save(filterRow({ id: 4, userId: 2 }))
    t.strictSame(personal.filters.byKey(2), filterRow({ id: 2, name: '“2”' }))
    t.strictSame(ids(personal.filters.oldest(1, 2)), [1, 2])
    personal.filters.delete(1)
    t.strictSame(ids(personal.filters.oldest(1, HIGH_LIMIT)), [2, 3])
    t.strictSame(ids(personal.filters.oldest(2, HIGH_LIMIT)), [4])
    t.equal(personal.filters.byKey(1), null)
  })
}

function testNotifications(withRows: WithRows): void {
  withRows(
    'notifications come back, are counted by user, and the oldest is found',
    (t, fixture) => {
      const { personal } = fixture.rows
      const read = notificationRow({
        id: 2,
        severity: 'critical',
        readMs: 4,
        resourceType: 'country',
      })
      personal.notifications.save(notificationRow({ id: 2 }))
      personal.notifications.save(read)
      personal.notifications.save(notificationRow({ id: 1, severity: 'info' }))
      personal.notifications.save(notificationRow({ id: 3, userId: 2 }))
      t.strictSame(personal.notifications.byKey(2), read)
      t.strictSame(
        [1, 2, 3].map(user => personal.notifications.count(user)),
        [2, 1, 0],
      )
      t.equal(personal.notifications.oldest(1)?.id, 1)
      personal.notifications.delete(1)
      t.equal(personal.notifications.byKey(1), null)
      t.equal(personal.notifications.oldest(1)?.id, 2)
      t.equal(personal.notifications.oldest(3), null)
    },
  )
}

function testRules(withRows: WithRows): void {
  withRows('a rule is saved, replaced and deleted', (t, { rows }) => {
    const { personal } = rows
    const full = ruleRow({
      id: 1,
      threshold: 0,
      resourceType: 'country',
      resourceIds: [3, 2 ** 40, 1],
      severity: 'critical',
      isActive: false,
      lastTriggeredMs: 5,
    })
    personal.rules.save(ruleRow({ id: 1, resourceType: 'region' }))
    personal.rules.save(full)
    personal.rules.save(ruleRow({ id: 2, userId: 2 }))
    t.strictSame(personal.rules.byKey(1), full)
    t.strictSame(personal.rules.byKey(2), ruleRow({ id: 2, userId: 2 }))
    t.strictSame(
      [1, 2, 3].map(user => personal.rules.count(user)),
      [1, 1, 0],
    )
    personal.rules.delete(1)
    t.equal(personal.rules.byKey(1), null)
    t.equal(personal.rules.count(1), 0)
  })

  withRows('crossings are keyed by rule, resource type and id', (t, { rows }) => {
    const { personal } = rows
    const country: Crossing = { ruleId: 1, resourceType: 'country', resourceId: 3 }
    const has = () =>
      [crossing(1), country, crossing(1, 4), crossing(2)].map(one => personal.crossings.has(one))
    t.strictSame(has(), [false, false, false, false])
    for (const one of [crossing(1), crossing(1), crossing(1, 4), crossing(2)])
      personal.crossings.add(one)
    t.strictSame(has(), [true, false, true, true])
    personal.crossings.end(crossing(1))
    personal.crossings.end(country)
    personal.crossings.add(country)
    t.strictSame(has(), [false, true, true, true])
    personal.crossings.endAllOf(1)
    t.strictSame(has(), [false, false, false, true])
  })
}

/** `tidyPersonal(cutoffs, limit)` deletes up to `limit` old or orphaned rows, and returns how many it deleted. */
function testTidy(withRows: WithRows): void {
  withRows('old notifications and shares are deleted by age, within the limit', (t, { rows }) => {
    const { personal } = rows
    rows.users.save(userRow(1))
    for (const [id, ms] of [
      [1, 30],
      [2, 10],
      [3, 20],
    ] as const) {
      personal.notifications.save(notificationRow({ id, createdMs: ms }))
      personal.shares.save(shareRow({ id, expiresMs: ms }))
    }
    const left = () => [
      [1, 2, 3].filter(id => personal.notifications.byKey(id) !== null),
      [1, 2, 3].filter(id => personal.shares.byKey(id) !== null),
    ]
    t.equal(
      personal.tidyPersonal({ ...KEEP_ALL, notificationsMs: 10, sharesMs: 10 }, HIGH_LIMIT),
      0,
    )
    t.equal(personal.tidyPersonal({ ...KEEP_ALL, notificationsMs: 21, sharesMs: 11 }, 1), 1)
    t.strictSame(left(), [
      [1, 3],
      [1, 2, 3],
    ])
    t.equal(personal.tidyPersonal({ ...KEEP_ALL, notificationsMs: 21, sharesMs: 11 }, 2), 2)
    t.strictSame(left(), [[1], [1, 3]])
    t.equal(personal.tidyPersonal({ ...KEEP_ALL, sharesMs: 99 }, HIGH_LIMIT), 2)
    t.strictSame(left(), [[1], []])
  })

  withRows('rows of deleted users are removed in batches', (t, { rows }) => {
    for (const id of [1, 2, 3]) rows.users.save(userRow(id))
    for (const userId of [1, 2, 3]) saveOneOfEach(rows, userId)
    rows.users.delete(2)
    t.equal(rows.personal.tidyPersonal(KEEP_ALL, 2), 2)
    t.equal(rows.personal.tidyPersonal(KEEP_ALL, HIGH_LIMIT), 4)
    t.strictSame(whichRowsExist(rows, 1), [true, true, true, true, true, true])
    t.strictSame(whichRowsExist(rows, 2), [false, false, false, false, false, false])
    t.strictSame(whichRowsExist(rows, 3), [true, true, true, true, true, true])
    t.equal(rows.personal.tidyPersonal(KEEP_ALL, HIGH_LIMIT), 0)
  })

  withRows('the crossings of a deleted rule are removed', (t, { rows }) => {
    const { personal } = rows
    rows.users.save(userRow(1))
    for (const id of [1, 2]) personal.rules.save(ruleRow({ id }))
    for (const one of [crossing(1), crossing(1, 9), crossing(2)]) personal.crossings.add(one)
    personal.rules.delete(1)
    t.equal(personal.tidyPersonal(KEEP_ALL, 1), 1)
    t.strictSame(
      [personal.crossings.has(crossing(1)), personal.crossings.has(crossing(1, 9))],
      [...[false, true]],
    )
    t.equal(personal.tidyPersonal(KEEP_ALL, HIGH_LIMIT), 1)
    t.ok(personal.crossings.has(crossing(2)))
  })

  withRows(
    'old webhook attempts and jobs are deleted within the same batch limit',
    (t, { rows }) => {
      rows.users.save(userRow(1))
      rows.personal.shares.save(shareRow({ id: 1, expiresMs: 5 }))
      rows.webhooks.insertAttempt(attemptRow({ id: 1, webhookId: 9, attemptedMs: 5 }))
      rows.jobs.save(jobRow({ id: 1, startedMs: 4, completedMs: 5 }))
      const cutoffs = { notificationsMs: 9, sharesMs: 9, deliveriesMs: 9, jobsMs: 9 }
      t.equal(rows.personal.tidyPersonal(cutoffs, 2), 2)
      t.not(rows.jobs.byKey(1), null)
      t.equal(rows.personal.tidyPersonal(cutoffs, 2), 1)
      t.equal(rows.jobs.byKey(1), null)
    },
  )
}

/** Saves one row of each kind for the user, with the user's id as its id. */
function saveOneOfEach({ personal, preferences }: LedgerRows, userId: number): void {
  personal.shares.save(shareRow({ id: userId, userId }))
  preferences.save({ userId, document: '{}', updatedMs: 5, revision: 6 })
  personal.filters.save(filterRow({ id: userId, userId }))
  personal.notifications.save(notificationRow({ id: userId, userId }))
  personal.rules.save(ruleRow({ id: userId, userId }))
  personal.crossings.add(crossing(userId))
}

function whichRowsExist({ personal, preferences }: LedgerRows, userId: number): boolean[] {
  const found = [
    personal.shares.byKey(userId),
    preferences.byKey(userId),
    personal.filters.byKey(userId),
    personal.notifications.byKey(userId),
    personal.rules.byKey(userId),
  ]
  return [...found.map(row => row !== null), personal.crossings.has(crossing(userId))]
}
