// What the commands for allocations, blocks and reservations touch.
import { isFailure } from '../../lib/index.js'
import { formatAddress } from '../address/address-text.js'
import { parseCidr } from '../address/cidr-text.js'
import { rangeSize } from '../address/range.js'
import type { NetworkNode } from '../address-space/network-node.js'
import { nodeAtAddress } from '../address-space/tree-queries.js'
import { claimText } from '../changes/images.js'
import type { Command, CreateAllocationCommand } from '../commands.js'
import type { Allocation, CustomFieldChanges, CustomFields, Family } from '../entities.js'
import type { BlockStep, ClaimStep, ReserveStep } from '../imports/steps.js'
import { rangeText } from '../ranges/entities.js'
import type { Reservation } from '../reservations/entities.js'
import { reservationText } from '../reservations/reservation-text.js'
import { readAddress } from '../rules/checks.js'
import { DEFAULT_VRF_NAME } from '../rules/cluster.js'
import { invalid, type Refused, refuse } from '../rules/decision.js'
import { heldAllocation, sharedAllocation } from '../rules/holders.js'
import { reservationNamedBy } from '../rules/placement.js'
import { networkToRestoreIn } from '../rules/restoring.js'
import { placeOfContent } from './places.js'
import { blockSize, type Guarded, sees, spanOf, type Touch, type Touches } from './touch.js'
import {
  ifSeen,
  inNetwork,
  placeOf,
  seenAllocation,
  seenNetwork,
  seenPool,
  seenRange,
  seenSite,
  seenVrfId,
  using,
} from './touch-targets.js'

type Wanted = CreateAllocationCommand['place']
type Located = { readonly node: NetworkNode | null; readonly touch: Touch }

const ONE = () => 1n

export function ofNewAllocation(context: Guarded, command: CreateAllocationCommand): Touches {
  const { networkId: id, place, facts } = command
  const taken = (found: Located) => [
    taking(context, found, place, command.holder),
    ...natReference(context, facts?.customFields),
  ]
  if ('address' in place)
    return using(atAddress(context, place.vrf, place.address, place.outside), taken)
  if ('rangeId' in place)
    return using(seenRange(context, place.rangeId), ({ node, range }) =>
      taken({ node, touch: { places: [placeOf(context, range)], what: () => rangeText(range) } }),
    )
  const outside = context.space.outside.node(id)
  if (outside === null)
    return using(seenNetwork(context, id), node => taken({ node, touch: inNetwork(node) }))
  // Outside every network only a named address can be had, and it counts by itself.
  const address = readAddress('ip', 'ip' in place ? place.ip : '')
  const span = isFailure(address)
    ? spanOf(outside.network)
    : { family: outside.network.family, first: address.value, last: address.value }
  const where = { vrfId: outside.network.vrfId, span }
  if (!sees(context, where)) return refuse({ code: 'network-not-found', id })
  const what = () => formatAddress(span.family, span.first)
  return taken({ node: outside, touch: { places: [where], what } })
}

export function ofImportedClaim(context: Guarded, step: ClaimStep): Touches {
  const { vrf, place, outside = false, facts } = step
  const ip = 'ip' in place ? place.ip : 'first' in place ? place.first : ''
  return using(atAddress(context, vrf, ip, outside), found => [
    taking(context, found, place, holderOf(step)),
    ...natReference(context, facts?.customFields),
  ])
}

export function ofImportedBlock(context: Guarded, step: BlockStep): Touches {
  return using(seenSite(context, step.vrf, step.network), ({ vrfId, cidr }) => {
    const node = ifSeen(context, context.space.locate(vrfId, cidr).exact)
    if (node === null) return invalid('network', step.network, 'is not there')
    const block = parseCidr(step.cidr)
    if (isFailure(block)) return invalid('block', step.cidr, block.reason)
    return [
      taking(context, { node, touch: inNetwork(node) }, block, holderOf(step)),
      ...natReference(context, step.facts?.customFields),
    ]
  })
}

