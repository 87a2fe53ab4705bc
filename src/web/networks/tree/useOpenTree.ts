// Assembles the visible tree from its top levels and the children of each expanded network.
import { keepPreviousData, useQueries, useQuery } from '@tanstack/react-query'
import { useMemo, useState } from 'react'
import { queryClient } from '../../api/client'
import { useData } from '../../parts/useData'
import { type Folding, topQuery, useFolding } from './folding'
import {
  buildNetworkTree,
  childCountOf,
  type Network,
  type NetworkTreeData,
  type TreeNode,
} from './tree'
import { childrenQuery, networkTreeKey, type TreePart, treeOptions } from './tree-query'

export type OpenTree = {
  /** The id of the root, for the tree on a network's page. */
  readonly within: string | undefined
  readonly forest: NetworkTreeData
  /** The keys of the rows that are shown collapsed, which includes those whose children are still loading. */
  readonly collapsed: ReadonlySet<string>
  readonly folding: Folding
  readonly setFolding: (next: Folding) => void
}

/** undefined while loading. */
export function useOpenTree(within?: string): OpenTree | undefined {
  const [folding, setFolding] = useFolding(within !== undefined)
  const top = useQuery({
    ...treeOptions(topQuery(folding, within)),
    placeholderData: keepPreviousData,
  }).data
  const outside = useData(
    [...networkTreeKey, 'outside'],
    { path: '/api/v1/networks/outside' },
    !within,
  )
  // Each answer renders this again, and the walk then reaches the expanded networks of the next level.
  const walk = top && walkOpenRows(top, folding)
  const answers = useQueries({
    queries: (walk?.expandedIds ?? []).map(id => treeOptions(childrenQuery(id))),
  })
  // The tree first appears with all its expanded rows, so that its columns do not change as they arrive.
  const [hasLoaded, setHasLoaded] = useState(false)
  if (!hasLoaded && walk && answers.every(({ isPending }) => !isPending)) setHasLoaded(true)
  const version = answers.map(({ dataUpdatedAt }) => dataUpdatedAt).join()
  // biome-ignore lint/correctness/useExhaustiveDependencies: `walk` follows from `top`, `folding` and the answers
  return useMemo(() => {
    if (!walk || !hasLoaded || (!within && !outside)) return undefined
    const forest = buildNetworkTree(walk.networks, within ? [] : outside)
    return { within, forest, collapsed: walk.collapsed, folding, setFolding }
  }, [top, folding, version, outside, within, hasLoaded])
}

function rootsOf({ roots, byId, query: { within } }: TreePart): readonly TreeNode[] {
  return within ? [byId.get(within) ?? []].flat() : [...roots.values()].flat()
}

/** The part without the ancestors of the network that it was asked `within`. */
export function rerooted(part: TreePart): NetworkTreeData {
  const flatten = ({ network, children }: TreeNode): Network[] => [
    network,
    ...children.flatMap(flatten),
  ]
  return buildNetworkTree(rootsOf(part).flatMap(flatten))
}

function walkOpenRows(top: TreePart, { closed, opened }: Folding) {
  const roots = rootsOf(top)
  const openLevels = countOpenLevels(roots, top.query.top ?? 0)
  const networks: Network[] = []
  const expandedIds: string[] = []
  const collapsed = new Set(closed)
  const childrenOf = (branch: TreeNode): readonly TreeNode[] | undefined => {
    const { id } = branch.network
    if (branch.children.length === childCountOf(branch)) return branch.children
    expandedIds.push(id)
    return queryClient.getQueryData(treeOptions(childrenQuery(id)).queryKey)?.byId.get(id)?.children
  }
  const visit = (branch: TreeNode, depth: number, isHidden: boolean): void => {
    const { id } = branch.network
    networks.push(branch.network)
    if (childCountOf(branch) === 0) return
    const isOpen = !isHidden && !closed.has(id) && (depth < openLevels || opened.has(id))
    const shown = isOpen ? childrenOf(branch) : undefined
    if (!shown) collapsed.add(id)
    for (const child of shown ?? branch.children) visit(child, depth + 1, !shown)
  }
  for (const root of roots) visit(root, 0, closed.has(`vrf ${root.network.vrf}`))
  return { networks, expandedIds, collapsed }
}

function countOpenLevels(roots: readonly TreeNode[], rowsMax: number): number {
  let rows = roots.length
  let depth = 0
  for (let level = roots; level.length > 0; level = level.flatMap(({ children }) => children)) {
    rows += level.reduce((sum, branch) => sum + childCountOf(branch), 0)
    if (rows > rowsMax) break
    depth += 1
  }
  return depth
}
