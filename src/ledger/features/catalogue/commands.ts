// Commands for tags, custom fields and settings.

import {
  createDetailsField,
  type DetailChanges,
  detailChanges,
} from '../../core/catalogue/details.js'
import { definedEntities, valueLimits } from '../../core/catalogue/entities.js'
import type { Command } from '../../core/commands.js'
import { secretField } from '../../core/sealed.js'
import { type AnyCommandOf, byValue, command, since } from '../../declarations/command.js'
import {
  MODEL_VERSION,
  REVERSAL_VERSION,
  SITE_RENAME_VERSION,
  SIZE_LIMIT_VERSION,
} from '../../declarations/command-versions.js'
import {
  count,
  flag,
  maybe,
  number,
  numbers,
  oneOf,
  optional,
  text,
  texts,
} from '../../declarations/field.js'
import { NameCodes, type NameOf } from '../../declarations/name-codes.js'
import { fieldEntities, fieldTypes } from '../../declarations/names.js'
import { changes, listOf, record } from '../../declarations/record.js'

export const TAGS_MAX = 10_000
/** For all entity types together. */
export const CUSTOM_FIELDS_MAX = 500
export const FIELD_OPTIONS_MAX = 100
/** All changes of a rename must fit into one log entry; see `TRANSACTION_ROWS_MAX`. */
export const SITE_RENAME_OBJECTS_MAX = 3900

const carrierKinds = new NameCodes('kind of labelled object', [
  'network',
  'allocation',
  'range',
  'reservation',
  'number',
  'number-pool',
  'vrf',
  'tag',
])
export type CarrierKind = NameOf<typeof carrierKinds>

/** Objects that get the same site label. Only an undo uses several values, or null to remove a pool's label. */
const Relabel = record({ kind: oneOf(carrierKinds), value: maybe(text), ids: numbers })

/** With `ifRevision` set, the command is refused unless the item still has that revision. */
const target = { id: count, ifRevision: maybe(number) }

const entityVersion = (name: string) => (fieldEntities.has(name) ? 1 : MODEL_VERSION)
const limitsVersion = ({ customFields = {} }: DetailChanges) =>
  valueLimits.some(limit => customFields[limit] != null) ? MODEL_VERSION : 1

export const catalogueCommands = {
  'tag.create': command(60, 4, 'update', {
    name: text,
    color: maybe(text),
    description: maybe(text),
    details: optional(createDetailsField),
  }).asStep(9),
  'tag.update': command(61, 4, 'update', {
    ...target,
    set: changes({
      name: text,
      color: maybe(text),
      description: maybe(text),
      ...detailChanges,
    }),
  }).asStep(9),
  'tag.delete': command(62, 4, 'update', target).asStep(9),
  'site.rename': command(320, SITE_RENAME_VERSION, 'update', {
    /** All spellings of the label's old value. If the tag has a definition, its spelling is the first. */
    from: texts,
    to: text,
    /** The display name for the tag's definition. */
    title: maybe(text),
    relabels: listOf(Relabel),
    /** The revision of the rename that this one undoes. */
    undoes: since(SIZE_LIMIT_VERSION, optional(count)),
  }),
  'custom-field.create': command(63, 4, 'update', {
    entityType: byValue(entityVersion, oneOf(definedEntities)),
    fieldName: text,
    fieldType: oneOf(fieldTypes),
    isRequired: flag,
    fieldOptions: maybe(texts),
    details: byValue(limitsVersion, optional(createDetailsField)),
  }).asStep(9),
  /** Changing to a type other than select clears the options. The entity type cannot change. */
  'custom-field.update': command(64, 4, 'update', {
    ...target,
    set: byValue(
      limitsVersion,
      changes({
        fieldName: text,
        fieldType: oneOf(fieldTypes),
        isRequired: flag,
        fieldOptions: maybe(texts),
        ...detailChanges,
      }),
    ),
  }).asStep(9),
  'custom-field.delete': command(65, 4, 'update', target).asStep(9),
  /** Omitted fields are unchanged; null restores the default. */
  'settings.update': command(66, 4, 'admin', {
    ifRevision: maybe(number),
    set: changes({
      smtpHost: maybe(text),
      smtpPort: maybe(number),
      smtpUser: maybe(text),
      smtpPassword: secretField(maybe(text)),
      smtpFrom: maybe(text),
      alertEmail: maybe(text),
      backupRetentionDays: maybe(number),
    }),
  }).asStep(REVERSAL_VERSION),
}

export type CatalogueCommand = AnyCommandOf<typeof catalogueCommands>
export type SettingName = keyof Command<'settings.update'>['set']
