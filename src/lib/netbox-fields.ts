// Where NetBox's built-in fields and its numbers without a group are stored. The NetBox API and the import of a NetBox
// both follow it.
import { isIPv4 } from 'node:net'

export const VID_MAX = 4094
export const ASN_MAX = 4_294_967_295
const TWO_OCTET_MAX = 65_535
const DEFAULT_WEIGHT = 1000

/** The NetBox fields stored as custom fields, with their defaults. */
export type StoredFieldDefaults = { readonly [field: string]: string | number | boolean | null }

export const storedFieldsOf = {
  tag: { weight: DEFAULT_WEIGHT },
  tenant: {},
  site: {
    facility: '',
    time_zone: null,
    physical_address: '',
    shipping_address: '',
    latitude: null,
    longitude: null,
  },
  role: { weight: DEFAULT_WEIGHT },
  rir: { is_private: false },
  vrf: { rd: null, import_targets: null, export_targets: null },
  pool: { slug: null },
} as const

/** The input's values of these fields. A value that equals its default is null, as it is not stored. */
export function storedFieldChanges(
  input: object,
  defaults: StoredFieldDefaults,
): StoredFieldDefaults {
  const given = Object.entries(input).filter(
    ([field, value]) => Object.hasOwn(defaults, field) && value !== undefined,
  )
  return Object.fromEntries(
    given.map(([field, value]) => [field, value === defaults[field] ? null : value]),
  )
}

export type HiddenPool = {
  readonly name: string
  readonly kind: 'vlan' | 'asn' | 'rt'
  /** The RFC 4364 type: 0 for a two-octet AS number, 1 for an IPv4 address, 2 for a four-octet AS number. */
  readonly format: 0 | 1 | 2 | null
  readonly administrator: string | null
  readonly rangeStart: number
  readonly rangeEnd: number
}

export const hiddenAsnPool: HiddenPool = {
  name: 'asns',
  kind: 'asn',
  format: null,
  administrator: null,
  rangeStart: 1,
  rangeEnd: ASN_MAX,
}

/** @param site its slug */
export function hiddenVlanPool(site?: string | null): HiddenPool {
  const name = site ? `vlans-${site}` : 'vlans'
  return { name, kind: 'vlan', format: null, administrator: name, rangeStart: 1, rangeEnd: VID_MAX }
}

/** @returns null unless the target is `administrator:number`, with an AS number or an IPv4 address as administrator */
export function hiddenTargetPool(target: string): HiddenPool | null {
  const [, administrator = ''] = /^([\d.]+):\d{1,10}$/.exec(target) ?? []
  const isAddress = isIPv4(administrator)
  if (!isAddress && !/^\d+$/.test(administrator)) return null
  const isTwoOctetAsn = !isAddress && Number(administrator) <= TWO_OCTET_MAX
  return {
    name: `route-targets-${administrator}`,
    kind: 'rt',
    format: isAddress ? 1 : isTwoOctetAsn ? 0 : 2,
    administrator,
    rangeStart: 0,
    // The two parts share six octets, so a two-octet administrator leaves four for the number.
    rangeEnd: isTwoOctetAsn ? ASN_MAX : TWO_OCTET_MAX,
  }
}

/** The name of a group's pool if another pool has its slug: names are unique, but slugs only within a site. */
export function qualifiedPoolName(slug: string, site: string | null, kind: string): string {
  return `${slug}.${site ?? kind}`
}
