// Metadata: tag definitions, custom fields and system settings. There are few, so they are also kept in memory.

import {
  count,
  flag,
  maybe,
  number,
  oneOf,
  secret,
  text,
  texts,
  time,
} from '../../declarations/field.js'
import { NameCodes, type NameOf } from '../../declarations/name-codes.js'
import { fieldEntities, fieldTypes } from '../../declarations/names.js'
import { type RecordOf, record, type WithoutSecrets } from '../../declarations/record.js'
import { details } from './details.js'

/**
 * An optional definition that gives a tag a colour; deleting it does not untag anything. If `details` has a title, the
 * tag represents a tenant (`tenant=acme`), site or role, and cannot be renamed or deleted while in use.
 */
export const Tag = record({
  id: count,
  /** `key` or `key=value`. Unique and case-sensitive. */
  name: text,
  /** `#rrggbb`, lower case. */
  color: maybe(text),
  description: maybe(text),
  createdMs: time,
  updatedMs: time,
  revision: count,
  details,
})
export type Tag = RecordOf<typeof Tag>

/** What a field can describe: an allocation (ip), a network (subnet), and since command version 10 the others. */
export const definedEntities = new NameCodes('entity type', [
  ...fieldEntities.names,
  ...(['range', 'aggregate', 'vrf', 'vlan', 'asn', 'rt', 'vlan-pool', 'asn-pool'] as const),
  ...(['tenant-tag', 'site-tag', 'role-tag', 'rir-tag'] as const),
])
export type FieldEntity = NameOf<typeof definedEntities>

/** @returns null if no fields can be defined for the entity of that name */
export function fieldEntityNamed(name: string): FieldEntity | null {
  return definedEntities.has(name) ? name : null
}

/** The custom fields in a definition's own details that limit its values. */
export const valueLimits = ['validation_minimum', 'validation_maximum', 'validation_regex'] as const

/** number: a JSON number; date: YYYY-MM-DD; select: one of the options. */
export type FieldType = NameOf<typeof fieldTypes>

/**
 * Defines the type of one key in `custom_fields`. Only later writes are checked, and deleting it keeps existing values.
 */
export const CustomField = record({
  id: count,
  entityType: oneOf(definedEntities),
  /** Unique in its entity type; case-sensitive. */
  fieldName: text,
  fieldType: oneOf(fieldTypes),
  isRequired: flag,
  /** The options of a select field, in order; null for other types. */
  fieldOptions: maybe(texts),
  createdMs: time,
  updatedMs: time,
  revision: count,
  details,
})
export type CustomField = RecordOf<typeof CustomField>

/** The cluster-wide settings: a single record. */
export const Settings = record({
  /** Host name or address of the mail server; null = no mail is sent. */
  smtpHost: maybe(text),
  smtpPort: number,
  smtpUser: maybe(text),
  /** Encrypted if the cluster has a secret, otherwise plaintext. `isSealed` tells which. */
  smtpPassword: secret(maybe(text)),
  /** Log index at which the password was set; null = there is none. */
  smtpPasswordRevision: maybe(number),
  smtpFrom: maybe(text),
  alertEmail: maybe(text),
  backupRetentionDays: number,
  updatedMs: time,
  /** 0 if the settings were never changed. */
  revision: count,
})
export type Settings = RecordOf<typeof Settings>
export type SettingsWithoutSecrets = WithoutSecrets<typeof Settings>

/** The id of the single settings row, also used in history. */
export const SETTINGS_ID = 1

/** The initial values. Setting a field to null restores its default. */
export const defaultSettings: Settings = {
  smtpHost: null,
  smtpPort: 587,
  smtpUser: null,
  smtpPassword: null,
  smtpPasswordRevision: null,
  smtpFrom: null,
  alertEmail: null,
  backupRetentionDays: 30,
  updatedMs: 0,
  revision: 0,
}

/** The catalogue as loaded at startup. */
export type StoredCatalogue = {
  readonly tags: readonly Tag[]
  readonly customFields: readonly CustomField[]
  /** null if the settings were never changed. */
  readonly settings: Settings | null
}
