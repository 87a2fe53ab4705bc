// Response types of the HTTP API, as used by the CLI.

export type NetworkAnswer = {
  readonly id: string
  readonly cidr: string
  readonly description: string | null
  readonly tags: readonly string[]
  readonly created_at: string
  readonly vrf: string
  readonly hold_hours: number
  readonly vlan_id?: number | null
  readonly location?: string | null
}

export type AllocationAnswer = {
  readonly id: string
  readonly network_id: string
  readonly ip: string
  readonly end_ip: string | null
  readonly hostname: string | null
  readonly description: string | null
  readonly status: string
  readonly allocated_at: string
  readonly expires_at: string | null
  readonly released_at: string | null
  readonly allocated_cidr: string | null
  readonly tags: readonly string[]
  readonly mac_address?: string | null
  readonly assigned_to?: string | null
}

/** Counts above 2^53 are bigint. */
export type PoolAnswer = {
  readonly name: string
  readonly description: string | null
  readonly cidr: string
  readonly allocated_count: number | bigint
  readonly available_count: number | bigint
  /** Present when a single pool is fetched; absent in lists. */
  readonly allocations?: readonly BlockAnswer[]
}

export type BlockAnswer = {
  readonly allocated_cidr: string
  readonly description: string | null
  readonly allocated_to: string | null
  readonly allocated_at: string
}

export type NumberPoolAnswer = {
  readonly name: string
  readonly description: string | null
  /** Returned by /rtrd-pools: `rt` (route target) or `rd` (route distinguisher). */
  readonly pool_type?: string
  /** Returned by /number-pools: `rt`, `rd`, `vlan` or `asn`. */
  readonly kind?: string
  /** The pool's range as text, e.g. `65000:{1000-1999}`. */
  readonly format_display: string
  readonly allocated_count: number
  readonly available_count: number
  readonly allocations?: readonly NumberAnswer[]
}

export type NumberAnswer = {
  readonly value: string
  readonly name?: string | null
  readonly description: string | null
  readonly allocated_to: string | null
  readonly allocated_at: string
}

export type UserAnswer = {
  readonly id: number
  readonly username: string
  readonly email: string
  readonly role: string
  readonly is_active: boolean
  readonly last_login: string | null
}

export type LoginAnswer = { readonly access_token: string }

export type TokenAnswer = {
  readonly token_id: string
  /** Only returned when the token is created. */
  readonly token?: string
  /** The first characters of the token, by which its owner can recognize it. */
  readonly hint: string
  readonly description: string | null
  readonly ip_restrictions: readonly string[]
  readonly expires_at: string | null
  readonly created_at: string
}

export type ClusterStatusAnswer = {
  readonly node_id: number
  readonly cluster_id: number
  readonly role: string
  readonly leader_id: number | null
  readonly term: number
  readonly commit_index: number
  readonly applied_index: number
  /** Absent from older servers. */
  readonly clock?: ClockAnswer
  /** These two are absent from older servers too. */
  readonly last_failure?: {
    readonly revision: number
    readonly command: string
    readonly at: string
  } | null
  readonly set_aside?: readonly { readonly kind: string; readonly id: number }[]
  /** The responding node is no longer a member. */
  readonly removed?: boolean
  readonly members: readonly {
    readonly node_id: number
    readonly addr: string
    readonly role: string
    /** null when no leader answers; 0 = the member has no entries yet. */
    readonly match_index: number | null
    /** null when no leader answers. */
    readonly lag: number | null
    readonly active: boolean | null
    readonly leaving: boolean
    readonly replaces: number | null
    /** Its software version. */
    readonly program?: string | null
    readonly command_version?: number | null
    /** `forgot`: its disk was rolled back. `another-history`: it has entries that this cluster lacks. */
    readonly history_conflict?: 'forgot' | 'another-history' | null
    /** Why the member's removal is on hold. */
    readonly held?: string | null
  }[]
}

export type ClockAnswer = {
  readonly time: string
  /** How far the nodes' system clocks are ahead of the cluster's replicated time. */
  readonly clocks_ahead_seconds: number | null
  /** How long the whole cluster was down. */
  readonly standstill_seconds: number
  /** Number of leases and reservations that expired while all nodes were down. */
  readonly waiting: number
  /** When those expired leases and reservations will be released. */
  readonly released_at: string | null
  /** Whether lease expiry times are still being shifted after a clock correction. */
  readonly ends_moving: boolean
}

export type VersionAnswer = { readonly version: string; readonly commit?: string | null }
