// Indexed keyset pagination in id order. Used for single pages on the main thread, and by scans. The `claims` table
// holds allocations that are live or on hold, and `past_allocations` the others. In the SQL, status 0 is live, a claim
// of kind 2 is a block, and a row of kind 0 in `deletions` is a deleted network.
import {
  type Allocation,
  type Network,
  type NumberClaim,
  type NumberKind,
  type NumberPool,
  numberKinds,
} from '../../ledger/index.js'
import type { Database, Statement } from '../open.js'
import { type PreparedSelect, RecordReader } from '../records/record-table.js'
import { storedTables } from '../records/stored-tables.js'
import {
  ALLOCATION_COLUMNS,
  type AllocationRaw,
  allocationFromRaw,
} from '../tables/allocation-row.js'
import {
  type DeletedPools,
  deletedPoolsReader,
  releasedIfNetworkDeleted,
} from '../tables/deletion-rows.js'
import { NUMBER_COLUMNS, type NumberRaw, numberClaimFromRaw } from '../tables/number-rows.js'
import type { AllocationFilter, PageRequest } from './reads.js'

/** Every status code in the `claims` table; 0 is live. */
const statuses = [0, 1, 2]
const NUMBER_KIND_COUNT = numberKinds.names.length
/** The number pool query always takes one parameter per kind. This fills the unused ones and matches nothing. */
const NO_KIND = -1
const POOL_ID_COLUMN = 1

export class PageQueries {
  /** The deleted networks and number pools whose claims have not been cleaned up yet. */
  readonly #deleted: () => DeletedPools
  readonly #networks: PreparedSelect<[number, number, number], Network>
  readonly #pools: PreparedSelect<[number, number], Network>
  readonly #live: Statement<[number, number], AllocationRaw>
  readonly #liveNotDeleted: Statement<[number, number], AllocationRaw>
  readonly #liveInNetwork: Statement<[number, number, number], AllocationRaw>
  readonly #all: Statement<[number, number, number], AllocationRaw>
  readonly #allInNetwork: Statement<number[], AllocationRaw>
  readonly #blocks: Statement<[number, number, number], AllocationRaw>
  readonly #blockCount: Statement<[number], number>
  readonly #numberCount: Statement<[number], number>
  readonly #numberPools: PreparedSelect<number[], NumberPool>
  readonly #numbers: Statement<[number, number, number], NumberRaw>
  readonly #numbersNamed: Statement<[number, string], NumberRaw>
  readonly #number: Statement<[number], NumberRaw>
  readonly #numberAt: Statement<[number, number], NumberRaw>

