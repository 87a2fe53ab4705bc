// Generated from /openapi.json. Do not edit; run: npm run record
export type Access = {
  readonly user: string
  readonly role: 'admin' | 'manager' | 'user' | 'member'
  readonly teams: ReadonlyArray<string>
  readonly level: 'view' | 'allocate' | 'manage' | null
  readonly role_level: 'view' | 'allocate' | 'manage' | null
  readonly grants: ReadonlyArray<Grant>
  readonly confined: boolean
}

export type AccessToken = {
  readonly access_token: string
  readonly token_type: 'bearer'
  readonly expires_in: number
}

export type Action = {
  readonly revision: number
  readonly timestamp: string
  readonly user: string
  readonly title: ActionTitle
  readonly summary: string
  readonly change_count: number
  readonly change_count_is_minimum?: boolean | undefined
  readonly can_undo: boolean
  readonly import_id?: string | undefined
  readonly main_change: OfficeAuditEntry
}

export type ActionPage = {
  readonly actions: ReadonlyArray<Action>
  readonly next_before_revision: number | null
}

export type ActionTitle = {
  readonly code:
    | 'object'
    | 'objects'
    | 'number'
    | 'host-moved'
    | 'moved-to-network'
    | 'moved-to-vrf'
    | 'resized'
    | 'split'
    | 'merged'
    | 'dissolved'
    | 'site-renamed'
    | 'zone-with-reverse'
    | 'source-adopted'
    | 'source-missing'
    | 'source-listed'
    | 'import'
    | 'import-undo'
    | 'source-run'
    | 'source-run-undo'
    | 'copy'
    | 'copy-undo'
    | 'undo'
    | 'grant-given'
    | 'grant-revoked'
    | 'signed-in'
    | 'sign-in-failed'
    | 'signing-key-rotated'
    | 'non-voter-added'
    | 'invitation'
    | 'data-confirmed'
    | 'effects-on'
    | 'effects-off'
    | 'work-set-aside'
    | 'history-pruned'
    | 'clock-set'
    | 'downtime-noted'
    | 'downtime-extended'
    | 'downtime-expired'
  readonly fields: ActionTitleFields
  readonly undone?:
    | {
        readonly code:
          | 'object'
          | 'objects'
          | 'number'
          | 'host-moved'
          | 'moved-to-network'
          | 'moved-to-vrf'
          | 'resized'
          | 'split'
          | 'merged'
          | 'dissolved'
          | 'site-renamed'
          | 'zone-with-reverse'
          | 'source-adopted'
          | 'source-missing'
          | 'source-listed'
          | 'import'
          | 'import-undo'
          | 'source-run'
          | 'source-run-undo'
          | 'copy'
          | 'copy-undo'
          | 'undo'
          | 'grant-given'
          | 'grant-revoked'
          | 'signed-in'
          | 'sign-in-failed'
          | 'signing-key-rotated'
          | 'non-voter-added'
          | 'invitation'
          | 'data-confirmed'
          | 'effects-on'
          | 'effects-off'
          | 'work-set-aside'
          | 'history-pruned'
          | 'clock-set'
          | 'downtime-noted'
          | 'downtime-extended'
          | 'downtime-expired'
        readonly fields: ActionTitleFields
      }
    | undefined
}

export type ActionTitleFields = {
  readonly verb?:
    | 'created'
    | 'edited'
    | 'deleted'
    | 'restored'
    | 'recovered'
    | 'allocated'
    | 'released'
    | 'renewed'
    | 'moved'
    | 'expired'
    | 'freed'
    | 'reserved'
    | 'cancelled'
    | 'dismissed'
    | 'discovered'
    | 'leased'
    | 'declined'
    | 'made-dynamic'
    | 'made-static'
    | 'switched-on'
    | 'switched-off'
    | 'resumed'
    | 'changed-password'
    | 'revoked'
    | 'used'
    | 'disabled'
    | 'completed'
    | 'raised'
    | 'resolved'
    | 'added'
    | 'removed'
    | 'began-removal'
    | 'cancelled-removal'
    | 'promoted'
    | 'demoted'
    | undefined
  readonly kind?:
    | 'address'
    | 'lease'
    | 'reservation'
    | 'range'
    | 'network'
    | 'scope'
    | 'pool'
    | 'site'
    | 'vrf'
    | 'number-pool'
    | 'number'
    | 'vlan'
    | 'vni'
    | 'asn'
    | 'rt'
    | 'rd'
    | 'zone'
    | 'record'
    | 'zone-key'
    | 'source'
    | 'user'
    | 'api-token'
    | 'team'
    | 'grant'
    | 'tag'
    | 'custom-field'
    | 'webhook'
    | 'settings'
    | 'cluster'
    | 'node'
    | 'invitation'
    | 'country'
    | 'alert'
    | 'comment'
    | 'share'
    | 'preferences'
    | 'filter'
    | 'notification'
    | 'rule'
    | 'job'
    | undefined
  readonly subject?: string | undefined
  readonly alias?: string | undefined
  readonly count?: number | undefined
  readonly count_is_minimum?: boolean | undefined
  readonly more_count?: number | undefined
  readonly from?: string | undefined
  readonly to?: string | undefined
  readonly networks?: ReadonlyArray<string> | undefined
  readonly pool?: string | undefined
  readonly site?: string | undefined
  readonly node?: number | undefined
  readonly replaces?: number | undefined
  readonly is_non_voting?: boolean | undefined
  readonly seconds?: number | undefined
  readonly user?: string | undefined
  readonly team?: string | undefined
  readonly level?: string | undefined
  readonly vrf?: string | undefined
  readonly cidr?: string | undefined
  readonly zone?: string | undefined
}

export type ActionUndo = {
  readonly skip_conflicts?: boolean | undefined
}

export type ActionUndone = {
  readonly state: 'undone' | 'interrupted' | 'running'
  readonly counts: {
    readonly released: { readonly [name: string]: number }
    readonly restored: { readonly [name: string]: number }
    readonly reverted: { readonly [name: string]: number }
    readonly deleted: { readonly [name: string]: number }
  }
  readonly undone_count: number
  readonly remaining_count: number
  readonly skipped: ReadonlyArray<UndoConflict>
  readonly skipped_count: number
  readonly import_id?: string | undefined
  readonly error?:
    | {
        readonly code: string
        readonly message: string
        readonly details: { readonly [name: string]: unknown }
      }
    | undefined
  readonly dry_run?: boolean | undefined
  readonly warnings?: ReadonlyArray<Warning> | undefined
}

export type Activity = {
  readonly action: string
  readonly ip_address: string
  readonly user: string
  readonly timestamp: string
}

export type AddressCounts = {
  readonly counts: {
    readonly free?: number | bigint | undefined
    readonly used?: number | bigint | undefined
    readonly soon?: number | bigint | undefined
    readonly lease?: number | bigint | undefined
    readonly conflict?: number | bigint | undefined
    readonly reserved?: number | bigint | undefined
    readonly block?: number | bigint | undefined
    readonly held?: number | bigint | undefined
    readonly gateway?: number | bigint | undefined
  }
  readonly next_ip: string | null
}

export type AddressList = {
  readonly taken: ReadonlyArray<TakenAddress>
  readonly free: ReadonlyArray<{
    readonly first: string
    readonly last: string
  }>
  readonly next: string | null
}

export type AddressPage = {
  readonly total?: number | undefined
  readonly addresses: ReadonlyArray<ListedAddress>
}

export type AddressRelations = {
  readonly records: ReadonlyArray<DnsRecord>
  readonly addresses: ReadonlyArray<RelatedAddress>
  readonly truncated: boolean
  readonly dhcp_settings: ReadonlyArray<DhcpReference>
}

export type AddressTenure = {
  readonly ip: string
  readonly vrf: string
  readonly at: string
  readonly state: 'allocation' | 'hold' | 'reservation' | 'gateway' | 'nobody' | 'unknown'
  readonly holder: {
    readonly resource: string
    readonly addresses: string
    readonly vrf: string | null
    readonly network_id: string | null
    readonly hostname: string | null
    readonly mac_address: string | null
    readonly owner: string | null
    readonly description: string | null
    readonly tags: ReadonlyArray<string>
    readonly custom_fields: { readonly [name: string]: unknown }
    readonly dhcp: boolean
    readonly discovered: boolean
    readonly kept?: boolean | undefined
    readonly former_gateway?: boolean | undefined
    readonly expires_at: string | null
  } | null
  readonly since: string | null
  readonly until: string | null
  readonly history_starts_at: string | null
  readonly changes: ReadonlyArray<WatchEvent>
}

export type AffectedClient = {
  readonly ip: string
  readonly mac: string
  readonly hostname: string | null
}

export type AffectedClients = {
  readonly count: number
  readonly first: ReadonlyArray<AffectedClient>
}

export type AffectedRecord = {
  readonly name: string
  readonly type: string
  readonly data: string
}

export type AffectedRecords = {
  readonly count: number
  readonly first: ReadonlyArray<AffectedRecord>
}

export type AffectedUser = {
  readonly user: string
  readonly token: string | null
  readonly teams: ReadonlyArray<string>
  readonly from: 'view' | 'allocate' | 'manage' | null
  readonly to: 'view' | 'allocate' | 'manage' | null
  readonly networks: ReadonlyArray<string>
  readonly allocations: number
}

export type AffectedUsers = {
  readonly count: number
  readonly first: ReadonlyArray<AffectedUser>
}

export type AffectedVlan = {
  readonly pool: string
  readonly value: number
  readonly name: string | null
}

export type Alert = {
  readonly id: number
  readonly type: 'utilization' | 'expiry' | 'conflict'
  readonly severity: 'low' | 'medium' | 'high' | 'critical'
  readonly alert_message: string
  readonly subnet_id: number
  readonly network: string | null
  readonly ip_address: string | null
  readonly value: number
  readonly is_resolved: boolean
  readonly resolved_at: string | null
  readonly created_at: string
}

export type Alerts = {
  readonly data: ReadonlyArray<Alert>
  readonly pagination: Pagination
  readonly total_is_minimum?: boolean | undefined
}

export type AllocateBlockStep = {
  readonly pool: string | StepReference
  readonly prefix_length: number
  readonly description?: string | null | undefined
  readonly allocated_to?: string | null | undefined
  readonly ttl_hours?: number | null | undefined
  readonly holder?: string | undefined
}

export type AllocateNumberStep = {
  readonly pool: string | StepReference
  readonly value?: string | null | number | undefined
  readonly description?: string | null | undefined
  readonly allocated_to?: string | null | undefined
  readonly name?: string | null | undefined
  readonly holder?: string | undefined
}

export type AllocateStep = {
  readonly network_id?: string | StepReference | undefined
  readonly range_id?: string | StepReference | undefined
  readonly vrf?: string | undefined
  readonly count?: number | undefined
  readonly ip?: string | undefined
  readonly end_ip?: string | undefined
  readonly prefix_length?: number | undefined
  readonly hostname?: string | null | undefined
  readonly description?: string | null | undefined
  readonly tags?: ReadonlyArray<string> | null | undefined
  readonly ttl_hours?: number | null | undefined
  readonly mac_address?: string | null | undefined
  readonly device_type?: string | null | undefined
  readonly location?: string | null | undefined
  readonly assigned_to?: string | null | undefined
  readonly custom_fields?: { readonly [name: string]: string | number | boolean | null } | undefined
  readonly holder?: string | undefined
  readonly holder_origin?: string | undefined
  readonly shared?: boolean | undefined
  readonly force?: boolean | undefined
  readonly network_ids?: ReadonlyArray<string> | undefined
  readonly network_filter?: NetworkFilter | undefined
}

export type Allocation = {
  readonly id: string
  readonly network_id: string
  readonly ip: string
  readonly end_ip: string | null
  readonly hostname: string | null
  readonly fqdn: string | null
  readonly description: string | null
  readonly status: 'allocated' | 'released' | 'expired'
  readonly allocated_at: string
  readonly expires_at: string | null
  readonly released_at: string | null
  readonly allocated_cidr: string | null
  readonly tags: ReadonlyArray<string>
  readonly held_until: string | null
  readonly dhcp: boolean
  readonly revision: number
  readonly mac_address?: string | null | undefined
  readonly former_mac_addresses?: ReadonlyArray<string> | undefined
  readonly device_type?: string | null | undefined
  readonly location?: string | null | undefined
  readonly assigned_to?: string | null | undefined
  readonly custom_fields?: { readonly [name: string]: string | number | boolean } | undefined
  readonly release_reason?: string | undefined
  readonly range_id?: string | undefined
  readonly outside?: boolean | undefined
  readonly unpublished?: boolean | undefined
  readonly duplicate_mac?: ReadonlyArray<string> | undefined
  readonly holders?: ReadonlyArray<string> | undefined
  readonly holder_origin?: string | undefined
  readonly shared?: boolean | undefined
  readonly moved_from?: string | undefined
  readonly moved_to?: string | undefined
  readonly other_macs?: ReadonlyArray<string> | undefined
  readonly has_dhcp_settings?: boolean | undefined
  readonly tenant?: string | undefined
  readonly site?: string | undefined
  readonly role?: string | undefined
  readonly inherited?: InheritedLabels | undefined
  readonly source?: string | undefined
  readonly missing_since?: string | undefined
  readonly warnings?: ReadonlyArray<Warning> | undefined
}

export type AllocationPatch = {
  readonly hostname?: string | null | undefined
  readonly description?: string | null | undefined
  readonly tags?: ReadonlyArray<string> | null | undefined
  readonly mac_address?: string | null | undefined
  readonly device_type?: string | null | undefined
  readonly location?: string | null | undefined
  readonly assigned_to?: string | null | undefined
  readonly custom_fields?: { readonly [name: string]: string | number | boolean | null } | undefined
  readonly shared?: boolean | undefined
  readonly force?: boolean | undefined
}

export type Attention = {
  readonly code:
    | 'removed'
    | 'two-clusters'
    | 'copy'
    | 'no-leader'
    | 'history-conflict'
    | 'damaged'
    | 'secret'
    | 'sign-in'
    | 'unreachable'
    | 'stuck'
    | 'link-down'
    | 'slow-link'
    | 'too-old'
    | 'not-serving'
    | 'slow-disk'
    | 'lagging'
    | 'comparison-failing'
    | 'change-held'
    | 'former-member'
    | 'address-unconfirmed'
    | 'mixed-versions'
    | 'upgrade-held'
    | 'clock'
    | 'disk'
    | 'certificate'
    | 'data-unconfirmed'
    | 'effects-off'
    | 'rule-failed'
    | 'keys-dropped'
    | 'dns-address'
    | 'non-voter-unreachable'
    | 'non-voter-stuck'
    | 'non-voter-link-down'
    | 'non-voter-not-serving'
    | 'non-voter-lagging'
    | 'non-voter-delays-upgrade'
    | 'non-voter-delays-secret'
  readonly node_id: number | null
  readonly message: string
}

export type AuditEntry = {
  readonly timestamp: string
  readonly action: string
  readonly resource: string
  readonly details: string
  readonly subject: string | null
  readonly hostname: string | null
  readonly network_id: string | null
  readonly user: string
  readonly revision: number
  readonly n: number
  readonly change_count?: number | undefined
  readonly site?: string | undefined
}

export type Block = {
  readonly id: number
  readonly allocated_cidr: string
  readonly network_address: string
  readonly broadcast_address: string | null
  readonly ip_addresses: ReadonlyArray<string>
  readonly ip_addresses_truncated?: boolean | undefined
  readonly block_size: number | bigint
  readonly pool_name: string
  readonly pool_type: 'ipv4' | 'ipv6'
  readonly pool_cidr: string
  readonly prefix_length: number
  readonly subnet_mask: string | null
  readonly description: string | null
  readonly allocated_to: string | null
  readonly status: 'allocated' | 'released' | 'expired'
  readonly allocated_at: string
  readonly expires_at?: string | undefined
  readonly holders?: ReadonlyArray<string> | undefined
}

export type BlockList = {
  readonly pool_name: string
  readonly total_allocations: number
  readonly allocations: ReadonlyArray<Block>
}

export type BlockRelease = {
  readonly allocated_cidr: string
}

export type Bulk = {
  readonly steps: ReadonlyArray<{
    readonly allocate?: NewAllocation | undefined
    readonly release?:
      | {
          readonly id: string
          readonly revision?: number | undefined
          readonly hold?: false | undefined
          readonly force?: boolean | undefined
          readonly holder?: string | undefined
        }
      | undefined
    readonly restore?: RestoreStep | undefined
    readonly renew?: RenewStep | undefined
    readonly update?: UpdateStep | undefined
    readonly reserve?: ReserveStep | undefined
    readonly unreserve?: UnreserveStep | undefined
    readonly move?: MoveStep | undefined
  }>
}

export type BulkJob = {
  readonly job_id: string
  readonly status: 'pending' | 'processing' | 'completed'
  readonly progress: BulkProgress
  readonly results?: ReadonlyArray<BulkJobResult> | undefined
  readonly created_at: string
  readonly completed_at: string | null
}

export type BulkJobResult = {
  readonly resource_id: string
  readonly success: boolean
  readonly error?: string | undefined
}

export type BulkProgress = {
  readonly total: number
  readonly processed: number
  readonly successful: number
  readonly failed: number
}

export type BulkQueued = {
  readonly job_id: string
  readonly status: 'pending'
  readonly total_requested: number
  readonly message: string
  readonly status_url: string
}

export type BulkResult = {
  readonly allocations: ReadonlyArray<Allocation>
  readonly reservations?: ReadonlyArray<Reservation> | undefined
  readonly warnings?: ReadonlyArray<Warning> | undefined
}

export type BulkTagResult = {
  readonly resource_id: string
  readonly success: boolean
  readonly message?: string | undefined
  readonly error?: string | undefined
}

export type BulkTagged = {
  readonly job_id: null
  readonly total_requested: number
  readonly successful: number
  readonly failed: number
  readonly results: ReadonlyArray<BulkTagResult>
}

