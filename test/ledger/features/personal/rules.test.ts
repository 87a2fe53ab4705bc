// Notification rules, which notify their user when a region (a 10.X.Y.0/24 network) or country reaches a utilization
// threshold, in hundredths of a percent. A "crossing" pairs a rule with a resource, and is stored while the resource
// is at or above the threshold. A review command checks a list of such pairs.

import {
  type Command,
  CROSSINGS_PER_REVIEW_MAX,
  type Crossing,
  isThresholdReached,
  NOTIFICATIONS_MAX,
  type NotificationRule,
  RULE_RESOURCES_MAX,
  RULES_MAX,
  ruleAppliesTo,
} from '../../../../src/ledger/index.js'
import { t } from '../../../support/tap.js'
import { asUser } from '../../office.js'
import {
  ADMIN,
  ANNA,
  BEN,
  mergePreferences,
  refusalAsUser,
  region,
  resultAsUser,
  rule,
  worldOfUsers,
} from '../../user-data-commands.js'
import { allocate, deleteNetwork, release, START_MS, type World } from '../../world.js'

/** Id of India, which covers 10.148.0.0 to 10.177.255.255. */
const INDIA = 11

const update = (id: number, set: Command<'rule.update'>['set']): Command => ({
  ...{ type: 'rule.update', id, set },
})
const deletion = (id: number): Command => ({ type: 'rule.delete', id })
const review = (...crossings: Crossing[]): Command => ({ type: 'rules.review', crossings })
const regionCrossing = (resourceId: number, ruleId = 1): Crossing => ({
  ...{ ruleId, resourceType: 'region', resourceId },
})
const countryCrossing = (resourceId: number, ruleId = 1): Crossing => ({
  ...{ ruleId, resourceType: 'country', resourceId },
})

function createRule(
  world: World,
  set: Partial<Command<'rule.create'>> = {},
  userId = ANNA,
): NotificationRule {
  return resultAsUser(world, userId, rule(set), 'rule').rule
}

/** Runs a review and returns the number of history records it wrote: 2 for a notification and its rule's update. */
function runReview(world: World, ...crossings: Crossing[]): number {
  const result = world.result(review(...crossings))
  if (result.type !== 'slice' || result.more) throw new Error('no slice, or more of them')
  return result.rows
}

/** The messages of the notifications that the last command created. */
function messages(world: World): unknown[] {
  return world
    .lastChanges()
    .filter(({ action }) => action === 'notification.created')
    .map(({ after }) => after?.message)
}

/** Creates a region with `hosts` allocated addresses and returns its id. */
function regionWith(world: World, cidr: string, hosts: number): number {
  const { id } = region(world, cidr)
  if (hosts > 0) world.allocation(allocate(id, { count: hosts }))
  return id
}

t.test('a rule is created, updated and deleted, each with a history record', async t => {
  const world = worldOfUsers()
  const resourceIds = [regionWith(world, '10.5.23.0/24', 0), regionWith(world, '10.5.9.0/24', 0)]
  const rule = createRule(world, { resourceType: 'region', resourceIds })
  const { revision } = world
  t.strictSame(rule, {
    id: 1,
    userId: ANNA,
    name: 'nearly full',
    threshold: 8500,
    resourceType: 'region',
    resourceIds,
    channels: ['in_app'],
    severity: 'warning',
    isActive: true,
    lastTriggeredMs: null,
    createdMs: START_MS,
    updatedMs: START_MS,
    revision,
  })
  t.match(world.lastChanges(), [
    { action: 'rule.created', before: null, after: { resource_ids: ['1', '2'], threshold: 8500 } },
  ])
  world.timeMs += 5
  const changed = resultAsUser(world, ANNA, update(1, { threshold: 9000 }), 'rule').rule
  t.strictSame(changed, {
    ...rule,
    ...{ threshold: 9000, updatedMs: START_MS + 5, revision: world.revision },
  })
  t.strictSame(world.rows.personal.rules.byKey(1), changed)
  t.match(world.lastChanges(), [
    { action: 'rule.updated', before: { threshold: 8500 }, after: { threshold: 9000 } },
  ])
  t.ok(asUser(world, ANNA, deletion(1)).ok)
  t.match(world.lastChanges(), [{ action: 'rule.deleted', before: { id: 1 }, after: null }])
  t.equal(world.rows.personal.rules.byKey(1), null)
})

