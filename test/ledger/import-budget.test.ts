// The budget of bytes for stored imports: who makes room for whom, and when an upload is refused.

import { type Command, PROMISE_VERSION } from '../../src/ledger/index.js'
import { t } from '../support/tap.js'
import { asUser, refusalOf } from './office.js'
import { worldOfUsers } from './users.js'
import { World } from './world.js'

const [ANN, BEN] = [2, 3]

function upload(uid: string, mib: number, partCount = 1): Command {
  const about = JSON.stringify({ bytes: mib * 2 ** 20, kind: 'csv' })
  const part = { rows: '', steps: '[]' }
  return { type: 'import.create', uid, name: null, about, partCount, stepCount: 0, ...part }
}

function uidsIn({ rows }: World): string[] {
  return rows.imports.imports
    .newest()
    .map(({ uid }) => uid)
    .sort()
}

function applyAs(world: World, userId: number, uid: string): void {
  asUser(world, userId, { type: 'import.apply', uid })
  world.result({ type: 'import.advance', uid, part: 0, step: 0 })
}

t.test("a user's oldest preview makes room, before an import that can be undone", async t => {
  const world = worldOfUsers()
  asUser(world, BEN, upload('ben', 300))
  asUser(world, ANN, upload('a', 200))
  applyAs(world, ANN, 'a')
  for (const uid of ['b', 'c', 'd']) asUser(world, ANN, upload(uid, 200))
  t.same(uidsIn(world), ['a', 'ben', 'c', 'd'])
  t.equal(world.rows.imports.parts.byKey('b/0000'), null)
})

t.test('the largest import fits beside small ones, and makes room in all', async t => {
  const world = worldOfUsers()
  asUser(world, ANN, upload('a', 1))
  asUser(world, ANN, upload('b', 2100))
  t.same(uidsIn(world), ['a', 'b'])
  applyAs(world, ANN, 'a')
  asUser(world, BEN, upload('c', 2100))
  t.same(uidsIn(world), ['a', 'c'])
})

t.test('an upload under way keeps its room, and one that was cut off loses it', async t => {
  const world = worldOfUsers()
  asUser(world, ANN, upload('a', 1))
  asUser(world, ANN, upload('b', 2100, 2))
  const code = 'imports-too-large'
  t.same(refusalOf(asUser(world, ANN, upload('c', 1))), { code, maxMib: 512 })
  t.same(refusalOf(asUser(world, BEN, upload('c', 2100))), { code, maxMib: 4096 })
  t.same(uidsIn(world), ['a', 'b'], 'a refusal drops nothing')
  world.timeMs += 3_600_000
  asUser(world, BEN, upload('c', 2100))
  t.same(uidsIn(world), ['c'])
})

t.test('earlier command versions have no budget', async t => {
  const world = new World(true, PROMISE_VERSION - 1)
  for (const uid of ['a', 'b', 'c']) world.result(upload(uid, 2100))
  t.same(uidsIn(world), ['a', 'b', 'c'])
})
