// The CSV columns that release 1.4.0 printed for each kind of row, and the columns that were added since.

/** Each list holds column names, separated by white space. Only `added` may change. */
export type RowKind = {
  /** The columns that every such row had in 1.4.0. They identify the kind. */
  readonly always: string
  /** The columns that only some rows or commands had in 1.4.0, except for `warnings`, which any row may have. */
  readonly sometimes?: string
  /** The later columns, in the order in which they are printed. Append new fields at the end. */
  readonly added?: string
}

/** By the name of the API's schema. */
export const ROW_KINDS: Readonly<Record<string, RowKind>> = {
  Access: {
    always: 'user role teams level role_level grants confined',
  },
  AddressTenure: {
    always: 'ip vrf at state holder since until history_starts_at changes',
  },
  Allocation: {
    always: `id network_id ip end_ip hostname fqdn description status allocated_at expires_at
      released_at allocated_cidr tags held_until dhcp revision`,
    sometimes: `mac_address former_mac_addresses device_type location assigned_to custom_fields
      release_reason range_id outside unpublished duplicate_mac holders shared
      moved_from moved_to other_macs has_dhcp_settings tenant site role inherited`,
    added: 'source missing_since',
  },
  AuditEntry: {
    always: 'timestamp action resource details subject hostname network_id user revision n',
    added: 'change_count site',
  },
  Block: {
    always: `id allocated_cidr network_address broadcast_address ip_addresses block_size
      pool_name pool_type pool_cidr prefix_length subnet_mask description allocated_to
      status allocated_at`,
    sometimes: 'ip_addresses_truncated expires_at holders',
  },
  ChangeDelivery: {
    always: `delivery_id revision n status_code response_time_ms attempt_number delivered_at
      error_message`,
  },
  ChangeWebhook: {
    always: `id url actions vrf cidr description is_active last_delivery failure_count
      created_at created_by stopped_reason`,
    sometimes: 'secret_key',
    added: 'disabled_by_failures has_authorization format',
  },
  Clock: {
    always: 'time clocks_ahead_seconds standstill_seconds waiting released_at ends_moving',
    sometimes: 'dhcp_extended_seconds effects_off',
  },
  ClusterStatus: {
    always: `node_id cluster_id role raft_state members change leader_id term commit_index
      applied_index first_index last_index leader_heard_ms membership_changing
      command_version removed clock cluster_uuid change_head last_failure set_aside
      has_majority failures_tolerated attention can_invite last_backup upgrade
      secret_change`,
    added: 'links notices',
  },
  DhcpDecision: {
    always: `time node_id mac relay network_id cidr message answer ip reason sentence hostname
      node_ids option rules rule interface`,
  },
  DhcpExplanation: {
    always: `mac client_id network_id cidr after_take_over enabled not_served_code
      not_served_reason ip reason sentence probed_first allocation_id hostname range
      lease_time boot_server boot_server_source boot_file boot_file_source options
      not_sent not_set rules rule boot_server_rule boot_file_rule only_own_networks`,
  },
  DhcpHost: {
    always: `allocation_id ip hostname mac_address other_macs dhcp scope_cidr revision
      lease_time dns_servers domain ntp_servers search routes options boot router
      send_hostname always_send`,
  },
  DhcpScope: {
    always: `network_id cidr ranges lease_time dns_servers domain ntp_servers search routes
      options ignore_client_id boot lease_count size free served_on revision ping_check
      served not_served_reason not_served_code served_by probing unprobed_offers
      unsure_until fill leases_outside_ranges effects_off enabled router send_hostname
      always_send rules shares_wire_with wire fill_rule fill_free`,
    added: 'omitted static_client_count',
  },
  DnsRecord: {
    always: 'id zone name type data created_at strings ttl revision',
    sometimes: 'allocation_id ip network_id',
    added: 'chosen_by_client',
  },
  DryRun: {
    always: 'dry_run created changed deleted adopted',
    sometimes: `names access clients carry handed_over complete adopted_allocations
      adopted_reservations adopted_ranges adopted_networks`,
    added: 'contents',
  },
  Grant: {
    always: 'id user team scope level own_only addresses_max prefix_length_min created_at',
    sometimes: 'warning',
  },
  Holder: {
    always: 'name kind id value vrf network_id pool hostname mac_address revision',
  },
  HostPeriod: {
    always: 'ip end_ip vrf allocation_id hostname mac_address dhcp since until state',
  },
  Invitation: {
    always: 'id state created_at expires_at created_by replace node_id',
    added: 'voting',
  },
  IpPool: {
    always: `id name description pool_type cidr network_address broadcast_address
      total_addresses usable_addresses allocated_count available_count created_at`,
    sometimes: 'strategy allocations',
  },
  Network: {
    always: 'id cidr description tags created_at updated_at vrf hold_hours dhcp revision',
    sometimes: `gateway vlan_id location custom_fields tenant site role status all_usable vlan
      range_count gateway_name outside fullness adopted_allocations holders inherited
      fullness_size fullness_used fullness_free fullness_free_outside_ranges`,
    added: 'source missing_since',
  },
  NetworkStats: {
    always: `network_id total_ips allocated_ips reserved_ips available_ips utilization_percent
      first_available last_allocated fullness`,
    sometimes: 'fullness_size fullness_used fullness_free fullness_free_outside_ranges',
  },
  NumberClaim: {
    always: `id value pool_name kind description allocated_to name status allocated_at
      released_at revision`,
    sometimes: 'title tags custom_fields networks holders',
    added: 'vrfs',
  },
  NumberPool: {
    always: `id name description kind format_type admin_value format_display range_start
      range_end total_values allocated_count available_count created_at updated_at
      revision`,
    sometimes: 'next_free title tags custom_fields',
  },
  PublishedName: {
    always: 'name type data allocation_id ip network_id ttl',
    added: 'chosen_by_client',
  },
  Range: {
    always: `id network_id vrf first last name description tags custom_fields size used free
      next_ip created_at updated_at revision`,
    sometimes: 'outside',
  },
  Reservation: {
    always: `id network_id ip cidr reason reserved_by status created_at expires_at discovered
      revision`,
    sometimes: 'kept hostname mac_address assigned_to description tags custom_fields',
    added: 'source missing_since',
  },
  RtrdPool: {
    always: `id name description pool_type format_type admin_value format_display range_start
      range_end total_values allocated_count available_count created_at`,
    sometimes: 'allocations',
  },
  RtrdValue: {
    always: 'id value pool_name pool_type description allocated_to status allocated_at',
    sometimes: 'holders',
    added: 'vrfs',
  },
  SearchResult: {
    always: 'kind network_id cidr vrf description location',
    sometimes: 'free ip taken reservation range vlan zone record former',
    added: 'for_hosts site prefix',
  },
  Sighting: {
    always: `ip verdict mac_address source first_seen_at seen_at silent_since allocation_id
      reservation_id hostname expected_mac_address actions revision`,
  },
  Team: {
    always: 'id name description users groups created_at updated_at',
  },
  Token: {
    always: 'id user hint description expires_at ip_restrictions created_at scopes level',
    sometimes: 'token token_id is_revoked',
  },
  User: {
    always: `id username email role theme created_at updated_at is_active last_login is_service
      identity groups tokens_until`,
  },
  Vrf: {
    always: 'id name description created_at revision',
    sometimes: 'title tags custom_fields',
    added: 'rd import_targets export_targets rd_shared',
  },
  WatchEvent: {
    always: 'revision n time action resource before after user details',
  },
  Zone: {
    always: `id name vrf networks ttl ns contact secondaries tsig_key serial record_count
      is_reverse created_at updated_at revision ns_ttl left_out_records`,
    sometimes: 'reverse_zones',
  },
  ZoneKey: {
    always: 'id name zone algorithm names types transfer owner stopped_reason created_at',
    sometimes: 'secret',
    added: 'other_zones',
  },
}
