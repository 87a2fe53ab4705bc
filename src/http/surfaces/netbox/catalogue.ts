// /api/extras/tags/, /api/tenancy/tenants/, /api/dcim/sites/, /api/ipam/roles/ and /api/ipam/rirs/. All are stored as
// tags (`tenant=acme`). In each definition, `storedFields` lists the fields kept as custom fields, with their defaults,
// and `show` builds the other response fields. `key` is the part of the tag before `=`, and `countTagUses` counts the objects
// that have the tag.
import { Type } from '@sinclair/typebox'
import type { Route } from '../../route.js'
import { statusOf } from './built-in-fields.js'
import { countTagUses, defineCatalogueKind } from './catalogue-kind.js'
import { WrongValue } from './errors.js'
import {
  choice,
  type Field,
  flag,
  presentChoice,
  readOnlyField,
  text,
  textOrNull,
  wholeNumber,
} from './fields.js'
import { byFlag, byText } from './filters.js'
import { objectRoutes } from './object-routes.js'
import { DEFAULT_TAG_COLOR, presentReference, referenceField } from './tag-references.js'

const LINE_CHARACTERS_MAX = 200
const DEFAULT_WEIGHT = 1000

// Read-only fields.
const countField = readOnlyField(Type.Integer())
const nullField = readOnlyField(Type.Null())

/** Six hexadecimal digits, as in NetBox. A leading `#` is accepted. */
const color: Field<string | null> = {
  ...text(7),
  read: (value, context) => {
    const input = text(7).read(value, context).toLowerCase().replace('#', '')
    if (input === '') return null
    if (/^[0-9a-f]{6}$/.test(input)) return `#${input}`
    throw new WrongValue('Enter a valid hexadecimal RGB color code.')
  },
}

/** A latitude or longitude. */
function degrees(degreesMax: number): Field<number | null> {
  const read = (value: unknown) => {
    if (value === null || value === '') return null
    const number = Number(value)
    if (Math.abs(number) <= degreesMax) return number
    throw new WrongValue(`Enter a number from -${degreesMax} to ${degreesMax}.`)
  }
  const schema = Type.Number({ nullable: true })
  return { responseSchema: schema, requestSchema: schema, isRequired: false, read }
}

export const tagKind = defineCatalogueKind({
  key: null,
  path: 'extras/tags',
  noun: 'Tag',
  nouns: 'Tags',
  fields: {
    color,
    weight: wholeNumber({}),
    object_types: readOnlyField(Type.Array(Type.String())),
    tagged_items: countField,
  },
  storedFields: { weight: DEFAULT_WEIGHT },
  filters: { color: byText(entry => (entry.color ?? DEFAULT_TAG_COLOR).slice(1)) },
  show: (entry, context) => ({
    color: (entry.color ?? DEFAULT_TAG_COLOR).slice(1),
    object_types: [],
    tagged_items: countTagUses(entry, context),
  }),
})

export const tenantKind = defineCatalogueKind({
  key: 'tenant',
  path: 'tenancy/tenants',
  noun: 'Tenant',
  nouns: 'Tenants',
  fields: {
    group: nullField,
    ipaddress_count: countField,
    prefix_count: countField,
    vlan_count: countField,
  },
  storedFields: {},
  show: (entry, context) => ({
    group: null,
    ipaddress_count: countTagUses(entry, context, 'allocation'),
    prefix_count: countTagUses(entry, context, 'network'),
    vlan_count: countTagUses(entry, context, 'number'),
  }),
})

export const siteKind = defineCatalogueKind({
  key: 'site',
  path: 'dcim/sites',
  noun: 'Site',
  nouns: 'Sites',
  fields: {
    status: choice(['planned', 'staging', 'active', 'decommissioning', 'retired']),
    region: nullField,
    group: nullField,
    tenant: referenceField('tenant'),
    facility: text(LINE_CHARACTERS_MAX),
    time_zone: textOrNull(LINE_CHARACTERS_MAX),
    physical_address: text(LINE_CHARACTERS_MAX),
    shipping_address: text(LINE_CHARACTERS_MAX),
    latitude: degrees(90),
    longitude: degrees(180),
    asns: readOnlyField(Type.Array(Type.Null())),
    prefix_count: countField,
    vlan_count: countField,
  },
  storedFields: {
    facility: '',
    time_zone: null,
    physical_address: '',
    shipping_address: '',
    latitude: null,
    longitude: null,
  },
  filters: {
    status: byText(({ details }) => statusOf(details?.tags ?? [])),
    tenant: byText(({ details }, context) => {
      return presentReference('tenant', details?.tags ?? [], context)?.slug ?? null
    }),
  },
  show: (entry, context) => ({
    status: presentChoice(statusOf(entry.details?.tags ?? [])),
    region: null,
    group: null,
    tenant: presentReference('tenant', entry.details?.tags ?? [], context),
    asns: [],
    prefix_count: countTagUses(entry, context, 'network'),
    vlan_count: countTagUses(entry, context, 'number'),
  }),
})

export const roleKind = defineCatalogueKind({
  key: 'role',
  path: 'ipam/roles',
  noun: 'Role',
  nouns: 'Roles',
  fields: { weight: wholeNumber({}), prefix_count: countField, vlan_count: countField },
  storedFields: { weight: DEFAULT_WEIGHT },
  show: (entry, context) => ({
    prefix_count: countTagUses(entry, context, 'network'),
    vlan_count: countTagUses(entry, context, 'number'),
  }),
})

export const rirKind = defineCatalogueKind({
  key: 'rir',
  path: 'ipam/rirs',
  noun: 'RIR',
  nouns: 'RIRs',
  fields: { is_private: flag(), aggregate_count: countField },
  storedFields: { is_private: false },
  filters: {
    is_private: byFlag(({ details }) => details?.customFields.is_private === true),
  },
  show: (entry, context) => ({ aggregate_count: countTagUses(entry, context, 'network') }),
})

export const catalogueRoutes: readonly Route[] = [
  ...objectRoutes(tagKind, { name: 'Blue', slug: 'blue', color: '2196f3' }),
  ...objectRoutes(tenantKind, { name: 'Acme', slug: 'acme' }),
  ...objectRoutes(siteKind, { name: 'HQ', slug: 'hq' }),
  ...objectRoutes(roleKind, { name: 'Servers', slug: 'servers' }),
  ...objectRoutes(rirKind, { name: 'RFC 1918', slug: 'rfc-1918', is_private: true }),
]
