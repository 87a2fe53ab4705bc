// The short forms of an import's steps and undo records give what the long ones give, and wait for their version.

import { parseSteps, parseUndoRecords } from '../../../../src/ledger/features/imports/part-text.js'
import {
  type Import,
  type ImportPart,
  type ImportStep,
  PART_STEPS_MAX,
  partId,
  SHORT_IMPORT_VERSION,
  stepText,
} from '../../../../src/ledger/index.js'
import { t } from '../../../support/tap.js'
import { hostsIn, variedSteps } from '../../import-samples.js'
import { subnet } from '../../office.js'
import { GENESIS, World } from '../../world.js'

const uid = 'import'
const [OLD, NEW] = [SHORT_IMPORT_VERSION - 1, SHORT_IMPORT_VERSION]
const manySteps = [subnet('10.80.0.0/22'), ...hostsIn('10.80', PART_STEPS_MAX + 9)].map(
  (command, row) => ({ row, command }),
)

const textOf = (steps: readonly ImportStep[], version: number) =>
  `[${steps.map(step => stepText(step, version)).join(',')}]`
const importOf = (world: World) => world.rows.imports.imports.byKey(uid) as Import
const partOf = (world: World) => world.rows.imports.parts.byKey(partId(uid, 0)) as ImportPart

function previewed(steps: readonly ImportStep[], version: number): World {
  const world = new World(true, version)
  const header = { uid, name: null, about: '{}', partCount: 1, stepCount: steps.length }
  world.result({ type: 'import.create', ...header, rows: '', steps: textOf(steps, version) })
  return world
}

function advance(world: World): void {
  const { part, step } = importOf(world)
  world.result({ type: 'import.advance', uid, part, step })
}

t.test('a step is read as it was written', async t => {
  for (const version of [OLD, NEW])
    t.strictSame(parseSteps(textOf(variedSteps, version), version), variedSteps)
  t.equal(textOf(manySteps.slice(1, 2), NEW), '[[1,"default","10.80.0.1","host-0",null]]')
})

t.test('both forms make and undo the same, with the same history', async t => {
  const [long, short] = [OLD, NEW].map(version => {
    const world = previewed(variedSteps, version)
    world.result({ type: 'import.apply', uid })
    advance(world)
    const { done } = partOf(world)
    // A row from the middle of a run is changed, and must be the one that is kept.
    world.result({ type: 'allocation.update', id: 7, ifRevision: null, set: { hostname: 'x' } })
    world.result({ type: 'import.undo', uid })
    advance(world)
    const { news } = partOf(world)
    const end = { import: importOf(world), news: JSON.parse(news), changes: world.rows.changes() }
    return { done, end }
  })
  t.strictSame(parseUndoRecords(short?.done ?? ''), JSON.parse(long?.done ?? ''))
  t.strictSame(short?.end, long?.end)
  t.match(short?.end, { import: { state: 'undone', refused: 3 }, news: { kept: [[11]] } })
})

t.test('a cluster with an older member writes only the long forms', async t => {
  const world = previewed(manySteps, OLD)
  t.equal(partOf(world).steps, JSON.stringify(manySteps))
  world.result({ type: 'import.apply', uid })
  advance(world)
  const records: object[] = JSON.parse(partOf(world).done)
  t.equal(records.filter(record => 'made' in record).length, PART_STEPS_MAX)
})

t.test('an import is finished and undone wherever the upgrade meets it', async t => {
  const actions: readonly ((world: World) => unknown)[] = [
    world => world.result({ type: 'import.apply', uid }),
    advance,
    advance,
    world => t.match(importOf(world), { state: 'applied', made: manySteps.length }),
    world => world.result({ type: 'import.undo', uid }),
    advance,
  ]
  for (const upgradeAt of actions.keys()) {
    const world = previewed(manySteps, OLD)
    for (const [at, action] of actions.entries()) {
      if (at === upgradeAt) world.apply(world.request(GENESIS, { version: NEW }))
      action(world)
    }
    t.equal(world.ledger.version(), NEW)
    t.match(importOf(world), { state: 'undone', made: 0, kept: 0 }, `before action ${upgradeAt}`)
    const released = world.rows.changes().filter(({ action }) => action === 'allocation.released')
    t.equal(released.length, manySteps.length - 1)
  }
})

t.test('the addresses of one command are one run', async t => {
  const world = previewed(manySteps, NEW)
  world.result({ type: 'import.apply', uid })
  advance(world)
  advance(world)
  const { revision } = world
  t.strictSame(JSON.parse(partOf(world).done).slice(1), [
    [1, revision - 1, 1, PART_STEPS_MAX - 1],
    [PART_STEPS_MAX, revision, PART_STEPS_MAX, 10],
  ])
})
