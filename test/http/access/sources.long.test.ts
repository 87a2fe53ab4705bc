// Who sees a source, its counts and its entries, and who may forget it.
import type { Test } from 'tap'
import { host } from '../../ledger/import-samples.js'
import { subnet } from '../../ledger/office.js'
import { applyRun, reserveStep } from '../../support/source-runs.js'
import { t } from '../../support/tap.js'
import { listed, startScoped } from './scoped.js'

const HOUR_MS = 3_600_000

/** The admin's source `wide` has entries inside and outside anna's 10.1.0.0/16, and `far` has none inside. */
async function start(t: Test) {
  const world = await startScoped(t, 'manage')
  const { gateway, office, make, asking } = world
  const byAdmin = { userId: office.user('admin').id, accounts: ['123456789012'] }
  const steps = [subnet('10.1.3.0/24'), host('10.1.2.5'), host('10.2.0.5'), reserveStep('10.1.2.6')]
  applyRun(gateway, 'wide', steps, byAdmin)
  const mark = { type: 'source.mark-missing', kind: 'allocation', ifRevision: null } as const
  applyRun(
    gateway,
    'wide',
    [
      { ...mark, id: 1 },
      { ...mark, id: 2 },
    ],
    byAdmin,
  )
  applyRun(gateway, 'far', [host('10.2.0.7')], { ...byAdmin, expectedIntervalMs: HOUR_MS })
  applyRun(gateway, 'annas', [host('10.1.2.9')], { userId: office.user('anna').id })
  const scopes = [{ vrf: 'default', cidr: '10.1.0.0/16' }]
  const scoped = asking((await make('tokens', { scopes, level: 'manage' })).token)
  return { ...world, scoped, reader: asking(await office.token('reader')) }
}

t.test('whoever reads the whole plan sees every source and its entries', async t => {
  const { reader } = await start(t)
  t.strictSame(await listed(reader, 'sources', 'name'), ['annas', 'far', 'wide'])
  t.has((await reader('GET sources/wide')).json, {
    ...{ owner: 'admin', account: '123456789012', expected_interval_seconds: null },
    ...{ entry_count: 4, missing_count: 2, refused_count: 0, overdue: false },
  })
  const all = ['10.1.3.0/24', '10.1.2.5', '10.2.0.5', '10.1.2.6']
  t.strictSame(await listed(reader, 'sources/wide/entries', 'value'), all)
  t.strictSame(await listed(reader, 'sources/wide/entries?missing=true', 'value'), all.slice(1, 3))
  t.equal((await reader('DELETE sources/wide')).status, 403)
})

t.test('entries name their source until they end or the source is forgotten', async t => {
  const { admin, anna } = await start(t)
  for (const path of ['networks/net-5', 'allocations/alloc-1', 'reservations/reservation-1'])
    t.equal((await anna(`GET ${path}`)).json.source, 'wide', path)
  t.type((await anna('GET allocations/alloc-1')).json.missing_since, 'string')
  t.notOk('missing_since' in (await anna('GET networks/net-5')).json)
  t.match((await anna('GET networks/tree')).text, /"source":"wide"/)
  t.match((await anna('GET networks/net-3/addresses')).text, /"source":"wide","missing_since"/)
  await admin('POST allocations/alloc-2/release', {})
  t.notMatch((await admin('GET allocations/alloc-2')).text, /source|missing/)
  t.equal((await admin('DELETE /dry-run/api/v1/sources/wide')).status, 200)
  t.equal((await admin('DELETE sources/wide')).status, 204)
  t.notMatch((await admin('GET allocations/alloc-1')).text, /source|missing/)
  t.equal((await admin('GET sources/wide')).status, 404)
})

t.test("a member sees only her own sources, and another's is unknown to her", async t => {
  const { admin, anna } = await start(t)
  t.strictSame(await listed(anna, 'sources', 'name'), ['annas'])
  for (const request of ['GET sources/$', 'GET sources/$/entries', 'DELETE sources/$']) {
    const hidden = await anna(request.replace('$', 'wide'))
    const unknown = await anna(request.replace('$', 'none'))
    t.equal(hidden.status, 404)
    t.equal(hidden.text, unknown.text.replaceAll('none', 'wide'), request)
  }
  for (const path of ['changes', 'audit'])
    t.notMatch((await anna(`GET ${path}`)).text, /far|123456789012/, path)
  await admin('POST allocations/alloc-4/release', {})
  t.has((await anna('GET sources/annas')).json, { owner: 'anna', entry_count: 0 })
  t.equal((await anna('DELETE sources/annas')).status, 204)
})

t.test('a scoped token learns nothing of what lies outside its scope', async t => {
  const { admin, scoped } = await start(t)
  t.strictSame(await listed(scoped, 'sources', 'name'), ['wide'])
  t.has((await scoped('GET sources/wide')).json, {
    ...{ entry_count: 3, missing_count: 1 },
    ...{ account: null, refused_count: null, last_import_id: null },
  })
  t.strictSame(await listed(scoped, 'sources/wide/entries?missing=true', 'value'), ['10.1.2.5'])
  for (const request of ['GET sources/far', 'GET sources/far/entries', 'DELETE sources/far'])
    t.equal((await scoped(request)).status, 404, request)
  t.equal((await scoped('DELETE sources/wide')).status, 403)
  await admin('POST allocations/alloc-2/release', {})
  t.equal((await scoped('DELETE sources/wide')).status, 204)
})

t.test('an overdue source is an alert for those who read the whole plan', async t => {
  const { gateway, office, asking } = await start(t)
  gateway.timeMs += 2 * HOUR_MS
  t.ok(gateway.apply({ type: 'alerts.sources' }).ok)
  const [reader, anna] = [asking(await office.token('reader')), asking(await office.token('anna'))]
  t.match((await reader('GET alerts?kind=source-stopped')).json, [
    { subject: 'far', vrf: '', message: /expected interval for the source far\./ },
  ])
  t.strictSame(await listed(reader, 'sources', 'overdue'), [false, true, false])
  t.strictSame(await listed(anna, 'alerts', 'subject'), [])
})
