// Pools and the route distinguishers and targets that VRFs use.
import type { Command, Outcome } from '../../../../src/ledger/index.js'
import { canonicalRouteValue } from '../../../../src/lib/index.js'
import { t } from '../../../support/tap.js'
import { Caller, grant, MIA, worldOfMembers } from '../../granted.js'
import { GENESIS, number, numberPool, releaseNumber, World } from '../../world.js'

const TARGETS = numberPool('targets', { rangeStart: 1, rangeEnd: 4 })

function vrf(name: string, customFields: { [field: string]: string }): Command {
  return { type: 'vrf.create', name, description: null, details: { customFields } }
}

function warningsOf(outcome: Outcome): unknown {
  return outcome.ok ? (outcome.warnings ?? []) : outcome.refusal
}

t.test('spellings of one value are equal', async t => {
  for (const [text, canonical] of [
    ['065000:007', '65000:7'],
    ['1.10:5', '65546:5'],
    ['0.100:5', '100:5'],
    ['192.000.002.001:09', '192.0.2.1:9'],
    [' target:4200000000L:7 ', '4200000000:7'],
    ['65000:4294967295', '65000:4294967295'],
  ] as const)
    t.equal(canonicalRouteValue(text), canonical)
  for (const other of ['auto', '070000:70000', '01.2.3:4', '0256.0.0.1:1', '065000:', '1e3:1'])
    t.equal(canonicalRouteValue(other), other)
})

t.test('a pool skips the values of VRFs, also when it is created again', async t => {
  const world = new World()
  world.result(
    vrf('bank', { rd: '65000:3', import_targets: '065000:1', export_targets: '65000:02' }),
  )
  for (const command of [
    TARGETS,
    { type: 'number-pool.delete', name: 'targets', ifRevision: null } as const,
  ])
    world.result(command)
  t.match(world.result(TARGETS), { figures: { total: 4, allocated: 0, available: 2 } })
  t.match(world.result(number('targets')), { number: { value: 3 } }, 'an RD is no route target')
  world.result(number('targets'))
  t.match(world.refusal(number('targets')), { code: 'pool-exhausted' })
  world.result({ type: 'vrf.delete', id: 2, ifRevision: null })
  t.match(world.result(number('targets')), { number: { value: 1 } })
})

t.test('`unlessUsed` refuses a value that a VRF uses', async t => {
  const world = new World()
  world.result(TARGETS)
  world.result(vrf('bank', { export_targets: '065000:1' }))
  const unused = (value: string) => ({ ...number('targets', value), unlessUsed: true })
  t.match(world.refusal(unused('65000:1')), { code: 'invalid', field: 'value' })
  t.match(world.result(unused('65000:2')), { number: { value: 2 } })
})

t.test('VRFs from before the upgrade count once it is final', async t => {
  const world = new World(true, 19)
  world.result(numberPool('rds', { kind: 'rd', rangeStart: 1 }))
  for (const [name, rd] of Object.entries({ a: '65000:1', b: '65000:2', c: '065000:2' }))
    world.result(vrf(name, { rd }))
  t.match(world.result(number('rds')), { number: { value: 1 } })
  world.apply(world.request(GENESIS, { version: 20 }))
  t.match(world.result(number('rds')), { number: { value: 3 } })
  t.match(world.refusal(vrf('d', { rd: '65000:01' })), { code: 'rd-exists', id: 2 })
  const set = { customFields: { rd: '65000:2' } }
  t.same(warningsOf(world.run({ type: 'vrf.update', id: 4, ifRevision: null, set })), [
    { code: 'rd-shared', value: '65000:2', vrf: 'b' },
  ])
})

t.test('requesting or releasing a value names the VRF, if the caller may see it', async t => {
  const world = worldOfMembers()
  world.result(TARGETS)
  for (const name of ['bank', 'shop']) world.result(vrf(name, { import_targets: '65000:1' }))
  const use = { value: '65000:1', vrf: 'bank', count: 2 }
  t.same(warningsOf(world.run(number('targets', '65000:1'))), [
    { code: 'number-used-by-vrf', ...use },
  ])
  t.same(warningsOf(world.run(releaseNumber('targets', '65000:1'))), [
    { code: 'vrf-keeps-number', ...use },
  ])
  world.result(grant(MIA, 'allocate', { kind: 'number-pool', id: 1, cidr: null }))
  const mia = new Caller(world, MIA)
  const hidden = [{ code: 'number-used-by-hidden-vrf', value: '65000:1' }]
  t.same(warningsOf(mia.run(number('targets', '65000:1'))), hidden)
  t.same(warningsOf(mia.run({ ...releaseNumber('targets', '65000:1'), fromVrfs: true })), hidden)
  t.equal(world.ledger.plan.vrfsUsing('rt', '65000:1').length, 2, 'she may not edit VRFs')
})

t.test('a release can remove a route target from its VRFs', async t => {
  const world = new World()
  world.result(TARGETS)
  world.result(number('targets'))
  world.result(vrf('bank', { import_targets: '065000:1 65000:2', export_targets: '65000:1' }))
  t.same(warningsOf(world.run({ ...releaseNumber('targets', '65000:1'), fromVrfs: true })), [])
  t.same(world.ledger.vrf(2)?.details?.customFields, { import_targets: '65000:2' })
})
