// The networks that have a DHCP scope.
import type { NetworkNode } from './network-node.js'

/** Is told when a scope is added or removed, also during a rollback. A changed scope is removed and added again. */
export interface ScopeObserver {
  countScope(node: NetworkNode, difference: 1 | -1): void
}

export class ScopedNetworks {
  observer: ScopeObserver | null = null
  readonly #nodes = new Set<NetworkNode>()
  #list: readonly NetworkNode[] | null = null

  /** In no fixed order. It is the same object until one of them changes, so it can be the key of a cache. */
  get all(): readonly NetworkNode[] {
    this.#list ??= [...this.#nodes]
    return this.#list
  }

  put(node: NetworkNode): void {
    if (node.network.dhcp === undefined) return
    if (!this.#nodes.has(node)) this.observer?.countScope(node, 1)
    this.#nodes.add(node)
    this.#list = null
  }

  delete(node: NetworkNode): void {
    if (!this.#nodes.delete(node)) return
    this.observer?.countScope(node, -1)
    this.#list = null
  }
}