export function ofNewBlock(context: Guarded, command: Command<'block.allocate'>): Touches {
  return using(seenPool(context, command.pool), node => [
    taking(context, { node, touch: inNetwork(node) }, command, command.holder),
  ])
}

export function ofBlock(context: Guarded, command: Command<'block.release'>): Touches {
  return using(seenPool(context, command.pool), node => {
    const cidr = parseCidr(command.cidr)
    const { id } = node.network
    const claims = () =>
      isFailure(cidr) ? [] : context.rows.claimsIn(id, cidr.first, cidr.first, 1)
    const creators = () => claims().map(({ creatorId = null }) => creatorId)
    return [{ ...inNetwork(node), what: () => command.cidr, creators }]
  })
}

export function ofAllocation(
  context: Guarded,
  command: { readonly id: number; readonly set?: { readonly customFields?: CustomFieldChanges } },
): Touches {
  return using(seenAllocation(context, command.id), found => [
    changing(context, found),
    ...natReference(context, command.set?.customFields, found.details?.customFields),
  ])
}

/** It may return into another network than the one that it left. */
export function ofRestoration(context: Guarded, { id }: Command<'allocation.restore'>): Touches {
  return using(seenAllocation(context, id), found => {
    const touch = changing(context, found)
    const node = networkToRestoreIn(context, found)
    if (isFailure(node) || found.status === 'allocated') return [touch]
    const { id: networkId, vrfId } = node.network
    const place = placeOf(context, { ...found, networkId, vrfId })
    const { family, first, creatorId = null, heldUntilMs } = found
    if (!sees(context, place))
      return refuse({ code: 'address-in-no-network', ip: formatAddress(family, first) })
    const isHeld = heldUntilMs !== null && networkId === found.networkId
    const taken = isHeld ? {} : sized(family, rangeSize(found))
    return [{ ...touch, ...taken, places: [place], holderId: creatorId }]
  })
}

export function ofNewReservation(
  context: Guarded,
  command: Command<`reservation.${'create' | 'add' | 'place'}`> | ReserveStep,
): Touches {
  const reference = natReference(context, command.details?.customFields)
  const holder = 'holder' in command ? command.holder : undefined
  const holderId =
    holder === undefined ? undefined : (context.identities.userNamed(holder)?.id ?? null)
  const forHolder = holderId === undefined ? {} : { holderId, creators: () => [holderId] }
  const reserving = (touch: Touch) => [{ adds: ONE, ...touch, ...forHolder }, ...reference]
  if ('networkId' in command)
    return using(seenNetwork(context, command.networkId), node => reserving(inNetwork(node)))
  if ('ip' in command)
    return using(atAddress(context, command.vrf, command.ip, false), ({ touch }) =>
      reserving(touch),
    )
  return using(seenSite(context, command.vrf, command.cidr), ({ vrfId, cidr }) => {
    const { exact, parent } = context.space.locate(vrfId, cidr)
    const span = spanOf(cidr)
    const places = [placeOfContent((exact ?? parent)?.network ?? null, vrfId, span)]
    return reserving({ places, what: () => command.cidr, ...sized(cidr.family, rangeSize(span)) })
  })
}

/** @param adds what the caller gains if it is a discovered one, which has counted for nobody */
export function ofReservation(
  context: Guarded,
  command: { readonly id: number; readonly set?: { readonly customFields?: CustomFieldChanges } },
  adds = () => 0n,
): Touches {
  const { id, set } = command
  const found = context.rows.reservation(id)
  const place = found && placeOf(context, { ...found, ...spanOf(found) })
  if (found === null || place === null || !sees(context, place))
    return refuse({ code: 'reservation-not-found', id })
  return [
    {
      places: [place],
      what: () => reservationText(found),
      creators: () => holdersOf(found),
      ...(found.discovered && { adds }),
    },
    ...natReference(context, set?.customFields, found.details?.customFields),
  ]
}

/** No grant makes a region. */
export function ofConversion(
  context: Guarded,
  { id, to }: Command<'reservation.convert'>,
): Touches {
  if ('host' in to) return ofReservation(context, { id, set: to.host.facts }, ONE)
  return refuse({ code: 'not-permitted', permission: 'allocate', userId: context.rights.userId })
}

