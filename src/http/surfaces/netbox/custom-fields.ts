// /api/extras/custom-fields/. We store a separate definition for each object type, while NetBox shares
// them, so definitions with the same name are shown as one.

import { Type } from '@sinclair/typebox'
import {
  type Command,
  type CustomField,
  type CustomFields,
  definedEntities,
  type FieldEntity,
  type Result,
  valueLimits,
} from '../../../ledger/index.js'
import { expectResult } from '../../../service/index.js'
import type { Context } from './context.js'
import { changedDetails, storedFieldValues, userDetails } from './details.js'
import { notFound, WrongFields, WrongValue } from './errors.js'
import {
  choice,
  decimal,
  type Field,
  flag,
  listOfTexts,
  presentChoice,
  readOnlyField,
  refusedField,
  text,
  wholeNumber,
} from './fields.js'
import { NO_CHOICE_SETS_MESSAGE } from './inventory/inventory-stubs.js'
import { byChoice } from './lists/field-filters.js'
import { byFlag, byNumber, byText } from './lists/filters.js'
import { defineKind, type InputOf } from './object-kind.js'
import { objectRoutes } from './object-routes.js'

const NOUN = 'Custom field'
const NAME_CHARACTERS_MAX = 50
const DEFAULT_WEIGHT = 100
const DEFAULT_SEARCH_WEIGHT = 1000
const REGEX_CHARACTERS_MAX = 500

/** The NetBox object types that support custom field definitions here. */
const objectTypeByEntity: { readonly [Entity in FieldEntity]: string } = {
  ip: 'ipam.ipaddress',
  subnet: 'ipam.prefix',
  range: 'ipam.iprange',
  aggregate: 'ipam.aggregate',
  vrf: 'ipam.vrf',
  vlan: 'ipam.vlan',
  asn: 'ipam.asn',
  rt: 'ipam.routetarget',
  'vlan-pool': 'ipam.vlangroup',
  'asn-pool': 'ipam.asnrange',
  'tenant-tag': 'tenancy.tenant',
  'site-tag': 'dcim.site',
  'role-tag': 'ipam.role',
  'rir-tag': 'ipam.rir',
}
const objectTypes = Object.values(objectTypeByEntity)

/** Maps each NetBox field type to [our field type, NetBox's `data_type`]. */
const types = {
  text: ['text', 'string'],
  longtext: ['text', 'string'],
  url: ['text', 'string'],
  integer: ['number', 'integer'],
  decimal: ['number', 'decimal'],
  boolean: ['boolean', 'boolean'],
  date: ['date', 'string'],
  select: ['select', 'string'],
} as const
type TypeName = keyof typeof types

/** Definitions that share a name, identified by the newest of those that were created with the field. */
type MergedField = {
  readonly id: number
  readonly revision: number
  readonly newest: CustomField
}

const objectTypesField = listOfTexts(requested => {
  const known = requested.filter(type => objectTypes.includes(type))
  if (known.length > 0) return known
  throw new WrongValue(
    `Only these object types support typed custom fields: ${objectTypes.join(', ')}.`,
  )
})

/** NetBox attributes that are stored in the definition's details, with their defaults. */
const storedFields = {
  type: null,
  group_name: '',
  weight: DEFAULT_WEIGHT,
  default: null,
  filter_logic: 'exact',
  validation_minimum: null,
  validation_maximum: null,
  validation_regex: '',
  ui_visible: 'always',
  ui_editable: 'yes',
  search_weight: DEFAULT_SEARCH_WEIGHT,
  is_cloneable: false,
  /** Marks a definition for an object type that was added later, so that the field keeps its id. */
  is_added: null,
}

const defaultField: Field<CustomFields[string] | null> = {
  responseSchema: Type.Unsafe({}),
  requestSchema: Type.Unsafe({}),
  isRequired: false,
  read: value => {
    if (value === null || value === '') return null
    if (typeof value !== 'object') return value as CustomFields[string]
    throw new WrongValue('It must be a string, a number, true or false.')
  },
}

