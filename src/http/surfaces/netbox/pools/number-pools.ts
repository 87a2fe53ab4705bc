// VLAN groups and ASN ranges, backed by number pools. NetBox's name is the pool's title. Its slug is the pool's
// name, or the custom field `slug` where the two differ: names are unique, but slugs only within a site.

import type { NumberKind, NumberPool, Result } from '../../../../ledger/index.js'
import { qualifiedPoolName, slugOf, storedFieldsOf, tagValue } from '../../../../lib/index.js'
import { expectResult } from '../../../../service/index.js'
import { isSlug } from '../../../commands/catalogue-entries.js'
import { poolChangesOf } from '../../../commands/number-commands.js'
import type { Context } from '../context.js'
import { changedDetails, userDetails } from '../details.js'
import { notFound, WrongFields } from '../errors.js'
import { type FieldTable, text } from '../fields.js'
import { byText, type FilterTable } from '../lists/filters.js'
import { type AnyKind, defineKind } from '../object-kind.js'
import { referenceFilters } from '../tag-references.js'
import { existsOrIsPlanned, isHiddenPool, type NumberBody, poolsOf } from './numbers.js'

const NAME_CHARACTERS_MAX = 100
const storedFields = storedFieldsOf.pool

/** What distinguishes VLAN groups from ASN ranges. */
export type PoolKindOptions = {
  readonly kind: Extract<NumberKind, 'vlan' | 'asn'>
  readonly path: string
  readonly noun: string
  readonly nouns: string
  /** In addition to name and slug. */
  readonly fields: FieldTable
  readonly filters?: FilterTable<NumberPool>
  /** The first and last number in the request; undefined where omitted. */
  readonly requestedRange: (input: NumberBody) => readonly (number | undefined)[]
  /** The default range; null if the request must give one. */
  readonly defaultRange: readonly [number, number] | null
  /** Builds the response fields that only this type has. */
  readonly show: (pool: NumberPool, context: Context) => { readonly [field: string]: unknown }
}

type Input = NumberBody & { readonly slug?: string; readonly scope_id?: string | null }

/** Defines the NetBox object type for one kind of pool. */
export function definePoolKind(objects: PoolKindOptions): AnyKind {
  const { kind, path, noun, nouns, requestedRange, defaultRange } = objects
  /** NetBox sends the site as `scope_id`. */
  const detailChanges = (pool: NumberPool | null, input: Input) => {
    const { scope_id: site } = input
    const withSite = site === undefined ? input : { ...input, site }
    return changedDetails(pool?.details ?? null, withSite, storedFields)
  }
  const slugErrors = { slug: [`${noun} with this slug already exists.`] }
  const poolWithSlug = (slug: string, site: string | null, context: Context) =>
    [...poolsOf(kind, context)].find(
      pool => !isHiddenPool(pool) && slugOfPool(pool) === slug && siteOf(pool) === site,
    )
  return defineKind<NumberPool, FieldTable>({
    path,
    noun,
    nouns,
    fields: {
      name: text(NAME_CHARACTERS_MAX, true),
      slug: text(NAME_CHARACTERS_MAX),
      ...objects.fields,
    },
    customFieldsOf: `${kind}-pool`,
    unique: ['slug'],
    brief: ['name', 'slug', ...(kind === 'vlan' ? ['vlan_count'] : [])],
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
      ...objects.show(pool, context),
    }),
    create: (body, context) => {
      const { name: title = '', slug: givenSlug, ...input } = body as Input
      const [slug, site] = [givenSlug || slugOf(title), input.scope_id ?? null]
      // The name of a duplicate is left for the ledger to refuse, because the request may be a retry.
      const name =
        poolWithSlug(slug, site, context)?.name ??
        (existsOrIsPlanned(slug, context) ? qualifiedPoolName(slug, site, kind) : slug)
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
        details: { title, ...detailChanges(null, name === slug ? input : { ...input, slug }) },
      }
    },
    update: (pool, body, context) => {
      const { name: title, slug, ...input } = body as Input
      const [start = pool.rangeStart, end = pool.rangeEnd] = requestedRange(input)
      const { scope_id: site = siteOf(pool) } = input
      const isMoved = Boolean(slug) || site !== siteOf(pool)
      const other = isMoved ? poolWithSlug(slug || slugOfPool(pool), site, context) : undefined
      if (other !== undefined && other.id !== pool.id) throw new WrongFields(slugErrors)
      const { description } = input
      const set = {
        ...(title === undefined ? {} : { title }),
        ...(description === undefined ? {} : { description: description || null }),
        ...poolChangesOf(pool, { range_start: start, range_end: end }),
        ...detailChanges(pool, slug ? { ...input, slug } : input),
      }
      return [{ type: 'number-pool.update', name: pool.name, ifRevision: pool.revision, set }]
    },
    hasContents: true,
    remove: (id, ifRevision, context, withContents) => {
      const pool = poolWithId(id, kind, context)
      if (pool === null) throw notFound(noun)
      // The command names the pool, and another one may have that name by the time it is applied.
      return {
        type: 'number-pool.delete',
        name: pool.name,
        ifRevision: ifRevision ?? pool.revision,
        unlessUsed: true,
        ...(withContents && { withContents }),
      }
    },
    fromResult: (result: Result) => expectResult(result, 'number-pool').pool,
    refusalErrors: ({ code }) => (code === 'pool-exists' ? slugErrors : null),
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

export function slugOfPool({ name, details }: NumberPool): string {
  const slug = String(details?.customFields.slug ?? name)
  return isSlug(slug) ? slug : slugOf(slug)
}

/** The value of the pool's `site` tag. */
export function siteOf({ details }: NumberPool): string | null {
  return tagValue(details?.tags ?? [], 'site')
}