export type ChangeDelivery = {
  readonly delivery_id: string
  readonly revision: number
  readonly n: number
  readonly status_code: number | null
  readonly response_time_ms: number | null
  readonly attempt_number: number
  readonly delivered_at: string
  readonly error_message: string | null
  readonly action: string | null
}

export type ChangeWebhook = {
  readonly id: string
  readonly url: string
  readonly actions: ReadonlyArray<string>
  readonly vrf: string | null
  readonly cidr: string | null
  readonly description: string | null
  readonly is_active: boolean
  readonly last_delivery: string | null
  readonly failure_count: number
  readonly created_at: string
  readonly created_by: string | null
  readonly stopped_reason: string | null
  readonly disabled_by_failures: boolean
  readonly has_authorization: boolean
  readonly revision: number
  readonly format: 'json' | 'slack'
  readonly warnings?: ReadonlyArray<Warning> | undefined
}

export type ChangeWebhookPatch = {
  readonly url?: string | undefined
  readonly actions?:
    | ReadonlyArray<
        | 'cluster.*'
        | 'cluster_created'
        | 'cluster_restored'
        | 'cluster_recovered'
        | 'cluster_confirmed'
        | 'effects.*'
        | 'effects_switched'
        | 'dhcp.*'
        | 'dhcp_resumed'
        | 'work.*'
        | 'work_set_aside'
        | 'clock.*'
        | 'clock_stood_still'
        | 'clock_set'
        | 'clock_settled'
        | 'member.*'
        | 'member_added'
        | 'member_changed'
        | 'member_leaving'
        | 'member_removed'
        | 'invitation.*'
        | 'invitation_created'
        | 'invitation_used'
        | 'invitation_revoked'
        | 'vrf.*'
        | 'vrf_created'
        | 'vrf_updated'
        | 'vrf_deleted'
        | 'network.*'
        | 'network_created'
        | 'network_updated'
        | 'network_deleted'
        | 'range.*'
        | 'range_created'
        | 'range_updated'
        | 'range_moved'
        | 'range_deleted'
        | 'pool.*'
        | 'pool_created'
        | 'pool_updated'
        | 'pool_deleted'
        | 'number-pool.*'
        | 'number_pool_created'
        | 'number_pool_updated'
        | 'number_pool_deleted'
        | 'number.*'
        | 'number_allocated'
        | 'number_updated'
        | 'number_released'
        | 'allocation.*'
        | 'ip_allocated'
        | 'ip_updated'
        | 'ip_renewed'
        | 'ip_moved'
        | 'ip_released'
        | 'ip_restored'
        | 'ip_expired'
        | 'ip_hold_ended'
        | 'zone.*'
        | 'zone_created'
        | 'zone_updated'
        | 'zone_deleted'
        | 'record.*'
        | 'record_created'
        | 'record_updated'
        | 'record_deleted'
        | 'zone-key.*'
        | 'zone_key_created'
        | 'zone_key_deleted'
        | 'source.*'
        | 'source_created'
        | 'source_updated'
        | 'source_deleted'
        | 'site.*'
        | 'site_renamed'
        | 'reservation.*'
        | 'reservation_created'
        | 'reservation_updated'
        | 'reservation_moved'
        | 'reservation_renewed'
        | 'reservation_expired'
        | 'reservation_converted'
        | 'reservation_cancelled'
        | 'reservation_dismissed'
        | 'alert.*'
        | 'alert_raised'
        | 'alert_escalated'
        | 'alert_resolved'
      >
    | undefined
  readonly vrf?: string | null | undefined
  readonly cidr?: string | null | undefined
  readonly description?: string | null | undefined
  readonly format?: 'json' | 'slack' | undefined
  readonly authorization?: string | null | undefined
  readonly is_active?: boolean | undefined
  readonly resend_missed?: boolean | undefined
}

export type CheckedIp = {
  readonly ip_address: string
  readonly status: 'free' | 'allocated' | 'reserved' | 'conflict' | 'unusable' | 'outside'
  readonly conflict: boolean
  readonly subnet_id: number | null
  readonly network: string | null
  readonly allocation_id: number | null
  readonly hostname: string | null
  readonly mac_address: string | null
  readonly mac_addresses?: ReadonlyArray<string> | undefined
  readonly reservation_id: number | null
  readonly reserved_by: string | null
  readonly is_gateway: boolean
}

export type CheckedIps = {
  readonly data: ReadonlyArray<CheckedIp>
  readonly conflicts: ReadonlyArray<CheckedIp>
}

export type Clock = {
  readonly time: string
  readonly clocks_ahead_seconds: number | null
  readonly standstill_seconds: number
  readonly waiting: number
  readonly released_at: string | null
  readonly ends_moving: boolean
  readonly dhcp_extended_seconds?: number | undefined
  readonly effects_off?: boolean | undefined
  readonly warnings?: ReadonlyArray<Warning> | undefined
}

export type ClusterServers = {
  readonly cluster_uuid: string
  readonly node_id: number
  readonly servers: ReadonlyArray<{
    readonly node_id: number
    readonly url: string
  }>
}

export type ClusterStatus = {
  readonly node_id: number
  readonly cluster_id: number
  readonly role: 'leader' | 'follower' | 'candidate'
  readonly raft_state: 'StateLeader' | 'StateFollower' | 'StateCandidate' | 'StatePreCandidate'
  readonly members: ReadonlyArray<Member>
  readonly change: MemberChange | null
  readonly leader_id: number | null
  readonly term: number
  readonly commit_index: number
  readonly applied_index: number
  readonly first_index: number
  readonly last_index: number
  readonly leader_heard_ms: number | null
  readonly membership_changing: boolean
  readonly command_version: number
  readonly removed: boolean
  readonly clock: Clock
  readonly cluster_uuid: string | null
  readonly change_head: {
    readonly revision: number
    readonly n: number
    readonly hash: string
  }
  readonly last_failure: {
    readonly revision: number
    readonly command: string
    readonly at: string
  } | null
  readonly set_aside: ReadonlyArray<{
    readonly kind: 'allocation' | 'reservation' | 'number'
    readonly id: number
  }>
  readonly has_majority: boolean
  readonly failures_tolerated: number
  readonly attention: ReadonlyArray<Attention>
  readonly can_invite: boolean
  readonly last_backup: {
    readonly made_at: string
    readonly node_id: number
    readonly checked_at: string | null
  } | null
  readonly upgrade: {
    readonly held_by: ReadonlyArray<number>
    readonly held_since: string | null
    readonly back_to: string | null
  } | null
  readonly secret_change: {
    readonly next: 'add' | 'swap' | 'wait' | 'delete'
    readonly node_ids: ReadonlyArray<number>
    readonly sealed_with_old: number
    readonly logins_kept_from: string | null
    readonly members: ReadonlyArray<{
      readonly node_id: number
      readonly main: 'old' | 'new' | 'other'
      readonly also: 'old' | 'new' | 'other' | null
    }>
    readonly message: string
  } | null
  readonly links: ReadonlyArray<{
    readonly from: number
    readonly to: number
    readonly state: 'up' | 'down' | 'unknown'
    readonly round_trip_ms: number | null
  }>
  readonly notices: ReadonlyArray<Warning>
}

export type CreateNetworkStep = {
  readonly cidr?: string | StepReference | undefined
  readonly parent?: string | StepReference | undefined
  readonly prefix_length?: number | undefined
  readonly holder?: string | undefined
  readonly vrf?: string | undefined
  readonly description?: string | null | undefined
  readonly tags?: ReadonlyArray<string> | null | undefined
  readonly hold_hours?: number | undefined
  readonly gateway?: string | null | undefined
  readonly vlan_id?: number | null | undefined
  readonly location?: string | null | undefined
  readonly vlan?: string | null | undefined
  readonly custom_fields?: { readonly [name: string]: string | number | boolean | null } | undefined
  readonly all_usable?: boolean | undefined
  readonly parents?: ReadonlyArray<string> | undefined
  readonly network_filter?: NetworkFilter | undefined
  readonly tenant?: string | null | undefined
  readonly site?: string | null | undefined
  readonly role?: string | null | undefined
  readonly status?: string | null | undefined
  readonly gateway_name?: string | null | undefined
}

export type CreatePoolStep = {
  readonly cidr: string | StepReference
  readonly pool_type?: 'ipv4' | 'ipv6' | undefined
  readonly name: string
  readonly description?: string | null | undefined
  readonly strategy?: 'first' | 'best' | 'last' | 'least_recently_released' | 'sparse' | undefined
}

export type CreateRangeStep = {
  readonly network_id?: string | StepReference | undefined
  readonly vrf?: string | undefined
  readonly first: string
  readonly last: string
  readonly name?: string | null | undefined
  readonly description?: string | null | undefined
  readonly tags?: ReadonlyArray<string> | null | undefined
  readonly custom_fields?: { readonly [name: string]: string | number | boolean | null } | undefined
}

export type Credentials = {
  readonly username: string
  readonly password: string
}

export type CustomField = {
  readonly id: number
  readonly entity_type: 'ip' | 'subnet'
  readonly field_name: string
  readonly field_type: 'text' | 'number' | 'date' | 'boolean' | 'select'
  readonly is_required: boolean
  readonly field_options: ReadonlyArray<string> | null
  readonly created_at: string
  readonly updated_at: string
  readonly revision: number
}

export type CustomFieldChange = {
  readonly field_name?: string | undefined
  readonly field_type?: 'text' | 'number' | 'date' | 'boolean' | 'select' | undefined
  readonly is_required?: boolean | undefined
  readonly field_options?: ReadonlyArray<string> | null | undefined
}

export type CustomFields = {
  readonly data: ReadonlyArray<CustomField>
}

export type Dashboard = {
  readonly summary: Summary
  readonly subnet_utilization: ReadonlyArray<SubnetUtilization>
  readonly recent_activities: ReadonlyArray<Activity>
}

export type DeleteRangeStep = {
  readonly id: string
  readonly revision?: number | undefined
}

export type DeletedContents = {
  readonly digest: string
  readonly site: string | null
  readonly counts: {
    readonly networks: number
    readonly pools: number
    readonly dhcp_scopes: number
    readonly allocations: number
    readonly holds: number
    readonly reservations: number
    readonly ranges: number
    readonly vlans: number
    readonly vlan_pools: number
  }
  readonly vlans: ReadonlyArray<AffectedVlan>
  readonly vlan_pools: ReadonlyArray<string>
  readonly remaining_networks: ReadonlyArray<PlannedNetwork>
  readonly remaining_vlans: ReadonlyArray<AffectedVlan>
  readonly spellings: ReadonlyArray<string>
}

export type Deletion = {
  readonly revision: number
  readonly warnings?: ReadonlyArray<Warning> | undefined
}

export type Deliveries = {
  readonly deliveries: ReadonlyArray<Delivery>
  readonly pagination: IpamPagination
}

export type Delivery = {
  readonly delivery_id: string
  readonly event_type:
    | 'region.created'
    | 'region.updated'
    | 'region.retired'
    | 'host.allocated'
    | 'host.updated'
    | 'host.released'
    | 'capacity.warning'
    | 'capacity.critical'
  readonly status_code: number | null
  readonly response_time_ms: number | null
  readonly attempt_number: number
  readonly delivered_at: string
  readonly error_message: string | null
}

export type DhcpChanges = {
  readonly ranges?: ReadonlyArray<string> | undefined
  readonly lease_time?: number | undefined
  readonly dns_servers?: ReadonlyArray<string> | undefined
  readonly domain?: string | null | undefined
  readonly ntp_servers?: ReadonlyArray<string> | undefined
  readonly search?: ReadonlyArray<string> | undefined
  readonly routes?:
    | ReadonlyArray<{
        readonly cidr: string
        readonly via: string
      }>
    | undefined
  readonly options?:
    | ReadonlyArray<{
        readonly code?: number | undefined
        readonly hex?: string | undefined
        readonly text?: string | undefined
        readonly name?: string | undefined
        readonly type?: string | undefined
        readonly value?: string | number | boolean | undefined
      }>
    | undefined
  readonly ignore_client_id?: boolean | undefined
  readonly boot?:
    | {
        readonly server?: string | null | undefined
        readonly ipxe?: string | null | undefined
        readonly bios?: string | null | undefined
        readonly uefi?: string | null | undefined
        readonly arm64?: string | null | undefined
        readonly file?: string | null | undefined
        readonly http?: string | null | undefined
      }
    | null
    | undefined
  readonly ping_check?: boolean | undefined
  readonly enabled?: boolean | undefined
  readonly router?: string | null | undefined
  readonly send_hostname?: boolean | undefined
  readonly always_send?: ReadonlyArray<number | string> | undefined
  readonly rules?:
    | ReadonlyArray<{
        readonly name: string
        readonly match?:
          | {
              readonly vendor_class?: ReadonlyArray<string> | null | undefined
              readonly not_vendor_class?: ReadonlyArray<string> | null | undefined
              readonly user_class?: ReadonlyArray<string> | null | undefined
              readonly not_user_class?: ReadonlyArray<string> | null | undefined
              readonly mac?: ReadonlyArray<string> | null | undefined
              readonly not_mac?: ReadonlyArray<string> | null | undefined
              readonly hostname?: ReadonlyArray<string> | null | undefined
              readonly not_hostname?: ReadonlyArray<string> | null | undefined
              readonly circuit_id?: ReadonlyArray<string> | null | undefined
              readonly not_circuit_id?: ReadonlyArray<string> | null | undefined
              readonly remote_id?: ReadonlyArray<string> | null | undefined
              readonly not_remote_id?: ReadonlyArray<string> | null | undefined
              readonly client_id?: ReadonlyArray<string> | null | undefined
              readonly not_client_id?: ReadonlyArray<string> | null | undefined
              readonly arch?: ReadonlyArray<number> | null | undefined
              readonly not_arch?: ReadonlyArray<number> | null | undefined
              readonly known?: boolean | null | undefined
              readonly static?: boolean | null | undefined
            }
          | null
          | undefined
        readonly settings?:
          | {
              readonly lease_time?: number | null | undefined
              readonly dns_servers?: ReadonlyArray<string> | null | undefined
              readonly domain?: string | null | undefined
              readonly ntp_servers?: ReadonlyArray<string> | null | undefined
              readonly search?: ReadonlyArray<string> | null | undefined
              readonly routes?:
                | ReadonlyArray<{
                    readonly cidr: string
                    readonly via: string
                  }>
                | null
                | undefined
              readonly options?:
                | ReadonlyArray<{
                    readonly code?: number | undefined
                    readonly hex?: string | undefined
                    readonly text?: string | undefined
                    readonly name?: string | undefined
                    readonly type?: string | undefined
                    readonly value?: string | number | boolean | undefined
                  }>
                | null
                | undefined
              readonly boot?:
                | {
                    readonly server?: string | null | undefined
                    readonly ipxe?: string | null | undefined
                    readonly bios?: string | null | undefined
                    readonly uefi?: string | null | undefined
                    readonly arm64?: string | null | undefined
                    readonly file?: string | null | undefined
                    readonly http?: string | null | undefined
                  }
                | null
                | undefined
              readonly router?: string | null | undefined
              readonly send_hostname?: boolean | null | undefined
              readonly always_send?: ReadonlyArray<number | string> | null | undefined
            }
          | null
          | undefined
        readonly ranges?: ReadonlyArray<string> | null | undefined
        readonly deny?: boolean | null | undefined
      }>
    | undefined
  readonly shares_wire_with?: ReadonlyArray<string> | undefined
}

export type DhcpDecision = {
  readonly time: string
  readonly node_id: number
  readonly mac: string
  readonly relay: string | null
  readonly network_id: string | null
  readonly cidr: string | null
  readonly message: 'discover' | 'request' | 'decline' | 'release' | 'inform' | 'bootp' | 'unknown'
  readonly answer: string | null
  readonly ip: string | null
  readonly reason: string
  readonly sentence: string
  readonly hostname: string | null
  readonly node_ids: ReadonlyArray<number>
  readonly option: number | null
  readonly rules: ReadonlyArray<string>
  readonly rule: string | null
  readonly interface: string | null
}

export type DhcpDecisions = {
  readonly decisions: ReadonlyArray<DhcpDecision>
  readonly unreachable_nodes: ReadonlyArray<number>
  readonly only_own_networks: boolean
}

export type DhcpExplanation = {
  readonly mac: string
  readonly client_id: string | null
  readonly network_id: string
  readonly cidr: string
  readonly after_take_over: boolean
  readonly enabled: boolean
  readonly not_served_code: string | null
  readonly not_served_reason: string | null
  readonly ip: string | null
  readonly reason: string
  readonly sentence: string
  readonly probed_first: boolean
  readonly allocation_id: string | null
  readonly hostname: string | null
  readonly range: string | null
  readonly lease_time: number | null
  readonly boot_server: string | null
  readonly boot_server_source: string | null
  readonly boot_file: string | null
  readonly boot_file_source: string | null
  readonly options: ReadonlyArray<DhcpSentOption>
  readonly not_sent: ReadonlyArray<DhcpUnsentOption>
  readonly not_set: ReadonlyArray<number>
  readonly rules: ReadonlyArray<string>
  readonly rule: string | null
  readonly boot_server_rule: string | null
  readonly boot_file_rule: string | null
  readonly only_own_networks: boolean
}

export type DhcpHost = {
  readonly allocation_id: string
  readonly ip: string
  readonly hostname: string | null
  readonly mac_address: string | null
  readonly other_macs: ReadonlyArray<string>
  readonly dhcp: boolean
  readonly scope_cidr: string | null
  readonly revision: number
  readonly lease_time: number | null
  readonly dns_servers: ReadonlyArray<string> | null
  readonly domain: string | null
  readonly ntp_servers: ReadonlyArray<string> | null
  readonly search: ReadonlyArray<string> | null
  readonly routes: ReadonlyArray<{
    readonly cidr: string
    readonly via: string
  }> | null
  readonly options: ReadonlyArray<{
    readonly code: number
    readonly hex: string
    readonly text?: string | undefined
  }> | null
  readonly boot: {
    readonly server?: string | null | undefined
    readonly ipxe?: string | null | undefined
    readonly bios?: string | null | undefined
    readonly uefi?: string | null | undefined
    readonly arm64?: string | null | undefined
    readonly file?: string | null | undefined
    readonly http?: string | null | undefined
  } | null
  readonly router: string | null
  readonly send_hostname: boolean | null
  readonly always_send: ReadonlyArray<number> | null
  readonly warnings?: ReadonlyArray<Warning> | undefined
}

