// Tells clusters that were founded before host names were checked from newer ones. No release recorded that, so it is
// read from facts of the replicated state that pruning, snapshots and restores keep.

import { DEFAULT_VRF_ID } from '../../ledger/index.js'
import type { Reads } from '../../service/index.js'

/** Only the empty entry of each elected leader precedes the founding, which is normally revision 2. */
const FOUNDING_REVISION_MAX = 4

/**
 * `mailTlsSince` is the revision at which the cluster reached command version 7, the first with the check. In a newer
 * cluster that is the founding itself, which also created the default VRF.
 */
export function predatesHostCheck(reads: Pick<Reads, 'cluster' | 'vrf'>): boolean {
  const [cluster, vrf] = [reads.cluster(), reads.vrf(DEFAULT_VRF_ID)]
  if (cluster === null || vrf === null) return false
  const since = cluster.mailTlsSince ?? Number.POSITIVE_INFINITY
  if (vrf.revision <= since) return vrf.revision < since
  // The VRF has been edited since, and no longer tells when the cluster was founded.
  return since > FOUNDING_REVISION_MAX
}
