// /api/extras/custom-fields/: one definition for several kinds of object. The ledger has one for addresses and one for networks; those
// of one name are shown as one.
import { Type } from '@sinclair/typebox'
import type { Command, CustomField, FieldEntity, FieldType, Result } from '../../../ledger/index.js'
import { resultOf } from '../../commands/submit.js'
import type { Context } from './context.js'
import { changedDetails, keptValues, ownDetails } from './details.js'
import { notFound, WrongFields, WrongValue } from './errors.js'
import { choice, derived, flag, listOfTexts, shownChoice, text, wholeNumber } from './fields.js'
import { byText } from './filters.js'
import { defineKind, type SaidOf } from './object-kind.js'
import { objectRoutes } from './object-routes.js'

const NOUN = 'Custom field'
const NAME_CHARACTERS_MAX = 50
const USUAL_WEIGHT = 100

/** What clients call kinds of objects that have custom fields with a type here. */
const entities: { readonly [type: string]: FieldEntity } = {
  'ipam.ipaddress': 'ip',
  'ipam.prefix': 'subnet',
}
const typeOf: { readonly [Entity in FieldEntity]: string } = {
  ip: 'ipam.ipaddress',
  subnet: 'ipam.prefix',
}

const types = {
  text: ['text', 'string'],
  integer: ['number', 'integer'],
  boolean: ['boolean', 'boolean'],
  date: ['date', 'string'],
  select: ['select', 'string'],
} as const
type TypeName = keyof typeof types

/** Those of one name: the newest gives the id. */
type Joined = {
  readonly id: number
  readonly revision: number
  readonly newest: CustomField
}

const objectTypes = listOfTexts(given => {
  const known = given.filter(type => Object.hasOwn(entities, type))
  if (known.length > 0) return known
  throw new WrongValue(`Only these have fields with a type: ${Object.keys(entities).join(', ')}.`)
})

const kept = {
  ...{ group_name: '', weight: USUAL_WEIGHT, default: null },
}

const fields = {
  object_types: objectTypes,
  /** As clients of NetBox before 4.0 name them. */
  content_types: objectTypes,
  type: choice(Object.keys(types) as TypeName[]),
  data_type: derived(Type.String()),
  name: text(NAME_CHARACTERS_MAX, true),
  label: text(NAME_CHARACTERS_MAX),
  group_name: text(NAME_CHARACTERS_MAX),
  required: flag(),
  weight: wholeNumber({}),
  default: derived(Type.Null()),
  /** Of a select. */
  choices: listOfTexts(given => given),
  choice_set: derived(Type.Null()),
}
type Said = SaidOf<typeof fields>

export const customFieldKind = defineKind({
  path: 'extras/custom-fields',
  noun: NOUN,
  nouns: 'Custom fields',
  fields,
  brief: ['name'],
  filters: {
    name: byText(({ newest }: Joined) => newest.fieldName),
    type: byText(({ newest }: Joined) => nameOfType(newest.fieldType)),
  },
  find: (id, context) => {
    const newest = context.reads.catalogue().customField(id)
    return newest === null || namesakes(newest, context).at(-1)?.id !== id ? null : joined(newest)
  },
  sortedBy: ({ newest }) => newest.fieldName,
  all: context => {
    const newest = context.reads
      .catalogue()
      .customFields()
      .filter(field => namesakes(field, context).at(-1)?.id === field.id)
    return newest.map(joined)
  },
  common: ({ newest }) => {
    const { description, ...customFields } = ownDetails(newest.details, kept).customFields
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
    const objects = namesakes(newest, context).map(({ entityType }) => typeOf[entityType])
    return {
      ...(keptValues(details, kept) as { group_name: string; weight: number; default: null }),
      object_types: objects,
      content_types: objects,
      type: shownChoice(type),
      data_type: types[type][1],
      name: fieldName,
      label: details?.title ?? '',
      required: isRequired,
      choices: fieldOptions ?? [],
      choice_set: null,
    }
  },
  create: said => newField(said, entitiesIn(said)[0] ?? 'ip'),
  createRest: ({ newest }, said) =>
    entitiesIn(said)
      .filter(entity => entity !== newest.entityType)
      .map(entity => newField(said, entity)),
  update: ({ newest }, said, context) => {
    const own = namesakes(newest, context)
    const wanted = said.object_types ?? said.content_types
    const isOther = wanted !== undefined && wanted.length !== own.length
    if (isOther || wanted?.some(type => !own.some(one => typeOf[one.entityType] === type)))
      throw new WrongFields({ object_types: ['They stay; delete this field and create another.'] })
    const { name, type, required, choices } = said
    const set = {
      ...(name === undefined ? {} : { fieldName: name }),
      ...(type == null ? {} : { fieldType: types[type][0] }),
      ...(required === undefined ? {} : { isRequired: required }),
      ...(choices === undefined || newest.fieldType !== 'select' ? {} : { fieldOptions: choices }),
    }
    return own.map(({ id, revision, details }) => ({
      type: 'custom-field.update',
      id,
      ifRevision: revision,
      set: { ...set, ...detailsIn(said, details) },
    }))
  },
  remove: (id, ifRevision, context) => {
    const newest = context.reads.catalogue().customField(id)
    if (newest === null) throw notFound(NOUN)
    // The newest first: its revision is the one that clients know.
    return namesakes(newest, context)
      .toReversed()
      .map(field => {
        return {
          type: 'custom-field.delete',
          id: field.id,
          ifRevision: field.id === id ? ifRevision : null,
        }
      })
  },
  made: (result: Result) => joined(resultOf(result, 'custom-field').field),
  refused: ({ code }) =>
    code === 'custom-field-exists' ? { name: [`${NOUN} with this name already exists.`] } : null,
})

function joined(newest: CustomField): Joined {
  return { id: newest.id, revision: newest.revision, newest }
}

/** Itself included; in id order. */
function namesakes({ fieldName }: CustomField, { reads }: Context): readonly CustomField[] {
  return reads
    .catalogue()
    .customFields()
    .filter(field => field.fieldName === fieldName)
}

/** Without any word about it, it is for both. */
function entitiesIn({ object_types, content_types }: Said): readonly FieldEntity[] {
  const given = object_types ?? content_types ?? Object.keys(entities)
  return given.flatMap(type => entities[type] ?? [])
}

function newField(said: Said, entityType: FieldEntity): Command {
  const { name = '', type, required = false, choices } = said
  const fieldType = types[type ?? 'text'][0]
  return {
    type: 'custom-field.create',
    entityType,
    fieldName: name,
    fieldType,
    isRequired: required,
    fieldOptions: fieldType === 'select' ? (choices ?? []) : null,
    details: detailsIn(said, null),
  }
}

function detailsIn(said: Said, old: CustomField['details']) {
  const { label, description } = said
  const changes = changedDetails(old, said, kept)
  const about = description === undefined ? {} : { description: description || null }
  const customFields = { ...changes.customFields, ...about }
  return { ...changes, customFields, ...(label === undefined ? {} : { title: label || null }) }
}

function nameOfType(fieldType: FieldType): TypeName {
  return fieldType === 'number' ? 'integer' : fieldType
}

export const customFieldRoutes = objectRoutes(customFieldKind, {
  ...{ name: 'rack', type: 'text' },
  object_types: ['ipam.ipaddress', 'ipam.prefix'],
})