export type DhcpHostSettings = {
  readonly lease_time?: number | null | undefined
  readonly dns_servers?: ReadonlyArray<string> | null | undefined
  readonly domain?: string | null | undefined
  readonly ntp_servers?: ReadonlyArray<string> | null | undefined
  readonly search?: ReadonlyArray<string> | null | undefined
  readonly routes?:
    | ReadonlyArray<{
        readonly cidr: string
        readonly via: string
      }>
    | null
    | undefined
  readonly options?:
    | ReadonlyArray<{
        readonly code?: number | undefined
        readonly hex?: string | undefined
        readonly text?: string | undefined
        readonly name?: string | undefined
        readonly type?: string | undefined
        readonly value?: string | number | boolean | undefined
      }>
    | null
    | undefined
  readonly boot?:
    | {
        readonly server?: string | null | undefined
        readonly ipxe?: string | null | undefined
        readonly bios?: string | null | undefined
        readonly uefi?: string | null | undefined
        readonly arm64?: string | null | undefined
        readonly file?: string | null | undefined
        readonly http?: string | null | undefined
      }
    | null
    | undefined
  readonly router?: string | null | undefined
  readonly send_hostname?: boolean | null | undefined
  readonly always_send?: ReadonlyArray<number | string> | null | undefined
  readonly other_macs?: ReadonlyArray<string> | undefined
}

export type DhcpReference = {
  readonly role: 'router' | 'dns-server' | 'ntp-server' | 'boot-server'
  readonly network_id: string
  readonly scope: string | null
  readonly rule: string | null
  readonly host: string | null
}

export type DhcpScope = {
  readonly network_id: string
  readonly cidr: string
  readonly ranges: ReadonlyArray<string>
  readonly lease_time: number
  readonly dns_servers: ReadonlyArray<string>
  readonly domain: string | null
  readonly ntp_servers: ReadonlyArray<string>
  readonly search: ReadonlyArray<string>
  readonly routes: ReadonlyArray<{
    readonly cidr: string
    readonly via: string
  }>
  readonly options: ReadonlyArray<{
    readonly code: number
    readonly hex: string
    readonly text?: string | undefined
  }>
  readonly ignore_client_id: boolean
  readonly boot: {
    readonly server?: string | null | undefined
    readonly ipxe?: string | null | undefined
    readonly bios?: string | null | undefined
    readonly uefi?: string | null | undefined
    readonly arm64?: string | null | undefined
    readonly file?: string | null | undefined
    readonly http?: string | null | undefined
  } | null
  readonly lease_count: number
  readonly size: number
  readonly free: number
  readonly served_on: ReadonlyArray<string>
  readonly revision: number
  readonly ping_check: boolean
  readonly served: boolean
  readonly not_served_reason: string | null
  readonly not_served_code: string | null
  readonly served_by: ReadonlyArray<{
    readonly node_id: number
    readonly address: string | null
    readonly via: 'wire' | 'relay'
    readonly can_probe: boolean
  }>
  readonly probing: 'on' | 'off' | 'impossible' | 'all-answer'
  readonly unprobed_offers: number
  readonly unsure_until: string | null
  readonly fill: 'ok' | 'nearly-full' | 'full'
  readonly leases_outside_ranges: number
  readonly effects_off: boolean
  readonly enabled: boolean
  readonly router: string | null
  readonly send_hostname: boolean
  readonly always_send: ReadonlyArray<number>
  readonly rules: ReadonlyArray<{
    readonly name: string
    readonly match: {
      readonly vendor_class?: ReadonlyArray<string> | undefined
      readonly not_vendor_class?: ReadonlyArray<string> | undefined
      readonly user_class?: ReadonlyArray<string> | undefined
      readonly not_user_class?: ReadonlyArray<string> | undefined
      readonly mac?: ReadonlyArray<string> | undefined
      readonly not_mac?: ReadonlyArray<string> | undefined
      readonly hostname?: ReadonlyArray<string> | undefined
      readonly not_hostname?: ReadonlyArray<string> | undefined
      readonly circuit_id?: ReadonlyArray<string> | undefined
      readonly not_circuit_id?: ReadonlyArray<string> | undefined
      readonly remote_id?: ReadonlyArray<string> | undefined
      readonly not_remote_id?: ReadonlyArray<string> | undefined
      readonly client_id?: ReadonlyArray<string> | undefined
      readonly not_client_id?: ReadonlyArray<string> | undefined
      readonly arch?: ReadonlyArray<number> | undefined
      readonly not_arch?: ReadonlyArray<number> | undefined
      readonly known?: boolean | undefined
      readonly static?: boolean | undefined
    }
    readonly settings: {
      readonly lease_time?: number | undefined
      readonly dns_servers?: ReadonlyArray<string> | undefined
      readonly domain?: string | undefined
      readonly ntp_servers?: ReadonlyArray<string> | undefined
      readonly search?: ReadonlyArray<string> | undefined
      readonly routes?:
        | ReadonlyArray<{
            readonly cidr: string
            readonly via: string
          }>
        | undefined
      readonly options?:
        | ReadonlyArray<{
            readonly code: number
            readonly hex: string
            readonly text?: string | undefined
          }>
        | undefined
      readonly boot?:
        | {
            readonly server?: string | null | undefined
            readonly ipxe?: string | null | undefined
            readonly bios?: string | null | undefined
            readonly uefi?: string | null | undefined
            readonly arm64?: string | null | undefined
            readonly file?: string | null | undefined
            readonly http?: string | null | undefined
          }
        | undefined
      readonly router?: string | null | undefined
      readonly send_hostname?: boolean | undefined
      readonly always_send?: ReadonlyArray<number> | undefined
    }
    readonly ranges: ReadonlyArray<string>
    readonly deny: boolean
  }>
  readonly shares_wire_with: ReadonlyArray<string>
  readonly wire: ReadonlyArray<string>
  readonly fill_rule: string | null
  readonly fill_free: number
  readonly omitted?: number | undefined
  readonly static_client_count?: number | undefined
  readonly warnings?: ReadonlyArray<Warning> | undefined
}

export type DhcpSentOption = {
  readonly code: number
  readonly name: string | null
  readonly value: string
  readonly hex: string
  readonly source: 'host' | 'scope' | 'network' | 'default' | 'expiry' | 'client' | 'rule'
  readonly rule: string | null
}

export type DhcpSettings = {
  readonly ranges?: ReadonlyArray<string> | undefined
  readonly lease_time?: number | undefined
  readonly dns_servers?: ReadonlyArray<string> | undefined
  readonly domain?: string | null | undefined
  readonly ntp_servers?: ReadonlyArray<string> | undefined
  readonly search?: ReadonlyArray<string> | undefined
  readonly routes?:
    | ReadonlyArray<{
        readonly cidr: string
        readonly via: string
      }>
    | undefined
  readonly options?:
    | ReadonlyArray<{
        readonly code?: number | undefined
        readonly hex?: string | undefined
        readonly text?: string | undefined
        readonly name?: string | undefined
        readonly type?: string | undefined
        readonly value?: string | number | boolean | undefined
      }>
    | undefined
  readonly ignore_client_id?: boolean | undefined
  readonly boot?:
    | {
        readonly server?: string | null | undefined
        readonly ipxe?: string | null | undefined
        readonly bios?: string | null | undefined
        readonly uefi?: string | null | undefined
        readonly arm64?: string | null | undefined
        readonly file?: string | null | undefined
        readonly http?: string | null | undefined
      }
    | null
    | undefined
  readonly ping_check?: boolean | undefined
  readonly enabled?: boolean | undefined
  readonly router?: string | null | undefined
  readonly send_hostname?: boolean | undefined
  readonly always_send?: ReadonlyArray<number | string> | undefined
  readonly rules?:
    | ReadonlyArray<{
        readonly name: string
        readonly match?:
          | {
              readonly vendor_class?: ReadonlyArray<string> | null | undefined
              readonly not_vendor_class?: ReadonlyArray<string> | null | undefined
              readonly user_class?: ReadonlyArray<string> | null | undefined
              readonly not_user_class?: ReadonlyArray<string> | null | undefined
              readonly mac?: ReadonlyArray<string> | null | undefined
              readonly not_mac?: ReadonlyArray<string> | null | undefined
              readonly hostname?: ReadonlyArray<string> | null | undefined
              readonly not_hostname?: ReadonlyArray<string> | null | undefined
              readonly circuit_id?: ReadonlyArray<string> | null | undefined
              readonly not_circuit_id?: ReadonlyArray<string> | null | undefined
              readonly remote_id?: ReadonlyArray<string> | null | undefined
              readonly not_remote_id?: ReadonlyArray<string> | null | undefined
              readonly client_id?: ReadonlyArray<string> | null | undefined
              readonly not_client_id?: ReadonlyArray<string> | null | undefined
              readonly arch?: ReadonlyArray<number> | null | undefined
              readonly not_arch?: ReadonlyArray<number> | null | undefined
              readonly known?: boolean | null | undefined
              readonly static?: boolean | null | undefined
            }
          | null
          | undefined
        readonly settings?:
          | {
              readonly lease_time?: number | null | undefined
              readonly dns_servers?: ReadonlyArray<string> | null | undefined
              readonly domain?: string | null | undefined
              readonly ntp_servers?: ReadonlyArray<string> | null | undefined
              readonly search?: ReadonlyArray<string> | null | undefined
              readonly routes?:
                | ReadonlyArray<{
                    readonly cidr: string
                    readonly via: string
                  }>
                | null
                | undefined
              readonly options?:
                | ReadonlyArray<{
                    readonly code?: number | undefined
                    readonly hex?: string | undefined
                    readonly text?: string | undefined
                    readonly name?: string | undefined
                    readonly type?: string | undefined
                    readonly value?: string | number | boolean | undefined
                  }>
                | null
                | undefined
              readonly boot?:
                | {
                    readonly server?: string | null | undefined
                    readonly ipxe?: string | null | undefined
                    readonly bios?: string | null | undefined
                    readonly uefi?: string | null | undefined
                    readonly arm64?: string | null | undefined
                    readonly file?: string | null | undefined
                    readonly http?: string | null | undefined
                  }
                | null
                | undefined
              readonly router?: string | null | undefined
              readonly send_hostname?: boolean | null | undefined
              readonly always_send?: ReadonlyArray<number | string> | null | undefined
            }
          | null
          | undefined
        readonly ranges?: ReadonlyArray<string> | null | undefined
        readonly deny?: boolean | null | undefined
      }>
    | undefined
  readonly shares_wire_with?: ReadonlyArray<string> | undefined
  readonly take_over?: boolean | undefined
}

export type DhcpTakeOver = {
  readonly networks: ReadonlyArray<{
    readonly id: string
    readonly cidr: string
  }>
  readonly left_behind: ReadonlyArray<LeftBehind>
  readonly shared_wires: ReadonlyArray<DhcpTakenWire>
}

export type DhcpTakenWire = {
  readonly network_id: string
  readonly cidr: string
  readonly shares_wire_with: ReadonlyArray<string>
  readonly joins: ReadonlyArray<string>
  readonly left_out: ReadonlyArray<string>
  readonly would_join: ReadonlyArray<string>
}

export type DhcpUnsentOption = {
  readonly code: number
  readonly name: string | null
  readonly value: string
  readonly hex: string
  readonly source: 'host' | 'scope' | 'network' | 'default' | 'expiry' | 'client' | 'rule'
  readonly reason: 'not-asked' | 'does-not-fit' | 'host-has-none' | 'rule-has-none'
  readonly rule: string | null
}

export type DnsRecord = {
  readonly id: string
  readonly zone: string
  readonly name: string
  readonly type: string
  readonly data: string
  readonly created_at: string
  readonly strings: ReadonlyArray<string> | null
  readonly ttl: number | null
  readonly revision: number
  readonly warnings?: ReadonlyArray<Warning> | undefined
}

export type DnsRecordPatch = {
  readonly name?: string | undefined
  readonly type?: string | undefined
  readonly data?: string | undefined
  readonly strings?: ReadonlyArray<string> | null | undefined
  readonly ttl?: number | null | undefined
}

export type DryRun = {
  readonly dry_run: boolean
  readonly created: ReadonlyArray<PlannedNetwork>
  readonly changed: ReadonlyArray<PlannedNetwork>
  readonly deleted: ReadonlyArray<PlannedNetwork>
  readonly adopted: {
    readonly allocations: number
    readonly reservations: number
    readonly ranges: number
    readonly networks: number
  }
  readonly names?:
    | {
        readonly appear: AffectedRecords
        readonly vanish: AffectedRecords
      }
    | undefined
  readonly access?:
    | {
        readonly gain: AffectedUsers
        readonly lose: AffectedUsers
      }
    | undefined
  readonly clients?: AffectedClients | undefined
  readonly carry?:
    | {
        readonly zones: FollowingZones
        readonly grants: FollowingGrants
      }
    | undefined
  readonly handed_over?:
    | {
        readonly allocations: number
        readonly reservations: number
        readonly ranges: number
      }
    | undefined
  readonly complete?: boolean | undefined
  readonly transfers?: ReadonlyArray<NetworkTransfer> | undefined
  readonly contents?: DeletedContents | undefined
  readonly warnings?: ReadonlyArray<Warning> | undefined
}

export type Effects = {
  readonly enabled: boolean
  readonly data_confirmed: boolean
  readonly warnings?: ReadonlyArray<Warning> | undefined
}

export type ExportFilters = {
  readonly subnet_id?: number | undefined
  readonly start_date?: string | undefined
  readonly end_date?: string | undefined
  readonly status?: 'allocated' | 'reserved' | undefined
}

export type ExportOrder = {
  readonly report_type: 'utilization' | 'inventory'
  readonly format: 'json' | 'csv' | 'pdf'
  readonly filters?: ExportFilters | undefined
}

export type ExportWarnings = {
  readonly total: number
  readonly warnings: ReadonlyArray<{
    readonly code:
      | 'bad-name'
      | 'other-domain'
      | 'same-mac'
      | 'no-network'
      | 'ipv4-only'
      | 'run'
      | 'overlap'
      | 'same-cidr'
      | 'zero-prefix'
      | 'unusable'
      | 'link-local'
      | 'no-address'
      | 'boot-file'
      | 'nested'
      | 'scope-off'
      | 'other-macs'
      | 'host-settings'
      | 'rules'
      | 'shared-wire'
    readonly subject: string
    readonly value: string
    readonly message: string
  }>
}

export type FollowingGrant = {
  readonly id: string
  readonly user: string | null
  readonly team: string | null
  readonly level: 'view' | 'allocate' | 'manage'
  readonly cidr: string
}

export type FollowingGrants = {
  readonly count: number
  readonly first: ReadonlyArray<FollowingGrant>
  readonly follows: boolean
  readonly obstacle: 'not-permitted' | 'other-networks' | 'taken' | 'limit' | null
}

export type FollowingZone = {
  readonly name: string
  readonly is_new: boolean
}

export type FollowingZones = {
  readonly count: number
  readonly first: ReadonlyArray<FollowingZone>
  readonly follows: boolean
  readonly obstacle: 'not-permitted' | 'other-networks' | 'taken' | 'limit' | null
}

export type FoundNumber = {
  readonly id: string
  readonly pool: string
  readonly kind: string
  readonly value: string
  readonly name: string | null
}

export type FoundPrefix = {
  readonly cidr: string
  readonly first_used: string | null
}

export type FoundSite = {
  readonly slug: string
  readonly name: string
}

export type FoundVlan = {
  readonly id: string
  readonly pool: string
  readonly number: number
  readonly name: string | null
}

export type FreeAddresses = {
  readonly first: string
  readonly last: string
  readonly size: number | bigint
}

export type FreeBlock = {
  readonly cidr: string
  readonly size: number | bigint
}

export type Fullness = {
  readonly size: number | bigint
  readonly used: number | bigint
  readonly free: number | bigint
  readonly free_outside_ranges: number | bigint
  readonly percent: number
  readonly percent_outside_ranges?: number | undefined
}

export type Grant = {
  readonly id: string
  readonly user: string | null
  readonly team: string | null
  readonly scope: Scope
  readonly level: 'view' | 'allocate' | 'manage'
  readonly own_only: boolean
  readonly addresses_max: number | null
  readonly prefix_length_min: number | null
  readonly created_at: string
}

export type Health = {
  readonly status: 'healthy' | 'unhealthy'
  readonly service: string
  readonly cluster_mode: boolean
  readonly version: string
  readonly uptime: string
  readonly reason?: string | undefined
}

export type Holder = {
  readonly name: string
  readonly kind: 'allocation' | 'network' | 'number'
  readonly id: string
  readonly value: string
  readonly vrf: string | null
  readonly network_id: string | null
  readonly pool: string | null
  readonly hostname: string | null
  readonly mac_address: string | null
  readonly revision: number
  readonly holder_origin?: string | undefined
}

export type HolderCleanUp = {
  readonly prefix: string
  readonly keep: ReadonlyArray<string>
  readonly revision: number
  readonly network_ids?: ReadonlyArray<string> | undefined
  readonly after?: string | undefined
}

export type HolderList = {
  readonly holders: ReadonlyArray<Holder>
  readonly next: string | null
  readonly revision: number
}

export type HolderRelease = {
  readonly name: string
  readonly network_id?: string | undefined
  readonly pool?: string | undefined
  readonly ip?: string | undefined
}

export type HoldersCleanedUp = {
  readonly released: number
  readonly next: string | null
  readonly warnings?: ReadonlyArray<Warning> | undefined
}

