// The life of an import source: who may run it, which previews may be applied, and how many imports it keeps.
import { SOURCE_IMPORTS_MAX } from '../../../../src/ledger/index.js'
import { t } from '../../../support/tap.js'
import { Caller, grant, MAX, MIA, ROOT, worldOfMembers } from '../../granted.js'
import { importOf, removal } from '../../source-commands.js'
import { hostStep, networkStep, SourceWorld } from './source-world.js'

t.test(
  'a source is created by its first applied run, and a run without changes is not audited',
  t => {
    const world = new SourceWorld()
    const uid = world.preview([networkStep('10.0.0.0/24'), hostStep('192.0.2.1')])
    t.equal(world.rows.sources.count(), 0)
    world.result({ type: 'import.apply', uid })
    t.match(world.lastChanges(), [{ action: 'source.created' }])
    world.finish(uid)
    t.match(world.rows.sources.byName('aws'), { id: 1, lastImportUid: uid, refusedCount: 1 })
    world.timeMs += 1000
    world.result({ type: 'source.record-run', run: world.runOf('aws') })
    t.same(world.lastChanges(), [])
    t.has(world.rows.sources.byName('aws'), {
      lastRunMs: world.timeMs,
      lastImportUid: null,
      refusedCount: 0,
    })
    world.result({
      type: 'source.record-run',
      run: { ...world.runOf('aws'), expectedIntervalMs: 60_000 },
    })
    t.match(world.lastChanges(), [{ action: 'source.updated' }])
    t.match(world.refusal({ type: 'source.record-run', run: world.runOf('No Name') }), {
      code: 'invalid',
    })
    t.end()
  },
)

t.test(
  'a preview cannot be applied after another run, during one, or after the source was forgotten',
  t => {
    const world = new SourceWorld()
    const refusalOf = (uid: string): string => world.refusal({ type: 'import.apply', uid }).code
    const first = world.preview([])
    world.sync([networkStep('10.0.0.0/24')])
    t.equal(refusalOf(first), 'source-changed')
    const old = world.preview([removal('network', world.networkRow(1))])
    world.result({ type: 'source.record-run', run: world.runOf('aws') })
    t.equal(refusalOf(old), 'source-changed')
    const running = world.preview([hostStep('10.0.0.5')])
    world.result({ type: 'import.apply', uid: running })
    const next = world.preview([])
    t.equal(refusalOf(next), 'source-running')
    t.equal(world.refusal({ type: 'source.forget', name: 'aws' }).code, 'source-running')
    world.result({ type: 'import.stop', uid: running })
    world.result({ type: 'source.forget', name: 'aws' })
    t.same([refusalOf(next), refusalOf(running)], ['source-changed', 'source-changed'])
    const refused = world.sync([removal('network', world.networkRow(1))])
    t.match(refused, [{ code: 'not-owned-by-source' }], 'a new source with that name owns nothing')
    t.end()
  },
)

t.test('the runs of a source push out only its own imports', t => {
  const world = new SourceWorld()
  world.sync([networkStep('10.0.0.0/24')], null)
  const manual = world.lastUid
  for (let run = 0; run < 60; run++) {
    world.timeMs += 1000
    world.sync([])
    world.preview([])
  }
  t.equal(
    world.rows.imports.imports.ofSource('aws').filter(({ state }) => state === 'applied').length,
    SOURCE_IMPORTS_MAX,
  )
  t.equal(world.rows.imports.imports.newest().length, 2 * SOURCE_IMPORTS_MAX + 1)
  t.same(world.undo(manual), [])
  t.equal(world.networkRow(1), null)
  t.end()
})

t.test('only the owner or an admin uses a source, and each step needs a grant', t => {
  const world = new SourceWorld()
  worldOfMembers(world)
  world.network('10.0.0.0/16')
  for (const userId of [MIA, MAX]) world.result(grant(userId, 'manage', '10.0.0.0/17'))
  const [mia, max, root] = [MIA, MAX, ROOT].map(id => new Caller(world, id)) as [
    Caller,
    Caller,
    Caller,
  ]
  t.same(
    world.sync([networkStep('10.0.1.0/24')], 'aws', one => mia.run(one)),
    [],
  )
  t.same(
    world.sync([networkStep('10.0.200.0/24')], 'aws', one => root.run(one)),
    [],
  )
  t.equal(max.tries(importOf('other', [], world.runOf('aws'))), 'source-not-yours aws')
  t.equal(max.tries({ type: 'source.record-run', run: world.runOf('aws') }), 'source-not-yours aws')
  t.equal(max.tries({ type: 'source.forget', name: 'aws' }), 'source-not-yours aws')
  const removals = [2, 3].map(id => removal('network', world.networkRow(id)))
  t.equal(world.sync(removals, 'aws', one => mia.run(one)).length, 1)
  t.same([world.networkRow(2), world.networkRow(3).sourceId], [null, 1])
  // The removal ended the grant of max together with its only network.
  world.result(grant(MAX, 'manage', '10.0.0.0/17'))
  t.equal(root.tries({ type: 'user.delete', id: MIA, ifRevision: null }), 'ok')
  t.equal(
    max.tries({ type: 'source.forget', name: 'aws' }),
    'source-not-yours aws',
    'after the owner was deleted',
  )
  t.equal(root.tries({ type: 'source.forget', name: 'aws' }), 'ok')
  t.end()
})