export function ofReservedAddress(context: Guarded, command: Command<'reservation.drop'>): Touches {
  const { networkId, ip } = command
  const dropping = ({ node, touch }: Located) => {
    const found = () => node && reservationNamedBy(context, node, { ip })
    return [{ ...touch, what: () => ip, creators: () => holdersOf(found()) }]
  }
  return networkId === null
    ? using(atAddress(context, DEFAULT_VRF_NAME, ip, false), dropping)
    : using(seenNetwork(context, networkId), node => dropping({ node, touch: inNetwork(node) }))
}

function holdersOf(reservation: Reservation | null): readonly (number | null)[] {
  return reservation === null || reservation.discovered ? [] : [reservation.holderId]
}

/** @param outside whether the address may lie outside every network */
export function atAddress(
  context: Guarded,
  vrf: string,
  ip: string,
  outside: boolean,
): Located | Refused {
  const vrfId = seenVrfId(context, vrf)
  if (typeof vrfId !== 'number') return vrfId
  const address = readAddress('ip', ip)
  if (isFailure(address)) return address
  const { family, value } = address
  const node = nodeAtAddress(context.space, vrfId, address)
  if (!outside && ifSeen(context, node) === null)
    return refuse({ code: 'address-in-no-network', ip: formatAddress(family, value) })
  const place = placeOfContent(node?.network ?? null, vrfId, { family, first: value, last: value })
  return { node, touch: { places: [place], what: () => ip } }
}

export function changing(context: Guarded, allocation: Allocation): Touch {
  return {
    places: [placeOf(context, allocation)],
    what: () => claimText(allocation),
    creators: () => [allocation.creatorId ?? null],
  }
}

function holderOf(step: { readonly type: string; readonly holder?: string }): string | undefined {
  return step.holder
}

function taking(
  context: Guarded,
  { node, touch }: Located,
  wanted: Wanted,
  holder?: string,
): Touch {
  const { places, what } = touch
  if (node !== null && holder !== undefined) {
    const held =
      heldAllocation(context, node, holder, wanted) ?? sharedAllocation(context, node, wanted)
    // Outside every network, what the holder has may be hidden: then no grant allows the request.
    if (held !== null && sees(context, placeOf(context, held)))
      return { ...changing(context, held), places, holder }
    if (held !== null) return { places: [placeOf(context, held)], what }
  }
  const family = node?.network.family ?? 4
  const count = countOf(family, wanted)
  if (count > 1n) return { places, what, ...sized(family, count) }
  // The caller's own reservation counts already.
  const adds = () => {
    const reserved = node && reservationNamedBy(context, node, wanted)
    return reserved?.holderId === context.rights.userId ? 0n : 1n
  }
  return { places, what, adds }
}

/** 1 for nonsense, which the rule refuses. */
function countOf(family: Family, wanted: Wanted): bigint {
  if ('count' in wanted) return Number.isSafeInteger(wanted.count) ? BigInt(wanted.count) : 1n
  if ('prefixLength' in wanted) return blockSize(family, wanted.prefixLength)
  if (!('first' in wanted)) return 1n
  const [first, last] = [readAddress('first', wanted.first), readAddress('last', wanted.last)]
  return isFailure(first) || isFailure(last) ? 1n : last.value - first.value + 1n
}

function sized(family: Family, count: bigint): Pick<Touch, 'size' | 'adds'> {
  return { size: { family, count }, adds: () => count }
}

/** An address may name as its NAT inside address only one that the caller sees. */
function natReference(
  context: Guarded,
  set?: CustomFieldChanges,
  old?: CustomFields,
): readonly Refused[] {
  const id = set?.nat_inside ?? null
  if (id === null || id === old?.nat_inside) return []
  const isSeen = typeof id === 'number' && !isFailure(seenAllocation(context, id))
  return isSeen ? [] : [invalid('nat_inside', id, 'is no address')]
}
