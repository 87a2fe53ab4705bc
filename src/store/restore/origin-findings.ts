// Checks the part of a state from which a restore makes the new cluster: the last applied entry and the old cluster's
// identity. The history does not cover them, so no other check would notice their damage.
import { CHANGES_PER_REVISION } from '../../ledger/index.js'
import type { CheckFinding } from '../check/findings.js'
import { isClusterIdentity } from './identity-shape.js'
import { REVISIONS_SKIPPED, readStateFile } from './new-cluster-state.js'

/** Above this index, the new cluster's changes would have no position in the history. */
const INDEX_MAX = Number.MAX_SAFE_INTEGER / CHANGES_PER_REVISION - REVISIONS_SKIPPED - 1

export function originFindings(databasePath: string): CheckFinding[] {
  const { applied, cluster, timeMs } = readStateFile(databasePath)
  const validity = {
    'applied index': applied.index >= 0 && applied.index <= INDEX_MAX,
    'applied term': applied.term >= 0 && applied.term < Number.MAX_SAFE_INTEGER,
    time: applied.timeMs >= 0 && typeof timeMs === 'number' && isDate(timeMs),
    'cluster identity': cluster === null || isClusterIdentity(cluster),
  }
  return Object.entries(validity).flatMap(([name, isValid]) =>
    isValid ? [] : { area: 'columns', message: `The ${name} of the state is invalid.` },
  )
}

function isDate(timeMs: number): boolean {
  return !Number.isNaN(new Date(timeMs).getTime())
}
