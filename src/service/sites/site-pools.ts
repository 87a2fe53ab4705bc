// Which number pools are a site's. A pool has no site field, so its tag, its name or its use says it.
import {
  isPoolOfSite,
  type NumberKind,
  type NumberPool,
  type WantedLabel,
} from '../../ledger/index.js'
import type { Reads } from '../../store/index.js'

/** Those that are tagged with the site or named like it; if there are none, those whose VLANs its networks use. */
export function poolsOfSite(
  site: WantedLabel,
  kinds: readonly NumberKind[],
  reads: Reads,
): NumberPool[] {
  const pools = reads.plan.numberPools(kinds)
  const named = pools.filter(pool => isPoolOfSite(pool, site))
  if (named.length > 0) return named
  const { plan } = reads
  const usedIds = new Set(plan.networksLabelled(site).map(network => plan.vlanOf(network)?.pool.id))
  return pools.filter(({ id }) => usedIds.has(id))
}
