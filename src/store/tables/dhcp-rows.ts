// The queries that DHCP runs on allocations (the `claims` table). In the SQL, status 0 is live, and the kinds are 0 for
// an address, 1 for a run and 2 for a block. The `DhcpRows` interface documents the methods.

import {
  type AddressRange,
  type Allocation,
  type DhcpRows,
  holderKinds,
} from '../../ledger/index.js'
import { IMPORTED_TAG } from '../../lib/index.js'
import type { Database, Statement } from '../open.js'
import { blobOf } from './address-blob.js'
import { ALLOCATION_COLUMNS, type AllocationRaw, allocationFromRaw } from './allocation-row.js'

/**
 * The `details` column is a JSON array, and these expressions select its fields by position; see `detailsToRaw`.
 * `SHARED` is the field `shared`, and `LEASE` is the field `dhcp`, which is set only on DHCP leases.
 */
export const [SHARED, LEASE] = [`details ->> '$[6]'`, `details ->> '$[7]'`]
export const [HOST_SETTINGS, OTHER_MACS] = [`details ->> '$[16]'`, `details ->> '$[17]'`]
const PROMISES = `details ->> '$[8]'`
const IS_NAMED = `details ->> '$[10]'`
const PROMISED_UNTIL = `details ->> '$[8][0][1]'`
/**
 * Matches the tag as a whole element of the JSON array. The same text inside another tag does not match, because its
 * opening quote would follow a backslash rather than `[` or `,`.
 */
const HAS_IMPORTED_TAG = `(instr(tags, '["${IMPORTED_TAG}"') OR instr(tags, ',"${IMPORTED_TAG}"'))`
const IMPORTED = `INDEXED BY claims_imported WHERE network_id = ? AND status = 0
  AND instr(tags, '"${IMPORTED_TAG}"') > 0 AND ${HAS_IMPORTED_TAG} AND ${LEASE} IS NULL AND ${SHARED} IS NULL
  AND ${HOST_SETTINGS} IS NULL AND ${OTHER_MACS} IS NULL`
/**
 * The /16 of an IPv4 address: the first 14 of its 16 stored bytes. The index `claims_leased` groups leases by this
 * prefix, and orders them by id rather than by address within each group.
 */
const slash16Of = (address: string) => `substr(${address}, 1, 14)`
const LEASED = `claims INDEXED BY claims_leased WHERE network_id = @networkId AND ${LEASE} IS NOT NULL`
/** For a range up to this size, reading all its claims is cheaper than scanning all the leases in its /16. */
const SMALL_RANGE_SIZE = 2048n

type Count = Statement<[{ networkId: number; first: Uint8Array; last: Uint8Array }], number>
type Select<Parameters extends unknown[]> = Statement<Parameters, AllocationRaw>

/**
 * Selects the live claims that have `@mac` as their primary MAC or as an additional one. Both SELECTs return their rows
 * in index order, so SQLite merges them without sorting.
 */
export function anyMacSql(condition: string, order: 'id' | 'network_id, id'): string {
  return `SELECT ${ALLOCATION_COLUMNS} FROM claims INDEXED BY claims_by_mac WHERE status = 0 AND mac = @mac ${condition}
    UNION ALL SELECT ${ALLOCATION_COLUMNS} FROM other_macs CROSS JOIN claims NOT INDEXED USING (network_id, id)
    WHERE other_mac = @mac ${condition} ORDER BY ${order} LIMIT @limit`
}
export type MacQuery = { mac: string; limit: number; networkId?: number; id?: number }

