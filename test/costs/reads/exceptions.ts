// The requests that read in proportion to the plan although their response has a fixed size, and why.
import type { Exception } from './findings.js'

export const UNMEASURED: { readonly [path: string]: string } = {
  '/api/v1/watch': 'The stream never ends.',
  '/api/v1/session/oidc': 'It needs an identity provider, and does not read the plan.',
  '/api/v1/session/oidc/callback': 'It needs an identity provider, and does not read the plan.',
}

/** The work has a fixed upper limit, which the test's companies are too small to reach. */
const bounded: readonly Exception[] = [
  {
    reason:
      "A page tries at most the next 2,000 allocations before it reads the zone's own networks.",
    allows: 'rows',
    requests: { '/api/v1/zones/:name/record-sets': 'start' },
  },
  {
    reason: 'Networks are read in batches of fixed size, one for each VRF.',
    allows: 'rows',
    caller: 'admin',
    requests: { '/api/v1/networks': 'all_vrfs' },
  },
  {
    reason:
      "Texts are compared in each group of networks that has a match, and a site's may span two groups.",
    allows: 'items',
    caller: 'admin',
    requests: { '/api/subnets': 'search' },
  },
  {
    reason:
      'The total counts at most 10,000 matches, and choosing an index counts at most 5,000 rows per value.',
    allows: 'rows',
    requests: {
      '/api/v1/audit': 'group_by',
      '/api/v1/changes': '* -network -revision',
      '/api/core/object-changes/':
        '* -id -request_id -changed_object_id -q -object_repr -user_name',
      '/api/audit-logs': 'user_id action entity_type start_date end_date before_revision',
      '/api/ips': 'status=allocated',
      '/api/ips/search': 'status=allocated',
    },
  },
  {
    reason:
      "A team member's search scans at most ten rows for each of her own changes, and then reads only those.",
    allows: 'rows',
    caller: 'member',
    requests: {
      '/api/v1/actions': 'user_id action entity_type network next-page',
      '/api/v1/audit': 'action_of',
    },
  },
  {
    reason: 'Filters on the text of a change examine at most 20,000 changes.',
    allows: 'rows',
    requests: { '/api/core/object-changes/': 'q object_repr user_name' },
  },
  {
    reason:
      'The search passes over at most 20,000 addresses outside regions before it changes to the index of hosts.',
    allows: 'rows',
    caller: 'admin',
    requests: { '/ipam/hosts': 'plain status=Active page' },
  },
]

/** The response is small, but says something about the whole plan. */
const summaries: readonly Exception[] = [
  {
    reason: 'The undo is rehearsed on a copy of the state, which a node does in a worker thread.',
    allows: 'rows',
    caller: 'admin',
    requests: { '/api/v1/imports/:id/rows': 'would_stay' },
  },
  {
    reason: 'The hash covers the whole state.',
    allows: 'rows',
    caller: 'admin',
    requests: { '/api/v1/cluster/state-hash': 'plain' },
  },
  {
    reason:
      'The warnings come from running the export, which covers every site with these filters.',
    allows: 'rows',
    caller: 'admin',
    requests: { '/api/v1/export/warnings': 'plain entries family vrf role inherited field domain' },
  },
  {
    reason: 'The page has an exact total, which the search index counts in its worker thread.',
    allows: 'rows',
    caller: 'admin',
    requests: { '/api/v1/addresses': 'plain vrf role field sort' },
  },
  {
    reason:
      'The response has a total or summary for which no counter is kept, so the networks are walked in memory.',
    allows: 'items',
    caller: 'admin',
    requests: {
      '/api/ips': 'status=available',
      '/api/ips/search': 'status=available',
      '/api/v1/networks/tree': 'nearly_full limit',
      '/api/v1/sites': 'plain',
      '/api/subnets': 'sort=id order=desc vlan_id tags',
      '/api/ipam/prefixes/':
        '* -id -plain -offset -brief -fields -omit -next-page -contains -tenant -tenant_id -site -site_id -role_id -prefix -within -within_include -vlan_id',
      '/api/ipam/ip-ranges/': '* -id -start_address -end_address -contains -parent',
    },
  },
  {
    reason:
      'The first request with a filter counts its matches in every network. Later ones reuse the counts.',
    allows: 'items',
    caller: 'admin',
    requests: { '/api/ipam/ip-addresses/': 'status' },
  },
  {
    reason:
      'The inventory groups addresses by host name, so its count needs every name unless a filter narrows it.',
    allows: 'rows',
    caller: 'admin',
    requests: {
      '/api/virtualization/virtual-machines/':
        '* -id -parent -tag -tag_id -name -site -site_id -tenant -tenant_id -role_id -next-page',
    },
  },
]

