// Zones are kept in memory, since every question and every change of a named allocation looks for its zone.

import { isInZone, isReverseName, reverseZoneNamesOf } from '../../core/dns/names.js'
import { type Cidr, cidrContains } from '../../space/address/range.js'
import { UndoList } from '../../space/undo-list.js'
import { UndoableMap } from '../../space/undoable-map.js'
import type { NameRows, Zone } from './entities.js'
import { NameTree } from './name-tree.js'
import type { ZoneKey } from './updates/entities.js'
import {
  cidrsOfZone,
  type VrfAddress,
  type ZoneNetwork,
  ZonesByNetwork,
  ZonesByServer,
} from './zone-indexes.js'

export type ZoneView = Omit<
  ZoneTable,
  'put' | 'delete' | 'putKey' | 'deleteKey' | 'hasType' | 'hasAddressRecords' | 'forgetRecords'
>

/** How many changes `changedAfter` can list individually. */
const RECENT_CHANGES_MAX = 4096

export class ZoneTable {
  readonly #byName = new Map<string, Zone>()
  readonly #namesById = new Map<number, string>()
  readonly #keysByName: Map<string, readonly ZoneKey[]>
  /** Built on demand and cleared on every change. */
  #list: readonly Zone[] | null = null
  // These three indexes are built when they are first needed, and kept up to date from then on.
  #byNetwork: ZonesByNetwork | null = null
  #byServer: ZonesByServer | null = null
  #names: NameTree | null = null
  /** A ring buffer with the names of the zones that changed last. */
  readonly #recent: string[] = []
  #changeCount = 0
  /** Read on demand. */
  readonly #hasType = new Map<string, boolean>()

  constructor(private readonly undo: UndoList) {
    this.#keysByName = new UndoableMap(undo)
  }

  /** A table apart from any ledger. */
  static of(zones: readonly Zone[]): ZoneTable {
    const table = new ZoneTable(new UndoList())
    for (const zone of zones) table.put(zone)
    return table
  }

  get isEmpty(): boolean {
    return this.#byName.size === 0
  }

  get size(): number {
    return this.#byName.size
  }

  /** Rises whenever a zone or its serial changes. It differs between nodes, so no rule may depend on it. */
  get changeCount(): number {
    return this.#changeCount
  }

