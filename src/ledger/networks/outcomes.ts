// Refusals for resizing, splitting, merging or moving a network.
import type { ClaimHolder } from '../outcomes.js'

export type ReshapeRefusal =
  /** The range of a pool or region cannot change. */
  | {
      readonly code: 'network-fixed'
      readonly id: number
      readonly cidr: string
      readonly facet: 'pool' | 'region'
    }
  /** Some of the network's addresses are already taken in the target VRF. */
  | {
      readonly code: 'place-taken'
      readonly cidr: string
      readonly taken: string
      readonly holder: ClaimHolder
    }
  /** `what` would end up outside all the resulting networks, or on an address that hosts cannot use. */
  | {
      readonly code: 'left-outside'
      readonly cidr: string
      readonly what: string
      readonly holder: ClaimHolder
    }
