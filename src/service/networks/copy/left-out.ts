// Notes the networks of a copied site that are not among the sources, such as its IPv6 network.
import { formatCidr } from '../../../ledger/index.js'
import type { Reads } from '../../../store/index.js'
import { siteRootsOf } from '../../sites/site-roots.js'
import type { CopyNotes } from './notes.js'
import type { CopyTerms } from './read-sources.js'

/** A copy without a new site only extends the old one, so it leaves nothing out. */
export function noteLeftOut(reads: Reads, { vrf, pairs, site }: CopyTerms, notes: CopyNotes): void {
  if (site === null) return
  const sourceIds = new Set(pairs.map(({ from }) => from.id))
  const done = new Set<number>()
  for (const { from } of pairs) {
    if (done.has(from.id)) continue
    const roots = siteRootsOf(reads, from).filter(({ vrfId }) => vrfId === vrf.id)
    if (!roots.some(({ id }) => id === from.id)) continue
    for (const root of roots) {
      done.add(root.id)
      if (!sourceIds.has(root.id)) notes.list('row-copy-left-out', formatCidr(root))
    }
  }
}
