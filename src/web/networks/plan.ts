// Lays out child networks to scale on a 16×16 grid.
import { blockAt, formatAddress, sizeOf, type Version } from './cidr'
import { type Branch, type Gap, gapsOf } from './tree'

const COLUMNS = 16
const PARTS = 256n

type Area = {
  readonly key: string
  readonly row: number
  readonly column: number
  readonly rows: number
  readonly columns: number
}
export type Part = Area &
  (
    | { readonly kind: 'network'; readonly branch: Branch }
    | { readonly kind: 'free'; readonly gap: Gap }
    /** Networks smaller than one grid cell. */
    | { readonly kind: 'several'; readonly branches: readonly Branch[] }
  )

export function planOf(branch: Branch): Part[] {
  const { start, end, version } = branch.network
  const size = end - start
  const unit = size > PARTS ? size / PARTS : 1n
  const parts: Part[] = []
  const small = new Map<bigint, Branch[]>()
  const areaOf = (first: bigint, length: bigint): Area => {
    const [at, cellCount] = [Number((first - start) / unit), Number(length / unit)]
    const [rows, columns] =
      cellCount > COLUMNS ? [cellCount / COLUMNS, COLUMNS] : [1, Math.max(1, cellCount)]
    const place = { row: Math.floor(at / COLUMNS), column: at % COLUMNS }
    return { key: `${first} ${length}`, ...place, rows, columns }
  }
  for (const child of branch.children) {
    const { start: first, end: last } = child.network
    if (last - first >= unit)
      parts.push({ kind: 'network', branch: child, ...areaOf(first, last - first) })
    else {
      const at = first - ((first - start) % unit)
      small.set(at, [...(small.get(at) ?? []), child])
    }
  }
  for (const [at, branches] of small) parts.push({ kind: 'several', branches, ...areaOf(at, unit) })
  for (const gap of gapsOf(branch))
    for (const block of blocksIn(version, gap))
      if (block.end - block.start >= unit)
        parts.push({ kind: 'free', gap: block, ...areaOf(block.start, block.end - block.start) })
  return parts.sort((a, b) => a.row - b.row || a.column - b.column)
}

/** Splits a free range into the largest possible aligned blocks. */
function* blocksIn(version: Version, gap: Gap): Iterable<Gap> {
  for (let start = gap.start; start < gap.end; ) {
    const length = blockAt(version, start, gap.end)
    const end = start + sizeOf(version, length)
    const block = `${formatAddress(version, start)}/${length}`
    yield { ...gap, start, end, length, block, fits: 1n }
    start = end
  }
}
