// Draws the groups of attributes that several commands share.
import {
  type AllocationFacts,
  aggregateText,
  type Cidr,
  COMMAND_ROWS_MAX,
  type DetailChanges,
  READ_BACK_VERSION,
  type RegionFacts,
  type ReservationChanges,
  type SubnetFacts,
} from '../../../src/ledger/index.js'
import { type Draw, FIRST_PAGE } from './draw.js'
import { hostFacts } from './host-generators.js'
import { hostname, nameFields, ttlFacts } from './zone-generators.js'

export function customFields(draw: Draw) {
  return draw.some({ ada: draw.oneOf('one', 7, true), bob: '2024-01-15', rd: '65000:1' }, 0.15)
}

export function customFieldChanges(draw: Draw) {
  return { ...customFields(draw), ...draw.some({ ada: null }, 0.15) }
}

export function details(draw: Draw): DetailChanges {
  return draw.some({
    title: draw.text(),
    tags: draw.tags(),
    customFields: { ...customFieldChanges(draw), ...nameFields(draw) },
  })
}

export function labels(draw: Draw) {
  return { description: draw.text(), tags: draw.tags() }
}

export function facts(draw: Draw): AllocationFacts {
  const plain = draw.some({
    mac: draw.oneOf(null, '02:00:00:00:00:01', '02:00:00:00:00:02'),
    deviceType: draw.text(),
    location: draw.text(),
    owner: draw.text(),
    customFields: { ...customFieldChanges(draw), ...nameFields(draw) },
    host: draw.some({ osType: draw.text(), notes: draw.text() }),
  })
  return { ...plain, ...hostFacts(draw, 0.12), ...ttlFacts(draw) }
}

export function subnetFacts(draw: Draw, cidr: Cidr): SubnetFacts {
  const linkLocal = cidr.family === 6 ? 'fe80::1' : null
  return {
    gateway: draw.oneOf(
      null,
      linkLocal,
      draw.ipIn(cidr),
      draw.ipIn(cidr),
      draw.ipIn(cidr),
      'first',
      'last',
    ),
    vlanId: draw.rarely(5000, draw.oneOf(null, null, 1, 2, 3)),
    location: draw.text(),
    // Before command version 10, this field named the VLAN.
    customFields: { ...customFields(draw), ...draw.some({ vlan: draw.integer(1, 3) }, 0.15) },
  }
}

export function newerNetworkFields(draw: Draw) {
  const pools = draw.reads.numberPoolPage(['vlan'], FIRST_PAGE)
  const vlans = pools.flatMap(({ id }) => draw.reads.numberPage(id, FIRST_PAGE))
  return {
    ...draw.newer(() => ({ allUsable: draw.chance(0.6) }), 0.45),
    ...draw.newer(() => ({ vlanClaimId: draw.id(vlans) }), vlans.length > 0 ? 0.6 : 0.02),
  }
}

export function hasNetboxFields({ reads }: Draw): boolean {
  return (reads.cluster()?.commandVersion ?? 1) >= READ_BACK_VERSION
}

export function netboxFields(draw: Draw) {
  if (!hasNetboxFields(draw) || !draw.chance(0.1)) return {}
  const fields = { description: draw.text(), tags: ['tenant=block'], customFields: {} }
  const aggregate = draw.rarely('[]', draw.oneOf(null, aggregateText(fields)))
  return { aggregate, tags: ['rir=ripe'], scopeSite: draw.oneOf(null, 'hq') }
}

export function reservationDetails(draw: Draw): NonNullable<ReservationChanges> {
  return draw.some({
    hostname: hostname(draw, draw.text()),
    mac: draw.rarely('none', draw.oneOf(null, '02:00:00:00:00:01')),
    owner: draw.text(),
    ...labels(draw),
    customFields: customFieldChanges(draw),
  })
}

export function regionFacts(draw: Draw): RegionFacts {
  return { name: draw.name(), owner: draw.text(), ...labels(draw) }
}

export function holdHours(draw: Draw): number {
  return draw.rarely(-1, draw.oneOf(0, 0, 1, 24, 100, 100))
}

/** More than any command may list. */
export function tooManyIds(): number[] {
  return Array.from({ length: COMMAND_ROWS_MAX + 1 }, (_, index) => index + 1)
}
