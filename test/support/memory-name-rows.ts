// NameRows by a scan of all claims and records.
import {
  type Allocation,
  type DnsRecord,
  HOST_NAMING_TYPES,
  NAMESAKES_MAX,
  type NameRows,
  publishedKeyOf,
} from '../../src/ledger/index.js'

export function memoryNameRows(
  allocations: () => readonly Allocation[],
  records: () => readonly DnsRecord[],
): NameRows {
  const claimKey = (claim: Allocation) =>
    (claim.status === 'allocated' && publishedKeyOf(claim)) || ''
  const recordKey = ({ nameKey }: DnsRecord) => nameKey
  const ofZone = (id: number) => records().filter(({ zoneId }) => zoneId === id)
  return {
    claimsNamed: key => allocations().filter(claim => claimKey(claim) === key),
    claimsBelow: (key, afterKey = '') =>
      below(allocations(), claimKey, key).filter(claim => claimKey(claim) > afterKey),
    claimsNamedByOthers: (networkId, first, last, userIds) =>
      allocations()
        .filter(claim => claim.networkId === networkId && claimKey(claim) !== '')
        .filter(claim => first <= claim.first && claim.first <= last)
        .filter(
          ({ details, creatorId }) =>
            details?.dhcp ||
            details?.namedBy !== undefined ||
            (creatorId !== undefined && !userIds.includes(creatorId)),
        ),
    recordsNamed: key => records().filter(record => recordKey(record) === key),
    briefsNamed: key => records().filter(record => recordKey(record) === key),
    recordsBelow: key => below(records(), recordKey, key),
    otherClaimsNamed: (keys, exceptId) =>
      [...keys]
        .sort()
        .flatMap(key =>
          allocations().filter(claim => claimKey(claim) === key && claim.id !== exceptId),
        )
        .slice(0, NAMESAKES_MAX),
    recordsTo: (type, data, limit) =>
      records()
        .filter(record => record.type === type && record.data === data)
        .slice(0, limit),
    recordsNaming: (target, limit) =>
      records()
        .filter(record => targetOf(record) === target)
        .slice(0, limit),
    hasType: type => records().some(record => record.type === type),
    recordPage: (zoneId, { afterId, limit }) =>
      ofZone(zoneId)
        .filter(({ id }) => id > afterId)
        .slice(0, limit),
    recordCount: zoneId => ofZone(zoneId).length,
    zoneIdsWithRecords: () =>
      [...new Set(records().map(({ zoneId }) => zoneId))].sort((a, b) => a - b),
    hasCname: name => records().some(record => record.name === name && record.type === 'CNAME'),
  }
}

function targetOf({ type, data }: DnsRecord): string | undefined {
  if (!HOST_NAMING_TYPES.includes(type)) return undefined
  return data.split(' ').at(type === 'SVCB' || type === 'HTTPS' ? 1 : -1)
}

/** @param rows in id order */
function below<Row>(rows: readonly Row[], keyOf: (row: Row) => string, key: string): Row[] {
  return rows
    .filter(row => keyOf(row).startsWith(`${key}.`))
    .sort((a, b) => Number(keyOf(a) > keyOf(b)) - Number(keyOf(a) < keyOf(b)))
}
