// The wrong results of a release that later builds correct on purpose. Each has its line in the changelog.

export type Correction = {
  /** The version that gave the wrong result. */
  readonly release: string
  readonly step: RegExp
  readonly difference: RegExp
  readonly reason: string
}

export const corrections: readonly Correction[] = [
  {
    release: '1.3.0',
    step: /^POST \/api\/v1\/allocations with \{"(dns_ttl":("1h"|true)|dns_only":("1h"|60|true))\}$/,
    difference:
      /^status: 400 is now 201$|^(headers\.ipam-reason|body\.(error|code|reason|field|value)): .* is now missing$/,
    reason: 'It refused a `dns_ttl` or `dns_only` that means nothing, which 1.2.0 had accepted.',
  },
  {
    release: '1.3.0',
    step: /^the state after the (old|new) export with empty cells in few columns$/,
    difference: /^(network|address)\.\d+\.(gateway|tags|hostname|mac|owner): "" is now "/,
    reason: "An empty cell in a script's file cleared its field, which 1.2.0 had kept.",
  },
  {
    release: '1.3.0',
    step: /^GET \/api\/v1\/export\?format=netbox-ip-addresses$/,
    difference: /^body\.rows\.\d+\.comments: "" is now "nat_inside: [\d.]+"$/,
    reason: "It left an address's NAT link out, which 1.2.0 had named.",
  },
  {
    release: '1.3.0',
    step: /^on the full node: ipam list .*-o csv$/,
    difference: /^out\.header: column \d+, (moved_from|moved_to|assigned_to) is now \w+$/,
    reason: 'It put its new columns before those that 1.2.0 had in these places.',
  },
  {
    release: '1.3.0',
    step: /^old on new node: (on the full node: )?ipam list .*-o csv$/,
    difference: /^out\.header: column \d+, (holders|range_id|moved_to) is now (site|inherited)$/,
    reason:
      "Its command line puts a column where a row first has it, so a node's new field can precede one that only later rows have. Today's puts them last.",
  },
  {
    release: '1.3.0',
    step: /^GET \/api\/(dcim\/device-roles|virtualization\/virtual-machines)\/$/,
    difference: /^body\.(count: 0 is now|results: 0 items are now) \d+/,
    reason: "These lists were empty, so Ansible's inventory found no host and no role.",
  },
  {
    release: '1.3.0',
    step: /^GET \/api\/(dcim|virtualization|ipam|extras|tenancy)\/[\w-]+\/ as outsider$/,
    difference:
      /^status: 403 is now 200$|^(headers\.(ipam-reason|www-authenticate)|body\.detail): .* is now missing$/,
    reason: "It refused a member the empty lists that Ansible's inventory asks for.",
  },
  {
    release: '1.3.0',
    step: /^old on new node: ipam (backup \S+|cluster status) -o csv$/,
    difference:
      /^out\.rows\.0\.(restorable: "true" is now ""|last_backup\.checked_at: .* is now null)$/,
    reason: 'Its command line cannot try to restore a backup of command version 18, and says so.',
  },
]
