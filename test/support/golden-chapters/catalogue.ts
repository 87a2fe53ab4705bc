// Golden log commands for tags, custom fields and settings (command version 4; encrypted passwords need version 5).
import type { Command } from '../../../src/ledger/index.js'
import type { GoldenScript } from '../golden-script.js'
import type { ScriptUsers } from './identities.js'

type CreateTag = Extract<Command, { type: 'tag.create' }>
type UpdateTag = Extract<Command, { type: 'tag.update' }>
type CreateField = Extract<Command, { type: 'custom-field.create' }>
type UpdateField = Extract<Command, { type: 'custom-field.update' }>
type SettingsSet = Extract<Command, { type: 'settings.update' }>['set']

/** The length of the longest allowed password (at four bytes per character) once it is encrypted ("sealed"). */
const SEALED_LENGTH_MAX = 2778

function tag(name: string, set: Partial<CreateTag> = {}): Command {
  return { type: 'tag.create', name, color: null, description: null, ...set }
}

function updateTag(id: number, set: UpdateTag['set'], ifRevision: number | null = null): Command {
  return { type: 'tag.update', id, ifRevision, set }
}

function deleteTag(id: number, ifRevision: number | null = null): Command {
  return { type: 'tag.delete', id, ifRevision }
}

function field(fieldName: string, set: Partial<CreateField> = {}): Command {
  const facts = { entityType: 'ip', fieldType: 'text', isRequired: false } as const
  return { type: 'custom-field.create', fieldName, ...facts, fieldOptions: null, ...set }
}

function updateField(
  id: number,
  set: UpdateField['set'],
  ifRevision: number | null = null,
): Command {
  return { type: 'custom-field.update', id, ifRevision, set }
}

function deleteField(id: number, ifRevision: number | null = null): Command {
  return { type: 'custom-field.delete', id, ifRevision }
}

export function settings(set: SettingsSet, ifRevision: number | null = null): Command {
  return { type: 'settings.update', ifRevision, set }
}

/**
 * Leaves mail configured and custom fields in force for later chapters, among them `asset` on addresses (select) and
 * `since` on subnets (date, required).
 */
export function catalogue(script: GoldenScript, { admin }: ScriptUsers): void {
  const asAdmin = script.signedIn(admin, 'admin')
  tags(script, asAdmin)
  customFields(script, asAdmin)
  mailSettings(script, asAdmin)
}

type Caller = ReturnType<GoldenScript['signedIn']>

function tags(script: GoldenScript, asAdmin: Caller): void {
  // `env=` is normalized to `env`, so the two names conflict.
  const env = script.runAndGetId(
    tag('env=', { color: '#FF00aa', description: 'Umgebung' }),
    asAdmin,
  )
  const prod = script.runAndGetId(tag('env=prod'), asAdmin)
  script.expectRefusal('tag-exists', tag('env'), asAdmin)
  for (const name of ['', '=prod', 'two\nlines', 't'.repeat(101)])
    script.expectRefusal('invalid', tag(name), asAdmin)
  for (const color of ['red', '#ff00a', '#gg0000'])
    script.expectRefusal('invalid', tag('rack', { color }), asAdmin)
  script.expectRefusal('invalid', tag('rack', { description: 'd'.repeat(4097) }), asAdmin)
  script.run(updateTag(prod, { name: 'env=live', color: '#00ff00' }), asAdmin)
  script.expectRefusal('tag-exists', updateTag(prod, { name: 'env=' }), asAdmin)
  script.expectRefusal('revision-mismatch', updateTag(prod, { color: null }, 1), asAdmin)
  script.expectRefusal('tag-not-found', updateTag(99, {}), asAdmin)
  script.run(updateTag(prod, { color: null, description: 'x' }), asAdmin)
  script.expectRefusal('revision-mismatch', deleteTag(env, 1), asAdmin)
  script.run(deleteTag(env), asAdmin)
  script.expectRefusal('tag-not-found', deleteTag(env), asAdmin)
}

