// Validation of custom field values against their definitions. Fields without a definition are allowed.

import {
  type Command,
  type CustomField,
  type CustomFieldChanges,
  type CustomFields,
  commandVersionOf,
} from '../../../src/ledger/index.js'
import { t } from '../../support/tap.js'
import { allocate, World } from '../world.js'

const define = (fieldName: string, set: Partial<Omit<CustomField, 'details'>> = {}): Command => ({
  ...{ type: 'custom-field.create', entityType: 'ip', fieldName, fieldType: 'text' },
  ...{ isRequired: false, fieldOptions: null },
  ...set,
})
const allocateWith = (customFields: CustomFields): Command => ({
  ...allocate(1),
  facts: { customFields },
})

function worldWith(...definitions: readonly Command[]): World {
  const world = new World()
  world.network('10.0.0.0/16')
  for (const definition of definitions) world.result(definition)
  return world
}

t.test('a value must have the type defined for its field', async t => {
  const world = worldWith(
    define('text'),
    define('number', { fieldType: 'number' }),
    define('date', { fieldType: 'date' }),
    define('boolean', { fieldType: 'boolean' }),
    define('select', { fieldType: 'select', fieldOptions: ['a', '1'] }),
  )
  // Each field is named after its type. The fields 'undefined' and 'constructor' have no definition.
  const good: readonly (readonly [string, CustomFields[string]])[] = [
    ['text', ''],
    ['text', '多行\n文本'],
    ['text', 'x'.repeat(1000)],
    ['number', 0],
    ['number', -1.5],
    ['number', 1e308],
    ['boolean', false],
    ['boolean', true],
    ['select', 'a'],
    ['select', '1'],
    ['date', '2024-02-29'],
    ['date', '2000-02-29'],
    ['date', '1999-12-31'],
    ['date', '2023-04-30'],
    ['undefined', 'x'],
    ['undefined', 7],
    ['undefined', true],
    ['constructor', 'x'],
  ]
  for (const [name, value] of good) {
    const { details } = world.allocation(allocateWith({ [name]: value }))
    t.strictSame(details?.customFields, { [name]: value }, `${name} ${value}`.slice(0, 30))
  }
  const bad: readonly (readonly [string, unknown])[] = [
    ['text', 1],
    ['text', true],
    ['text', 'x'.repeat(1001)],
    ['text', '\ud800'],
    ['number', '1'],
    ['number', Number.NaN],
    ['number', Number.POSITIVE_INFINITY],
    ['boolean', 'true'],
    ['boolean', 0],
    ['select', 'b'],
    ['select', 1],
    ['select', ''],
    ['date', 20240229],
    ['date', '2023-02-29'],
    ['date', '1900-02-29'],
    ['date', '2024-04-31'],
    ['date', '2024-13-01'],
    ['date', '2024-00-10'],
    ['date', '2024-01-00'],
    ['date', '2024-1-1'],
    ['date', '2024-01-01T00:00:00Z'],
    ['date', '2024-01-01\n'],
    ['undefined', ['x']],
    ['undefined', 'x'.repeat(1001)],
  ]
  for (const [name, value] of bad) {
    const refusal = world.refusal(allocateWith({ [name]: value } as CustomFields))
    const wanted = { code: 'invalid', field: `custom_fields.${name}` }
    t.match(refusal, wanted, `${name} ${JSON.stringify(value)}`.slice(0, 30))
  }
})

t.test('at most 50 fields, with single-line names of 1 to 100 characters', async t => {
  const world = worldWith()
  for (const name of ['', 'a\nb', 'x'.repeat(101), '\ud800', '__proto__'])
    t.match(
      world.refusal(allocateWith(Object.fromEntries([[name, 1]]))),
      { code: 'invalid', field: 'custom_fields' },
      JSON.stringify(name).slice(0, 20),
    )
  const fields = (count: number) =>
    Object.fromEntries(Array.from({ length: count }, (_, n) => [`字段 ${n}`, n]))
  t.match(world.refusal(allocateWith(fields(51))), { field: 'custom_fields', value: '51' })
  world.allocation(allocateWith(fields(50)))
  world.allocation(allocateWith({ ['x'.repeat(100)]: 1 }))
})