export type HoldersReleased = {
  readonly released: number
  readonly warnings?: ReadonlyArray<Warning> | undefined
}

export type HostMove = {
  readonly ip?: string | undefined
  readonly vrf?: string | undefined
  readonly network_id?: string | undefined
  readonly range_id?: string | undefined
  readonly force?: boolean | undefined
}

export type HostPeriod = {
  readonly ip: string
  readonly end_ip: string | null
  readonly vrf: string | null
  readonly allocation_id: string
  readonly hostname: string | null
  readonly mac_address: string | null
  readonly dhcp: boolean
  readonly since: string | null
  readonly until: string | null
  readonly state: 'current' | 'released' | 'expired' | 'moved' | 'renamed' | 'mac-changed'
}

export type Identity = {
  readonly issuer: string
  readonly subject: string
}

export type InheritedLabels = {
  readonly tenant?: string | undefined
  readonly site?: string | undefined
  readonly role?: string | undefined
}

export type InventoryEntry = {
  readonly ip_address: string
  readonly end_ip_address: string | null
  readonly subnet_id: number
  readonly subnet_network: string
  readonly status: 'allocated' | 'conflict' | 'reserved'
  readonly mac_address: string | null
  readonly hostname: string | null
  readonly device_type: string | null
  readonly location: string | null
  readonly assigned_to: string | null
  readonly description: string | null
  readonly tags: ReadonlyArray<string>
  readonly custom_fields: { readonly [name: string]: string | number | boolean }
  readonly allocated_at: string | null
  readonly created_at: string
}

export type InventoryReport = {
  readonly ip_addresses: ReadonlyArray<InventoryEntry>
  readonly total_count: number
}

export type Invitation = {
  readonly id: string
  readonly state: 'open' | 'used' | 'expired' | 'revoked'
  readonly created_at: string
  readonly expires_at: string
  readonly created_by: string
  readonly replace: number | null
  readonly node_id: number | null
  readonly voting: boolean
}

export type IpAddress = {
  readonly id: number | null
  readonly ip_address: string
  readonly subnet_id: number | null
  readonly status: 'available' | 'allocated' | 'reserved' | 'conflict'
  readonly mac_address: string | null
  readonly hostname: string | null
  readonly device_type: string | null
  readonly location: string | null
  readonly assigned_to: string | null
  readonly description: string | null
  readonly allocated_at: string | null
  readonly allocated_by: number | null
  readonly tags: ReadonlyArray<string>
  readonly custom_fields: { readonly [name: string]: string | number | boolean }
  readonly created_at: string
  readonly updated_at: string
  readonly end_ip_address?: string | undefined
  readonly former_mac_addresses?: ReadonlyArray<string> | undefined
  readonly expires_at?: string | undefined
  readonly reserved_by?: string | undefined
  readonly reserved_until?: string | undefined
  readonly is_gateway?: boolean | undefined
}

export type IpAddressChanged = {
  readonly id: number | null
  readonly ip_address: string
  readonly subnet_id: number | null
  readonly status: 'available' | 'allocated' | 'reserved' | 'conflict'
  readonly mac_address: string | null
  readonly hostname: string | null
  readonly device_type: string | null
  readonly location: string | null
  readonly assigned_to: string | null
  readonly description: string | null
  readonly allocated_at: string | null
  readonly allocated_by: number | null
  readonly tags: ReadonlyArray<string>
  readonly custom_fields: { readonly [name: string]: string | number | boolean }
  readonly created_at: string
  readonly updated_at: string
  readonly end_ip_address?: string | undefined
  readonly former_mac_addresses?: ReadonlyArray<string> | undefined
  readonly expires_at?: string | undefined
  readonly reserved_by?: string | undefined
  readonly reserved_until?: string | undefined
  readonly is_gateway?: boolean | undefined
  readonly message: string
}

export type IpAddresses = {
  readonly data: ReadonlyArray<IpAddress>
  readonly pagination: Pagination
  readonly total_is_minimum?: boolean | undefined
}

export type IpHistory = {
  readonly data: ReadonlyArray<IpHistoryEntry>
  readonly pagination: Pagination
  readonly total_is_minimum?: boolean | undefined
}

export type IpHistoryEntry = {
  readonly id: number
  readonly action: string
  readonly old_values: { readonly [name: string]: unknown }
  readonly new_values: { readonly [name: string]: unknown }
  readonly user_id: number | null
  readonly user_name: string
  readonly created_at: string
}

export type IpPool = {
  readonly id: number
  readonly name: string
  readonly description: string | null
  readonly pool_type: 'ipv4' | 'ipv6'
  readonly cidr: string
  readonly network_address: string
  readonly broadcast_address: string | null
  readonly total_addresses: number | bigint
  readonly usable_addresses: number | bigint
  readonly allocated_count: number | bigint
  readonly available_count: number | bigint
  readonly created_at: string
  readonly strategy?: 'first' | 'best' | 'last' | 'least_recently_released' | 'sparse' | undefined
}

export type IpPoolDetail = {
  readonly id: number
  readonly name: string
  readonly description: string | null
  readonly pool_type: 'ipv4' | 'ipv6'
  readonly cidr: string
  readonly network_address: string
  readonly broadcast_address: string | null
  readonly total_addresses: number | bigint
  readonly usable_addresses: number | bigint
  readonly allocated_count: number | bigint
  readonly available_count: number | bigint
  readonly created_at: string
  readonly strategy?: 'first' | 'best' | 'last' | 'least_recently_released' | 'sparse' | undefined
  readonly allocations: ReadonlyArray<Block>
}

export type IpPoolPatch = {
  readonly description?: string | null | undefined
  readonly strategy?: 'first' | 'best' | 'last' | 'least_recently_released' | 'sparse' | undefined
  readonly cidr?: string | undefined
}

export type IpRelease = {
  readonly reason?: string | null | undefined
}

export type IpReservation = {
  readonly reason?: string | null | undefined
  readonly reserved_until?: string | null | undefined
}

export type IpamComment = {
  readonly comment_id: string
  readonly text: string
  readonly created_by: string
  readonly user_id: string | null
  readonly created_at: string
}

export type IpamCommentPage = {
  readonly results: ReadonlyArray<IpamComment>
  readonly pagination: IpamPagination
}

export type IpamConversion = {
  readonly resource_id: string
  readonly resource_type: 'region' | 'host'
  readonly allocation: IpamRegion | IpamHost
}

export type IpamCountry = {
  readonly resource_id: string
  readonly country_code: string
  readonly country: string
  readonly continent: string
  readonly x_start: number
  readonly x_end: number
  readonly total_blocks: number
  readonly is_reserved: boolean
  readonly total_capacity: number
  readonly allocated_regions: number
  readonly remaining_capacity: number
  readonly utilization_percentage: number
}

export type IpamCountryBlock = {
  readonly x_octet: number
  readonly allocated: number
  readonly capacity: number
}

export type IpamCountryOfAddress = {
  readonly resource_id: string
  readonly country_code: string
  readonly country: string
  readonly x_start: number
  readonly x_end: number
}

export type IpamCountryUtilization = {
  readonly resource_id: string
  readonly country_code: string
  readonly country: string
  readonly continent: string
  readonly total_capacity: number
  readonly allocated: number
  readonly available: number
  readonly utilization_percent: number
  readonly breakdown: ReadonlyArray<IpamCountryBlock>
}

export type IpamDashboard = {
  readonly total_countries: number
  readonly total_regions: number
  readonly total_hosts: number
  readonly overall_utilization: number
  readonly top_countries: ReadonlyArray<IpamTopCountry>
  readonly recent_activity_count: number
  readonly capacity_warnings: number
  readonly generated_at: string
}

export type IpamForecast = {
  readonly resource_type: 'country' | 'region' | 'host'
  readonly resource_id: string
  readonly status?: 'insufficient_data' | undefined
  readonly message?: string | undefined
  readonly current_data_points?: number | undefined
  readonly required_data_points?: number | undefined
  readonly current_utilization?: number | undefined
  readonly daily_allocation_rate?: number | undefined
  readonly estimated_exhaustion_date?: string | undefined
  readonly days_until_exhaustion?: number | undefined
  readonly confidence_level?: 'high' | 'medium' | 'low' | undefined
  readonly recommendation?: string | undefined
  readonly historical_data_points?: number | undefined
  readonly forecast_generated_at?: string | undefined
}

export type IpamHost = {
  readonly host_id: string
  readonly hostname: string | null
  readonly ip_address: string
  readonly end_ip_address?: string | undefined
  readonly x_octet: number
  readonly y_octet: number
  readonly z_octet: number
  readonly region_id: string | null
  readonly region_name: string | null
  readonly country_code: string | null
  readonly device_type: string | null
  readonly os_type: string | null
  readonly application: string | null
  readonly cost_center: string | null
  readonly owner: string | null
  readonly purpose: string | null
  readonly description: string | null
  readonly notes: string | null
  readonly tags: { readonly [name: string]: string }
  readonly status: 'Active' | 'Reserved' | 'Released'
  readonly created_by: string | null
  readonly created_at: string
  readonly updated_at: string
  readonly expires_at: string | null
}

export type IpamHostBatch = {
  readonly hosts: ReadonlyArray<IpamHost>
  readonly count: number
}

export type IpamHostLookup = {
  readonly results: ReadonlyArray<IpamHost>
  readonly not_found: ReadonlyArray<string>
}

export type IpamHostPage = {
  readonly results: ReadonlyArray<IpamHost>
  readonly pagination: IpamPagination
  readonly total_is_minimum?: boolean | undefined
}

export type IpamHostReleased = {
  readonly status: 'success'
  readonly message: string
  readonly host_id: string
  readonly ip_address: string
}

export type IpamHostsReleased = {
  readonly status: 'success'
  readonly message: string
  readonly host_ids: ReadonlyArray<string>
  readonly hosts_released: number
}

export type IpamInterpretation = {
  readonly ip_address: string
  readonly x_octet: number
  readonly y_octet: number
  readonly z_octet: number
  readonly continent?: string | undefined
  readonly country?: IpamCountryOfAddress | undefined
  readonly region?: IpamRegion | undefined
  readonly host?: IpamHost | undefined
}

export type IpamNextHost = {
  readonly region_id: string
  readonly ip_address: string
  readonly x_octet: number
  readonly y_octet: number
  readonly z_octet: number
}

export type IpamNextRegion = {
  readonly country: string
  readonly country_code: string
  readonly cidr: string
  readonly x_octet: number
  readonly y_octet: number
}

export type IpamPagination = {
  readonly page: number
  readonly page_size: number
  readonly total_count: number
  readonly total_pages: number
  readonly has_next: boolean
  readonly has_prev: boolean
}

export type IpamRegion = {
  readonly region_id: string
  readonly region_name: string
  readonly country: string | null
  readonly country_code: string | null
  readonly continent: string | null
  readonly x_octet: number
  readonly y_octet: number
  readonly cidr: string
  readonly description: string | null
  readonly owner: string | null
  readonly status: 'Active' | 'Reserved'
  readonly tags: { readonly [name: string]: string }
  readonly utilization: number
  readonly utilization_percentage: number
  readonly host_count: number
  readonly allocated_hosts: number
  readonly capacity: number
  readonly created_by: string | null
  readonly created_at: string
  readonly updated_at: string
}

export type IpamRegionPage = {
  readonly results: ReadonlyArray<IpamRegion>
  readonly pagination: IpamPagination
}

export type IpamRegionRetired = {
  readonly status: 'success'
  readonly message: string
  readonly region_id: string
  readonly cascade: boolean
  readonly hosts_retired: number
}

export type IpamRegionUtilization = {
  readonly region_id: string
  readonly region_name: string
  readonly cidr: string
  readonly capacity: number
  readonly allocated: number
  readonly available: number
  readonly host_count: number
  readonly utilization_percentage: number
}

export type IpamReservation = {
  readonly reservation_id: string
  readonly user_id: string | null
  readonly resource_type: 'region' | 'host'
  readonly x_octet: number
  readonly y_octet: number
  readonly z_octet: number | null
  readonly reserved_address: string
  readonly reason: string | null
  readonly status: 'active' | 'expired' | 'converted'
  readonly expires_at: string | null
  readonly created_at: string
  readonly created_by: string
  readonly metadata: { readonly [name: string]: unknown }
  readonly resource_id: string | null
}

export type IpamReservationPage = {
  readonly results: ReadonlyArray<IpamReservation>
  readonly pagination: IpamPagination
}

export type IpamSearchHit = {
  readonly type: 'region' | 'host'
  readonly region_name: string
  readonly region_id: string
  readonly country: string | null
  readonly country_code: string | null
  readonly utilization: number
  readonly relevance_score: number
  readonly cidr?: string | undefined
  readonly status?: string | undefined
  readonly host_id?: string | undefined
  readonly ip_address?: string | undefined
  readonly hostname?: string | null | undefined
}

export type IpamSearchPage = {
  readonly results: ReadonlyArray<IpamSearchHit>
  readonly pagination: IpamPagination
  readonly total_is_minimum?: boolean | undefined
}

export type IpamTopCountry = {
  readonly country_code: string
  readonly country_name: string
  readonly region_count: number
  readonly host_count: number
  readonly utilization: number
}

export type IpamTrend = {
  readonly timestamp: string
  readonly allocations: number
  readonly releases: number
  readonly net_growth: number
}

export type IpamTrendSummary = {
  readonly total_allocations: number
  readonly total_releases: number
  readonly net_growth: number
  readonly average_daily_rate: number
  readonly period_start: string
  readonly period_end: string
}

export type IpamTrends = {
  readonly time_series: ReadonlyArray<IpamTrend>
  readonly summary: IpamTrendSummary
}

export type IpsToCheck = {
  readonly ip_addresses: ReadonlyArray<string>
}

export type JoinRequest = {
  readonly secret: string
  readonly nonce: string
  readonly addr: string
  readonly api_addr: string
  readonly version: string
  readonly command_version: number
  readonly time_ms: number
  readonly dry_run?: boolean | undefined
}

export type Joined = {
  readonly node_id: number | null
  readonly expected_node_id: number
  readonly has_connected: boolean
  readonly has_vote: boolean
  readonly expires_at: string
  readonly replaces: number | null
  readonly stays_learner: boolean
  readonly members: ReadonlyArray<{
    readonly node_id: number
    readonly addr: string
    readonly api_addr: string
  }>
  readonly options: { readonly [name: string]: unknown }
  readonly upgrade_hold?: boolean | undefined
  readonly credentials: {
    readonly secret: string
    readonly ca_cert: string
    readonly ca_key: string
    readonly secret_also?: string | undefined
  } | null
  readonly voting: boolean
  readonly complete: boolean
  readonly warnings?: ReadonlyArray<Warning> | undefined
}

export type Kept = {
  readonly node_id: number
}

export type KeptAddress = {
  readonly ip: string
  readonly vrf: string
  readonly row: number
  readonly sheet: string | null
  readonly column: string | null
  readonly text: string
  readonly range?: string | undefined
  readonly count?: number | undefined
}

export type Label = {
  readonly slug: string
  readonly name: string
}

export type LabelNames = {
  readonly tenant?: string | undefined
  readonly site?: string | undefined
  readonly role?: string | undefined
}

export type LeftBehind = {
  readonly kind: 'restriction' | 'no-router' | 'difference'
  readonly file: string | null
  readonly row: number | null
  readonly statement: string
  readonly effect: string
  readonly effect_parts: ReadonlyArray<{
    readonly code: string | null
    readonly fields: { readonly [name: string]: unknown }
    readonly text: string
  }>
  readonly networks: ReadonlyArray<string> | null
  readonly clients: 'all' | 'some' | 'hosts'
  readonly hosts: ReadonlyArray<{
    readonly name: string | null
    readonly mac: string | null
    readonly ip: string | null
  }>
  readonly parts: ReadonlyArray<string>
}

export type LeftOutRecord = {
  readonly id: string
  readonly name: string
  readonly type: string
  readonly reason: string
}

export type ListedAddress = {
  readonly id: string
  readonly ip: string
  readonly end_ip: string | null
  readonly state: 'used' | 'block' | 'conflict' | 'reserved' | 'held'
  readonly vrf: string
  readonly network_id: string | null
  readonly network: string | null
  readonly hostname: string | null
  readonly mac_address: string | null
  readonly owner: string | null
  readonly description: string | null
  readonly tags: ReadonlyArray<string>
  readonly allocated_at: string
  readonly expires_at: string | null
  readonly custom_fields: { readonly [name: string]: string | number | boolean }
  readonly dhcp?: boolean | undefined
  readonly discovered?: boolean | undefined
  readonly kept?: boolean | undefined
  readonly former_gateway?: boolean | undefined
  readonly tenant?: string | undefined
  readonly site?: string | undefined
  readonly role?: string | undefined
  readonly inherited?: InheritedLabels | undefined
}

export type ListedZoneKey = {
  readonly id: string
  readonly name: string
  readonly zone: string
  readonly algorithm: string
  readonly names: ReadonlyArray<string>
  readonly types: ReadonlyArray<string>
  readonly transfer: boolean
  readonly owner: string | null
  readonly stopped_reason:
    | 'user-deleted'
    | 'user-inactive'
    | 'token-revoked'
    | 'provider-time-over'
    | 'right-lost'
    | null
  readonly created_at: string
  readonly other_zones?: ReadonlyArray<string> | undefined
}

export type Login = {
  readonly token: string
  readonly link: string
  readonly code: string
  readonly warnings?: ReadonlyArray<Warning> | undefined
}

export type LoginConfirmation = {
  readonly machine: string
  readonly days: number
  readonly request: string
  readonly code: string
}

export type MadeChangeWebhook = {
  readonly id: string
  readonly url: string
  readonly actions: ReadonlyArray<string>
  readonly vrf: string | null
  readonly cidr: string | null
  readonly description: string | null
  readonly is_active: boolean
  readonly last_delivery: string | null
  readonly failure_count: number
  readonly created_at: string
  readonly created_by: string | null
  readonly stopped_reason: string | null
  readonly disabled_by_failures: boolean
  readonly has_authorization: boolean
  readonly revision: number
  readonly format: 'json' | 'slack'
  readonly secret_key: string
  readonly warnings?: ReadonlyArray<Warning> | undefined
}

