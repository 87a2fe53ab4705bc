// The predicates for the filters of the NetBox API. A filter that is named like a field of the response needs no entry.
import type { Json } from './filter-plan.js'
import {
  address,
  anyCase,
  choice,
  comparing,
  day,
  decimal,
  exact,
  flag,
  integer,
  isBetween,
  isInside,
  mac,
  type Rule,
  type Rules,
  slug,
  text,
  time,
  within,
  withoutMask,
} from './filter-rules.js'

const NOT_SHOWN =
  'The response does not show what it compares; netbox-others and netbox-vlans test it.'
const ASSIGNMENT = 'It reads the stored assignment, which the plan does not set.'

/** NetBox has these links and fields, and nothing is stored for them here. */
const NEVER_SET =
  /^(owner(_group)?|contact(_role|_group)?|(tenant|site|rack|cluster)_group|region|location|rack|cluster(_type)?|device|virtual_machine(_type)?|provider|qinq_\w+|interface|vminterface|l2vpn|config_template|platform|vcpus|memory|disk|(interface|virtual_disk)_count|serial|start_on_boot|\w+_by_request|ancestor)(_id)?$/

export const customFieldRules: Rules = {
  cf_keep: flag(row => row.custom_fields.keep),
  cf_price: decimal(row => row.custom_fields.price),
  cf_due: day(row => row.custom_fields.due),
  cf_tier: choice(row => row.custom_fields.tier),
  cf_note: text(row => row.custom_fields.note),
  // Without a definition, the field can have any value.
  cf_loose: { ...flag(row => row.custom_fields.loose), invalid: [] },
}
export const attributeRules: Rules = {
  cf_mac: mac(row => row.custom_fields.mac),
  cf_owner: text(row => row.custom_fields.owner),
}

const commonRules: Rules = {
  q: 'It is a free-text search; test/http/search covers its notations.',
  tag: slug(row => row.tags.map((tag: Json) => tag.slug)),
  tag_id: integer(row => row.tags.map((tag: Json) => tag.id)),
  created: time(row => row.created),
  last_updated: time(row => row.last_updated),
  vrf: { ...text(row => row.vrf?.rd), invalid: ['Red'] },
  present_in_vrf: NOT_SHOWN,
  present_in_vrf_id: NOT_SHOWN,
  family: { ...exact(row => row.family.value), invalid: ['5', 'IPv4'] },
  mask_length: integer(row => (row.prefix ?? row.address).split('/')[1]),
  prefix: address(exact(row => row.prefix)),
  scope_type: choice(row => row.scope_type),
  color: { ...anyCase(row => row.color), invalid: ['red'] },
}

const targetRules = (direction: string): Rules => ({
  [`${direction}_target`]: text(row => row[`${direction}_targets`].map(({ name }: Json) => name)),
  [`${direction}_target_id`]: integer(row => row[`${direction}_targets`].map(({ id }: Json) => id)),
})

const unset = (...names: string[]): Rules =>
  Object.fromEntries(
    names.flatMap(name => [
      [name, neverSet(name)],
      [`${name}_id`, neverSet(`${name}_id`)],
    ]),
  )

const addressRules: Rules = {
  address: address(exact(row => [row.address, withoutMask(row.address)])),
  parent: within(row => withoutMask(row.address)),
  dns_name: { ...text(row => row.dns_name), respell: name => name.toUpperCase() },
  prefix_id: 'It needs the list of prefixes; netbox-filters tests it.',
  assigned: flag(row => row.assigned_object_id !== null),
  assigned_to_interface: ASSIGNMENT,
}

