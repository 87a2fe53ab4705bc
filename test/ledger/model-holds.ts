// The holds of a network that is deleted without its contents. Part of the slow reference model.
import { type Allocation, asNetwork, type Network, usableRange } from '../../src/ledger/index.js'
import type { ModelClaims } from './model-claims.js'
import { stored } from './model-placement.js'
import { refuse } from './model-refused.js'
import { contains, isLive, rangeOf, touches } from './model-space.js'

/** Gives them to the parent or the hidden network, or refuses before it changes anything. A pool's blocks just end. */
export function passHolds(claims: ModelClaims, network: Network): void {
  const { space, now } = claims
  const { vrfId, family } = network
  const holds = space
    .claims(network.id, rangeOf(network))
    .filter(one => !isLive(one) && Number(one.heldUntilMs) > now.timeMs)
    .filter(({ kind }) => kind !== 'block' || network.pool === null)
  if (holds.length === 0) return
  const parent = space.parent(network)
  const fits = (hold: Allocation): boolean =>
    parent === undefined
      ? hold.kind === 'address'
      : contains(usableRange(parent), hold) &&
        space.claims(parent.id, hold).length === 0 &&
        !space.children(network).some(child => touches(rangeOf(child), hold))
  if (!holds.every(fits)) refuse('hold-would-end')
  const made = { id: 0, vrfId, family, createdMs: now.timeMs, revision: now.revision }
  const heir = parent ?? stored(claims, space.outside(vrfId, family) ?? asNetwork(made))
  for (const hold of holds) claims.put({ ...hold, networkId: heir.id, revision: now.revision })
}
