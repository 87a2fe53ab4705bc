// The parts of the API responses that the console uses. See /openapi.json for the full schemas.
export type Permission = 'read' | 'allocate' | 'release' | 'update' | 'admin'
export type Session = {
  readonly user: {
    readonly username: string
    readonly role: string
    readonly permissions: readonly Permission[]
  } | null
  /** Anonymous access is allowed: this browser may read and change networks and addresses without signing in. */
  readonly open: boolean
  /** The node is reachable only from its own machine. */
  readonly local_only: boolean
  readonly mode: 'cluster' | 'standalone'
  readonly version: string
}

/** One row of GET /api/v1/networks/tree. */
export type NetworkInTree = {
  readonly id: string
  readonly cidr: string
  readonly vrf: string
  readonly description: string | null
  readonly tags: readonly string[]
  readonly gateway?: string | null
  readonly vlan_id?: number | null
  readonly location?: string | null
  /** Omitted when 0. */
  readonly hold_hours?: number
  readonly used: number
  readonly reserved: number
  readonly free: number
  /** Data for the usage bar: one hex digit per segment of the range, from 0 (empty) to f (full). */
  readonly strip: string
}

/** `held`: released, but not yet reusable. `conflict`: seen with more than one MAC address. */
export type TakenState = 'used' | 'block' | 'conflict' | 'reserved' | 'held' | 'gateway'
export type TakenAddress = {
  readonly ip: string
  readonly end_ip: string | null
  readonly state: TakenState
  readonly hostname: string | null
  readonly description: string | null
  /** The allocation's id. */
  readonly allocation?: string
  readonly mac_address?: string | null
  readonly owner?: string | null
  readonly tags?: readonly string[]
  /** When the lease, hold or reservation ends. */
  readonly ends_at: string | null
}
export type NetworkAddresses = {
  readonly from: string
  readonly count: number
  readonly taken: readonly TakenAddress[]
  /** The first taken address after this range. */
  readonly next: string | null
  /** Free address count per 256-address page; null if the network has more than 65,536 addresses. */
  readonly pages: readonly number[] | null
}

/** Custom field values by name. */
export type CustomValues = Readonly<Record<string, string | number | boolean>>

export type Allocation = {
  readonly id: string
  readonly network_id: string
  readonly ip: string
  readonly end_ip: string | null
  readonly allocated_cidr: string | null
  readonly hostname: string | null
  readonly description: string | null
  readonly status: 'allocated' | 'released' | 'expired'
  readonly allocated_at: string
  readonly expires_at: string | null
  readonly released_at: string | null
  readonly held_until: string | null
  readonly tags: readonly string[]
  readonly revision: number
  readonly mac_address?: string | null
  readonly former_mac_addresses?: readonly string[]
  readonly device_type?: string | null
  readonly location?: string | null
  readonly assigned_to?: string | null
  readonly custom_fields?: CustomValues
}

export type ClusterStatus = {
  readonly leader_id: number | null
  readonly members: readonly { readonly node_id: number; readonly active: boolean | null }[]
}

/** An entry in the change feed or in history. */
export type Change = {
  readonly revision: number
  /** Distinguishes the changes that share a revision. */
  readonly n: number
  readonly time: string
  readonly action: string
  readonly resource: string
  readonly before: FieldSnapshot | null
  readonly after: FieldSnapshot | null
  readonly user: string
  readonly details: string
}
/** A snapshot of an object's fields before or after a change. */
export type FieldSnapshot = Readonly<Record<string, unknown>>

export type AuditEntry = {
  readonly timestamp: string
  readonly action: string
  readonly details: string
  /** An address, a CIDR or a name. */
  readonly subject: string | null
  readonly hostname: string | null
  readonly network_id: string | null
  readonly user: string
  readonly revision: number
  /** Distinguishes the entries that share a revision. */
  readonly n: number
}
