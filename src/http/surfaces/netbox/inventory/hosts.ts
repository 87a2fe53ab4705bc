// /api/virtualization/virtual-machines/: each named host once, read only. Ansible's inventory knows only devices and
// virtual machines.
import { Type } from '@sinclair/typebox'
import {
  type Allocation,
  type CustomFields,
  DEFAULT_VRF_ID,
  fullNameOf,
  isLease,
} from '../../../../ledger/index.js'
import { statusOf } from '../../../../lib/index.js'
import { areOneDevice, type Reads, withInheritedTags } from '../../../../service/index.js'
import { claimCommonValues } from '../addresses/claims.js'
import { nestedAddress } from '../addresses/ip-addresses.js'
import { countField, presentChoice, readOnlyField } from '../fields.js'
import { defineShownKind } from '../object-kind.js'
import { presentReference } from '../tag-references.js'
import { hostFilters } from './host-filters.js'

/** Its primary address: that of IPv4 if it has one. `tags` include the labels that it inherits. */
export type Host = Allocation & {
  readonly fullName: string
  /** The full name, followed by the VRF unless that is the default. */
  readonly name: string
  readonly other?: Host
}

/** Ansible runs what looks like a template in a host's variables. */
const TEMPLATE = /\{(?=[{%#])|#(?=jinja2:)/g

/**
 * Ansible would send the tasks for its own machine, such as those with `delegate_to: localhost`, to a host with one of
 * these names. They are left out whoever created the address, because a member can also rename an admin's address.
 * Full names are in lower case without a final dot, and Ansible's third spelling, `::1`, is never a full name.
 */
const CONTROL_MACHINE_NAMES: ReadonlySet<string> = new Set(['localhost', '127.0.0.1'])

/** @returns null unless somebody gave this static address a name, so that a DHCP client cannot pose as a host */
export function hostAt(address: Allocation, reads: Reads): Host | null {
  const name = isLease(address) ? null : fullNameOf(address, reads)
  if (name === null) return null
  // Ansible merges hosts of one name.
  const vrf = address.vrfId === DEFAULT_VRF_ID ? '' : `@${reads.vrf(address.vrfId)?.name}`
  if (CONTROL_MACHINE_NAMES.has(name + vrf)) return null
  return { ...address, fullName: name, name: name + vrf, tags: withInheritedTags(address, reads) }
}

/** @returns null if the address is no host's any more */
export function hostWithId(id: number, reads: Reads): Host | null {
  const address = reads.allocation(id)
  return address && hostAt(address, reads)
}

/** Adds the IPv6 address, unless that has another name, MAC or owner. */
export function withOtherAddress(host: Host, otherId: number, reads: Reads): Host {
  const other = hostWithId(otherId, reads)
  return other?.name === host.name && areOneDevice(host, other) ? { ...host, other } : host
}

/** What NetBox requires of a device role, also where it is nested. Roles form no tree here. */
export const DEVICE_ROLE_VALUES = { device_count: 0, virtualmachine_count: 0, _depth: 0 }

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
    config_context: objectField,
    interface_count: countField,
    virtual_disk_count: countField,
  },
  brief: ['name'],
  filters: hostFilters,
  find: (id, { reads }) => hostWithId(id, reads),
  common: (host: Host, context) => {
    const common = claimCommonValues(host, host.name, context)
    return { ...common, customFields: withoutTemplates(common.customFields) }
  },
  show: (host, context) => {
    const { name, tags, family, other } = host
    const primary = nestedAddress(host, context)
    const role = presentReference('role', tags, context)
    const six = family === 6 ? host : other
    return {
      name,
      status: presentChoice(statusOf(tags)),
      site: presentReference('site', tags, context),
      tenant: presentReference('tenant', tags, context),
      role: role && { ...role, ...DEVICE_ROLE_VALUES },
      cluster: null,
      platform: null,
      primary_ip: primary,
      primary_ip4: family === 4 ? primary : null,
      primary_ip6: six ? nestedAddress(six, context) : null,
      config_context: {},
      interface_count: 0,
      virtual_disk_count: 0,
    }
  },
})

/**
 * Puts a space into each template marker, as in `{ {`, because Ansible's `compose` can turn any text of a host into a
 * variable. JSON's own syntax has no such marker, so only strings change.
 */
export function breakTemplates(json: string): string {
  return json.replaceAll(TEMPLATE, '$& ')
}

function withoutTemplates(fields: CustomFields): CustomFields {
  return Object.fromEntries(
    Object.entries(fields).filter(([name, value]) => !`${name} ${value}`.match(TEMPLATE)),
  )
}