export class SqliteDhcpRows implements DhcpRows {
  readonly #withMac: Select<[number, string, number]>
  readonly #withAnyMac: Select<[MacQuery]>
  readonly #anywhereWithMac: Select<[MacQuery]>
  readonly #otherMacs: Record<'add' | 'remove', Statement<[string, number, number]>>
  readonly #servers: Record<'add' | 'remove', Statement<[string, number, number]>>
  readonly #networksNaming: Statement<[string], number>
  readonly #hostIdsNaming: Statement<[string, number], number>
  readonly #nextServer: Statement<[string], string>
  /**
   * False as long as no host's DHCP settings name a router or server, which saves a query for each lease. A stale
   * `true` only costs that query, so the flag is never reset and needs no rollback.
   */
  #mayHaveServers: boolean
  readonly #clientNamed: Select<[string, number]>
  readonly #withClients: Select<[number, number]>
  readonly #lastPromised: Select<[number]>
  readonly #firstLease: Select<[{ networkId: number }]>
  readonly #leaseCount: Statement<[number], number>
  readonly #leaseCountIn: Record<'small' | 'large', Count>
  readonly #imported: Record<'scopes' | 'leases', Select<[number, number]>>

  constructor(db: Database) {
    const select = <P extends unknown[]>(clauses: string) =>
      db.prepare(`SELECT ${ALLOCATION_COLUMNS} FROM claims ${clauses}`).raw() as Select<P>
    this.#withMac = select(
      'INDEXED BY claims_by_mac WHERE status = 0 AND network_id = ? AND mac = ? ORDER BY id LIMIT ?',
    )
    const byMac = (sql: string) => db.prepare(sql).raw() as Select<[MacQuery]>
    this.#withAnyMac = byMac(anyMacSql('AND network_id = @networkId', 'id'))
    this.#anywhereWithMac = byMac(anyMacSql('', 'network_id, id'))
    this.#otherMacs = {
      add: db.prepare('INSERT INTO other_macs VALUES (?, ?, ?)'),
      remove: db.prepare(
        'DELETE FROM other_macs WHERE other_mac = ? AND network_id = ? AND id = ?',
      ),
    }
    this.#servers = {
      add: db.prepare('INSERT OR IGNORE INTO host_servers VALUES (?, ?, ?)'),
      remove: db.prepare('DELETE FROM host_servers WHERE ip = ? AND network_id = ? AND id = ?'),
    }
    this.#networksNaming = db
      .prepare<[string], number>('SELECT DISTINCT network_id FROM host_servers WHERE ip = ?')
      .pluck()
    this.#hostIdsNaming = db
      .prepare<[string, number], number>(
        'SELECT id FROM host_servers WHERE ip = ? ORDER BY network_id, id LIMIT ?',
      )
      .pluck()
    this.#nextServer = db
      .prepare<[string], string>('SELECT ip FROM host_servers WHERE ip > ? ORDER BY ip LIMIT 1')
      .pluck()
    this.#mayHaveServers =
      db.prepare(`SELECT 1 FROM host_servers WHERE ip > '' LIMIT 1`).get() !== undefined
    this.#clientNamed = select(
      `INDEXED BY claims_by_client_name WHERE status = 0 AND name_key = ? AND mac IS NOT NULL
         AND ${LEASE} IS NOT NULL AND ${IS_NAMED} IS NULL ORDER BY id LIMIT ?`,
    )
    this.#withClients = select(
      `INDEXED BY claims_with_client WHERE network_id = ? AND (mac IS NOT NULL OR ${PROMISES} IS NOT NULL)
         AND ${LEASE} IS NULL ORDER BY first LIMIT ?`,
    )
    this.#lastPromised = select(
      `INDEXED BY claims_by_promise WHERE network_id = ? AND ${PROMISED_UNTIL} IS NOT NULL
         AND ${LEASE} IS NULL ORDER BY ${PROMISED_UNTIL} DESC, id DESC LIMIT 1`,
    )
    this.#firstLease = select(
      `WHERE id = (SELECT id FROM (SELECT id, min(first) FROM ${LEASED}
         AND ${slash16Of('first')} = (SELECT ${slash16Of('first')} FROM ${LEASED} ORDER BY 1 LIMIT 1)))`,
    )
    // The holder of a lease has a name that starts with `dhcp/`. The range selects that prefix, because `0` is the
    // character after `/` in ASCII.
    this.#leaseCount = db
      .prepare(
        `SELECT count(*) FROM holders INDEXED BY holders_by_place
         WHERE place_id = ? AND name > 'dhcp/' AND name < 'dhcp0' AND kind = ${holderKinds.codeOf('allocation')}`,
      )
      .pluck() as Statement<[number], number>
    const count = (leases: string) =>
      db
        .prepare(`SELECT count(*) FROM ${leases} AND first BETWEEN @first AND @last AND status = 0`)
        .pluck() as Count
    this.#leaseCountIn = {
      small: count(LEASED.replace('claims_leased', 'claims_by_address')),
      large: count(
        `${LEASED} AND ${slash16Of('first')} BETWEEN ${slash16Of('@first')} AND ${slash16Of('@last')}`,
      ),
    }
    const imported = (which: string) =>
      select<[number, number]>(`${IMPORTED} AND ${which} ORDER BY first LIMIT ?`)
    this.#imported = {
      scopes: imported('kind <> 2 AND mac IS NULL AND expires_ms IS NULL'),
      leases: imported('kind = 0 AND mac IS NOT NULL AND expires_ms IS NOT NULL'),
    }
  }

  withMac(networkId: number, mac: string, limit: number): Allocation[] {
    return this.#withMac.all(networkId, mac, limit).map(allocationFromRaw)
  }

  withAnyMac(networkId: number, mac: string, limit: number): Allocation[] {
    return this.#withAnyMac.all({ networkId, mac, limit }).map(allocationFromRaw)
  }

  indexHost(
    how: 'add' | 'remove',
    { id, networkId }: Pick<Allocation, 'id' | 'networkId'>,
    { otherMacs, servers }: Record<'otherMacs' | 'servers', readonly string[]>,
  ): void {
    for (const mac of otherMacs) this.#otherMacs[how].run(mac, networkId, id)
    for (const ip of servers) this.#servers[how].run(ip, networkId, id)
    this.#mayHaveServers ||= servers.length > 0
  }

  networksNaming(ip: string): number[] {
    return this.#mayHaveServers ? this.#networksNaming.all(ip) : []
  }

  hostIdsNaming(ip: string, limit: number): number[] {
    return this.#mayHaveServers ? this.#hostIdsNaming.all(ip, limit) : []
  }

  /**
   * Seeks to each distinct address in turn instead of scanning, because thousands of hosts may name the same server.
   */
  namedServers(prefix: string, limit: number): string[] {
    const found: string[] = []
    while (this.#mayHaveServers && found.length < limit) {
      const next = this.#nextServer.get(found.at(-1) ?? prefix)
      if (!next?.startsWith(prefix)) break
      found.push(next)
    }
    return found
  }

  anywhereWithMac(mac: string, limit: number): Allocation[] {
    return this.#anywhereWithMac.all({ mac, limit }).map(allocationFromRaw)
  }

  clientNamed(key: string, limit: number): Allocation[] {
    return this.#clientNamed.all(key, limit).map(allocationFromRaw)
  }

  withClients(networkId: number, limit: number): Allocation[] {
    return this.#withClients.all(networkId, limit).map(allocationFromRaw)
  }

  lastPromised(networkId: number): Allocation | null {
    const raw = this.#lastPromised.get(networkId)
    return raw === undefined ? null : allocationFromRaw(raw)
  }

  firstLease(networkId: number): Allocation | null {
    const raw = this.#firstLease.get({ networkId })
    return raw === undefined ? null : allocationFromRaw(raw)
  }

  leaseCount(networkId: number): number {
    return this.#leaseCount.get(networkId) ?? 0
  }

  leaseCountIn(networkId: number, { first, last }: AddressRange): number {
    const count = this.#leaseCountIn[last - first < SMALL_RANGE_SIZE ? 'small' : 'large']
    return count.get({ networkId, first: blobOf(first), last: blobOf(last) }) ?? 0
  }

  imported(networkId: number, what: 'scopes' | 'leases', limit: number): Allocation[] {
    return this.#imported[what].all(networkId, limit).map(allocationFromRaw)
  }
}
