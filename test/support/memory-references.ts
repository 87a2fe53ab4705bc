// The references that a ledger loads at startup, derived from rows in memory.
import {
  type Allocation,
  type DnsRecord,
  hostSettingsOf,
  type StoredReference,
  serversOf,
  type Zone,
} from '../../src/ledger/index.js'

export function* storedReferences(
  zones: readonly Zone[],
  records: readonly DnsRecord[],
  allocations: readonly Allocation[],
): Generator<StoredReference> {
  const vrfIds = new Map(zones.map(({ id, vrfId }) => [id, vrfId]))
  for (const { zoneId, type, data } of records)
    if (type === 'A' || type === 'AAAA') yield [vrfIds.get(zoneId) as number, data]
  for (const host of allocations.filter(({ status }) => status === 'allocated'))
    for (const ip of serversOf(hostSettingsOf(host))) yield [host.vrfId, ip]
}
