// The networks that have a DHCP scope.
import type { NetworkNode } from './network-node.js'

export class ScopedNetworks {
  readonly #nodes = new Set<NetworkNode>()
  #list: readonly NetworkNode[] | null = null

  /** In no fixed order. It is the same object until one of them changes, so it can be the key of a cache. */
  get all(): readonly NetworkNode[] {
    this.#list ??= [...this.#nodes]
    return this.#list
  }

  put(node: NetworkNode): void {
    if (node.network.dhcp === undefined) return
    this.#nodes.add(node)
    this.#list = null
  }

  delete(node: NetworkNode): void {
    if (this.#nodes.delete(node)) this.#list = null
  }
}
