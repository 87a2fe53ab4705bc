// Validates custom field values against their definitions in the catalogue.
import type { CustomField, FieldEntity } from '../catalogue/entities.js'
import type { CustomFieldChanges, CustomFields } from '../entities.js'
import { checkLine, checkText } from './checks.js'
import type { CommandContext } from './command-context.js'
import { invalid, type Refused } from './decision.js'

/** The most custom fields on one allocation or network. */
const FIELDS_MAX = 50
/** In code points; the same limit as for a field definition's name. */
const NAME_CHARACTERS_MAX = 100
const VALUE_CHARACTERS_MAX = 1000
/** Many ways of copying a JavaScript object lose a property with this name. */
const FORBIDDEN_NAME = '__proto__'

type Value = CustomFields[string]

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
  if (entries.length > FIELDS_MAX)
    return invalid('custom_fields', entries.length, `must be at most ${FIELDS_MAX}`)
  const definitions = definitionsOf(context, entityType)
  for (const [name, value] of entries) {
    if (Object.hasOwn(old, name) && old[name] === value) continue
    const refused = checkFieldName(name) ?? checkValue(name, value, definitions.get(name) ?? null)
    if (refused !== null) return refused
  }
  for (const { fieldName, isRequired } of definitions.values())
    if (isRequired && !Object.hasOwn(customFields, fieldName))
      return invalid(`custom_fields.${fieldName}`, '', 'is required')
  return null
}

/** The definitions by field name. They are in id order, so that all nodes report the same missing field. */
function definitionsOf(
  { catalogue }: CommandContext,
  entityType: FieldEntity | null,
): ReadonlyMap<string, CustomField> {
  const definitions = catalogue.customFields().filter(field => field.entityType === entityType)
  return new Map(definitions.map(field => [field.fieldName, field]))
}

function checkFieldName(name: string): Refused | null {
  if (name === FORBIDDEN_NAME) return invalid('custom_fields', name, 'is no name of a field')
  return checkLine('custom_fields', name, NAME_CHARACTERS_MAX)
}

function checkValue(
  name: string,
  value: Value,
  definition: Pick<CustomField, 'fieldType' | 'fieldOptions'> | null,
): Refused | null {
  const field = `custom_fields.${name}`
  const refused = checkAnyValue(field, value)
  if (refused !== null || definition === null) return refused
  switch (definition.fieldType) {
    case 'text':
      return typeof value === 'string' ? null : invalid(field, value, 'must be a text')
    case 'number':
      return typeof value === 'number' ? null : invalid(field, value, 'must be a number')
    case 'boolean':
      return typeof value === 'boolean' ? null : invalid(field, value, 'must be true or false')
    case 'date':
      return isDate(value) ? null : invalid(field, value, 'must be a day as YYYY-MM-DD')
    case 'select':
      return checkOption(field, value, definition.fieldOptions ?? [])
  }
}

function checkAnyValue(field: string, value: Value): Refused | null {
  if (typeof value === 'string') return checkText(field, value, VALUE_CHARACTERS_MAX)
  if (typeof value === 'boolean' || Number.isFinite(value)) return null
  return invalid(field, value, 'must be a text, a finite number, true or false')
}

function checkOption(field: string, value: Value, options: readonly string[]): Refused | null {
  return options.some(option => option === value)
    ? null
    : invalid(field, value, `must be one of ${options.join(', ')}`)
}

/** Uses the proleptic Gregorian calendar (ISO 8601). */
function isDate(value: Value): boolean {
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
