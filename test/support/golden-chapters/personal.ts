// Golden log commands for per-user data: shares, preferences, saved filters, rules and the notifications that rules
// raise (command version 6).
import type { Command, Crossing } from '../../../src/ledger/index.js'
import { merge, rule, share, TOKEN } from '../../ledger/personal.js'
import { hosts, region, retire } from '../../ledger/regions-world.js'
import { release } from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'
import type { ScriptUsers } from './identities.js'

const DAY_MS = 86_400_000

export function personal(script: GoldenScript, cast: ScriptUsers): void {
  const id = script.runForId(region('10.72.0.0/24', { name: 'London' }))
  shares(script, id, cast)
  preferences(script, cast)
  filters(script, cast)
  rules(script, id, cast)
  notifications(script, id, cast)
  cleanup(script, id, cast)
}

function shares(
  script: GoldenScript,
  regionId: number,
  { admin, manager, reader }: ScriptUsers,
): void {
  const mona = script.signedIn(manager)
  const asReader = script.signedIn(reader)
  const createShare = (set: Parameters<typeof share>[0] = {}) =>
    share({ resourceId: regionId, ...set })
  script.expectRefusal('not-signed-in', createShare())
  script.expectRefusal('invalid', createShare({ token: 'short' }), mona)
  script.expectRefusal('invalid', createShare({ ttlMs: 0 }), mona)
  script.expectRefusal('invalid', createShare({ ttlMs: 91 * DAY_MS }), mona)
  script.expectRefusal('invalid', createShare({ description: 'd'.repeat(501) }), mona)
  for (const resourceType of ['country', 'region', 'host'] as const)
    script.expectRefusal(
      'resource-not-found',
      createShare({ resourceType, resourceId: 9999 }),
      mona,
    )
  const monasShare = script.runForId(createShare({ description: 'for “Süd”' }), mona)
  script.expectRefusal('invalid', createShare(), mona)
  const readersShare = script.runForId(
    createShare({ token: `${TOKEN}2`, resourceType: 'country', resourceId: 5 }),
    asReader,
  )
  script.run({
    type: 'shares.viewed',
    views: [monasShare, readersShare, 9999].map(id => ({ id, count: 3 })),
  })
  script.expectRefusal('invalid', { type: 'shares.viewed', views: [{ id: monasShare, count: 0 }] })
  script.expectRefusal('personal-not-found', { type: 'share.revoke', id: readersShare }, mona)
  script.run({ type: 'share.revoke', id: readersShare }, script.signedIn(admin, 'admin'))
  script.run(createShare({ token: `${TOKEN}3`, ttlMs: 1000 }), mona)
}

function preferences(script: GoldenScript, { manager, reader }: ScriptUsers): void {
  const mona = script.signedIn(manager)
  script.expectRefusal('not-signed-in', merge({}))
  script.run(merge({ theme: 'dark', table: { rows: 50, columns: ['ip', 'name'] } }), mona)
  script.run(merge({ table: { rows: null, dense: true }, __proto__x: { 'é“': 1.5 } }), mona)
  script.expectRefusal('invalid', { type: 'preferences.merge', patch: '[]' }, mona)
  script.expectRefusal('invalid', { type: 'preferences.merge', patch: '{' }, mona)
  script.expectRefusal('invalid', merge({ long: 'x'.repeat(60_000) }), mona)
  script.run(merge({ notification_settings: { in_app_enabled: false } }), script.signedIn(reader))
}

function filters(script: GoldenScript, { manager, reader }: ScriptUsers): void {
  const mona = script.signedIn(manager)
  const filter = (name: string, criteria = '{ "q": "\\u00fc", "n": [1, 2] }') =>
    ({ type: 'filter.create', name, criteria }) as const
  script.expectRefusal('not-signed-in', filter('x'))
  script.expectRefusal('invalid', filter(''), mona)
  script.expectRefusal('invalid', filter('x', '7'), mona)
  const first = script.runForId(filter('all of them'), mona)
  script.expectRefusal(
    'personal-not-found',
    { type: 'filter.delete', id: first },
    script.signedIn(reader),
  )
  // The 51st filter evicts the oldest.
  for (let at = 1; at <= 50; at++) script.run(filter(`filter ${at}`), mona)
  script.expectRefusal('personal-not-found', { type: 'filter.delete', id: first }, mona)
  script.run({ type: 'filter.delete', id: first + 1 }, mona)
}

function rules(script: GoldenScript, regionId: number, { manager, reader }: ScriptUsers): void {
  const mona = script.signedIn(manager)
  script.expectRefusal('not-signed-in', rule())
  script.expectRefusal('invalid', rule({ threshold: 10_001 }), mona)
  script.expectRefusal('invalid', rule({ resourceIds: [regionId] }), mona)
  script.expectRefusal(
    'resource-not-found',
    rule({ resourceType: 'region', resourceIds: [9999] }),
    mona,
  )
  const id = script.runForId(rule({ resourceType: 'region', resourceIds: [regionId] }), mona)
  const set = { threshold: 100, severity: 'critical', name: 'Süd' } as const
  script.expectRefusal(
    'personal-not-found',
    { type: 'rule.update', id, set },
    script.signedIn(reader),
  )
  script.expectRefusal('invalid', { type: 'rule.update', id, set: { threshold: -1 } }, mona)
  script.run({ type: 'rule.update', id, set }, mona)
  const gone = script.runForId(rule({ severity: 'info' }), mona)
  script.expectRefusal(
    'personal-not-found',
    { type: 'rule.delete', id: gone },
    script.signedIn(reader),
  )
  script.run({ type: 'rule.delete', id: gone }, mona)
}

/** A rule notifies once when its threshold is crossed, and again only after usage has dropped below it. */
function notifications(
  script: GoldenScript,
  regionId: number,
  { manager, reader }: ScriptUsers,
): void {
  const mona = script.signedIn(manager)
  const general = script.runForId(rule({ threshold: 1 }), mona)
  const silent = script.runForId(rule({ threshold: 1 }), script.signedIn(reader))
  const candidates: Crossing[] = [1, general, silent, 9999].flatMap(ruleId => [
    { ruleId, resourceType: 'region', resourceId: regionId },
    { ruleId, resourceType: 'country', resourceId: 5 },
  ])
  const review: Command = { type: 'rules.review', crossings: candidates }
  script.run(review)
  script.run(hosts(regionId, ['a', 'b', 'c']))
  script.run(review)
  script.run(review)
  for (const read of [true, true, false])
    script.run({ type: 'notification.read', id: 1, isRead: read }, mona)
  script.expectRefusal(
    'personal-not-found',
    { type: 'notification.read', id: 1, isRead: true },
    {
      ...script.signedIn(reader),
    },
  )
  const last = script.runForId(hosts(regionId, ['d']))
  for (let id = last - 3; id <= last; id++) script.run(release(id))
  script.run(review)
  script.run(hosts(regionId, ['e', 'f', 'g']))
  script.run(review)
  script.run({ type: 'rule.update', id: general, set: { isActive: false } }, mona)
  script.run(review)
  script.run({ type: 'rule.update', id: general, set: { isActive: true } }, mona)
  script.run(review)
  script.run({ type: 'notification.delete', id: 2 }, mona)
  script.expectRefusal('personal-not-found', { type: 'notification.delete', id: 2 }, mona)
  const crossings = Array.from({ length: 101 }, () => candidates[0] as Crossing)
  script.expectRefusal('too-many-rows', { type: 'rules.review', crossings })
}

function cleanup(script: GoldenScript, regionId: number, { admin, reader }: ScriptUsers): void {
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
