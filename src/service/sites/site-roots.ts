// Finds the outermost networks of a site.
import type { Network } from '../../ledger/index.js'
import type { Reads } from '../../store/index.js'

/** The outermost networks, in all VRFs, of the site that the network has or inherits. */
export function siteRootsOf(reads: Reads, network: Network): readonly Network[] {
  const site = reads.plan.labelOf(network.id, 'site')
  if (site === null) return []
  const ofSite = reads.plan.networksLabelled(reads.plan.wantedLabel('site', site))
  const ids = new Set(ofSite.map(({ id }) => id))
  return ofSite.filter(
    other => !reads.surroundings(other.vrfId, other, 0).containing.some(({ id }) => ids.has(id)),
  )
}
