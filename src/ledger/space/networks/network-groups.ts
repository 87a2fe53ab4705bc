// Divides the networks into small groups by id, so that a reader can keep a summary of each group and recompute only the
// summaries of the groups that have changed. No rule reads the groups.
import type { Network } from '../../core/entities.js'
import { hasSameLabels } from './labels.js'
import type { NetworkNode } from './network-node.js'

/**
 * What a summary may depend on besides the networks' own fields. `description` covers their ranges, their inherited
 * labels, and the names of their VRFs, VLANs and labels. `usage` covers their address counts, and the counts of their
 * allocations, leases and allocation tags.
 */
export type GroupAspect = 'description' | 'usage'
/** In id order. It remains the same object until its aspect changes, so it can be the key of a cache. */
export type NetworkGroup = readonly Network[]

const GROUP_IDS = 64

const groupIndexOf = ({ network }: NetworkNode): number => Math.floor(network.id / GROUP_IDS)

export class NetworkGroups {
  /** By group index. A group that has changed is missing until somebody reads it. */
  readonly #current: Record<GroupAspect, Map<number, NetworkGroup>> = {
    description: new Map(),
    usage: new Map(),
  }
  #groupCount = 0

  constructor(private readonly nodes: ReadonlyMap<number, NetworkNode>) {}

  /** Covers all VRFs, without the hidden networks. It is safe to change networks during the iteration. */
  *all(aspect: GroupAspect): Generator<NetworkGroup> {
    for (let index = 0; index < this.#groupCount; index++) {
      const group = this.#current[aspect].get(index) ?? this.#read(index)
      this.#current[aspect].set(index, group)
      if (group.length > 0) yield group
    }
  }

  /** The network was added, replaced or removed. */
  networkChanged(node: NetworkNode): void {
    this.#groupCount = Math.max(this.#groupCount, groupIndexOf(node) + 1)
    this.descriptionChanged(node)
    this.usageChanged(node)
  }

  networkReplaced(node: NetworkNode, old: Network): void {
    this.networkChanged(node)
    const mayChangeInheritance = node.children.length > 0 && !hasSameLabels(old, node.network)
    if (mayChangeInheritance) this.allDescriptionsChanged()
  }

  /** A network that enters or leaves the tree changes what its parent holds, and what its children inherit. */
  placeChanged({ parent, children }: NetworkNode): void {
    if (parent !== null) this.usageChanged(parent)
    if (children.length > 0) this.allDescriptionsChanged()
  }

  /** Every allocation calls this, so it calls nothing itself. */
  usageChanged({ network }: NetworkNode): void {
    this.#current.usage.delete(Math.floor(network.id / GROUP_IDS))
  }

  descriptionChanged(node: NetworkNode): void {
    this.#current.description.delete(groupIndexOf(node))
  }

  allDescriptionsChanged(): void {
    this.#current.description.clear()
  }

  #read(index: number): NetworkGroup {
    const networks: Network[] = []
    for (let id = index * GROUP_IDS; id < (index + 1) * GROUP_IDS; id++) {
      const node = this.nodes.get(id)
      if (node !== undefined) networks.push(node.network)
    }
    return networks
  }
}
