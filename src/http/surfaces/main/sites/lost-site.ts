// Warns that deleting a network takes the site away from the networks that inherit it.
import { formatCidr, type Network, networkRange, type Warning } from '../../../../ledger/index.js'
import { tagValue } from '../../../../lib/index.js'
import type { Reads } from '../../../../service/index.js'

const NAMED_MAX = 3

export function lostSiteWarnings(reads: Reads, networkId: number): Warning[] {
  const deleted = reads.network(networkId)
  const site = tagValue(deleted?.tags ?? [], 'site')
  if (deleted === null || site === null) return []
  const { containing, inside } = reads.surroundings(
    deleted.vrfId,
    deleted,
    Number.POSITIVE_INFINITY,
  )
  const parent = containing.at(-1)
  if (parent !== undefined && reads.plan.labelOf(parent.id, 'site') === site) return []
  const inheriting = withoutOwnSite(inside)
  const count = inheriting.length
  if (count === 0) return []
  const named = inheriting.slice(0, NAMED_MAX).map(formatCidr).join(', ')
  const names = count > NAMED_MAX ? `${named}, …` : named
  return [{ code: 'inner-networks-lose-site', cidr: formatCidr(deleted), site, count, names }]
}

/** Leaves out each network that has a site label, and the networks inside it. @param networks in tree order */
function withoutOwnSite(networks: readonly Network[]): Network[] {
  const unlabelled: Network[] = []
  let labelled: Network | null = null
  for (const network of networks) {
    if (labelled !== null && network.first <= networkRange(labelled).last) continue
    if (tagValue(network.tags, 'site') === null) unlabelled.push(network)
    else labelled = network
  }
  return unlabelled
}
