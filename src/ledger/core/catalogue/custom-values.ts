// Validates custom field values against their definitions in the catalogue.

import { because, builtInDetails, builtInFields, fieldRoleOf } from '../../../lib/index.js'
import {
  LONG_SETTINGS_VERSION,
  MODEL_VERSION,
  RECORD_VERSION,
} from '../../declarations/command-versions.js'
import type { CustomFieldChanges, CustomFields } from '../../declarations/image.js'
import { checkLine, checkText } from '../checks.js'
import type { CommandContext } from '../command-context.js'
import { invalid, type Refused } from '../decision.js'
import { isDhcpField } from '../dhcp/dhcp-fields.js'
import { checkNameField, NAME_FIELDS } from '../dns/name-fields.js'
import type { CustomField, FieldEntity } from './entities.js'
import { compilePattern } from './pattern.js'

/** The most custom fields on one allocation or network. */
const FIELDS_MAX = 50
/** In code points; the same limit as for a field definition's name. */
const NAME_CHARACTERS_MAX = 100
export const VALUE_CHARACTERS_MAX = 1000
/** Of the DHCP settings that wait for a take-over, all together. Any scope's fit. */
const SETTINGS_MAX = 200
const SETTINGS_CHARACTERS_MAX = 200_000
/** Many ways of copying a JavaScript object lose a property with this name. */
const FORBIDDEN_NAME = '__proto__'

type Value = CustomFields[string]

/** An allocation may stand for a range or become one, and a network may stand for an aggregate. */
const secondRoles: { readonly [entity: string]: FieldEntity } = {
  ip: 'range',
  range: 'ip',
  subnet: 'aggregate',
}

/** Before this command version, a command replaced all custom fields instead of patching them. */
const PATCH_VERSION = 7

/**
 * Applies a command's changes to an entity's custom fields. A refusal names `custom_fields.<name>`.
 * @param entityType null if no definitions apply
 * @param old the current values, or null for a new entity; they stay valid even if their definition changed
 */
export function changeCustomFields(
  context: CommandContext,
  entityType: FieldEntity | null,
  old: CustomFields | null,
  set: CustomFieldChanges,
): { readonly fields: CustomFields } | Refused {
  if (context.version < PATCH_VERSION) {
    const fields = set as CustomFields
    const refused = checkCustomFields(context, entityType, fields)
    return refused === null ? { fields } : refused
  }
  // Values that are sent back unchanged are not checked again.
  if (old !== null && changesNothing(old, set)) return { fields: old }
  const fields = applyPatch(old ?? {}, set)
  const refused = checkCustomFields(context, entityType, fields, old ?? {})
  return refused === null ? { fields } : refused
}

function changesNothing(old: CustomFields, set: CustomFieldChanges): boolean {
  const valueIn = (name: string) => (Object.hasOwn(old, name) ? old[name] : null)
  return Object.entries(set).every(([name, value]) => valueIn(name) === value)
}

function applyPatch(old: CustomFields, set: CustomFieldChanges): CustomFields {
  const remaining = Object.entries({ ...old, ...set }).filter(([, value]) => value !== null)
  return Object.fromEntries(remaining) as CustomFields
}

/**
 * A field without a definition accepts any string, number or boolean.
 * @param old existing values, which are not checked again
 * @returns a refusal naming `custom_fields.<name>`, or null
 */
export function checkCustomFields(
  context: CommandContext,
  entityType: FieldEntity | null,
  customFields: CustomFields,
  old: CustomFields = {},
): Refused | null {
  const entries = Object.entries(customFields)
  const isSetting = (name: string) =>
    entityType === 'subnet' && context.version >= LONG_SETTINGS_VERSION && isDhcpField(name)
  const tooMuch = checkAmounts(entries, isSetting)
  if (tooMuch !== null) return tooMuch
  const all = context.isReverting ? [] : context.catalogue.customFields()
  const definitions = definitionsOf(all, entityType, customFields)
  const isNameField = (name: string) =>
    entityType === 'ip' && context.version >= RECORD_VERSION && NAME_FIELDS.includes(name)
  for (const [name, value] of entries) {
    if (Object.hasOwn(old, name) && old[name] === value) continue
    const definition = definitions.get(name) ?? null
    const charactersMax = isSetting(name) ? SETTINGS_CHARACTERS_MAX : VALUE_CHARACTERS_MAX
    const refused =
      checkFieldName(name) ??
      (isNameField(name) ? checkNameField(context, name, value) : null) ??
      checkValue(context, `custom_fields.${name}`, value, definition, charactersMax)
    if (refused !== null) return refused
  }
  const isCurrent = context.version >= MODEL_VERSION
  const isUsers = (name: string) =>
    definitions.has(name) ||
    (isUserField(entityType, name) && !isDhcpField(name, context.version) && !isNameField(name))
  const changed = Object.keys({ ...old, ...customFields }).filter(
    name => old[name] !== customFields[name],
  )
  // A write that changes no field of the user's is accepted, whichever way it comes in.
  if (isCurrent && !changed.some(isUsers)) return null
  const role = isCurrent ? fieldRoleOf(entityType, customFields) : entityType
  // The definitions are in id order, so all nodes report the same missing field.
  const [missing] = missingRequiredFields(all, role, customFields)
  return missing === undefined ? null : invalid(`custom_fields.${missing}`, '', because('required'))
}

