// Generators of the commands for DNS zones and records. The names are few, so that they nest and clash.
import { formatCidr } from '../../../src/ledger/index.js'
import type { Draw, Generators } from './draw.js'

const ZONES = ['corp.example', 'lab.corp.example', '10.in-addr.arpa', 'ip6.arpa']

export const zoneGenerators = {
  'zone.create': draw => {
    const name = draw.oneOf(...ZONES)
    return { name, set: name.endsWith('arpa') ? {} : { networks: [formatCidr(draw.network())] } }
  },
  'zone.update': draw => ({ name: zone(draw), ifRevision: null, set: { ttl: draw.oneOf(5, 60) } }),
  'zone.delete': draw => ({ name: zone(draw), ifRevision: null }),
  'record.create': draw => ({
    zone: zone(draw),
    name: draw.oneOf('@', '*', draw.name()),
    recordType: draw.oneOf('CNAME', 'TXT'),
    data: 'web',
  }),
  'record.delete': draw => ({
    zone: zone(draw),
    id: draw.existing(draw.reads.rows.dnsRecords.all())?.id ?? 1,
  }),
} satisfies Partial<Generators>

function zone(draw: Draw): string {
  return draw.existing(draw.reads.zones().all())?.name ?? 'none.example'
}
