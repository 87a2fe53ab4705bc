// Golden log commands for per-user data: shares, preferences, saved filters, rules and the notifications that rules
// raise (command version 6).
import type { Command, Crossing } from '../../../src/ledger/index.js'
import { hosts, region, retire } from '../../ledger/regions-world.js'
import { mergePreferences, rule, SHARE_TOKEN, share } from '../../ledger/user-data-commands.js'
import { release } from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'
import type { ScriptUsers } from './identities.js'

const DAY_MS = 86_400_000

export function personal(script: GoldenScript, users: ScriptUsers): void {
  const regionId = script.runAndGetId(region('10.72.0.0/24', { name: 'London' }))
  shares(script, regionId, users)
  preferences(script, users)
  filters(script, users)
  rules(script, regionId, users)
  notifications(script, regionId, users)
  cleanup(script, regionId, users)
}

function shares(
  script: GoldenScript,
  regionId: number,
  { admin, manager, reader }: ScriptUsers,
): void {
  const asManager = script.signedIn(manager)
  const asReader = script.signedIn(reader)
  const createShare = (set: Parameters<typeof share>[0] = {}) =>
    share({ resourceId: regionId, ...set })
  script.expectRefusal('not-signed-in', createShare())
  script.expectRefusal('invalid', createShare({ token: 'short' }), asManager)
  script.expectRefusal('invalid', createShare({ ttlMs: 0 }), asManager)
  script.expectRefusal('invalid', createShare({ ttlMs: 91 * DAY_MS }), asManager)
  script.expectRefusal('invalid', createShare({ description: 'd'.repeat(501) }), asManager)
  for (const resourceType of ['country', 'region', 'host'] as const)
    script.expectRefusal(
      'resource-not-found',
      createShare({ resourceType, resourceId: 9999 }),
      asManager,
    )
  const managersShare = script.runAndGetId(createShare({ description: 'for “Süd”' }), asManager)
  script.expectRefusal('invalid', createShare(), asManager)
  const readersShare = script.runAndGetId(
    createShare({ token: `${SHARE_TOKEN}2`, resourceType: 'country', resourceId: 5 }),
    asReader,
  )
  script.run({
    type: 'shares.viewed',
    views: [managersShare, readersShare, 9999].map(id => ({ id, count: 3 })),
  })
  script.expectRefusal('invalid', {
    type: 'shares.viewed',
    views: [{ id: managersShare, count: 0 }],
  })
  script.expectRefusal('personal-not-found', { type: 'share.revoke', id: readersShare }, asManager)
  script.run({ type: 'share.revoke', id: readersShare }, script.signedIn(admin, 'admin'))
  script.run(createShare({ token: `${SHARE_TOKEN}3`, ttlMs: 1000 }), asManager)
}

/** `merge` builds a command that merges a patch into the user's preferences. */
function preferences(script: GoldenScript, { manager, reader }: ScriptUsers): void {
  const asManager = script.signedIn(manager)
  script.expectRefusal('not-signed-in', mergePreferences({}))
  script.run(
    mergePreferences({ theme: 'dark', table: { rows: 50, columns: ['ip', 'name'] } }),
    asManager,
  )
  script.run(
    mergePreferences({ table: { rows: null, dense: true }, __proto__x: { 'é“': 1.5 } }),
    asManager,
  )
  script.expectRefusal('invalid', { type: 'preferences.merge', patch: '[]' }, asManager)
  script.expectRefusal('invalid', { type: 'preferences.merge', patch: '{' }, asManager)
  script.expectRefusal('invalid', mergePreferences({ long: 'x'.repeat(60_000) }), asManager)
  script.run(
    mergePreferences({ notification_settings: { in_app_enabled: false } }),
    script.signedIn(reader),
  )
}

function filters(script: GoldenScript, { manager, reader }: ScriptUsers): void {
  const asManager = script.signedIn(manager)
  const filter = (name: string, criteria = '{ "q": "\\u00fc", "n": [1, 2] }') =>
    ({ type: 'filter.create', name, criteria }) as const
  script.expectRefusal('not-signed-in', filter('x'))
  script.expectRefusal('invalid', filter(''), asManager)
  script.expectRefusal('invalid', filter('x', '7'), asManager)
  const first = script.runAndGetId(filter('all of them'), asManager)
  script.expectRefusal(
    'personal-not-found',
    { type: 'filter.delete', id: first },
    script.signedIn(reader),
  )
  // The 51st filter evicts the oldest.
  for (let at = 1; at <= 50; at++) script.run(filter(`filter ${at}`), asManager)
  script.expectRefusal('personal-not-found', { type: 'filter.delete', id: first }, asManager)
  script.run({ type: 'filter.delete', id: first + 1 }, asManager)
}

