// /api/virtualization/virtual-machines/: each named host once, read only. Ansible's inventory knows only devices and
// virtual machines.
import { Type } from '@sinclair/typebox'
import { type Allocation, type CustomFields, DEFAULT_VRF_ID } from '../../../ledger/index.js'
import { statusOf } from '../../../lib/index.js'
import {
  fullNameOf,
  isLease,
  type Reads,
  staticOtherAddressOf,
  withInheritedTags,
} from '../../../service/index.js'
import { claimCommonValues } from './claims.js'
import type { Context } from './context.js'
import { presentChoice, readOnlyField } from './fields.js'
import { absentFilters, byFlag, byText } from './filters.js'
import { nestedAddress } from './ip-addresses.js'
import { defineShownKind } from './object-kind.js'
import { presentReference, referenceFilters } from './tag-references.js'

/** Its primary address: that of IPv4 if it has one. `tags` include the labels that it inherits. */
export type Host = Allocation & { readonly name: string }

/** Ansible runs what looks like a template in a host's variables. */
const TEMPLATE = /\{[{%#]/

/** @returns null unless somebody gave this static address a name, so that a DHCP client cannot pose as a host */
export function hostAt(address: Allocation, reads: Reads): Host | null {
  const name = isLease(address) ? null : fullNameOf(address, reads)
  if (name === null) return null
  // Ansible merges hosts of one name.
  const vrf = address.vrfId === DEFAULT_VRF_ID ? '' : `@${reads.vrf(address.vrfId)?.name}`
  return { ...address, name: name + vrf, tags: withInheritedTags(address, reads) }
}

export function isPrimary(host: Host, reads: Reads): boolean {
  return host.family === 4 || staticOtherAddressOf(host, reads) === null
}

const objectField = readOnlyField(Type.Object({}, { additionalProperties: true, nullable: true }))

export const hostKind = defineShownKind({
  path: 'virtualization/virtual-machines',
  noun: 'Virtual machine',
  nouns: 'Virtual machines',
  customFieldsOf: 'ip',
  fields: {
    name: readOnlyField(Type.String()),
    status: objectField,
    site: objectField,
    tenant: objectField,
    role: objectField,
    cluster: readOnlyField(Type.Null()),
    platform: readOnlyField(Type.Null()),
    primary_ip: objectField,
    primary_ip4: objectField,
    primary_ip6: objectField,
  },
  brief: ['name'],
  filters: {
    name: byText<Host>(({ name }) => name),
    status: byText<Host>(({ tags }) => statusOf(tags)),
    has_primary_ip: byFlag<Host>(() => true),
    ...referenceFilters<Host>(['site', 'tenant', 'role']),
    ...absentFilters<Host>(['cluster', 'platform']),
  },
  find: (id, { reads }) => {
    const address = reads.allocation(id)
    return address && hostAt(address, reads)
  },
  common: (host: Host, context) => {
    const common = claimCommonValues(host, host.name, context)
    return { ...common, customFields: withoutTemplates(common.customFields) }
  },
  show: (host, context) => {
    const { name, tags, family } = host
    const primary = nestedAddress(host, context)
    return {
      name,
      status: presentChoice(statusOf(tags)),
      site: presentReference('site', tags, context),
      tenant: presentReference('tenant', tags, context),
      role: presentReference('role', tags, context),
      cluster: null,
      platform: null,
      primary_ip: primary,
      primary_ip4: family === 4 ? primary : null,
      primary_ip6: family === 6 ? primary : otherAddress(host, context),
    }
  },
})

function otherAddress(host: Host, context: Context): object | null {
  const other = staticOtherAddressOf(host, context.reads)
  return other && nestedAddress(other, context)
}

function withoutTemplates(fields: CustomFields): CustomFields {
  return Object.fromEntries(
    Object.entries(fields).filter(([name, value]) => !TEMPLATE.test(`${name} ${value}`)),
  )
}
