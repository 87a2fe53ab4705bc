// Fields and filters that every NetBox object has. A "kind" is the definition of one object type, such as prefixes.

import { Type } from '@sinclair/typebox'
import type { CustomFieldChanges, CustomFields, FieldEntity } from '../../../ledger/index.js'
import { timestamp } from '../../answer/timestamps.js'
import { type Context, urlOf } from './context.js'
import { WrongValue } from './errors.js'
import { type Field, readOnlyField, text } from './fields.js'
import {
  byNumber,
  bySearch,
  byText,
  byTime,
  type Filter,
  type FilterTable,
  matcher,
} from './filters.js'
import type { AnyKind, StoredObject } from './object-kind.js'
import type { ListQuery } from './query.js'
import { presentPlainTags, slugsOf, tagListField } from './tag-references.js'

const DESCRIPTION_CHARACTERS_MAX = 4096
const COMMENTS_CHARACTERS_MAX = 1000

/** Custom fields that store NetBox's built-in fields or our own markers; left out of `custom_fields`. */
const builtInFields: ReadonlySet<string> = new Set([
  'comments',
  'made_as',
  'is_pool',
  'mark_populated',
  'mark_utilized',
  'nat_inside',
  'date_added',
  'mask_length',
  'assigned_object_type',
  'assigned_object_id',
  'vlan',
])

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
  kind: AnyKind,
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
    ...kind.show(item, context),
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

/** The object's custom fields, plus null for each defined field that it lacks. */
function shownCustomFields(
  values: CustomFields,
  entity: FieldEntity | undefined,
  { reads }: Context,
): ResponseObject {
  const defined = reads
    .catalogue()
    .customFields()
    .filter(field => field.entityType === entity)
  const all = {
    ...Object.fromEntries(defined.map(({ fieldName }) => [fieldName, null])),
    ...values,
  }
  return Object.fromEntries(Object.entries(all).filter(([name]) => !builtInFields.has(name)))
}

/** The common filters plus the kind's own. `filterNamed` handles `cf_NAME`. */
export function filtersOf(kind: AnyKind): FilterTable<StoredObject> {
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
      requiresAll: true,
    },
    created: byTime((item, context) => common(item, context).createdMs),
    last_updated: byTime((item, context) => common(item, context).updatedMs()),
    ...kind.filters,
  }
}

/** Builds the predicate for the query's filters. @throws ApiError 400 for an unknown filter, even an empty one */
export function matcherOf(kind: AnyKind, query: ListQuery, context: Context) {
  const table = filtersOf(kind)
  const lookUpFilter = (name: string) => filterNamed(kind, table, name)
  // Filters given without a value filter nothing. This call only validates their names.
  matcher(lookUpFilter, new Map(query.emptyFilters.map(name => [name, []])), context)
  return matcher(lookUpFilter, query.filters, context)
}

function filterNamed(kind: AnyKind, table: FilterTable<StoredObject>, name: string) {
  if (Object.hasOwn(table, name)) return table[name]
  const field = /^cf_(.+)$/.exec(name)?.[1]
  if (field === undefined) return undefined
  const filter: Filter<StoredObject> = {
    kind: 'text',
    read: (item, context) => {
      const { customFields } = kind.common(item, context)
      return Object.hasOwn(customFields, field) ? String(customFields[field]) : null
    },
  }
  return filter
}
