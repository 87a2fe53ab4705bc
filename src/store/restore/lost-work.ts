// What a new cluster must allow for, since the lost one went on after this state: DHCP clients have addresses and DNS
// secondaries have serials that the state knows nothing of.
import {
  type AckingScope,
  bytesToAddress,
  type ClusterIdentity,
  dhcpOf,
  type LostRange,
  longestLeaseSeconds,
  networkRange,
  serialFromClock,
  serialOffsetOf,
  unrecordedAcksFrom,
} from '../../ledger/index.js'
import { downtimeMsOf } from '../../raft/index.js'
import type { Database } from '../open.js'
import type { SqliteRows } from '../rows.js'
import { HOST_SETTINGS } from '../tables/dhcp-rows.js'

/** The lost cluster's last entry in this state, and the wall clock. */
export type Loss = {
  readonly cluster: ClusterIdentity
  readonly index: number
  readonly stampMs: number
  readonly nowMs: number
}

function readScopes(db: Database): AckingScope[] {
  return db
    .prepare<[], { id: number; dhcp: string; first: Buffer; prefixLength: number }>(
      'SELECT id, dhcp, first, prefix_length AS prefixLength FROM networks WHERE dhcp IS NOT NULL ORDER BY id',
    )
    .all()
    .map(network => ({
      networkId: network.id,
      ...networkRange({ ...network, family: 4, first: bytesToAddress(network.first) }),
      leaseSeconds: longestLeaseSeconds(dhcpOf(network)),
    }))
}

function readLongestHostSeconds(db: Database): number | null {
  const sql = `SELECT max(${HOST_SETTINGS} ->> '$.leaseSeconds') FROM claims WHERE status = 0`
  return db.prepare<[], number | null>(sql).pluck().get() ?? null
}

/** @param earlier those of an earlier restore, whose scopes may be off by now */
function readServedRanges(db: Database, earlier: readonly LostRange[]): LostRange[] {
  type Row = { networkId: number; vrfId: number; first: Buffer; last: Buffer; dhcp: string }
  const served = db
    .prepare<[], Row>(
      `SELECT networks.id AS networkId, ranges.vrf_id AS vrfId, ranges.first, ranges.last, dhcp
       FROM networks, json_each(dhcp, '$.rangeIds') AS served JOIN ranges ON ranges.id = served.value
       WHERE dhcp IS NOT NULL ORDER BY ranges.id`,
    )
    .all()
    .map(row => ({
      networkId: row.networkId,
      vrfId: row.vrfId,
      first: Number(bytesToAddress(row.first)),
      last: Number(bytesToAddress(row.last)),
      leaseSeconds: longestLeaseSeconds(dhcpOf(row)),
    }))
  return [...new Map([...earlier, ...served].map(one => [JSON.stringify(one), one])).values()]
}

export function lostDhcpWork(
  db: Database,
  { cluster, index, stampMs, nowMs }: Loss,
  lastAllocationId: number,
): Pick<ClusterIdentity, 'lostLeases' | 'unrecordedAcks'> {
  const { addedMs = 0, setBackMs = null } = cluster.time ?? {}
  // What the first leader will stamp its entries with. A gap that it takes for a wrong clock is corrected later.
  const sinceMs = stampMs + downtimeMsOf(nowMs - addedMs - stampMs, { stampMs, setBackMs })
  const scopes = readScopes(db)
  const ranges = readServedRanges(db, cluster.lostLeases?.ranges ?? [])
  const lostLeases = {
    sinceMs,
    resumed: [],
    scopes: scopes.map(({ networkId, leaseSeconds }) => [networkId, leaseSeconds] as const),
    ...(ranges.length > 0 && { ranges }),
    backup: { revision: index, lastId: lastAllocationId },
  }
  const hostSeconds = readLongestHostSeconds(db)
  const unrecordedAcks = {
    ...unrecordedAcksFrom(cluster, sinceMs + addedMs, scopes),
    ...(hostSeconds !== null && { hostSeconds }),
  }
  return unrecordedAcks.scopes.length === 0 ? { lostLeases } : { lostLeases, unrecordedAcks }
}

/**
 * Secondaries may have names that this state never had, so no difference would bring them here.
 * @returns the offset for zones that are added later, as the lost cluster may have served them too
 */
export function restartZones(rows: SqliteRows, { cluster, index, nowMs }: Loss): number {
  const revision = rows.state.appliedIndex
  const offsetAfter = ({ serialOffset }: { readonly serialOffset?: number }): number => {
    const last = { changed: index, ...(serialOffset !== undefined && { serialOffset }) }
    return serialOffsetOf(serialFromClock(last, nowMs), revision)
  }
  for (const zone of rows.zones.all())
    rows.zones.save({
      ...zone,
      changed: revision,
      floor: revision,
      serialOffset: offsetAfter(zone),
    })
  return offsetAfter(cluster)
}
