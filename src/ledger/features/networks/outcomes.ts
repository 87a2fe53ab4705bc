// Refusals and warnings for resizing, splitting, merging or moving a network. `holder` is what occupies the address in question.

import type { ClaimHolder } from '../../core/outcomes.js'
import type { LabelKey } from '../../space/networks/tag-forms.js'
import type { CarriedKind, CarryObstacle } from './carry/zones-and-grants.js'

export type ReshapeRefusal =
  /** A region cannot be reshaped, and a pool can only be resized. */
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
  /** A served network would grow over `ip`, a client or node of the scope around it. */
  | { readonly code: 'served-by-other'; readonly cidr: string; readonly ip: string }
  /** `what` is the host, reservation, range or network that would have the label `to` instead of `from`. */
  | {
      readonly code: 'label-would-change'
      readonly what: string
      readonly key: LabelKey
      readonly from: string | null
      readonly to: string | null
    }
  /** `what` is the field in which two of the merged networks differ. */
  | {
      readonly code: 'merge-conflict'
      readonly what: string
      readonly cidr: string
      readonly other: string
    }
  /** `cidr` is the new one of a network that grows. */
  | {
      readonly code: 'zones-cannot-follow'
      readonly cidr: string
      readonly obstacle: CarryObstacle
    }
  /** `name` is that of the first record that the caller may see. `obstacle` keeps the zones from following. */
  | {
      readonly code: 'names-would-vanish'
      readonly count: number
      readonly name: string | null
      readonly obstacle: CarryObstacle | null
    }
  | { readonly code: 'carry-not-permitted'; readonly what: CarriedKind }
  /** `name` is the zone's. */
  | {
      readonly code: 'cannot-carry'
      readonly name: string
      readonly obstacle: Exclude<CarryObstacle, 'not-permitted'>
    }

/** The network with the scope would shrink, be merged with a second one, or come to lie inside one. */
export type ScopeObstacle = 'shrinks' | 'two-scopes' | 'enclosed' | 'router'

/** `cidr` is the network's new one. `names` lists the first few that the caller may see, and may be empty. */
type Listed = { readonly cidr: string; readonly count: number; readonly names: string }

export type ReshapeWarning =
  /** Only before `ZONES_FOLLOW_VERSION`. */
  | ({ readonly code: 'zones-stay-behind'; readonly obstacle: CarryObstacle | null } & Listed)
  | ({ readonly code: 'grants-stay-behind' } & Listed)
  | ({ readonly code: 'grants-stay-wider' } & Listed)
  | ({ readonly code: 'grants-widened' } & Listed)
  | { readonly code: 'tokens-stay-behind'; readonly cidr: string; readonly count: number }
  /** Only before `ZONES_FOLLOW_VERSION`, in an undo, or if the command accepts the loss with `leavesZones`. */
  | { readonly code: 'names-vanish'; readonly count: number; readonly name: string }
  | { readonly code: 'clients-learn-mask'; readonly cidr: string; readonly mask: string }
  | { readonly code: 'broadcast-option-stays'; readonly cidr: string }
  /** `ip` is the first of the hosts. */
  | {
      readonly code: 'other-site-loses-hosts'
      readonly site: string
      readonly count: number
      readonly ip: string
    }
  | { readonly code: 'gateway-merged-away'; readonly cidr: string; readonly ip: string }
  | { readonly code: 'gateway-goes-to-parent'; readonly cidr: string; readonly ip: string }
