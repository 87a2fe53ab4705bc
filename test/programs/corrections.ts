// The wrong results of a release that later builds correct on purpose. The changelog or the upgrade notes describe them.

export type Correction = {
  /** The version that gave the wrong result. */
  readonly release: string
  readonly step: RegExp
  readonly difference: RegExp
  readonly reason: string
}

export const corrections: readonly Correction[] = [
  {
    release: '1.6.0',
    step: /^old on new node: ipam (backup \S+|cluster status) -o csv$/,
    difference:
      /^out\.rows\.0\.(restorable: "true" is now ""|last_backup\.checked_at: .* is now null)$/,
    reason: 'Its CLI cannot test the restore of a backup with command version 21, and says so.',
  },
  {
    release: '1.6.0',
    step: /^DELETE \/api\/(ipam\/(asn-ranges|vlan-groups)\/\d+\/|v1\/number-pools\/asns)$/,
    difference:
      /^(status: 204 is now 409|body: .* is now .*allocated numbers?\. Release them first.*)$/,
    reason: 'A VLAN or AS number pool that has numbers is deleted only with its contents.',
  },
  {
    release: '1.6.0',
    step: /^DELETE \/api\/(ipam\/asns\/\d+\/|v1\/number-pools\/step-vlans)$/,
    difference: /^the step no longer occurs$/,
    reason:
      'The program deletes the first and last item of each list, and the refused deletions change those.',
  },
  {
    release: '1.6.0',
    step: /^DELETE \/api\/tags\/10$/,
    difference: /^(status: 200 is now 409|body\.message: .* is now missing)$/,
    reason: 'The tag is still in use, because the deletion of a pool with numbers was refused.',
  },
  {
    release: '1.6.0',
    step: /^GET \/api\/subnets\b/,
    difference: /^body\.(data\.\d+\.)?created_by: 1 is now null$/,
    reason: 'A user who only edits a network does not become its creator.',
  },
  {
    release: '1.6.0',
    step: /^GET \/api\/(ipam|virtualization)\/[a-z-]+\/\?(\w+_)?vrf(_id|__empty)?=(default|vrf-1|null)$/,
    difference:
      /^(status: 200 is now 400|body\.\w+: .* is now missing|body\.present_in_vrf_id\.0: .*)$/,
    reason: 'A filter refuses a value that its field cannot have, instead of matching nothing.',
  },
  {
    release: '1.6.0',
    step: /^POST \/api\/v1\/allocations with \{"nat_inside":("1h"|true)\}/,
    difference: /^(status: 201 is now 400|.* is now missing|the step no longer occurs)$/,
    reason: 'The field `nat_inside` creates a NAT link, or is refused.',
  },
  {
    release: '1.6.0',
    step: /^POST \/api\/v1\/allocations with \{"(date_added|vlan)":.*, in \/api\/ipam\/ip-addresses\/$/,
    difference: /^custom_fields\.(date_added|vlan): missing is now /,
    reason: "The NetBox API shows an address's custom fields that have these names.",
  },
  {
    release: '1.6.0',
    step: /\bipam network (merge|move) .* --dry-run /,
    difference: /\bcarry\.zones\.follows: false is now true$/,
    reason: 'Zones follow a network that grows or moves.',
  },
  {
    release: '1.6.0',
    step: /\/undo create_network$|^DELETE \/api\/v1\/networks\/net-10\b/,
    difference: /^(status: (409 is now 200|204 is now 404)|.* is now missing|body: .*not.found.*)$/,
    reason: 'The creation of a network that is still empty can be undone.',
  },
  {
    release: '1.6.0',
    step: /./,
    difference: /\bcan_undo: (false is now true|"false" is now "true")$/,
    reason: 'More kinds of change can be undone.',
  },
  {
    release: '1.6.0',
    step: /^GET \/api\/v1\/audit\?group_by=revision$/,
    difference: /^body\.\d+\.(details|action|resource|subject|n): .* is now /,
    reason: "The row of a revision has its action's title, and stands for its main change.",
  },
  {
    release: '1.6.0',
    step: /client: DELETE \/api\/v1\/networks\/net-16$/,
    difference: /^answer: .* is now missing$/,
    reason: 'The undo of its creation has already deleted the network.',
  },
  {
    release: '1.6.0',
    step: /^GET \/api\/v1\/export(\/warnings)?\?format=(dhcpd|dnsmasq|kea)$/,
    difference:
      /its DHCP rules are left out|^body\.(total|Dhcp4\.user-context\.warning_count): 3 is now 2$/,
    reason: 'The Kea export keeps the rules of a scope, and the other formats say what they lose.',
  },
]
