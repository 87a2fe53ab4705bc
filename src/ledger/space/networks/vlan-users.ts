// The networks that have each VLAN number.
import type { NetworkNode } from './network-node.js'

export class VlanUsers {
  readonly #byNumber = new Map<number, Set<NetworkNode>>()

  /** In no fixed order. */
  of(vlanId: number): Iterable<NetworkNode> {
    return this.#byNumber.get(vlanId) ?? []
  }

  put(node: NetworkNode): void {
    const vlanId = node.network.subnet?.vlanId ?? null
    if (vlanId !== null)
      this.#byNumber.set(vlanId, (this.#byNumber.get(vlanId) ?? new Set()).add(node))
  }

  delete(node: NetworkNode): void {
    this.#byNumber.get(node.network.subnet?.vlanId ?? 0)?.delete(node)
  }
}
