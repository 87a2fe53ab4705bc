// A command's outcome is a result or a refusal. Both are plain data, the same on every node, and stored for retries.
// A "claim" is an allocation, live or on hold. A "run" is a range of consecutive addresses.

import type { MoveRefusal } from '../features/allocations/moving.js'
import type { CatalogueRefusal } from '../features/catalogue/outcomes.js'
import type { InvitationRefusal } from '../features/cluster/invitations.js'
import type { DeletionRefusal } from '../features/deletion/commands.js'
import type { DhcpRefusal } from '../features/dhcp/commands.js'
import type { ZoneRefusal } from '../features/dns/entities.js'
import type { UpdateRefusal } from '../features/dns/updates/entities.js'
import type { IdentityRefusal, IdentityResult } from '../features/identity/outcomes.js'
import type { ImportRefusal } from '../features/imports/outcomes.js'
import type { JobResult } from '../features/jobs/outcomes.js'
import type { EntityResult } from '../features/kinds.js'
import type { ReshapeRefusal } from '../features/networks/outcomes.js'
import type { PersonalRefusal, PersonalResult } from '../features/personal/outcomes.js'
import type { RangeRefusal } from '../features/ranges/outcomes.js'
import type { RegionRefusal, RegionResult } from '../features/regions/outcomes.js'
import type { ReservationRefusal, ReservationResult } from '../features/reservations/outcomes.js'
import type { ReversalRefusal } from '../features/reversals/commands.js'
import type { SightingsResult } from '../features/sightings/commands.js'
import type { SourceRefusal } from '../features/sources/outcomes.js'
import type { GrantRefusal } from './access/grant-refusals.js'
import type { ChoiceRefusal, Skipped } from './choice/terms.js'
import type { EndingRefusal } from './claims/ending.js'
import type { HolderRefusal, HoldersResult } from './claims/holder.js'
import type {
  Allocation,
  Network,
  NumberClaim,
  NumberFigures,
  NumberPool,
  PoolFigures,
} from './entities.js'
import type { Warning } from './warnings.js'

