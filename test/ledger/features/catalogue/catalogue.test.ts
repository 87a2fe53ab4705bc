// The catalogue: tag definitions, custom field definitions and cluster settings.

import {
  type Command,
  type CustomField,
  commandVersionOf,
  defaultSettings,
  type SettingsWithoutSecrets,
  type Tag,
} from '../../../../src/ledger/index.js'
import { t } from '../../../support/tap.js'
import { allocate, network, release, START_MS, World } from '../../world.js'

/**
 * Length of the longest sealed (encrypted) password: the prefix `sealed.1.`, the nonce, a dot, and the ciphertext.
 * The ciphertext is 512 four-byte characters plus the auth tag, in base64url.
 */
const SEALED_CHARACTERS_MAX = 9 + 16 + 1 + 2752

type CommandOfType<Type extends Command['type']> = Extract<Command, { type: Type }>

const tag = (name: string, set: Partial<CommandOfType<'tag.create'>> = {}): Command => ({
  ...{ type: 'tag.create', name, color: null, description: null },
  ...set,
})
const field = (
  fieldName: string,
  set: Partial<CommandOfType<'custom-field.create'>> = {},
): Command => ({
  ...{ type: 'custom-field.create', entityType: 'ip', fieldName, fieldType: 'text' },
  ...{ isRequired: false, fieldOptions: null },
  ...set,
})
type Kind = 'tag' | 'custom-field'
const update = (kind: Kind, id: number, set: object, ifRevision: number | null = null) =>
  ({ type: `${kind}.update`, id, ifRevision, set }) as Command
const deletion = (kind: Kind, id: number, ifRevision: number | null = null) =>
  ({ type: `${kind}.delete`, id, ifRevision }) as Command
const settings = (
  set: CommandOfType<'settings.update'>['set'],
  ifRevision: number | null = null,
): Command => ({
  ...{ type: 'settings.update', ifRevision, set },
})

function runForTag(world: World, command: Command): Tag {
  const result = world.result(command)
  if (result.type !== 'tag') throw new Error(`a ${result.type} is no tag`)
  return result.tag
}

function runForField(world: World, command: Command): CustomField {
  const result = world.result(command)
  if (result.type !== 'custom-field') throw new Error(`a ${result.type} is no field`)
  return result.field
}

function runForSettings(world: World, command: Command): SettingsWithoutSecrets {
  const result = world.result(command)
  if (result.type !== 'settings') throw new Error(`a ${result.type} is no settings`)
  return result.settings
}

t.test('a tag is created, updated and deleted, each with a history record', async t => {
  const world = new World()
  const made = runForTag(world, tag('production', { color: '#FF0000', description: '生产环境' }))
  t.strictSame(made, {
    id: 1,
    name: 'production',
    color: '#ff0000',
    description: '生产环境',
    createdMs: START_MS,
    updatedMs: START_MS,
    revision: world.revision,
    details: null,
  })
  t.match(world.lastChanges(), [
    {
      action: 'tag.created',
      entity: 'tag',
      entityId: 1,
      before: null,
      after: { color: '#ff0000' },
    },
  ])
  world.timeMs += 1000
  const changed = runForTag(world, update('tag', 1, { name: 'prod', color: null }, made.revision))
  t.match(changed, { name: 'prod', color: null, description: '生产环境', createdMs: START_MS })
  t.equal(changed.updatedMs, world.timeMs)
  t.match(world.lastChanges(), [
    { action: 'tag.updated', before: { name: 'production' }, after: { name: 'prod' } },
  ])
  const catalogue = world.ledger.catalogue()
  t.equal(catalogue.tagNamed('production'), null)
  t.equal(catalogue.tagNamed('prod')?.id, 1)
  t.strictSame(world.result(deletion('tag', 1)), { type: 'none' })
  t.match(world.lastChanges(), [{ action: 'tag.deleted', before: { name: 'prod' }, after: null }])
  t.equal(runForTag(world, tag('prod')).id, 2, 'the name is free again, the id is not')
})

t.test('tag names are normalized as in tag lists, and are case-sensitive', async t => {
  const world = new World()
  t.equal(runForTag(world, tag('env=')).name, 'env')
  t.equal(runForTag(world, tag('env=prod=a')).name, 'env=prod=a')
  t.strictSame(world.refusal(tag('env')), { code: 'tag-exists', name: 'env', id: 1 })
  t.equal(runForTag(world, tag('Env')).id, 3)
  t.match(world.refusal(update('tag', 3, { name: 'env=' })), { code: 'tag-exists', id: 1 })
  t.equal(runForTag(world, update('tag', 3, { name: 'Env' })).id, 3, 'a tag may keep its own name')
  for (const name of ['', '=x', 'a\u0000', 'a\nb', '\ud800', 'x'.repeat(101)])
    t.match(
      world.refusal(tag(name)),
      { code: 'invalid', field: 'name' },
      JSON.stringify(name).slice(0, 20),
    )
  t.equal(runForTag(world, tag('😀'.repeat(100))).id, 4)
})

