// What is at an address. Refusals and every API get their answer here, so that they agree.

import type { Range } from '../../core/claims/range.js'
import type { Network } from '../../core/entities.js'
import type { LedgerRows } from '../../core/ports.js'
import type { Address } from '../address/address-text.js'
import { rangeContains } from '../address/range.js'
import type { AddressSpace } from './address-space.js'
import { makeNode, type NetworkNode } from './network-node.js'
import { type Occupant, occupantsOf } from './occupants.js'
import { asNetwork } from './outside-networks.js'
import { nodeAtAddress } from './tree-queries.js'

export type AddressUse = {
  /** `unusable`: nothing has it, but it is an end of the network that hosts do not get. */
  readonly kind: Occupant['kind'] | 'unusable' | 'free'
  /** The innermost one that contains the address; null outside every network, where it can be taken too. */
  readonly network: Network | null
  readonly occupant: Occupant | null
  readonly range: Range | null
}

export function useOfAddress(
  { space, rows }: { readonly space: AddressSpace; readonly rows: LedgerRows },
  vrfId: number,
  address: Address,
): AddressUse {
  const { family, value } = address
  const node =
    nodeAtAddress(space, vrfId, address) ??
    space.outside.of(vrfId, family) ??
    // Reservations can be outside before the hidden network exists.
    makeNode(asNetwork({ id: 0, vrfId, family, createdMs: 0, revision: 0 }))
  return useInNode(rows, node, value)
}

/** @param address one of the node's own, in no inner network */
export function useInNode(rows: LedgerRows, node: NetworkNode, address: bigint): AddressUse {
  const { network, usable, ranges } = node
  const place = { first: address, last: address }
  const [occupant = null] = occupantsOf(network, rows, { ...place, limit: 1 })
  return {
    kind: occupant?.kind ?? (rangeContains(usable, place) ? 'free' : 'unusable'),
    network: network.isOutside ? null : network,
    occupant,
    range: ranges?.overlapping(place)[0] ?? null,
  }
}
