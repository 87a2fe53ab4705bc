// Checks pools: names and ids are unique, numbers are in range and allocated once, and no pending deletion refers to a
// live pool. A deletion is pending while a deleted pool's claims are still being released.
// In the SQL, kind 2 is a block and status 0 is live. Messages call a block's `block_id` its "number".
import {
  DEFAULT_VRF_ID,
  type Network,
  type NumberPool,
  type PendingPoolDeletion,
} from '../../ledger/index.js'
import { readAll } from '../ledger-image.js'
import type { Database } from '../open.js'
import { storedTables } from '../records/stored-tables.js'
import { readDeletions } from '../tables/deletion-rows.js'
import type { Findings } from './findings.js'
import { IdSet } from './id-set.js'

export function checkPools(db: Database, findings: Findings): void {
  const networks = readAll(db, storedTables.networks)
  const numberPools = readAll(db, storedTables.numberPools)
  const deletions = readDeletions(db)
  checkAddressPools(networks, findings)
  checkBlocks(db, findings)
  checkNames('number pools', numberPools, findings)
  checkDeletions(deletions, { networks, numberPools }, findings)
  const deletedPools = deletions.flatMap(deletion =>
    deletion.kind === 'number-pool' ? [deletion.pool] : [],
  )
  checkNumbers(db, [...numberPools, ...deletedPools], findings)
}

function checkAddressPools(networks: readonly Network[], findings: Findings): void {
  const pools = networks.flatMap(({ pool }) => (pool === null ? [] : [pool]))
  checkNames('pools', pools, findings)
  findDuplicates(
    pools.map(({ id }) => id),
    id => findings.add('pools', `Two pools have the id ${id}.`),
  )
  for (const { id, vrfId, pool } of networks) {
    if (pool === null || vrfId === DEFAULT_VRF_ID) continue
    findings.add('pools', `Network ${id} has a pool and lies in VRF ${vrfId}.`)
  }
}

function checkBlocks(db: Database, findings: Findings): void {
  // GROUP BY would sort every block that was ever released in memory.
  const blockIds = db.prepare<[], number>(
    `SELECT block_id FROM claims WHERE block_id IS NOT NULL
     UNION ALL SELECT block_id FROM past_allocations WHERE block_id IS NOT NULL`,
  )
  const seen = new IdSet()
  const reported = new IdSet()
  for (const id of blockIds.pluck().iterate()) {
    if (!seen.add(id) && reported.add(id))
      findings.add('pools', `Two blocks have the number ${id}.`)
  }
  const blocksWithoutId = db.prepare<[], number>(
    `SELECT claims.id FROM claims JOIN networks ON networks.id = claims.network_id
     WHERE claims.kind = 2 AND claims.status = 0 AND claims.block_id IS NULL
       AND networks.pool_id IS NOT NULL`,
  )
  for (const id of blocksWithoutId.pluck().iterate()) {
    findings.add('pools', `Allocation ${id} is a block of a pool and has no number of its own.`)
  }
  const nonBlocksWithId = db.prepare<[], number>(
    `SELECT id FROM claims WHERE kind <> 2 AND block_id IS NOT NULL
     UNION ALL SELECT id FROM past_allocations WHERE kind <> 2 AND block_id IS NOT NULL`,
  )
  for (const id of nonBlocksWithId.pluck().iterate()) {
    findings.add('pools', `Allocation ${id} has the number of a block but is not a block.`)
  }
}

function checkDeletions(
  deletions: readonly PendingPoolDeletion[],
  live: { readonly networks: readonly Network[]; readonly numberPools: readonly NumberPool[] },
  findings: Findings,
): void {
  const networkIds = new Set(live.networks.map(({ id }) => id))
  const poolIds = new Set(live.numberPools.map(({ id }) => id))
  for (const deletion of deletions) {
    const [noun, id, exists] =
      deletion.kind === 'network'
        ? ['Network', deletion.networkId, networkIds.has(deletion.networkId)]
        : ['Number pool', deletion.pool.id, poolIds.has(deletion.pool.id)]
    if (exists) findings.add('pools', `${noun} ${id} exists, but its deletion is under way.`)
  }
}

/** @param pools includes deleted pools that still have numbers */
function checkNumbers(db: Database, pools: readonly NumberPool[], findings: Findings): void {
  const poolRanges = pools.map(pool => [
    pool.id,
    numberSpaceKey(pool),
    pool.rangeStart,
    pool.rangeEnd,
  ])
  const violations = db.prepare<[string], NumberViolation>(
    `WITH pools AS MATERIALIZED (
       SELECT json_extract(value, '$[0]') AS id, json_extract(value, '$[1]') AS space,
              json_extract(value, '$[2]') AS range_start, json_extract(value, '$[3]') AS range_end
       FROM json_each(?)),
     numbers AS (
       SELECT number_claims.id, pool_id, number_claims.value AS number, space,
              number_claims.value BETWEEN range_start AND range_end AS inside,
              lag(number_claims.id) OVER (
                PARTITION BY space, number_claims.value ORDER BY number_claims.id) AS other
       FROM number_claims LEFT JOIN pools ON pools.id = pool_id)
     SELECT id, pool_id AS poolId, number, space, inside, other FROM numbers
     WHERE space IS NULL OR inside = 0 OR other IS NOT NULL ORDER BY id`,
  )
  for (const violation of violations.iterate(JSON.stringify(poolRanges)))
    reportNumber(violation, findings)
}

/** `space` is null if the pool does not exist. `other` is the id of another claim on the same number. */
type NumberViolation = {
  readonly id: number
  readonly poolId: number
  readonly number: number
  readonly space: string | null
  readonly inside: number | null
  readonly other: number | null
}

function reportNumber(
  { id, poolId, number, space, inside, other }: NumberViolation,
  findings: Findings,
) {
  const subject = `Number ${id} (${number} of number pool ${poolId})`
  if (space === null) findings.add('placement', `${subject} lies in no pool.`)
  else if (other !== null) findings.add('overlap', `${subject} is taken by number ${other} too.`)
  if (inside === 0) findings.add('placement', `${subject} lies outside its pool.`)
}

/** Pools with the same key share a number space, in which each number may be allocated only once. */
function numberSpaceKey({ kind, format, administrator }: NumberPool): string {
  return JSON.stringify([kind, format, administrator])
}

function checkNames(
  noun: string,
  pools: readonly { readonly name: string }[],
  findings: Findings,
): void {
  findDuplicates(
    pools.map(({ name }) => name),
    name => findings.add('pools', `Two ${noun} have the name ${JSON.stringify(name)}.`),
  )
}

function findDuplicates<T>(values: readonly T[], onDuplicate: (value: T) => void): void {
  const seen = new Set<T>()
  for (const value of values) {
    if (seen.has(value)) onDuplicate(value)
    seen.add(value)
  }
}
