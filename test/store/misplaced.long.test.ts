// Allocations that command version 8 left outside their network's VRF: `ipam check` names them, a scan finds them, and
// `allocations.repair` moves them.
import type { Test } from 'tap'
import type { Command } from '../../src/ledger/index.js'
import { checkState, type Store } from '../../src/store/index.js'
import { allocate, deleteNetwork, network, release, World } from '../ledger/world.js'
import { misplaceAllocations, repairAllocations } from '../support/golden-chapters/repair.js'
import { GoldenScript } from '../support/golden-script.js'
import { createVrf, misplacing, move, repair } from '../support/misplaced.js'
import { t } from '../support/tap.js'
import { assertDamageFound, dataDirectoryAfter } from './check/damaged-state.js'
import { EntryMaker, genesis, neverAborted, openStore } from './support.js'

const anyRevision = { ifRevision: null }
const hold: Command = { type: 'network.update', id: 1, ...anyRevision, set: { holdHours: 1 } }

/** What happened after allocation 1 was misplaced, and whether it still is. */
const sequels: readonly [name: string, commands: readonly Command[], isMisplaced: boolean][] = [
  ['nothing', [], true],
  ['an edit', [{ type: 'allocation.update', id: 1, ...anyRevision, set: { hostname: 'b' } }], true],
  ['a hold', [hold, release(1)], true],
  ['a release', [release(1)], false],
  ['a hold in a deleted network', [hold, release(1), deleteNetwork(1)], false],
  ['a move back', [move(1, 'default')], false],
  ['a move onwards', [createVrf('blue'), move(1, 'blue')], false],
  ['a new inner network', [network('10.0.0.0/28', { vrf: 'red' })], true],
  ['the same address in the old VRF', [network('10.0.0.0/24'), allocate(2, { count: 1 })], true],
  ['a neighbour in the right VRF', [allocate(1, { prefixLength: 28 })], true],
]

async function misplacedIds(store: Store): Promise<number[]> {
  const ids: number[] = []
  for await (const claims of store.scans.misplacedClaims(neverAborted))
    ids.push(...claims.map(({ id }) => id))
  return ids
}

async function reportAfter(t: Test, commands: readonly Command[]) {
  return checkState(await dataDirectoryAfter(t, [genesis, ...commands]))
}

for (const [name, sequel, isMisplaced] of sequels) {
  t.test(`a misplaced allocation, then ${name}`, async t => {
    const commands = [...misplacing(1), ...sequel]
    const before = await reportAfter(t, commands)
    t.same([before.ok, before.findings, before.notes.length], [true, [], Number(isMisplaced)])
    const after = await reportAfter(t, [...commands, repair(1, 1, 2, 99)])
    t.same([after.ok, after.notes], [true, []])
    const changes = before.verified.changes + Number(isMisplaced)
    t.same(after.verified, { ...before.verified, changes }, 'one change, and nothing is dropped')

    const store = await openStore(t, ':memory:')
    const entries = new EntryMaker()
    store.apply([genesis, ...commands].map(command => entries.command(command)))
    t.equal(store.reads.cluster()?.commandVersion, 8)
    t.same(await misplacedIds(store), isMisplaced ? [1] : [])
  })
}

t.test('the notes name a hundred allocations, and say that there are more', async t => {
  const { notes } = await reportAfter(t, misplacing(102))
  t.match(notes[0], 'Allocation 1 (10.0.0.1) is recorded in VRF 1, but its network 1 is in VRF 2.')
  t.same(notes.slice(100), ['The same is true of more allocations than these 100.'])
})

t.test('real damage to a misplaced allocation is still found', async t => {
  const inner = network('10.0.0.128/25', { vrf: 'red' })
  const commands = [genesis, ...misplacing(1), allocate(1, { count: 1 }), inner]
  const directory = await dataDirectoryAfter(t, commands)
  const placeAt = (hex: string) =>
    `UPDATE claims SET first = x'${hex.padStart(32, '0')}', last = x'${hex.padStart(32, '0')}' WHERE id = 1`
  for (const damage of [
    { sql: placeAt('0a000002'), area: 'overlap', message: /in VRF 2\) overlaps Allocation 1/ },
    { sql: placeAt('0a000101'), area: 'placement', message: /lies outside its network/ },
    { sql: placeAt('0a000081'), area: 'placement', message: /more specific network/ },
    { sql: 'UPDATE claims SET vrf_id = 1 WHERE id = 2', area: 'history', message: /has vrf_id 1/ },
  ])
    assertDamageFound(t, directory, damage)
})

t.test('the repair changes only the VRF, even if the old one was deleted', async t => {
  const world = new World(true, 8)
  for (const command of [createVrf('gone'), network('10.0.0.0/24', { vrf: 'gone' })])
    world.result(command)
  for (const command of [allocate(1, { count: 1 }), release(1), move(1, 'default')])
    world.result(command)
  const before = world.allocation({ type: 'allocation.restore', id: 1, ...anyRevision })
  world.result({ type: 'vrf.delete', id: 2, ...anyRevision })
  t.same(world.result(repair(1)), { type: 'slice', rows: 1, more: false })
  t.strictSame(world.rows.allocation(1), { ...before, vrfId: 1, revision: world.revision })
  t.match(world.rows.changesOf(world.revision), [
    { action: 'allocation.moved', before: { vrf_id: 2 }, after: { vrf_id: 1 } },
  ])
})

t.test('the chapter of the golden log repairs a live and a held allocation', async t => {
  const script = new GoldenScript()
  script.begin()
  misplaceAllocations(script)
  const store = await openStore(t, ':memory:')
  store.apply(script.entries)
  t.same(await misplacedIds(store), [1, 2])
  repairAllocations(script)
  store.apply(script.entries.slice(store.appliedIndex()))
  t.same(await misplacedIds(store), [])
})
