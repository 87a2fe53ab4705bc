// /api/ipam/asns/, /api/ipam/asn-ranges/ and /api/ipam/route-targets/: globally unique numbers.
// NetBox creates them without a pool, so a number that no user's pool covers goes into a hidden pool.
// Links to other objects (`rir`, `tenant`) are stored as tags.

import { Type } from '@sinclair/typebox'
import { formatNumber, type NumberPool, parseNumber, rdOf } from '../../../../ledger/index.js'
import { ASN_MAX, type HiddenPool, hiddenAsnPool, hiddenTargetPool } from '../../../../lib/index.js'
import type { Route } from '../../../route.js'
import { presentFullObject } from '../common-fields.js'
import type { Context } from '../context.js'
import { WrongFields, WrongValue } from '../errors.js'
import { type Field, readOnlyField, refusedField, text, wholeNumber } from '../fields.js'
import { absentFilters, byNumber, byText, type FilterTable } from '../lists/filters.js'
import { rdParser, targetNamesOf } from '../networks/vrf-references.js'
import { objectRoutes } from '../object-routes.js'
import {
  parseReference,
  presentReference,
  referenceField,
  referenceNotFound,
} from '../tag-references.js'
import { definePoolKind } from './number-pools.js'
import {
  defineNumberKind,
  isHiddenPool,
  numberWithId,
  type PoolChoice,
  type PooledNumber,
  poolsOf,
  tagsOf,
  toPooledNumber,
} from './numbers.js'

const TARGETS_PATH = 'ipam/route-targets'
const TARGET_CHARACTERS_MAX = 21

/** AS numbers exceed the default maximum of `wholeNumber`. */
const asn = (isRequired: boolean) => wholeNumber({ minimum: 1, maximum: ASN_MAX }, isRequired)

export const asnKind = defineNumberKind({
  kind: 'asn',
  path: 'ipam/asns',
  noun: 'ASN',
  nouns: 'ASNs',
  fields: {
    asn: asn(true),
    rir: referenceField('rir'),
    tenant: referenceField('tenant'),
    role: referenceField('role'),
    sites: refusedField(Type.Array(Type.Null()), 'The sites of an ASN are not kept here.'),
    site_count: readOnlyField(Type.Integer()),
    provider_count: readOnlyField(Type.Integer()),
  },
  brief: ['asn'],
  field: 'asn',
  filters: { asn: byNumber(({ claim }) => claim.value), ...absentFilters(['provider']) },
  display: ({ claim }) => `AS${claim.value}`,
  show: (item, context) => ({
    asn: item.claim.value,
    rir: presentReference('rir', tagsOf(item), context),
    tenant: presentReference('tenant', tagsOf(item), context),
    role: presentReference('role', tagsOf(item), context),
    sites: [],
    site_count: 0,
    provider_count: 0,
  }),
  // Picks the pool for a new number.
  placeOf: ({ asn: number }, context) => ({
    choice: choosePool(hiddenAsnPool, Number(number), context),
    value: String(number),
  }),
  immutableErrors: ({ claim }, { asn: number }) =>
    number === undefined || number === claim.value
      ? {}
      : { asn: ['This field cannot be changed; delete the object and create another.'] },
})

export const asnRangeKind = definePoolKind({
  kind: 'asn',
  path: 'ipam/asn-ranges',
  noun: 'ASN range',
  nouns: 'ASN ranges',
  fields: {
    rir: referenceField('rir'),
    start: asn(true),
    end: asn(true),
    tenant: referenceField('tenant'),
    asn_count: readOnlyField(Type.Integer()),
  },
  filters: {
    start: byNumber(({ rangeStart }) => rangeStart),
    end: byNumber(({ rangeEnd }) => rangeEnd),
  },
  defaultRange: null,
  requestedRange: ({ start, end }) => [start, end] as (number | undefined)[],
  show: ({ id, rangeStart, rangeEnd, details }, context) => ({
    rir: presentReference('rir', details?.tags ?? [], context),
    start: rangeStart,
    end: rangeEnd,
    tenant: presentReference('tenant', details?.tags ?? [], context),
    asn_count: context.reads.numberFigures(id)?.allocated ?? 0,
  }),
})

