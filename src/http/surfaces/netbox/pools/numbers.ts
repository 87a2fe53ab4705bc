// Code shared by VLANs, AS numbers and route targets, which are all allocated from number pools.

import {
  type Command,
  formatNumber,
  type NumberClaim,
  type NumberKind,
  type NumberPool,
  type Result,
} from '../../../../ledger/index.js'
import {
  type HiddenPool,
  hiddenMarker,
  isMarkedHidden,
  type StoredFieldDefaults,
} from '../../../../lib/index.js'
import { allPages, expectResult, visitInSlices } from '../../../../service/index.js'
import type { Context } from '../context.js'
import { changedDetails, storedFieldValues, userDetails } from '../details.js'
import { type FieldErrors, notFound, WrongFields } from '../errors.js'
import type { FieldTable } from '../fields.js'
import type { FilterTable } from '../lists/filters.js'
import type { Page, Window } from '../lists/lists.js'
import type { ListQuery } from '../lists/query.js'
import { type AnyKind, defineKind } from '../object-kind.js'
import { referenceFilters } from '../tag-references.js'

/** An allocated number (`claim`) together with its pool. */
export type PooledNumber = {
  readonly id: number
  readonly revision: number
  readonly claim: NumberClaim
  readonly pool: NumberPool
}

/** An existing pool, or a hidden one that is created on demand. */
export type PoolChoice = { readonly pool: NumberPool } | { readonly hiddenPool: HiddenPool }

/** What differs between VLANs, AS numbers and route targets. */
export type NumberKindOptions = {
  readonly kind: Exclude<NumberKind, 'rd' | 'vni'>
  readonly path: string
  readonly noun: string
  /** The plural of `noun`. */
  readonly nouns: string
  readonly fields: FieldTable
  /** The fields of NetBox's brief form of the object. */
  readonly brief: readonly string[]
  readonly filters: FilterTable<PooledNumber>
  /** NetBox's built-in fields that are stored as custom fields, with their defaults. */
  readonly storedFields?: StoredFieldDefaults
  readonly display: (item: PooledNumber) => string
  readonly show: (item: PooledNumber, context: Context) => { readonly [field: string]: unknown }
  /** Picks the pool for a new number, and gives `value` in that pool's notation. @throws WrongFields */
  readonly placeOf: (
    input: NumberBody,
    context: Context,
  ) => { readonly choice: PoolChoice; readonly value: string }
  /** Returns an error for each immutable field that the update would change. */
  readonly immutableErrors: (item: PooledNumber, input: NumberBody) => FieldErrors
  /** The candidates for a list; by default, all numbers of the kind. */
  readonly all?: (context: Context, filters: ListQuery['filters']) => Iterable<PooledNumber | null>
  /** Name of the field that holds the number. */
  readonly field: string
}

export type NumberBody = Parameters<typeof changedDetails>[1] & {
  readonly name?: string
  readonly description?: string
  readonly [field: string]: unknown
}

/** Defines the NetBox object type for one kind of number. */
export function defineNumberKind(objects: NumberKindOptions): AnyKind {
  const { kind, path, noun, nouns, fields, brief, storedFields = {}, display, field } = objects
  /** Drops `name` if that field holds the number itself, as it does for route targets. */
  const withoutNumberName = ({ name, ...input }: NumberBody): NumberBody =>
    name === undefined || field === 'name' ? input : { ...input, name }
  return defineKind<PooledNumber, FieldTable>({
    path,
    noun,
    nouns,
    fields,
    brief,
    customFieldsOf: kind,
    permissions: { create: 'allocate', remove: 'release' },
    filters: {
      ...referenceFilters<PooledNumber>(['tenant', 'site', 'role', 'rir'], tagsOf),
      ...objects.filters,
    },
    page: async (filters, window, context) =>
      filters.size === 0 ? unfilteredPage(kind, window, context) : null,
    find: (id, context) => numberWithId(id, kind, context),
    defaultSortKey: ({ pool }) => pool.id,
    all: objects.all ?? (context => numbersOf(kind, context)),
    common: (item, { reads }) => {
      const { details, description, allocatedMs, revision } = item.claim
      return {
        display: display(item),
        description,
        ...userDetails(details, storedFields),
        createdMs: allocatedMs,
        updatedMs: () => reads.revisionTimeMs(revision) ?? allocatedMs,
      }
    },
    show: (item, context) => ({
      ...storedFieldValues(item.claim.details, storedFields),
      ...objects.show(item, context),
    }),
    create: (body, context) => {
      const { choice, value } = objects.placeOf(body as NumberBody, context)
      const input = withoutNumberName(body as NumberBody)
      if ('pool' in choice)
        return allocateNumberCommand(input, choice.pool.name, value, storedFields)
      const { hiddenPool } = choice
      const step = allocateNumberCommand(input, hiddenPool.name, value, storedFields)
      if (existsOrIsPlanned(hiddenPool.name, context)) return step
      const details = { customFields: hiddenMarker }
      const pool = {
        type: 'number-pool.create',
        description: null,
        ...hiddenPool,
        details,
      } as const
      return { type: 'transaction', steps: [pool, step] }
    },
    update: (item, body) => {
      const input = body as NumberBody
      const errors = objects.immutableErrors(item, input)
      if (Object.keys(errors).length > 0) throw new WrongFields(errors)
      const { name, description } = withoutNumberName(input)
      const { vid = item.claim.value } = input
      const set = {
        ...(vid === item.claim.value ? {} : { value: String(vid) }),
        ...(name === undefined ? {} : { name }),
        ...(description === undefined ? {} : { description: description || null }),
        ...changedDetails(item.claim.details, input, storedFields),
      }
      return [{ type: 'number.update', ...poolAndValueOf(item), ifRevision: item.revision, set }]
    },
    remove: (id, ifRevision, context) => {
      const item = numberWithId(id, kind, context)
      if (item === null) throw notFound(noun)
      // The command names the number, which another object may have by the time it is applied.
      const revision = ifRevision ?? item.revision
      return {
        type: 'number.release',
        ...poolAndValueOf(item),
        ifRevision: revision,
        unlessUsed: true,
        ...(kind === 'rt' && { fromVrfs: true }),
      }
    },
    fromResult: numberedFromResult,
    // Another request has just created the hidden pool.
    outdatedIf: 'pool-exists',
    refusalErrors: refusal => {
      if (refusal.code === 'invalid' && refusal.field === 'value')
        return { [field]: [`${refusal.value}: ${refusal.reason}.`] }
      if (refusal.code !== 'number-taken') return null
      const scope = kind === 'vlan' ? 'in their group, or else at their first site' : 'here'
      return { [field]: [`${refusal.value} is taken: ${nouns} are unique ${scope}.`] }
    },
  })
}

