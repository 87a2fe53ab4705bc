// VRFs are kept in memory, since every network.create looks them up by id and name.
import { rdIn } from '../../../lib/index.js'
import type { Vrf } from '../../core/entities.js'
import type { UndoList } from '../undo-list.js'
import { UndoableMap } from '../undoable-map.js'

export function rdOf({ details }: Pick<Vrf, 'details'>): string | null {
  return rdIn(details?.customFields)
}

export class VrfTable {
  private readonly byId: Map<number, Vrf>
  private readonly byName: Map<string, Vrf>
  /** Built on demand and cleared on every change. */
  private list: readonly Vrf[] | null = null

  constructor(undo: UndoList) {
    this.byId = new UndoableMap(undo, () => {
      this.list = null
    })
    this.byName = new UndoableMap(undo)
  }

  get size(): number {
    return this.byId.size
  }

  get(id: number): Vrf | null {
    return this.byId.get(id) ?? null
  }

  named(name: string): Vrf | null {
    return this.byName.get(name) ?? null
  }

  /** The oldest VRF with this route distinguisher; before command version 9, several could get the same one. O(n). */
  withRd(rd: string): Vrf | null {
    let oldest: Vrf | null = null
    for (const vrf of this.byId.values())
      if (rdOf(vrf) === rd && (oldest === null || vrf.id < oldest.id)) oldest = vrf
    return oldest
  }

  /** Adds or replaces a VRF, which may have been renamed. */
  put(vrf: Vrf): void {
    const old = this.byId.get(vrf.id)
    if (old !== undefined) this.byName.delete(old.name)
    this.byId.set(vrf.id, vrf)
    this.byName.set(vrf.name, vrf)
  }

  delete(id: number): void {
    const old = this.byId.get(id)
    if (old === undefined) return
    this.byId.delete(id)
    this.byName.delete(old.name)
  }

  /** In id order. */
  all(): readonly Vrf[] {
    this.list ??= [...this.byId.values()].sort((a, b) => a.id - b.id)
    return this.list
  }
}

export const DEFAULT_VRF_ID = 1

export const DEFAULT_VRF_NAME = 'default'
