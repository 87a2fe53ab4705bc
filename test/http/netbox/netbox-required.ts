// The fields without which a generated client rejects a response. The names are those that NetBox 4.6.8's serializers
// declare as read-only or required, which is what its schema requires, and those that smutel/go-netbox 4.0.1 checks.
// That is the client of the Terraform provider smutel/netbox at 917fbcd4.

type Json = ReturnType<typeof JSON.parse>

type Required = {
  /** In every form, in addition to id, url and display. */
  readonly always: string
  /** Also in `?brief=1` and in the full form. NetBox leaves its counts out of nested objects. */
  readonly brief?: string
  /** Only in the full form, in addition to display_url. */
  readonly full: string
}

const TIMES = 'created last_updated'

/** By the path of the object's list. */
export const requiredFields: { readonly [list: string]: Required } = {
  'core/object-changes': {
    always: '',
    full: 'time user user_name request_id action changed_object_type changed_object_id changed_object object_repr message prechange_data postchange_data',
  },
  'dcim/device-roles': {
    always: 'name slug device_count virtualmachine_count _depth',
    full: TIMES,
  },
  'dcim/sites': {
    always: 'name slug',
    full: `${TIMES} circuit_count device_count prefix_count rack_count virtualmachine_count vlan_count`,
  },
  'extras/custom-fields': { always: 'name', full: `${TIMES} object_types type data_type` },
  'extras/tags': { always: 'name slug', full: `${TIMES} tagged_items` },
  'ipam/aggregates': { always: 'family prefix', full: `${TIMES} rir` },
  'ipam/asn-ranges': { always: 'name', full: `${TIMES} slug rir start end asn_count` },
  'ipam/asns': { always: 'asn', full: `${TIMES} site_count provider_count` },
  'ipam/ip-addresses': { always: 'family address', full: `${TIMES} assigned_object nat_outside` },
  'ipam/ip-ranges': { always: 'family start_address end_address', full: `${TIMES} size` },
  'ipam/prefixes': { always: 'family prefix _depth', full: `${TIMES} scope children` },
  'ipam/rirs': { always: 'name slug', brief: 'aggregate_count', full: TIMES },
  'ipam/roles': { always: 'name slug', brief: 'asn_count prefix_count vlan_count', full: TIMES },
  'ipam/route-targets': { always: 'name', full: TIMES },
  'ipam/vlan-groups': {
    always: 'name slug',
    brief: 'vlan_count',
    full: `${TIMES} scope total_vlan_ids utilization`,
  },
  'ipam/vlans': { always: 'vid name', full: `${TIMES} l2vpn_termination prefix_count` },
  'ipam/vrfs': { always: 'name', brief: 'prefix_count', full: `${TIMES} ipaddress_count` },
  'tenancy/tenants': {
    always: 'name slug',
    full: `${TIMES} circuit_count cluster_count device_count ipaddress_count prefix_count rack_count site_count virtualmachine_count vlan_count vrf_count`,
  },
  'users/tokens': { always: 'key', full: 'user created last_used' },
  'users/users': { always: 'username', full: '' },
  'virtualization/virtual-machines': {
    always: 'name',
    full: `${TIMES} primary_ip config_context interface_count virtual_disk_count`,
  },
}

/** The items of the lists of what is free, by the last part of the path. */
export const requiredOfFree: { readonly [name: string]: readonly string[] } = {
  'available-asns': ['asn'],
  'available-ips': ['family', 'address', 'vrf'],
  'available-prefixes': ['family', 'prefix', 'vrf'],
  'available-vlans': ['vid', 'group'],
}

type Form = 'nested' | 'brief' | 'full'

/** Fields whose nested objects have the full form, or at least a `display_url`. */
const IN_FULL_FORM = ['import_targets', 'export_targets']
const WITH_DISPLAY_URL = ['tags', 'nat_inside', 'nat_outside']

/** What the object and its nested objects lack. A count must be an integer. */
export function missingIn(object: Json, form: Form, list: string = listOf(object)): string[] {
  const { always, brief = '', full } = requiredFields[list] as Required
  const byForm = { nested: '', brief, full: `${brief} display_url ${full}` }
  const names = `id url display ${always} ${byForm[form]}`.split(' ').filter(Boolean)
  const isPresent = (name: string): boolean =>
    name.endsWith('_count') ? Number.isInteger(object[name]) : object[name] !== undefined
  return [...names.filter(name => !isPresent(name)), ...missingInNested(object)]
}

export function missingInNested(object: Json): string[] {
  return Object.entries<Json>(object).flatMap(([field, value]) =>
    [value]
      .flat()
      .filter(nested => nested?.url)
      .flatMap(nested => {
        const isRoleOfHost = field === 'role' && 'primary_ip' in object
        const list = isRoleOfHost ? 'dcim/device-roles' : listOf(nested)
        const missing = missingIn(nested, IN_FULL_FORM.includes(field) ? 'full' : 'nested', list)
        if (WITH_DISPLAY_URL.includes(field) && !nested.display_url) missing.push('display_url')
        return missing.map(name => `${field}.${name}`)
      }),
  )
}

function listOf({ url }: Json): string {
  return String(url).replace(/^.*\/api\/(.+)\/\d+\/$/, '$1')
}
