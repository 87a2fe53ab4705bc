// Golden log commands for tags, custom fields and settings (command version 4; encrypted passwords need version 5).
import type { Command } from '../../../src/ledger/index.js'
import type { GoldenScript } from '../golden-script.js'
import type { Cast } from './identities.js'

type CreateTag = Extract<Command, { type: 'tag.create' }>
type UpdateTag = Extract<Command, { type: 'tag.update' }>
type CreateField = Extract<Command, { type: 'custom-field.create' }>
type UpdateField = Extract<Command, { type: 'custom-field.update' }>
type SettingsSet = Extract<Command, { type: 'settings.update' }>['set']

/** The encrypted ("sealed") length of the longest password, at four bytes per character. */
const SEALED_LENGTH = 2778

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
export function catalogue(script: GoldenScript, { admin }: Cast): void {
  const asAdmin = script.signedIn(admin, 'admin')
  tags(script, asAdmin)
  definitions(script, asAdmin)
  mailSettings(script, asAdmin)
}

type Caller = ReturnType<GoldenScript['signedIn']>

function tags(script: GoldenScript, asAdmin: Caller): void {
  const env = script.made(tag('env=', { color: '#FF00aa', description: 'Umgebung' }), asAdmin)
  const prod = script.made(tag('env=prod'), asAdmin)
  script.refused('tag-exists', tag('env'), asAdmin)
  for (const name of ['', '=prod', 'two\nlines', 't'.repeat(101)])
    script.refused('invalid', tag(name), asAdmin)
  for (const color of ['red', '#ff00a', '#gg0000'])
    script.refused('invalid', tag('rack', { color }), asAdmin)
  script.refused('invalid', tag('rack', { description: 'd'.repeat(4097) }), asAdmin)
  script.does(updateTag(prod, { name: 'env=live', color: '#00ff00' }), asAdmin)
  script.refused('tag-exists', updateTag(prod, { name: 'env=' }), asAdmin)
  script.refused('revision-mismatch', updateTag(prod, { color: null }, 1), asAdmin)
  script.refused('tag-not-found', updateTag(99, {}), asAdmin)
  script.does(updateTag(prod, { color: null, description: 'x' }), asAdmin)
  script.refused('revision-mismatch', deleteTag(env, 1), asAdmin)
  script.does(deleteTag(env), asAdmin)
  script.refused('tag-not-found', deleteTag(env), asAdmin)
}

function definitions(script: GoldenScript, asAdmin: Caller): void {
  const options = { fieldType: 'select', fieldOptions: ['lease', 'own', 'Miete'] } as const
  const asset = script.made(field('asset', options), asAdmin)
  const serial = script.made(field('serial', { fieldType: 'number' }), asAdmin)
  const spare = script.made(field('spare', { fieldType: 'boolean', isRequired: true }), asAdmin)
  script.made(
    field('since', { entityType: 'subnet', fieldType: 'date', isRequired: true }),
    asAdmin,
  )
  script.made(field('asset', { entityType: 'subnet' }), asAdmin)
  script.refused('custom-field-exists', field('asset'), asAdmin)
  script.refused('custom-field-exists', updateField(serial, { fieldName: 'asset' }), asAdmin)
  for (const wrong of [{ fieldOptions: ['a'] }, { ...options, fieldOptions: null }] as const)
    script.refused('invalid', field('wrong', wrong), asAdmin)
  for (const fieldOptions of [[], ['a', 'b', 'a'], [''], Array(101).fill('a')])
    script.refused('invalid', field('wrong', { ...options, fieldOptions }), asAdmin)
  for (const name of ['', 'a\tb', 'n'.repeat(101)]) script.refused('invalid', field(name), asAdmin)
  script.refused('custom-field-not-found', updateField(99, {}), asAdmin)
  script.refused('revision-mismatch', updateField(serial, { isRequired: true }, 1), asAdmin)
  script.does(updateField(serial, { fieldType: 'select', fieldOptions: ['1', '2'] }), asAdmin)
  script.does(updateField(serial, { fieldType: 'number', fieldName: 'Seriennummer' }), asAdmin)
  script.does(updateField(asset, { fieldOptions: ['lease', 'own'] }), asAdmin)
  script.refused('revision-mismatch', deleteField(spare, 1), asAdmin)
  script.does(deleteField(spare), asAdmin)
  script.refused('custom-field-not-found', deleteField(spare), asAdmin)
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
    { smtpPassword: sealed(SEALED_LENGTH + 1) },
    { smtpFrom: 'ipam' },
    { alertEmail: '' },
    { backupRetentionDays: 3651 },
  ]
  for (const set of wrong) script.refused('invalid', settings(set), asAdmin)
  script.does(settings({ smtpPassword: 'clear', smtpUser: 'ipam', smtpPort: 25 }), asAdmin)
  script.does(settings({ smtpPassword: sealed(SEALED_LENGTH) }), asAdmin)
  script.refused('revision-mismatch', settings({ smtpPort: null }, 1), asAdmin)
  script.does(settings({ smtpPort: null, smtpPassword: null, smtpHost: '2001:db8::25' }), asAdmin)
  script.does(settings({ smtpHost: 'mail.example.net', backupRetentionDays: 7 }), asAdmin)
  const password = `sealed.1.${'n'.repeat(16)}.${'c'.repeat(40)}`
  script.does(settings({ smtpPassword: password, smtpFrom: 'ipam@example.net' }), asAdmin)
}

function sealed(length: number): string {
  return 'sealed.1.'.padEnd(length, 's')
}
