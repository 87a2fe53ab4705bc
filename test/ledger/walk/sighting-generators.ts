// Generators of sightings. Their MACs are those of the DHCP clients, and often they lie in a range.
import { formatAddress, formatCidr } from '../../../src/ledger/index.js'
import type { Draw, Generators } from './draw.js'

export const sightingGenerators = {
  'sightings.record': draw => {
    const network = draw.existing(draw.networks())
    const vrf = draw.rarely('none', draw.reads.vrf(network?.vrfId ?? 1)?.name ?? 'default')
    const sightings = draw.list(0, 4, () => ({
      ip:
        (draw.chance(0.4) && inRange(draw)) ||
        (network && draw.chance(0.8) ? draw.ipIn(network) : draw.ip()),
      mac: draw.chance(0.25) ? null : draw.rarely('mac', `02:00:00:00:00:0${draw.integer(1, 5)}`),
      source: draw.oneOf('ping', 'neighbor', 'neighbor', 'snmp', 'dhcp'),
    }))
    const whole = network && draw.chance(0.8) ? formatCidr(network) : draw.cidr()
    return { vrf, sightings, scanned: draw.chance(0.6) ? [whole] : [] }
  },
  'sightings.forget': draw => ({ networkId: draw.chance(0.15) ? 99 : draw.network().id }),
  'sightings.sweep': () => ({}),
} satisfies Partial<Generators>

function inRange(draw: Draw): string | undefined {
  const range = draw.pick(draw.ranges())
  const offset = range && BigInt(draw.integer(0, 63)) % (range.last - range.first + 1n)
  return range && formatAddress(range.family, range.first + (offset ?? 0n))
}