function checkAmounts(
  entries: readonly (readonly [name: string, value: Value])[],
  isSetting: (name: string) => boolean,
): Refused | null {
  const settings = entries.filter(([name]) => isSetting(name))
  const count = entries.length - settings.length
  if (count > FIELDS_MAX)
    return invalid('custom_fields', count, because('count-max', { max: FIELDS_MAX }))
  const characters = settings.reduce((sum, [, value]) => sum + String(value).length, 0)
  if (settings.length <= SETTINGS_MAX && characters <= SETTINGS_CHARACTERS_MAX) return null
  const reason = `must have at most ${SETTINGS_MAX} DHCP settings, of ${SETTINGS_CHARACTERS_MAX} characters in all`
  return invalid('custom_fields', settings.length, reason)
}

function isUserField(entityType: FieldEntity | null, name: string): boolean {
  const hasDetails = !['ip', 'subnet', 'range'].includes(entityType ?? '')
  return !builtInFields.has(name) && !(hasDetails && builtInDetails.has(name))
}

/** The names of the required fields that `values` lacks, in the order of `definitions`. */
export function missingRequiredFields(
  definitions: readonly Pick<CustomField, 'entityType' | 'fieldName' | 'isRequired'>[],
  entityType: FieldEntity | null,
  values: CustomFields,
): readonly string[] {
  return definitions
    .filter(field => field.isRequired && field.entityType === entityType)
    .map(({ fieldName }) => fieldName)
    .filter(name => !Object.hasOwn(values, name))
}

/** The definitions by field name. Where both roles of an entity define a name, that of its own role counts. */
function definitionsOf(
  all: readonly CustomField[],
  entityType: FieldEntity | null,
  values: CustomFields,
): ReadonlyMap<string, CustomField> {
  const roles = [secondRoles[entityType ?? ''], entityType, fieldRoleOf(entityType, values)]
  const definitions = roles.flatMap(role => all.filter(field => field.entityType === role))
  return new Map(definitions.map(field => [field.fieldName, field]))
}

/** Checks a value of the right type against the limits in the definition's details. */
function checkLimits(
  { version }: CommandContext,
  field: string,
  value: Value,
  { details }: CustomField,
): Refused | null {
  if (version < MODEL_VERSION || details === null) return null
  const settings = details.customFields
  const { validation_minimum: least, validation_maximum: most, validation_regex: regex } = settings
  if (typeof value === 'number') {
    if (settings.type === 'integer' && !Number.isInteger(value))
      return invalid(field, value, because('whole-number'))
    if (typeof least === 'number' && value < least)
      return invalid(field, value, because('at-least', { min: least }))
    if (typeof most === 'number' && value > most)
      return invalid(field, value, because('not-above', { max: most }))
  }
  // As in NetBox, an empty text needs no match.
  if (typeof value !== 'string' || value === '' || typeof regex !== 'string') return null
  const isMatch = compilePattern(regex)?.(value)
  if (isMatch === null) return invalid(field, value, `takes too long to match with '${regex}'`)
  return isMatch === false ? invalid(field, value, because('regex', { regex })) : null
}

function checkFieldName(name: string): Refused | null {
  if (name === FORBIDDEN_NAME) return invalid('custom_fields', name, 'is no name of a field')
  return checkLine('custom_fields', name, NAME_CHARACTERS_MAX)
}

/** @param field what a refusal calls the value */
export function checkValue(
  context: CommandContext,
  field: string,
  value: Value,
  definition: CustomField | null,
  charactersMax = VALUE_CHARACTERS_MAX,
): Refused | null {
  const refused = checkAnyValue(field, value, charactersMax)
  if (refused !== null || definition === null) return refused
  return checkType(field, value, definition) ?? checkLimits(context, field, value, definition)
}

function checkType(field: string, value: Value, definition: CustomField): Refused | null {
  switch (definition.fieldType) {
    case 'text':
      return typeof value === 'string' ? null : invalid(field, value, because('text'))
    case 'number':
      return typeof value === 'number' ? null : invalid(field, value, because('number'))
    case 'boolean':
      return typeof value === 'boolean' ? null : invalid(field, value, because('true-or-false'))
    case 'date':
      return isDate(value) ? null : invalid(field, value, because('day-format'))
    case 'select':
      return checkOption(field, value, definition.fieldOptions ?? [])
  }
}

function checkAnyValue(field: string, value: Value, charactersMax: number): Refused | null {
  if (typeof value === 'string') return checkText(field, value, charactersMax)
  if (typeof value === 'boolean' || Number.isFinite(value)) return null
  return invalid(field, value, because('finite-scalar'))
}

function checkOption(field: string, value: Value, options: readonly string[]): Refused | null {
  return options.some(option => option === value)
    ? null
    : invalid(field, value, because('one-of', { choices: options.join(', ') }))
}

/** Uses the proleptic Gregorian calendar (ISO 8601). */
export function isDate(value: Value): boolean {
  const parts = /^(\d{4})-(\d{2})-(\d{2})$/.exec(String(value))
  if (parts === null) return false
  const [year = 0, month = 0, day = 0] = parts.slice(1).map(Number)
  return day >= 1 && day <= daysIn(year, month)
}

/** 0 for a month that does not exist. */
function daysIn(year: number, month: number): number {
  if (month < 1 || month > 12) return 0
  if (month !== 2) return [4, 6, 9, 11].includes(month) ? 30 : 31
  return year % 4 === 0 && (year % 100 !== 0 || year % 400 === 0) ? 29 : 28
}
