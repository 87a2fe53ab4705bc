// /api/extras/custom-fields/. We store separate definitions for addresses and for networks, while NetBox shares
// them, so definitions with the same name are shown as one.

import { Type } from '@sinclair/typebox'
import type { Command, CustomField, FieldEntity, FieldType, Result } from '../../../ledger/index.js'
import { expectResult } from '../../../service/index.js'
import type { Context } from './context.js'
import { changedDetails, storedFieldValues, userDetails } from './details.js'
import { notFound, WrongFields, WrongValue } from './errors.js'
import {
  choice,
  flag,
  listOfTexts,
  presentChoice,
  readOnlyField,
  text,
  wholeNumber,
} from './fields.js'
import { byText } from './filters.js'
import { defineKind, type InputOf } from './object-kind.js'
import { objectRoutes } from './object-routes.js'

const NOUN = 'Custom field'
const NAME_CHARACTERS_MAX = 50
const DEFAULT_WEIGHT = 100

/** The NetBox object types that support custom field definitions here. */
const entityByObjectType: { readonly [type: string]: FieldEntity } = {
  'ipam.ipaddress': 'ip',
  'ipam.prefix': 'subnet',
}
const objectTypeByEntity: { readonly [Entity in FieldEntity]: string } = {
  ip: 'ipam.ipaddress',
  subnet: 'ipam.prefix',
}

/** Maps each NetBox field type to [our field type, NetBox's `data_type`]. */
const types = {
  text: ['text', 'string'],
  integer: ['number', 'integer'],
  boolean: ['boolean', 'boolean'],
  date: ['date', 'string'],
  select: ['select', 'string'],
} as const
type TypeName = keyof typeof types

/** Definitions that share a name, identified by the newest one. */
type MergedField = {
  readonly id: number
  readonly revision: number
  readonly newest: CustomField
}

const objectTypesField = listOfTexts(requested => {
  const known = requested.filter(type => Object.hasOwn(entityByObjectType, type))
  if (known.length > 0) return known
  throw new WrongValue(
    `Only these object types support typed custom fields: ${Object.keys(entityByObjectType).join(', ')}.`,
  )
})

/** NetBox attributes that we only store and return, with their defaults. */
const storedFields = {
  group_name: '',
  weight: DEFAULT_WEIGHT,
  default: null,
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
  default: readOnlyField(Type.Null()),
  /** The options of a select field. */
  choices: listOfTexts(requested => requested),
  choice_set: readOnlyField(Type.Null()),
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
    type: byText(({ newest }: MergedField) => nameOfType(newest.fieldType)),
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
    const { fieldName, fieldType, fieldOptions, isRequired, details } = newest
    const type = nameOfType(fieldType)
    const objectTypeNames = definitionsWithSameName(newest, context).map(
      ({ entityType }) => objectTypeByEntity[entityType],
    )
    return {
      ...(storedFieldValues(details, storedFields) as {
        group_name: string
        weight: number
        default: null
      }),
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
  create: input => [...new Set(requestedEntities(input))].map(entity => newField(input, entity)),
  createdFor: (bodies, stored) =>
    bodies.flatMap(
      ({ name }) => stored.findLast(({ newest }) => newest.fieldName === String(name).trim()) ?? [],
    ),
  update: ({ newest }, input, context) => {
    const definitions = definitionsWithSameName(newest, context)
    const wanted = input.object_types ?? input.content_types
    const countDiffers = wanted !== undefined && wanted.length !== definitions.length
    if (
      countDiffers ||
      wanted?.some(
        type => !definitions.some(definition => objectTypeByEntity[definition.entityType] === type),
      )
    )
      throw new WrongFields({
        object_types: ['The object types cannot be changed; delete this field and create another.'],
      })
    const { name, type, required, choices } = input
    const fieldType = type == null ? newest.fieldType : types[type][0]
    const set = {
      ...(name === undefined ? {} : { fieldName: name }),
      ...(type == null ? {} : { fieldType }),
      ...(required === undefined ? {} : { isRequired: required }),
      ...(choices === undefined || fieldType !== 'select' ? {} : { fieldOptions: choices }),
    }
    return definitions.map(({ id, revision, details }) => ({
      type: 'custom-field.update',
      id,
      ifRevision: revision,
      set: { ...set, ...detailsFromInput(input, details) },
    }))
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
  refusalErrors: ({ code }) =>
    code === 'custom-field-exists' ? { name: [`${NOUN} with this name already exists.`] } : null,
})

function mergedField(newest: CustomField): MergedField {
  return { id: newest.id, revision: newest.revision, newest }
}

/** All definitions with this name, in id order. */
function definitionsWithSameName(
  { fieldName }: CustomField,
  { reads }: Context,
): readonly CustomField[] {
  return reads
    .catalogue()
    .customFields()
    .filter(field => field.fieldName === fieldName)
}

/** Defaults to both addresses and prefixes. */
function requestedEntities({ object_types, content_types }: Input): readonly FieldEntity[] {
  const requested = object_types ?? content_types ?? Object.keys(entityByObjectType)
  return requested.flatMap(type => entityByObjectType[type] ?? [])
}

function newField(input: Input, entityType: FieldEntity): Command {
  const { name = '', type, required = false, choices } = input
  const fieldType = types[type ?? 'text'][0]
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

function nameOfType(fieldType: FieldType): TypeName {
  return fieldType === 'number' ? 'integer' : fieldType
}

// The second argument is an example request body for the API documentation.
export const customFieldRoutes = objectRoutes(customFieldKind, {
  name: 'rack',
  type: 'text',
  object_types: ['ipam.ipaddress', 'ipam.prefix'],
})
