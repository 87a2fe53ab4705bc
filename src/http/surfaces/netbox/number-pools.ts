// VLAN groups and ASN ranges, backed by number pools. NetBox's slug is the pool's name; NetBox's name is its title.

import type { NumberKind, NumberPool, Result } from '../../../ledger/index.js'
import { expectResult } from '../../../service/index.js'
import { isSlug, slugOf } from './catalogue-entries.js'
import type { Context } from './context.js'
import {
  changedDetails,
  type StoredFieldDefaults,
  storedFieldValues,
  userDetails,
} from './details.js'
import { notFound, WrongFields } from './errors.js'
import { type FieldTable, text } from './fields.js'
import { byText, type FilterTable } from './filters.js'
import { isHiddenPool, type NumberBody, poolsOf } from './numbers.js'
import { type AnyKind, defineKind } from './object-kind.js'
import { referenceFilters } from './tag-references.js'

const NAME_CHARACTERS_MAX = 100

/** What distinguishes VLAN groups from ASN ranges. */
export type PoolKindOptions = {
  readonly kind: Extract<NumberKind, 'vlan' | 'asn'>
  readonly path: string
  readonly noun: string
  readonly nouns: string
  /** In addition to name and slug. */
  readonly fields: FieldTable
  readonly filters?: FilterTable<NumberPool>
  /** NetBox fields that are stored as custom fields, with their defaults. */
  readonly storedFields?: StoredFieldDefaults
  /** The first and last number in the request; undefined where omitted. */
  readonly requestedRange: (input: NumberBody) => readonly (number | undefined)[]
  /** The default range; null if the request must give one. */
  readonly defaultRange: readonly [number, number] | null
  /** Builds the response fields that only this type has. */
  readonly show: (pool: NumberPool, context: Context) => { readonly [field: string]: unknown }
}

type Input = NumberBody & { readonly slug?: string }

/** Defines the NetBox object type for one kind of pool. */
export function definePoolKind(objects: PoolKindOptions): AnyKind {
  const { kind, path, noun, nouns, storedFields = {}, requestedRange, defaultRange } = objects
  /** NetBox sends the site as `scope_id`. */
  const detailChanges = (pool: NumberPool | null, input: Input) => {
    const { scope_id: site } = input as { readonly scope_id?: string | null }
    const withSite = site === undefined ? input : { ...input, site }
    return changedDetails(pool?.details ?? null, withSite, storedFields)
  }
  return defineKind<NumberPool, FieldTable>({
    path,
    noun,
    nouns,
    fields: {
      name: text(NAME_CHARACTERS_MAX, true),
      slug: text(NAME_CHARACTERS_MAX),
      ...objects.fields,
    },
    unique: ['slug'],
    brief: ['name', 'slug'],
    filters: {
      name: byText(nameOf),
      slug: byText(slugOfPool),
      ...referenceFilters<NumberPool>(
        ['tenant', 'site', 'rir'],
        ({ details }) => details?.tags ?? [],
      ),
      ...objects.filters,
    },
    find: (id, context) => poolWithId(id, kind, context),
    defaultSortKey: nameOf,
    all: context => [...poolsOf(kind, context)].filter(pool => !isHiddenPool(pool)),
    common: pool => ({
      display: nameOf(pool),
      description: pool.description,
      ...userDetails(pool.details, storedFields),
      createdMs: pool.createdMs,
      updatedMs: () => pool.updatedMs,
    }),
    show: (pool, context) => ({
      name: nameOf(pool),
      slug: slugOfPool(pool),
      ...storedFieldValues(pool.details, storedFields),
      ...objects.show(pool, context),
    }),
    create: body => {
      const { name: title = '', slug = '', ...input } = body as Input
      const name = slug || slugOf(title)
      const [rangeStart = defaultRange?.[0], rangeEnd = defaultRange?.[1]] = requestedRange(input)
      if (rangeStart === undefined || rangeEnd === undefined)
        throw new WrongFields({ start: ['This field is required.'] })
      return {
        type: 'number-pool.create',
        name,
        description: input.description || null,
        kind,
        format: null,
        // Pools with the same `administrator` share one number space: VLAN ids are unique per group, and AS numbers
        // globally.
        administrator: kind === 'vlan' ? name : null,
        rangeStart,
        rangeEnd,
        details: { title, ...detailChanges(null, input) },
      }
    },
    update: (pool, body) => {
      const { name: title, slug, ...input } = body as Input
      const [start = pool.rangeStart, end = pool.rangeEnd] = requestedRange(input)
      if (start !== pool.rangeStart || end !== pool.rangeEnd)
        throw new WrongFields({ __all__: ['The range cannot be changed; create another one.'] })
      if (slug && slug !== slugOfPool(pool))
        throw new WrongFields({ slug: ['The slug cannot be changed, but the name can.'] })
      const { description } = input
      const set = {
        ...(title === undefined ? {} : { title }),
        ...(description === undefined ? {} : { description: description || null }),
        ...detailChanges(pool, input),
      }
      return [{ type: 'number-pool.update', name: pool.name, ifRevision: pool.revision, set }]
    },
    remove: (id, ifRevision, context) => {
      const pool = poolWithId(id, kind, context)
      if (pool === null) throw notFound(noun)
      // The command names the pool, and another one may have that name by the time it is applied.
      return {
        type: 'number-pool.delete',
        name: pool.name,
        ifRevision: ifRevision ?? pool.revision,
      }
    },
    fromResult: (result: Result) => expectResult(result, 'number-pool').pool,
    refusalErrors: refusal => {
      if (refusal.code !== 'pool-exists') return null
      return { slug: [`${noun} with this slug already exists.`] }
    },
  })
}

/** null also for a hidden pool, which holds the numbers that are in no user-created pool. */
export function poolWithId(id: number, kind: NumberKind, { reads }: Context): NumberPool | null {
  const pool = reads.rows.numberPools.byKey(id)
  return pool === null || pool.kind !== kind || isHiddenPool(pool) ? null : pool
}

export function nameOf({ name, details }: NumberPool): string {
  return details?.title ?? name
}

export function slugOfPool({ name }: NumberPool): string {
  return isSlug(name) ? name : slugOf(name)
}
