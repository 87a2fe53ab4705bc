// Builders of the commands for DNS zones and records.

import type { Command, CustomFields, DnsRecord } from '../../src/ledger/index.js'
import { allocate } from './world.js'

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

export function editRecord(
  id: number,
  set: Command<'record.update'>['set'],
  zone = 'corp.example',
  ifRevision: number | null = null,
) {
  return { type: 'record.update', zone, id, ifRevision, set } as const
}

export function hostWith(
  networkId: number,
  ip: string,
  hostname: string,
  customFields: CustomFields,
) {
  return { ...allocate(networkId, { ip }, { hostname }), facts: { customFields } }
}
