// Holders as a confined caller sees them: those of the things that it sees. A page merges the indexes of its networks
// and pools, so the holders in other places cost nothing.
import {
  type HolderEntry,
  type HolderFilter,
  type HolderKey,
  type HolderRow,
  holderKinds,
  parseHolderCursor,
} from '../../ledger/index.js'
import type { Reads } from '../../store/index.js'
import { networksWithin, type Visibility } from './visibility.js'

/** With fewer matching names than this in all, passing over them costs less than a look into each place. */
const FEW_ROWS = 8

export function scopedHolderPage(visibility: Visibility): Reads['holderPage'] {
  const { whole } = visibility
  const isSeen = ({ id, placeId, poolId }: HolderEntry) => {
    if (poolId !== null) return visibility.showsPool(poolId)
    const network = whole.network(placeId)
    if (network !== null && !network.isOutside) return visibility.showsNetwork(network)
    const allocation = whole.allocation(id)
    return allocation !== null && visibility.showsContent(allocation)
  }
  return (filter, page) => {
    // A hidden network matches nothing, as an unknown one does, even if its inner ones are visible.
    const network = filter.networkId == null ? null : whole.network(filter.networkId)
    if (network !== null && !network.isOutside && !visibility.showsNetwork(network)) return []
    const isShown = (entry: HolderEntry) => isSeen(entry) && (filter.isShown?.(entry) ?? true)
    const { name, prefix } = filter
    const first: HolderKey = { name: name ?? prefix ?? '', kind: 'allocation', placeId: 0, id: 0 }
    const after = page.after === null ? first : parseHolderCursor(page.after)
    if (after === null) return []
    const matches = (row: HolderRow | undefined): row is HolderRow =>
      row !== undefined && row.name === (name ?? row.name) && row.name.startsWith(prefix ?? '')
    if (!matches(whole.holderRows.page(after, null, FEW_ROWS)[FEW_ROWS - 1]))
      return whole.holderPage({ ...filter, isShown }, page)
    const { networkIds, poolIds } = placesOf(visibility, filter)
    const entries: HolderEntry[] = []
    for (const row of merged(whole, new Set([...networkIds, ...poolIds]), after)) {
      if (entries.length >= page.limit || !matches(row)) break
      // A network and a pool may have the same id.
      const { placeId } = row
      const isNumber = row.kind === 'number'
      if (!(isNumber ? poolIds : networkIds).has(placeId)) continue
      const entry = {
        ...row,
        networkId: isNumber ? null : placeId,
        poolId: isNumber ? placeId : null,
      }
      if (isShown(entry)) entries.push(entry)
    }
    return entries
  }
}

function placesOf(visibility: Visibility, { networkId = null, poolId = null }: HolderFilter) {
  const { whole } = visibility
  const networkIds = (): readonly number[] => {
    if (poolId !== null) return []
    if (networkId === null) {
      const outside = visibility.vrfIds().flatMap(id => whole.plan.outsideNetworks(id))
      return [...visibility.networkIds(), ...outside.map(({ id }) => id)]
    }
    const network = whole.network(networkId)
    if (network === null) return []
    if (network.isOutside) return [networkId]
    return Array.from(networksWithin(whole, network.vrfId, network), ({ id }) => id)
  }
  const isWanted = (id: number) =>
    networkId === null && id === (poolId ?? id) && whole.numberFigures(id) !== null
  return {
    networkIds: new Set(networkIds()),
    poolIds: new Set([...visibility.visible.poolIds].filter(isWanted)),
  }
}

/** The rows of the places, in key order. */
function* merged({ holderRows }: Reads, placeIds: Iterable<number>, after: HolderKey) {
  // The next row of each place, the lowest last.
  const heads = [...placeIds]
    .flatMap(id => holderRows.page(after, id, 1))
    .sort((a, b) => compare(b, a))
  for (let head = heads.pop(); head !== undefined; head = heads.pop()) {
    yield head
    for (const next of holderRows.page(head, head.placeId, 1)) {
      let [low, high] = [0, heads.length]
      while (low < high) {
        const middle = (low + high) >> 1
        if (compare(heads[middle] ?? next, next) > 0) low = middle + 1
        else high = middle
      }
      heads.splice(low, 0, next)
    }
  }
}

/** As SQLite does, which compares names as UTF-8. */
function compare(a: HolderKey, b: HolderKey): number {
  return (
    Buffer.compare(Buffer.from(a.name), Buffer.from(b.name)) ||
    holderKinds.codeOf(a.kind) - holderKinds.codeOf(b.kind) ||
    a.placeId - b.placeId ||
    a.id - b.id
  )
}