t.test('colours and descriptions are validated', async t => {
  const world = new World()
  for (const color of ['red', '#f00', '#ff00000', 'ff0000', '#gg0000', ''])
    t.match(world.refusal(tag('a', { color })), { code: 'invalid', field: 'color' }, color)
  t.match(world.refusal(tag('a', { description: 'x'.repeat(4097) })), { field: 'description' })
  t.equal(
    runForTag(world, tag('a', { description: 'two\nlines' })).id,
    1,
    'the refusals used up no id',
  )
})

t.test('a stale revision or an unknown id is refused', async t => {
  const world = new World()
  runForTag(world, tag('a'))
  runForField(world, field('a'))
  for (const kind of ['tag', 'custom-field'] as const) {
    t.match(world.refusal(update(kind, 1, {}, 999)), { code: 'revision-mismatch' })
    t.match(world.refusal(deletion(kind, 1, 999)), { code: 'revision-mismatch' })
    t.strictSame(world.refusal(update(kind, 9, {})), { code: `${kind}-not-found`, id: 9 })
    t.strictSame(world.refusal(deletion(kind, 9)), { code: `${kind}-not-found`, id: 9 })
  }
  t.strictSame(world.lastChanges(), [])
  t.match(world.refusal(settings({ smtpPort: 25 }, 5)), { code: 'revision-mismatch', actual: 0 })
  runForSettings(world, settings({ smtpPort: 25 }, 0))
})

t.test('deleting a tag definition leaves the tag on networks that use it', async t => {
  const world = new World()
  runForTag(world, tag('core'))
  const { id } = world.network({
    ...{ type: 'network.create', vrf: 'default', place: { cidr: '10.0.0.0/8' } },
    ...{ description: null, tags: ['core', 'undefined'], holdHours: 0 },
  })
  world.result(deletion('tag', 1))
  t.strictSame(world.ledger.network(id)?.tags, ['core', 'undefined'])
  t.equal(
    runForTag(world, tag('undefined')).id,
    2,
    'a tag that is already in use can be given a definition',
  )
})

t.test('there are 10,000 tags and 500 custom fields at most', async t => {
  const world = new World()
  for (let n = 0; n < 10_000; n++) world.result(tag(`t${n}`))
  t.strictSame(world.refusal(tag('one more')), { code: 'too-many-tags', max: 10_000 })
  for (let n = 0; n < 500; n++)
    world.result(field(`f${n}`, { entityType: n % 2 === 0 ? 'ip' : 'subnet' }))
  t.strictSame(world.refusal(field('more')), { code: 'too-many-custom-fields', max: 500 })
  world.result(deletion('tag', 7))
  world.result(deletion('custom-field', 7))
  t.equal(runForTag(world, tag('one more')).id, 10_001)
  t.equal(runForField(world, field('more')).id, 501)
})

t.test('a custom field is unique per entity type, and can be updated and deleted', async t => {
  const world = new World()
  const made = runForField(world, field('department'))
  t.match(made, { id: 1, entityType: 'ip', fieldType: 'text', isRequired: false })
  t.strictSame(world.refusal(field('department')), {
    code: 'custom-field-exists',
    entityType: 'ip',
    fieldName: 'department',
    id: 1,
  })
  t.equal(runForField(world, field('department', { entityType: 'subnet' })).id, 2)
  const changed = runForField(
    world,
    update('custom-field', 1, { fieldName: 'unit', isRequired: true }),
  )
  t.match(changed, { fieldName: 'unit', isRequired: true, entityType: 'ip' })
  t.match(world.lastChanges(), [
    {
      action: 'custom-field.updated',
      entity: 'custom-field',
      before: { field_name: 'department', is_required: false },
      after: { field_name: 'unit', is_required: true, field_options: null },
    },
  ])
  t.equal(world.ledger.catalogue().customFieldNamed('ip', 'department'), null)
  world.result(deletion('custom-field', 1))
  t.match(world.lastChanges(), [{ action: 'custom-field.deleted', after: null }])
})

