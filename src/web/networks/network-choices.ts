// How a network is named wherever it is chosen or listed away from the tree. Every site has an "Office".
import { childCountOf, type Network, type NetworkTreeData, type TreeNode } from './tree/tree'

/** A picker lists this many choices, and finds the others by a search. */
export const CHOICES_MAX = 50

export function nameWithSite(network: Network | undefined): string {
  return [network?.name, network?.labelNames.site].filter(Boolean).join(' · ')
}

/** @param cidr stands alone while the tree is loading */
export function choiceText(cidr: string, network: Network | undefined): string {
  return [cidr, nameWithSite(network)].filter(Boolean).join(' · ')
}

/** Without those that only hold other networks. */
export function networksForHosts(tree: NetworkTreeData | undefined): Network[] {
  const isContainer = (node: TreeNode): boolean =>
    node.network.labels.status === 'container' || (childCountOf(node) > 0 && !node.network.isUsed)
  return [...(tree?.byId.values() ?? [])]
    .filter(node => !isContainer(node))
    .map(node => node.network)
}

/** The innermost network that holds the address or block. */
export function networkAround(
  tree: NetworkTreeData | undefined,
  vrf: string | undefined,
  inner: Pick<Network, 'version' | 'start' | 'end'> | null | undefined,
): Network | undefined {
  if (!inner) return undefined
  const holds = ({ network }: TreeNode): boolean =>
    network.version === inner.version && network.start <= inner.start && inner.end <= network.end
  let around: TreeNode | undefined
  for (let node = tree?.roots.get(vrf ?? '')?.find(holds); node; node = node.children.find(holds))
    around = node
  return around?.network
}