export type MadeFilter = {
  readonly filter_id: string
  readonly name: string
  readonly created_at: string
}

export type MadeGrant = {
  readonly id: string
  readonly user: string | null
  readonly team: string | null
  readonly scope: Scope
  readonly level: 'view' | 'allocate' | 'manage'
  readonly own_only: boolean
  readonly addresses_max: number | null
  readonly prefix_length_min: number | null
  readonly created_at: string
  readonly warning?: string | undefined
  readonly warnings?: ReadonlyArray<Warning> | undefined
}

export type MadeInvitations = {
  readonly tokens: ReadonlyArray<string>
  readonly invitations: ReadonlyArray<Invitation>
  readonly warnings?: ReadonlyArray<Warning> | undefined
}

export type MadePermanentToken = {
  readonly token: string
  readonly token_id: string
  readonly hint: string
  readonly description: string | null
  readonly expires_at: string | null
  readonly ip_restrictions: ReadonlyArray<string>
  readonly created_at: string
  readonly is_revoked: boolean
}

export type MadeShare = {
  readonly share_id: string
  readonly share_url: string
  readonly resource_type: 'country' | 'region' | 'host'
  readonly resource_id: string | null
  readonly description: string | null
  readonly view_count: number
  readonly last_accessed: string | null
  readonly expires_at: string
  readonly created_at: string
  readonly created_by: string
  readonly is_active: boolean
  readonly share_token: string
}

export type MadeToken = {
  readonly token: string
  readonly id: string
  readonly user: string
  readonly hint: string
  readonly description: string | null
  readonly expires_at: string | null
  readonly ip_restrictions: ReadonlyArray<string>
  readonly created_at: string
  readonly scopes: ReadonlyArray<Scope>
  readonly level: 'view' | 'allocate' | 'manage' | null
  readonly is_login: boolean
  readonly warnings?: ReadonlyArray<Warning> | undefined
}

export type MadeWebhook = {
  readonly webhook_id: string
  readonly webhook_url: string
  readonly events: ReadonlyArray<
    | 'region.created'
    | 'region.updated'
    | 'region.retired'
    | 'host.allocated'
    | 'host.updated'
    | 'host.released'
    | 'capacity.warning'
    | 'capacity.critical'
  >
  readonly description: string | null
  readonly is_active: boolean
  readonly last_delivery: string | null
  readonly failure_count: number
  readonly created_at: string
  readonly created_by: string | null
  readonly stopped_reason: string | null
  readonly disabled_by_failures: boolean
  readonly has_authorization: boolean
  readonly revision: number
  readonly secret_key: string
}

export type MadeZone = {
  readonly id: string
  readonly name: string
  readonly vrf: string
  readonly networks: ReadonlyArray<string>
  readonly ttl: number
  readonly ns: ReadonlyArray<string>
  readonly contact: string
  readonly secondaries: ReadonlyArray<string>
  readonly tsig_key: string | null
  readonly serial: number
  readonly record_count: number
  readonly is_reverse: boolean
  readonly created_at: string
  readonly updated_at: string
  readonly revision: number
  readonly ns_ttl: number | null
  readonly left_out_records: ReadonlyArray<LeftOutRecord>
  readonly reverse_zones?: ReadonlyArray<string> | undefined
  readonly warnings?: ReadonlyArray<Warning> | undefined
}

export type MadeZoneKey = {
  readonly id: string
  readonly name: string
  readonly zone: string
  readonly algorithm: string
  readonly names: ReadonlyArray<string>
  readonly types: ReadonlyArray<string>
  readonly transfer: boolean
  readonly owner: string | null
  readonly stopped_reason:
    | 'user-deleted'
    | 'user-inactive'
    | 'token-revoked'
    | 'provider-time-over'
    | 'right-lost'
    | null
  readonly created_at: string
  readonly secret: string
  readonly warnings?: ReadonlyArray<Warning> | undefined
}

export type Member = {
  readonly node_id: number
  readonly addr: string
  readonly role: 'leader' | 'follower' | 'learner'
  readonly api_addr: string
  readonly match_index: number | null
  readonly lag: number | null
  readonly active: boolean | null
  readonly progress: 'probe' | 'replicate' | 'snapshot' | null
  readonly leaving: boolean
  readonly replaces: number | null
  readonly program: string | null
  readonly command_version: number | null
  readonly history_conflict: 'forgot' | 'another-history' | null
  readonly held: string | null
  readonly awaits_third_node: boolean
  readonly name: string | null
  readonly heard_ms: number | null
  readonly clock_offset_ms: number | null
  readonly disk_used_bytes: number | null
  readonly disk_total_bytes: number | null
  readonly reachable: boolean
  readonly api_url: string | null
  readonly certificate_expires_at: string | null
  readonly round_trip_ms: number | null
  readonly fsync_ms: number | null
  readonly disk_slow: boolean | null
  readonly priority: number | null
  readonly connection_error: {
    readonly code: string
    readonly from: number
    readonly message: string
  } | null
  readonly voting: boolean
  readonly log_wait_ms: number | null
  readonly can_store: boolean | null
  readonly can_serve: boolean | null
  readonly stalled: boolean | null
}

export type MemberChange = {
  readonly kind: 'add' | 'replace' | 'remove'
  readonly node_id: number
  readonly replaces: number | null
  readonly since: string | null
  readonly by: string | null
  readonly done: number | null
  readonly of: number | null
} | null

export type Merge = {
  readonly with: ReadonlyArray<string>
  readonly dry_run?: boolean | undefined
  readonly carry?: ReadonlyArray<'zones' | 'grants'> | undefined
  readonly leave_zones?: boolean | undefined
}

export type Message = {
  readonly message: string
}

export type Move = {
  readonly vrf: string
  readonly dry_run?: boolean | undefined
  readonly carry?: ReadonlyArray<'zones' | 'grants'> | undefined
  readonly leave_zones?: boolean | undefined
}

export type MoveStep = {
  readonly id: string
  readonly revision?: number | undefined
  readonly ip?: string | undefined
  readonly vrf?: string | undefined
  readonly network_id?: string | undefined
  readonly range_id?: string | undefined
  readonly force?: boolean | undefined
}

export type NameSets = {
  readonly zone: string
  readonly name: string
  readonly sets: ReadonlyArray<RecordSet>
  readonly complete: boolean
}

export type NamedVlan = {
  readonly id: string
  readonly name: string | null
  readonly pool_name: string
}

export type Network = {
  readonly id: string
  readonly cidr: string
  readonly description: string | null
  readonly tags: ReadonlyArray<string>
  readonly created_at: string
  readonly updated_at: string
  readonly vrf: string
  readonly hold_hours: number
  readonly dhcp: boolean
  readonly revision: number
  readonly gateway?: string | null | undefined
  readonly vlan_id?: number | null | undefined
  readonly location?: string | null | undefined
  readonly custom_fields?: { readonly [name: string]: string | number | boolean } | undefined
  readonly tenant?: string | undefined
  readonly site?: string | undefined
  readonly role?: string | undefined
  readonly status?: string | undefined
  readonly all_usable?: boolean | undefined
  readonly vlan?: NamedVlan | undefined
  readonly range_count?: number | undefined
  readonly gateway_name?: string | undefined
  readonly outside?: boolean | undefined
  readonly fullness?: Fullness | undefined
  readonly adopted_allocations?: number | undefined
  readonly holders?: ReadonlyArray<string> | undefined
  readonly inherited?: InheritedLabels | undefined
  readonly source?: string | undefined
  readonly missing_since?: string | undefined
  readonly warnings?: ReadonlyArray<Warning> | undefined
}

export type NetworkAddresses = {
  readonly from: string
  readonly count: number
  readonly taken: ReadonlyArray<TakenAddress>
  readonly ranges: ReadonlyArray<RangeSpan>
  readonly next: string | null
  readonly pages: ReadonlyArray<number> | null
}

export type NetworkCopy = {
  readonly pairs: ReadonlyArray<{
    readonly from: string
    readonly to?: string | undefined
    readonly parent?: string | undefined
  }>
  readonly site?: string | undefined
  readonly vrf?: string | undefined
}

export type NetworkFilter = {
  readonly vrf?: string | undefined
  readonly cidr?: string | undefined
  readonly tenant?: string | undefined
  readonly site?: string | undefined
  readonly role?: string | undefined
  readonly status?: string | undefined
  readonly tags?: string | undefined
  readonly vlan_id?: number | undefined
  readonly parent?: string | undefined
  readonly family?: 4 | 6 | undefined
}

export type NetworkForecast = {
  readonly network_id: string
  readonly per_day: number | null
  readonly days_left: number | null
}

export type NetworkInTree = {
  readonly id: string
  readonly cidr: string
  readonly vrf: string
  readonly description: string | null
  readonly tags: ReadonlyArray<string>
  readonly gateway?: string | null | undefined
  readonly vlan_id?: number | null | undefined
  readonly location?: string | null | undefined
  readonly hold_hours?: number | undefined
  readonly used: number
  readonly reserved: number
  readonly free: number
  readonly strip: string
  readonly ranges?: ReadonlyArray<RangeSpan> | undefined
  readonly free_blocks?: ReadonlyArray<string> | undefined
  readonly tenant?: string | undefined
  readonly site?: string | undefined
  readonly role?: string | undefined
  readonly status?: string | undefined
  readonly all_usable?: boolean | undefined
  readonly vlan?: NamedVlan | undefined
  readonly range_count?: number | undefined
  readonly fullness?: Fullness | undefined
  readonly inherited?: InheritedLabels | undefined
  readonly vrf_id?: string | undefined
  readonly dhcp?: boolean | undefined
  readonly child_count?: number | undefined
  readonly child_cidrs?: ReadonlyArray<string> | undefined
  readonly label_names?: LabelNames | undefined
  readonly source?: string | undefined
  readonly missing_since?: string | undefined
}

export type NetworkLabels = {
  readonly tenant: ReadonlyArray<Label>
  readonly site: ReadonlyArray<Label>
  readonly role: ReadonlyArray<Label>
  readonly status: ReadonlyArray<Label>
}

export type NetworkPatch = {
  readonly description?: string | null | undefined
  readonly tags?: ReadonlyArray<string> | null | undefined
  readonly hold_hours?: number | undefined
  readonly gateway?: string | null | undefined
  readonly vlan_id?: number | null | undefined
  readonly location?: string | null | undefined
  readonly vlan?: string | null | undefined
  readonly custom_fields?: { readonly [name: string]: string | number | boolean | null } | undefined
  readonly all_usable?: boolean | undefined
  readonly tenant?: string | null | undefined
  readonly site?: string | null | undefined
  readonly role?: string | null | undefined
  readonly status?: string | null | undefined
  readonly gateway_name?: string | null | undefined
}

export type NetworkSettings = {
  readonly cidr: string
  readonly gateway: string | null
  readonly vlan_id: number | null
  readonly tenant: string | null
  readonly site: string | null
  readonly role: string | null
  readonly hold_hours: number
}

export type NetworkStats = {
  readonly network_id: string
  readonly total_ips: number | bigint
  readonly allocated_ips: number | bigint
  readonly reserved_ips: number | bigint
  readonly available_ips: number | bigint
  readonly utilization_percent: number
  readonly first_available: string | null
  readonly last_allocated: string | null
  readonly fullness: Fullness
}

export type NetworkTransfer = {
  readonly from: NetworkSettings
  readonly to: NetworkSettings
  readonly allocations: number
  readonly reservations: number
  readonly ranges: number
}

export type NewAllocation = {
  readonly network_id?: string | undefined
  readonly range_id?: string | undefined
  readonly vrf?: string | undefined
  readonly count?: number | undefined
  readonly ip?: string | undefined
  readonly end_ip?: string | undefined
  readonly prefix_length?: number | undefined
  readonly hostname?: string | null | undefined
  readonly description?: string | null | undefined
  readonly tags?: ReadonlyArray<string> | null | undefined
  readonly ttl_hours?: number | null | undefined
  readonly mac_address?: string | null | undefined
  readonly device_type?: string | null | undefined
  readonly location?: string | null | undefined
  readonly assigned_to?: string | null | undefined
  readonly custom_fields?: { readonly [name: string]: string | number | boolean | null } | undefined
  readonly holder?: string | undefined
  readonly holder_origin?: string | undefined
  readonly shared?: boolean | undefined
  readonly force?: boolean | undefined
  readonly network_ids?: ReadonlyArray<string> | undefined
  readonly network_filter?: NetworkFilter | undefined
}

export type NewBlock = {
  readonly prefix_length: number
  readonly description?: string | null | undefined
  readonly allocated_to?: string | null | undefined
  readonly ttl_hours?: number | null | undefined
  readonly holder?: string | undefined
}

export type NewBulkTags = {
  readonly resource_type: 'region' | 'host'
  readonly resource_ids: ReadonlyArray<string>
  readonly operation: 'add' | 'remove' | 'replace'
  readonly tags: { readonly [name: string]: string }
}

export type NewChangeWebhook = {
  readonly url: string
  readonly actions?:
    | ReadonlyArray<
        | 'cluster.*'
        | 'cluster_created'
        | 'cluster_restored'
        | 'cluster_recovered'
        | 'cluster_confirmed'
        | 'effects.*'
        | 'effects_switched'
        | 'dhcp.*'
        | 'dhcp_resumed'
        | 'work.*'
        | 'work_set_aside'
        | 'clock.*'
        | 'clock_stood_still'
        | 'clock_set'
        | 'clock_settled'
        | 'member.*'
        | 'member_added'
        | 'member_changed'
        | 'member_leaving'
        | 'member_removed'
        | 'invitation.*'
        | 'invitation_created'
        | 'invitation_used'
        | 'invitation_revoked'
        | 'vrf.*'
        | 'vrf_created'
        | 'vrf_updated'
        | 'vrf_deleted'
        | 'network.*'
        | 'network_created'
        | 'network_updated'
        | 'network_deleted'
        | 'range.*'
        | 'range_created'
        | 'range_updated'
        | 'range_moved'
        | 'range_deleted'
        | 'pool.*'
        | 'pool_created'
        | 'pool_updated'
        | 'pool_deleted'
        | 'number-pool.*'
        | 'number_pool_created'
        | 'number_pool_updated'
        | 'number_pool_deleted'
        | 'number.*'
        | 'number_allocated'
        | 'number_updated'
        | 'number_released'
        | 'allocation.*'
        | 'ip_allocated'
        | 'ip_updated'
        | 'ip_renewed'
        | 'ip_moved'
        | 'ip_released'
        | 'ip_restored'
        | 'ip_expired'
        | 'ip_hold_ended'
        | 'zone.*'
        | 'zone_created'
        | 'zone_updated'
        | 'zone_deleted'
        | 'record.*'
        | 'record_created'
        | 'record_updated'
        | 'record_deleted'
        | 'zone-key.*'
        | 'zone_key_created'
        | 'zone_key_deleted'
        | 'source.*'
        | 'source_created'
        | 'source_updated'
        | 'source_deleted'
        | 'site.*'
        | 'site_renamed'
        | 'reservation.*'
        | 'reservation_created'
        | 'reservation_updated'
        | 'reservation_moved'
        | 'reservation_renewed'
        | 'reservation_expired'
        | 'reservation_converted'
        | 'reservation_cancelled'
        | 'reservation_dismissed'
        | 'alert.*'
        | 'alert_raised'
        | 'alert_escalated'
        | 'alert_resolved'
      >
    | undefined
  readonly vrf?: string | null | undefined
  readonly cidr?: string | null | undefined
  readonly description?: string | null | undefined
  readonly format?: 'json' | 'slack' | undefined
  readonly authorization?: string | null | undefined
}

export type NewCustomField = {
  readonly entity_type: 'ip' | 'subnet'
  readonly field_name: string
  readonly field_type: 'text' | 'number' | 'date' | 'boolean' | 'select'
  readonly is_required?: boolean | undefined
  readonly field_options?: ReadonlyArray<string> | null | undefined
}

export type NewDnsRecord = {
  readonly name: string
  readonly type: string
  readonly data?: string | undefined
  readonly strings?: ReadonlyArray<string> | null | undefined
  readonly ttl?: number | null | undefined
}

export type NewFilter = {
  readonly name: string
  readonly criteria: { readonly [name: string]: unknown }
}

export type NewGrant = {
  readonly user?: string | null | undefined
  readonly team?: string | null | undefined
  readonly scope: Scope
  readonly level: 'view' | 'allocate' | 'manage'
  readonly own_only?: boolean | undefined
  readonly addresses_max?: number | null | undefined
  readonly prefix_length_min?: number | null | undefined
}

export type NewInvitations = {
  readonly count?: number | undefined
  readonly replace?: number | undefined
  readonly voting?: boolean | undefined
}

export type NewIpAddress = {
  readonly subnet_id: number
  readonly ip_address?: string | null | undefined
  readonly hostname?: string | null | undefined
  readonly description?: string | null | undefined
  readonly tags?: ReadonlyArray<string> | null | undefined
  readonly mac_address?: string | null | undefined
  readonly device_type?: string | null | undefined
  readonly location?: string | null | undefined
  readonly assigned_to?: string | null | undefined
  readonly custom_fields?: { readonly [name: string]: string | number | boolean | null } | undefined
}

export type NewIpPool = {
  readonly name: string
  readonly description?: string | null | undefined
  readonly pool_type: 'ipv4' | 'ipv6'
  readonly cidr: string
  readonly strategy?: 'first' | 'best' | 'last' | 'least_recently_released' | 'sparse' | undefined
}

export type NewLogin = {
  readonly machine: string
  readonly days: number
}

export type NewMember = {
  readonly node_id: number
  readonly addr: string
  readonly api_addr?: string | undefined
  readonly voting?: boolean | undefined
}

