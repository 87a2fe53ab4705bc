// Zones and grants name CIDRs, not networks. Those that name a reshaped network's CIDR can follow it to the new one.
import type { Network } from '../../../core/entities.js'
import type { NameOf } from '../../../declarations/name-codes.js'
import type { carriedKinds } from '../../../declarations/names.js'

export type CarriedKind = NameOf<typeof carriedKinds>

/** The fields in which a command says what follows its network. */
export type CarryRequest = {
  readonly carry?: readonly CarriedKind[]
  readonly leavesZones?: boolean
}

/** A network's place before and after the command. The network that the command names comes first. */
export type Shift = { readonly from: Network; readonly to: Network }

export const carryObstacles = ['not-permitted', 'other-networks', 'taken', 'limit'] as const
/**
 * `other-networks`: a zone lies in one VRF, and has networks that do not move. `taken`: another zone has the new CIDR,
 * or answers for its reverse names. `limit`: there would be too many zones, or networks in one.
 */
export type CarryObstacle = (typeof carryObstacles)[number]

export type Followers<Change> = {
  readonly changes: readonly Change[]
  /** If there is one, none of them can follow. */
  readonly obstacle: CarryObstacle | null
}
