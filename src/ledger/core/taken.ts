// What a step of an import takes from others on its way, so that its undo can give that back.

import type { Grant } from './access/entities.js'

const predecessorKinds = [
  'own-allocation',
  'own-reservation',
  'own-hold',
  /** The former allocation of a host that the step has moved. */
  'moved-host',
  /** Likewise, if an earlier step had already ended that allocation. */
  'replaced-host',
  /** The step has created it, for addresses that it left. */
  'placeholder',
] as const
/** What a step of a source has ended or left among the source's own entries. If it cannot return, the undo is refused. */
export type Predecessor = {
  readonly kind: (typeof predecessorKinds)[number]
  readonly id: number
}

export function isPredecessor(taken: Taken): taken is Predecessor {
  return predecessorKinds.some(kind => kind === taken.kind)
}

export type Taken =
  | Predecessor
  /** A kept or discovered reservation that gave way, an imported lease that ended, or a run that became a range. */
  | { readonly kind: 'reservation' | 'lease' | 'run'; readonly id: number }
  /** The gateway of the network around a new one. */
  | { readonly kind: 'gateway'; readonly networkId: number; readonly ip: string }
  /** A grant that ended or shrank with a network: the CIDRs that remained of it, and the grants created for them. */
  | {
      readonly kind: 'grant'
      readonly grant: Grant
      readonly parts: readonly string[]
      readonly partIds: readonly number[]
    }
  | LastIds

/** A new or enlarged network adopted something. These were the last ids then; ranges share theirs with allocations. */
export type LastIds = {
  readonly kind: 'contents'
  readonly allocationId: number
  readonly reservationId: number
  /** Set if the network had no parent, so that what it adopted was outside all networks. */
  readonly wereOutside?: true
}
