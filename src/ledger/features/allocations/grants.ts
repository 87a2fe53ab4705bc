// Lists the targets ("touches") of each allocation command, which the caller's grants must cover.

import { isFailure } from '../../../lib/index.js'
import { type GrantCheckContext, sees, spanOf, type Touches } from '../../core/access/touch.js'
import {
  atAddress,
  type Located,
  natReference,
  sized,
  touchToAllocate,
  touchToChange,
} from '../../core/access/touch-addresses.js'
import {
  inNetwork,
  placeOf,
  seenAllocation,
  seenNetwork,
  seenRange,
  using,
} from '../../core/access/touch-targets.js'
import { readAddress } from '../../core/checks.js'
import { heldInFormerNetwork } from '../../core/claims/holders.js'
import { rangeText } from '../../core/claims/range.js'
import type { Command } from '../../core/commands.js'
import { refuse } from '../../core/decision.js'
import { usedUntilMs } from '../../core/dhcp/dhcp-guards.js'
import type { CustomFieldChanges } from '../../declarations/image.js'
import { formatAddress } from '../../space/address/address-text.js'
import { rangeSize } from '../../space/address/range.js'
import type { CreateAllocationCommand } from './commands.js'
import { type Destination, destinationOf } from './moving.js'
import { networkToRestoreIn } from './restoring.js'

export function ofNewAllocation(
  context: GrantCheckContext,
  command: CreateAllocationCommand,
): Touches {
  // With `among`, the network is not known yet, so the rule checks the grants for the network that it chooses.
  if (command.among !== undefined) return []
  const { place, facts, holder } = command
  const held = heldInFormerNetwork(context, command)
  if (held !== null && holder !== undefined)
    return sees(context, placeOf(context, held))
      ? [{ ...touchToChange(context, held), holder }]
      : refuse({ code: 'network-not-found', id: command.networkId })
  return atDestination(context, command, found => [
    touchToAllocate(context, found, place, holder),
    ...natReference(context, facts?.customFields),
  ])
}

/**
 * A move adds one address to the total of the allocation's creator. It adds none if the old address is freed at once,
 * without a hold, and every grant that covers the new address also covers the old one.
 */
export function ofMove(context: GrantCheckContext, command: Command<'allocation.move'>): Touches {
  const { rights, space } = context
  return using(seenAllocation(context, command.id), old =>
    using(destinationOf(context, command, old), destination =>
      atDestination(context, destination, ({ touch }) => {
        const source = touchToChange(context, old)
        const adds = () => {
          const holdHours = space.nodeOfClaims(old.networkId)?.network.holdHours
          const isFreed = holdHours === 0 && usedUntilMs(context, old) === null
          const atTarget = rights.allowances('allocate', ...touch.places)
          const atBoth = rights.allowances('allocate', ...touch.places, ...source.places)
          return isFreed && atBoth.length === atTarget.length ? 0n : 1n
        }
        return [source, { ...source, ...touch, adds, holderId: old.creatorId ?? null }]
      }),
    ),
  )
}

/** As in a move, the caller needs no grant for the outside addresses of the NAT links. */
export function ofRelinking(
  context: GrantCheckContext,
  command: Command<'allocation.relink'>,
): Touches {
  return using(seenAllocation(context, command.id), host =>
    using(seenAllocation(context, command.fromId), former => [
      touchToChange(context, host),
      touchToChange(context, former),
    ]),
  )
}

function atDestination(
  context: GrantCheckContext,
  { networkId: id, place }: Destination,
  touchesAt: (found: Located) => Touches,
): Touches {
  if ('address' in place)
    return using(atAddress(context, place.vrf, place.address, place.outside), touchesAt)
  if ('rangeId' in place)
    return using(seenRange(context, place.rangeId), ({ node, range }) =>
      touchesAt({
        node,
        touch: { places: [placeOf(context, range)], what: () => rangeText(range) },
      }),
    )
  const outside = context.space.outside.node(id)
  if (outside === null)
    return using(seenNetwork(context, id), node => touchesAt({ node, touch: inNetwork(node) }))
  // Outside every network, only a specific address can be allocated, so the grant must cover just that address.
  const address = readAddress('ip', 'ip' in place ? place.ip : '')
  const span = isFailure(address)
    ? spanOf(outside.network)
    : { family: outside.network.family, first: address.value, last: address.value }
  const where = { vrfId: outside.network.vrfId, span }
  if (!sees(context, where)) return refuse({ code: 'network-not-found', id })
  const what = () => formatAddress(span.family, span.first)
  return touchesAt({ node: outside, touch: { places: [where], what } })
}

export function ofAllocation(
  context: GrantCheckContext,
  command: { readonly id: number; readonly set?: { readonly customFields?: CustomFieldChanges } },
): Touches {
  return using(seenAllocation(context, command.id), found => [
    touchToChange(context, found),
    ...natReference(context, command.set?.customFields, found.details?.customFields),
  ])
}

/** The allocation may be restored into a different network from the one in which it ended. */
export function ofRestoration(
  context: GrantCheckContext,
  { id }: Command<'allocation.restore'>,
): Touches {
  return using(seenAllocation(context, id), found => {
    const touch = touchToChange(context, found)
    const node = networkToRestoreIn(context, found)
    if (isFailure(node) || found.status === 'allocated') return [touch]
    const { id: networkId, vrfId } = node.network
    const place = placeOf(context, { ...found, networkId, vrfId })
    const { family, first, creatorId = null, heldUntilMs } = found
    if (!sees(context, place))
      return refuse({ code: 'address-in-no-network', ip: formatAddress(family, first) })
    const isHeld = heldUntilMs !== null && networkId === found.networkId
    const quotaUse = isHeld ? {} : sized(family, rangeSize(found))
    return [{ ...touch, ...quotaUse, places: [place], holderId: creatorId }]
  })
}
