// The NetBox object types in the change log, and how each is read from an image, which is an object's fields as the
// history recorded them.
import {
  addressBits,
  DEFAULT_VRF_ID,
  type Image,
  parseAddress,
  type Range,
} from '../../../../ledger/index.js'
import { rdIn, statusOf } from '../../../../lib/index.js'
import type { ChangeSubjectName } from '../../../../service/index.js'
import { addressKind } from '../addresses/ip-addresses.js'
import { rangeKind } from '../addresses/ip-ranges.js'
import { displayName } from '../addresses/range-items.js'
import { rirKind, roleKind, siteKind, tagKind, tenantKind } from '../catalogue.js'
import type { Context } from '../context.js'
import { aggregateKind } from '../networks/aggregates.js'
import { prefixKind } from '../networks/prefixes.js'
import { vrfKind } from '../networks/vrfs.js'
import type { AnyKind } from '../object-kind.js'
import { asnKind, asnRangeKind, routeTargetKind } from '../pools/asns.js'
import { vlanGroupKind, vlanKind } from '../pools/vlans.js'

/** An object's display name, and the fields whose name or value in NetBox differs from that in the image. */
type Description = { readonly display: string; readonly [field: string]: unknown }

export type ObjectType = {
  /** NetBox's name for the type, such as `ipam.prefix`. */
  readonly name: string
  readonly kind: AnyKind
  readonly describe: (image: Image, context: Context) => Description
}

const planTypes = {
  address: { name: 'ipam.ipaddress', kind: addressKind, describe: describeAddress },
  range: { name: 'ipam.iprange', kind: rangeKind, describe: describeRange },
  network: { name: 'ipam.prefix', kind: prefixKind, describe: describeNetwork },
  aggregate: { name: 'ipam.aggregate', kind: aggregateKind, describe: describeNetwork },
  vrf: { name: 'ipam.vrf', kind: vrfKind, describe: describeVrf },
  vlan: { name: 'ipam.vlan', kind: vlanKind, describe: describeVlan },
  asn: {
    name: 'ipam.asn',
    kind: asnKind,
    describe: ({ value }: Image) => ({ display: `AS${value}`, asn: Number(value) }),
  },
  rt: {
    name: 'ipam.routetarget',
    kind: routeTargetKind,
    describe: ({ value }: Image) => ({ display: String(value), name: value }),
  },
  'vlan-pool': { name: 'ipam.vlangroup', kind: vlanGroupKind, describe: describePool },
  'asn-pool': { name: 'ipam.asnrange', kind: asnRangeKind, describe: describePool },
}

const catalogueTypes = {
  tag: { name: 'extras.tag', kind: tagKind, describe: describeLabel('') },
  tenant: { name: 'tenancy.tenant', kind: tenantKind, describe: describeLabel('tenant=') },
  site: { name: 'dcim.site', kind: siteKind, describe: describeLabel('site=') },
  role: { name: 'ipam.role', kind: roleKind, describe: describeLabel('role=') },
  rir: { name: 'ipam.rir', kind: rirKind, describe: describeLabel('rir=') },
}

export type Subject = ChangeSubjectName & keyof (typeof planTypes & typeof catalogueTypes)

export const objectTypes: { readonly [Name in Subject]: ObjectType } = {
  ...planTypes,
  ...catalogueTypes,
}
export const allSubjects = Object.keys(objectTypes) as readonly Subject[]

/** Of the other APIs, only /api/audit-logs shows changes to the tag catalogue, and it needs the permission `update`. */
export function readableSubjects({ call }: Context): readonly Subject[] {
  // There are no rights with `auth.core: open`, where everybody may do what a manager may.
  const mayReadCatalogue = call.access.rights?.permits('update') ?? true
  return mayReadCatalogue ? allSubjects : (Object.keys(planTypes) as Subject[])
}

function describeAddress(image: Image, context: Context): Description {
  const address = withMask(image.ip, maskIn(image, context))
  const status = image.dhcp === true ? 'dhcp' : statusIn(image)
  return { display: address, address, dns_name: image.hostname ?? '', vrf: vrfIn(image), status }
}

/** A run's image names its ends `ip` and `end_ip`. */
function describeRange(image: Image, context: Context): Description {
  const start = String(image.first ?? image.ip)
  const end = String(image.last ?? image.end_ip)
  const first = parseAddress(start)
  const last = parseAddress(end)
  const mask = maskIn(image, context)
  const range = {
    ...first,
    first: first?.value,
    last: last?.value,
    customFields: { mask_length: mask },
  }
  return {
    display: mask === null ? `${start}-${end}` : displayName(range as unknown as Range, context),
    start_address: withMask(start, mask),
    end_address: withMask(end, mask),
    vrf: vrfIn(image),
    status: statusIn(image),
  }
}

function describeNetwork(image: Image): Description {
  const prefix = String(image.cidr)
  return { display: prefix, prefix, vrf: vrfIn(image), status: statusIn(image) }
}

function describeVrf(image: Image): Description {
  const rd = rdIn(customFieldsIn(image))
  return { display: rd === null ? String(image.name) : `${image.name} (${rd})`, rd }
}

function describeVlan(image: Image): Description {
  const { name, value } = image
  return { display: `${name ?? 'VLAN'} (${value})`, vid: Number(value), status: statusIn(image) }
}

function describePool(image: Image): Description {
  const name = String(image.title ?? image.name)
  return { display: name, name }
}

/** @param prefix the part of the stored tag that precedes the label */
function describeLabel(prefix: string): ObjectType['describe'] {
  return image => {
    const name = String(image.title ?? String(image.name).slice(prefix.length))
    return { display: name, name }
  }
}

/** The history does not record a network's prefix length with its addresses, so it is null once the network is gone. */
function maskIn(image: Image, { reads }: Context): number | null {
  const stored = customFieldsIn(image)?.mask_length ?? image.kept_mask
  if (typeof stored === 'number') return stored
  const network = reads.network(Number(image.network_id))
  if (network === null) return null
  return network.isOutside ? addressBits(network.family) : network.prefixLength
}

function withMask(address: unknown, mask: number | null): string {
  return mask === null ? String(address) : `${address}/${mask}`
}

function vrfIn(image: Image): unknown {
  return image.vrf_id === DEFAULT_VRF_ID ? null : image.vrf_id
}

function statusIn({ tags }: Image): string {
  return statusOf(Array.isArray(tags) ? tags : [])
}

function customFieldsIn(image: Image): Image | undefined {
  return image.custom_fields as Image | undefined
}
