// Finds misplaced claims: allocations, live or on hold, whose VRF is not their network's. Before command version 9, an
// allocation that was restored after its network had moved kept the old VRF.
import type { Allocation } from '../../ledger/index.js'
import type { Database } from '../open.js'
import type { PageRequest } from '../reads/reads.js'
import { ALLOCATION_COLUMNS, type AllocationRaw, allocationFromRaw } from './allocation-row.js'

/** The VRF of a claim's network, as SQL; NULL if the network was deleted. */
export const NETWORK_VRF_SQL = '(SELECT vrf_id FROM networks WHERE networks.id = claims.network_id)'

/** In id order. May read the whole table. */
export function readMisplacedClaims(db: Database, { afterId, limit }: PageRequest): Allocation[] {
  return db
    .prepare<[number, number], AllocationRaw>(
      `SELECT ${ALLOCATION_COLUMNS} FROM claims
       WHERE id > ? AND vrf_id <> ${NETWORK_VRF_SQL} ORDER BY id LIMIT ?`,
    )
    .raw()
    .all(afterId, limit)
    .map(allocationFromRaw)
}