  constructor(db: Database) {
    const prepare = <P extends unknown[], Row>(sql: string) =>
      db.prepare<P, Row>(sql).raw() as Statement<P, Row>
    const prepareCount = (fromClause: string) =>
      db.prepare<[number], number>(`SELECT count(*) FROM ${fromClause}`).pluck() as Statement<
        [number],
        number
      >
    const prepareAllocations = <P extends unknown[]>(sql: string) => prepare<P, AllocationRaw>(sql)
    const select = `SELECT ${ALLOCATION_COLUMNS} FROM`
    this.#deleted = deletedPoolsReader(db)
    const networks = new RecordReader(db, storedTables.networks)
    this.#networks = networks.select(
      'INDEXED BY networks_by_vrf WHERE vrf_id = ? AND id > ? ORDER BY id LIMIT ?',
    )
    this.#pools = networks.select(
      'INDEXED BY networks_by_pool WHERE pool_id > ? ORDER BY pool_id LIMIT ?',
    )
    this.#live = prepareAllocations(
      `${select} claims WHERE status = 0 AND id > ? ORDER BY id LIMIT ?`,
    )
    this.#liveNotDeleted = prepareAllocations(
      `${select} claims WHERE status = 0 AND id > ?
         AND network_id NOT IN (SELECT id FROM deletions WHERE kind = 0) ORDER BY id LIMIT ?`,
    )
    this.#liveInNetwork = prepareAllocations(
      `${select} claims INDEXED BY claims_by_network
       WHERE network_id = ? AND status = 0 AND id > ? ORDER BY id LIMIT ?`,
    )
    this.#all = prepareAllocations(
      `${select} claims WHERE id > ?
       UNION ALL ${select} past_allocations WHERE id > ? ORDER BY id LIMIT ?`,
    )
    // One SELECT for each status, each in id order by the index; SQLite merges them.
    const selects = statuses.map(
      status => `${select} claims INDEXED BY claims_by_network
        WHERE network_id = ? AND status = ${status} AND id > ?`,
    )
    selects.push(`${select} past_allocations INDEXED BY past_allocations_by_network
      WHERE network_id = ? AND id > ?`)
    this.#allInNetwork = prepareAllocations(`${selects.join(' UNION ALL ')} ORDER BY id LIMIT ?`)
    this.#blocks = prepareAllocations(
      `${select} claims INDEXED BY claims_by_block
       WHERE network_id = ? AND kind = 2 AND status = 0 AND block_id > ? ORDER BY block_id LIMIT ?`,
    )
    this.#blockCount = prepareCount(
      `claims INDEXED BY claims_by_block
       WHERE network_id = ? AND kind = 2 AND status = 0 AND block_id > 0`,
    )
    const { columns, table } = storedTables.numberPools
    const ofKind = 'INDEXED BY number_pools_by_kind WHERE kind = ? AND id > ?'
    const kindSelects = Array(NUMBER_KIND_COUNT)
      .fill(ofKind)
      .join(` UNION ALL SELECT ${columns} FROM ${table} `)
    this.#numberPools = new RecordReader(db, storedTables.numberPools).select(
      `${kindSelects} ORDER BY id LIMIT ?`,
    )
    this.#numbers = prepare(
      `SELECT ${NUMBER_COLUMNS} FROM number_claims INDEXED BY number_claims_by_pool
       WHERE pool_id = ? AND id > ? ORDER BY id LIMIT ?`,
    )
    this.#numbersNamed = prepare(
      `SELECT ${NUMBER_COLUMNS} FROM number_claims INDEXED BY number_claims_by_pool
       WHERE pool_id = ? AND name = ? ORDER BY id`,
    )
    this.#number = prepare(`SELECT ${NUMBER_COLUMNS} FROM number_claims WHERE id = ?`)
    this.#numberAt = prepare(
      `SELECT ${NUMBER_COLUMNS} FROM number_claims INDEXED BY number_claims_by_value
       WHERE pool_id = ? AND value = ?`,
    )
    this.#numberCount = prepareCount(
      'number_claims INDEXED BY number_claims_by_pool WHERE pool_id = ?',
    )
  }

  networks(vrfId: number, { afterId, limit }: PageRequest): Network[] {
    return this.#networks.all(vrfId, afterId, limit)
  }

  /** Ordered and paged by the pools' ids. */
  pools({ afterId, limit }: PageRequest): Network[] {
    return this.#pools.all(afterId, limit)
  }

  /** Claims in a deleted network count as released, even before the `sweep` command updates their rows. */
  allocations({ networkId, ended }: AllocationFilter, page: PageRequest): Allocation[] {
    const { networks: deleted } = this.#deleted()
    if (ended) {
      const rows = this.#withEnded(networkId, page).map(allocationFromRaw)
      return deleted.size === 0 ? rows : rows.map(row => releasedIfNetworkDeleted(row, deleted))
    }
    if (networkId === null) {
      const live = deleted.size === 0 ? this.#live : this.#liveNotDeleted
      return live.all(page.afterId, page.limit).map(allocationFromRaw)
    }
    if (deleted.has(networkId)) return []
    return this.#liveInNetwork.all(networkId, page.afterId, page.limit).map(allocationFromRaw)
  }

  /** Live blocks of a pool, paged by blockId. */
  blocks(networkId: number, { afterId, limit }: PageRequest): Allocation[] {
    if (this.#deleted().networks.has(networkId)) return []
    return this.#blocks.all(networkId, afterId, limit).map(allocationFromRaw)
  }

  /** O(n) in the number of blocks. */
  blockCount(networkId: number): number {
    return this.#deleted().networks.has(networkId) ? 0 : (this.#blockCount.get(networkId) ?? 0)
  }

  numberPools(kinds: readonly NumberKind[], { afterId, limit }: PageRequest): NumberPool[] {
    const kindCodes = [...new Set(kinds)].map(kind => numberKinds.codeOf(kind))
    const codes = Array.from(
      { length: NUMBER_KIND_COUNT },
      (_, index) => kindCodes[index] ?? NO_KIND,
    )
    const parameters = codes.flatMap(code => [code, afterId])
    return this.#numberPools.all(...parameters, limit)
  }

  number(id: number): NumberClaim | null {
    return this.#unlessPoolDeleted(this.#number.get(id))
  }

  numbersNamed(poolId: number, name: string): NumberClaim[] {
    return this.#numbersNamed.all(poolId, name).flatMap(raw => this.#unlessPoolDeleted(raw) ?? [])
  }

  numberAt(poolId: number, value: number): NumberClaim | null {
    return this.#unlessPoolDeleted(this.#numberAt.get(poolId, value))
  }

  #unlessPoolDeleted(raw: NumberRaw | undefined): NumberClaim | null {
    if (raw === undefined || this.#deleted().numberPools.has(raw[POOL_ID_COLUMN])) return null
    return numberClaimFromRaw(raw)
  }

  /** Live claims of a number pool. */
  numbers(poolId: number, { afterId, limit }: PageRequest): NumberClaim[] {
    if (this.#deleted().numberPools.has(poolId)) return []
    return this.#numbers.all(poolId, afterId, limit).map(numberClaimFromRaw)
  }

  /** O(n) in the number of claims. */
  numberCount(poolId: number): number {
    return this.#deleted().numberPools.has(poolId) ? 0 : (this.#numberCount.get(poolId) ?? 0)
  }

  #withEnded(networkId: number | null, { afterId, limit }: PageRequest): AllocationRaw[] {
    if (networkId === null) return this.#all.all(afterId, afterId, limit)
    // One SELECT for each of the three statuses, and one for past allocations.
    const values = [networkId, afterId]
    return this.#allInNetwork.all(...values, ...values, ...values, ...values, limit)
  }
}