t.test('required fields are enforced only when custom fields are given', async t => {
  // 'late' sorts after 'early' but is defined first, so it is the first to be reported as missing.
  const world = worldWith(
    define('late', { isRequired: true }),
    define('early', { isRequired: true, fieldType: 'number' }),
    define('of subnets', { isRequired: true, entityType: 'subnet' }),
  )
  world.allocation(allocate(1))
  world.allocation({ ...allocate(1), facts: { location: 'x' } })
  world.allocation(allocateWith({}))
  world.allocation(allocateWith({ mask_length: 32 }))
  t.strictSame(world.refusal(allocateWith({ other: 1 })), {
    ...{ code: 'invalid', field: 'custom_fields.late', value: '', reason: 'is required' },
  })
  t.match(world.refusal(allocateWith({ late: 'x' })), { field: 'custom_fields.early' })
  world.allocation(allocateWith({ late: 'x', early: 0 }))
})

t.test('a definition applies only to later writes, and only to its entity type', async t => {
  const world = worldWith()
  world.allocation(allocateWith({ cost: 'much' }))
  world.result(define('cost', { fieldType: 'number' }))
  world.result(define('cost', { fieldType: 'date', entityType: 'subnet' }))
  t.match(world.refusal(allocateWith({ cost: 'much' })), { field: 'custom_fields.cost' })
  const update = (set: object): Command => ({
    ...{ type: 'allocation.update', id: 1, ifRevision: null, set },
  })
  t.match(world.allocation(update({ location: 'x' })).details?.customFields, { cost: 'much' })
  t.match(world.refusal(update({ customFields: { cost: 'more' } })), { code: 'invalid' })
  const other = world.allocation(update({ customFields: { cost: 'much', rack: 'R2' } }))
  t.match(
    other.details?.customFields,
    { cost: 'much', rack: 'R2' },
    'an unchanged value is accepted',
  )
  t.match(world.allocation(update({ customFields: { cost: 5 } })).details?.customFields, {
    cost: 5,
  })
  world.result({ type: 'custom-field.delete', id: 1, ifRevision: null })
  world.allocation(allocateWith({ cost: 'much' }))
})

t.test('one field can be changed or removed without affecting the others', async t => {
  const world = worldWith(
    define('size', { fieldType: 'select', fieldOptions: ['S', 'M'] }),
    define('owner', { isRequired: true }),
  )
  world.allocation(allocateWith({ size: 'S', owner: 'anna' }))
  world.result({
    ...{ type: 'custom-field.update', id: 1, ifRevision: null, set: { fieldOptions: ['M'] } },
  })
  const update = (customFields: CustomFieldChanges): Command => ({
    ...{ type: 'allocation.update', id: 1, ifRevision: null, set: { customFields } },
  })
  const fieldsAfter = (set: CustomFieldChanges) =>
    world.allocation(update(set)).details?.customFields
  t.strictSame(fieldsAfter({ owner: 'bert' }), { size: 'S', owner: 'bert' })
  t.strictSame(fieldsAfter({ size: 'S', rack: 'R1' }), { size: 'S', owner: 'bert', rack: 'R1' })
  t.strictSame(fieldsAfter({ rack: null, none: null }), { size: 'S', owner: 'bert' })
  t.match(world.refusal(update({ owner: null })), { field: 'custom_fields.owner' })
  t.strictSame(fieldsAfter({ size: null }), { owner: 'bert' })
  t.match(world.refusal(update({ size: 'S' })), { field: 'custom_fields.size' })
  t.equal(commandVersionOf(update({ size: null })), 7, 'older releases cannot read it')
  t.equal(commandVersionOf(update({ size: 'M' })), 5)
})

t.test('unchanged fields are accepted even if a newly required one is missing', async t => {
  const world = worldWith()
  world.allocation(allocateWith({ rack: 'R1' }))
  world.result(define('owner', { isRequired: true }))
  const update = (customFields: CustomFields): Command => ({
    ...{ type: 'allocation.update', id: 1, ifRevision: null, set: { customFields } },
  })
  t.ok(world.allocation(update({ rack: 'R1' })))
  t.match(world.refusal(update({ rack: 'R2' })), { field: 'custom_fields.owner' })
})

t.test('before command version 7 an update replaced all custom fields', async t => {
  // A new cluster at command version 6.
  const world = new World(true, 6)
  world.network('10.0.0.0/24')
  world.allocation(allocateWith({ a: 1, b: 2 }))
  const set = { customFields: { b: 3 } }
  const changed = world.allocation({ type: 'allocation.update', id: 1, ifRevision: null, set })
  t.strictSame(changed.details?.customFields, { b: 3 })
})
