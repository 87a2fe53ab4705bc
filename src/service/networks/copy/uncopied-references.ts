// Notes the records, zones and grants that name a source, and do not follow it to its copy.
import { Shift } from '../../../export/index.js'
import { type Cidr, cidrOfReverseName, parseAddress, type Zone } from '../../../ledger/index.js'
import type { Access } from '../../access.js'
import { zoneNetworksSeenBy, zonesSeenBy } from '../../dns/zones.js'
import { contains, overlaps } from '../../exports/selection.js'
import type { CopyNotes } from './notes.js'
import { cidrOf } from './places.js'
import { type CopyTerms, entriesOf } from './read-sources.js'

/** @throws the signal's reason */
export async function noteFollowers(
  access: Access,
  terms: CopyTerms,
  notes: CopyNotes,
  signal: AbortSignal,
): Promise<void> {
  const { vrf, pairs } = terms
  const shift = new Shift(pairs)
  const isInSource = (cidr: Cidr | null) =>
    cidr !== null && pairs.some(({ from }) => contains(from, cidr))
  const records = entriesOf(access, { vrf, cidr: null, kinds: ['record'] }, signal)
  for await (const { name, type, data } of records) {
    const address = type === 'A' || type === 'AAAA' ? parseAddress(String(data)) : null
    const isOfSource = address
      ? shift.address(address)
      : isInSource(cidrOfReverseName(String(name)))
    if (isOfSource) notes.count('row-copy-records')
  }
  // Only admins see grants.
  const grants =
    access.rights?.permits('admin') === false ? [] : access.view.reads.identities().grants()
  for (const { scope } of grants)
    if (scope.cidr !== null && scope.id === vrf.id && isInSource(cidrOf('grant', scope.cidr)))
      notes.count('row-copy-grants')
  noteZones(access, terms, notes)
}

function noteZones(access: Access, { vrf, pairs }: CopyTerms, notes: CopyNotes): void {
  const zones = zonesSeenBy(access).filter(({ vrfId }) => vrfId === vrf.id)
  const forward = (zone: Zone) => zoneNetworksSeenBy(access, zone).map(text => cidrOf('zone', text))
  const reverse = (zone: Zone) => [cidrOfReverseName(zone.name) ?? []].flat()
  for (const cidrsOf of [forward, reverse]) {
    const published = zones.flatMap(cidrsOf)
    for (const zone of zones)
      for (const cidr of cidrsOf(zone))
        for (const { from, to } of pairs.filter(pair => overlaps(pair.from, cidr))) {
          const first = cidr.first - from.first + to.first
          const copy = contains(from, cidr) ? { ...cidr, first } : to
          if (!published.some(one => contains(one, copy))) notes.list('row-copy-zones', zone.name)
        }
  }
}
