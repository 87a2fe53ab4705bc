// The export entries of DNS zones: their settings, their records, and what allocations publish in them.
import type { Entry } from '../../export/index.js'
import {
  type Allocation,
  type DnsRecord,
  formatSecondary,
  recordsOf,
  type Vrf,
  type Zone,
} from '../../ledger/index.js'
import type { Reads } from '../../store/index.js'
import { allPages } from '../all-pages.js'
import type { ExportSelection } from './entries.js'

export function* zoneEntries(
  reads: Reads,
  { kinds, zones, vrf: onlyVrf, filter }: ExportSelection,
): Generator<Entry | null, void, void> {
  for (const zone of zones) {
    // A grant on a zone alone does not show its VRF.
    const vrf = reads.vrf(zone.vrfId)
    if (onlyVrf !== null && zone.vrfId !== onlyVrf.id) continue
    const entry = zoneEntry(vrf, zone)
    yield kinds.has('zone') && filter.other(entry) ? entry : null
    if (!kinds.has('record')) continue
    for (const record of allPages(page => reads.names.recordPage(zone.id, page))) {
      const entry = recordEntry(vrf, zone, record)
      yield filter.other(entry) ? entry : null
    }
  }
}

export function publishedEntries(reads: Reads, zone: Zone, allocation: Allocation): Entry[] {
  return recordsOf(allocation, reads.zones(), reads.names.hasCname)
    .filter(record => record.zone.id === zone.id)
    .map(({ name, type, data }) => ({ entry: 'record', name, type, data }))
}

function zoneEntry(vrf: Vrf | null, zone: Zone): Entry {
  const { name, networks, ttl, ns, contact, secondaries, tsigKey } = zone
  return {
    ...{ entry: 'zone', vrf: vrf?.name, zone: name },
    ...(networks.length > 0 && { networks }),
    ...{ ttl, ns, contact },
    ...(secondaries.length > 0 && { secondaries: secondaries.map(formatSecondary) }),
    tsig_key: tsigKey ?? undefined,
  }
}

function recordEntry(vrf: Vrf | null, zone: Zone, { name, type, data }: DnsRecord): Entry {
  // A target without any dot would be read as relative to the zone.
  const dot = /^(?:CNAME|MX|SRV)$/.test(type) && !data.includes('.') ? '.' : ''
  return { entry: 'record', vrf: vrf?.name, zone: zone.name, name, type, data: data + dot }
}
