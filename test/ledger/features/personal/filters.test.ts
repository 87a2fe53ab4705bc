// Search filters that users save.

import {
  type Command,
  CRITERIA_BYTES_MAX,
  SAVED_FILTERS_MAX,
} from '../../../../src/ledger/index.js'
import { t } from '../../../support/tap.js'
import { asUser } from '../../office.js'
import {
  ADMIN,
  ANNA,
  BEN,
  refusalAsUser,
  resultAsUser,
  worldOfUsers,
} from '../../user-data-commands.js'
import { START_MS, type World } from '../../world.js'

const createFilter = (set: Partial<Command<'filter.create'>> = {}): Command<'filter.create'> => ({
  ...{ type: 'filter.create', name: 'full', criteria: '{ "utilization_min": 80 }' },
  ...set,
})
const deleteFilter = (id: number): Command => ({ type: 'filter.delete', id })

function remainingIds(world: World, userId: number): number[] {
  return world.rows.personal.filters.oldest(userId, 100).map(({ id }) => id)
}

t.test('a filter is saved with its name; its criteria stay out of history', async t => {
  const world = worldOfUsers()
  const made = resultAsUser(world, ANNA, createFilter({ name: 'x'.repeat(100) }), 'filter').filter
  t.strictSame(made, {
    id: 1,
    userId: ANNA,
    name: 'x'.repeat(100),
    criteria: '{"utilization_min":80}',
    createdMs: START_MS,
  })
  t.strictSame(world.rows.personal.filters.byKey(1), made)
  t.match(world.lastChanges(), [
    { action: 'filter.created', entityId: 1, before: null, after: { criteria_bytes: 22 } },
  ])
  t.notMatch(JSON.stringify(world.rows.changes()), 'utilization_min')
})

t.test("saving beyond the limit deletes the user's oldest filter", async t => {
  const world = worldOfUsers()
  resultAsUser(world, BEN, createFilter(), 'filter')
  for (let n = 0; n < SAVED_FILTERS_MAX; n += 1) resultAsUser(world, ANNA, createFilter(), 'filter')
  t.equal(world.lastChanges().length, 1)
  resultAsUser(world, ANNA, createFilter(), 'filter')
  t.match(world.lastChanges(), [
    { action: 'filter.deleted', entityId: 2, after: null },
    { action: 'filter.created', entityId: SAVED_FILTERS_MAX + 2 },
  ])
  t.equal(remainingIds(world, ANNA).length, SAVED_FILTERS_MAX)
  t.equal(remainingIds(world, ANNA)[0], 3)
  t.strictSame(remainingIds(world, BEN), [1])
})

t.test('names and criteria out of bounds are refused', async t => {
  const world = worldOfUsers()
  const textBytesMax = CRITERIA_BYTES_MAX - JSON.stringify({ a: '' }).length
  const criteria = (text: string) => ({ criteria: JSON.stringify({ a: text }) })
  for (const [field, set] of [
    ['name', { name: '' }],
    ['name', { name: 'x'.repeat(101) }],
    ['name', { name: 'a\nb' }],
    ['criteria', { criteria: '[]' }],
    ['criteria', { criteria: '{"a":1e999}' }],
    ['criteria', criteria('x'.repeat(textBytesMax + 1))],
    ['criteria', criteria('ü'.repeat(textBytesMax / 2 + 1))],
    // A lone surrogate is short enough as input, but too long once stored as a six-byte JSON escape.
    ['criteria', { criteria: `{"a":"${'x'.repeat(textBytesMax - 3)}\ud800"}` }],
  ] as const) {
    t.match(
      refusalAsUser(world, ANNA, createFilter(set)),
      { code: 'invalid', field },
      JSON.stringify(set),
    )
  }
  t.strictSame(world.refusal(createFilter()), { code: 'not-signed-in' })
  t.strictSame(remainingIds(world, ANNA), [])
  resultAsUser(world, ANNA, createFilter(criteria('x'.repeat(textBytesMax))), 'filter')
})

t.test('only its owner or an admin can delete a filter; others get not-found', async t => {
  const world = worldOfUsers()
  for (let n = 0; n < 2; n += 1) resultAsUser(world, ANNA, createFilter(), 'filter')
  const notFound = { code: 'personal-not-found', noun: 'filter', id: 1 }
  t.strictSame(refusalAsUser(world, BEN, deleteFilter(1)), notFound)
  t.strictSame(world.refusal(deleteFilter(1)), { code: 'not-signed-in' })
  t.ok(asUser(world, ANNA, deleteFilter(1)).ok)
  t.match(world.lastChanges(), [{ action: 'filter.deleted', before: { id: 1 }, after: null }])
  t.strictSame(refusalAsUser(world, ANNA, deleteFilter(1)), notFound)
  t.ok(asUser(world, ADMIN, deleteFilter(2)).ok)
  t.strictSame(remainingIds(world, ANNA), [])
})