export type Refusal =
  | IdentityRefusal
  | GrantRefusal
  | CatalogueRefusal
  | ReservationRefusal
  | RegionRefusal
  | PersonalRefusal
  | ImportRefusal
  | SourceRefusal
  | DeletionRefusal
  | ReversalRefusal
  | MoveRefusal
  | ReshapeRefusal
  | RangeRefusal
  | ChoiceRefusal
  | HolderRefusal
  | EndingRefusal
  | ZoneRefusal
  | UpdateRefusal
  | DhcpRefusal
  | {
      readonly code: 'invalid'
      readonly field: string
      readonly value: string
      readonly reason: string
    }
  | { readonly code: 'vrf-not-found'; readonly vrf: string }
  | { readonly code: 'vrf-exists'; readonly name: string; readonly id: number }
  /** `id` is the VRF that has this route distinguisher. */
  | { readonly code: 'rd-exists'; readonly rd: string; readonly id: number }
  /** `reservations` counts active reservations, up to a cap. It is present only if they alone keep the VRF in use. */
  | {
      readonly code: 'vrf-in-use'
      readonly id: number
      readonly networks: number
      readonly reservations?: number
      /** Addresses and ranges outside every network; present only if there are no networks. */
      readonly outside?: number
    }
  /** The default VRF cannot be renamed or deleted. */
  | { readonly code: 'vrf-fixed'; readonly id: number }
  | { readonly code: 'network-not-found'; readonly id: number }
  | { readonly code: 'network-exists'; readonly id: number; readonly cidr: string }
  /** `reservations` counts the active reservations directly in the network; absent if there are none. */
  | {
      readonly code: 'network-in-use'
      readonly id: number
      readonly allocations: number
      readonly reservations?: number
      readonly ranges?: number
      /** How many of the reservations were discovered. */
      readonly discovered?: number
      /** The network around it, if that could take them. */
      readonly parent?: string
    }
  /** The network already has subnet settings (gateway, VLAN, location). */
  | { readonly code: 'subnet-exists'; readonly id: number; readonly cidr: string }
  /** The new network would contain its parent's gateway without having the same gateway. */
  | {
      readonly code: 'gateway-in-the-way'
      readonly cidr: string
      readonly networkId: number
      readonly gateway: string
    }
  /** A live claim straddles the new network's boundary, or is not usable in it. */
  | {
      readonly code: 'claim-in-the-way'
      readonly cidr: string
      readonly allocationId: number
      readonly claim: string
    }
  | { readonly code: 'too-many-vrfs'; readonly max: number }
  /**
   * The command would touch too many rows. `rows` is exact for a bulk request. For claims that would move to another
   * network, counting stops once it exceeds `rowsMax`.
   */
  | { readonly code: 'too-many-rows'; readonly rows: number; readonly rowsMax: number }
  /** The images of the changed objects exceed `bytesMax`. `command` selects the advice on how to proceed in parts. */
  | { readonly code: 'too-many-bytes'; readonly command: string; readonly bytesMax: number }
  | { readonly code: 'allocation-not-found'; readonly id: number }
  /** Already released or expired. */
  | {
      readonly code: 'allocation-ended'
      readonly id: number
      readonly status: 'released' | 'expired'
    }
  /**
   * The hold period applies. Only an allocation's creator may skip it, and only while the allocation is new and
   * unmodified.
   */
  | { readonly code: 'hold-due'; readonly id: number; readonly hours: number }
  /** The allocation cannot be restored with its old expiry, because `until` has passed. */
  | { readonly code: 'lease-over'; readonly id: number; readonly until: string }
  /**
   * The allocation cannot be restored: its pool has the strategy `least_recently_released`, which needs the record of
   * the release to choose blocks.
   */
  | { readonly code: 'allocation-rests'; readonly id: number; readonly pool: string }
  /** The allocation's network no longer has its address, and history does not tell which VRF has it now. */
  | { readonly code: 'network-untraceable'; readonly id: number }
  | { readonly code: 'block-in-use'; readonly id: number; readonly networkIds: readonly number[] }
  /** The request is larger than the network could ever hold. */
  | { readonly code: 'larger-than-network'; readonly wanted: string; readonly size: string }
  /** No free address, run or block of that size. `free` = free addresses left, as decimal text. */
  | {
      readonly code: 'no-space'
      readonly networkId: number
      readonly wanted: string
      readonly free: string
      readonly skipped?: Skipped
    }
  | { readonly code: 'address-taken'; readonly ip: string; readonly holder: ClaimHolder }
  | {
      readonly code: 'address-not-usable'
      readonly ip: string
      readonly networkId: number
      readonly reason: string
    }
  | { readonly code: 'address-outside-network'; readonly ip: string; readonly networkId: number }
  /** The address belongs to a more specific network. */
  | {
      readonly code: 'address-in-child'
      readonly ip: string
      readonly childId: number
      readonly cidr: string
    }
  | { readonly code: 'pool-not-found'; readonly kind: PoolKind; readonly pool: string }
  | {
      readonly code: 'pool-exists'
      readonly kind: PoolKind
      readonly pool: string
      readonly id: number
    }
  /** There is a pool at that CIDR already. */
  | {
      readonly code: 'network-has-pool'
      readonly networkId: number
      readonly cidr: string
      readonly pool: string
    }
  /** The pool has allocations other than blocks, which deleting it would not release. */
  | { readonly code: 'pool-has-numbers'; readonly pool: string; readonly numbers: number }
  /** The pool would have an allocated number that is not in its range. */
  | { readonly code: 'number-outside-pool'; readonly pool: string; readonly value: string }
  /** The pool would grow into the pool `other`, whose range is `first` to `last`. */
  | {
      readonly code: 'number-pools-overlap'
      readonly pool: string
      readonly other: string
      readonly first: string
      readonly last: string
    }
  | { readonly code: 'pool-in-use'; readonly pool: string; readonly allocations: number }
  /** No free block of that size, or no free number. `free` = what is left, as decimal text. */
  | {
      readonly code: 'pool-exhausted'
      readonly skipped?: Skipped
      readonly kind: PoolKind
      readonly pool: string
      readonly wanted: string
      readonly free: string
    }
  /** The pool has no live block of exactly that CIDR. */
  | { readonly code: 'block-not-found'; readonly pool: string; readonly cidr: string }
  | {
      readonly code: 'number-taken'
      readonly pool: string
      readonly value: string
      readonly holder: string
      /** Before version 17 it is absent, and `holder` begins with the claim's id. */
      readonly holderPoolId?: number
      /** Another VLAN pool has it: in the pool's domain, or in the one that the pool would move to. */
      readonly obstacle?: 'same-domain' | 'new-domain'
    }
  /** `cidr` is the oldest of the networks that are in the VLAN. */
  | {
      readonly code: 'vlan-in-use'
      readonly pool: string
      readonly value: string
      readonly networks: number
      readonly cidr: string
    }
  /** The number is not currently allocated from this pool. */
  | { readonly code: 'number-not-found'; readonly pool: string; readonly value: string }
  | { readonly code: 'member-exists'; readonly nodeId: number; readonly raftAddress: string }
  | { readonly code: 'data-unconfirmed' }
  | { readonly code: 'member-not-found'; readonly nodeId: number }
  /** The id belonged to a removed node, and ids are never reused. */
  | { readonly code: 'member-id-used'; readonly nodeId: number }
  | { readonly code: 'member-address-taken'; readonly raftAddress: string; readonly nodeId: number }
  /** Another node is leaving or being replaced: one change at a time. */
  | {
      readonly code: 'member-change-under-way'
      readonly nodeId: number
      /** The node that must catch up before `nodeId` can leave. */
      readonly replacedBy?: number
    }
  | { readonly code: 'member-not-leaving'; readonly nodeId: number }
  /** The id is bound to a different data directory. */
  | { readonly code: 'member-other-data'; readonly nodeId: number }
  | { readonly code: 'last-member'; readonly nodeId: number }
  | { readonly code: 'no-voter-left'; readonly nodeId: number }
  | InvitationRefusal
  | {
      readonly code: 'too-many-members'
      readonly what: 'members' | 'removed'
      readonly max: number
    }
  | { readonly code: 'revision-mismatch'; readonly expected: number; readonly actual: number }
  | { readonly code: 'idempotency-key-reused' }
  /** One step was refused, so none was applied. Only an undo goes on to find the `others`. */
  | {
      readonly code: 'step-refused'
      readonly step: number
      readonly refusal: Refusal
      readonly others?: readonly StepRefusal[]
    }
  /** The request's session has ended or no longer waits for it, so the request had no effect. */
  | { readonly code: 'stale-request' }
  /** The command's rule has a bug, and nothing was changed. No details, as they could differ between nodes. */
  | { readonly code: 'internal-error' }

