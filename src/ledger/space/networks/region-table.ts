// Indexes regions by the X and Y of 10.X.Y.0/24, for O(1) lookup and iteration in address order.
import { assert } from '../../../lib/index.js'
import type { NetworkNode } from './network-node.js'
import { OCTET_VALUES, REGION_PREFIX_LENGTH } from './region-cidr.js'

/**
 * The regions of one X. Names are unique within a country, and an X belongs to at most one, so they are unique here.
 */
type Row = {
  /** By Y. */
  readonly nodes: (NetworkNode | null)[]
  readonly byName: Map<string, NetworkNode>
}

export class RegionTable {
  /** Indexed by X; null if that X has no regions. */
  private readonly rows: (Row | null)[] = Array.from({ length: OCTET_VALUES }, () => null)
  private regionCount = 0

  get size(): number {
    return this.regionCount
  }

  /** Counts the regions with X in xFirst..xLast. */
  countIn(xFirst: number, xLast: number): number {
    let count = 0
    for (let x = xFirst; x <= xLast; x += 1) count += this.rows[x]?.byName.size ?? 0
    return count
  }

  at(x: number, y: number): NetworkNode | null {
    return this.rows[x]?.nodes[y] ?? null
  }

  named(x: number, name: string): NetworkNode | null {
    return this.rows[x]?.byName.get(name) ?? null
  }

  /** In address order. Regions may be added or removed during iteration. */
  *all(): Generator<NetworkNode> {
    for (let x = 0; x < OCTET_VALUES; x += 1)
      for (let y = 0; y < OCTET_VALUES && this.rows[x] !== null; y += 1) {
        const node = this.at(x, y)
        if (node !== null) yield node
      }
  }

  /** Indexed by Y, with null where there is no region. Empty if the X has no regions. */
  nodesOf(x: number): readonly (NetworkNode | null)[] {
    return this.rows[x]?.nodes ?? []
  }

  /** Adds the node if it is a region. Idempotent. */
  put(node: NetworkNode): void {
    const { region } = node.network
    if (region === null) return
    const [x, y] = octetsOf(node)
    const row = this.rows[x] ?? emptyRow()
    const old = row.nodes[y] ?? null
    if (old === node && row.byName.get(region.name) === node) return
    assert(old === null, 'two regions have the same place')
    row.nodes[y] = node
    row.byName.set(region.name, node)
    this.rows[x] = row
    this.regionCount += 1
  }

  /** Removes the node if it is a region. Call it before `node.network.region` changes. */
  delete(node: NetworkNode): void {
    const { region } = node.network
    if (region === null) return
    const [x, y] = octetsOf(node)
    const row = this.rows[x] ?? null
    if (row?.nodes[y] !== node) return
    row.nodes[y] = null
    row.byName.delete(region.name)
    if (row.byName.size === 0) this.rows[x] = null
    this.regionCount -= 1
  }
}

/** The region that is or contains the node, found by walking up the tree. */
export function regionOf(node: NetworkNode): NetworkNode | null {
  for (let current: NetworkNode | null = node; current !== null; current = current.parent) {
    if (current.network.region !== null) return current
    if (current.network.prefixLength <= REGION_PREFIX_LENGTH) return null
  }
  return null
}

function emptyRow(): Row {
  return { nodes: Array.from({ length: OCTET_VALUES }, () => null), byName: new Map() }
}

function octetsOf({ network }: NetworkNode): [x: number, y: number] {
  const first = Number(network.first)
  return [(first >>> 16) & 0xff, (first >>> 8) & 0xff]
}
