// /api/ipam/vlan-groups/ and /api/ipam/vlans/: pools of VLAN ids and their allocations ("claims"). VLANs without a
// group go into a pool that this API does not list, one per site.
// A "VID" is a VLAN's number, 1 to 4094, as opposed to its object id. A `referenceField` field refers to another object, a
// `readOnlyField` field is read-only, and the `shown…` functions render a value for responses.

import { Type } from '@sinclair/typebox'
import type { Network, NumberClaim, NumberPool } from '../../../../ledger/index.js'
import { foldCase, hiddenVlanPool, statusOf, tagValue, VID_MAX } from '../../../../lib/index.js'
import { searchTerms } from '../../../../service/index.js'
import { percentHundredths } from '../../../answer/percent.js'
import type { Route } from '../../../route.js'
import { type Context, urlOf } from '../context.js'
import { WrongValue } from '../errors.js'
import {
  choice,
  countField,
  type Field,
  presentChoice,
  readOnlyField,
  refusedField,
  text,
  wholeNumber,
} from '../fields.js'
import { byStatus } from '../lists/field-filters.js'
import { integerText, type Named, slugsFor } from '../lists/filter-values.js'
import {
  absentFilters,
  byNumber,
  byPredicate,
  byText,
  type Filter,
  type FilterTable,
  matcher,
} from '../lists/filters.js'
import { type ListQuery, requestedNumbers } from '../lists/query.js'
import { objectRoutes } from '../object-routes.js'
import {
  onlyMatch,
  parseReference,
  presentReference,
  presentScope,
  referenceField,
  referenceRequestSchema,
  referenceResponseSchema,
  scopeFields,
  scopeFilters,
} from '../tag-references.js'
import { definePoolKind, nameOf, siteOf, slugOfPool } from './number-pools.js'
import {
  defineNumberKind,
  isHiddenPool,
  type NumberBody,
  numbersIn,
  numbersOf,
  numberWithId,
  type PooledNumber,
  poolsOf,
  tagsOf,
  toPooledNumber,
} from './numbers.js'

const NAME_CHARACTERS_MAX = 64
const NO_QINQ_MESSAGE = 'Q-in-Q is not kept here.'
const GROUPS_PATH = 'ipam/vlan-groups'
const VLANS_PATH = 'ipam/vlans'

/** A list of ranges, such as `[[1, 4094]]`. Only one range is supported. */
const vidRangesField: Field<readonly [number, number]> = {
  responseSchema: Type.Array(Type.Array(Type.Integer())),
  requestSchema: Type.Array(Type.Array(Type.Integer())),
  isRequired: false,
  read: value => {
    const [range, ...others] = Array.isArray(value) ? value : []
    const isRange = Array.isArray(range) && range.length === 2 && range.every(Number.isInteger)
    if (!isRange || others.length > 0)
      throw new WrongValue('A group has one range here, such as [[1, 4094]].')
    return range as [number, number]
  },
}

/** Describes VLAN groups as a kind of NetBox object, from which `objectRoutes` makes the endpoints. */
export const vlanGroupKind = definePoolKind({
  kind: 'vlan',
  path: GROUPS_PATH,
  noun: 'VLAN group',
  nouns: 'VLAN groups',
  fields: {
    ...scopeFields,
    tenant: referenceField('tenant'),
    vid_ranges: vidRangesField,
    // Clients for NetBox before 4.2 send these instead of `vid_ranges`.
    min_vid: wholeNumber({ minimum: 1, maximum: VID_MAX }),
    max_vid: wholeNumber({ minimum: 1, maximum: VID_MAX }),
    total_vlan_ids: readOnlyField(Type.Integer()),
    vlan_count: readOnlyField(Type.Integer()),
    utilization: readOnlyField(Type.String()),
  },
  filters: {
    ...scopeFilters<NumberPool>(({ details }) => details?.tags ?? []),
    ...absentFilters(['rack', 'rack_group', 'cluster', 'cluster_group']),
    total_vlan_ids: byNumber(({ rangeStart, rangeEnd }) => rangeEnd - rangeStart + 1),
    contains_vid: byPredicate(wanted => {
      const vid = Number(integerText(wanted))
      return ({ rangeStart, rangeEnd }) => rangeStart <= vid && vid <= rangeEnd
    }),
  },
  defaultRange: [1, VID_MAX],
  // The first and last VID that the request asks for.
  requestedRange: input => {
    const { vid_ranges: range, min_vid: first, max_vid: last } = input
    if (range !== undefined) return range as [number, number]
    return [first ?? undefined, last ?? undefined] as (number | undefined)[]
  },
  show: (pool, context) => {
    const { total = 0, allocated = 0 } = context.reads.numberFigures(pool.id) ?? {}
    return {
      ...presentScope(pool.details?.tags ?? [], context),
      tenant: presentReference('tenant', pool.details?.tags ?? [], context),
      vid_ranges: [[pool.rangeStart, pool.rangeEnd]],
      min_vid: pool.rangeStart,
      max_vid: pool.rangeEnd,
      total_vlan_ids: total,
      vlan_count: allocated,
      utilization: String(percentHundredths(BigInt(allocated), BigInt(total))),
    }
  },
})

