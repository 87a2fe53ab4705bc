// Generators of the steps with which an entry of a source succeeds another.
import {
  type Allocation,
  addressBits,
  type ClearStep,
  formatAddress,
  formatCidr,
  type MoveStep,
  type RemoveRestStep,
  type ReplaceStep,
  type ResizeStep,
} from '../../../../src/ledger/index.js'
import type { Draw } from '../draw.js'

type Fields<Step> = Omit<Step, 'type'>

/** Usually one that a source owns. */
function claimOf(draw: Draw): Allocation | undefined {
  const claims = draw.allocations()
  return draw.existing(claims.filter(one => one.sourceId !== undefined)) ?? draw.pick(claims)
}

function placeOf(draw: Draw): { vrf: string; ip: string } {
  const claim = claimOf(draw)
  if (claim === undefined) return { vrf: draw.vrf(), ip: draw.ip() }
  const vrf = draw.reads.vrf(claim.vrfId)?.name ?? 'default'
  const value = draw.oneOf(claim.first, claim.last, (claim.first + claim.last) / 2n)
  const network = draw.reads.network(claim.networkId)
  const isElsewhere = network !== null && draw.chance(0.3)
  return { vrf, ip: isElsewhere ? draw.ipIn(network) : formatAddress(claim.family, value) }
}

function clearing(draw: Draw): Pick<ReplaceStep, 'reservationIds' | 'endsHolds'> {
  const reservationIds = [draw.pick(draw.reservations())?.id ?? 1]
  return draw.some({ reservationIds, endsHolds: true } as const, 0.3)
}

export const successionGenerators = {
  'source.replace': (draw: Draw): Fields<ReplaceStep> => {
    const { vrf, ip } = placeOf(draw)
    const step = draw.oneOf<ReplaceStep['step'][]>(
      { type: 'allocation.create', vrf, place: { ip } },
      { type: 'allocation.create', vrf, place: { first: ip, last: placeOf(draw).ip } },
      { type: 'reservation.add', uid: draw.uid(), vrf, ip },
    )
    return { step, ...clearing(draw) }
  },
  'source.move': (draw: Draw): Fields<MoveStep> => ({
    id: claimOf(draw)?.id ?? 1,
    ...placeOf(draw),
    ...clearing(draw),
    ...draw.some({ keepsPlace: true, edit: { set: { description: 'moved' } } } as const, 0.5),
  }),
  'source.resize': (draw: Draw): Fields<ResizeStep> => {
    const owned = draw.networks().filter(one => one.sourceId !== undefined)
    const { id, family, first, prefixLength: old } = draw.existing(owned) ?? draw.network()
    const bits = addressBits(family)
    const prefixLength = Math.min(bits, Math.max(1, old + draw.oneOf(-1, 1)))
    const hostBits = BigInt(bits - prefixLength)
    const cidr = formatCidr({ family, first: (first >> hostBits) << hostBits, prefixLength })
    return { id, cidr, edit: { set: draw.some({ description: 'resized', gateway: null }) } }
  },
  'source.clear': (draw: Draw): Fields<ClearStep> => ({
    ...placeOf(draw),
    ...draw.some(
      { keepsPlace: true, reservationIds: [draw.pick(draw.reservations())?.id ?? 1] } as const,
      0.5,
    ),
  }),
  'source.remove-rest': (draw: Draw): Fields<RemoveRestStep> => {
    const rests = draw.allocations().filter(one => one.missingSinceMs !== undefined)
    const rest = draw.existing(rests)
    if (rest === undefined) return { vrf: draw.vrf(), first: draw.ip(), last: draw.ip() }
    const vrf = draw.reads.vrf(rest.vrfId)?.name ?? 'default'
    const { family, first, last } = rest
    return { vrf, first: formatAddress(family, first), last: formatAddress(family, last) }
  },
}
