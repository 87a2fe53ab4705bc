// /api/ipam/vlan-groups/ and /api/ipam/vlans/: pools of VLAN ids and their allocations ("claims"). VLANs without a
// group go into a pool that this API does not list, one per site.
// A "VID" is a VLAN's number, 1 to 4094, as opposed to its object id. A `referenceField` field refers to another object, a
// `readOnlyField` field is read-only, and the `shown…` functions render a value for responses.

import { Type } from '@sinclair/typebox'
import type { NumberClaim, NumberPool, SubnetFacet } from '../../../ledger/index.js'
import { percentHundredths } from '../../answer/percent.js'
import type { Route } from '../../route.js'
import { statusOf } from './built-in-fields.js'
import { type Context, urlOf } from './context.js'
import { WrongValue } from './errors.js'
import { choice, type Field, presentChoice, readOnlyField, text, wholeNumber } from './fields.js'
import { byNumber, byText } from './filters.js'
import { definePoolKind, nameOf, slugOfPool } from './number-pools.js'
import {
  defineNumberKind,
  isHiddenPool,
  type NumberBody,
  numbersOf,
  numberWithId,
  type PooledNumber,
  poolsOf,
  tagsOf,
  toPooledNumber,
} from './numbers.js'
import { objectRoutes } from './object-routes.js'
import {
  parseReference,
  presentReference,
  presentScope,
  referenceField,
  referenceNotFound,
  referenceRequestSchema,
  referenceResponseSchema,
  scopeFields,
} from './tag-references.js'

const VID_MAX = 4094
const NAME_CHARACTERS_MAX = 64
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
    scope_type: byText(
      ({ details }, context) => presentScope(details?.tags ?? [], context).scope_type,
    ),
    scope_id: byNumber(
      ({ details }, context) => presentScope(details?.tags ?? [], context).scope_id,
    ),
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
    const { reference, givenFields } = parseReference(value, ['id', 'slug', 'name'])
    for (const pool of poolsOf('vlan', context)) {
      const candidate = { id: pool.id, slug: slugOfPool(pool), name: nameOf(pool) }
      if (!isHiddenPool(pool) && givenFields.every(field => candidate[field] === reference[field]))
        return pool
    }
    throw referenceNotFound(reference, givenFields)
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
  qinq_role: readOnlyField(Type.Null()),
  qinq_svlan: readOnlyField(Type.Null()),
  l2vpn_termination: readOnlyField(Type.Null()),
}

export const vlanKind = defineNumberKind({
  kind: 'vlan',
  path: VLANS_PATH,
  noun: 'VLAN',
  nouns: 'VLANs',
  fields: vlanFields,
  brief: ['vid', 'name'],
  field: 'vid',
  filters: {
    vid: byNumber(({ claim }) => claim.value),
    name: byText(({ claim }) => claim.name),
    status: byText(item => statusOf(tagsOf(item))),
    group: byText(({ pool }) => (isHiddenPool(pool) ? null : slugOfPool(pool))),
    group_id: byNumber(({ pool }) => (isHiddenPool(pool) ? null : pool.id)),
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
    }
  },
  // Picks the pool for a new VLAN: its group, or else the hidden pool of its site.
  placeOf: input => {
    const { vid, group: pool, site } = input
    const value = String(vid)
    if (pool) return { choice: { pool: pool as NumberPool }, value }
    const name = site ? `vlans-${site}` : 'vlans'
    const range = { rangeStart: 1, rangeEnd: VID_MAX }
    const hiddenPool = { name, kind: 'vlan', format: null, administrator: name, ...range } as const
    return { choice: { hiddenPool }, value }
  },
  immutableErrors: ({ claim, pool }, { vid, group: newGroup }: NumberBody) => ({
    ...(vid === undefined || vid === claim.value
      ? {}
      : { vid: ['A VLAN keeps its number; delete this one and create another.'] }),
    ...(newGroup === undefined ||
    (newGroup === null ? isHiddenPool(pool) : (newGroup as NumberPool).id === pool.id)
      ? {}
      : { group: ['A VLAN stays in its group; delete this one and create another.'] }),
  }),
})

/** The group as a nested object in responses. */
export function presentVlanGroup(pool: NumberPool, context: Context) {
  const [name, url] = [nameOf(pool), urlOf(context, GROUPS_PATH, pool.id)]
  const description = pool.description ?? ''
  return { id: pool.id, url, display: name, name, slug: slugOfPool(pool), description }
}

/**
 * The `vlan` field of a prefix. It parses to the VLAN's claim and pool (`PooledNumber`). A network stores only the VID
 * (`vlanId`), so the VLAN's object id goes in a custom field.
 */
export const vlanField: Field<PooledNumber | null> = {
  responseSchema: referenceResponseSchema,
  requestSchema: referenceRequestSchema,
  isRequired: false,
  read: (value, context) => {
    if (value === null || value === '') return null
    const { reference, givenFields } = parseReference(value, ['id', 'vid', 'name'])
    const { id } = reference
    const vlans =
      id == null ? numbersOf('vlan', context) : [numberWithId(Number(id), 'vlan', context)]
    for (const vlan of vlans) {
      const candidate = { id: vlan?.id, vid: vlan?.claim.value, name: vlan?.claim.name }
      if (vlan !== null && givenFields.every(field => candidate[field] === reference[field]))
        return vlan
    }
    throw referenceNotFound(reference, givenFields)
  },
}

/** The VLAN that the prefix was linked to, or else the only one with its VID. */
export function presentVlan(subnet: SubnetFacet | null, context: Context) {
  const { vlanId = null, customFields = {} } = subnet ?? {}
  if (vlanId === null) return null
  const linked = numberWithId(Number(customFields.vlan ?? 0), 'vlan', context)
  if (linked?.claim.value === vlanId) return briefVlan(linked, context)
  const { reads } = context
  const withSameVid = [...poolsOf('vlan', context)].flatMap(pool => {
    const claim = reads.numberAt(pool.id, vlanId)
    return claim === null ? [] : [toPooledNumber(claim, pool)]
  })
  const [only] = withSameVid
  return only === undefined || withSameVid.length > 1 ? null : briefVlan(only, context)
}

function briefVlan({ id, claim }: PooledNumber, context: Context) {
  const { value: vid, description } = claim
  const display = displayOf(claim)
  const url = urlOf(context, VLANS_PATH, id)
  return { id, url, display, vid, name: claim.name ?? '', description: description ?? '' }
}

function displayOf({ name, value }: NumberClaim): string {
  return `${name ?? 'VLAN'} (${value})`
}

export const vlanRoutes: readonly Route[] = [
  ...objectRoutes(vlanGroupKind, { name: 'Campus', slug: 'campus' }),
  ...objectRoutes(vlanKind, { vid: 30, name: 'web' }),
]
