// Refusals for resizing, splitting, merging or moving a network. `holder` is what occupies the address in question.
import type { ClaimHolder } from '../../core/outcomes.js'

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
  /** The occupied addresses in `what` would end up outside the resulting networks, or be unusable for hosts. */
  | {
      readonly code: 'left-outside'
      readonly cidr: string
      readonly what: string
      readonly holder: ClaimHolder
    }
