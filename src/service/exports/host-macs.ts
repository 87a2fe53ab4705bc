// Gives the IPv6 address of a dual-stack host the MAC addresses that are recorded only on its IPv4 address.
import type { Entry } from '../../export/index.js'
import {
  type Allocation,
  fullNameOf,
  type HostNameRule,
  isLease,
  keysOf,
  macsOf,
  PUBLISHERS_MAX,
} from '../../ledger/index.js'
import { valueAt } from '../../lib/index.js'
import type { Reads } from '../../store/index.js'
import { otherAddressAmong } from '../addresses/other-family.js'

/** The ids of the addresses with one host name, by their full name. null if there are too many to form hosts. */
type NameIndex = ReadonlyMap<string | null, readonly number[]> | null

/** Every site may have a host called `gateway`. A name with this many addresses is read only once. */
const CACHED_ADDRESSES_MIN = 8

/** For one export. */
export class HostMacs {
  readonly #commonNames = new Map<string, NameIndex>()

  constructor(
    private readonly reads: Reads,
    private readonly rule: HostNameRule,
  ) {}

  addTo(entry: Entry, address: Allocation): Entry {
    if (address.family !== 6 || entry.mac !== undefined) return entry
    const ipv4 = this.#otherAddressOf(address)
    if (ipv4 === null || isLease(ipv4)) return entry
    // A MAC gets one reservation in each network, and an address that has the MAC itself must keep it.
    const [mac, ...otherMacs] = macsOf(ipv4).filter(
      one => this.reads.allocationsWithMac(address.networkId, one, 1).length === 0,
    )
    return mac === undefined ? entry : { ...entry, mac, other_macs: otherMacs }
  }

  #otherAddressOf(address: Allocation): Allocation | null {
    const name = fullNameOf(address, this.reads)
    if (name === null) return null
    const indexes = [...keysOf(name)].map(key => this.#indexOf(key))
    if (indexes.includes(null)) return null
    const others = indexes
      .flatMap(index => index?.get(name) ?? [])
      .flatMap(id => (id === address.id ? [] : (this.reads.allocation(id) ?? [])))
      // The export pauses for writes, so a cached address may have been renamed or released.
      .filter(other => other.vrfId === address.vrfId && fullNameOf(other, this.reads) === name)
    return otherAddressAmong(others, { host: address, name }, this.reads, this.rule)
  }

  #indexOf(key: string): NameIndex {
    const cached = this.#commonNames.get(key)
    if (cached !== undefined) return cached
    const ids = new Map<string | null, number[]>()
    let count = 0
    for (const address of this.reads.names.claimsNamed(key)) {
      if (++count > PUBLISHERS_MAX) break
      valueAt(ids, fullNameOf(address, this.reads), []).push(address.id)
    }
    const index = count > PUBLISHERS_MAX ? null : ids
    if (count >= CACHED_ADDRESSES_MIN) this.#commonNames.set(key, index)
    return index
  }
}