const group: Field<NumberPool | null> = {
  responseSchema: referenceResponseSchema,
  requestSchema: referenceRequestSchema,
  isRequired: false,
  read: (value, context) => {
    if (value === null || value === '') return null
    const parsed = parseReference(value, ['id', 'slug', 'name'])
    const { reference, givenFields } = parsed
    const matches = [...poolsOf('vlan', context)].filter(pool => {
      const candidate = { id: pool.id, slug: slugOfPool(pool), name: nameOf(pool) }
      return (
        !isHiddenPool(pool) && givenFields.every(field => candidate[field] === reference[field])
      )
    })
    return onlyMatch(matches, parsed)
  },
}

export const vlanFields = {
  vid: wholeNumber({ minimum: 1, maximum: VID_MAX }, true),
  name: text(NAME_CHARACTERS_MAX, true),
  site: referenceField('site'),
  group,
  tenant: referenceField('tenant'),
  status: choice(['active', 'reserved', 'deprecated']),
  role: referenceField('role'),
  qinq_role: refusedField(Type.Null(), NO_QINQ_MESSAGE),
  qinq_svlan: refusedField(Type.Null(), NO_QINQ_MESSAGE),
  l2vpn_termination: readOnlyField(Type.Null()),
  prefix_count: countField,
}

export const vlanKind = defineNumberKind({
  kind: 'vlan',
  path: VLANS_PATH,
  noun: 'VLAN',
  nouns: 'VLANs',
  fields: vlanFields,
  brief: ['vid', 'name'],
  field: 'vid',
  all: candidateVlans,
  filters: {
    q: byPredicate(wanted => {
      const { words, vlanId } = searchTerms(wanted)
      if (vlanId !== null && words.length === 0) return ({ claim }) => claim.value === vlanId
      return ({ claim }) =>
        foldCase(`${displayOf(claim)}\n${claim.description ?? ''}`).includes(
          foldCase(wanted.trim()),
        )
    }),
    vid: byNumber(({ claim }) => claim.value),
    name: byText(({ claim }) => claim.name),
    status: byStatus(item => statusOf(tagsOf(item)), vlanFields.status),
    group: byVlanGroup(({ pool }) => groupSlugOf(pool)),
    group_id: byNumber(({ pool }) => groupIdOf(pool)),
    available_at_site: byPredicate((wanted, context) => {
      const site = referenceField('site').read(Number(integerText(wanted)), context)
      return item => (tagValue(tagsOf(item), 'site') ?? siteOf(item.pool) ?? site) === site
    }),
    qinq_role: byText(() => null),
    qinq_svlan_vid: byNumber(() => null),
    ...absentFilters(['qinq_svlan', 'interface', 'vminterface', 'l2vpn']),
  },
  display: ({ claim }) => displayOf(claim),
  show: (item, context) => {
    const { claim, pool } = item
    const tags = tagsOf(item)
    return {
      vid: claim.value,
      name: claim.name ?? '',
      site: presentReference('site', tags, context),
      group: isHiddenPool(pool) ? null : presentVlanGroup(pool, context),
      tenant: presentReference('tenant', tags, context),
      status: presentChoice(statusOf(tags)),
      role: presentReference('role', tags, context),
      qinq_role: null,
      qinq_svlan: null,
      l2vpn_termination: null,
      prefix_count: context.reads.plan.networksInVlan(claim).length,
    }
  },
  // Picks the pool for a new VLAN: its group, or else the hidden pool of its site.
  placeOf: input => {
    const { vid, group: pool, site } = input
    const value = String(vid)
    if (pool) return { choice: { pool: pool as NumberPool }, value }
    return { choice: { hiddenPool: hiddenVlanPool(site) }, value }
  },
  immutableErrors: ({ pool }, { group: newGroup }: NumberBody) =>
    newGroup === undefined ||
    (newGroup === null ? isHiddenPool(pool) : (newGroup as NumberPool).id === pool.id)
      ? {}
      : { group: ['A VLAN stays in its group; delete this one and create another.'] },
})