/** These could be cheaper, but need an index that does not exist or is not used yet. */
const unindexed: readonly Exception[] = [
  {
    reason:
      'The list is filtered in memory, but has only a few entries per site: labels, pools, zones, DHCP scopes or grants.',
    allows: 'items',
    caller: 'admin',
    requests: {
      '/api/v1/networks/labels': 'plain',
      '/api/v1/number-pools': 'nearly_full',
      '/api/v1/zones': 'sort',
      '/api/v1/dhcp/scopes': 'plain next-page',
      '/api/v1/sites/:name': 'plain',
      '/api/v1/grants': 'plain vrf cidr pool zone q without_network count next-page',
      '/api/v1/export': 'format site',
      '/api/v1/export/warnings': 'site',
      '/api/dcim/sites/': '* -id -offset -fields',
      '/api/ipam/vlan-groups/': '* -id -offset -fields',
      '/api/ipam/vlans/': 'plain offset brief fields omit next-page group group_id vid',
    },
  },
  {
    reason:
      'Every site has this role. The index of labels is unordered, so all its matches are read.',
    allows: 'items',
    caller: 'admin',
    requests: {
      '/api/v1/networks': 'role',
      '/api/v1/addresses': 'role',
      '/api/v1/allocations': 'role',
      '/api/v1/export/warnings': 'role',
      '/api/ipam/prefixes/': 'role',
      '/api/virtualization/virtual-machines/': 'role',
    },
  },
  {
    reason:
      'The page is in id order, so it merges the addresses of every network that has the role.',
    allows: 'rows',
    caller: 'admin',
    requests: { '/api/v1/allocations': 'role' },
  },
  {
    reason: 'The names and other fields of VLANs and DNS records have no index.',
    allows: 'rows',
    requests: {
      '/api/v1/search': 'kinds',
      '/api/v1/vlans': 'name q',
      '/api/ipam/vlans/':
        '* -id -plain -offset -brief -fields -omit -next-page -group -group_id -vid',
    },
  },
  {
    reason: "Each network's link to its VLAN is checked against the stored VLAN.",
    allows: 'rows',
    caller: 'admin',
    requests: { '/api/v1/vlans': 'bare totals', '/api/ipam/prefixes/': 'vlan_group vlan_group_id' },
  },
  {
    reason: 'No index serves these conditions or orders, so the addresses are scanned.',
    allows: 'rows',
    caller: 'admin',
    requests: {
      '/api/v1/addresses': 'state',
      '/api/v1/addresses/export': 'state',
      '/api/v1/export': 'q state expires_before',
      '/api/v1/export/warnings': 'q state expires_before',
      '/api/reports/inventory': 'status=reserved',
      '/api/ipam/ip-addresses/':
        '* -q -id -tag -tag_id -tenant -tenant_id -address -parent -dns_name -role -cf_asset -dns_name__ic -plain -offset -brief -fields -omit -next-page -status -vrf_id -prefix_id',
    },
  },
  {
    reason:
      'The export finds the addresses by index, but still reads all networks, VLANs and DNS records.',
    allows: 'rows',
    caller: 'admin',
    requests: {
      '/api/v1/export': 'tags owner value',
      '/api/v1/export/warnings': 'tags owner value',
    },
  },
  {
    reason: 'The export of one pool walks the networks in memory.',
    allows: 'items',
    caller: 'admin',
    requests: { '/api/v1/export': 'pool', '/api/v1/export/warnings': 'pool' },
  },
  {
    reason:
      'Networks that wait for a DHCP take-over have no index, and any of them may share the wire in question.',
    allows: 'items',
    caller: 'admin',
    requests: { '/api/v1/dhcp/take-over': 'plain', '/api/v1/dhcp/explain': '*' },
  },
  {
    reason:
      'The response counts the scopes in each state, so the state of every scope is computed.',
    allows: 'items',
    caller: 'admin',
    requests: { '/api/v1/dhcp/scopes': 'per_state' },
  },
]

export const EXCEPTIONS: readonly Exception[] = [...bounded, ...summaries, ...unindexed]
