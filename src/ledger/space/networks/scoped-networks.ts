// The networks that have a DHCP scope.
import type { DhcpScope } from '../../core/dhcp/scope.js'
import type { NetworkNode } from './network-node.js'

/** Is told when a scope is added or removed, also during a rollback. A changed scope is removed and added again. */
export interface ScopeObserver {
  countScope(node: NetworkNode, difference: 1 | -1): void
}

export class ScopedNetworks {
  observer: ScopeObserver | null = null
  /** Those whose scope names other places on its wire, in no fixed order. */
  readonly sharing = new Set<NetworkNode>()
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
    const scope: DhcpScope = JSON.parse(node.network.dhcp)
    if (scope.sharesWireWith?.length) this.sharing.add(node)
    else this.sharing.delete(node)
    this.#list = null
  }

  delete(node: NetworkNode): void {
    if (!this.#nodes.delete(node)) return
    this.sharing.delete(node)
    this.observer?.countScope(node, -1)
    this.#list = null
  }
}
