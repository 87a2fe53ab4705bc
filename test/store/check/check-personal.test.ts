// `ipam check` on users' shares, preferences, filters, rules and notifications.
import { join } from 'node:path'
import type { Test } from 'tap'
import type { Command } from '../../../src/ledger/index.js'
import { checkState } from '../../../src/store/index.js'
import { openDatabase } from '../../../src/store/open.js'
import { t } from '../../support/tap.js'
import { EntryMaker, genesis, openStore, START_MS, temporaryDirectory } from '../support.js'
import { checkDamagedCopy, STATE_FILE } from './damaged-state.js'

const DAY_MS = 86_400_000
const [ANNA, BEN] = [1, 2]

const user = (username: string): Command => ({
  ...({ type: 'user.create', username, role: 'admin', theme: 'light' } as const),
  ...{ email: `${username}@example.com`, passwordHash: 'hash' },
})
const share = (n: number): Command => ({
  ...{ type: 'share.create', token: `AAAAAAAAAAAAAAAAAAAAA${n}`, resourceType: 'country' },
  ...{ resourceId: n, description: null, ttlMs: DAY_MS },
})
const rule: Command = {
  ...{ type: 'rule.create', name: 'any', threshold: 0, severity: 'info', channels: ['in_app'] },
  ...{ resourceType: 'country', resourceIds: [1, 2] },
}
/** The pairs of rule and resource that `rules.review` checks for a crossed threshold. */
const crossings = [1, 2].map(resourceId => {
  return { ruleId: 1, resourceType: 'country', resourceId } as const
})
/** Deletes rows older than `beforeMs`, and those of deleted users. */
const tidy = (beforeMs: number): Command => ({
  ...{ type: 'personal.tidy', notificationsBeforeMs: beforeMs, sharesBeforeMs: beforeMs },
  ...{ deliveriesBeforeMs: beforeMs, jobsBeforeMs: beforeMs, rowsMax: 1000 },
})

/** Returns a data directory with two users and their items. @param more further commands, each with its time */
async function makeState(t: Test, ...more: readonly (readonly [Command, number])[]) {
  const directory = temporaryDirectory(t)
  const store = await openStore(t, directory)
  const entries = new EntryMaker()
  const asAnna = (command: Command) => entries.command(command, { userId: ANNA })
  store.apply([
    ...[genesis, user('anna'), user('ben')].map(command => entries.command(command)),
    ...[share(1), share(2), rule].map(asAnna),
    asAnna({ type: 'preferences.merge', patch: '{"a":"ü"}' }),
    asAnna({ type: 'filter.create', name: 'full', criteria: '{"b":"“"}' }),
    entries.command(share(3), { userId: BEN }),
    entries.command({ type: 'rules.review', crossings }),
    entries.command({ type: 'shares.viewed', views: [{ id: 1, count: 3 }] }),
    ...more.map(([command, timeMs]) => entries.command(command, { timeMs })),
  ])
  await store.close()
  return directory
}

t.test('a valid state passes, and an edited row is reported', async t => {
  const directory = await makeState(t)
  t.strictSame(checkState(directory).findings, [])
  // `checkDamagedCopy` runs the SQL on a copy of the directory, and checks that copy.
  for (const [sql, expectedFinding] of [
    ['UPDATE shares SET resource_id = 9 WHERE id = 1', /share 1 has resource_id 9/],
    ['UPDATE preferences SET document = \'{"a":""}\'', /preferences 1 has bytes 8/],
    ["UPDATE saved_filters SET criteria = '{}'", /filter 1 has criteria_bytes 2/],
    ["UPDATE notifications SET message = 'x' WHERE id = 2", /notification 2 has message/],
    ['UPDATE notification_rules SET threshold = 1', /rule 1 has threshold 1/],
    ['DELETE FROM shares WHERE id = 2', /share 2 is missing/],
    ['DELETE FROM preferences', /preferences 1 is missing/],
    ['DELETE FROM saved_filters', /filter 1 is missing/],
    ['DELETE FROM notification_rules', /rule 1 is missing/],
    ['UPDATE state SET last_rule_id = 0', /highest rule has id 1/],
  ] as const)
    t.match(JSON.stringify(checkDamagedCopy(t, directory, sql).findings), expectedFinding, sql)
})

t.test('view counts are not checked, because history does not record them', async t => {
  const directory = await makeState(t)
  t.equal(
    JSON.stringify(
      checkDamagedCopy(t, directory, 'UPDATE shares SET view_count = 9 WHERE id = 1').findings,
    ),
    '[]',
  )
})

t.test('rows deleted by the tidy command are not reported', async t => {
  const later = START_MS + 2 * DAY_MS
  const directory = await makeState(
    t,
    [{ type: 'user.delete', id: ANNA, ifRevision: null }, later],
    [tidy(START_MS), later],
    [tidy(later), later + 1],
  )
  t.strictSame(checkState(directory).findings, [])
  const db = openDatabase(join(directory, STATE_FILE), { mode: 'read', cacheBytes: 1 << 20 })
  t.teardown(() => db.close())
  for (const table of [
    ...['shares', 'preferences', 'saved_filters', 'notifications', 'notification_rules'],
    'crossings',
  ])
    t.equal(db.prepare(`SELECT count(*) FROM ${table}`).pluck().get(), 0, table)
})