t.test('only a select field has options; changing its type drops them', async t => {
  const world = new World()
  const select = { fieldType: 'select' } as const
  for (const [set, name] of [
    [{ ...select }, 'field_options'],
    [{ ...select, fieldOptions: [] }, 'field_options'],
    [{ ...select, fieldOptions: ['a', 'a'] }, 'field_options'],
    [{ ...select, fieldOptions: ['a', ''] }, 'field_options'],
    [{ ...select, fieldOptions: ['x'.repeat(101)] }, 'field_options'],
    [{ ...select, fieldOptions: Array.from({ length: 101 }, (_, n) => `${n}`) }, 'field_options'],
    [{ fieldOptions: ['a'] }, 'field_options'],
    [{ fieldType: 'json' as 'text' }, 'field_type'],
    [{ entityType: 'rack' as 'ip' }, 'entity_type'],
    [{ fieldName: '' }, 'field_name'],
    [{ fieldName: 'x'.repeat(101) }, 'field_name'],
  ] as const)
    t.match(world.refusal(field('f', set)), { code: 'invalid', field: name }, JSON.stringify(set))
  runForField(world, field('f', { ...select, fieldOptions: ['b', 'a'] }))
  const renamed = runForField(world, update('custom-field', 1, { fieldName: 'g' }))
  t.strictSame(renamed.fieldOptions, ['b', 'a'])
  t.equal(runForField(world, update('custom-field', 1, { fieldType: 'text' })).fieldOptions, null)
  t.match(world.refusal(update('custom-field', 1, select)), { field: 'field_options' })
  const again = runForField(world, update('custom-field', 1, { ...select, fieldOptions: ['c'] }))
  t.strictSame(again.fieldOptions, ['c'])
})

t.test('settings have defaults, can be partly updated, and are reset by null', async t => {
  const world = new World()
  t.strictSame(world.ledger.catalogue().settings(), defaultSettings)
  const first = runForSettings(world, settings({ smtpHost: 'smtp.example.com', smtpPort: 25 }))
  t.match(first, { smtpHost: 'smtp.example.com', smtpPort: 25, backupRetentionDays: 30 })
  t.match(world.lastChanges(), [
    { action: 'settings.updated', entity: 'settings', entityId: 1, before: null },
  ])
  const second = runForSettings(
    world,
    settings({ alertEmail: 'admin@example.com', backupRetentionDays: 7 }, first.revision),
  )
  t.match(second, { smtpHost: 'smtp.example.com', smtpPort: 25, backupRetentionDays: 7 })
  t.match(world.lastChanges(), [
    { before: { alert_email: null }, after: { alert_email: 'admin@example.com', smtp_port: 25 } },
  ])
  const reset = { smtpHost: null, smtpPort: null, alertEmail: null, backupRetentionDays: null }
  runForSettings(world, settings(reset))
  t.strictSame(world.ledger.catalogue().settings(), {
    ...defaultSettings,
    updatedMs: world.timeMs,
    revision: world.revision,
  })
})

t.test('results and history show that the password changed, never its value', async t => {
  const world = new World()
  const first = runForSettings(world, settings({ smtpPassword: 'hunter2-first' }))
  t.equal(first.smtpPasswordRevision, world.revision)
  runForSettings(world, settings({ smtpUser: 'ipam' }))
  t.equal(
    world.ledger.catalogue().settings().smtpPassword,
    'hunter2-first',
    'an update of another setting keeps it',
  )
  runForSettings(world, settings({ smtpPassword: 'hunter2-second' }))
  const [changed] = world.lastChanges()
  t.not(changed?.before?.smtp_password_revision, changed?.after?.smtp_password_revision)
  t.match(world.refusal(settings({ smtpPassword: 'hunter2\nthird' })), {
    code: 'invalid',
    field: 'smtp_password',
    value: '(secret)',
  })
  t.notMatch(
    JSON.stringify([world.rows.changes(), world.rows.image().sessions.map(s => [...s.outcomes])]),
    'hunter2',
  )
  const cleared = runForSettings(world, settings({ smtpPassword: null }))
  t.equal(cleared.smtpPasswordRevision, null)
  t.equal(world.ledger.catalogue().settings().smtpPassword, null)
})

t.test('an encrypted password may be longer than a plaintext one', async t => {
  const world = new World()
  const longest = 'sealed.1.'.padEnd(SEALED_CHARACTERS_MAX, 'x')
  for (const smtpPassword of [longest, 'p'.repeat(512)])
    t.ok(runForSettings(world, settings({ smtpPassword })).smtpPasswordRevision, smtpPassword)
  for (const smtpPassword of [`${longest}x`, 'p'.repeat(513), 'sealed.1.\n'])
    t.match(world.refusal(settings({ smtpPassword })), { field: 'smtp_password' }, smtpPassword)
})

t.test('only commands with encrypted secrets need command version 5', t => {
  const rotate = { type: 'signing-key.rotate', id: 'k', keepMs: 1, onlyFirst: true } as const
  for (const [command, version] of [
    [settings({ smtpPassword: 'sealed.1.x.y' }), 5],
    [settings({ smtpPassword: 'hunter2' }), 4],
    [settings({ smtpPassword: null }), 4],
    [settings({ smtpPort: 25 }), 4],
    [{ ...rotate, secret: 'sealed.1.x.y' }, 5],
    [{ ...rotate, secret: 'c2VjcmV0' }, 4],
  ] as const)
    t.equal(commandVersionOf(command), version, JSON.stringify(command))
  t.end()
})