t.test('invalid rules are refused on creation and on update', async t => {
  const world = worldOfUsers()
  const id = regionWith(world, '10.5.23.0/24', 0)
  createRule(world)
  const many = Array.from({ length: RULE_RESOURCES_MAX + 1 }, (_, n) => n + 1)
  for (const [field, set] of [
    ['name', { name: '' }],
    ['name', { name: 'x'.repeat(101) }],
    ['threshold', { threshold: -1 }],
    ['threshold', { threshold: 10_001 }],
    ['threshold', { threshold: 0.5 }],
    ['channels', { channels: [] }],
    ['channels', { channels: ['in_app', 'in_app'] }],
    ['resourceIds', { resourceType: 'region', resourceIds: [id, id] }],
    ['resourceIds', { resourceType: 'region', resourceIds: many }],
    ['resourceType', { resourceIds: [id] }],
  ] as const) {
    const wanted = { code: 'invalid', field }
    t.match(refusalAsUser(world, ANNA, rule(set)), wanted, JSON.stringify(set))
    t.match(refusalAsUser(world, ANNA, update(1, set)), wanted, JSON.stringify(set))
  }
  for (const [resourceType, wrong] of [
    ['region', 99],
    ['country', 16],
  ] as const) {
    const set = { resourceType, resourceIds: [wrong] }
    const wanted = { code: 'resource-not-found', resourceType, id: wrong }
    t.strictSame(refusalAsUser(world, ANNA, rule(set)), wanted)
    t.strictSame(refusalAsUser(world, ANNA, update(1, set)), wanted)
  }
  t.equal(world.rows.personal.rules.byKey(2), null)
})

t.test('a rule can still be updated after a resource it watches is deleted', async t => {
  const world = worldOfUsers()
  const id = regionWith(world, '10.5.23.0/24', 0)
  createRule(world, { resourceType: 'region', resourceIds: [id] })
  world.result(deleteNetwork(id))
  t.equal(resultAsUser(world, ANNA, update(1, { name: 'b' }), 'rule').rule.name, 'b')
  const set = { resourceIds: [id] }
  t.match(refusalAsUser(world, ANNA, update(1, set)), { code: 'resource-not-found' })
})

t.test('the number of rules per user is limited', async t => {
  const world = worldOfUsers()
  for (let n = 0; n < RULES_MAX; n += 1) createRule(world)
  t.strictSame(refusalAsUser(world, ANNA, rule()), {
    ...{ code: 'too-many-personal', noun: 'rules', max: RULES_MAX },
  })
  t.equal(createRule(world, {}, BEN).id, RULES_MAX + 1)
})

t.test('a rule belongs to its user; an admin may delete it', async t => {
  const world = worldOfUsers()
  createRule(world)
  const notFound = { code: 'personal-not-found', noun: 'rule', id: 1 }
  for (const command of [update(1, { isActive: false }), deletion(1)]) {
    t.strictSame(refusalAsUser(world, BEN, command), notFound)
    t.strictSame(world.refusal(command), { code: 'not-signed-in' })
  }
  t.strictSame(world.refusal(rule()), { code: 'not-signed-in' })
  t.strictSame(refusalAsUser(world, ADMIN, update(1, { isActive: false })), notFound)
  t.ok(asUser(world, ADMIN, deletion(1)).ok)
})