export type NewNetwork = {
  readonly cidr?: string | undefined
  readonly parent?: string | undefined
  readonly prefix_length?: number | undefined
  readonly holder?: string | undefined
  readonly vrf?: string | undefined
  readonly description?: string | null | undefined
  readonly tags?: ReadonlyArray<string> | null | undefined
  readonly hold_hours?: number | undefined
  readonly gateway?: string | null | undefined
  readonly vlan_id?: number | null | undefined
  readonly location?: string | null | undefined
  readonly vlan?: string | null | undefined
  readonly custom_fields?: { readonly [name: string]: string | number | boolean | null } | undefined
  readonly all_usable?: boolean | undefined
  readonly parents?: ReadonlyArray<string> | undefined
  readonly network_filter?: NetworkFilter | undefined
  readonly tenant?: string | null | undefined
  readonly site?: string | null | undefined
  readonly role?: string | null | undefined
  readonly status?: string | null | undefined
  readonly gateway_name?: string | null | undefined
  readonly dry_run?: boolean | undefined
}

export type NewNumber = {
  readonly value?: string | null | number | undefined
  readonly description?: string | null | undefined
  readonly allocated_to?: string | null | undefined
  readonly name?: string | null | undefined
  readonly holder?: string | undefined
}

export type NewNumberPool = {
  readonly name: string
  readonly kind: 'rt' | 'rd' | 'vlan' | 'asn' | 'vni'
  readonly description?: string | null | undefined
  readonly format_type?: 0 | 1 | 2 | null | undefined
  readonly admin_value?: string | null | undefined
  readonly range_start: number | string
  readonly range_end: number | string
}

export type NewPermanentToken = {
  readonly description?: string | null | undefined
  readonly ip_restrictions?: ReadonlyArray<string> | null | undefined
  readonly expires_at?: string | null | undefined
}

export type NewRange = {
  readonly network_id?: string | undefined
  readonly vrf?: string | undefined
  readonly first: string
  readonly last: string
  readonly name?: string | null | undefined
  readonly description?: string | null | undefined
  readonly tags?: ReadonlyArray<string> | null | undefined
  readonly custom_fields?: { readonly [name: string]: string | number | boolean | null } | undefined
}

export type NewRtrdPool = {
  readonly name: string
  readonly description?: string | null | undefined
  readonly pool_type: 'rt' | 'rd'
  readonly format_type: 0 | 1 | 2
  readonly admin_value: string
  readonly range_start: number
  readonly range_end: number
}

export type NewRtrdValue = {
  readonly description?: string | null | undefined
  readonly allocated_to?: string | null | undefined
  readonly holder?: string | undefined
}

export type NewRule = {
  readonly rule_name: string
  readonly conditions: NewRuleConditions
  readonly notification_channels?: ReadonlyArray<'in_app'> | undefined
  readonly severity?: 'info' | 'warning' | 'critical' | undefined
}

export type NewRuleConditions = {
  readonly utilization_threshold: number
  readonly resource_type?: string | null | undefined
  readonly resource_ids?: ReadonlyArray<string> | null | undefined
}

export type NewServiceAccount = {
  readonly name: string
  readonly role?: 'admin' | 'manager' | 'user' | 'member' | undefined
}

export type NewSession = {
  readonly username: string
  readonly password: string
}

export type NewShare = {
  readonly resource_type: 'country' | 'region' | 'host'
  readonly resource_id: string
  readonly expires_in_days?: number | null | undefined
  readonly description?: string | null | undefined
}

export type NewSubnet = {
  readonly network: string
  readonly gateway?: string | null | undefined
  readonly description?: string | null | undefined
  readonly vlan_id?: number | null | undefined
  readonly location?: string | null | undefined
  readonly tags?: ReadonlyArray<string> | null | undefined
  readonly custom_fields?: { readonly [name: string]: string | number | boolean | null } | undefined
}

export type NewTag = {
  readonly name: string
  readonly color?: string | null | undefined
  readonly description?: string | null | undefined
}

export type NewTeam = {
  readonly name: string
  readonly description?: string | null | undefined
  readonly users?: ReadonlyArray<string> | undefined
  readonly groups?: ReadonlyArray<string> | undefined
}

export type NewToken = {
  readonly description?: string | null | undefined
  readonly ip_restrictions?: ReadonlyArray<string> | null | undefined
  readonly expires_at?: string | null | undefined
  readonly user?: string | undefined
  readonly scopes?: ReadonlyArray<Scope> | null | undefined
  readonly level?: 'view' | 'allocate' | 'manage' | null | undefined
}

export type NewUser = {
  readonly username: string
  readonly email: string
  readonly password: string
  readonly role?: 'admin' | 'manager' | 'user' | 'member' | undefined
  readonly theme?: 'light' | 'dark' | undefined
}

export type NewVrf = {
  readonly name: string
  readonly description?: string | null | undefined
  readonly rd?: string | null | undefined
  readonly import_targets?: ReadonlyArray<string> | undefined
  readonly export_targets?: ReadonlyArray<string> | undefined
  readonly rd_pool?: string | undefined
  readonly import_target_pool?: string | undefined
  readonly export_target_pool?: string | undefined
}

export type NewWebhook = {
  readonly webhook_url: string
  readonly events: ReadonlyArray<
    | 'region.created'
    | 'region.updated'
    | 'region.retired'
    | 'host.allocated'
    | 'host.updated'
    | 'host.released'
    | 'capacity.warning'
    | 'capacity.critical'
  >
  readonly description?: string | null | undefined
  readonly authorization?: string | null | undefined
}

export type NewZone = {
  readonly name: string
  readonly vrf?: string | undefined
  readonly networks?: ReadonlyArray<string> | undefined
  readonly ttl?: number | undefined
  readonly ns?: ReadonlyArray<string> | undefined
  readonly ns_ttl?: number | null | undefined
  readonly contact?: string | undefined
  readonly secondaries?: ReadonlyArray<string> | undefined
  readonly tsig?:
    | {
        readonly name: string
        readonly secret: string
      }
    | null
    | undefined
  readonly set_serial?: number | undefined
  readonly reverse?: boolean | undefined
}

export type NewZoneKey = {
  readonly name: string
  readonly names: ReadonlyArray<string>
  readonly types: ReadonlyArray<string>
  readonly transfer?: boolean | undefined
  readonly secret?: string | undefined
  readonly existing?: boolean | undefined
}

export type NextBlock = {
  readonly cidr: string | null
}

export type Notification = {
  readonly notification_id: string
  readonly severity: 'info' | 'warning' | 'critical'
  readonly message: string
  readonly created_at: string
  readonly notification_type: string
  readonly resource_type: 'country' | 'region' | 'host'
  readonly resource_id: string | null
  readonly resource_link: string | null
  readonly is_read: boolean
  readonly read_at: string | null
}

export type NotificationChange = {
  readonly is_read: boolean
}

export type NotificationMarked = {
  readonly success: true
  readonly read_at: string | null
}

export type Notifications = {
  readonly notifications: ReadonlyArray<Notification>
  readonly unread_count: number
  readonly pagination: IpamPagination
}

export type NumberClaim = {
  readonly id: string
  readonly value: string
  readonly pool_name: string
  readonly kind: 'rt' | 'rd' | 'vlan' | 'asn' | 'vni'
  readonly description: string | null
  readonly allocated_to: string | null
  readonly name: string | null
  readonly status: 'allocated' | 'released'
  readonly allocated_at: string
  readonly released_at: string | null
  readonly revision: number
  readonly title?: string | undefined
  readonly tags?: ReadonlyArray<string> | undefined
  readonly custom_fields?: { readonly [name: string]: unknown } | undefined
  readonly networks?:
    | ReadonlyArray<{
        readonly id: string
        readonly cidr: string
        readonly vrf: string
      }>
    | undefined
  readonly holders?: ReadonlyArray<string> | undefined
  readonly vrfs?:
    | ReadonlyArray<{
        readonly id: string
        readonly name: string
      }>
    | undefined
  readonly warnings?: ReadonlyArray<Warning> | undefined
}

export type NumberPool = {
  readonly id: string
  readonly name: string
  readonly description: string | null
  readonly kind: 'rt' | 'rd' | 'vlan' | 'asn' | 'vni'
  readonly format_type: number | null
  readonly admin_value: string | null
  readonly format_display: string
  readonly range_start: number
  readonly range_end: number
  readonly total_values: number
  readonly allocated_count: number
  readonly available_count: number
  readonly bare_count?: number | undefined
  readonly next_free?: string | null | undefined
  readonly created_at: string
  readonly updated_at: string
  readonly revision: number
  readonly title?: string | undefined
  readonly tags?: ReadonlyArray<string> | undefined
  readonly custom_fields?: { readonly [name: string]: unknown } | undefined
  readonly warnings?: ReadonlyArray<Warning> | undefined
}

export type NumberPoolPatch = {
  readonly description?: string | null | undefined
  readonly admin_value?: string | null | undefined
  readonly range_start?: number | string | undefined
  readonly range_end?: number | string | undefined
}

export type NumberRelease = {
  readonly value: string | number
  readonly revision?: number | undefined
}

export type NumberUpdate = {
  readonly value: string | number
  readonly description?: string | null | undefined
  readonly allocated_to?: string | null | undefined
  readonly name?: string | null | undefined
  readonly revision?: number | undefined
}

export type OfficeAuditEntry = {
  readonly id: number
  readonly user_id: number | null
  readonly user_name: string
  readonly action:
    | 'CREATE'
    | 'RESTORE'
    | 'RECOVER'
    | 'UPDATE'
    | 'SET_CLOCK'
    | 'ADD_MEMBER'
    | 'UPDATE_MEMBER'
    | 'REMOVE_MEMBER'
    | 'CREATE_INVITATION'
    | 'USE_INVITATION'
    | 'REVOKE_INVITATION'
    | 'DELETE'
    | 'MOVE'
    | 'ALLOCATE'
    | 'RELEASE'
    | 'RENEW'
    | 'EXPIRE'
    | 'FREE'
    | 'CHANGE_PASSWORD'
    | 'LOGIN'
    | 'LOGIN_FAILED'
    | 'REVOKE'
    | 'ROTATE_KEY'
    | 'RESERVE'
    | 'DISMISS'
    | 'DISABLE'
    | 'COMPLETE'
    | 'RAISE'
    | 'RESOLVE'
    | 'PRUNE'
  readonly entity_type:
    | 'cluster'
    | 'vrf'
    | 'subnet'
    | 'range'
    | 'ip'
    | 'number_pool'
    | 'number'
    | 'user'
    | 'token'
    | 'team'
    | 'grant'
    | 'zone'
    | 'record'
    | 'zone_key'
    | 'source'
    | 'tag'
    | 'custom_field'
    | 'system_config'
    | 'alert'
    | 'country'
    | 'comment'
    | 'share'
    | 'preferences'
    | 'filter'
    | 'notification'
    | 'notification_rule'
    | 'webhook'
    | 'job'
  readonly entity_id: number | string
  readonly old_values: { readonly [name: string]: unknown } | null
  readonly new_values: { readonly [name: string]: unknown } | null
  readonly ip_address: string | null
  readonly user_agent: string | null
  readonly created_at: string
  readonly revision: number
  readonly can_undo: boolean
  readonly omitted?: number | undefined
  readonly site?: string | undefined
}

export type OfficeAuditLog = {
  readonly data: ReadonlyArray<OfficeAuditEntry>
  readonly pagination: Pagination
  readonly total_is_minimum?: boolean | undefined
}

export type OfficeFunctions = {
  readonly view_ips: boolean
  readonly allocate_ips: boolean
  readonly release_ips: boolean
  readonly manage_subnets: boolean
  readonly user_management: boolean
  readonly system_configuration: boolean
  readonly view_reports: boolean
  readonly export_data: boolean
}

export type OfficeHealth = {
  readonly status: 'healthy' | 'unhealthy'
  readonly timestamp: string
  readonly version: string
  readonly reason?: string | undefined
  readonly components: {
    readonly database: {
      readonly status: 'healthy' | 'unhealthy'
      readonly response_time: number
    }
    readonly redis: {
      readonly status: 'disabled'
    }
  }
  readonly metrics: {
    readonly uptime: number
    readonly memory_usage: number
    readonly cpu_usage: number
  }
}

export type OpenStep = {
  readonly id: string
  readonly revision?: number | undefined
}

export type OverlappingSubnet = {
  readonly id: number
  readonly network: string
  readonly relation: 'same' | 'contains' | 'inside'
}

export type Pagination = {
  readonly page: number
  readonly size: number
  readonly total: number
  readonly pages: number
}

export type PasswordChange = {
  readonly old_password: string
  readonly new_password: string
}

export type PasswordChanged = {
  readonly message: string
  readonly access_token?: string | undefined
  readonly token_type?: 'bearer' | undefined
  readonly expires_in?: number | undefined
}

export type PermanentToken = {
  readonly token_id: string
  readonly hint: string
  readonly description: string | null
  readonly expires_at: string | null
  readonly ip_restrictions: ReadonlyArray<string>
  readonly created_at: string
  readonly is_revoked: boolean
}

export type PermanentTokens = {
  readonly data: ReadonlyArray<PermanentToken>
}

export type Permissions = {
  readonly user_id: number
  readonly username: string
  readonly role: 'admin' | 'manager' | 'user' | 'member'
  readonly functions: OfficeFunctions
  readonly permissions: ReadonlyArray<string>
}

export type PlannedNetwork = {
  readonly id: string | null
  readonly cidr: string
  readonly vrf: string
  readonly description: string | null
  readonly undoable?: boolean | undefined
}

export type Preferences = {
  readonly saved_filters: ReadonlyArray<SavedFilter>
  readonly dashboard_layout: { readonly [name: string]: unknown }
  readonly notification_settings: { readonly [name: string]: unknown }
  readonly theme_preference: string
}

export type PreferencesChange = {
  readonly dashboard_layout?: { readonly [name: string]: unknown } | null | undefined
  readonly notification_settings?: { readonly [name: string]: unknown } | null | undefined
  readonly theme_preference?: string | null | undefined
  readonly saved_filters?: unknown | undefined
}

export type PreferencesChanged = {
  readonly success: true
  readonly updated_at: string
}

export type Profile = {
  readonly id: number
  readonly username: string
  readonly email: string
  readonly role: 'admin' | 'manager' | 'user' | 'member'
  readonly theme: 'light' | 'dark'
  readonly created_at: string
  readonly updated_at: string
  readonly revision: number
}

export type ProfileChange = {
  readonly email?: string | undefined
  readonly theme?: 'light' | 'dark' | undefined
}

export type PublishedName = {
  readonly name: string
  readonly type: 'A' | 'AAAA' | 'PTR'
  readonly data: string
  readonly allocation_id: string
  readonly ip: string
  readonly network_id: string
  readonly ttl: number | null
  readonly chosen_by_client: boolean
}

export type Quota = {
  readonly used: number
  readonly limit: number
}

export type QuotaLimits = {
  readonly share_days: number
  readonly reservation_days: number
  readonly bulk_items: number
  readonly webhook_events: number
  readonly webhook_attempts: number
}

export type Quotas = {
  readonly user_id: string
  readonly quotas: QuotasUsed
  readonly limits: QuotaLimits
  readonly rate_limits: ReadonlyArray<RateLimit>
}

export type QuotasUsed = {
  readonly saved_filters: Quota
  readonly preferences_bytes: Quota
  readonly shares: Quota
  readonly notification_rules: Quota
  readonly notifications: Quota
  readonly webhooks: Quota
}

export type Range = {
  readonly id: string
  readonly network_id: string
  readonly vrf: string
  readonly first: string
  readonly last: string
  readonly name: string | null
  readonly description: string | null
  readonly tags: ReadonlyArray<string>
  readonly custom_fields: { readonly [name: string]: string | number | boolean }
  readonly size: number | bigint
  readonly used: number | bigint
  readonly free: number | bigint
  readonly next_ip: string | null
  readonly created_at: string
  readonly updated_at: string
  readonly revision: number
  readonly outside?: boolean | undefined
  readonly warnings?: ReadonlyArray<Warning> | undefined
}

export type RangePatch = {
  readonly first?: string | undefined
  readonly last?: string | undefined
  readonly name?: string | null | undefined
  readonly description?: string | null | undefined
  readonly tags?: ReadonlyArray<string> | null | undefined
  readonly custom_fields?: { readonly [name: string]: string | number | boolean | null } | undefined
}

export type RangeSpan = {
  readonly id: string
  readonly name: string | null
  readonly first: string
  readonly last: string
}

export type RateLimit = {
  readonly name: string
  readonly limit: number
  readonly period: 'minute' | 'hour'
}

export type RecordSet = {
  readonly type: 'A' | 'AAAA' | 'CNAME' | 'PTR'
  readonly ttl: number
  readonly values: ReadonlyArray<string>
  readonly by_manager: boolean
  readonly other_addresses: ReadonlyArray<string>
}

export type RecordSetChanges = {
  readonly cluster_uuid: string
  readonly names: ReadonlyArray<NameSets>
  readonly zones: ReadonlyArray<string>
  readonly revision: number
  readonly position: string
  readonly state: 'current' | 'more' | 'reset'
}

export type RecordSetPage = {
  readonly cluster_uuid: string
  readonly names: ReadonlyArray<NameSets>
  readonly next: string | null
}

export type RelatedAddress = {
  readonly allocation_id: string
  readonly ip: string
  readonly vrf: string
  readonly network_id: string
  readonly hostname: string | null
  readonly same_name: boolean
  readonly same_mac: boolean
}

export type Release = {
  readonly revision?: number | undefined
  readonly hold?: false | undefined
  readonly force?: boolean | undefined
  readonly holder?: string | undefined
}

export type ReleaseBlockStep = {
  readonly pool: string
  readonly allocated_cidr: string
  readonly revision?: number | undefined
}

export type ReleaseNumberStep = {
  readonly pool: string
  readonly value: string | number
  readonly revision?: number | undefined
}