const rulesByPath: { readonly [path: string]: Rules } = {
  'ipam/ip-addresses': addressRules,
  'plugins/prometheus-sd/ip-addresses': addressRules,
  'ipam/prefixes': {
    site: slug(row => row.scope?.slug),
    site_id: integer(row => row.scope_id),
    within: {
      ...within(row => row.prefix),
      matches: (row, cidr) => row.prefix !== cidr && isInside(row.prefix, cidr),
    },
    within_include: within(row => row.prefix),
    contains: address(
      comparing(
        row => row.prefix,
        (prefix, inner) => isInside(inner, prefix),
      ),
    ),
    depth: integer(row => row._depth),
    vlan_vid: NOT_SHOWN,
    vlan_group: NOT_SHOWN,
    vlan_group_id: NOT_SHOWN,
  },
  'ipam/ip-ranges': {
    start_address: address(exact(row => row.start_address)),
    end_address: address(exact(row => row.end_address)),
    parent: within(row => withoutMask(row.start_address)),
    contains: address({
      samples: row => [withoutMask(row.end_address)],
      matches: (row, ip) =>
        isBetween(ip, withoutMask(row.start_address), withoutMask(row.end_address)),
    }),
  },
  'ipam/aggregates': { date_added: day(row => row.date_added) },
  'ipam/vrfs': { ...targetRules('import'), ...targetRules('export') },
  'ipam/vlans': { ...unset('rir'), available_at_site: NOT_SHOWN },
  'ipam/vlan-groups': {
    ...unset('rir'),
    site: slug(row => row.scope?.slug),
    site_id: integer(row => row.scope_id),
    contains_vid: {
      samples: row => [String(row.max_vid)],
      matches: (row, vid) => row.min_vid <= Number(vid) && Number(vid) <= row.max_vid,
      invalid: ['ten'],
    },
  },
  'ipam/asns': unset('site', 'role'),
  'ipam/asn-ranges': unset('site'),
  'ipam/route-targets': {
    ...unset('site', 'role', 'rir'),
    ...Object.fromEntries(
      ['importing_vrf', 'importing_vrf_id', 'exporting_vrf', 'exporting_vrf_id'].map(name => [
        name,
        NOT_SHOWN,
      ]),
    ),
  },
  'tenancy/tenants': unset('group'),
  'dcim/sites': unset('group', 'asn'),
  'dcim/device-roles': { ...unset('parent', 'color'), vm_role: flag(() => true) },
  'extras/custom-fields': { object_type: text(row => row.object_types) },
  'core/object-changes': {
    user: text(row => row.user?.username),
    changed_object_type: choice(row => row.changed_object_type),
    action: choice(row => row.action.value),
    request_id: choice(row => row.request_id),
    changed_object_id: { ...integer(row => row.changed_object_id), lookups: {} },
    time_after: 'It has no negation; netbox-change-log tests it.',
    time_before: 'It has no negation; netbox-change-log tests it.',
  },
  'virtualization/virtual-machines': {
    name: {
      ...text(row => row.name),
      respell: name => name.replace(/^[^@]*/, host => host.toUpperCase()),
    },
    status: choice(row => row.status.value),
    has_primary_ip: flag(() => true),
    local_context_data: flag(() => false),
    vrf: anyCase(row => row.name.split('@')[1] ?? 'default'),
    mac_address: mac(row => row.custom_fields.mac),
    primary_ip4: address(exact(row => row.primary_ip4?.address)),
    primary_ip6: address(exact(row => row.primary_ip6?.address)),
    parent: 'It implies the default VRF, which its negation does not; netbox-hosts tests it.',
  },
}

function neverSet(name: string): Rule {
  return {
    samples: () => ['1'],
    matches: () => false,
    invalid: name.endsWith('_id') ? ['one'] : [],
  }
}

/** Whether many lists have this filter. */
export function isShared(name: string): boolean {
  return NEVER_SET.test(name) || /^(id|description|tag(_id)?|created|last_updated)$/.test(name)
}

/** @param fields the schemas of a row's fields @returns undefined for a filter that needs an entry in this file */
export function netBoxRule(path: string, name: string, fields: Json): Rule | string | undefined {
  const listed = rulesByPath[path]?.[name] ?? commonRules[name]
  if (listed !== undefined) return listed
  if (NEVER_SET.test(name)) return neverSet(name)
  const field = fields[name]?.anyOf?.[0] ?? fields[name]
  const link = name.replace(/_id$/, '')
  if (field === undefined) return fields[link] && integer(row => row[link]?.id)
  if (field.properties?.value?.enum) return choice(row => row[name]?.value)
  const byType: { readonly [type: string]: Rule } = {
    object: slug(row => row[name]?.slug),
    string: text(row => row[name]),
    integer: integer(row => row[name]),
    number: decimal(row => row[name]),
    boolean: flag(row => row[name]),
  }
  return byType[[field.type].flat()[0]]
}
