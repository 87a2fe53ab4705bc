// Contract tests for every implementation of CatalogueRows: saving replaces a row by key, and rows read back unchanged.
import { type CustomField, defaultSettings, type Tag } from '../../src/ledger/index.js'
import type { WithRows } from './ledger-rows-samples.js'

const times = { createdMs: 1000, updatedMs: 2000, revision: 7 }

export function tagRow(overrides: Partial<Tag> = {}): Tag {
  return {
    id: 1,
    name: 'production',
    color: '#ff0000',
    description: null,
    ...times,
    details: null,
    ...overrides,
  }
}

export function customFieldRow(overrides: Partial<CustomField> = {}): CustomField {
  return {
    id: 1,
    entityType: 'ip',
    fieldName: 'department',
    fieldType: 'text',
    isRequired: false,
    fieldOptions: null,
    ...times,
    details: null,
    ...overrides,
  }
}

/** `withRows` runs one test on empty storage. `image()` reads back everything that a ledger would load at startup. */
export function testCatalogueRows(withRows: WithRows): void {
  withRows('tags are replaced by id, read in id order, and deleted', (t, { rows, image }) => {
    rows.tags.save(tagRow({ id: 2, name: 'Production', color: null, description: '生产\n环境' }))
    rows.tags.save(tagRow())
    rows.tags.save(tagRow({ name: 'env=prod', revision: 9 }))
    t.strictSame(image().catalogue.tags, [
      tagRow({ name: 'env=prod', revision: 9 }),
      tagRow({ id: 2, name: 'Production', color: null, description: '生产\n环境' }),
    ])
    rows.tags.delete(1)
    t.strictSame(
      image().catalogue.tags.map(({ id }) => id),
      [2],
    )
  })

  withRows('custom fields of every type are saved and deleted', (t, { rows, image }) => {
    const fields = (['number', 'date', 'boolean', 'text'] as const).map((fieldType, n) =>
      customFieldRow({ id: n + 2, fieldType, fieldName: fieldType, isRequired: n % 2 === 0 }),
    )
    const select = customFieldRow({
      entityType: 'subnet',
      fieldType: 'select',
      fieldOptions: ['b', 'a'],
    })
    for (const field of [...fields, customFieldRow(), select]) rows.customFields.save(field)
    t.strictSame(image().catalogue.customFields, [select, ...fields])
    for (const { id } of fields) rows.customFields.delete(id)
    t.strictSame(image().catalogue.customFields, [select])
  })

  withRows('settings start as null, and the last save wins', (t, { rows, image }) => {
    t.strictSame(image().catalogue, { tags: [], customFields: [], settings: null })
    rows.saveSettings({ ...defaultSettings, smtpHost: 'a', revision: 3 })
    t.strictSame(image().catalogue.settings, { ...defaultSettings, smtpHost: 'a', revision: 3 })
    const all = {
      smtpHost: 'mail.example.com',
      smtpPort: 25,
      smtpUser: 'ipam',
      smtpPassword: 'p',
      smtpPasswordRevision: 4,
      smtpFrom: 'a@b',
      alertEmail: 'c@d',
      backupRetentionDays: 7,
      updatedMs: 5,
      revision: 4,
    }
    rows.saveSettings(all)
    t.strictSame(image().catalogue.settings, all)
  })
}