const fields = {
  object_types: objectTypesField,
  /** The name of `object_types` before NetBox 4.0. */
  content_types: objectTypesField,
  type: choice(Object.keys(types) as TypeName[]),
  data_type: readOnlyField(Type.String()),
  name: text(NAME_CHARACTERS_MAX, true),
  label: text(NAME_CHARACTERS_MAX),
  group_name: text(NAME_CHARACTERS_MAX),
  required: flag(),
  weight: wholeNumber({}),
  default: defaultField,
  filter_logic: choice(['disabled', 'loose', 'exact']),
  validation_minimum: decimal(Number.MAX_SAFE_INTEGER),
  validation_maximum: decimal(Number.MAX_SAFE_INTEGER),
  validation_regex: text(REGEX_CHARACTERS_MAX),
  /** These four settings are for NetBox's own pages. They have no effect here, but clients compare them. */
  ui_visible: choice(['always', 'if-set', 'hidden']),
  ui_editable: choice(['yes', 'no', 'hidden']),
  search_weight: wholeNumber({}),
  is_cloneable: flag(),
  validation_schema: refusedField(Type.Null(), 'JSON fields are not kept here.'),
  unique: refusedField(Type.Boolean(), 'Unique values are not enforced here.'),
  /** The options of a select field. */
  choices: listOfTexts(requested => requested),
  choice_set: refusedField(Type.Null(), NO_CHOICE_SETS_MESSAGE),
}
type Input = InputOf<typeof fields>

export const customFieldKind = defineKind({
  path: 'extras/custom-fields',
  noun: NOUN,
  nouns: 'Custom fields',
  fields,
  // The fields in NetBox's short form of the object, besides id, url, display and description.
  brief: ['name'],
  filters: {
    name: byText(({ newest }: MergedField) => newest.fieldName),
    type: byChoice(({ newest }: MergedField) => nameOfType(newest), Object.keys(types)),
    label: byText(({ newest }: MergedField) => newest.details?.title ?? ''),
    required: byFlag(({ newest }: MergedField) => newest.isRequired),
    object_type: byText(({ newest }: MergedField, context) => objectTypesOf(newest, context)),
    group_name: byText(({ newest }: MergedField) => String(settingsOf(newest).group_name)),
    weight: byNumber(({ newest }: MergedField) => Number(settingsOf(newest).weight)),
  },
  find: (id, context) => {
    const newest = context.reads.catalogue().customField(id)
    return newest === null || definitionsWithSameName(newest, context).at(-1)?.id !== id
      ? null
      : mergedField(newest)
  },
  defaultSortKey: ({ newest }) => newest.fieldName,
  all: context => {
    const newest = context.reads
      .catalogue()
      .customFields()
      .filter(field => definitionsWithSameName(field, context).at(-1)?.id === field.id)
    return newest.map(mergedField)
  },
  common: ({ newest }) => {
    const { description, ...customFields } = userDetails(newest.details, storedFields).customFields
    return {
      display: newest.details?.title ?? newest.fieldName,
      description: description === undefined ? null : String(description),
      tags: [],
      customFields,
      createdMs: newest.createdMs,
      updatedMs: () => newest.updatedMs,
    }
  },
  show: ({ newest }, context) => {
    const { fieldName, fieldOptions, isRequired, details } = newest
    const type = nameOfType(newest)
    const objectTypeNames = objectTypesOf(newest, context)
    const { is_added: _, ...settings } = settingsOf(newest)
    return {
      ...settings,
      filter_logic: presentChoice(String(settings.filter_logic)),
      ui_visible: presentChoice(String(settings.ui_visible)),
      ui_editable: presentChoice(String(settings.ui_editable)),
      validation_schema: null,
      unique: false,
      object_types: objectTypeNames,
      content_types: objectTypeNames,
      type: presentChoice(type),
      data_type: types[type][1],
      name: fieldName,
      label: details?.title ?? '',
      required: isRequired,
      choices: fieldOptions ?? [],
      choice_set: null,
    }
  },
  create: input => {
    // Without object types, it is for addresses and prefixes.
    const entities = requestedEntities(input) ?? ['ip', 'subnet']
    return entities.map(entity => newField(input, entity))
  },
  createdFor: (bodies, stored) =>
    bodies.flatMap(
      ({ name }) => stored.findLast(({ newest }) => newest.fieldName === String(name).trim()) ?? [],
    ),
  update: ({ newest }, input, context) => {
    const definitions = definitionsWithSameName(newest, context)
    const present = definitions.map(({ entityType }) => entityType)
    const wanted = requestedEntities(input) ?? present
    if (present.some(entity => !wanted.includes(entity)))
      throw new WrongFields({
        object_types: ['Object types can only be added; delete this field and create another.'],
      })
    const { name, type, required, choices } = input
    const fieldType = type == null ? newest.fieldType : types[type][0]
    const set = {
      ...(name === undefined ? {} : { fieldName: name }),
      ...(type == null ? {} : { fieldType }),
      ...(required === undefined ? {} : { isRequired: required }),
      ...(choices === undefined || fieldType !== 'select' ? {} : { fieldOptions: choices }),
    }
    checkLimitsApply(input, fieldType)
    const added = wanted.filter(entity => !present.includes(entity))
    return [
      ...added.map(entityType => addedField({ ...newest, ...set, entityType }, input)),
      ...definitions.map(
        ({ id, revision, details }): Command => ({
          type: 'custom-field.update',
          id,
          ifRevision: revision,
          set: { ...set, ...detailsFromInput(input, details) },
        }),
      ),
    ]
  },
  remove: (id, ifRevision, context) => {
    const newest = context.reads.catalogue().customField(id)
    if (newest === null) throw notFound(NOUN)
    // Delete the newest first, because If-Match refers to its revision.
    return definitionsWithSameName(newest, context)
      .toReversed()
      .map(field => {
        return {
          type: 'custom-field.delete',
          id: field.id,
          ifRevision: field.id === id ? ifRevision : null,
        }
      })
  },
  fromResult: (result: Result) => mergedField(expectResult(result, 'custom-field').field),
  refusalErrors: refusal => {
    if (refusal.code === 'invalid' && refusal.field === 'field_options')
      return { choices: [`Not valid: ${refusal.reason}.`] }
    const exists = refusal.code === 'custom-field-exists'
    return exists ? { name: [`${NOUN} with this name already exists.`] } : null
  },
})