t.test('invalid settings are refused with the field name', async t => {
  const world = new World()
  for (const [set, name] of [
    [{ smtpHost: '' }, 'smtp_host'],
    [{ smtpHost: 'a b' }, 'smtp_host'],
    [{ smtpHost: '-a.example.com' }, 'smtp_host'],
    [{ smtpHost: 'a..b' }, 'smtp_host'],
    [{ smtpHost: '10.0.0.256' }, 'smtp_host'],
    [{ smtpHost: `${'a'.repeat(64)}.example.com` }, 'smtp_host'],
    [{ smtpHost: 'a.'.repeat(127) }, 'smtp_host'],
    [{ smtpHost: 'http://a' }, 'smtp_host'],
    [{ smtpPort: 0 }, 'smtp_port'],
    [{ smtpPort: 65_536 }, 'smtp_port'],
    [{ smtpPort: 1.5 }, 'smtp_port'],
    [{ smtpUser: '' }, 'smtp_user'],
    [{ smtpFrom: 'nowhere' }, 'smtp_from'],
    [{ alertEmail: 'a b@c' }, 'alert_email'],
    [{ backupRetentionDays: 0 }, 'backup_retention_days'],
    [{ backupRetentionDays: 3651 }, 'backup_retention_days'],
  ] as const)
    t.match(world.refusal(settings(set)), { code: 'invalid', field: name }, JSON.stringify(set))
  t.strictSame(world.ledger.catalogue().settings(), defaultSettings)
  for (const smtpHost of ['localhost', 'mail1', 'smtp.example.com', '10.0.0.25', '2001:db8::25'])
    t.equal(runForSettings(world, settings({ smtpHost })).smtpHost, smtpHost)
})

t.test('the catalogue is the same after a restart', async t => {
  const world = new World()
  runForTag(world, tag('a'))
  runForTag(world, tag('b'))
  world.result(deletion('tag', 1))
  runForField(world, field('f'))
  runForSettings(world, settings({ smtpPassword: 'p', smtpPort: 2525 }))
  const [before, after] = [world.ledger.catalogue(), world.reopened().catalogue()]
  t.strictSame(after.tags(), before.tags())
  t.strictSame(after.customFields(), before.customFields())
  t.strictSame(after.settings(), before.settings())
  t.equal(after.tagNamed('b')?.id, 2)
})

t.test('a tag with a title cannot be deleted or renamed while it is in use', async t => {
  const world = new World()
  const acme = runForTag(world, tag('tenant=acme', { details: { title: 'Acme' } }))
  const plain = runForTag(world, tag('blue'))
  t.strictSame(acme.details, { title: 'Acme', tags: [], customFields: {} })
  t.equal(plain.details, null)
  const tags = ['tenant=acme', 'blue']
  world.network(network('10.0.0.0/24', { tags }))
  const claim = world.allocation(allocate(1, { count: 1 }, { tags }))
  const inUse = { code: 'tag-in-use', name: 'tenant=acme', id: acme.id } as const
  for (const command of [deletion('tag', 1), update('tag', 1, { name: 'tenant=other' })])
    t.strictSame(world.refusal(command), { ...inUse, uses: 2 })
  t.equal(runForTag(world, update('tag', 1, { title: 'Acme Ltd' })).details?.title, 'Acme Ltd')
  world.result(deletion('tag', plain.id))

  world.result(release(claim.id))
  world.ledger = world.reopened()
  t.strictSame(world.refusal(deletion('tag', 1)), { ...inUse, uses: 1 })
  world.result({
    type: 'network.update',
    id: 1,
    ifRevision: null,
    set: { tags: ['blue', 'tenant='] },
  })
  t.strictSame([...world.ledger.tagUses().names()], ['blue'])
  world.result(deletion('tag', 1))
})

t.test('tag details are updated field by field, and become null when empty', async t => {
  const world = new World()
  const details = { title: 'HQ', tags: ['region=eu'], customFields: { floors: 4 } }
  runForTag(world, tag('site=hq', { details }))
  const changed = runForTag(world, update('tag', 1, { customFields: { floors: null, open: true } }))
  t.strictSame(changed.details, { ...details, customFields: { open: true } })
  const clearAll = { title: null, tags: [], customFields: { open: null } }
  t.equal(runForTag(world, update('tag', 1, clearAll)).details, null)
  for (const set of [
    { title: '' },
    { title: 'a\nb' },
    { title: 'a'.repeat(101) },
    { tags: ['=a'] },
  ])
    t.equal(world.refusal(update('tag', 1, set)).code, 'invalid')
})
