// Fields and filters that every NetBox object has. A "kind" is the definition of one object type, such as prefixes.

import { Type } from '@sinclair/typebox'
import type { CustomFieldChanges, CustomFields, FieldEntity } from '../../../ledger/index.js'
import { builtInFields } from '../../../lib/index.js'
import { timestamp } from '../../answer/timestamps.js'
import type { Body } from './bodies.js'
import { type Context, urlOf } from './context.js'
import { WrongValue } from './errors.js'
import { type Field, optionsOf, readOnlyField, text } from './fields.js'
import { customFieldFilter, refuseMisspelledFields } from './lists/field-filters.js'
import { withParsedValues } from './lists/filter-values.js'
import {
  absentFilters,
  byNumber,
  bySearch,
  byText,
  byTime,
  type FilterTable,
  matcher,
} from './lists/filters.js'
import type { ListQuery } from './lists/query.js'
import type { ShownKind, StoredObject } from './object-kind.js'
import {
  plainEntries,
  presentPlainTags,
  slugParser,
  slugsOf,
  tagListField,
} from './tag-references.js'

const DESCRIPTION_CHARACTERS_MAX = 4096
const COMMENTS_CHARACTERS_MAX = 1000
/** On any other object, such as an address, a custom field with one of these names is the user's own. */
const BUILT_IN_ONLY_FOR_NETWORKS: readonly string[] = ['vlan', 'date_added']

const customFields: Field<CustomFieldChanges> = {
  responseSchema: Type.Object({}, { additionalProperties: true }),
  requestSchema: Type.Object({}, { additionalProperties: true }),
  isRequired: false,
  read: value => {
    if (typeof value !== 'object' || value === null || Array.isArray(value))
      throw new WrongValue('It must be an object: values by name.')
    for (const [name, fieldValue] of Object.entries(value))
      if (fieldValue !== null && !['string', 'number', 'boolean'].includes(typeof fieldValue))
        throw new WrongValue(`${name} must be a string, a number, true or false.`)
    return value as CustomFieldChanges
  },
}

/** `readOnlyField` fields are read-only. */
export const commonFields = {
  description: text(DESCRIPTION_CHARACTERS_MAX),
  comments: text(COMMENTS_CHARACTERS_MAX),
  tags: tagListField,
  custom_fields: customFields,
  owner: readOnlyField(Type.Null()),
  created: readOnlyField(Type.String()),
  last_updated: readOnlyField(Type.String()),
}
export type CommonFields = typeof commonFields

export const identifyingFields = {
  id: readOnlyField(Type.Integer()),
  url: readOnlyField(Type.String()),
  display_url: readOnlyField(Type.String()),
  display: readOnlyField(Type.String({ minLength: 1 })),
}

/** Builds the object's full response body. */
export function presentFullObject(
  kind: ShownKind,
  item: StoredObject,
  context: Context,
): ResponseObject {
  const common = kind.common(item, context)
  const url = urlOf(context, kind.path, item.id)
  return {
    id: item.id,
    url,
    display_url: url,
    display: common.display,
    ...withKnownChoices(kind, kind.show(item, context)),
    description: common.description ?? '',
    comments: common.customFields.comments ?? '',
    tags: presentPlainTags(common.tags, context),
    custom_fields: shownCustomFields(common.customFields, kind.customFieldsOf, context),
    owner: null,
    created: timestamp(common.createdMs),
    last_updated: timestamp(common.updatedMs()),
  }
}
/** An object as it appears in a response. */
export type ResponseObject = { readonly [field: string]: unknown }

/** Other APIs can store any status or role in a tag. One that NetBox lacks would make Go clients refuse the answer. */
function withKnownChoices({ fields }: ShownKind, shown: ResponseObject): ResponseObject {
  const unknown = ['status', 'role'].filter(name => {
    const value = (shown[name] as { readonly value?: string } | null)?.value
    return value !== undefined && optionsOf(fields[name])?.includes(value) === false
  })
  return { ...shown, ...Object.fromEntries(unknown.map(name => [name, null])) }
}

