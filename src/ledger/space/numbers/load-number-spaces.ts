// Rebuilds the in-memory number pools (VLANs, ASNs, RTs, RDs) from the database at startup, in batches.
// O(n log n) in claims (allocated numbers).
import { assert } from '../../../lib/index.js'
import type { NumberPool, PendingPoolDeletion } from '../../core/entities.js'
import type { LedgerImage } from '../../core/ports.js'
import { LoadBatchCounter } from '../load-batch-counter.js'
import type { NumberSpaces } from './number-spaces.js'

/** Fills empty number spaces; yields after every batch. @param image the stored rows, as read at startup */
export function* loadNumberSpaces(
  spaces: NumberSpaces,
  image: Pick<LedgerImage, 'numberPools' | 'numberClaims' | 'deletions'>,
): Generator<void, void, void> {
  const batch = new LoadBatchCounter()
  for (const pool of image.numberPools) {
    spaces.addPool(pool)
    if (batch.isFull()) yield
  }
  // A deleted pool's numbers are released gradually, so some may still be allocated.
  const deleted = deletedPools(image.deletions)
  for (const { id, poolId, value } of image.numberClaims()) {
    const pool = spaces.pool(poolId) ?? deleted.get(poolId)
    assert(pool !== undefined, `live number claim ${id} lies in no pool`)
    spaces.claim(pool, value)
    if (batch.isFull()) yield
  }
}

function deletedPools(deletions: readonly PendingPoolDeletion[]): ReadonlyMap<number, NumberPool> {
  const pools = new Map<number, NumberPool>()
  for (const deletion of deletions) {
    if (deletion.kind === 'number-pool') pools.set(deletion.pool.id, deletion.pool)
  }
  return pools
}
