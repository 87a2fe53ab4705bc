// /api/extras/tags/, /api/tenancy/tenants/, /api/dcim/sites/, /api/ipam/roles/ and /api/ipam/rirs/. All are stored as
// tags (`tenant=acme`). In each definition, `storedFields` lists the fields kept as custom fields, with their defaults,
// and `show` builds the other response fields. `key` is the part of the tag before `=`, and `counts` names the counts of
// the objects that have the tag.

import { Type } from '@sinclair/typebox'
import { statusOf, storedFieldsOf } from '../../../lib/index.js'
import type { CatalogueEntry } from '../../commands/catalogue-entries.js'
import type { Route } from '../../route.js'
import { defineCatalogueKind } from './catalogue-kind.js'
import { WrongValue } from './errors.js'
import {
  choice,
  decimal,
  type Field,
  flag,
  presentChoice,
  refusedField,
  text,
  textOrNull,
  wholeNumber,
} from './fields.js'
import { NO_GROUPS_MESSAGE } from './inventory/inventory-stubs.js'
import { byChoice } from './lists/field-filters.js'
import { eachValue } from './lists/filter-values.js'
import { absentFilters, byText } from './lists/filters.js'
import { objectRoutes } from './object-routes.js'
import {
  DEFAULT_TAG_COLOR,
  presentReference,
  referenceField,
  referenceFilters,
} from './tag-references.js'

const LINE_CHARACTERS_MAX = 200

const groupField = refusedField(Type.Null(), NO_GROUPS_MESSAGE)

/** Six hexadecimal digits, as in NetBox. A leading `#` is accepted. */
const SITE_STATUSES = ['planned', 'staging', 'active', 'decommissioning', 'retired']

const color: Field<string | null> = {
  ...text(7),
  read: (value, context) => {
    const input = text(7).read(value, context).toLowerCase().replace('#', '')
    if (input === '') return null
    if (/^[0-9a-f]{6}$/.test(input)) return `#${input}`
    throw new WrongValue('Enter a valid hexadecimal RGB color code.')
  },
}

export const tagKind = defineCatalogueKind({
  key: null,
  path: 'extras/tags',
  noun: 'Tag',
  nouns: 'Tags',
  fields: {
    color,
    weight: wholeNumber({}),
    object_types: refusedField(
      Type.Array(Type.String()),
      'A tag is for every type of object here.',
    ),
  },
  counts: ['tagged_items'],
  brief: ['color'],
  storedFields: storedFieldsOf.tag,
  filters: {
    color: {
      ...byText(entry => (entry.color ?? DEFAULT_TAG_COLOR).slice(1).toLowerCase()),
      parse: eachValue(colorText),
    },
  },
  show: entry => ({
    color: (entry.color ?? DEFAULT_TAG_COLOR).slice(1),
    object_types: [],
  }),
})

export const tenantKind = defineCatalogueKind({
  key: 'tenant',
  path: 'tenancy/tenants',
  noun: 'Tenant',
  nouns: 'Tenants',
  fields: { group: groupField },
  counts: [
    'circuit_count',
    'cluster_count',
    'device_count',
    'ipaddress_count',
    'prefix_count',
    'rack_count',
    'site_count',
    'virtualmachine_count',
    'vlan_count',
    'vrf_count',
  ],
  storedFields: storedFieldsOf.tenant,
  filters: absentFilters(['group']),
  show: () => ({ group: null }),
})

export const siteKind = defineCatalogueKind({
  key: 'site',
  path: 'dcim/sites',
  noun: 'Site',
  nouns: 'Sites',
  fields: {
    status: choice(SITE_STATUSES),
    region: groupField,
    group: groupField,
    tenant: referenceField('tenant'),
    facility: text(LINE_CHARACTERS_MAX),
    time_zone: textOrNull(LINE_CHARACTERS_MAX),
    physical_address: text(LINE_CHARACTERS_MAX),
    shipping_address: text(LINE_CHARACTERS_MAX),
    latitude: decimal(90),
    longitude: decimal(180),
    asns: refusedField(Type.Array(Type.Null()), 'The ASNs of a site are not kept here.'),
  },
  counts: [
    'circuit_count',
    'device_count',
    'prefix_count',
    'rack_count',
    'virtualmachine_count',
    'vlan_count',
  ],
  storedFields: storedFieldsOf.site,
  filters: {
    status: byChoice(({ details }) => statusOf(details?.tags ?? []), SITE_STATUSES, 'status'),
    ...referenceFilters<CatalogueEntry>(['tenant'], ({ details }) => details?.tags ?? []),
    ...absentFilters(['region', 'group', 'asn']),
  },
  show: (entry, context) => ({
    status: presentChoice(statusOf(entry.details?.tags ?? [])),
    region: null,
    group: null,
    tenant: presentReference('tenant', entry.details?.tags ?? [], context),
    asns: [],
  }),
})

const roleCounts = ['asn_count', 'prefix_count', 'vlan_count'] as const

export const roleKind = defineCatalogueKind({
  key: 'role',
  path: 'ipam/roles',
  noun: 'Role',
  nouns: 'Roles',
  fields: { weight: wholeNumber({}) },
  counts: roleCounts,
  brief: roleCounts,
  storedFields: storedFieldsOf.role,
})

export const rirKind = defineCatalogueKind({
  key: 'rir',
  path: 'ipam/rirs',
  noun: 'RIR',
  nouns: 'RIRs',
  fields: { is_private: flag() },
  counts: ['aggregate_count'],
  brief: ['aggregate_count'],
  storedFields: storedFieldsOf.rir,
})

export const catalogueRoutes = (): readonly Route[] => [
  ...objectRoutes(tagKind, { name: 'Blue', slug: 'blue', color: '2196f3' }),
  ...objectRoutes(tenantKind, { name: 'Acme', slug: 'acme' }),
  ...objectRoutes(siteKind, { name: 'HQ', slug: 'hq' }),
  ...objectRoutes(roleKind, { name: 'Servers', slug: 'servers' }),
]

export const rirRoutes = () =>
  objectRoutes(rirKind, {
    name: 'RFC 1918',
    slug: 'rfc-1918',
    is_private: true,
  })

/** @throws WrongValue */
function colorText(text: string): string {
  const [, digits] = /^#?([\da-f]{6})$/i.exec(text) ?? []
  if (digits === undefined) throw new WrongValue('Enter six hexadecimal digits, such as 2196f3.')
  return digits.toLowerCase()
}