/** The object's custom fields, plus null for each defined field that it lacks. */
function shownCustomFields(
  values: CustomFields,
  entity: FieldEntity | undefined,
  context: Context,
): ResponseObject {
  // An aggregate is a prefix too.
  const entities = entity === 'aggregate' ? (['subnet', entity] as const) : [entity]
  const defined = entities.flatMap(one => definitionsFor(one, context))
  const all = {
    ...Object.fromEntries(defined.map(({ fieldName }) => [fieldName, null])),
    ...values,
  }
  const isNetwork = entity === 'subnet' || entity === 'aggregate'
  const isShown = (name: string): boolean =>
    !builtInFields.has(name) || (!isNetwork && BUILT_IN_ONLY_FOR_NETWORKS.includes(name))
  return Object.fromEntries(Object.entries(all).filter(([name]) => isShown(name)))
}

function definitionsFor(entity: FieldEntity | undefined, { reads }: Context) {
  return reads
    .catalogue()
    .customFields()
    .filter(field => field.entityType === entity)
}

/** Adds the default values of the custom fields that the body of a new object leaves out. */
export function withDefaultValues(input: Body, kind: ShownKind, context: Context): Body {
  const defaults = definitionsFor(kind.customFieldsOf, context).flatMap(
    ({ fieldName, details }) => {
      const value = details?.customFields.default
      return value === undefined ? [] : [[fieldName, value]]
    },
  )
  if (defaults.length === 0) return input
  const given = input.custom_fields as CustomFieldChanges | undefined
  return { ...input, custom_fields: { ...Object.fromEntries(defaults), ...given } }
}

/** The common filters plus the kind's own. `filterNamed` handles `cf_NAME`. */
export function filtersOf(kind: ShownKind): FilterTable<StoredObject> {
  const { common } = kind
  return {
    q: bySearch((item, context) => {
      const { display, description } = common(item, context)
      return [display, description]
    }),
    id: byNumber(({ id }) => id),
    description: byText((item, context) => common(item, context).description),
    tag: {
      ...byText((item, context) => slugsOf(common(item, context).tags, context)),
      parse: slugParser(null),
      requiresAll: true,
    },
    tag_id: {
      ...byNumber((item, context) =>
        plainEntries(common(item, context).tags, context).map(({ id }) => id),
      ),
      requiresAll: true,
    },
    ...absentFilters(['owner', 'owner_group', 'contact', 'contact_role', 'contact_group']),
    created: byTime((item, context) => common(item, context).createdMs),
    last_updated: byTime((item, context) => common(item, context).updatedMs()),
    ...kind.filters,
  }
}

/** Parses each filter's values as the type of its field. @throws ApiError 400 */
export async function parseFilters(
  kind: ShownKind,
  query: ListQuery,
  context: Context,
): Promise<ListQuery> {
  const table = filtersOf(kind)
  const parsed = await withParsedValues(
    query,
    name => filterNamed(kind, table, name, context),
    context,
  )
  refuseMisspelledFields(parsed, definitionsFor(kind.customFieldsOf, context))
  return parsed
}

/**
 * Builds the predicate for the query's filters.
 * @param query from `parseFilters`
 * @throws ApiError 400 for an unknown filter
 */
export function matcherOf(kind: ShownKind, query: ListQuery, context: Context) {
  const table = filtersOf(kind)
  const lookUpFilter = (name: string) => filterNamed(kind, table, name, context)
  return matcher(lookUpFilter, query.filters, context)
}

function filterNamed(
  kind: ShownKind,
  table: FilterTable<StoredObject>,
  name: string,
  context: Context,
) {
  if (Object.hasOwn(table, name)) return table[name]
  const field = /^cf_(.+)$/.exec(name)?.[1]
  if (field === undefined) return undefined
  const definition = definitionsFor(kind.customFieldsOf, context).find(
    ({ fieldName }) => fieldName === field,
  )
  return customFieldFilter(kind, field, definition)
}
