// Generators of the commands for ranges, and for editing reservations.
import { formatAddress, type Range } from '../../../src/ledger/index.js'
import { customFieldChanges, labels } from './attributes.js'
import type { Draw, Generators } from './draw.js'

export const rangeGenerators = {
  'range.create': draw => {
    const { id, ...ends } = endsIn(draw)
    return {
      networkId: draw.chance(0.6) ? id : null,
      vrf: draw.vrf(),
      outside: draw.chance(0.7),
      ...ends,
      details: rangeDetails(draw),
    }
  },
  'range.update': draw => {
    const { first, last } = endsIn(draw)
    return {
      ...draw.target(ranges(draw)),
      set: { ...draw.some({ first, last }), ...rangeDetails(draw) },
    }
  },
  'range.delete': draw => draw.target(ranges(draw)),
  'range.open': draw => draw.target(draw.allocations().filter(({ kind }) => kind === 'run')),
  'reservation.update': draw => ({
    ...draw.target(draw.reservations()),
    set: draw.some({
      reason: draw.text(),
      expiresMs: draw.expiresMs(),
      hostname: draw.text(),
      ...labels(draw),
    }),
  }),
} satisfies Partial<Generators>

function ranges(draw: Draw): readonly Range[] {
  return draw.reads.rows.ranges.all()
}

function endsIn(draw: Draw) {
  const network = draw.network()
  const first = draw.valueIn(network)
  const last = first + BigInt(draw.oneOf(0, 1, 3, 7))
  const text = (value: bigint) => formatAddress(network.family, value)
  return {
    id: network.id,
    first: text(first),
    last: text(network.family === 4 && last >= 2n ** 32n ? first : last),
  }
}

function rangeDetails(draw: Draw) {
  return draw.some({ name: draw.text(), ...labels(draw), customFields: customFieldChanges(draw) })
}
