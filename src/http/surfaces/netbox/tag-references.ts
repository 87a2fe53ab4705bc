// References ("links") to tenants, sites, roles and tags. They are nested objects in responses, and are stored as tags
// such as `tenant=acme`. An `CatalogueEntry` is the tenant, site, role or plain tag that a stored tag stands for. "Shown" means
// as it appears in a response.

import { Type } from '@sinclair/typebox'
import { type EntryKey, isPlain, type ReferenceKey, referencePaths } from '../../../lib/index.js'
import { prepareTagUses } from '../../../service/index.js'
import {
  allEntriesOf,
  type CatalogueEntry,
  entriesOf,
  entryNamed,
  entryWithId,
} from '../../commands/catalogue-entries.js'
import { type Context, urlOf } from './context.js'
import { WrongValue } from './errors.js'
import { choice, type Field, readOnlyField } from './fields.js'
import { byChoice } from './lists/field-filters.js'
import { slugsFor } from './lists/filter-values.js'
import {
  absentFilters,
  byNumber,
  byText,
  type FilterTable,
  type ValueParser,
} from './lists/filters.js'

const TAG_PATH = 'extras/tags'
/** NetBox's default tag color. */
export const DEFAULT_TAG_COLOR = '#9e9e9e'

type Tagged = { readonly tags: readonly string[] }

/** A reference, given as an id or as an object with an id, slug or name. It parses to the tag's value, or null. */
export function referenceField(key: ReferenceKey): Field<string | null> {
  const read = (value: unknown, context: Context) => {
    if (value === null || value === '') return null
    return resolveEntry(value, key, context).tag.slice(key.length + 1)
  }
  return {
    responseSchema: referenceResponseSchema,
    requestSchema: referenceRequestSchema,
    isRequired: false,
    read,
  }
}

export const referenceRequestSchema = Type.Unsafe<object>({
  description: 'An id, or an object with a slug or name.',
})
export const referenceResponseSchema = Type.Unsafe<object>(
  Type.Object({}, { nullable: true, additionalProperties: true }),
)

/** Parses to tag names. A list in a request replaces the existing plain tags. */
export const tagListField: Field<readonly string[]> = {
  responseSchema: Type.Array(Type.Object({}, { additionalProperties: true })),
  requestSchema: Type.Array(Type.Unsafe<object>({ description: 'An id, or an object.' })),
  isRequired: false,
  read: (value, context) => {
    if (!Array.isArray(value)) throw new WrongValue('Expected a list of items.')
    return value.map(reference => resolveEntry(reference, null, context).tag)
  },
}

export type NestedReference = {
  readonly id: number
  readonly slug: string
  readonly [field: string]: unknown
}

/** The nested response object for the `key=…` tag, or null if there is no such tag. */
export function presentReference(
  key: ReferenceKey,
  tags: readonly string[],
  context: Context,
): NestedReference | null {
  const entry = linkedEntry(tags, key, context)
  if (entry === null) return null
  const { id, name, slug, description } = entry
  const url = urlOf(context, referencePaths[key], id)
  return { id, url, display: name, name, slug, description: description ?? '' }
}

/** The nested response objects for the plain tags: those that store neither a reference nor a field like `status`. */
export function presentPlainTags(tags: readonly string[], context: Context): readonly object[] {
  return tags.filter(isPlain).map(tag => {
    const { id, name, slug, color } = entryNamed(tag, context)
    const url = urlOf(context, TAG_PATH, id)
    const digits = (color ?? DEFAULT_TAG_COLOR).slice(1)
    return { id, url, display_url: url, display: name, name, slug, color: digits }
  })
}

const SITE_SCOPE_TYPE = 'dcim.site'

/** The scope of a prefix or VLAN group. Only sites are supported. */
export const scopeFields = {
  scope_type: { ...choice([SITE_SCOPE_TYPE]), responseSchema: Type.String({ nullable: true }) },
  scope_id: { ...referenceField('site'), responseSchema: Type.Integer({ nullable: true }) },
  scope: readOnlyField(Type.Object({}, { additionalProperties: true, nullable: true })),
}

export function presentScope(tags: readonly string[], context: Context) {
  const site = presentReference('site', tags, context)
  return {
    scope_type: site === null ? null : SITE_SCOPE_TYPE,
    scope_id: site?.id ?? null,
    scope: site,
  }
}

/** What NetBox groups tenants and sites by. Nothing is in such a group here. */
const groupsByKey: { readonly [Key in ReferenceKey]?: readonly string[] } = {
  tenant: ['tenant_group'],
  site: ['region', 'site_group', 'location'],
}