t.test('reaching the threshold notifies once, and again after dropping below it', async t => {
  const world = worldOfUsers()
  const id = region(world, '10.5.23.0/24').id
  world.allocation(allocate(id, { count: 215 }))
  createRule(world, { severity: 'critical' })
  t.equal(runReview(world, regionCrossing(id)), 0, '215 of 254 are 84.6 %')
  const host = world.allocation(allocate(id))
  world.timeMs += 7
  t.equal(runReview(world, regionCrossing(id)), 2)
  t.match(world.lastChanges(), [
    {
      action: 'notification.created',
      entityId: 1,
      before: null,
      after: { user_id: ANNA, rule_id: 1, severity: 'critical', resource_id: id, read_at: null },
    },
    { action: 'rule.updated', before: { last_triggered_at: null } },
  ])
  t.strictSame(world.rows.personal.notifications.byKey(1), {
    id: 1,
    userId: ANNA,
    ruleId: 1,
    type: 'capacity_warning',
    severity: 'critical',
    message: 'Region 10.5.23.0/24 is at 85% capacity',
    resourceType: 'region',
    resourceId: id,
    createdMs: START_MS + 7,
    readMs: null,
    revision: world.revision,
  })
  t.match(world.rows.personal.rules.byKey(1), {
    ...{ lastTriggeredMs: START_MS + 7, updatedMs: START_MS, revision: world.revision },
  })
  t.equal(runReview(world, regionCrossing(id)), 0, 'already notified')
  world.result(release(host.id))
  t.equal(runReview(world, regionCrossing(id)), 0, 'dropping below resets it silently')
  world.allocation(allocate(id))
  t.equal(runReview(world, regionCrossing(id), regionCrossing(id)), 2)
})

t.test('percentages are rounded half up to one decimal', async t => {
  for (const [hosts, message] of [
    [0, '0%'],
    [1, '0.4%'],
    [127, '50%'],
    [128, '50.4%'],
    [229, '90.2%'],
    [253, '99.6%'],
    [254, '100%'],
  ] as const) {
    const world = worldOfUsers()
    const id = regionWith(world, '10.5.23.0/24', hosts)
    createRule(world, { threshold: 0 })
    runReview(world, regionCrossing(id))
    t.strictSame(messages(world), [`Region 10.5.23.0/24 is at ${message} capacity`])
  }
})

t.test('a region includes its child networks, and a country all its regions', async t => {
  const world = worldOfUsers()
  const full = regionWith(world, '10.148.0.0/24', 100)
  const inner = world.network('10.148.0.128/25')
  world.allocation(allocate(inner.id, { count: 101 }))
  regionWith(world, '10.177.255.0/24', 231)
  regionWith(world, '10.178.0.0/24', 254)
  createRule(world, { threshold: 7900 })
  runReview(world, regionCrossing(full), countryCrossing(INDIA))
  t.strictSame(messages(world), [
    'Region 10.148.0.0/24 is at 79.1% capacity',
    'Country India is at 85% capacity',
  ])
  createRule(world, { threshold: 1 })
  t.equal(runReview(world, countryCrossing(1, 2)), 0, 'a country without regions is at 0%')
  createRule(world, { threshold: 0 })
  runReview(world, countryCrossing(1, 3))
  t.strictSame(messages(world), ['Country United States is at 0% capacity'])
})

t.test('a rule ignores unwatched or missing resources, and is silent when inactive', async t => {
  const world = worldOfUsers()
  const [one = 0, other = 0] = ['10.1.0.0/24', '10.2.0.0/24'].map(c => regionWith(world, c, 254))
  createRule(world, { resourceType: 'region', resourceIds: [one] })
  t.equal(
    runReview(
      world,
      regionCrossing(other),
      countryCrossing(1),
      regionCrossing(99),
      regionCrossing(one, 9),
    ),
    0,
  )
  resultAsUser(world, ANNA, update(1, { isActive: false }), 'rule')
  t.equal(runReview(world, regionCrossing(one)), 0)
  resultAsUser(world, ANNA, update(1, { isActive: true }), 'rule')
  t.equal(runReview(world, regionCrossing(one)), 2)
})

t.test('re-enabling or retargeting a rule notifies again; renaming it does not', async t => {
  const world = worldOfUsers()
  const id = regionWith(world, '10.1.0.0/24', 254)
  createRule(world)
  t.equal(runReview(world, regionCrossing(id)), 2)
  for (const [set, changes] of [
    [{ name: 'b', threshold: 8500, severity: 'info', isActive: true }, 0],
    [{ isActive: false }, 0],
    [{ isActive: true }, 2],
    [{ threshold: 9000 }, 2],
    [{ resourceType: 'region' }, 2],
    [{ resourceType: 'region', resourceIds: [id] }, 2],
  ] as const) {
    resultAsUser(world, ANNA, update(1, set), 'rule')
    t.equal(runReview(world, regionCrossing(id)), changes, JSON.stringify(set))
  }
})