function customFields(script: GoldenScript, asAdmin: Caller): void {
  const options = { fieldType: 'select', fieldOptions: ['lease', 'own', 'Miete'] } as const
  const asset = script.runAndGetId(field('asset', options), asAdmin)
  const serial = script.runAndGetId(field('serial', { fieldType: 'number' }), asAdmin)
  const spare = script.runAndGetId(
    field('spare', { fieldType: 'boolean', isRequired: true }),
    asAdmin,
  )
  script.runAndGetId(
    field('since', { entityType: 'subnet', fieldType: 'date', isRequired: true }),
    asAdmin,
  )
  script.runAndGetId(field('asset', { entityType: 'subnet' }), asAdmin)
  script.expectRefusal('custom-field-exists', field('asset'), asAdmin)
  script.expectRefusal('custom-field-exists', updateField(serial, { fieldName: 'asset' }), asAdmin)
  for (const wrong of [{ fieldOptions: ['a'] }, { ...options, fieldOptions: null }] as const)
    script.expectRefusal('invalid', field('wrong', wrong), asAdmin)
  for (const fieldOptions of [[], ['a', 'b', 'a'], [''], Array(101).fill('a')])
    script.expectRefusal('invalid', field('wrong', { ...options, fieldOptions }), asAdmin)
  for (const name of ['', 'a\tb', 'n'.repeat(101)])
    script.expectRefusal('invalid', field(name), asAdmin)
  script.expectRefusal('custom-field-not-found', updateField(99, {}), asAdmin)
  script.expectRefusal('revision-mismatch', updateField(serial, { isRequired: true }, 1), asAdmin)
  script.run(updateField(serial, { fieldType: 'select', fieldOptions: ['1', '2'] }), asAdmin)
  script.run(updateField(serial, { fieldType: 'number', fieldName: 'Seriennummer' }), asAdmin)
  script.run(updateField(asset, { fieldOptions: ['lease', 'own'] }), asAdmin)
  script.expectRefusal('revision-mismatch', deleteField(spare, 1), asAdmin)
  script.run(deleteField(spare), asAdmin)
  script.expectRefusal('custom-field-not-found', deleteField(spare), asAdmin)
}

function mailSettings(script: GoldenScript, asAdmin: Caller): void {
  const wrong: readonly SettingsSet[] = [
    { smtpHost: '192.0.2.300' },
    { smtpHost: 'mail_1' },
    { smtpPort: 0 },
    { smtpPort: 65_536 },
    { smtpUser: '' },
    { smtpPassword: 'p'.repeat(513) },
    { smtpPassword: 'two\nlines' },
    { smtpPassword: sealed(SEALED_LENGTH_MAX + 1) },
    { smtpFrom: 'ipam' },
    { alertEmail: '' },
    { backupRetentionDays: 3651 },
  ]
  for (const set of wrong) script.expectRefusal('invalid', settings(set), asAdmin)
  script.run(settings({ smtpPassword: 'clear', smtpUser: 'ipam', smtpPort: 25 }), asAdmin)
  script.run(settings({ smtpPassword: sealed(SEALED_LENGTH_MAX) }), asAdmin)
  script.expectRefusal('revision-mismatch', settings({ smtpPort: null }, 1), asAdmin)
  script.run(settings({ smtpPort: null, smtpPassword: null, smtpHost: '2001:db8::25' }), asAdmin)
  script.run(settings({ smtpHost: 'mail.example.net', backupRetentionDays: 7 }), asAdmin)
  const password = `sealed.1.${'n'.repeat(16)}.${'c'.repeat(40)}`
  script.run(settings({ smtpPassword: password, smtpFrom: 'ipam@example.net' }), asAdmin)
}

function sealed(length: number): string {
  return 'sealed.1.'.padEnd(length, 's')
}