/** A filter that takes a VLAN group's slug or name. @param read returns the slug */
export function byVlanGroup<Item>(read: Filter<Item>['read']): Filter<Item> {
  return {
    ...byText(read),
    parse: (values, context, isNegated) =>
      slugsFor(values, () => groupNames(context), context, isNegated),
  }
}

function* groupNames(context: Context): Generator<Named> {
  for (const pool of poolsOf('vlan', context))
    if (!isHiddenPool(pool)) yield { name: nameOf(pool), slug: slugOfPool(pool) }
}

function groupSlugOf(pool: NumberPool): string | null {
  return isHiddenPool(pool) ? null : slugOfPool(pool)
}

function groupIdOf(pool: NumberPool): number | null {
  return isHiddenPool(pool) ? null : pool.id
}

/** Reads only the VLANs of the requested groups and VID. Yields null for any other pool, so that the caller can pause. */
function* candidateVlans(
  context: Context,
  filters: ListQuery['filters'],
): Generator<PooledNumber | null> {
  const table: FilterTable<NumberPool> = {
    group: byText(groupSlugOf),
    group_id: byNumber(groupIdOf),
  }
  const byGroup = new Map([...filters].filter(([name]) => Object.hasOwn(table, name)))
  const isRequested = matcher(name => table[name], byGroup, context)
  const [vid, ...otherVids] = requestedNumbers(filters, 'vid') ?? []
  const vlansIn = (pool: NumberPool) => {
    if (vid === undefined || otherVids.length > 0) return numbersIn(pool, context)
    const claim = context.reads.numberAt(pool.id, vid)
    return [claim && toPooledNumber(claim, pool)]
  }
  for (const pool of poolsOf('vlan', context)) yield* isRequested(pool) ? vlansIn(pool) : [null]
}

/** The group as a nested object in responses. */
export function presentVlanGroup(pool: NumberPool, context: Context) {
  const [name, url] = [nameOf(pool), urlOf(context, GROUPS_PATH, pool.id)]
  const description = pool.description ?? ''
  return { id: pool.id, url, display: name, name, slug: slugOfPool(pool), description }
}

/** The `vlan` field of a prefix. It parses to the VLAN's claim and pool. */
export const vlanField: Field<PooledNumber | null> = {
  responseSchema: referenceResponseSchema,
  requestSchema: referenceRequestSchema,
  isRequired: false,
  read: (value, context) => {
    if (value === null || value === '') return null
    const parsed = parseReference(value, ['id', 'vid', 'name'])
    const { reference, givenFields } = parsed
    const { id } = reference
    const vlans =
      id == null ? numbersOf('vlan', context) : [numberWithId(Number(id), 'vlan', context)]
    // Several VLANs may have the number or name, so a reference without an id can narrow them down.
    const pool = id == null ? group.read(reference.group ?? null, context) : null
    const site = id == null ? vlanFields.site.read(reference.site ?? null, context) : null
    const matches = [...vlans].filter(vlan => {
      if (vlan === null || (pool !== null && pool.id !== vlan.pool.id)) return false
      if (site !== null && site !== tagValue(tagsOf(vlan), 'site')) return false
      const candidate = { id: vlan.id, vid: vlan.claim.value, name: vlan.claim.name }
      return givenFields.every(field => candidate[field] === reference[field])
    })
    return onlyMatch(matches, parsed)
  },
}

/** The VLAN that somebody gave the prefix. A bare number stands for none. */
export function presentVlan(network: Network, context: Context) {
  const claim = context.reads.plan.vlanOf(network)?.claim
  if (claim === undefined) return null
  const { id, value: vid, description } = claim
  const display = displayOf(claim)
  const url = urlOf(context, VLANS_PATH, id)
  return { id, url, display, vid, name: claim.name ?? '', description: description ?? '' }
}

export function groupOfVlan(network: Network, context: Context) {
  const pool = context.reads.plan.vlanOf(network)?.pool
  return pool === undefined || isHiddenPool(pool) ? null : presentVlanGroup(pool, context)
}

function displayOf({ name, value }: NumberClaim): string {
  return `${name ?? 'VLAN'} (${value})`
}

export const vlanRoutes = (): readonly Route[] => [
  ...objectRoutes(vlanGroupKind, { name: 'Campus', slug: 'campus' }),
  ...objectRoutes(vlanKind, { vid: 30, name: 'web' }),
]