  /** At least the zones that have changed since `changeCount` had this value. A zone may be listed repeatedly. */
  changedAfter(changeCount: number): readonly Zone[] {
    if (this.#changeCount - changeCount > RECENT_CHANGES_MAX) return this.all()
    const changed: Zone[] = []
    for (let at = changeCount; at < this.#changeCount; at++) {
      const zone = this.#byName.get(this.#recent[at % RECENT_CHANGES_MAX] as string)
      if (zone !== undefined) changed.push(zone)
    }
    return changed
  }

  /** In id order. O(n) after any change of a serial, so keep it off the paths of allocations and queries. */
  all(): readonly Zone[] {
    this.#list ??= [...this.#byName.values()].sort((a, b) => a.id - b.id)
    return this.#list
  }

  byId(id: number): Zone | null {
    return this.byName(this.#namesById.get(id) ?? '')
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
  namesAround(address: VrfAddress): readonly string[] {
    this.#byNetwork ??= new ZonesByNetwork(this.#byName.values())
    const names: string[] = []
    for (const { name } of this.#byNetwork.around(address)) names.push(name)
    return names
  }

  /** The CIDRs of forward zones that contain or equal this one, the most specific first. */
  networksAround(cidr: Cidr & VrfAddress): readonly ZoneNetwork[] {
    this.#byNetwork ??= new ZonesByNetwork(this.#byName.values())
    return this.#byNetwork
      .around(cidr)
      .filter(({ prefixLength }) => prefixLength <= cidr.prefixLength)
  }

  /** The reverse zones of any VRF that can answer for an address in the CIDR, in no fixed order. */
  reverseZonesOf(cidr: Cidr): Zone[] {
    const found = new Set<Zone>()
    for (const top of reverseZoneNamesOf(cidr)) {
      const around = this.longestFor(top)
      if (around !== null && isReverseName(around.name)) found.add(around)
      for (const name of this.#nameTree().within(top)) {
        const zone = this.byName(name) as Zone
        if (cidrsOfZone(zone).some(inner => cidrContains(cidr, inner))) found.add(zone)
      }
    }
    return [...found]
  }

  hasZoneBelow(name: string): boolean {
    return this.#nameTree().hasBelow(name)
  }

  /** The zones that this one delegates, in id order. */
  below(zone: Zone): Zone[] {
    const names = this.#nameTree().directlyBelow(zone.name)
    return Array.from(names, name => this.byName(name) as Zone).sort((a, b) => a.id - b.id)
  }

  /** The zone that delegates this one. */
  above({ name }: Zone): Zone | null {
    return name.includes('.') ? this.longestFor(name.slice(name.indexOf('.') + 1)) : null
  }

  /** The names of the zones that repeat the addresses of this name as glue for a lower zone. */
  namesWithGlue(name: string): readonly string[] {
    const served = this.#serverIndex().zoneNames.get(name)
    const owner = served && this.longestFor(name)
    if (!served || !owner) return []
    const names: string[] = []
    for (let upper = this.above(owner); upper !== null; upper = this.above(upper))
      if (this.#delegatesAny(upper, served)) names.push(upper.name)
    return names
  }

  /** The names of the zones that list this name server, in alphabetical order. */
  namesServedBy(server: string): string[] {
    return [...(this.#serverIndex().zoneNames.get(server) ?? [])].sort()
  }

  isNameServer(name: string): boolean {
    return this.#serverIndex().zoneNames.has(name)
  }

  /** The name servers of any zone that have this name or a name below it, in no fixed order. */
  serversWithin(name: string): Iterable<string> {
    return this.#serverIndex().servers.within(name)
  }

  /** The keys for updates, of all zones, in id order. */
  keys(): ZoneKey[] {
    return [...this.#keysByName.values()].flat().sort((a, b) => a.id - b.id)
  }

  /** The rows of one key, one for each of its zones, in id order. */
  keysNamed(name: string): readonly ZoneKey[] {
    return this.#keysByName.get(name) ?? []
  }

  putKey(key: ZoneKey): void {
    const others = this.keysNamed(key.name).filter(({ id }) => id !== key.id)
    this.#keysByName.set(
      key.name,
      [...others, key].sort((a, b) => a.id - b.id),
    )
  }

  deleteKey(key: ZoneKey): void {
    const others = this.keysNamed(key.name).filter(({ id }) => id !== key.id)
    if (others.length === 0) this.#keysByName.delete(key.name)
    else this.#keysByName.set(key.name, others)
  }

  put(zone: Zone): void {
    this.#replace(zone.name, zone)
  }

  delete({ name }: Zone): void {
    this.#replace(name, undefined)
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

  #replace(name: string, zone: Zone | undefined): void {
    const old = this.#byName.get(name)
    this.undo.push(() => this.#replace(name, old))
    if (zone === undefined) this.#byName.delete(name)
    else this.#byName.set(name, zone)
    this.#list = null
    this.#recent[this.#changeCount++ % RECENT_CHANGES_MAX] = name
    const isIndexedAlike =
      old?.id === zone?.id &&
      old?.vrfId === zone?.vrfId &&
      old?.networks === zone?.networks &&
      old?.ns === zone?.ns
    if (isIndexedAlike) return
    if (old !== undefined) this.#removeFromIndexes(old)
    if (zone !== undefined) this.#addToIndexes(zone)
  }

  #addToIndexes(zone: Zone): void {
    this.#namesById.set(zone.id, zone.name)
    this.#byNetwork?.add(zone)
    this.#byServer?.add(zone)
    this.#names?.add(zone.name)
  }

  #removeFromIndexes(zone: Zone): void {
    this.#namesById.delete(zone.id)
    this.#byNetwork?.delete(zone)
    this.#byServer?.delete(zone)
    this.#names?.delete(zone.name)
  }

  #nameTree(): NameTree {
    this.#names ??= new NameTree(this.#byName.keys())
    return this.#names
  }

  #serverIndex(): ZonesByServer {
    this.#byServer ??= new ZonesByServer(this.#byName.values())
    return this.#byServer
  }

  #delegatesAny(upper: Zone, zoneNames: Iterable<string>): boolean {
    for (const name of zoneNames)
      if (isInZone(name, upper.name) && this.above(this.byName(name) as Zone) === upper) return true
    return false
  }
}