export const routeTargetKind = defineNumberKind({
  kind: 'rt',
  path: TARGETS_PATH,
  noun: 'Route target',
  nouns: 'Route targets',
  fields: { name: text(TARGET_CHARACTERS_MAX, true), tenant: referenceField('tenant') },
  brief: ['name'],
  field: 'name',
  filters: { name: byText(targetText), ...vrfFilters('import'), ...vrfFilters('export') },
  display: targetText,
  show: (item, context) => ({
    name: targetText(item),
    tenant: presentReference('tenant', tagsOf(item), context),
  }),
  placeOf: ({ name = '' }, context) => {
    const hiddenPool = hiddenTargetPool(name)
    if (hiddenPool === null)
      throw new WrongFields({ name: ['It must be like 65000:100 or 192.0.2.1:100.'] })
    return { choice: choosePool(hiddenPool, Number(name.split(':')[1]), context), value: name }
  },
  immutableErrors: (item, { name }) =>
    name === undefined || name === targetText(item)
      ? {}
      : { name: ['This field cannot be changed; delete the object and create another.'] },
})

/** Filters route targets by the VRFs that import or export them. */
function vrfFilters(direction: 'import' | 'export'): FilterTable<PooledNumber> {
  const vrfsOf = (item: PooledNumber, { reads }: Context) =>
    reads.plan
      .vrfsUsing('rt', targetText(item))
      .filter(vrf => targetNamesOf(vrf, direction).includes(targetText(item)))
  return {
    [`${direction}ing_vrf`]: {
      ...byText<PooledNumber>((item, context) => vrfsOf(item, context).map(rdOf)),
      parse: rdParser,
    },
    [`${direction}ing_vrf_id`]: byNumber((item, context) =>
      vrfsOf(item, context).map(({ id }) => id),
    ),
  }
}

/** A VRF's route targets, stored as space-separated names. */
export const routeTargetsField: Field<string | null> = {
  responseSchema: Type.Array(Type.Object({}, { additionalProperties: true })),
  requestSchema: Type.Array(
    Type.Unsafe<object>({ description: 'An id, or an object with a name.' }),
  ),
  isRequired: false,
  read: (value, context) => {
    if (!Array.isArray(value)) throw new WrongValue('Expected a list of items.')
    const names = value.map(item => {
      const { reference, givenFields } = parseReference(item, ['id', 'name'])
      const { id, name } = reference
      const found =
        id == null ? targetNamed(name, context) : numberWithId(Number(id), 'rt', context)
      if (found === null) throw referenceNotFound(reference, givenFields)
      return targetText(found)
    })
    return names.join(' ') || null
  },
}

/** Unlike other nested objects, a VRF's route targets have the full form in NetBox. */
export function presentRouteTargets(names: readonly string[], context: Context): readonly object[] {
  return targetsNamed(names, context).map(target =>
    presentFullObject(routeTargetKind, target, context),
  )
}

export function targetsNamed(names: readonly string[], context: Context): readonly PooledNumber[] {
  return names.flatMap(name => targetNamed(name, context) ?? [])
}

function targetNamed(name: unknown, context: Context): PooledNumber | null {
  for (const pool of poolsOf('rt', context)) {
    const value = parseNumber(pool, String(name))
    const claim = value === null ? null : context.reads.numberAt(pool.id, value)
    if (claim !== null) return toPooledNumber(claim, pool)
  }
  return null
}

export function targetText({ pool, claim }: PooledNumber): string {
  return formatNumber(pool, claim.value)
}

/** Picks a user-created pool that covers the number, or else `hiddenPool`, which this API never lists. */
function choosePool(hiddenPool: HiddenPool, number: number, context: Context): PoolChoice {
  const hasSameFormat = (pool: NumberPool) =>
    pool.format === hiddenPool.format && pool.administrator === hiddenPool.administrator
  for (const pool of poolsOf(hiddenPool.kind, context))
    if (
      !isHiddenPool(pool) &&
      hasSameFormat(pool) &&
      number >= pool.rangeStart &&
      number <= pool.rangeEnd
    )
      return { pool }
  return { hiddenPool }
}

export const asnRoutes = (): readonly Route[] => [
  ...objectRoutes(asnKind, { asn: 65001, description: 'Berlin' }),
  ...objectRoutes(asnRangeKind, { name: 'Private', slug: 'private', start: 64512, end: 65534 }),
  ...objectRoutes(routeTargetKind, { name: '65000:100' }),
]
