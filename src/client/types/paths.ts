// Generated from /openapi.json. Do not edit; run: npm run record
import type * as Api from './schemas.js'

export type Paths = {
  '/api/audit-logs': {
    GET: {
      query?: {
        readonly user_id?: number | undefined
        readonly action?: string | undefined
        readonly entity_type?: string | undefined
        readonly network?: string | undefined
        readonly vrf?: string | undefined
        readonly start_date?: string | undefined
        readonly end_date?: string | undefined
        readonly page?: number | undefined
        readonly size?: number | undefined
        readonly after_id?: number | undefined
        readonly revision?: number | undefined
        readonly action_of?: number | undefined
        readonly before_revision?: number | undefined
        readonly group_by?: 'revision' | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.OfficeAuditLog
    }
  }
  '/api/auth/login': {
    POST: {
      body: Api.Credentials
      answer: Api.SignedIn
    }
  }
  '/api/auth/logout': {
    POST: {
      answer: Api.Message
    }
  }
  '/api/auth/password': {
    PUT: {
      body: Api.PasswordChange
      answer: Api.PasswordChanged
    }
  }
  '/api/auth/permanent-tokens': {
    POST: {
      body?: Api.NewPermanentToken
      answer: Api.MadePermanentToken
    }
    GET: {
      query?: {
        readonly user_id?: number | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.PermanentTokens
    }
  }
  '/api/auth/permanent-tokens/{id}': {
    DELETE: {
      params: {
        id: string | number
      }
      answer: Api.Message
    }
  }
  '/api/auth/profile': {
    GET: {
      query?: {
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.Profile
    }
    PUT: {
      body: Api.ProfileChange
      answer: Api.Profile
    }
  }
  '/api/auth/refresh': {
    POST: {
      answer: Api.AccessToken
    }
  }
  '/api/custom-fields': {
    GET: {
      query?: {
        readonly entity_type?: 'ip' | 'subnet' | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.CustomFields
    }
    POST: {
      body: Api.NewCustomField
      answer: Api.CustomField
    }
  }
  '/api/custom-fields/{id}': {
    GET: {
      params: {
        id: string | number
      }
      query?: {
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.CustomField
    }
    PUT: {
      params: {
        id: string | number
      }
      body: Api.CustomFieldChange
      answer: Api.CustomField
    }
    DELETE: {
      params: {
        id: string | number
      }
      answer: Api.Message
    }
  }
  '/api/health': {
    GET: {
      answer: Api.OfficeHealth
    }
  }
  '/api/ips': {
    GET: {
      query?: {
        readonly subnet_id?: number | undefined
        readonly page?: number | undefined
        readonly size?: number | undefined
        readonly status?: 'available' | 'allocated' | 'reserved' | 'conflict' | undefined
        readonly search?: string | undefined
        readonly sort?:
          | 'ip_address'
          | 'hostname'
          | 'mac_address'
          | 'status'
          | 'allocated_at'
          | 'id'
          | 'subnet_id'
          | 'device_type'
          | 'location'
          | 'assigned_to'
          | 'description'
          | 'allocated_by'
          | 'created_at'
          | 'updated_at'
          | undefined
        readonly order?: 'asc' | 'desc' | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.IpAddresses
    }
  }
  '/api/ips/allocate': {
    POST: {
      body: Api.NewIpAddress
      answer: Api.IpAddressChanged
    }
  }
  '/api/ips/conflict-check': {
    POST: {
      query?: {
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      body: Api.IpsToCheck
      answer: Api.CheckedIps
    }
  }
  '/api/ips/search': {
    GET: {
      query?: {
        readonly q?: string | undefined
        readonly fields?: string | undefined
        readonly subnet_id?: number | undefined
        readonly status?: 'available' | 'allocated' | 'reserved' | 'conflict' | undefined
        readonly tags?: string | undefined
        readonly page?: number | undefined
        readonly size?: number | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.IpAddresses
    }
  }
  '/api/ips/{ip_address}': {
    GET: {
      params: {
        ip_address: string | number
      }
      query?: {
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.IpAddress
    }
  }
  '/api/ips/{ip_address}/history': {
    GET: {
      params: {
        ip_address: string | number
      }
      query?: {
        readonly page?: number | undefined
        readonly size?: number | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.IpHistory
    }
  }
  '/api/ips/{ip_address}/release': {
    PUT: {
      params: {
        ip_address: string | number
      }
      body?: Api.IpRelease
      answer: Api.IpAddressChanged
    }
  }
  '/api/ips/{ip_address}/reserve': {
    PUT: {
      params: {
        ip_address: string | number
      }
      body?: Api.IpReservation
      answer: Api.IpAddressChanged
    }
  }
  '/api/reports/alerts': {
    GET: {
      query?: {
        readonly status?: 'open' | 'resolved' | 'all' | undefined
        readonly severity?: 'low' | 'medium' | 'high' | 'critical' | undefined
        readonly page?: number | undefined
        readonly size?: number | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.Alerts
    }
  }
  '/api/reports/dashboard': {
    GET: {
      query?: {
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.Dashboard
    }
  }
  '/api/reports/export': {
    POST: {
      body: Api.ExportOrder
      answer: { readonly [name: string]: unknown }
    }
  }
  '/api/reports/inventory': {
    GET: {
      query?: {
        readonly subnet_id?: number | undefined
        readonly status?: 'allocated' | 'reserved' | undefined
        readonly format?: 'json' | 'csv' | 'pdf' | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.InventoryReport
    }
  }
  '/api/reports/utilization': {
    GET: {
      query?: {
        readonly subnet_id?: number | undefined
        readonly start_date?: string | undefined
        readonly end_date?: string | undefined
        readonly format?: 'json' | 'csv' | 'pdf' | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.UtilizationReport
    }
  }
  '/api/subnets': {
    GET: {
      query?: {
        readonly page?: number | undefined
        readonly size?: number | undefined
        readonly search?: string | undefined
        readonly vlan_id?: number | undefined
        readonly tags?: string | undefined
        readonly sort?: 'network' | 'id' | undefined
        readonly order?: 'asc' | 'desc' | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.Subnets
    }
    POST: {
      body: Api.NewSubnet
      answer: Api.Subnet
    }
  }
  '/api/subnets/validate': {
    POST: {
      query?: {
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      body: Api.SubnetWish
      answer: Api.SubnetVerdict
    }
  }
  '/api/subnets/{id}': {
    GET: {
      params: {
        id: string | number
      }
      query?: {
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.Subnet
    }
    PUT: {
      params: {
        id: string | number
      }
      body: Api.SubnetChange
      answer: Api.Subnet
    }
    DELETE: {
      params: {
        id: string | number
      }
      answer: Api.Message
    }
  }
  '/api/subnets/{id}/ips': {
    GET: {
      params: {
        id: string | number
      }
      query?: {
        readonly page?: number | undefined
        readonly size?: number | undefined
        readonly status?: 'available' | 'allocated' | 'reserved' | 'conflict' | undefined
        readonly search?: string | undefined
        readonly sort?:
          | 'ip_address'
          | 'hostname'
          | 'mac_address'
          | 'status'
          | 'allocated_at'
          | 'id'
          | 'subnet_id'
          | 'device_type'
          | 'location'
          | 'assigned_to'
          | 'description'
          | 'allocated_by'
          | 'created_at'
          | 'updated_at'
          | undefined
        readonly order?: 'asc' | 'desc' | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.IpAddresses
    }
  }
  '/api/system/config': {
    GET: {
      query?: {
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.SystemConfig
    }
    PUT: {
      body: Api.SystemConfigChange
      answer: Api.SystemConfig
    }
  }
  '/api/system/config/test': {
    POST: {
      answer: Api.TriedMail
    }
  }
  '/api/tags': {
    GET: {
      query?: {
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.Tags
    }
    POST: {
      body: Api.NewTag
      answer: Api.Tag
    }
  }
  '/api/tags/{id}': {
    GET: {
      params: {
        id: string | number
      }
      query?: {
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.Tag
    }
    PUT: {
      params: {
        id: string | number
      }
      body: Api.TagChange
      answer: Api.Tag
    }
    DELETE: {
      params: {
        id: string | number
      }
      answer: Api.Message
    }
  }
  '/api/users': {
    GET: {
      query?: {
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.Users
    }
    POST: {
      body: Api.NewUser
      answer: Api.User
    }
  }
  '/api/users/{id}': {
    GET: {
      params: {
        id: string | number
      }
      query?: {
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.User
    }
    PUT: {
      params: {
        id: string | number
      }
      body: Api.UserChange
      answer: Api.User
    }
    DELETE: {
      params: {
        id: string | number
      }
      answer: Api.Message
    }
  }
  '/api/users/{id}/permissions': {
    GET: {
      params: {
        id: string | number
      }
      query?: {
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.Permissions
    }
  }
  '/api/users/{id}/role': {
    PUT: {
      params: {
        id: string | number
      }
      body: Api.RoleChange
      answer: Api.User
    }
  }
  '/api/v1/access': {
    GET: {
      query?: {
        readonly user?: string | undefined
        readonly vrf?: string | undefined
        readonly cidr?: string | undefined
        readonly pool?: string | undefined
        readonly zone?: string | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.Access
    }
  }
  '/api/v1/access/changeable': {
    GET: {
      query: {
        readonly ids: string
        readonly vrf?: string | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: ReadonlyArray<string>
    }
  }
  '/api/v1/actions': {
    GET: {
      query?: {
        readonly user_id?: number | undefined
        readonly action?: string | undefined
        readonly entity_type?: string | undefined
        readonly network?: string | undefined
        readonly vrf?: string | undefined
        readonly start_date?: string | undefined
        readonly end_date?: string | undefined
        readonly before_revision?: number | undefined
        readonly after_revision?: number | undefined
        readonly limit?: number | undefined
        readonly cursor?: string | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.ActionPage
    }
  }
  '/api/v1/actions/{revision}': {
    GET: {
      params: {
        revision: string | number
      }
      query?: {
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.Action
    }
  }
  '/api/v1/actions/{revision}/undo': {
    POST: {
      params: {
        revision: string | number
      }
      body?: Api.ActionUndo
      answer: Api.ActionUndone
    }
  }
  '/api/v1/addresses': {
    GET: {
      query?: {
        readonly q?: string | undefined
        readonly vrf?: string | undefined
        readonly network?: string | undefined
        readonly state?: string | undefined
        readonly tags?: string | undefined
        readonly tenant?: string | undefined
        readonly site?: string | undefined
        readonly role?: string | undefined
        readonly hostname?: string | undefined
        readonly owner?: string | undefined
        readonly field?: string | undefined
        readonly value?: string | undefined
        readonly sort?:
          | 'ip'
          | '-ip'
          | 'hostname'
          | '-hostname'
          | 'owner'
          | '-owner'
          | 'allocated_at'
          | '-allocated_at'
          | 'expires_at'
          | '-expires_at'
          | undefined
        readonly limit?: number | undefined
        readonly cursor?: string | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.AddressPage
    }
  }
  '/api/v1/addresses/export': {
    GET: {
      query?: {
        readonly q?: string | undefined
        readonly vrf?: string | undefined
        readonly network?: string | undefined
        readonly state?: string | undefined
        readonly tags?: string | undefined
        readonly tenant?: string | undefined
        readonly site?: string | undefined
        readonly role?: string | undefined
        readonly hostname?: string | undefined
        readonly owner?: string | undefined
        readonly field?: string | undefined
        readonly value?: string | undefined
        readonly sort?:
          | 'ip'
          | '-ip'
          | 'hostname'
          | '-hostname'
          | 'owner'
          | '-owner'
          | 'allocated_at'
          | '-allocated_at'
          | 'expires_at'
          | '-expires_at'
          | undefined
        readonly columns?: string | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: unknown
    }
  }
  '/api/v1/addresses/{ip}/history': {
    GET: {
      params: {
        ip: string | number
      }
      query?: {
        readonly limit?: number | undefined
        readonly cursor?: string | undefined
        readonly vrf?: string | undefined
        readonly at?: string | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: ReadonlyArray<Api.WatchEvent> | Api.AddressTenure
    }
  }
  '/api/v1/addresses/{ip}/related': {
    GET: {
      params: {
        ip: string | number
      }
      query?: {
        readonly vrf?: string | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.AddressRelations
    }
  }
  '/api/v1/alerts': {
    GET: {
      query?: {
        readonly vrf?: string | undefined
        readonly cidr?: string | undefined
        readonly kind?:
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
          | undefined
        readonly status?: 'open' | 'resolved' | 'all' | undefined
        readonly severity?: 'low' | 'medium' | 'high' | 'critical' | undefined
        readonly limit?: number | undefined
        readonly cursor?: string | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: ReadonlyArray<Api.VrfAlert>
    }
  }
  '/api/v1/allocations': {
    POST: {
      query?: {
        readonly vrf?: string | undefined
      }
      body: Api.NewAllocation
      answer: Api.Allocation
    }
    GET: {
      query?: {
        readonly network_id?: string | undefined
        readonly all?: boolean | undefined
        readonly ip?: string | undefined
        readonly vrf?: string | undefined
        readonly conflict?: boolean | undefined
        readonly ids?: string | undefined
        readonly other_family_of?: string | undefined
        readonly hostname?: string | undefined
        readonly hostname_contains?: string | undefined
        readonly tag?: string | undefined
        readonly mac_address?: string | undefined
        readonly tenant?: string | undefined
        readonly site?: string | undefined
        readonly role?: string | undefined
        readonly sort?: 'expires_at' | undefined
        readonly expires_before?: string | undefined
        readonly limit?: number | undefined
        readonly cursor?: string | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: ReadonlyArray<Api.Allocation>
    }
  }
  '/api/v1/allocations/bulk': {
    POST: {
      query?: {
        readonly vrf?: string | undefined
      }
      body: Api.Bulk
      answer: Api.BulkResult
    }
  }
  '/api/v1/allocations/{id}': {
    GET: {
      params: {
        id: string | number
      }
      query?: {
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.Allocation
    }
    PATCH: {
      params: {
        id: string | number
      }
      body: Api.AllocationPatch
      answer: Api.Allocation
    }
    DELETE: {
      params: {
        id: string | number
      }
      query?: {
        readonly holder?: string | undefined
      }
      answer: undefined
    }
  }
  '/api/v1/allocations/{id}/dhcp': {
    PUT: {
      params: {
        id: string | number
      }
      body: Api.DhcpHostSettings
      answer: Api.DhcpHost
    }
    PATCH: {
      params: {
        id: string | number
      }
      body: Api.DhcpHostSettings
      answer: Api.DhcpHost
    }
    GET: {
      params: {
        id: string | number
      }
      query?: {
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.DhcpHost
    }
    DELETE: {
      params: {
        id: string | number
      }
      answer: undefined
    }
  }
  '/api/v1/allocations/{id}/make-static': {
    POST: {
      params: {
        id: string | number
      }
      answer: Api.Allocation
    }
  }
  '/api/v1/allocations/{id}/move': {
    POST: {
      params: {
        id: string | number
      }
      query?: {
        readonly vrf?: string | undefined
      }
      body: Api.HostMove
      answer: Api.Allocation
    }
  }
  '/api/v1/allocations/{id}/open': {
    POST: {
      params: {
        id: string | number
      }
      answer: Api.Range
    }
  }
  '/api/v1/allocations/{id}/other-family': {
    GET: {
      params: {
        id: string | number
      }
      query?: {
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: ReadonlyArray<Api.Allocation>
    }
  }
  '/api/v1/allocations/{id}/release': {
    POST: {
      params: {
        id: string | number
      }
      body?: Api.Release
      answer: undefined
    }
  }
  '/api/v1/allocations/{id}/renew': {
    POST: {
      params: {
        id: string | number
      }
      body: Api.Renewal
      answer: Api.Allocation
    }
  }
  '/api/v1/allocations/{id}/restore': {
    POST: {
      params: {
        id: string | number
      }
      body?: Api.Restoration
      answer: Api.Allocation
    }
  }
  '/api/v1/audit': {
    GET: {
      query?: {
        readonly limit?: number | undefined
        readonly cursor?: string | undefined
        readonly since?: string | undefined
        readonly revision?: number | undefined
        readonly action_of?: number | undefined
        readonly group_by?: 'revision' | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: ReadonlyArray<Api.AuditEntry>
    }
  }
  '/api/v1/backup': {
    GET: {
      query?: {
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: unknown
    }
  }
  '/api/v1/backup/checked': {
    POST: {
      body: {
        readonly cluster_uuid: string
        readonly index: number
        readonly taken_at: string
        readonly node_id: number
      }
      answer: undefined
    }
  }
  '/api/v1/changes': {
    GET: {
      query?: {
        readonly user_id?: number | undefined
        readonly action?: string | undefined
        readonly entity_type?: string | undefined
        readonly network?: string | undefined
        readonly vrf?: string | undefined
        readonly start_date?: string | undefined
        readonly end_date?: string | undefined
        readonly page?: number | undefined
        readonly size?: number | undefined
        readonly after_id?: number | undefined
        readonly revision?: number | undefined
        readonly action_of?: number | undefined
        readonly before_revision?: number | undefined
        readonly group_by?: 'revision' | undefined
        readonly limit?: number | undefined
        readonly cursor?: string | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.OfficeAuditLog
    }
  }
  '/api/v1/changes/{revision}/undo': {
    POST: {
      params: {
        revision: string | number
      }
      body?: Api.Undo
      answer: Api.TransactionResult
    }
  }
  '/api/v1/cluster/clock': {
    GET: {
      query?: {
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.Clock
    }
    POST: {
      body: {
        readonly standstill: 'count' | 'keep'
      }
      answer: Api.Clock
    }
  }
  '/api/v1/cluster/confirm-data': {
    POST: {
      answer: Api.Effects
    }
  }
  '/api/v1/cluster/invitations': {
    POST: {
      body?: Api.NewInvitations
      answer: Api.MadeInvitations
    }
    GET: {
      query?: {
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: ReadonlyArray<Api.Invitation>
    }
  }
  '/api/v1/cluster/invitations/{id}': {
    DELETE: {
      params: {
        id: string | number
      }
      answer: undefined
    }
  }
  '/api/v1/cluster/join': {
    POST: {
      body: Api.JoinRequest
      answer: Api.Joined
    }
  }
  '/api/v1/cluster/keep': {
    POST: {
      body: Api.Kept
      answer: undefined
    }
  }
  '/api/v1/cluster/nodes': {
    POST: {
      body: Api.NewMember
      answer: undefined
    }
  }
  '/api/v1/cluster/nodes/{id}': {
    DELETE: {
      params: {
        id: string | number
      }
      query?: {
        readonly force?: boolean | undefined
        readonly drop_upgrade_hold?: boolean | undefined
      }
      answer: undefined
    }
  }
  '/api/v1/cluster/nodes/{id}/demote': {
    POST: {
      params: {
        id: string | number
      }
      query?: {
        readonly force?: boolean | undefined
      }
      answer: undefined
    }
  }
  '/api/v1/cluster/nodes/{id}/promote': {
    POST: {
      params: {
        id: string | number
      }
      query?: {
        readonly force?: boolean | undefined
      }
      answer: undefined
    }
  }
  '/api/v1/cluster/replace': {
    POST: {
      query?: {
        readonly drop_upgrade_hold?: boolean | undefined
      }
      body: Api.Replacement
      answer: undefined
    }
  }
  '/api/v1/cluster/servers': {
    GET: {
      answer: Api.ClusterServers
    }
  }
  '/api/v1/cluster/state-hash': {
    GET: {
      answer: Api.StateHash
    }
  }
  '/api/v1/cluster/status': {
    GET: {
      answer: Api.ClusterStatus
    }
  }
  '/api/v1/cluster/transfer': {
    POST: {
      body?: Api.Transfer
      answer: undefined
    }
  }
  '/api/v1/custom-fields': {
    GET: {
      query?: {
        readonly entity_type?: 'ip' | 'subnet' | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: ReadonlyArray<Api.CustomField>
    }
  }
  '/api/v1/dhcp/decisions': {
    GET: {
      query?: {
        readonly mac?: string | undefined
        readonly network_id?: string | undefined
        readonly limit?: number | undefined
        readonly hostname?: string | undefined
        readonly failures?: boolean | undefined
        readonly per?: 'node' | 'packet' | undefined
        readonly vrf?: string | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.DhcpDecisions
    }
  }
  '/api/v1/dhcp/explain': {
    GET: {
      query: {
        readonly client: string
        readonly network_id?: string | undefined
        readonly vendor_class?: string | undefined
        readonly user_class?: string | undefined
        readonly arch?: number | undefined
        readonly hostname?: string | undefined
        readonly client_id?: string | undefined
        readonly request?: string | undefined
        readonly max_size?: number | undefined
        readonly requested_ip?: string | undefined
        readonly relay?: string | undefined
        readonly circuit_id?: string | undefined
        readonly remote_id?: string | undefined
        readonly take_over?: boolean | undefined
        readonly vrf?: string | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.DhcpExplanation
    }
  }
  '/api/v1/dhcp/resume': {
    POST: {
      query?: {
        readonly vrf?: string | undefined
      }
      body: {
        readonly network_id?: string | undefined
      }
      answer: undefined
    }
  }
  '/api/v1/dhcp/scopes': {
    GET: {
      query?: {
        readonly covering?: string | undefined
        readonly worst_in?: string | undefined
        readonly any?: boolean | undefined
        readonly per_state?: number | undefined
        readonly limit?: number | undefined
        readonly cursor?: string | undefined
        readonly vrf?: string | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: ReadonlyArray<Api.DhcpScope>
    }
  }
  '/api/v1/dhcp/take-over': {
    GET: {
      query?: {
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.DhcpTakeOver
    }
  }
  '/api/v1/effects': {
    GET: {
      query?: {
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.Effects
    }
    POST: {
      body: {
        readonly enabled: boolean
      }
      answer: Api.Effects
    }
  }
  '/api/v1/export': {
    GET: {
      query?: {
        readonly format?:
          | 'csv'
          | 'xlsx'
          | 'json'
          | 'netbox-vrfs'
          | 'netbox-vlan-groups'
          | 'netbox-vlans'
          | 'netbox-prefixes'
          | 'netbox-ip-addresses'
          | 'netbox-ip-ranges'
          | 'hosts'
          | 'zone'
          | 'reverse-zone'
          | 'dhcpd'
          | 'kea'
          | 'dnsmasq'
          | 'kea6'
          | 'list'
          | undefined
        readonly entries?: string | undefined
        readonly network?: string | undefined
        readonly family?: 4 | 6 | undefined
        readonly vrf?: string | undefined
        readonly pool?: string | undefined
        readonly q?: string | undefined
        readonly tags?: string | undefined
        readonly tenant?: string | undefined
        readonly site?: string | undefined
        readonly role?: string | undefined
        readonly inherited?: boolean | undefined
        readonly state?: string | undefined
        readonly owner?: string | undefined
        readonly field?: string | undefined
        readonly value?: string | undefined
        readonly expires_before?: string | undefined
        readonly domain?: string | undefined
        readonly empty?: 'comment' | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer:
        | {
            readonly revision: number
            readonly entries: ReadonlyArray<{
              readonly entry:
                | 'vrf'
                | 'network'
                | 'region'
                | 'address'
                | 'range'
                | 'named-range'
                | 'block'
                | 'reservation'
                | 'pool'
                | 'number'
                | 'zone'
                | 'record'
                | 'hold'
                | 'tag'
                | 'field'
            }>
          }
        | {
            readonly Dhcp4: { readonly [name: string]: unknown }
          }
    }
  }
  '/api/v1/export/warnings': {
    GET: {
      query?: {
        readonly format?:
          | 'csv'
          | 'xlsx'
          | 'json'
          | 'netbox-vrfs'
          | 'netbox-vlan-groups'
          | 'netbox-vlans'
          | 'netbox-prefixes'
          | 'netbox-ip-addresses'
          | 'netbox-ip-ranges'
          | 'hosts'
          | 'zone'
          | 'reverse-zone'
          | 'dhcpd'
          | 'kea'
          | 'dnsmasq'
          | 'kea6'
          | 'list'
          | undefined
        readonly entries?: string | undefined
        readonly network?: string | undefined
        readonly family?: 4 | 6 | undefined
        readonly vrf?: string | undefined
        readonly pool?: string | undefined
        readonly q?: string | undefined
        readonly tags?: string | undefined
        readonly tenant?: string | undefined
        readonly site?: string | undefined
        readonly role?: string | undefined
        readonly inherited?: boolean | undefined
        readonly state?: string | undefined
        readonly owner?: string | undefined
        readonly field?: string | undefined
        readonly value?: string | undefined
        readonly expires_before?: string | undefined
        readonly domain?: string | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.ExportWarnings
    }
  }
  '/api/v1/grants': {
    GET: {
      query?: {
        readonly user?: string | undefined
        readonly team?: string | undefined
        readonly vrf?: string | undefined
        readonly cidr?: string | undefined
        readonly pool?: string | undefined
        readonly zone?: string | undefined
        readonly without_network?: boolean | undefined
        readonly limit?: number | undefined
        readonly cursor?: string | undefined
        readonly q?: string | undefined
        readonly count?: boolean | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: ReadonlyArray<Api.Grant>
    }
    POST: {
      body: Api.NewGrant
      answer: Api.MadeGrant
    }
  }
  '/api/v1/grants/{id}': {
    GET: {
      params: {
        id: string | number
      }
      query?: {
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.Grant
    }
    DELETE: {
      params: {
        id: string | number
      }
      answer: undefined
    }
  }
  '/api/v1/health': {
    GET: {
      answer: Api.Health
    }
  }
  '/api/v1/holders': {
    GET: {
      query?: {
        readonly prefix?: string | undefined
        readonly name?: string | undefined
        readonly network_id?: string | undefined
        readonly pool?: string | undefined
        readonly after?: string | undefined
        readonly cursor?: string | undefined
        readonly limit?: number | undefined
        readonly vrf?: string | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.HolderList
    }
  }
  '/api/v1/holders/keep': {
    POST: {
      query?: {
        readonly vrf?: string | undefined
      }
      body: Api.HolderCleanUp
      answer: Api.HoldersCleanedUp
    }
  }
  '/api/v1/holders/release': {
    POST: {
      query?: {
        readonly vrf?: string | undefined
      }
      body: Api.HolderRelease
      answer: Api.HoldersReleased
    }
  }
  '/api/v1/host-history': {
    GET: {
      query: {
        readonly q: string
        readonly vrf?: string | undefined
        readonly limit?: number | undefined
        readonly cursor?: string | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: ReadonlyArray<Api.HostPeriod>
    }
  }
  '/api/v1/imports': {
    POST: {
      query?: {
        readonly name?: string | undefined
        readonly vrf?: string | undefined
        readonly encoding?:
          | 'utf-8'
          | 'utf-16le'
          | 'utf-16be'
          | 'windows-1252'
          | 'windows-1250'
          | 'windows-1251'
          | 'gb18030'
          | 'big5'
          | 'shift_jis'
          | 'euc-kr'
          | undefined
        readonly existing?: 'fill' | 'overwrite' | 'keep' | undefined
        readonly restore?: boolean | undefined
        readonly day_order?: 'day-first' | 'month-first' | undefined
        readonly outside?: boolean | undefined
        readonly zones?: boolean | undefined
        readonly origin?: string | undefined
        readonly leases?: boolean | undefined
        readonly old_server?: string | undefined
        readonly clear_empty?: boolean | undefined
      }
      file: Uint8Array
      fileType?: string
      answer: {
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
        readonly warnings?: ReadonlyArray<Api.Warning> | undefined
      }
    }
    GET: {
      query?: {
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: ReadonlyArray<{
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
      }>
    }
  }
  '/api/v1/imports/{id}': {
    GET: {
      params: {
        id: string | number
      }
      query?: {
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: {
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
      }
    }
    DELETE: {
      params: {
        id: string | number
      }
      answer: undefined
    }
  }
  '/api/v1/imports/{id}/apply': {
    POST: {
      params: {
        id: string | number
      }
      answer: {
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
        readonly warnings?: ReadonlyArray<Api.Warning> | undefined
      }
    }
  }
  '/api/v1/imports/{id}/free': {
    POST: {
      params: {
        id: string | number
      }
      answer: {
        readonly freed: number
        readonly refused: number
        readonly warnings?: ReadonlyArray<Api.Warning> | undefined
      }
    }
  }
  '/api/v1/imports/{id}/kept-addresses': {
    GET: {
      params: {
        id: string | number
      }
      query?: {
        readonly limit?: number | undefined
        readonly cursor?: string | undefined
        readonly grouped?: boolean | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: ReadonlyArray<Api.KeptAddress>
    }
  }
  '/api/v1/imports/{id}/left-behind': {
    GET: {
      params: {
        id: string | number
      }
      query?: {
        readonly limit?: number | undefined
        readonly cursor?: string | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: ReadonlyArray<Api.LeftBehind>
    }
  }
  '/api/v1/imports/{id}/rows': {
    GET: {
      params: {
        id: string | number
      }
      query?: {
        readonly result?:
          | 'add'
          | 'change'
          | 'same'
          | 'left-out'
          | 'refused'
          | 'missing'
          | 'remove'
          | undefined
        readonly stayed?: boolean | undefined
        readonly would_stay?: boolean | undefined
        readonly warned?: boolean | undefined
        readonly limit?: number | undefined
        readonly cursor?: string | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: ReadonlyArray<{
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
    }
  }
  '/api/v1/imports/{id}/undo': {
    POST: {
      params: {
        id: string | number
      }
      answer: {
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
        readonly warnings?: ReadonlyArray<Api.Warning> | undefined
      }
    }
  }
  '/api/v1/ip-pools': {
    GET: {
      query?: {
        readonly limit?: number | undefined
        readonly cursor?: string | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: ReadonlyArray<Api.IpPool>
    }
    POST: {
      body: Api.NewIpPool
      answer: Api.IpPool
    }
  }
  '/api/v1/ip-pools/{name}': {
    GET: {
      params: {
        name: string | number
      }
      query?: {
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.IpPoolDetail
    }
    PATCH: {
      params: {
        name: string | number
      }
      body: Api.IpPoolPatch
      answer: Api.IpPool
    }
    DELETE: {
      params: {
        name: string | number
      }
      answer: undefined
    }
  }
  '/api/v1/ip-pools/{name}/allocate': {
    POST: {
      params: {
        name: string | number
      }
      body: Api.NewBlock
      answer: Api.Block
    }
  }
  '/api/v1/ip-pools/{name}/allocations': {
    GET: {
      params: {
        name: string | number
      }
      query?: {
        readonly limit?: number | undefined
        readonly cursor?: string | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.BlockList
    }
  }
  '/api/v1/ip-pools/{name}/next': {
    GET: {
      params: {
        name: string | number
      }
      query: {
        readonly prefix_length: number
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.NextBlock
    }
  }
  '/api/v1/ip-pools/{name}/release': {
    POST: {
      params: {
        name: string | number
      }
      body: Api.BlockRelease
      answer: Api.Released
    }
  }
  '/api/v1/logins': {
    POST: {
      body: Api.NewLogin
      answer: Api.Login
    }
  }
  '/api/v1/logins/confirm': {
    POST: {
      body: Api.LoginConfirmation
      answer: undefined
    }
  }
  '/api/v1/networks': {
    POST: {
      query?: {
        readonly dry_run?: boolean | undefined
        readonly vrf?: string | undefined
      }
      body: Api.NewNetwork
      answer: Api.Network | Api.DryRun | Api.Network
    }
    GET: {
      query?: {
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
        readonly inherited?: boolean | undefined
        readonly all_vrfs?: boolean | undefined
        readonly ids?: string | undefined
        readonly contains?: string | undefined
        readonly q?: string | undefined
        readonly limit?: number | undefined
        readonly cursor?: string | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: ReadonlyArray<Api.Network>
    }
  }
  '/api/v1/networks/copy': {
    POST: {
      body: Api.NetworkCopy
      answer: {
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
        readonly warnings?: ReadonlyArray<Api.Warning> | undefined
      }
    }
  }
  '/api/v1/networks/forecast': {
    GET: {
      query: {
        readonly ids: string
        readonly vrf?: string | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: ReadonlyArray<Api.NetworkForecast>
    }
  }
  '/api/v1/networks/labels': {
    GET: {
      query?: {
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.NetworkLabels
    }
  }
  '/api/v1/networks/outside': {
    GET: {
      query?: {
        readonly vrf?: string | undefined
        readonly limit?: number | undefined
        readonly cursor?: string | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: ReadonlyArray<Api.Network>
    }
  }
  '/api/v1/networks/tree': {
    GET: {
      query?: {
        readonly vrf?: string | undefined
        readonly top?: number | undefined
        readonly within?: string | undefined
        readonly ids?: string | undefined
        readonly children_of?: string | undefined
        readonly beside?: string | undefined
        readonly site_roots_of?: string | undefined
        readonly contains?: string | undefined
        readonly q?: string | undefined
        readonly family?: 4 | 6 | undefined
        readonly for_hosts?: boolean | undefined
        readonly has_dhcp?: boolean | undefined
        readonly nearly_full?: boolean | undefined
        readonly near?: string | undefined
        readonly limit?: number | undefined
        readonly cursor?: string | undefined
        readonly outline?: boolean | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: ReadonlyArray<Api.NetworkInTree>
    }
  }
  '/api/v1/networks/{id}': {
    GET: {
      params: {
        id: string | number
      }
      query?: {
        readonly vrf?: string | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.Network
    }
    PATCH: {
      params: {
        id: string | number
      }
      query?: {
        readonly vrf?: string | undefined
      }
      body: Api.NetworkPatch
      answer: Api.Network
    }
    DELETE: {
      params: {
        id: string | number
      }
      query?: {
        readonly dry_run?: boolean | undefined
        readonly to_parent?: boolean | undefined
        readonly with_contents?: boolean | undefined
        readonly if_contents?: string | undefined
        readonly force?: boolean | undefined
        readonly vrf?: string | undefined
      }
      answer: Api.Deletion | Api.DryRun | undefined
    }
  }
  '/api/v1/networks/{id}/address-counts': {
    GET: {
      params: {
        id: string | number
      }
      query?: {
        readonly vrf?: string | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.AddressCounts
    }
  }
  '/api/v1/networks/{id}/address-list': {
    GET: {
      params: {
        id: string | number
      }
      query?: {
        readonly q?: string | undefined
        readonly state?:
          | 'free'
          | 'soon'
          | 'lease'
          | 'used'
          | 'block'
          | 'conflict'
          | 'reserved'
          | 'held'
          | 'gateway'
          | undefined
        readonly from?: string | undefined
        readonly limit?: number | undefined
        readonly cursor?: string | undefined
        readonly vrf?: string | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.AddressList
    }
  }
  '/api/v1/networks/{id}/addresses': {
    GET: {
      params: {
        id: string | number
      }
      query?: {
        readonly from?: string | undefined
        readonly count?: number | undefined
        readonly vrf?: string | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.NetworkAddresses
    }
  }
  '/api/v1/networks/{id}/dhcp': {
    PUT: {
      params: {
        id: string | number
      }
      query?: {
        readonly listed?: boolean | undefined
        readonly vrf?: string | undefined
      }
      body: Api.DhcpSettings
      answer: Api.DhcpScope
    }
    PATCH: {
      params: {
        id: string | number
      }
      query?: {
        readonly vrf?: string | undefined
      }
      body: Api.DhcpChanges
      answer: Api.DhcpScope
    }
    GET: {
      params: {
        id: string | number
      }
      query?: {
        readonly count_static?: boolean | undefined
        readonly vrf?: string | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.DhcpScope
    }
    DELETE: {
      params: {
        id: string | number
      }
      query?: {
        readonly vrf?: string | undefined
      }
      answer: undefined
    }
  }
  '/api/v1/networks/{id}/dhcp/hosts': {
    GET: {
      params: {
        id: string | number
      }
      query?: {
        readonly limit?: number | undefined
        readonly cursor?: string | undefined
        readonly vrf?: string | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: ReadonlyArray<Api.DhcpHost>
    }
  }
  '/api/v1/networks/{id}/dhcp/leases': {
    GET: {
      params: {
        id: string | number
      }
      query?: {
        readonly limit?: number | undefined
        readonly cursor?: string | undefined
        readonly vrf?: string | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: ReadonlyArray<Api.Allocation>
    }
  }
  '/api/v1/networks/{id}/dhcp/take-over': {
    GET: {
      params: {
        id: string | number
      }
      query?: {
        readonly vrf?: string | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.DhcpTakeOver
    }
  }
  '/api/v1/networks/{id}/free-blocks': {
    GET: {
      params: {
        id: string | number
      }
      query?: {
        readonly limit?: number | undefined
        readonly cursor?: string | undefined
        readonly vrf?: string | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: ReadonlyArray<Api.FreeBlock>
    }
  }
  '/api/v1/networks/{id}/merge': {
    POST: {
      params: {
        id: string | number
      }
      query?: {
        readonly dry_run?: boolean | undefined
        readonly vrf?: string | undefined
      }
      body: Api.Merge
      answer: Api.Network | Api.DryRun
    }
  }
  '/api/v1/networks/{id}/move': {
    POST: {
      params: {
        id: string | number
      }
      query?: {
        readonly dry_run?: boolean | undefined
        readonly vrf?: string | undefined
      }
      body: Api.Move
      answer: Api.Network | Api.DryRun
    }
  }
  '/api/v1/networks/{id}/other-family': {
    GET: {
      params: {
        id: string | number
      }
      query?: {
        readonly limit?: number | undefined
        readonly cursor?: string | undefined
        readonly vrf?: string | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: ReadonlyArray<Api.Network>
    }
  }
  '/api/v1/networks/{id}/resize': {
    POST: {
      params: {
        id: string | number
      }
      query?: {
        readonly dry_run?: boolean | undefined
        readonly vrf?: string | undefined
      }
      body: Api.Resize
      answer: Api.Network | Api.DryRun
    }
  }
  '/api/v1/networks/{id}/sightings': {
    GET: {
      params: {
        id: string | number
      }
      query?: {
        readonly verdict?: 'silent' | 'unknown' | 'other_mac' | 'seen' | undefined
        readonly first?: string | undefined
        readonly last?: string | undefined
        readonly after?: string | undefined
        readonly limit?: number | undefined
        readonly cursor?: string | undefined
        readonly vrf?: string | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.SightingPage
    }
    DELETE: {
      params: {
        id: string | number
      }
      query?: {
        readonly vrf?: string | undefined
      }
      answer: undefined
    }
  }
  '/api/v1/networks/{id}/sightings/{ip}/accept': {
    POST: {
      params: {
        id: string | number
        ip: string | number
      }
      query?: {
        readonly vrf?: string | undefined
      }
      answer: Api.Allocation
    }
  }
  '/api/v1/networks/{id}/sightings/{ip}/adopt': {
    POST: {
      params: {
        id: string | number
        ip: string | number
      }
      query?: {
        readonly vrf?: string | undefined
      }
      body?: {
        readonly hostname?: string | null | undefined
      }
      answer: Api.Allocation
    }
  }
  '/api/v1/networks/{id}/sightings/{ip}/ignore': {
    POST: {
      params: {
        id: string | number
        ip: string | number
      }
      query?: {
        readonly vrf?: string | undefined
      }
      answer: Api.Reservation
    }
  }
  '/api/v1/networks/{id}/sightings/{ip}/release': {
    POST: {
      params: {
        id: string | number
        ip: string | number
      }
      query?: {
        readonly vrf?: string | undefined
      }
      answer: Api.Allocation
    }
  }
  '/api/v1/networks/{id}/split': {
    POST: {
      params: {
        id: string | number
      }
      query?: {
        readonly dry_run?: boolean | undefined
        readonly vrf?: string | undefined
      }
      body: Api.Split
      answer: ReadonlyArray<Api.Network> | Api.DryRun
    }
  }
  '/api/v1/networks/{id}/stats': {
    GET: {
      params: {
        id: string | number
      }
      query?: {
        readonly vrf?: string | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.NetworkStats
    }
  }
  '/api/v1/number-pools': {
    GET: {
      query?: {
        readonly kind?: 'rt' | 'rd' | 'vlan' | 'asn' | 'vni' | undefined
        readonly site?: string | undefined
        readonly limit?: number | undefined
        readonly cursor?: string | undefined
        readonly q?: string | undefined
        readonly nearly_full?: boolean | undefined
        readonly may_allocate?: boolean | undefined
        readonly ids?: string | undefined
        readonly count?: boolean | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: ReadonlyArray<Api.NumberPool>
    }
    POST: {
      body: Api.NewNumberPool
      answer: Api.NumberPool
    }
  }
  '/api/v1/number-pools/{name}': {
    GET: {
      params: {
        name: string | number
      }
      query?: {
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.NumberPool
    }
    PATCH: {
      params: {
        name: string | number
      }
      body: Api.NumberPoolPatch
      answer: Api.NumberPool
    }
    DELETE: {
      params: {
        name: string | number
      }
      query?: {
        readonly with_contents?: boolean | undefined
      }
      answer: undefined
    }
  }
  '/api/v1/number-pools/{name}/allocate': {
    POST: {
      params: {
        name: string | number
      }
      body?: Api.NewNumber
      answer: Api.NumberClaim
    }
  }
  '/api/v1/number-pools/{name}/allocations': {
    GET: {
      params: {
        name: string | number
      }
      query?: {
        readonly limit?: number | undefined
        readonly cursor?: string | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: ReadonlyArray<Api.NumberClaim>
    }
  }
  '/api/v1/number-pools/{name}/release': {
    POST: {
      params: {
        name: string | number
      }
      body: Api.NumberRelease
      answer: undefined
    }
  }
  '/api/v1/number-pools/{name}/update': {
    POST: {
      params: {
        name: string | number
      }
      body: Api.NumberUpdate
      answer: Api.NumberClaim
    }
  }
  '/api/v1/ranges': {
    POST: {
      query?: {
        readonly vrf?: string | undefined
      }
      body: Api.NewRange
      answer: Api.Range
    }
    GET: {
      query?: {
        readonly network_id?: string | undefined
        readonly vrf?: string | undefined
        readonly ip?: string | undefined
        readonly name?: string | undefined
        readonly limit?: number | undefined
        readonly cursor?: string | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: ReadonlyArray<Api.Range>
    }
  }
  '/api/v1/ranges/{id}': {
    GET: {
      params: {
        id: string | number
      }
      query?: {
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.Range
    }
    PATCH: {
      params: {
        id: string | number
      }
      body: Api.RangePatch
      answer: Api.Range
    }
    DELETE: {
      params: {
        id: string | number
      }
      answer: undefined
    }
  }
  '/api/v1/ranges/{id}/free-addresses': {
    GET: {
      params: {
        id: string | number
      }
      query?: {
        readonly limit?: number | undefined
        readonly cursor?: string | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: ReadonlyArray<Api.FreeAddresses>
    }
  }
  '/api/v1/record-set-changes': {
    GET: {
      query: {
        readonly zones: string
        readonly since?: string | undefined
        readonly leases?: boolean | undefined
      }
      answer: Api.RecordSetChanges
    }
  }
  '/api/v1/reservations': {
    POST: {
      body: Api.ReservationRequest
      answer: Api.Reservation
    }
    GET: {
      query?: {
        readonly ids?: string | undefined
        readonly sort?: 'expires_at' | undefined
        readonly expires_before?: string | undefined
        readonly limit?: number | undefined
        readonly cursor?: string | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: ReadonlyArray<Api.Reservation>
    }
  }
  '/api/v1/reservations/{id}': {
    GET: {
      params: {
        id: string | number
      }
      query?: {
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.Reservation
    }
    PATCH: {
      params: {
        id: string | number
      }
      body: Api.ReservationPatch
      answer: Api.Reservation
    }
    DELETE: {
      params: {
        id: string | number
      }
      answer: undefined
    }
  }
  '/api/v1/rtrd-pools': {
    GET: {
      query?: {
        readonly limit?: number | undefined
        readonly cursor?: string | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: ReadonlyArray<Api.RtrdPool>
    }
    POST: {
      body: Api.NewRtrdPool
      answer: Api.RtrdPool
    }
  }
  '/api/v1/rtrd-pools/{name}': {
    GET: {
      params: {
        name: string | number
      }
      query?: {
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.RtrdPoolDetail
    }
    PATCH: {
      params: {
        name: string | number
      }
      body: Api.RtrdPoolPatch
      answer: Api.RtrdPool
    }
    DELETE: {
      params: {
        name: string | number
      }
      answer: undefined
    }
  }
  '/api/v1/rtrd-pools/{name}/allocate': {
    POST: {
      params: {
        name: string | number
      }
      body?: Api.NewRtrdValue
      answer: Api.RtrdValue
    }
  }
  '/api/v1/rtrd-pools/{name}/allocations': {
    GET: {
      params: {
        name: string | number
      }
      query?: {
        readonly limit?: number | undefined
        readonly cursor?: string | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.RtrdValueList
    }
  }
  '/api/v1/rtrd-pools/{name}/release': {
    POST: {
      params: {
        name: string | number
      }
      body: Api.ValueRelease
      answer: Api.Released
    }
  }
  '/api/v1/search': {
    GET: {
      query: {
        readonly q: string
        readonly limit?: number | undefined
        readonly network?: string | undefined
        readonly kinds?: string | undefined
        readonly cursor?: string | undefined
        readonly vrf?: string | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: ReadonlyArray<Api.SearchResult>
    }
  }
  '/api/v1/service-accounts': {
    POST: {
      body: Api.NewServiceAccount
      answer: Api.User
    }
  }
  '/api/v1/session': {
    GET: {
      answer: Api.Session
    }
    POST: {
      body: Api.NewSession
      answer: Api.Session
    }
    DELETE: {
      answer: undefined
    }
  }
  '/api/v1/session/oidc': {
    GET: {
      query?: {
        readonly return_to?: string | undefined
      }
      answer: unknown
    }
  }
  '/api/v1/session/oidc/callback': {
    GET: {
      answer: unknown
    }
  }
  '/api/v1/sightings': {
    POST: {
      body: Api.SightingReport
      answer: Api.SightingReceipt
    }
  }
  '/api/v1/sightings/summary': {
    GET: {
      query?: {
        readonly network_id?: string | undefined
        readonly limit?: number | undefined
        readonly cursor?: string | undefined
        readonly vrf?: string | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.SightingSummary
    }
  }
  '/api/v1/sites': {
    GET: {
      query?: {
        readonly limit?: number | undefined
        readonly cursor?: string | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: ReadonlyArray<Api.SiteSummary>
    }
  }
  '/api/v1/sites/{name}': {
    GET: {
      params: {
        name: string | number
      }
      query?: {
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.Site
    }
    DELETE: {
      params: {
        name: string | number
      }
      query?: {
        readonly dry_run?: boolean | undefined
        readonly with_contents?: boolean | undefined
        readonly if_contents?: string | undefined
        readonly force?: boolean | undefined
      }
      answer: Api.Deletion | Api.DryRun
    }
  }
  '/api/v1/sites/{name}/rename': {
    POST: {
      params: {
        name: string | number
      }
      query?: {
        readonly dry_run?: boolean | undefined
      }
      body: Api.SiteRename
      answer: Api.SiteRenamed
    }
  }
  '/api/v1/sources': {
    GET: {
      query?: {
        readonly limit?: number | undefined
        readonly cursor?: string | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: ReadonlyArray<Api.Source>
    }
  }
  '/api/v1/sources/{name}': {
    GET: {
      params: {
        name: string | number
      }
      query?: {
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.Source
    }
    DELETE: {
      params: {
        name: string | number
      }
      answer: undefined
    }
  }
  '/api/v1/sources/{name}/entries': {
    GET: {
      params: {
        name: string | number
      }
      query?: {
        readonly missing?: boolean | undefined
        readonly limit?: number | undefined
        readonly cursor?: string | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: ReadonlyArray<Api.SourceEntry>
    }
  }
  '/api/v1/sources/{name}/runs': {
    POST: {
      params: {
        name: string | number
      }
      query?: {
        readonly name?: string | undefined
        readonly vrf?: string | undefined
        readonly encoding?:
          | 'utf-8'
          | 'utf-16le'
          | 'utf-16be'
          | 'windows-1252'
          | 'windows-1250'
          | 'windows-1251'
          | 'gb18030'
          | 'big5'
          | 'shift_jis'
          | 'euc-kr'
          | undefined
        readonly existing?: 'fill' | 'overwrite' | 'keep' | undefined
        readonly restore?: boolean | undefined
        readonly day_order?: 'day-first' | 'month-first' | undefined
        readonly outside?: boolean | undefined
        readonly zones?: boolean | undefined
        readonly origin?: string | undefined
        readonly leases?: boolean | undefined
        readonly old_server?: string | undefined
        readonly clear_empty?: boolean | undefined
        readonly prune_after_seconds?: number | undefined
        readonly expected_interval_seconds?: number | undefined
        readonly adopt?: boolean | undefined
        readonly force?: boolean | undefined
        readonly preview?: boolean | undefined
        readonly exclude?: string | undefined
      }
      file: Uint8Array
      fileType?: string
      answer: Api.SourceRun
    }
  }
  '/api/v1/teams': {
    GET: {
      query?: {
        readonly limit?: number | undefined
        readonly cursor?: string | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: ReadonlyArray<Api.Team>
    }
    POST: {
      body: Api.NewTeam
      answer: Api.Team
    }
  }
  '/api/v1/teams/{id}': {
    GET: {
      params: {
        id: string | number
      }
      query?: {
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.Team
    }
    PATCH: {
      params: {
        id: string | number
      }
      body: Api.TeamPatch
      answer: Api.Team
    }
    DELETE: {
      params: {
        id: string | number
      }
      answer: undefined
    }
  }
  '/api/v1/tokens': {
    POST: {
      body?: Api.NewToken
      answer: Api.MadeToken
    }
    GET: {
      query?: {
        readonly user?: string | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: ReadonlyArray<Api.Token>
    }
  }
  '/api/v1/tokens/{id}': {
    DELETE: {
      params: {
        id: string | number
      }
      answer: undefined
    }
  }
  '/api/v1/transactions': {
    POST: {
      query?: {
        readonly vrf?: string | undefined
      }
      body: Api.Transaction
      answer: Api.TransactionResult
    }
  }
  '/api/v1/users/{name}/identity': {
    PUT: {
      params: {
        name: string | number
      }
      body: Api.Identity
      answer: Api.User
    }
    DELETE: {
      params: {
        name: string | number
      }
      answer: undefined
    }
  }
  '/api/v1/vlans': {
    GET: {
      query?: {
        readonly id?: string | undefined
        readonly value?: number | undefined
        readonly name?: string | undefined
        readonly pool?: string | undefined
        readonly site?: string | undefined
        readonly bare?: boolean | undefined
        readonly q?: string | undefined
        readonly totals?: boolean | undefined
        readonly limit?: number | undefined
        readonly cursor?: string | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.Vlans
    }
  }
  '/api/v1/vrfs': {
    GET: {
      query?: {
        readonly limit?: number | undefined
        readonly cursor?: string | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: ReadonlyArray<Api.Vrf>
    }
    POST: {
      body: Api.NewVrf
      answer: Api.Vrf
    }
  }
  '/api/v1/vrfs/{id}': {
    GET: {
      params: {
        id: string | number
      }
      query?: {
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.Vrf
    }
    PATCH: {
      params: {
        id: string | number
      }
      body: Api.VrfPatch
      answer: Api.Vrf
    }
    DELETE: {
      params: {
        id: string | number
      }
      answer: undefined
    }
  }
  '/api/v1/watch': {
    GET: {
      query?: {
        readonly from?: number | undefined
        readonly after?: string | undefined
        readonly security?: boolean | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: unknown
    }
  }
  '/api/v1/webhooks': {
    POST: {
      body: Api.NewChangeWebhook
      answer: Api.MadeChangeWebhook
    }
    GET: {
      query?: {
        readonly limit?: number | undefined
        readonly cursor?: string | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: ReadonlyArray<Api.ChangeWebhook>
    }
  }
  '/api/v1/webhooks/{id}': {
    GET: {
      params: {
        id: string | number
      }
      query?: {
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.ChangeWebhook
    }
    PATCH: {
      params: {
        id: string | number
      }
      body: Api.ChangeWebhookPatch
      answer: Api.ChangeWebhook
    }
    DELETE: {
      params: {
        id: string | number
      }
      answer: undefined
    }
  }
  '/api/v1/webhooks/{id}/deliveries': {
    GET: {
      params: {
        id: string | number
      }
      query?: {
        readonly limit?: number | undefined
        readonly cursor?: string | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: ReadonlyArray<Api.ChangeDelivery>
    }
  }
  '/api/v1/webhooks/{id}/test': {
    POST: {
      params: {
        id: string | number
      }
      answer: Api.TriedWebhook
    }
  }
  '/api/v1/zones': {
    GET: {
      query?: {
        readonly limit?: number | undefined
        readonly cursor?: string | undefined
        readonly ids?: string | undefined
        readonly q?: string | undefined
        readonly vrf?: string | undefined
        readonly reverse?: boolean | undefined
        readonly overlaps?: string | undefined
        readonly sort?: 'name' | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.ZoneList
    }
    POST: {
      body: Api.NewZone
      answer: Api.MadeZone
    }
  }
  '/api/v1/zones/{name}': {
    GET: {
      params: {
        name: string | number
      }
      query?: {
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.Zone
    }
    PATCH: {
      params: {
        name: string | number
      }
      body: Api.ZonePatch
      answer: Api.Zone
    }
    DELETE: {
      params: {
        name: string | number
      }
      answer: undefined
    }
  }
  '/api/v1/zones/{name}/keys': {
    POST: {
      params: {
        name: string | number
      }
      body: Api.NewZoneKey
      answer: Api.MadeZoneKey
    }
    GET: {
      params: {
        name: string | number
      }
      query?: {
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: ReadonlyArray<Api.ListedZoneKey>
    }
  }
  '/api/v1/zones/{name}/keys/{key}': {
    DELETE: {
      params: {
        name: string | number
        key: string | number
      }
      query?: {
        readonly all_zones?: boolean | undefined
      }
      answer: undefined
    }
  }
  '/api/v1/zones/{name}/names': {
    GET: {
      params: {
        name: string | number
      }
      query?: {
        readonly limit?: number | undefined
        readonly cursor?: string | undefined
        readonly q?: string | undefined
        readonly sort?: 'name' | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: ReadonlyArray<Api.PublishedName>
    }
  }
  '/api/v1/zones/{name}/record-sets': {
    GET: {
      params: {
        name: string | number
      }
      query?: {
        readonly start?: string | undefined
        readonly leases?: boolean | undefined
      }
      answer: Api.RecordSetPage
    }
  }
  '/api/v1/zones/{name}/records': {
    GET: {
      params: {
        name: string | number
      }
      query?: {
        readonly limit?: number | undefined
        readonly cursor?: string | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: ReadonlyArray<Api.DnsRecord>
    }
    POST: {
      params: {
        name: string | number
      }
      body: Api.NewDnsRecord
      answer: Api.DnsRecord
    }
  }
  '/api/v1/zones/{name}/records/{id}': {
    GET: {
      params: {
        name: string | number
        id: string | number
      }
      query?: {
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.DnsRecord
    }
    PATCH: {
      params: {
        name: string | number
        id: string | number
      }
      body: Api.DnsRecordPatch
      answer: Api.DnsRecord
    }
    DELETE: {
      params: {
        name: string | number
        id: string | number
      }
      answer: undefined
    }
  }
  '/ipam/bulk/jobs/{id}': {
    GET: {
      params: {
        id: string | number
      }
      query?: {
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.BulkJob
    }
  }
  '/ipam/bulk/tags': {
    POST: {
      body: Api.NewBulkTags
      answer: Api.BulkTagged | Api.BulkQueued
    }
  }
  '/ipam/countries': {
    GET: {
      query?: {
        readonly continent?: string | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: ReadonlyArray<Api.IpamCountry>
    }
    POST: {
      body: {
        readonly country_code: string
        readonly country: string
        readonly continent: string
        readonly x_start: number
        readonly x_end: number
      }
      answer: Api.IpamCountry
    }
  }
  '/ipam/countries/{country}': {
    GET: {
      params: {
        country: string | number
      }
      query?: {
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.IpamCountry
    }
    PATCH: {
      params: {
        country: string | number
      }
      body: {
        readonly country?: string | undefined
        readonly continent?: string | undefined
        readonly x_start?: number | undefined
        readonly x_end?: number | undefined
      }
      answer: Api.IpamCountry
    }
    DELETE: {
      params: {
        country: string | number
      }
      answer: undefined
    }
  }
  '/ipam/countries/{country}/utilization': {
    GET: {
      params: {
        country: string | number
      }
      query?: {
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.IpamCountryUtilization
    }
  }
  '/ipam/hosts': {
    GET: {
      query?: {
        readonly region_id?: string | undefined
        readonly status?: 'Active' | 'Reserved' | 'Released' | undefined
        readonly hostname?: string | undefined
        readonly device_type?: string | undefined
        readonly owner?: string | undefined
        readonly page?: number | undefined
        readonly page_size?: number | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.IpamHostPage
    }
    POST: {
      body: {
        readonly region_id: string
        readonly hostname: string
        readonly device_type?: string | null | undefined
        readonly os_type?: string | null | undefined
        readonly application?: string | null | undefined
        readonly cost_center?: string | null | undefined
        readonly owner?: string | null | undefined
        readonly purpose?: string | null | undefined
        readonly description?: string | null | undefined
        readonly notes?: string | null | undefined
        readonly tags?: { readonly [name: string]: string } | undefined
      }
      answer: Api.IpamHost
    }
  }
  '/ipam/hosts/batch': {
    POST: {
      body: {
        readonly region_id: string
        readonly count: number
        readonly hostname_prefix: string
        readonly device_type?: string | null | undefined
        readonly os_type?: string | null | undefined
        readonly application?: string | null | undefined
        readonly cost_center?: string | null | undefined
        readonly owner?: string | null | undefined
        readonly purpose?: string | null | undefined
        readonly description?: string | null | undefined
        readonly notes?: string | null | undefined
        readonly tags?: { readonly [name: string]: string } | undefined
      }
      answer: Api.IpamHostBatch
    }
  }
  '/ipam/hosts/bulk-lookup': {
    POST: {
      body: {
        readonly host_ids?: ReadonlyArray<string> | undefined
        readonly ip_addresses?: ReadonlyArray<string> | undefined
      }
      answer: Api.IpamHostLookup
    }
  }
  '/ipam/hosts/bulk-release': {
    POST: {
      body: {
        readonly host_ids: ReadonlyArray<string>
        readonly reason: string
      }
      answer: Api.IpamHostsReleased
    }
  }
  '/ipam/hosts/by-ip/{ip_address}': {
    GET: {
      params: {
        ip_address: string | number
      }
      query?: {
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.IpamHost
    }
  }
  '/ipam/hosts/preview-next': {
    GET: {
      query: {
        readonly region_id: string
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.IpamNextHost
    }
  }
  '/ipam/hosts/{id}': {
    GET: {
      params: {
        id: string | number
      }
      query?: {
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.IpamHost
    }
    PATCH: {
      params: {
        id: string | number
      }
      body: {
        readonly hostname?: string | undefined
        readonly status?: 'Active' | 'Reserved' | 'Released' | undefined
        readonly device_type?: string | null | undefined
        readonly os_type?: string | null | undefined
        readonly application?: string | null | undefined
        readonly cost_center?: string | null | undefined
        readonly owner?: string | null | undefined
        readonly purpose?: string | null | undefined
        readonly description?: string | null | undefined
        readonly notes?: string | null | undefined
        readonly tags?: { readonly [name: string]: string } | undefined
      }
      answer: Api.IpamHost
    }
    DELETE: {
      params: {
        id: string | number
      }
      query: {
        readonly reason: string
      }
      answer: Api.IpamHostReleased
    }
  }
  '/ipam/hosts/{id}/comments': {
    GET: {
      params: {
        id: string | number
      }
      query?: {
        readonly page?: number | undefined
        readonly page_size?: number | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.IpamCommentPage
    }
    POST: {
      params: {
        id: string | number
      }
      body: {
        readonly text: string
      }
      answer: Api.IpamComment
    }
  }
  '/ipam/interpret': {
    POST: {
      body: {
        readonly ip_address: string
      }
      answer: Api.IpamInterpretation
    }
  }
  '/ipam/notifications': {
    GET: {
      query?: {
        readonly is_read?: boolean | undefined
        readonly severity?: 'info' | 'warning' | 'critical' | undefined
        readonly page?: number | undefined
        readonly page_size?: number | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.Notifications
    }
  }
  '/ipam/notifications/rules': {
    POST: {
      body: Api.NewRule
      answer: Api.Rule
    }
    GET: {
      query?: {
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.Rules
    }
  }
  '/ipam/notifications/rules/{id}': {
    PATCH: {
      params: {
        id: string | number
      }
      body: Api.RuleChange
      answer: Api.RuleChanged
    }
    DELETE: {
      params: {
        id: string | number
      }
      answer: undefined
    }
  }
  '/ipam/notifications/unread': {
    GET: {
      query?: {
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.UnreadNotifications
    }
  }
  '/ipam/notifications/{id}': {
    PATCH: {
      params: {
        id: string | number
      }
      body: Api.NotificationChange
      answer: Api.NotificationMarked
    }
    DELETE: {
      params: {
        id: string | number
      }
      answer: undefined
    }
  }
  '/ipam/preferences': {
    GET: {
      query?: {
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.Preferences
    }
    PUT: {
      body: Api.PreferencesChange
      answer: Api.PreferencesChanged
    }
  }
  '/ipam/preferences/filters': {
    POST: {
      body: Api.NewFilter
      answer: Api.MadeFilter
    }
    GET: {
      query?: {
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.SavedFilters
    }
  }
  '/ipam/preferences/filters/{id}': {
    DELETE: {
      params: {
        id: string | number
      }
      answer: undefined
    }
  }
  '/ipam/quotas/me': {
    GET: {
      query?: {
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.Quotas
    }
  }
  '/ipam/regions': {
    GET: {
      query?: {
        readonly country?: string | undefined
        readonly country_code?: string | undefined
        readonly status?: 'Active' | 'Reserved' | undefined
        readonly owner?: string | undefined
        readonly region_name?: string | undefined
        readonly page?: number | undefined
        readonly page_size?: number | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.IpamRegionPage
    }
    POST: {
      body: {
        readonly country?: string | undefined
        readonly country_code?: string | undefined
        readonly cidr?: string | undefined
        readonly x_octet?: number | undefined
        readonly y_octet?: number | undefined
        readonly region_name: string
        readonly description?: string | null | undefined
        readonly owner?: string | null | undefined
        readonly tags?: { readonly [name: string]: string } | undefined
      }
      answer: Api.IpamRegion
    }
  }
  '/ipam/regions/preview-next': {
    GET: {
      query: {
        readonly country: string
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.IpamNextRegion
    }
  }
  '/ipam/regions/{id}': {
    GET: {
      params: {
        id: string | number
      }
      query?: {
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.IpamRegion
    }
    PATCH: {
      params: {
        id: string | number
      }
      body: {
        readonly region_name?: string | undefined
        readonly status?: 'Active' | 'Reserved' | undefined
        readonly description?: string | null | undefined
        readonly owner?: string | null | undefined
        readonly tags?: { readonly [name: string]: string } | undefined
      }
      answer: Api.IpamRegion
    }
    DELETE: {
      params: {
        id: string | number
      }
      query: {
        readonly reason: string
        readonly cascade?: boolean | undefined
      }
      answer: Api.IpamRegionRetired
    }
  }
  '/ipam/regions/{id}/comments': {
    GET: {
      params: {
        id: string | number
      }
      query?: {
        readonly page?: number | undefined
        readonly page_size?: number | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.IpamCommentPage
    }
    POST: {
      params: {
        id: string | number
      }
      body: {
        readonly text: string
      }
      answer: Api.IpamComment
    }
  }
  '/ipam/regions/{id}/utilization': {
    GET: {
      params: {
        id: string | number
      }
      query?: {
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.IpamRegionUtilization
    }
  }
  '/ipam/reservations': {
    POST: {
      body: {
        readonly resource_type: 'region' | 'host'
        readonly x_octet: number
        readonly y_octet: number
        readonly z_octet?: number | null | undefined
        readonly reason?: string | null | undefined
        readonly expires_in_days?: number | null | undefined
      }
      answer: Api.IpamReservation
    }
    GET: {
      query?: {
        readonly status?: 'active' | 'expired' | 'converted' | undefined
        readonly resource_type?: 'region' | 'host' | undefined
        readonly all?: boolean | undefined
        readonly page?: number | undefined
        readonly page_size?: number | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.IpamReservationPage
    }
  }
  '/ipam/reservations/{id}': {
    GET: {
      params: {
        id: string | number
      }
      query?: {
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.IpamReservation
    }
    DELETE: {
      params: {
        id: string | number
      }
      answer: undefined
    }
  }
  '/ipam/reservations/{id}/convert': {
    POST: {
      params: {
        id: string | number
      }
      body: {
        readonly region_name?: string | undefined
        readonly description?: string | null | undefined
        readonly owner?: string | null | undefined
        readonly tags?: { readonly [name: string]: string } | undefined
        readonly device_type?: string | null | undefined
        readonly os_type?: string | null | undefined
        readonly application?: string | null | undefined
        readonly cost_center?: string | null | undefined
        readonly purpose?: string | null | undefined
        readonly notes?: string | null | undefined
        readonly hostname?: string | undefined
      }
      answer: Api.IpamConversion
    }
  }
  '/ipam/search': {
    GET: {
      query?: {
        readonly q?: string | undefined
        readonly ip_address?: string | undefined
        readonly cidr?: string | undefined
        readonly ip_range?: string | undefined
        readonly hostname?: string | undefined
        readonly region_name?: string | undefined
        readonly tags?: string | undefined
        readonly country?: string | undefined
        readonly continent?: string | undefined
        readonly status?: 'Active' | 'Reserved' | undefined
        readonly owner?: string | undefined
        readonly created_after?: string | undefined
        readonly created_before?: string | undefined
        readonly resource_type?: 'region' | 'host' | undefined
        readonly sort_by?: string | undefined
        readonly page?: number | undefined
        readonly page_size?: number | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.IpamSearchPage
    }
  }
  '/ipam/shares': {
    POST: {
      body: Api.NewShare
      answer: Api.MadeShare
    }
    GET: {
      query?: {
        readonly all?: boolean | undefined
        readonly page?: number | undefined
        readonly page_size?: number | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.Shares
    }
  }
  '/ipam/shares/{share}': {
    GET: {
      params: {
        share: string | number
      }
      answer: Api.SharedResource
    }
    DELETE: {
      params: {
        share: string | number
      }
      answer: undefined
    }
  }
  '/ipam/statistics/dashboard': {
    GET: {
      query?: {
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.IpamDashboard
    }
  }
  '/ipam/statistics/forecast/{resource_type}/{resource_id}': {
    GET: {
      params: {
        resource_type: string | number
        resource_id: string | number
      }
      query?: {
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.IpamForecast
    }
  }
  '/ipam/statistics/trends': {
    GET: {
      query?: {
        readonly group_by?: 'day' | 'week' | 'month' | undefined
        readonly start_date?: string | undefined
        readonly end_date?: string | undefined
        readonly resource_type?: 'country' | 'region' | 'host' | undefined
        readonly country_code?: string | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.IpamTrends
    }
  }
  '/ipam/webhooks': {
    POST: {
      body: Api.NewWebhook
      answer: Api.MadeWebhook
    }
    GET: {
      query?: {
        readonly all?: boolean | undefined
        readonly page?: number | undefined
        readonly page_size?: number | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.Webhooks
    }
  }
  '/ipam/webhooks/{id}': {
    PATCH: {
      params: {
        id: string | number
      }
      body: Api.WebhookChange
      answer: Api.Webhook
    }
    DELETE: {
      params: {
        id: string | number
      }
      answer: undefined
    }
  }
  '/ipam/webhooks/{id}/deliveries': {
    GET: {
      params: {
        id: string | number
      }
      query?: {
        readonly page?: number | undefined
        readonly page_size?: number | undefined
        readonly level?: 'linearizable' | 'weak' | 'none' | undefined
        readonly freshness?: string | undefined
        readonly min_revision?: number | undefined
      }
      answer: Api.Deliveries
    }
  }
  '/ipam/webhooks/{id}/test': {
    POST: {
      params: {
        id: string | number
      }
      answer: Api.TriedWebhook
    }
  }
  '/version': {
    GET: {
      answer: Api.Version
    }
  }
}