function mergedField(newest: CustomField): MergedField {
  return { id: newest.id, revision: newest.revision, newest }
}

/** All definitions with this name. The last one identifies the field. */
function definitionsWithSameName(
  { fieldName }: CustomField,
  { reads }: Context,
): readonly CustomField[] {
  return reads
    .catalogue()
    .customFields()
    .filter(field => field.fieldName === fieldName)
    .toSorted((one, other) => Number(settingsOf(other).is_added) - Number(settingsOf(one).is_added))
}

function settingsOf({ details }: CustomField) {
  return storedFieldValues(details, storedFields) as Record<keyof typeof storedFields, unknown>
}

function objectTypesOf(field: CustomField, context: Context): readonly string[] {
  return definitionsWithSameName(field, context)
    .toSorted((one, other) => one.id - other.id)
    .map(({ entityType }) => objectTypeByEntity[entityType])
}

function requestedEntities({ object_types, content_types }: Input) {
  const entities = [...new Set(object_types ?? content_types)].flatMap(type =>
    definedEntities.names.filter(entity => objectTypeByEntity[entity] === type),
  )
  return entities.length === 0 ? null : entities
}

/** Like NetBox, this lets a limit of 0 pass, which clients send for none. @throws WrongFields */
function checkLimitsApply(input: Input, fieldType: CustomField['fieldType']): void {
  for (const limit of valueLimits) {
    const wanted = limit === 'validation_regex' ? 'text' : 'number'
    if (input[limit] && fieldType !== wanted)
      throw new WrongFields({ [limit]: [`It may be set only for ${wanted} fields.`] })
  }
}

/** The definition for a further object type of an existing field. */
function addedField(field: CustomField, input: Input): Command {
  const { entityType, fieldName, fieldType, isRequired, details: old } = field
  const fieldOptions = fieldType === 'select' ? field.fieldOptions : null
  const changes = detailsFromInput(input, old)
  const customFields = { ...old?.customFields, ...changes.customFields, is_added: true }
  const details = { ...old, ...changes, customFields }
  return {
    type: 'custom-field.create',
    entityType,
    fieldName,
    fieldType,
    isRequired,
    fieldOptions,
    details,
  }
}

function newField(input: Input, entityType: FieldEntity): Command {
  const { name = '', type, required = false, choices } = input
  const fieldType = types[type ?? 'text'][0]
  checkLimitsApply(input, fieldType)
  return {
    type: 'custom-field.create',
    entityType,
    fieldName: name,
    fieldType,
    isRequired: required,
    fieldOptions: fieldType === 'select' ? (choices ?? []) : null,
    details: detailsFromInput(input, null),
  }
}

function detailsFromInput(input: Input, old: CustomField['details']) {
  const { label, description } = input
  const changes = changedDetails(old, input, storedFields)
  const descriptionField = description === undefined ? {} : { description: description || null }
  const customFields = { ...changes.customFields, ...descriptionField }
  return { ...changes, customFields, ...(label === undefined ? {} : { title: label || null }) }
}

/** The type that this API was given, unless another API has changed it since. */
function nameOfType({ fieldType, details }: CustomField): TypeName {
  const given = details?.customFields.type as TypeName | undefined
  if (given !== undefined && types[given]?.[0] === fieldType) return given
  return fieldType === 'number' ? 'integer' : fieldType
}

// The second argument is an example request body for the API documentation.
export const customFieldRoutes = () =>
  objectRoutes(customFieldKind, {
    name: 'rack',
    type: 'text',
    object_types: ['ipam.ipaddress', 'ipam.prefix'],
  })
