// Generators of the commands for ranges, and for editing reservations.
import { type Address, addressBits, formatAddress } from '../../../src/ledger/index.js'
import { customFieldChanges, labels, reservationDetails } from './attributes.js'
import type { Draw, Generators } from './draw.js'

export const rangeGenerators = {
  'range.create': draw => {
    const network = draw.network()
    const isInNetwork = draw.chance(0.6)
    const inNetwork = { family: network.family, value: draw.valueIn(network) }
    return {
      networkId: isInNetwork ? network.id : null,
      vrf: draw.vrf(),
      outside: draw.chance(0.9),
      ...endsFrom(draw, isInNetwork ? inNetwork : draw.anywhere()),
      details: rangeDetails(draw),
    }
  },
  'range.update': draw => {
    const range = draw.existing(draw.ranges())
    const beside = range && { ...range, value: range.first + BigInt(draw.integer(-3, 2)) }
    const ends = endsFrom(draw, draw.rarely(undefined, beside) ?? draw.anywhere())
    return {
      id: range?.id ?? 99,
      ifRevision: draw.ifRevision(),
      set: { ...draw.some(ends, 0.7), ...rangeDetails(draw) },
    }
  },
  'range.delete': draw => draw.target(draw.ranges()),
  'range.open': draw => {
    const among = draw.chance(0.8) ? draw.liveAllocations() : draw.allocations()
    return draw.target(among.filter(({ kind }) => kind === 'run'))
  },
  'reservation.update': draw => ({
    ...draw.target(draw.reservations()),
    set: {
      ...draw.some({ reason: draw.text(), expiresMs: draw.expiresMs() }),
      ...reservationDetails(draw),
    },
  }),
} satisfies Partial<Generators>

function endsFrom(draw: Draw, { family, value }: Address) {
  const size = draw.rarely(0, draw.oneOf(1, 2, 2, 4, 8))
  const text = (end: bigint) => formatAddress(family, BigInt.asUintN(addressBits(family), end))
  return { first: text(value), last: text(value + BigInt(size - 1)) }
}

function rangeDetails(draw: Draw) {
  return draw.some({ name: draw.text(), ...labels(draw), customFields: customFieldChanges(draw) })
}