export type ReleaseStep = {
  readonly id: string | StepReference
  readonly revision?: number | undefined
  readonly hold?: false | undefined
  readonly force?: boolean | undefined
  readonly holder?: string | undefined
}

export type Released = {
  readonly message: string
}

export type RenewStep = {
  readonly id: string
  readonly revision?: number | undefined
  readonly ttl_hours: number | null
}

export type Renewal = {
  readonly ttl_hours: number | null
}

export type Replacement = {
  readonly old_node_id: number
  readonly node_id: number
  readonly addr: string
  readonly api_addr?: string | undefined
  readonly voting?: boolean | undefined
}

export type Reservation = {
  readonly id: string
  readonly network_id: string | null
  readonly ip: string
  readonly cidr: string | null
  readonly reason: string | null
  readonly reserved_by: string
  readonly status: 'active' | 'expired' | 'converted' | 'cancelled'
  readonly created_at: string
  readonly expires_at: string | null
  readonly discovered: boolean
  readonly kept?: boolean | undefined
  readonly former_gateway?: boolean | undefined
  readonly revision: number
  readonly hostname?: string | null | undefined
  readonly mac_address?: string | null | undefined
  readonly assigned_to?: string | null | undefined
  readonly description?: string | null | undefined
  readonly tags?: ReadonlyArray<string> | undefined
  readonly custom_fields?: { readonly [name: string]: string | number | boolean } | undefined
  readonly source?: string | undefined
  readonly missing_since?: string | undefined
  readonly warnings?: ReadonlyArray<Warning> | undefined
}

export type ReservationPatch = {
  readonly reason?: string | null | undefined
  readonly until?: string | null | undefined
  readonly hostname?: string | null | undefined
  readonly mac_address?: string | null | undefined
  readonly assigned_to?: string | null | undefined
  readonly description?: string | null | undefined
  readonly tags?: ReadonlyArray<string> | null | undefined
  readonly custom_fields?: { readonly [name: string]: string | number | boolean | null } | undefined
}

export type ReservationRequest = {
  readonly cidr: string
  readonly vrf?: string | undefined
  readonly reason?: string | null | undefined
  readonly ttl_hours?: number | null | undefined
  readonly hostname?: string | null | undefined
  readonly mac_address?: string | null | undefined
  readonly assigned_to?: string | null | undefined
  readonly description?: string | null | undefined
  readonly tags?: ReadonlyArray<string> | null | undefined
  readonly custom_fields?: { readonly [name: string]: string | number | boolean | null } | undefined
}

export type ReserveStep = {
  readonly network_id: string
  readonly ip: string
  readonly reason?: string | null | undefined
  readonly until?: string | null | undefined
  readonly hostname?: string | null | undefined
  readonly mac_address?: string | null | undefined
  readonly assigned_to?: string | null | undefined
  readonly description?: string | null | undefined
  readonly tags?: ReadonlyArray<string> | null | undefined
  readonly custom_fields?: { readonly [name: string]: string | number | boolean | null } | undefined
}

export type ReserveStepOrReference = {
  readonly cidr?: string | undefined
  readonly vrf?: string | undefined
  readonly reason?: string | null | undefined
  readonly ttl_hours?: number | null | undefined
  readonly hostname?: string | null | undefined
  readonly mac_address?: string | null | undefined
  readonly assigned_to?: string | null | undefined
  readonly description?: string | null | undefined
  readonly tags?: ReadonlyArray<string> | null | undefined
  readonly custom_fields?: { readonly [name: string]: string | number | boolean | null } | undefined
  readonly network_id?: string | StepReference | undefined
  readonly ip?: string | undefined
  readonly until?: string | null | undefined
}

export type Resize = {
  readonly cidr: string
  readonly dry_run?: boolean | undefined
  readonly carry?: ReadonlyArray<'zones' | 'grants'> | undefined
  readonly leave_zones?: boolean | undefined
}

export type Restoration = {
  readonly ttl_hours?: number | null | undefined
}

export type RestoreStep = {
  readonly id: string
  readonly revision?: number | undefined
  readonly ttl_hours?: number | null | undefined
}

export type RoleChange = {
  readonly role: 'admin' | 'manager' | 'user' | 'member'
}

export type RtrdPool = {
  readonly id: number
  readonly name: string
  readonly description: string | null
  readonly pool_type: 'rt' | 'rd'
  readonly format_type: 0 | 1 | 2
  readonly admin_value: string
  readonly format_display: string
  readonly range_start: number
  readonly range_end: number
  readonly total_values: number
  readonly allocated_count: number
  readonly available_count: number
  readonly created_at: string
}

export type RtrdPoolDetail = {
  readonly id: number
  readonly name: string
  readonly description: string | null
  readonly pool_type: 'rt' | 'rd'
  readonly format_type: 0 | 1 | 2
  readonly admin_value: string
  readonly format_display: string
  readonly range_start: number
  readonly range_end: number
  readonly total_values: number
  readonly allocated_count: number
  readonly available_count: number
  readonly created_at: string
  readonly allocations: ReadonlyArray<RtrdValue>
}

export type RtrdPoolPatch = {
  readonly description?: string | null | undefined
  readonly range_start?: number | undefined
  readonly range_end?: number | undefined
}

export type RtrdValue = {
  readonly id: number
  readonly value: string
  readonly pool_name: string
  readonly pool_type: 'rt' | 'rd'
  readonly description: string | null
  readonly allocated_to: string | null
  readonly status: 'allocated' | 'released'
  readonly allocated_at: string
  readonly holders?: ReadonlyArray<string> | undefined
  readonly vrfs?:
    | ReadonlyArray<{
        readonly id: string
        readonly name: string
      }>
    | undefined
}

export type RtrdValueList = {
  readonly pool_name: string
  readonly total_allocations: number
  readonly allocations: ReadonlyArray<RtrdValue>
}

export type Rule = {
  readonly rule_id: string
  readonly rule_name: string
  readonly conditions: RuleConditions
  readonly notification_channels: ReadonlyArray<string>
  readonly severity: 'info' | 'warning' | 'critical'
  readonly is_active: boolean
  readonly last_triggered: string | null
  readonly created_at: string
  readonly updated_at: string
}

export type RuleChange = {
  readonly rule_name?: string | undefined
  readonly conditions?: RuleConditionsChange | undefined
  readonly notification_channels?: ReadonlyArray<'in_app'> | undefined
  readonly severity?: 'info' | 'warning' | 'critical' | undefined
  readonly is_active?: boolean | undefined
}

export type RuleChanged = {
  readonly success: true
  readonly updated_at: string
}

export type RuleConditions = {
  readonly utilization_threshold: number
  readonly resource_type?: 'country' | 'region' | undefined
  readonly resource_ids?: ReadonlyArray<string | null> | undefined
}

export type RuleConditionsChange = {
  readonly utilization_threshold?: number | undefined
  readonly resource_type?: string | null | undefined
  readonly resource_ids?: ReadonlyArray<string> | null | undefined
}

export type Rules = {
  readonly rules: ReadonlyArray<Rule>
}

export type SavedFilter = {
  readonly filter_id: string
  readonly name: string
  readonly created_at: string
  readonly criteria: { readonly [name: string]: unknown }
}

export type SavedFilters = {
  readonly filters: ReadonlyArray<SavedFilter>
}

export type ScannedNetwork = {
  readonly network_id: string
  readonly cidr: string
  readonly vrf: string
  readonly last_scan_at: string | null
  readonly seen: number
  readonly unknown: number
  readonly silent: number
  readonly other_mac: number
  readonly last_partial_scan_at: string | null
}

export type Scope = {
  readonly vrf?: string | undefined
  readonly cidr?: string | undefined
  readonly pool?: string | undefined
  readonly zone?: string | undefined
}

export type SearchResult = {
  readonly kind:
    | 'address'
    | 'range'
    | 'vlan'
    | 'network'
    | 'zone'
    | 'record'
    | 'former'
    | 'site'
    | 'prefix'
    | 'vrf'
    | 'number'
  readonly network_id: string | null
  readonly cidr: string | null
  readonly vrf: string | null
  readonly description: string | null
  readonly location: string | null
  readonly free?: number | undefined
  readonly for_hosts?: boolean | undefined
  readonly site?: FoundSite | undefined
  readonly prefix?: FoundPrefix | undefined
  readonly ip?: string | undefined
  readonly taken?: TakenAddress | null | undefined
  readonly unusable?: 'network' | 'broadcast' | undefined
  readonly reservation?: Reservation | undefined
  readonly range?: Range | undefined
  readonly vlan?: FoundVlan | undefined
  readonly number?: FoundNumber | undefined
  readonly vrf_details?: Vrf | undefined
  readonly zone?: string | undefined
  readonly record?: DnsRecord | undefined
  readonly former?: HostPeriod | undefined
}

export type SecurityEvent = {
  readonly revision: number
  readonly n: number
  readonly time: string
  readonly action: string
  readonly resource: string
  readonly before: { readonly [name: string]: unknown } | null
  readonly after: { readonly [name: string]: unknown } | null
  readonly user: string
  readonly details: string
  readonly client_address: string | null
  readonly user_agent: string | null
}

export type Session = {
  readonly user: null | SessionUser
  readonly confined: boolean
  readonly grants: ReadonlyArray<Grant>
  readonly open: boolean
  readonly local_only: boolean
  readonly mode: 'cluster' | 'standalone'
  readonly version: string
  readonly provider?: SessionProvider | undefined
  readonly password_elsewhere?: true | undefined
  readonly warnings?: ReadonlyArray<Warning> | undefined
}

export type SessionProvider = {
  readonly label: string
  readonly url: string
}

export type SessionUser = {
  readonly username: string
  readonly role: 'admin' | 'manager' | 'user' | 'member'
  readonly permissions: ReadonlyArray<'read' | 'allocate' | 'release' | 'update' | 'admin'>
}

export type Share = {
  readonly share_id: string
  readonly share_url: string
  readonly resource_type: 'country' | 'region' | 'host'
  readonly resource_id: string | null
  readonly description: string | null
  readonly view_count: number
  readonly last_accessed: string | null
  readonly expires_at: string
  readonly created_at: string
  readonly created_by: string
  readonly is_active: boolean
}

export type SharedData = {
  readonly country_code?: string | undefined
  readonly country_name?: string | undefined
  readonly continent?: string | undefined
  readonly region_count?: number | undefined
  readonly host_count?: number | undefined
  readonly utilization?: number | undefined
  readonly region_name?: string | undefined
  readonly cidr?: string | undefined
  readonly status?: string | undefined
  readonly tags?: { readonly [name: string]: string } | undefined
  readonly hostname?: string | null | undefined
  readonly ip_address?: string | undefined
  readonly device_type?: string | null | undefined
  readonly os_type?: string | null | undefined
  readonly application?: string | null | undefined
}

export type SharedResource = {
  readonly resource_type: 'country' | 'region' | 'host'
  readonly resource_data: SharedData
  readonly shared_by: string
  readonly created_at: string
}

export type Shares = {
  readonly shares: ReadonlyArray<Share>
  readonly pagination?: IpamPagination | undefined
}

export type Sighting = {
  readonly ip: string
  readonly verdict: 'silent' | 'unknown' | 'other_mac' | 'seen'
  readonly mac_address: string | null
  readonly source: string | null
  readonly first_seen_at: string | null
  readonly seen_at: string | null
  readonly silent_since: string | null
  readonly allocation_id: string | null
  readonly reservation_id: string | null
  readonly hostname: string | null
  readonly expected_mac_address: string | null
  readonly actions: ReadonlyArray<'adopt' | 'ignore' | 'accept' | 'release'>
  readonly revision: number | null
}

export type SightingPage = {
  readonly sightings: ReadonlyArray<Sighting>
  readonly next: string | null
  readonly last_scan_at: string | null
}

export type SightingReceipt = {
  readonly received: number
  readonly written: number
  readonly ignored: number
  readonly new: ReadonlyArray<{
    readonly ip: string
    readonly mac_address: string | null
    readonly network_id: string
  }>
  readonly other_mac: ReadonlyArray<{
    readonly ip: string
    readonly mac_address: string | null
    readonly expected: string
  }>
  readonly warnings?: ReadonlyArray<Warning> | undefined
}

export type SightingReport = {
  readonly vrf?: string | undefined
  readonly sightings: ReadonlyArray<{
    readonly ip: string
    readonly mac_address?: string | null | undefined
    readonly source: 'ping' | 'neighbor' | 'snmp' | 'dhcp'
  }>
  readonly scanned?: ReadonlyArray<string> | undefined
}

export type SightingSummary = {
  readonly networks: ReadonlyArray<ScannedNetwork>
}

export type SignedIn = {
  readonly access_token: string
  readonly token_type: 'bearer'
  readonly expires_in: number
  readonly user: SignedInUser
}

export type SignedInUser = {
  readonly id: number
  readonly username: string
  readonly email: string
  readonly role: 'admin' | 'manager' | 'user' | 'member'
  readonly theme: 'light' | 'dark'
}

export type Site = {
  readonly slug: string
  readonly name: string
  readonly description: string | null
  readonly network_count: number
  readonly allocation_count: number
  readonly ipv4_size: number
  readonly ipv4_used: number
  readonly ipv4_percent: number
  readonly dhcp_scopes: number
  readonly dhcp_enabled: number
  readonly networks: ReadonlyArray<SiteNetwork>
  readonly vlans: ReadonlyArray<SiteVlan>
  readonly vlan_count: number
  readonly teams: ReadonlyArray<{
    readonly name: string
    readonly level: 'view' | 'allocate' | 'manage'
  }>
}

export type SiteNetwork = {
  readonly id: string
  readonly cidr: string
  readonly vrf: string
  readonly description: string | null
  readonly role: string | null
  readonly gateway: string | null
  readonly vlan_id: number | null
  readonly depth: number
  readonly fullness: Fullness
  readonly dhcp: string | null
  readonly dhcp_not_served_code: string | null
  readonly dhcp_not_served_reason: string | null
}

export type SiteRename = {
  readonly name: string
}

export type SiteRenamed = {
  readonly dry_run: boolean
  readonly from: {
    readonly slug: string
    readonly name: string
  }
  readonly to: {
    readonly slug: string
    readonly name: string
  }
  readonly revision: number | null
  readonly changed: {
    readonly networks: number
    readonly allocations: number
    readonly ranges: number
    readonly reservations: number
    readonly numbers: number
    readonly number_pools: number
    readonly vrfs: number
    readonly tags: number
  }
  readonly kept_pool_names: ReadonlyArray<string>
  readonly notes: ReadonlyArray<string>
  readonly spellings: ReadonlyArray<string>
  readonly warnings?: ReadonlyArray<Warning> | undefined
}

export type SiteSummary = {
  readonly slug: string
  readonly name: string
  readonly description: string | null
  readonly network_count: number
  readonly allocation_count: number
  readonly ipv4_size: number
  readonly ipv4_used: number
  readonly ipv4_percent: number
  readonly dhcp_scopes: number
  readonly dhcp_enabled: number
}

export type SiteVlan = {
  readonly id: string
  readonly pool: string
  readonly value: number
  readonly name: string | null
}

export type Source = {
  readonly name: string
  readonly owner: string | null
  readonly format: string
  readonly account: string | null
  readonly expected_interval_seconds: number | null
  readonly last_run_at: string
  readonly last_import_id: string | null
  readonly entry_count: number
  readonly missing_count: number
  readonly refused_count: number | null
  readonly failing_since: string | null
  readonly overdue: boolean
}

export type SourceEntry = {
  readonly type: 'network' | 'allocation' | 'reservation'
  readonly id: string
  readonly value: string
  readonly vrf: string
  readonly network_id: string | null
  readonly name: string | null
  readonly missing_since: string | null
}

export type SourceRun = {
  readonly source: string
  readonly differs: boolean
  readonly summary: {
    readonly add: number
    readonly change: number
    readonly same: number
    readonly 'left-out': number
    readonly refused: number
    readonly missing?: number | undefined
    readonly remove?: number | undefined
    readonly unread?: number | undefined
  }
  readonly notes: ReadonlyArray<string>
  readonly note_parts: ReadonlyArray<
    ReadonlyArray<{
      readonly code: string | null
      readonly fields: { readonly [name: string]: unknown }
      readonly text: string
    }>
  >
  readonly unread_lines: ReadonlyArray<{
    readonly row: number | null
    readonly sheet: string | null
    readonly text: string
  }>
  readonly rows: ReadonlyArray<{
    readonly row: number
    readonly sheet: string | null
    readonly result: 'add' | 'change' | 'same' | 'left-out' | 'refused' | 'missing' | 'remove'
    readonly type:
      | 'vrf'
      | 'network'
      | 'address'
      | 'range'
      | 'reservation'
      | 'number'
      | 'tag'
      | 'zone'
      | 'record'
      | 'hold'
      | 'field'
      | 'dhcp'
    readonly value: string
    readonly reason: string | null
    readonly reason_parts: ReadonlyArray<{
      readonly code: string | null
      readonly fields: { readonly [name: string]: unknown }
      readonly text: string
    }>
    readonly changes: ReadonlyArray<{
      readonly field: string
      readonly from: string | null
      readonly to: string
    }>
    readonly cells: ReadonlyArray<string> | null
  }>
  readonly import: {
    readonly id: string
    readonly name: string | null
    readonly source?: string | undefined
    readonly kind: string
    readonly encoding: string | null
    readonly notes: ReadonlyArray<string>
    readonly note_parts: ReadonlyArray<
      ReadonlyArray<{
        readonly code: string | null
        readonly fields: { readonly [name: string]: unknown }
        readonly text: string
      }>
    >
    readonly columns: ReadonlyArray<{
      readonly title: string
      readonly use: string | null
    }>
    readonly state:
      | 'filling'
      | 'planned'
      | 'applying'
      | 'applied'
      | 'stopped'
      | 'undoing'
      | 'undone'
    readonly summary: {
      readonly add: number
      readonly change: number
      readonly same: number
      readonly 'left-out': number
      readonly refused: number
      readonly missing?: number | undefined
      readonly remove?: number | undefined
      readonly unread?: number | undefined
    }
    readonly unread_lines: ReadonlyArray<{
      readonly row: number | null
      readonly sheet: string | null
      readonly text: string
    }>
    readonly steps: number
    readonly done: number
    readonly made: number
    readonly kept: number
    readonly actor: string
    readonly created_at: string
    readonly ended_at: string | null
    readonly rehearsed: boolean
    readonly left_behind: number
    readonly kept_addresses: number
    readonly configures_dhcp: boolean
  } | null
  readonly warnings?: ReadonlyArray<Warning> | undefined
}