/** The command that allocates a number. @param value null for the lowest free number */
export function allocateNumberCommand(
  input: NumberBody,
  pool: string,
  value: string | null,
  storedFields: StoredFieldDefaults = {},
): Command<'number.allocate'> {
  const { name, description } = input
  const details = changedDetails(null, input, storedFields)
  const fields = { pool, value, description: description || null, owner: null, details }
  return { type: 'number.allocate', ...fields, ...(name === undefined ? {} : { name }) }
}

function poolAndValueOf({ claim, pool }: PooledNumber) {
  return { pool: pool.name, value: formatNumber(pool, claim.value) }
}

/** null for the creation of a hidden pool. */
function numberedFromResult(result: Result): PooledNumber | null {
  if (result.type === 'number-pool') return null
  const { number: claim, pool } = expectResult(result, 'number')
  return toPooledNumber(claim, pool)
}

export function toPooledNumber(claim: NumberClaim, pool: NumberPool): PooledNumber {
  return { id: claim.id, revision: claim.revision, claim, pool }
}

export function tagsOf({ claim }: PooledNumber): readonly string[] {
  return claim.details?.tags ?? []
}

export function numberWithId(id: number, kind: NumberKind, context: Context): PooledNumber | null {
  const claim = context.reads.number(id)
  const pool = claim === null ? null : context.reads.rows.numberPools.byKey(claim.poolId)
  return claim === null || pool?.kind !== kind ? null : toPooledNumber(claim, pool)
}

export function* numbersOf(kind: NumberKind, context: Context): Generator<PooledNumber> {
  for (const pool of poolsOf(kind, context)) yield* numbersIn(pool, context)
}

/** Takes the total from the pools' counters, and reads only the pools that the page touches. */
async function unfilteredPage(
  kind: NumberKind,
  { after, skip, count }: Window,
  context: Context,
): Promise<Page<PooledNumber>> {
  const [afterPoolId = 0, afterId = 0] = after?.map(Number) ?? []
  const items: PooledNumber[] = []
  let total = 0
  let toSkip = skip
  function* candidates(): Generator<PooledNumber | null> {
    for (const pool of poolsOf(kind, context)) {
      yield null
      const size = context.reads.numberFigures(pool.id)?.allocated ?? 0
      total += size
      if (pool.id < afterPoolId || items.length === count) continue
      if (size <= toSkip) {
        toSkip -= size
        continue
      }
      for (const item of numbersIn(pool, context)) {
        if (items.length === count) break
        yield pool.id > afterPoolId || item.id > afterId ? item : null
      }
    }
  }
  await visitInSlices(context.call.access, candidates(), item => {
    if (item === null) return
    if (toSkip > 0) toSkip -= 1
    else items.push(item)
  })
  return { items, total }
}

export function* numbersIn(pool: NumberPool, { reads }: Context): Generator<PooledNumber> {
  for (const claim of allPages(page => reads.numberPage(pool.id, page)))
    yield toPooledNumber(claim, pool)
}

export function poolsOf(kind: NumberKind, { reads }: Context): Generator<NumberPool> {
  return allPages(page => reads.numberPoolPage([kind], page))
}

export function isHiddenPool({ details }: NumberPool): boolean {
  return isMarkedHidden(details?.customFields)
}

/** The pools that a request already plans to create, so that a bulk request uses each name only once. */
const plannedPools = new WeakMap<Context, Set<string>>()

/** Whether the pool exists or is planned. If not, marks it as planned, and the caller must create it. */
export function existsOrIsPlanned(name: string, context: Context): boolean {
  const names = plannedPools.get(context) ?? new Set()
  if (context.reads.numberPool(name) !== null || names.has(name)) return true
  plannedPools.set(context, names.add(name))
  return false
}
