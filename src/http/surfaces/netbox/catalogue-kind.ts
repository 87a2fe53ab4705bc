// Builds the NetBox object types for tenants, sites, roles, RIRs and tags. All are stored as tags (`tenant=acme`), each
// with an entry in the tag catalogue that holds its id, title and details.

import type { Command, DetailChanges, Result } from '../../../ledger/index.js'
import type { EntryKey, StoredFieldDefaults } from '../../../lib/index.js'
import { slugOf } from '../../../lib/index.js'
import { expectResult, prepareTagUses } from '../../../service/index.js'
import {
  type CatalogueEntry,
  entriesOf,
  entryOf,
  entryWithId,
  isSlug,
  repeatsDefinedName,
} from '../../commands/catalogue-entries.js'
import type { Context } from './context.js'
import { changedDetails, storedFieldFilters, storedFieldValues, userDetails } from './details.js'
import { WrongFields, WrongValue } from './errors.js'
import { type Field, type FieldTable, text } from './fields.js'
import { byText, type FilterTable } from './lists/filters.js'
import { type AnyKind, defineKind } from './object-kind.js'
import { presentTagCounts, type TagCountName, tagCountFields } from './tag-counts.js'

const NAME_CHARACTERS_MAX = 100
const WEIGHT_DIGITS = 10

export type CatalogueKindOptions = {
  /** The part of the tag before `=`, such as `tenant`; null for plain tags. */
  readonly key: EntryKey
  readonly path: string
  /** NetBox's name for the type; `nouns` is its plural. */
  readonly noun: string
  readonly nouns: string
  /** In addition to name and slug. */
  readonly fields: FieldTable
  /** The fields that count related objects. */
  readonly counts: readonly TagCountName[]
  /** The fields of the brief form, in addition to name and slug. */
  readonly brief?: readonly string[]
  /** NetBox fields that are stored as custom fields, with their defaults. */
  readonly storedFields: StoredFieldDefaults
  readonly filters?: FilterTable<CatalogueEntry>
  /** Builds the response fields that only this type has. */
  readonly show?: (entry: CatalogueEntry, context: Context) => { readonly [field: string]: unknown }
}

type Input = { readonly [field: string]: unknown } & {
  readonly name?: string
  readonly slug?: string
  readonly description?: string
  readonly color?: string | null
  readonly comments?: string
  readonly custom_fields?: DetailChanges['customFields']
  readonly tags?: readonly string[]
  readonly tenant?: string | null
  readonly status?: string | null
}

const slug: Field<string> = {
  ...text(NAME_CHARACTERS_MAX),
  read: (value, context) => {
    const input = text(NAME_CHARACTERS_MAX).read(value, context)
    if (input === '' || isSlug(input) || input === slugOf(input)) return input
    throw new WrongValue('Enter a valid “slug”: letters, digits, - and _.')
  },
}

export function defineCatalogueKind(kind: CatalogueKindOptions): AnyKind {
  const { key, path, noun, nouns, storedFields, counts, brief = [] } = kind
  const prefix = key === null ? '' : `${key}=`
  const tagOf = ({ name = '', slug: input = '' }: Input) => `${prefix}${input || slugOf(name)}`
  const detailsOf = (entry: CatalogueEntry | null, input: Input): DetailChanges => ({
    ...(input.name === undefined ? {} : { title: input.name }),
    ...changedDetails(entry?.details ?? null, input, storedFields),
  })
  const createCommand = ({ name, description = '', color = null, ...input }: Input): Command => ({
    type: 'tag.create',
    name: tagOf({ name: name ?? '', ...input }),
    color,
    description: description || null,
    details: detailsOf(null, { name: name ?? '', ...input }),
  })
  return defineKind<CatalogueEntry, FieldTable>({
    path,
    noun,
    nouns,
    fields: {
      name: text(NAME_CHARACTERS_MAX, true),
      slug,
      ...kind.fields,
      ...tagCountFields(counts),
    },
    ...(key === null ? {} : { customFieldsOf: `${key}-tag` as const }),
    unique: ['slug'],
    // The fields of NetBox's short form of an object (`?brief=1`).
    brief: ['name', 'slug', ...brief],
    filters: {
      name: byText(({ name }) => name),
      slug: byText(entry => entry.slug),
      ...storedFieldFilters(storedFields),
      ...kind.filters,
    },
    prepareRead: ({ call }) => prepareTagUses(call.access),
    find: (id, context) => entryWithId(id, key, context),
    defaultSortKey: ({ name, details }) => {
      const { weight } = storedFieldValues(details, storedFields)
      return weight === undefined ? name : `${String(weight).padStart(WEIGHT_DIGITS, '0')} ${name}`
    },
    all: (context, filters) => {
      const entries = [...entriesOf(key, context, filters.get('name') ?? filters.get('slug'))]
      // A client that looks up a name expects one result. Objects still link to the other entry by its id and slug.
      const listsAll = key === null || key === 'rir' || filters.has('slug') || filters.has('id')
      return listsAll ? entries : entries.filter(entry => !repeatsDefinedName(entry, key, context))
    },
    common: ({ name, description, details, createdMs, updatedMs }) => ({
      display: name,
      description,
      ...userDetails(details, storedFields),
      createdMs,
      updatedMs: () => updatedMs,
    }),
    show: (entry, context) => {
      const { name, slug, details } = entry
      return {
        name,
        slug,
        ...storedFieldValues(details, storedFields),
        ...kind.show?.(entry, context),
        ...presentTagCounts(counts, entry.tag, context.reads),
      }
    },
    create: input => createCommand(input as Input),
    update: (entry, input) => {
      const { name = entry.name, slug = entry.slug, description, color } = input as Input
      // Revision 0 means that the tag is in use but not in the catalogue yet, so create its entry under the same name.
      if (entry.revision === 0) {
        if (slug !== entry.slug)
          throw new WrongFields({ slug: ['It is in use and cannot be changed.'] })
        return [{ ...createCommand({ ...(input as Input), name }), name: entry.tag } as Command]
      }
      const set = {
        ...(slug === entry.slug || slug === '' ? {} : { name: `${prefix}${slug}` }),
        ...(description === undefined ? {} : { description: description || null }),
        ...(color === undefined ? {} : { color }),
        ...detailsOf(entry, input as Input),
      }
      if (Object.keys(set).length === 0) return []
      return [{ type: 'tag.update', id: entry.id, ifRevision: entry.revision, set }]
    },
    remove: (id, ifRevision) => ({ type: 'tag.delete', id, ifRevision }),
    fromResult: (result: Result) => entryOf(expectResult(result, 'tag').tag),
    refusalErrors: (refusal, { call }) => {
      if (refusal.code === 'tag-exists') return { slug: [`${noun} with this slug already exists.`] }
      if (refusal.code !== 'tag-in-use' || call.request.method === 'DELETE') return null
      return { slug: [`It cannot be changed while in use; objects using it: ${refusal.uses}.`] }
    },
  })
}
