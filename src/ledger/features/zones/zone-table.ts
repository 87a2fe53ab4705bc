// Zones are kept in memory, since every question and every change of a named allocation looks for its zone.
import { assert, isFailure, valueAt } from '../../../lib/index.js'
import type { Allocation } from '../../core/entities.js'
import { parseCidr } from '../../space/address/cidr-text.js'
import { hostBits } from '../../space/address/range.js'
import { UndoList } from '../../space/undo-list.js'
import { UndoableMap } from '../../space/undoable-map.js'
import type { NameRows, Zone } from './entities.js'

export type ZoneView = Omit<ZoneTable, 'put' | 'delete' | 'hasAddressRecords' | 'forgetRecords'>

/** `${vrfId} ${family}` → count of host bits, ascending → the other bits of the CIDR → name of the zone. */
type NetworkIndex = Map<string, Map<number, Map<bigint, string>>>

export class ZoneTable {
  readonly #byName: Map<string, Zone>
  /** Built on demand and cleared on every change. */
  #list: readonly Zone[] | null = null
  /** Built on demand. A new serial leaves it alone. */
  #networks: NetworkIndex | null = null
  /** Read on demand. */
  #hasAddressRecords: boolean | null = null

  constructor(private readonly undo: UndoList) {
    this.#byName = new UndoableMap(undo, () => {
      this.#list = null
    })
  }

  /** A table apart from any ledger. */
  static of(zones: readonly Zone[]): ZoneView {
    const table = new ZoneTable(new UndoList())
    for (const zone of zones) table.put(zone)
    return table
  }

  get isEmpty(): boolean {
    return this.#byName.size === 0
  }

  /** In id order. */
  all(): readonly Zone[] {
    this.#list ??= [...this.#byName.values()].sort((a, b) => a.id - b.id)
    return this.#list
  }

  /** O(n). */
  byId(id: number): Zone | null {
    return this.all().find(zone => zone.id === id) ?? null
  }

  byName(name: string): Zone | null {
    return this.#byName.get(name) ?? null
  }

  /** The zone that answers for the name, whatever its VRF. */
  longestFor(name: string): Zone | null {
    for (let rest = name; ; rest = rest.slice(rest.indexOf('.') + 1)) {
      const zone = this.byName(rest)
      if (zone !== null || !rest.includes('.')) return zone
    }
  }

  /** The names of the zones whose networks contain the address, the most specific first. */
  namesAround(address: Pick<Allocation, 'vrfId' | 'family' | 'first'>): readonly string[] {
    this.#networks ??= indexNetworks(this.all())
    const lengths = this.#networks.get(`${address.vrfId} ${address.family}`) ?? []
    const names: string[] = []
    for (const [bits, byPrefix] of lengths) {
      const name = byPrefix.get(address.first >> BigInt(bits))
      if (name !== undefined) names.push(name)
    }
    return names
  }

  put(zone: Zone): void {
    const old = this.byName(zone.name)
    if (old?.networks !== zone.networks || old.vrfId !== zone.vrfId) this.#forgetNetworks()
    this.#byName.set(zone.name, zone)
  }

  delete({ name }: Zone): void {
    this.#forgetNetworks()
    this.#byName.delete(name)
  }

  /** Remembered, so that allocations ask for no records while there are none. */
  hasAddressRecords(names: NameRows): boolean {
    if (this.#byName.size === 0) return false
    this.#hasAddressRecords ??= names.hasAddressRecords()
    return this.#hasAddressRecords
  }

  /** Call it when a record is added or deleted. */
  forgetRecords(): void {
    this.#hasAddressRecords = null
    this.undo.push(() => this.forgetRecords())
  }

  #forgetNetworks(): void {
    this.#networks = null
    this.undo.push(() => this.#forgetNetworks())
  }
}

function indexNetworks(zones: readonly Zone[]): NetworkIndex {
  const index: NetworkIndex = new Map()
  for (const { name, vrfId, networks } of zones)
    for (const text of networks) {
      const cidr = parseCidr(text)
      assert(!isFailure(cidr), 'the networks of a zone are checked before they are stored')
      const bits = hostBits(cidr.family, cidr.prefixLength)
      const lengths = valueAt(index, `${vrfId} ${cidr.family}`, new Map())
      valueAt(lengths, bits, new Map()).set(cidr.first >> BigInt(bits), name)
    }
  for (const [key, lengths] of index)
    index.set(key, new Map([...lengths].sort(([a], [b]) => a - b)))
  return index
}
