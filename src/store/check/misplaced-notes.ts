// Names the misplaced claims of a state: allocations whose VRF is not their network's. They are not damage, as the
// leader moves them (`allocations.repair`).
import { formatAddress } from '../../ledger/index.js'
import { type Database, openDatabase } from '../open.js'
import { readMisplacedClaims } from '../tables/misplaced-claims.js'

const NAMED_MAX = 100
const CACHE_BYTES = 2 << 20

/** `misplacedNotes` for a state file of the current schema. */
export function readMisplacedNotes(path: string): string[] {
  const db = openDatabase(path, { mode: 'read', cacheBytes: CACHE_BYTES })
  try {
    return misplacedNotes(db)
  } finally {
    db.close()
  }
}

/** Full sentences: one for each of the first hundred claims, and one more if there are others. */
export function misplacedNotes(db: Database): string[] {
  const claims = readMisplacedClaims(db, { afterId: 0, limit: NAMED_MAX + 1 })
  const vrfOf = db.prepare<[number], number>('SELECT vrf_id FROM networks WHERE id = ?').pluck()
  const notes = claims
    .slice(0, NAMED_MAX)
    .map(
      claim =>
        `Allocation ${claim.id} (${formatAddress(claim.family, claim.first)}) is recorded in VRF ${claim.vrfId}, but its network ${claim.networkId} is in VRF ${vrfOf.get(claim.networkId)}. It counts there, and the leader moves it there once all nodes are upgraded.`,
    )
  if (claims.length <= NAMED_MAX) return notes
  return [...notes, `The same is true of more allocations than these ${NAMED_MAX}.`]
}
