// Commands for tags, custom fields and settings.
import type { Command } from '../commands.js'
import { createDetailsField, detailChanges } from '../details.js'
import { type AnyCommandOf, command } from '../records/command.js'
import { count, flag, maybe, number, oneOf, optional, text, texts } from '../records/field.js'
import { fieldTypes } from '../records/names.js'
import { changes } from '../records/record.js'
import { definedEntities } from './entities.js'

export const TAGS_MAX = 10_000
/** For all entity types together. */
export const CUSTOM_FIELDS_MAX = 500
export const FIELD_OPTIONS_MAX = 100

/** With `ifRevision` set, the command is refused unless the item still has that revision. */
const target = { id: count, ifRevision: maybe(number) }

/**
 * `command(code, since, fields)`: `code` identifies the command in the log, and `since` is the command version that
 * introduced it.
 */
export const catalogueCommands = {
  'tag.create': command(60, 4, {
    name: text,
    color: maybe(text),
    description: maybe(text),
    details: optional(createDetailsField),
  }),
  'tag.update': command(61, 4, {
    ...target,
    set: changes({
      name: text,
      color: maybe(text),
      description: maybe(text),
      ...detailChanges,
    }),
  }),
  'tag.delete': command(62, 4, target),
  'custom-field.create': command(63, 4, {
    entityType: oneOf(definedEntities),
    fieldName: text,
    fieldType: oneOf(fieldTypes),
    isRequired: flag,
    fieldOptions: maybe(texts),
    details: optional(createDetailsField),
  }),
  /** Changing to a type other than select clears the options. The entity type cannot change. */
  'custom-field.update': command(64, 4, {
    ...target,
    set: changes({
      fieldName: text,
      fieldType: oneOf(fieldTypes),
      isRequired: flag,
      fieldOptions: maybe(texts),
      ...detailChanges,
    }),
  }),
  'custom-field.delete': command(65, 4, target),
  /** Omitted fields are unchanged; null restores the default. */
  'settings.update': command(66, 4, {
    ifRevision: maybe(number),
    set: changes({
      smtpHost: maybe(text),
      smtpPort: maybe(number),
      smtpUser: maybe(text),
      smtpPassword: maybe(text),
      smtpFrom: maybe(text),
      alertEmail: maybe(text),
      backupRetentionDays: maybe(number),
    }),
  }),
}

export type CatalogueCommand = AnyCommandOf<typeof catalogueCommands>
export type SettingName = keyof Command<'settings.update'>['set']
