// The predicates for the filters of /api/v1, the Subnet API and the Region API. The pools API has no filters.
import type { Json } from './filter-plan.js'
import {
  address,
  anyCase,
  choice,
  comparing,
  exact,
  flag,
  integer,
  isBetween,
  isInside,
  mac,
  part,
  type Rule,
  type Rules,
  slug,
  within,
} from './filter-rules.js'

export type List = {
  /** The query that lists every row. */
  readonly base?: string
  readonly rules: Rules
}

const SEARCH = 'It is a free-text search; test/http/search covers its notations.'
const WIDENS = 'It adds rows that the unfiltered list lacks, or changes what another filter means.'
const QUALIFIES = 'It only says in which VRF another parameter is looked up.'
const NOT_SHOWN = 'The rows do not show what it compares.'

const label = (key: string): Rule => slug(row => row[key] ?? row.inherited?.[key])
const labels: Rules = { tenant: label('tenant'), site: label('site'), role: label('role') }
const tags = exact(row => row.tags)
const vrf = exact(row => row.vrf)
const networkId: Rule = { ...exact(row => row.network_id), invalid: ['one', '1'] }
const ids = exact(row => row.id)
const notBefore = (read: (row: Json) => unknown): Rule => ({
  ...comparing(read, (value, limit) => value >= limit),
  invalid: ['2030-02-30'],
})
const expiry: Rule = {
  ...comparing(
    row => row.expires_at,
    (value, limit) => value < limit,
  ),
  samples: () => ['2025-11-20T00:00:00Z'],
  invalid: ['2030-02-30'],
}

/** A filter by the broader action finds these too. */
const BROADER_ACTIONS: { readonly [action: string]: string } = {
  ALLOCATE: 'CREATE',
  RESERVE: 'CREATE',
  RELEASE: 'DELETE',
  REVOKE: 'DELETE',
}
const changes: List = {
  rules: {
    user_id: integer(row => row.user_id),
    action: choice(row => [row.action, BROADER_ACTIONS[row.action]]),
    entity_type: choice(row => row.entity_type),
    revision: integer(row => row.revision),
    before_revision: comparing(
      row => row.revision,
      (value, limit) => Number(value) < Number(limit),
    ),
    start_date: notBefore(row => row.created_at),
    end_date: {
      ...notBefore(row => row.created_at),
      matches: (row, limit) => row.created_at <= limit,
    },
    action_of: NOT_SHOWN,
    network: NOT_SHOWN,
    vrf: QUALIFIES,
  },
}
const fields: List = { rules: { entity_type: choice(row => row.entity_type) } }

