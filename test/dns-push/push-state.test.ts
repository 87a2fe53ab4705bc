// Tests the journal of owned sets, its lock, and the guard against mass removal that is stored in it.
import { appendFileSync, existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { keyOf } from '../../src/dns-push/index.js'
import { Inventory } from '../../src/dns-push/inventory.js'
import { PushState } from '../../src/dns-push/push-state.js'
import { RemovalGuard, WINDOW_MS } from '../../src/dns-push/removal-guard.js'
import { t } from '../support/tap.js'
import { temporaryDirectory } from '../system/cluster-of-three.js'
import { ownedSet, snapshotOf } from './samples.js'

const WEB = ownedSet('web A 10.1.0.1')
const HOSTS = Array.from({ length: 50 }, (_, index) => ownedSet(`h${index} A 10.1.0.${index}`))

async function stateWith(directory: string, sets: readonly (typeof WEB)[]): Promise<PushState> {
  const state = await PushState.open(directory, 'dc1')
  state.requireCluster('one')
  for (const set of sets) state.put(keyOf(set), set)
  await state.flush()
  return state
}

t.test('what was flushed survives a crash in the middle of the next line', async t => {
  const directory = temporaryDirectory(t)
  await (await stateWith(directory, [WEB])).close()
  appendFileSync(join(directory, 'journal.jsonl'), '{"drop":"web.corp.exa')
  const state = await stateWith(directory, HOSTS)
  state.put(keyOf(WEB), { ...WEB, intended: ['10.1.0.2'] })
  state.put('h0.corp.example A', null)
  await state.flush()
  t.same((await PushState.copy(directory, 'dc1')).sets, state.sets)
  t.equal(state.sets.size, 50)
  await state.close()
})

t.test('a change is appended, and the journal is compacted when it has grown', async t => {
  const directory = temporaryDirectory(t)
  const lineCount = () =>
    readFileSync(join(directory, 'journal.jsonl'), 'utf8').split('\n').length - 1
  const state = await stateWith(directory, [WEB])
  state.put(keyOf(WEB), { ...WEB, ttl: 0 })
  await state.flush()
  t.equal(lineCount(), 3)
  for (let ttl = 1; ttl <= 1100; ttl++) state.put(keyOf(WEB), { ...WEB, ttl })
  await state.close()
  t.equal(lineCount(), 2)
  t.equal((await PushState.copy(directory, 'dc1')).sets.get(keyOf(WEB))?.ttl, 1100)
})

t.test('a state that is in use, damaged or meant for something else is refused', async t => {
  const directory = temporaryDirectory(t)
  const path = join(directory, 'journal.jsonl')
  const state = await stateWith(directory, [WEB])
  await t.rejects(PushState.open(directory, 'dc1'), /in use by another/)
  t.throws(() => state.requireCluster('two'), /belongs to the ipam cluster one/)
  await state.close()
  await t.rejects(PushState.open(directory, 'dc2'), /belongs to the server dc1/)
  const text = readFileSync(path, 'utf8')
  for (const damaged of [
    '',
    'null\n',
    `${text}junk\n`,
    `${text}{"set":{}}\n`,
    text.replace('"A"', '"MX"'),
  ]) {
    writeFileSync(path, damaged)
    await t.rejects(PushState.open(directory, 'dc1'), /is damaged in line \d.*--adopt/)
    t.equal(readFileSync(path, 'utf8'), damaged)
  }
})

t.test('a dry run writes nothing', async t => {
  const directory = join(temporaryDirectory(t), 'state')
  const state = await PushState.copy(directory, 'dc1')
  state.put(keyOf(WEB), WEB)
  await state.close()
  t.notOk(existsSync(directory))
})

t.test('a run leaves the sets of other zones alone', async t => {
  const state = await stateWith(temporaryDirectory(t), [{ ...WEB, zone: 'other.example' }])
  const inventory = new Inventory(state, snapshotOf([]), true)
  t.same([...inventory.names('all', 0)], [])
  t.same(inventory.factsOf(WEB.name).owned, {})
  await state.close()
})

t.test('many small removals are held, also after a restart, until they are forced', async t => {
  const directory = temporaryDirectory(t)
  const state = await stateWith(directory, HOSTS)
  const inventory = new Inventory(state, snapshotOf(HOSTS), false)
  for (const set of HOSTS.slice(0, 12)) {
    inventory.change(new Map([[keyOf(set), null]]))
    if (inventory.mayRemove(set)) state.put(keyOf(set), null)
    inventory.recountName(set.name)
  }
  t.equal(state.sets.size, 40)
  await state.close()
  const restarted = await PushState.copy(directory, 'dc1')
  const rest = snapshotOf(HOSTS.slice(12))
  t.match(new Inventory(restarted, rest, false).hold, /12 of 50/)
  const forced = new Inventory(restarted, rest, true)
  t.equal(forced.hold, null)
  forced.change(new Map(HOSTS.slice(12).map(set => [keyOf(set), null])))
  t.same(
    HOSTS.slice(10).filter(set => forced.mayRemove(set)),
    HOSTS.slice(10, 12),
    'later removals are not forced',
  )
})

t.test('sets that were added within the hour may all go, and replace older ones', async t => {
  const jobsAddedAt = (addedMs: number) =>
    HOSTS.map(set => ownedSet(`job-${set.name.split('.')[0]} A 10.1.1.1`, { addedMs }))
  const holdOf = async (jobs: readonly (typeof WEB)[], wanted: readonly (typeof WEB)[]) => {
    const state = await stateWith(temporaryDirectory(t), [...HOSTS, ...jobs])
    const { hold } = new Inventory(state, snapshotOf(wanted), false)
    await state.close()
    return hold
  }
  const jobs = jobsAddedAt(Date.now())
  t.equal(await holdOf(jobs, HOSTS), null)
  t.equal(await holdOf(jobs, jobs), null)
  t.match(await holdOf(jobs, []), /50 of 50/)
  t.match(await holdOf(jobsAddedAt(Date.now() - WINDOW_MS), HOSTS), /50 of 100/)
})

t.test('the state passes only to the cluster that the user names', async t => {
  const directory = temporaryDirectory(t)
  const state = await stateWith(directory, [WEB])
  t.throws(() => state.requireCluster('two', 'three'), /--carry-over two/)
  state.requireCluster('two', 'two')
  await state.close()
  const reopened = await PushState.copy(directory, 'dc1')
  t.doesNotThrow(() => reopened.requireCluster('two'))
  t.same([...reopened.sets.values()], [WEB])
})

t.test('the guard forgets an old peak, but a hold does not end by waiting', async t => {
  const guard = new RemovalGuard(null)
  const isHeld = (owned: number, unwanted: number, nowMs: number): boolean => {
    guard.judge({ owned, unwanted }, { owned: 0, unwanted: 0 }, nowMs)
    return guard.heldPeak !== null
  }
  t.notOk(isHeld(5, 5, 0), 'five may always go')
  t.notOk(isHeld(100, 20, 0))
  t.notOk(isHeld(80, 0, 1))
  t.notOk(isHeld(80, 16, WINDOW_MS + 2))
  t.ok(isHeld(64, 1, WINDOW_MS + 3))
  t.ok(isHeld(64, 1, 9 * WINDOW_MS))
  t.notOk(isHeld(64, 0, 9 * WINDOW_MS), 'the name is published again')
})
