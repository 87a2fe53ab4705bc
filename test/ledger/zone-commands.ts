// Builders of the commands for DNS zones and records.
import type { Command, DnsRecord } from '../../src/ledger/index.js'

export type ZoneChanges = Command<'zone.create'>['set']

export function zone(name: string, set: ZoneChanges = {}) {
  return { type: 'zone.create', name, set } as const
}

export function editZone(name: string, set: ZoneChanges, ifRevision: number | null = null) {
  return { type: 'zone.update', name, ifRevision, set } as const
}

export function deleteZone(name: string) {
  return { type: 'zone.delete', name, ifRevision: null } as const
}

export function record(
  name: string,
  recordType: DnsRecord['type'],
  data: string,
  zone = 'corp.example',
) {
  return { type: 'record.create', zone, name, recordType, data } as const
}

export function deleteRecord(id: number, zone = 'corp.example') {
  return { type: 'record.delete', zone, id } as const
}

export function rename(id: number, hostname: string | null) {
  return { type: 'allocation.update', id, ifRevision: null, set: { hostname } } as const
}
