// Lays out child networks to scale on a 16×16 grid, like a floor plan. A `TreeNode` is a network with its children, and
// a `Gap` is a free range between them. Every `end` is exclusive.
import { formatAddress, largestBlockLength, sizeOf, type Version } from './cidr'
import { type Gap, gapsOf } from './tree/gaps'
import type { TreeNode } from './tree/tree'

const COLUMNS = 16
const CELL_COUNT = 256n

type Area = {
  readonly key: string
  readonly row: number
  readonly column: number
  readonly rows: number
  readonly columns: number
}
/** One rectangle of the plan. */
export type MapTile = Area &
  (
    | { readonly kind: 'network'; readonly branch: TreeNode }
    | { readonly kind: 'free'; readonly gap: Gap }
    /** Networks smaller than one grid cell. */
    | { readonly kind: 'several'; readonly branches: readonly TreeNode[] }
  )

export function layoutBlockMap(branch: TreeNode): MapTile[] {
  const { start, end, version } = branch.network
  const size = end - start
  const addressesPerCell = size > CELL_COUNT ? size / CELL_COUNT : 1n
  const parts: MapTile[] = []
  const smallNetworksByCell = new Map<bigint, TreeNode[]>()
  const areaOf = (first: bigint, length: bigint): Area => {
    const [cell, cellCount] = [
      Number((first - start) / addressesPerCell),
      Number(length / addressesPerCell),
    ]
    const [rows, columns] =
      cellCount > COLUMNS ? [cellCount / COLUMNS, COLUMNS] : [1, Math.max(1, cellCount)]
    const position = { row: Math.floor(cell / COLUMNS), column: cell % COLUMNS }
    return { key: `${first} ${length}`, ...position, rows, columns }
  }
  for (const child of branch.children) {
    const { start: childStart, end: childEnd } = child.network
    if (childEnd - childStart >= addressesPerCell)
      parts.push({ kind: 'network', branch: child, ...areaOf(childStart, childEnd - childStart) })
    else {
      const cellStart = childStart - ((childStart - start) % addressesPerCell)
      smallNetworksByCell.set(cellStart, [...(smallNetworksByCell.get(cellStart) ?? []), child])
    }
  }
  for (const [cellStart, branches] of smallNetworksByCell)
    parts.push({ kind: 'several', branches, ...areaOf(cellStart, addressesPerCell) })
  for (const gap of gapsOf(branch))
    for (const block of blocksIn(version, gap))
      if (block.end - block.start >= addressesPerCell)
        parts.push({ kind: 'free', gap: block, ...areaOf(block.start, block.end - block.start) })
  return parts.sort((a, b) => a.row - b.row || a.column - b.column)
}

/** Splits a free range into the largest possible aligned blocks. */
function* blocksIn(version: Version, gap: Gap): Iterable<Gap> {
  for (let start = gap.start; start < gap.end;) {
    const largest = largestBlockLength(version, start, gap.end)
    // An empty network is offered as a first subnet and the blocks after it, not as a whole.
    const length = largest > gap.parent.length ? largest : gap.length
    const end = start + sizeOf(version, length)
    const block = `${formatAddress(version, start)}/${length}`
    // `fits` is how many blocks of this length fit in the range.
    yield { ...gap, start, end, length, block, fits: 1n }
    start = end
  }
}
