// The networks that have each VLAN number, and those that name each VLAN.
import type { SubnetFacet } from '../../core/entities.js'
import type { NetworkNode } from './network-node.js'

export class VlanUsers {
  readonly #byNumber = new Map<number, Set<NetworkNode>>()
  readonly #byLink = new Map<number, Set<NetworkNode>>()

  /** The numbers of the range that networks have or once had, in no fixed order. It scans the smaller of the two sets. */
  numbersIn(first: number, last: number): number[] {
    const length = last - first + 1
    if (length > this.#byNumber.size)
      return [...this.#byNumber.keys()].filter(number => first <= number && number <= last)
    return Array.from({ length }, (_, index) => first + index).filter(one =>
      this.#byNumber.has(one),
    )
  }

  /** In no fixed order. */
  of(vlanId: number): Iterable<NetworkNode> {
    return this.#byNumber.get(vlanId) ?? []
  }

  /** The networks that name this claim and have any VLAN number, in no fixed order. */
  linkedTo(claimId: number): Iterable<NetworkNode> {
    return this.#byLink.get(claimId) ?? []
  }

  put(node: NetworkNode): void {
    const { subnet } = node.network
    if (subnet?.vlanId == null) return
    this.#byNumber.set(subnet.vlanId, (this.#byNumber.get(subnet.vlanId) ?? new Set()).add(node))
    const link = linkOf(subnet)
    if (link !== null) this.#byLink.set(link, (this.#byLink.get(link) ?? new Set()).add(node))
  }

  delete(node: NetworkNode): void {
    const { subnet } = node.network
    if (subnet?.vlanId == null) return
    this.#byNumber.get(subnet.vlanId)?.delete(node)
    const link = linkOf(subnet)
    if (link === null) return
    const linked = this.#byLink.get(link)
    linked?.delete(node)
    if (linked?.size === 0) this.#byLink.delete(link)
  }
}

/** Before version 10, NetBox's API kept the claim's id in the custom field `vlan`. 0 says that it is no such id. */
export function linkOf({ vlanClaimId, customFields: { vlan } }: SubnetFacet): number | null {
  return (vlanClaimId ?? (Number.isSafeInteger(vlan) ? Number(vlan) : 0)) || null
}
