// How networks nest: one tree for each VRF and family, by containment alone.

import type { Family } from '../address/family.js'
import type { Cidr } from '../address/range.js'
import { lastAddress } from '../address/range.js'
import { indexAfter, indexFrom, type NetworkNode, nodeAt } from './network-node.js'

/** A CIDR's position in a VRF's network tree. */
export type NetworkTreePosition = {
  /** The network of exactly that CIDR. */
  readonly exact: NetworkNode | null
  /** The most specific network that contains it and is larger. */
  readonly parent: NetworkNode | null
}

export class NetworkForest {
  private readonly roots = new Map<number, NetworkNode[]>()

  /** O(depth · log n). */
  locate(vrfId: number, cidr: Cidr): NetworkTreePosition {
    const last = lastAddress(cidr)
    let parent: NetworkNode | null = null
    let siblings = this.rootsOf(vrfId, cidr.family)
    for (;;) {
      const node = nodeAt(siblings, cidr.first)
      if (node === null || node.range.last < last) return { exact: null, parent }
      if (node.network.prefixLength === cidr.prefixLength) return { exact: node, parent }
      parent = node
      siblings = node.children
    }
  }

  /** The top-level networks of the VRF and family, in address order. */
  rootsOf(vrfId: number, family: Family): readonly NetworkNode[] {
    return this.roots.get(rootKey(vrfId, family)) ?? []
  }

  /** Inserts the node under `parent` and reparents the networks it contains. Returns them in address order. */
  insert(node: NetworkNode, parent: NetworkNode | null): readonly NetworkNode[] {
    const siblings = this.siblingsOf(node, parent)
    const from = indexFrom(siblings, node.range.first)
    const to = indexAfter(siblings, node.range.last)
    const inside = siblings.splice(from, to - from, node)
    node.parent = parent
    node.children = inside
    for (const child of inside) {
      child.parent = node
      node.descendantCount += 1 + child.descendantCount
    }
    countInAncestors(node, 1)
    return inside
  }

  /** Takes the node out; its children move up into its place. */
  remove(node: NetworkNode): void {
    const { parent, children } = node
    const siblings = this.siblingsOf(node, parent)
    const index = indexFrom(siblings, node.range.first)
    this.replaceSiblings(node, [
      ...siblings.slice(0, index),
      ...children,
      ...siblings.slice(index + 1),
    ])
    for (const child of children) child.parent = parent
    countInAncestors(node, -1)
    node.descendantCount = 0
    node.parent = null
    node.children = []
  }

  /** Appends a node. Nodes must arrive in (VRF, family, first, prefix length) order. O(depth). */
  append(node: NetworkNode, previous: NetworkNode | null): void {
    const { vrfId, family } = node.network
    let parent = previous
    if (previous?.network.vrfId !== vrfId || previous.network.family !== family) parent = null
    while (parent !== null && parent.range.last < node.range.first) parent = parent.parent
    node.parent = parent
    this.siblingsOf(node, parent).push(node)
    countInAncestors(node, 1)
  }

  private siblingsOf(node: NetworkNode, parent: NetworkNode | null): NetworkNode[] {
    return parent?.children ?? this.ensureRoots(node.network.vrfId, node.network.family)
  }

  private replaceSiblings(node: NetworkNode, siblings: NetworkNode[]): void {
    const { vrfId, family } = node.network
    if (node.parent !== null) node.parent.children = siblings
    else if (siblings.length > 0) this.roots.set(rootKey(vrfId, family), siblings)
    else this.roots.delete(rootKey(vrfId, family))
  }

  /** Creates the list if it is missing. */
  private ensureRoots(vrfId: number, family: Family): NetworkNode[] {
    const key = rootKey(vrfId, family)
    let roots = this.roots.get(key)
    if (roots === undefined) {
      roots = []
      this.roots.set(key, roots)
    }
    return roots
  }
}

function countInAncestors({ parent }: NetworkNode, difference: 1 | -1): void {
  for (let node = parent; node !== null; node = node.parent) node.descendantCount += difference
}

export function rootKey(vrfId: number, family: Family): number {
  return 2 * vrfId + (family === 4 ? 0 : 1)
}
