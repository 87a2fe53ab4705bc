// Holders as a confined caller sees them: those of the things that it sees.
import type { HolderEntry } from '../../ledger/index.js'
import type { Reads } from '../../store/index.js'
import type { Sight } from './sight.js'

export function scopedHolderPage(sight: Sight): Reads['holderPage'] {
  const { whole } = sight
  const isSeen = ({ id, placeId, poolId }: HolderEntry) => {
    if (poolId !== null) return sight.showsPool(poolId)
    const network = whole.network(placeId)
    if (network !== null && !network.isOutside) return sight.showsNetwork(network)
    const allocation = whole.allocation(id)
    return allocation !== null && sight.showsContent(allocation)
  }
  return (filter, page) => {
    // A hidden network matches nothing, as an unknown one does, even if its inner ones are visible.
    const network = filter.networkId == null ? null : whole.network(filter.networkId)
    if (network !== null && !network.isOutside && !sight.showsNetwork(network)) return []
    const isShown = (entry: HolderEntry) => isSeen(entry) && (filter.isShown?.(entry) ?? true)
    return whole.holderPage({ ...filter, isShown }, page)
  }
}