t.test('a deleted region causes no notification, and its crossing is dropped', async t => {
  const world = worldOfUsers()
  const id = regionWith(world, '10.1.0.0/24', 0)
  createRule(world, { threshold: 0 })
  runReview(world, regionCrossing(id))
  t.ok(world.rows.personal.crossings.has(regionCrossing(id)))
  world.result(deleteNetwork(id))
  t.equal(runReview(world, regionCrossing(id)), 0)
  t.notOk(world.rows.personal.crossings.has(regionCrossing(id)))
})

t.test('with in-app notifications off, the rule triggers but notifies nobody', async t => {
  const world = worldOfUsers()
  const id = regionWith(world, '10.1.0.0/24', 254)
  // `mergePreferences` builds the command that patches a user's preferences.
  const setInAppEnabled = (in_app_enabled: unknown) =>
    resultAsUser(
      world,
      ANNA,
      mergePreferences({ notification_settings: { in_app_enabled } }),
      'preferences',
    )
  setInAppEnabled(false)
  createRule(world)
  t.equal(runReview(world, regionCrossing(id)), 1)
  t.match(world.lastChanges(), [{ action: 'rule.updated' }])
  t.equal(world.rows.personal.notifications.count(ANNA), 0)
  for (const other of [true, null, 'no']) {
    setInAppEnabled(other)
    const { id: ruleId } = createRule(world)
    t.equal(runReview(world, regionCrossing(id, ruleId)), 2, String(other))
  }
  resultAsUser(world, ANNA, mergePreferences({ notification_settings: 'none' }), 'preferences')
  const { id: ruleId } = createRule(world)
  t.equal(runReview(world, regionCrossing(id, ruleId)), 2)
})

t.test('a rule whose user is gone is silent', async t => {
  const world = worldOfUsers()
  const id = regionWith(world, '10.1.0.0/24', 254)
  createRule(world)
  world.result({ type: 'user.delete', id: ANNA, ifRevision: null })
  t.equal(runReview(world, regionCrossing(id)), 0)
})

t.test('beyond the limit, the oldest notification is deleted', async t => {
  const world = worldOfUsers()
  const id = regionWith(world, '10.1.0.0/24', 254)
  for (let n = 0; n < NOTIFICATIONS_MAX; n += 1) {
    if (n < 11) createRule(world, { threshold: n })
    for (const on of [false, true])
      resultAsUser(world, ANNA, update((n % 11) + 1, { isActive: on }), 'rule')
    runReview(world, regionCrossing(id, (n % 11) + 1))
  }
  t.equal(world.rows.personal.notifications.count(ANNA), NOTIFICATIONS_MAX)
  const { id: last } = createRule(world)
  t.equal(runReview(world, regionCrossing(id, last)), 3)
  t.match(world.lastChanges(), [
    { action: 'notification.deleted', entityId: 1, after: null },
    { action: 'notification.created', entityId: NOTIFICATIONS_MAX + 1 },
    { action: 'rule.updated' },
  ])
})

t.test('the number of crossings per review is limited', async t => {
  const world = worldOfUsers()
  const many = Array.from({ length: CROSSINGS_PER_REVIEW_MAX + 1 }, (_, n) => regionCrossing(n))
  t.strictSame(world.refusal(review(...many)), {
    code: 'too-many-rows',
    ...{ rows: CROSSINGS_PER_REVIEW_MAX + 1, rowsMax: CROSSINGS_PER_REVIEW_MAX },
  })
  t.equal(runReview(world, ...many.slice(1)), 0)
})

t.test('watches and isCrossed give callers the checks that the ledger uses', async t => {
  const watched = { isActive: true, resourceType: 'region', resourceIds: [3] } as const
  t.ok(ruleAppliesTo(watched, 'region', 3))
  t.notOk(ruleAppliesTo(watched, 'region', 4))
  t.notOk(ruleAppliesTo(watched, 'country', 3))
  t.notOk(ruleAppliesTo({ ...watched, isActive: false }, 'region', 3))
  const all = { isActive: true, resourceType: null, resourceIds: [] }
  t.ok(ruleAppliesTo(all, 'region', 9) && ruleAppliesTo(all, 'country', 9))
  t.ok(isThresholdReached({ threshold: 8500 }, 8500))
  t.notOk(isThresholdReached({ threshold: 8500 }, 8499))
})
