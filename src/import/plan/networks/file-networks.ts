// The networks that a file names, or in which its rows lie.

import { type Address, type Cidr, formatCidr } from '../../../ledger/index.js'
import { prefixContaining } from './networks.js'

export class FileNetworks {
  /** The VRFs that have it, by CIDR. */
  readonly #vrfs = new Map<string, Set<string>>()
  readonly #lengths = { 4: new Set<number>(), 6: new Set<number>() }
  /** Most rows lie in the network of the one before. */
  #last: { readonly vrf: string; readonly cidr: Cidr } | null = null

  add(vrf: string, cidr: Cidr): void {
    const last = this.#last
    const isSame = last?.cidr.first === cidr.first && last.cidr.prefixLength === cidr.prefixLength
    if (isSame && last.vrf === vrf) return
    this.#last = { vrf, cidr }
    const key = formatCidr(cidr)
    this.#vrfs.set(key, (this.#vrfs.get(key) ?? new Set<string>()).add(vrf))
    this.#lengths[cidr.family].add(cidr.prefixLength)
  }

  /** The prefix length of the largest network that has the address; null if none has it. */
  shortestAt(vrf: string, address: Address): number | null {
    const lengths = [...this.#lengths[address.family]].filter(length =>
      this.#vrfs.get(formatCidr(prefixContaining(address, length)))?.has(vrf),
    )
    return lengths.length === 0 ? null : Math.min(...lengths)
  }

  /** The VRFs in which one of the networks has the address. */
  vrfsAt(address: Address): Set<string> {
    const found = new Set<string>()
    for (const length of this.#lengths[address.family])
      for (const vrf of this.#vrfs.get(formatCidr(prefixContaining(address, length))) ?? [])
        found.add(vrf)
    return found
  }
}