export type StepRefusal = { readonly step: number; readonly refusal: Refusal }

/** `ip`: address blocks; `number`: RT, RD, VLAN, VNI, ASN. Each kind has its own namespace. */
export type PoolKind = 'ip' | 'number'

/** What occupies an address that was asked for. */
export type ClaimHolder = {
  readonly kind: 'allocation' | 'hold' | 'reservation' | 'gateway'
  /** The claim's id, or the network's id for a gateway. */
  readonly id: number
  /** For a reservation, the holder's name. */
  readonly hostname: string | null
  /** ISO time at which the hold or lease ends; null if never. */
  readonly until: string | null
  /** The DHCP client for which the address is held. */
  readonly mac?: string
}

/** `repeated`: the holder had this allocation, block, network or number already. */
export type Result = PlainResult & { readonly repeated?: true }

type PlainResult =
  | HoldersResult
  | EntityResult
  | IdentityResult
  | ReservationResult
  | RegionResult
  | PersonalResult
  | JobResult
  | SightingsResult
  | { readonly type: 'none' }
  | { readonly type: 'allocation'; readonly allocation: Allocation }
  /** A network that is a pool. */
  | { readonly type: 'pool'; readonly network: Network; readonly figures: PoolFigures }
  /** A block and the pool's network as it was then. */
  | { readonly type: 'block'; readonly allocation: Allocation; readonly network: Network }
  | { readonly type: 'number-pool'; readonly pool: NumberPool; readonly figures: NumberFigures }
  | { readonly type: 'number'; readonly number: NumberClaim; readonly pool: NumberPool }
  /** One for each step, in order; never a transaction or bulk itself. */
  | { readonly type: 'transaction'; readonly results: readonly Result[] }
  | { readonly type: 'bulk'; readonly allocations: readonly Allocation[] }
  /** One batch of background work. `more` means that another batch should follow immediately. */
  | { readonly type: 'slice'; readonly rows: number; readonly more: boolean }

export type Outcome = {
  /** Log index of this entry. */
  readonly revision: number
  /** For an idempotent replay, the log index of the original request; otherwise equal to `revision`. */
  readonly originalRevision: number
} /** `warnings` is absent if there are none. */ & (
  | { readonly ok: true; readonly result: Result; readonly warnings?: readonly Warning[] }
  | { readonly ok: false; readonly refusal: Refusal }
)