/** Two filters per key: for example, `tenant` matches the slug or name and `tenant_id` the id. */
export function referenceFilters<Item = Tagged>(
  keys: readonly ReferenceKey[],
  tagsOf: (item: Item) => readonly string[] = item => (item as Tagged).tags,
): FilterTable<Item> {
  const filters = keys.map(key => {
    const linked = (item: Item, context: Context) => linkedEntry(tagsOf(item), key, context)
    return [
      [
        key,
        {
          ...byText<Item>((item, context) => linked(item, context)?.slug ?? null),
          parse: slugParser(key),
        },
      ],
      [`${key}_id`, byNumber<Item>((item, context) => linked(item, context)?.id ?? null)],
    ]
  })
  const groups = keys.flatMap(key => groupsByKey[key] ?? [])
  return { ...absentFilters(groups), ...Object.fromEntries(filters.flat()) }
}

/** Lets a filter take the name of a tag, tenant, site, role or RIR in place of its slug. */
export function slugParser(key: EntryKey): ValueParser {
  return async (values, context, isNegated) => {
    const { call, reads } = context
    await prepareTagUses(call.access)
    // Most values are the slug of an existing entry, which can be told without reading all entries.
    const isKnownSlug = (text: string): boolean => {
      const tag = key === null ? text : `${key}=${text}`
      const exists = reads.catalogue().tagNamed(tag) !== null || reads.tagUses().count(tag) > 0
      return exists && entryNamed(tag, context).slug === text
    }
    const others = values.filter(text => !isKnownSlug(text))
    const slugs = await slugsFor(others, () => allEntriesOf(key, context), context, isNegated)
    return [...values.filter(isKnownSlug), ...slugs]
  }
}

/** A client may look for any scope that NetBox has, although only sites are stored. */
const SCOPE_TYPES = [
  ...[
    SITE_SCOPE_TYPE,
    'dcim.region',
    'dcim.sitegroup',
    'dcim.location',
    'dcim.rack',
    'dcim.rackgroup',
  ],
  ...['virtualization.cluster', 'virtualization.clustergroup'],
]

/** The filters for the scope of a prefix or VLAN group. */
export function scopeFilters<Item>(tagsOf: (item: Item) => readonly string[]): FilterTable<Item> {
  return {
    scope_type: byChoice(
      (item, context) => presentScope(tagsOf(item), context).scope_type,
      SCOPE_TYPES,
    ),
    scope_id: byNumber((item, context) => presentScope(tagsOf(item), context).scope_id),
  }
}

/** The entries of the plain tags, for the filters `tag` and `tag_id`. */
export function plainEntries(tags: readonly string[], context: Context): readonly CatalogueEntry[] {
  return tags.filter(isPlain).map(tag => entryNamed(tag, context))
}

export function slugsOf(tags: readonly string[], context: Context): readonly string[] {
  return plainEntries(tags, context).map(({ slug }) => slug)
}

function linkedEntry(
  tags: readonly string[],
  key: ReferenceKey,
  context: Context,
): CatalogueEntry | null {
  const tag = tags.find(candidate => candidate.startsWith(`${key}=`))
  return tag === undefined ? null : entryNamed(tag, context)
}

/** @throws WrongValue */
function resolveEntry(value: unknown, key: EntryKey, context: Context): CatalogueEntry {
  const { reference, givenFields } = parseReference(value, ['id', 'slug', 'name'])
  const { id } = reference
  const names = [reference.name, reference.slug].filter(name => typeof name === 'string')
  const entries =
    typeof id === 'number' ? [entryWithId(id, key, context)] : entriesOf(key, context, names)
  // `entryWithId` also finds an entry by the id that it had before it was defined.
  const compared =
    typeof id === 'number' ? givenFields.filter(field => field !== 'id') : givenFields
  for (const entry of entries)
    if (entry !== null && compared.every(field => entry[field] === reference[field])) return entry
  throw referenceNotFound(reference, givenFields)
}

type Reference = { readonly [field: string]: unknown }

/** Parses a reference to another object. @param fields the fields that can identify it @throws WrongValue */
export function parseReference<Name extends string>(
  value: unknown,
  fields: readonly Name[],
): { readonly reference: Reference; readonly givenFields: readonly Name[] } {
  const reference = typeof value === 'number' ? { id: value } : value
  if (typeof reference !== 'object' || reference === null)
    throw new WrongValue('It must be an id, or an object such as {"slug": "…"}.')
  const givenFields = fields.filter(field => (reference as Reference)[field] != null)
  if (givenFields.length === 0) throw referenceNotFound({}, [])
  return { reference: reference as Reference, givenFields }
}

/** The only object that a reference matches. @throws WrongValue */
export function onlyMatch<Item>(
  matches: readonly Item[],
  { reference, givenFields }: ReturnType<typeof parseReference<string>>,
): Item {
  const [only, another] = matches
  if (only === undefined) throw referenceNotFound(reference, givenFields)
  if (another === undefined) return only
  throw new WrongValue('Multiple objects match the provided attributes; give its id.')
}

export function referenceNotFound(
  reference: Reference,
  givenFields: readonly string[],
): WrongValue {
  const input = givenFields.map(field => `${field} ${reference[field]}`).join(' and ')
  return new WrongValue(`Related object not found using ${input || `no id, slug or name`}.`)
}
