// VRFs are kept in memory, since every network.create looks them up by id and name.
import type { Vrf } from '../entities.js'

export class VrfTable {
  /** In id order, since ids only increase and a replaced entry keeps its position. */
  private readonly byId = new Map<number, Vrf>()
  private readonly byName = new Map<string, Vrf>()
  /** Built on demand and cleared on every change. */
  private list: readonly Vrf[] | null = null

  get size(): number {
    return this.byId.size
  }

  get(id: number): Vrf | null {
    return this.byId.get(id) ?? null
  }

  named(name: string): Vrf | null {
    return this.byName.get(name) ?? null
  }

  /** Adds or replaces a VRF, which may have been renamed. */
  put(vrf: Vrf): void {
    const old = this.byId.get(vrf.id)
    if (old !== undefined) this.byName.delete(old.name)
    this.list = null
    this.byId.set(vrf.id, vrf)
    this.byName.set(vrf.name, vrf)
  }

  delete(id: number): void {
    const old = this.byId.get(id)
    if (old === undefined) return
    this.list = null
    this.byId.delete(id)
    this.byName.delete(old.name)
  }

  /** In id order. */
  all(): readonly Vrf[] {
    this.list ??= [...this.byId.values()]
    return this.list
  }
}
