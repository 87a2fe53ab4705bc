// Pushes to a real BIND that has views, signs its zone, lacks a zone, or refuses some updates.
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { type PushOptions, pushOnce, type WantedSet } from '../../src/dns-push/index.js'
import { needs } from '../dns/dig.js'
import { missing } from '../dns/secondaries.js'
import { t } from '../support/tap.js'
import { managersSet, snapshotOf, ZONE } from './samples.js'
import { LoopbackBind, POLICY } from './servers/loopback-bind.js'

const WEB = 'web A 10.1.0.1'
const DB = 'db A 10.1.0.2'
const options = { skip: missing('BIND') || needs('nsupdate').skip }

/** @returns the rows, such as `web A add`, and the values of the metrics by the ends of their names */
async function push(
  bind: LoopbackBind,
  sets: readonly (string | WantedSet)[],
  more: Partial<PushOptions> = {},
) {
  const snapshot = snapshotOf(sets.map(set => (typeof set === 'string' ? managersSet(set) : set)))
  const metricsFile = join(bind.directory, 'metrics.prom')
  const { rows, failure } = await pushOnce({
    wanted: { readAll: async () => snapshot, nextChanges: async () => ({ kind: 'read-all' }) },
    server: bind.server,
    identity: { keyFile: bind.keyFile() },
    isDryRun: false,
    stateDirectory: join(bind.directory, 'state'),
    metricsFile,
    adopt: false,
    force: false,
    carryOver: null,
    forgottenZones: [],
    environment: process.env,
    signal: new AbortController().signal,
    ...more,
  })
  if (failure !== null) throw failure
  const lines = readFileSync(metricsFile, 'utf8').matchAll(/^ipam_dns_push_(\w+)\S* (\d+)$/gm)
  return {
    results: rows.map(row => `${row.name.split('.')[0]} ${row.type} ${row.result}`).sort(),
    reasons: rows.map(row => row.reason).join('\n'),
    metrics: Object.fromEntries([...lines].map(([, name, value]) => [name, Number(value)])),
  }
}

for (const algorithm of ['hmac-sha512', 'hmac-md5'])
  t.test(`a key of ${algorithm} selects the view for queries too`, options, async t => {
    const bind = await LoopbackBind.create(t, algorithm)
    await bind.start(`view inner { match-clients { key ipam; }; ${bind.zone(ZONE, POLICY, 'inner')} };
      view outer { match-clients { any; }; ${bind.zone(ZONE, '', 'outer')} };`)
    const key = readFileSync(bind.keyFile(), 'utf8')
    writeFileSync(
      bind.keyFile(),
      `# key "old" {\r\n/* secret "x"; */${key.replaceAll('\n', '\r\n')}`,
    )
    t.same((await push(bind, [WEB, DB])).results, ['db A add', 'web A add'])
    t.same((await push(bind, [WEB], { isDryRun: true })).results, ['db A remove', 'web A same'])
    await push(bind, [WEB])
    t.same(bind.records(ZONE), ['web.corp.example A 10.1.0.1'])
  })

t.test('the zone above a missing one neither gets records nor ends any', options, async t => {
  const bind = await LoopbackBind.create(t)
  const parent = bind.zone('example')
  const both = parent + bind.zone(ZONE)
  await bind.start(both)
  await push(bind, [WEB, DB])
  await bind.start(parent)
  const later = [WEB, 'new A 10.1.0.3']
  const without = await push(bind, later, { adopt: true, force: true })
  t.same(without.results, ['db A refused', 'new A refused', 'web A refused'])
  t.match(without.reasons, '--forget-zone corp.example')
  t.same(bind.records('example'), [])
  await bind.start(both)
  t.same((await push(bind, later)).results, ['db A remove', 'new A add', 'web A same'])
  await bind.start(parent)
  t.same((await push(bind, later, { forgottenZones: [ZONE] })).results, ['new A add', 'web A add'])
})

t.test('a refusal is a conflict unless the zone refuses every name', options, async t => {
  const bind = await LoopbackBind.create(t)
  const zone = bind.zone(ZONE)
  await bind.start(zone)
  bind.addForeign(ZONE, 'sub.corp.example NS ns.invalid.')
  const crowded = { ...managersSet(DB), values: [], isCrowded: true } as const
  await push(bind, [DB])
  const odd = ['my_host A 10.1.0.3', 'a.sub A 10.1.0.4', 'a;b A 10.1.0.5', crowded]
  const single = await push(bind, [...odd, WEB])
  t.same(
    single.results.filter(row => !row.endsWith('conflict')),
    ['web A add'],
  )
  t.match(single.metrics, { conflicts: 4, pending_sets: 0 })
  t.same(bind.records(ZONE), ['db.corp.example A 10.1.0.2', 'web.corp.example A 10.1.0.1'])
  await bind.start(zone.replace('grant ipam zonesub A AAAA PTR CNAME;', ''))
  const all = await push(bind, [DB])
  t.same(all.results, ['db A same', 'web A refused'])
  t.match(all.metrics, { conflicts: 0, pending_sets: 1 })
})

t.test('a record beside a new alias is named, and the address still goes', options, async t => {
  const bind = await LoopbackBind.create(t)
  await bind.start(bind.zone(ZONE))
  await push(bind, [WEB])
  bind.addForeign(ZONE, 'web.corp.example TXT "hello"')
  const { results, reasons } = await push(bind, ['web CNAME x.example'])
  t.same(results, ['web A remove', 'web CNAME conflict'])
  t.match(reasons, 'a record of type TXT')
})

t.test('an update counts once a signing server shows it', options, async t => {
  const bind = await LoopbackBind.create(t)
  await bind.start(bind.zone(ZONE, `${POLICY} dnssec-policy default; inline-signing yes;`))
  const hosts = Array.from({ length: 30 }, (_, index) => `h${index} A 10.1.0.${index + 1}`)
  t.match((await push(bind, hosts)).metrics, { pending_sets: 0, conflicts: 0, owned_sets: 30 })
  const renamed = await push(bind, ['h0 CNAME x.example'], { force: true })
  t.match(renamed.metrics, { pending_sets: 0, conflicts: 0, owned_sets: 1 })
})

t.test('after the state is lost, a metric counts what is no longer owned', options, async t => {
  const bind = await LoopbackBind.create(t)
  await bind.start(bind.zone(ZONE))
  await push(bind, [WEB, DB])
  const stateDirectory = join(bind.directory, 'new-state')
  const lost = await push(bind, [WEB, DB], { stateDirectory })
  t.match(lost.metrics, { unowned_sets: 2, owned_sets: 0, zone_info: 1 })
  const adopted = await push(bind, [WEB, DB], { stateDirectory, adopt: true })
  t.match(adopted.metrics, { unowned_sets: 0, owned_sets: 2 })
})