export type Split = {
  readonly prefix_length: number
  readonly dry_run?: boolean | undefined
  readonly carry?: ReadonlyArray<'zones' | 'grants'> | undefined
  readonly leave_zones?: boolean | undefined
}

export type StateHash = {
  readonly applied_index: number
  readonly hash: string
}

export type StepReference = {
  readonly step: number
}

export type Subnet = {
  readonly id: number
  readonly network: string
  readonly netmask: string | null
  readonly gateway: string | null
  readonly description: string | null
  readonly vlan_id: number | null
  readonly location: string | null
  readonly total_ips: number
  readonly allocated_ips: number
  readonly reserved_ips: number
  readonly available_ips: number
  readonly utilization: number
  readonly tags: ReadonlyArray<string>
  readonly custom_fields: { readonly [name: string]: string | number | boolean }
  readonly created_by: number | null
  readonly created_at: string
  readonly updated_at: string
}

export type SubnetChange = {
  readonly network?: string | undefined
  readonly gateway?: string | null | undefined
  readonly description?: string | null | undefined
  readonly vlan_id?: number | null | undefined
  readonly location?: string | null | undefined
  readonly tags?: ReadonlyArray<string> | null | undefined
  readonly custom_fields?: { readonly [name: string]: string | number | boolean | null } | undefined
}

export type SubnetDetail = {
  readonly subnet_id: number
  readonly network: string
  readonly total_ips: number
  readonly allocated_ips: number
  readonly reserved_ips: number
  readonly available_ips: number
  readonly utilization_rate: number
  readonly allocated_in_period: number
  readonly released_in_period: number
}

export type SubnetUtilization = {
  readonly subnet_id: number
  readonly network: string
  readonly utilization: number
  readonly total_ips: number
  readonly allocated_ips: number
}

export type SubnetVerdict = {
  readonly is_valid: boolean
  readonly message: string
  readonly overlapping_subnets: ReadonlyArray<OverlappingSubnet>
}

export type SubnetWish = {
  readonly network: string
  readonly gateway?: string | null | undefined
  readonly description?: string | null | undefined
  readonly vlan_id?: number | null | undefined
  readonly location?: string | null | undefined
  readonly tags?: ReadonlyArray<string> | null | undefined
  readonly custom_fields?: { readonly [name: string]: string | number | boolean | null } | undefined
}

export type Subnets = {
  readonly data: ReadonlyArray<Subnet>
  readonly pagination: Pagination
  readonly total_is_minimum?: boolean | undefined
}

export type Summary = {
  readonly total_subnets: number
  readonly total_ips: number
  readonly allocated_ips: number
  readonly reserved_ips: number
  readonly available_ips: number
  readonly utilization: number
}

export type SystemConfig = {
  readonly smtp_host: string | null
  readonly smtp_port: number
  readonly smtp_user: string | null
  readonly smtp_password: '********' | null
  readonly smtp_from: string | null
  readonly alert_email: string | null
  readonly backup_retention_days: number
  readonly revision: number
}

export type SystemConfigChange = {
  readonly smtp_host?: string | null | undefined
  readonly smtp_port?: number | null | undefined
  readonly smtp_user?: string | null | undefined
  readonly smtp_password?: string | null | undefined
  readonly smtp_from?: string | null | undefined
  readonly alert_email?: string | null | undefined
  readonly backup_retention_days?: number | null | undefined
}

export type Tag = {
  readonly id: number
  readonly name: string
  readonly color: string | null
  readonly description: string | null
  readonly created_at: string
  readonly updated_at: string
  readonly revision: number
}

export type TagChange = {
  readonly name?: string | undefined
  readonly color?: string | null | undefined
  readonly description?: string | null | undefined
}

export type Tags = {
  readonly data: ReadonlyArray<Tag>
}

export type TakenAddress = {
  readonly ip: string
  readonly end_ip: string | null
  readonly state: 'used' | 'block' | 'conflict' | 'reserved' | 'held' | 'gateway'
  readonly hostname: string | null
  readonly description: string | null
  readonly allocation?: string | undefined
  readonly reservation?: string | undefined
  readonly mac_address?: string | null | undefined
  readonly owner?: string | null | undefined
  readonly tags?: ReadonlyArray<string> | undefined
  readonly dhcp?: boolean | undefined
  readonly discovered?: boolean | undefined
  readonly kept?: boolean | undefined
  readonly former_gateway?: boolean | undefined
  readonly ends_at: string | null
  readonly source?: string | undefined
  readonly missing_since?: string | undefined
}

export type Team = {
  readonly id: string
  readonly name: string
  readonly description: string | null
  readonly users: ReadonlyArray<string>
  readonly groups: ReadonlyArray<string>
  readonly created_at: string
  readonly updated_at: string
  readonly revision: number
  readonly warnings?: ReadonlyArray<Warning> | undefined
}

export type TeamPatch = {
  readonly name?: string | undefined
  readonly description?: string | null | undefined
  readonly users?: ReadonlyArray<string> | undefined
  readonly groups?: ReadonlyArray<string> | undefined
}

export type Token = {
  readonly id: string
  readonly user: string
  readonly hint: string
  readonly description: string | null
  readonly expires_at: string | null
  readonly ip_restrictions: ReadonlyArray<string>
  readonly created_at: string
  readonly scopes: ReadonlyArray<Scope>
  readonly level: 'view' | 'allocate' | 'manage' | null
  readonly is_login: boolean
}

export type Transaction = {
  readonly steps: ReadonlyArray<TransactionStep>
}

export type TransactionResult = {
  readonly results: ReadonlyArray<
    | Network
    | Allocation
    | IpPool
    | Block
    | NumberPool
    | NumberClaim
    | Reservation
    | Range
    | Zone
    | DnsRecord
    | { readonly [name: string]: unknown }
  >
  readonly warnings?: ReadonlyArray<Warning> | undefined
}

export type TransactionStep = {
  readonly create_network?: CreateNetworkStep | undefined
  readonly create_pool?: CreatePoolStep | undefined
  readonly create_number_pool?: NewNumberPool | undefined
  readonly allocate?: AllocateStep | undefined
  readonly allocate_block?: AllocateBlockStep | undefined
  readonly allocate_number?: AllocateNumberStep | undefined
  readonly release?: ReleaseStep | undefined
  readonly restore?: RestoreStep | undefined
  readonly renew?: RenewStep | undefined
  readonly update?: UpdateStep | undefined
  readonly move?: MoveStep | undefined
  readonly update_network?: UpdateNetworkStep | undefined
  readonly reserve?: ReserveStepOrReference | undefined
  readonly update_reservation?: UpdateReservationStep | undefined
  readonly unreserve?: UnreserveStepOrId | undefined
  readonly create_range?: CreateRangeStep | undefined
  readonly update_range?: UpdateRangeStep | undefined
  readonly delete_range?: DeleteRangeStep | undefined
  readonly open?: OpenStep | undefined
  readonly release_block?: ReleaseBlockStep | undefined
  readonly release_number?: ReleaseNumberStep | undefined
}

export type Transfer = {
  readonly node_id?: number | undefined
}

export type Trend = {
  readonly date: string
  readonly allocated: number
  readonly released: number
}

export type TriedMail = {
  readonly error_message: string | null
}

export type TriedWebhook = {
  readonly status_code: number | null
  readonly response_time_ms: number | null
  readonly error_message: string | null
  readonly warnings?: ReadonlyArray<Warning> | undefined
}

export type Undo = { readonly [name: string]: unknown }

export type UndoConflict = {
  readonly resource: string | null
  readonly subject: string
  readonly code: string
  readonly message: string
  readonly details: { readonly [name: string]: unknown }
}

export type UnreadNotifications = {
  readonly unread_count: number
  readonly recent: ReadonlyArray<{
    readonly notification_id: string
    readonly severity: 'info' | 'warning' | 'critical'
    readonly message: string
    readonly created_at: string
  }>
}

export type UnreserveStep = {
  readonly network_id?: string | undefined
  readonly ip: string
}

export type UnreserveStepOrId = {
  readonly id?: string | undefined
  readonly revision?: number | undefined
  readonly network_id?: string | undefined
  readonly ip?: string | undefined
}

export type UpdateNetworkStep = {
  readonly id: string
  readonly revision?: number | undefined
  readonly description?: string | null | undefined
  readonly tags?: ReadonlyArray<string> | null | undefined
  readonly hold_hours?: number | undefined
  readonly gateway?: string | null | undefined
  readonly vlan_id?: number | null | undefined
  readonly location?: string | null | undefined
  readonly vlan?: string | null | undefined
  readonly custom_fields?: { readonly [name: string]: string | number | boolean | null } | undefined
  readonly all_usable?: boolean | undefined
  readonly tenant?: string | null | undefined
  readonly site?: string | null | undefined
  readonly role?: string | null | undefined
  readonly status?: string | null | undefined
  readonly gateway_name?: string | null | undefined
}

export type UpdateRangeStep = {
  readonly id: string
  readonly revision?: number | undefined
  readonly first?: string | undefined
  readonly last?: string | undefined
  readonly name?: string | null | undefined
  readonly description?: string | null | undefined
  readonly tags?: ReadonlyArray<string> | null | undefined
  readonly custom_fields?: { readonly [name: string]: string | number | boolean | null } | undefined
}

export type UpdateReservationStep = {
  readonly id: string
  readonly revision?: number | undefined
  readonly reason?: string | null | undefined
  readonly until?: string | null | undefined
  readonly hostname?: string | null | undefined
  readonly mac_address?: string | null | undefined
  readonly assigned_to?: string | null | undefined
  readonly description?: string | null | undefined
  readonly tags?: ReadonlyArray<string> | null | undefined
  readonly custom_fields?: { readonly [name: string]: string | number | boolean | null } | undefined
}

export type UpdateStep = {
  readonly id: string
  readonly revision?: number | undefined
  readonly hostname?: string | null | undefined
  readonly description?: string | null | undefined
  readonly tags?: ReadonlyArray<string> | null | undefined
  readonly mac_address?: string | null | undefined
  readonly device_type?: string | null | undefined
  readonly location?: string | null | undefined
  readonly assigned_to?: string | null | undefined
  readonly custom_fields?: { readonly [name: string]: string | number | boolean | null } | undefined
  readonly shared?: boolean | undefined
  readonly force?: boolean | undefined
}

export type User = {
  readonly id: number
  readonly username: string
  readonly email: string
  readonly role: 'admin' | 'manager' | 'user' | 'member'
  readonly theme: 'light' | 'dark'
  readonly created_at: string
  readonly updated_at: string
  readonly is_active: boolean
  readonly last_login: string | null
  readonly is_service: boolean
  readonly identity: null | Identity
  readonly groups: ReadonlyArray<string>
  readonly tokens_until: string | null
  readonly locked_until: string | null
  readonly revision: number
  readonly warnings?: ReadonlyArray<Warning> | undefined
}

export type UserChange = {
  readonly email?: string | undefined
  readonly role?: 'admin' | 'manager' | 'user' | 'member' | undefined
  readonly theme?: 'light' | 'dark' | undefined
  readonly is_active?: boolean | undefined
  readonly password?: string | undefined
}

export type Users = {
  readonly data: ReadonlyArray<User>
}

export type UtilizationReport = {
  readonly subnet_details: ReadonlyArray<SubnetDetail>
  readonly summary: UtilizationSummary
  readonly allocation_trends: ReadonlyArray<Trend>
}

export type UtilizationSummary = {
  readonly total_subnets: number
  readonly total_ips: number
  readonly allocated_ips: number
  readonly reserved_ips: number
  readonly available_ips: number
  readonly utilization: number
  readonly start_date: string
  readonly end_date: string
  readonly allocated_in_period: number
  readonly released_in_period: number
}

export type ValueRelease = {
  readonly value: string
}

export type Version = {
  readonly version: string
  readonly commit: string | null
  readonly service: string
  readonly runtime: string
}

export type Vlans = {
  readonly vlans: ReadonlyArray<NumberClaim>
  readonly bare_numbers: ReadonlyArray<{
    readonly value: string
    readonly networks: ReadonlyArray<{
      readonly id: string
      readonly cidr: string
      readonly vrf: string
    }>
  }>
  readonly next_cursor?: string | null | undefined
  readonly totals?:
    | {
        readonly vlans: number
        readonly bare_numbers: number
      }
    | undefined
}

export type Vrf = {
  readonly id: string
  readonly name: string
  readonly description: string | null
  readonly created_at: string
  readonly revision: number
  readonly title?: string | undefined
  readonly tags?: ReadonlyArray<string> | undefined
  readonly custom_fields?: { readonly [name: string]: unknown } | undefined
  readonly rd?: string | undefined
  readonly import_targets?: ReadonlyArray<string> | undefined
  readonly export_targets?: ReadonlyArray<string> | undefined
  readonly rd_shared?: boolean | undefined
  readonly warnings?: ReadonlyArray<Warning> | undefined
}

export type VrfAlert = {
  readonly id: string
  readonly kind:
    | 'utilization'
    | 'expiry'
    | 'conflict'
    | 'full'
    | 'scope-full'
    | 'scope-unsure'
    | 'scope-all-answer'
    | 'webhook-stopped'
    | 'scope-unserved'
    | 'cluster'
    | 'source-stopped'
  readonly severity: 'low' | 'medium' | 'high' | 'critical'
  readonly message: string
  readonly vrf: string
  readonly subject: string
  readonly network_id: string
  readonly allocation_id: string | null
  readonly raised_at: string
  readonly resolved_at: string | null
  readonly code: string | null
  readonly node_id: number | null
}

export type VrfPatch = {
  readonly name?: string | undefined
  readonly description?: string | null | undefined
  readonly rd?: string | null | undefined
  readonly import_targets?: ReadonlyArray<string> | undefined
  readonly export_targets?: ReadonlyArray<string> | undefined
  readonly rd_pool?: string | undefined
  readonly import_target_pool?: string | undefined
  readonly export_target_pool?: string | undefined
}

export type Warning = {
  readonly code: string
  readonly message: string
  readonly details: { readonly [name: string]: unknown }
}

export type WatchEvent = {
  readonly revision: number
  readonly n: number
  readonly time: string
  readonly action: string
  readonly resource: string
  readonly before: { readonly [name: string]: unknown } | null
  readonly after: { readonly [name: string]: unknown } | null
  readonly user: string
  readonly details: string
}

export type Webhook = {
  readonly webhook_id: string
  readonly webhook_url: string
  readonly events: ReadonlyArray<
    | 'region.created'
    | 'region.updated'
    | 'region.retired'
    | 'host.allocated'
    | 'host.updated'
    | 'host.released'
    | 'capacity.warning'
    | 'capacity.critical'
  >
  readonly description: string | null
  readonly is_active: boolean
  readonly last_delivery: string | null
  readonly failure_count: number
  readonly created_at: string
  readonly created_by: string | null
  readonly stopped_reason: string | null
  readonly disabled_by_failures: boolean
  readonly has_authorization: boolean
  readonly revision: number
}

export type WebhookChange = {
  readonly webhook_url?: string | undefined
  readonly events?:
    | ReadonlyArray<
        | 'region.created'
        | 'region.updated'
        | 'region.retired'
        | 'host.allocated'
        | 'host.updated'
        | 'host.released'
        | 'capacity.warning'
        | 'capacity.critical'
      >
    | undefined
  readonly description?: string | null | undefined
  readonly is_active?: boolean | undefined
  readonly authorization?: string | null | undefined
  readonly resend_missed?: boolean | undefined
}

export type Webhooks = {
  readonly webhooks: ReadonlyArray<Webhook>
  readonly pagination?: IpamPagination | undefined
}

export type Zone = {
  readonly id: string
  readonly name: string
  readonly vrf: string
  readonly networks: ReadonlyArray<string>
  readonly ttl: number
  readonly ns: ReadonlyArray<string>
  readonly contact: string
  readonly secondaries: ReadonlyArray<string>
  readonly tsig_key: string | null
  readonly serial: number
  readonly record_count: number
  readonly is_reverse: boolean
  readonly created_at: string
  readonly updated_at: string
  readonly revision: number
  readonly ns_ttl: number | null
  readonly left_out_records: ReadonlyArray<LeftOutRecord>
  readonly warnings?: ReadonlyArray<Warning> | undefined
}

export type ZoneKey = {
  readonly id: string
  readonly name: string
  readonly zone: string
  readonly algorithm: string
  readonly names: ReadonlyArray<string>
  readonly types: ReadonlyArray<string>
  readonly transfer: boolean
  readonly owner: string | null
  readonly stopped_reason:
    | 'user-deleted'
    | 'user-inactive'
    | 'token-revoked'
    | 'provider-time-over'
    | 'right-lost'
    | null
  readonly created_at: string
}

export type ZoneList = {
  readonly zones: ReadonlyArray<Zone>
  readonly listening: ReadonlyArray<string>
  readonly total?: number | undefined
}

export type ZonePatch = {
  readonly vrf?: string | undefined
  readonly networks?: ReadonlyArray<string> | undefined
  readonly ttl?: number | undefined
  readonly ns?: ReadonlyArray<string> | undefined
  readonly ns_ttl?: number | null | undefined
  readonly contact?: string | undefined
  readonly secondaries?: ReadonlyArray<string> | undefined
  readonly tsig?:
    | {
        readonly name: string
        readonly secret: string
      }
    | null
    | undefined
  readonly set_serial?: number | undefined
}