function rules(script: GoldenScript, regionId: number, { manager, reader }: ScriptUsers): void {
  const asManager = script.signedIn(manager)
  script.expectRefusal('not-signed-in', rule())
  script.expectRefusal('invalid', rule({ threshold: 10_001 }), asManager)
  script.expectRefusal('invalid', rule({ resourceIds: [regionId] }), asManager)
  script.expectRefusal(
    'resource-not-found',
    rule({ resourceType: 'region', resourceIds: [9999] }),
    asManager,
  )
  const id = script.runAndGetId(
    rule({ resourceType: 'region', resourceIds: [regionId] }),
    asManager,
  )
  const set = { threshold: 100, severity: 'critical', name: 'Süd' } as const
  script.expectRefusal(
    'personal-not-found',
    { type: 'rule.update', id, set },
    script.signedIn(reader),
  )
  script.expectRefusal('invalid', { type: 'rule.update', id, set: { threshold: -1 } }, asManager)
  script.run({ type: 'rule.update', id, set }, asManager)
  const toDelete = script.runAndGetId(rule({ severity: 'info' }), asManager)
  script.expectRefusal(
    'personal-not-found',
    { type: 'rule.delete', id: toDelete },
    script.signedIn(reader),
  )
  script.run({ type: 'rule.delete', id: toDelete }, asManager)
}

/** A rule notifies once when its threshold is crossed, and again only after usage has dropped below it. */
function notifications(
  script: GoldenScript,
  regionId: number,
  { manager, reader }: ScriptUsers,
): void {
  const asManager = script.signedIn(manager)
  // Thresholds are in hundredths of a percent. These rules name no resource, so they watch all of them.
  const managersRule = script.runAndGetId(rule({ threshold: 1 }), asManager)
  // The reader has switched notifications off in `preferences`.
  const readersRule = script.runAndGetId(rule({ threshold: 1 }), script.signedIn(reader))
  // The pairs of rule and resource whose usage a review compares with the threshold. Rule 1 was created in `rules`.
  const candidates: Crossing[] = [1, managersRule, readersRule, 9999].flatMap(ruleId => [
    { ruleId, resourceType: 'region', resourceId: regionId },
    { ruleId, resourceType: 'country', resourceId: 5 },
  ])
  const review: Command = { type: 'rules.review', crossings: candidates }
  script.run(review)
  script.run(hosts(regionId, ['a', 'b', 'c']))
  script.run(review)
  script.run(review)
  for (const read of [true, true, false])
    script.run({ type: 'notification.read', id: 1, isRead: read }, asManager)
  script.expectRefusal(
    'personal-not-found',
    { type: 'notification.read', id: 1, isRead: true },
    {
      ...script.signedIn(reader),
    },
  )
  const lastHostId = script.runAndGetId(hosts(regionId, ['d']))
  for (let id = lastHostId - 3; id <= lastHostId; id++) script.run(release(id))
  script.run(review)
  script.run(hosts(regionId, ['e', 'f', 'g']))
  script.run(review)
  script.run({ type: 'rule.update', id: managersRule, set: { isActive: false } }, asManager)
  script.run(review)
  script.run({ type: 'rule.update', id: managersRule, set: { isActive: true } }, asManager)
  script.run(review)
  script.run({ type: 'notification.delete', id: 2 }, asManager)
  script.expectRefusal('personal-not-found', { type: 'notification.delete', id: 2 }, asManager)
  const crossings = Array.from({ length: 101 }, () => candidates[0] as Crossing)
  script.expectRefusal('too-many-rows', { type: 'rules.review', crossings })
}

function cleanup(script: GoldenScript, regionId: number, { admin, reader }: ScriptUsers): void {
  // Deletes up to `rowsMax` rows that are older than `ms` or belong to deleted users.
  const tidyBefore = (ms: number, rowsMax: number): Command => ({
    type: 'personal.tidy',
    notificationsBeforeMs: ms,
    sharesBeforeMs: ms,
    deliveriesBeforeMs: ms,
    jobsBeforeMs: ms,
    rowsMax,
  })
  script.expectRefusal('invalid', tidyBefore(0, 0))
  script.run(tidyBefore(0, 100))
  script.run(retire(regionId, true))
  const root = script.signedIn(admin, 'admin')
  script.run({ type: 'user.delete', id: reader, ifRevision: null }, root)
  script.run(tidyBefore(script.timeMs, 1))
  script.run(tidyBefore(script.timeMs, 1000))
}
