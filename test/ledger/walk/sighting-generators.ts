// Generators of sightings. Their MACs are those of the DHCP clients.
import { formatCidr } from '../../../src/ledger/index.js'
import type { Generators } from './draw.js'

export const sightingGenerators = {
  'sightings.record': draw => {
    const network = draw.network()
    const sightings = draw.list(0, 4, () => ({
      ip: draw.ipIn(network),
      mac: draw.rarely('mac', draw.oneOf(null, `02:00:00:00:00:0${draw.integer(1, 5)}`)),
      source: draw.oneOf('ping', 'neighbor', 'snmp', 'dhcp'),
    }))
    const vrf = draw.reads.vrf(draw.reads.network(network.id)?.vrfId ?? 0)?.name ?? 'gone'
    return { vrf, sightings, scanned: draw.chance(0.6) ? [formatCidr(network)] : [] }
  },
  'sightings.forget': draw => ({ networkId: draw.id(draw.networks()) }),
  'sightings.sweep': () => ({}),
} satisfies Partial<Generators>