export const lists: { readonly [path: string]: List } = {
  '/api/v1/allocations': {
    rules: {
      ...labels,
      network_id: networkId,
      ip: address(exact(row => row.ip)),
      hostname: anyCase(row => row.hostname),
      hostname_contains: part(row => row.hostname),
      tag: tags,
      mac_address: mac(row => row.mac_address),
      expires_before: expiry,
      all: WIDENS,
      vrf: NOT_SHOWN,
      conflict: NOT_SHOWN,
      ids,
      other_family_of: WIDENS,
    },
  },
  '/api/v1/addresses': {
    rules: {
      ...labels,
      vrf,
      tags,
      network: within(row => row.ip),
      state: { ...exact(row => row.state), invalid: ['free'] },
      hostname: anyCase(row => row.hostname),
      owner: anyCase(row => row.owner),
      field: exact(row => Object.keys(row.custom_fields ?? {})),
      value: 'It needs `field`, with which it is tested for each type.',
      'field=keep&value': flag(row => row.custom_fields?.keep),
      'field=price&value': {
        ...exact(row => row.custom_fields?.price),
        respell: price => Number(price).toFixed(2),
        invalid: ['1,5'],
      },
      'field=tier&value': choice(row => row.custom_fields?.tier),
      q: SEARCH,
    },
  },
  '/api/v1/networks': {
    base: 'all_vrfs=true&inherited=true',
    rules: {
      ...labels,
      role: slug(row => row.role),
      vrf,
      tags,
      ids,
      cidr: address(exact(row => row.cidr)),
      status: { ...exact(row => row.status ?? 'active'), invalid: ['planned'] },
      vlan_id: integer(row => row.vlan_id),
      family: { ...exact(row => (row.cidr.includes(':') ? 6 : 4)), invalid: ['5'] },
      parent: {
        ...within(row => row.cidr),
        matches: (row, cidr) => row.cidr !== cidr && isInside(row.cidr, cidr),
      },
      contains: address(
        comparing(
          row => row.cidr,
          (cidr, inner) => isInside(inner, cidr),
        ),
      ),
      inherited: WIDENS,
      all_vrfs: WIDENS,
      q: SEARCH,
    },
  },
  '/api/v1/ranges': {
    rules: {
      vrf,
      network_id: networkId,
      name: exact(row => row.name),
      ip: address({
        samples: row => [row.last],
        matches: (row, ip) => isBetween(ip, row.first, row.last),
      }),
    },
  },
  '/api/v1/reservations': { rules: { ids, expires_before: expiry } },
  '/api/v1/vlans': {
    base: 'bare=false',
    rules: {
      id: { ...ids, invalid: ['one'] },
      value: integer(row => row.value),
      name: exact(row => row.name),
      pool: exact(row => row.pool_name),
      site: NOT_SHOWN,
      bare: WIDENS,
      q: SEARCH,
    },
  },
  '/api/v1/number-pools': {
    rules: {
      kind: choice(row => row.kind),
      ids,
      site: NOT_SHOWN,
      nearly_full: NOT_SHOWN,
      may_allocate: NOT_SHOWN,
      q: SEARCH,
    },
  },
  '/api/v1/holders': {
    rules: {
      name: exact(row => row.name),
      prefix: {
        samples: () => ['c', 'ci/', 'cni/'],
        matches: (row, start) => row.name.startsWith(start),
      },
      network_id: networkId,
      pool: exact(row => row.pool),
      vrf: QUALIFIES,
    },
  },
  '/api/v1/audit': {
    rules: {
      since: notBefore(row => row.timestamp),
      revision: integer(row => row.revision),
      action_of: NOT_SHOWN,
    },
  },
  '/api/v1/changes': changes,
  '/api/v1/custom-fields': fields,
  '/api/v1/grants': {
    rules: {
      user: exact(row => row.user),
      team: exact(row => row.team),
      ...Object.fromEntries(
        ['vrf', 'cidr', 'pool', 'zone'].map(name => [
          name,
          'It names a scope together with the others; access-routes tests them.',
        ]),
      ),
      without_network: NOT_SHOWN,
      q: SEARCH,
    },
  },
  '/api/v1/zones': {
    rules: { ids, vrf, reverse: flag(row => row.is_reverse), overlaps: NOT_SHOWN, q: SEARCH },
  },
  '/api/audit-logs': changes,
  '/api/custom-fields': fields,
  '/api/ips': {
    rules: {
      subnet_id: 'It adds the free addresses of that subnet.',
      status: choice(row => row.status),
      search: SEARCH,
    },
  },
  '/api/subnets': { rules: { vlan_id: integer(row => row.vlan_id), tags, search: SEARCH } },
  '/ipam/hosts': {
    rules: {
      region_id: exact(row => row.region_id),
      status: choice(row => row.status),
      hostname: part(row => row.hostname),
      device_type: anyCase(row => row.device_type),
      owner: anyCase(row => row.owner),
    },
  },
  '/ipam/regions': {
    rules: {
      country: anyCase(row => [row.country, row.country_code]),
      country_code: anyCase(row => row.country_code),
      status: choice(row => row.status),
      owner: anyCase(row => row.owner),
      region_name: part(row => row.region_name),
    },
  },
  '/ipam/countries': { rules: { continent: anyCase(row => row.continent) } },
  '/ipam/search': {
    rules: {
      hostname: part(row => row.hostname),
      region_name: part(row => row.region_name),
      country: anyCase(row => [row.country, row.country_code]),
      resource_type: choice(row => row.type),
      // Regions have only IPv4 addresses.
      cidr: {
        ...within(row => row.ip_address ?? row.cidr),
        samples: () => ['10.108.0.0/16', '10.0.0.0/12'],
      },
      ...Object.fromEntries(['q', 'ip_address'].map(name => [name, SEARCH])),
      ...Object.fromEntries(
        ['ip_range', 'tags', 'continent', 'status', 'owner', 'created_after', 'created_before'].map(
          name => [name, NOT_SHOWN],
        ),
      ),
    },
  },
}

const reasons: { readonly [reason: string]: string } = {
  'It is a search, whose results are ranked and cut off.':
    '/api/v1/search /api/v1/host-history /api/ips/search',
  'Its filters are those of /api/v1/changes, and match changes that its rows do not show.':
    '/api/v1/actions',
  'It is a file, a report or a stream, and has no rows to compare.':
    '/api/v1/export /api/v1/export/warnings /api/v1/addresses/export /api/v1/watch /api/reports/utilization /api/reports/inventory /ipam/statistics/trends',
  'Its parameters name the subject or shape of one answer.':
    '/api/v1/access /api/v1/access/changeable /api/v1/session/oidc /api/v1/dhcp/explain /api/v1/networks/forecast /api/v1/networks/tree /api/v1/networks/outside /api/v1/networks/{id}/dhcp /api/v1/addresses/{ip}/history /api/v1/addresses/{ip}/related /api/v1/ip-pools/{name}/next /api/v1/sightings/summary /api/v1/record-set-changes /api/v1/zones/{name}/record-sets /api/v1/imports/{id}/kept-addresses /ipam/hosts/preview-next /ipam/regions/preview-next',
  'It lists what belongs to the caller, and its parameters choose whose objects or which state.':
    '/api/v1/tokens /api/auth/permanent-tokens /ipam/shares /ipam/webhooks /ipam/notifications /ipam/reservations',
  'Its rows come from DHCP, scans, imports or the review of alerts, which the plan does not run.':
    '/api/v1/alerts /api/reports/alerts /api/v1/dhcp/scopes /api/v1/dhcp/decisions /api/v1/networks/{id}/sightings /api/v1/imports/{id}/rows /api/v1/sources/{name}/entries',
  'It lists the parts of one object, including free addresses or derived names.':
    '/api/v1/networks/{id}/address-list /api/subnets/{id}/ips /api/v1/zones/{name}/names',
}

/** These routes have no predicates. The property still checks which values they refuse. */
export const listsWithoutRules: readonly string[] = Object.values(reasons).flatMap(paths =>
  paths.split(' '),
)
