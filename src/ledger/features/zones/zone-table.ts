// Zones are kept in memory, since every question and every change of a named allocation looks for its zone.

import { assert, isFailure, valueAt } from '../../../lib/index.js'
import type { Allocation } from '../../core/entities.js'
import { isInZone } from '../../core/names/names.js'
import { parseCidr } from '../../space/address/cidr-text.js'
import { hostBits } from '../../space/address/range.js'
import { UndoList } from '../../space/undo-list.js'
import { UndoableMap } from '../../space/undoable-map.js'
import type { NameRows, Zone } from './entities.js'
import type { ZoneKey } from './updates/entities.js'

export type ZoneView = Omit<
  ZoneTable,
  'put' | 'delete' | 'putKey' | 'deleteKey' | 'hasType' | 'hasAddressRecords' | 'forgetRecords'
>

/** `${vrfId} ${family}` → count of host bits, ascending → the other bits of the CIDR → name of the zone. */
type NetworkIndex = Map<string, Map<number, Map<bigint, string>>>

export class ZoneTable {
  readonly #byName: Map<string, Zone>
  /** Their commands are no steps, so nothing has to take them back. */
  readonly #keysByName = new Map<string, ZoneKey>()
  /** Built on demand and cleared on every change. */
  #list: readonly Zone[] | null = null
  /** Built on demand. A new serial leaves it alone. */
  #networks: NetworkIndex | null = null
  /** Likewise. */
  #glue: ReadonlyMap<string, readonly string[]> | null = null
  /** Read on demand. */
  readonly #hasType = new Map<string, boolean>()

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

  /** The zone that delegates this one. */
  above({ name }: Zone): Zone | null {
    return name.includes('.') ? this.longestFor(name.slice(name.indexOf('.') + 1)) : null
  }

  /** The names of the zones that repeat the addresses of this name as glue for a lower zone. */
  namesWithGlue(name: string): readonly string[] {
    this.#glue ??= indexGlue(this)
    return this.#glue.get(name) ?? []
  }

  /** The keys for updates, of all zones, in id order. */
  keys(): ZoneKey[] {
    return [...this.#keysByName.values()].sort((a, b) => a.id - b.id)
  }

  keyNamed(name: string): ZoneKey | null {
    return this.#keysByName.get(name) ?? null
  }

  putKey(key: ZoneKey): void {
    this.#keysByName.set(key.name, key)
  }

  deleteKey({ name }: ZoneKey): void {
    this.#keysByName.delete(name)
  }

  put(zone: Zone): void {
    const old = this.byName(zone.name)
    if (old?.networks !== zone.networks || old.vrfId !== zone.vrfId || old.ns !== zone.ns)
      this.#forgetIndexes()
    this.#byName.set(zone.name, zone)
  }

  delete({ name }: Zone): void {
    this.#forgetIndexes()
    this.#byName.delete(name)
  }

  /** Remembered, so that allocations ask for no records while there are none. */
  hasType(names: NameRows, type: string): boolean {
    if (this.#byName.size === 0) return false
    const has = this.#hasType.get(type) ?? names.hasType(type)
    this.#hasType.set(type, has)
    return has
  }

  hasAddressRecords(names: NameRows): boolean {
    return this.hasType(names, 'A') || this.hasType(names, 'AAAA')
  }

  /** Call it when a record is added, edited or deleted. */
  forgetRecords(): void {
    this.#hasType.clear()
    this.undo.push(() => this.forgetRecords())
  }

  #forgetIndexes(): void {
    this.#networks = null
    this.#glue = null
    this.undo.push(() => this.#forgetIndexes())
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

function indexGlue(zones: ZoneTable): Map<string, string[]> {
  const index = new Map<string, string[]>()
  for (const lower of zones.all()) {
    const upper = zones.above(lower)
    for (const server of lower.ns)
      if (upper !== null && isInZone(server, upper.name) && zones.longestFor(server) !== upper)
        valueAt(index, server, []).push(upper.name)
  }
  return index
}
