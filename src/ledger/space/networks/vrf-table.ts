// VRFs are kept in memory, since every network.create looks them up by id and name.
import {
  canonicalRouteValue,
  parseRouteValue,
  type RouteKind,
  rdIn,
  routeValuesIn,
  valueAt,
} from '../../../lib/index.js'
import type { Vrf } from '../../core/entities.js'
import type { RouteNumbers } from '../numbers/route-numbers.js'
import type { UndoList } from '../undo-list.js'
import { UndoableMap } from '../undoable-map.js'

export function rdOf({ details }: Pick<Vrf, 'details'>): string | null {
  return rdIn(details?.customFields)
}

export class VrfTable {
  private readonly byId: Map<number, Vrf>
  private readonly byName: Map<string, Vrf>
  /** The ids of the VRFs that use a route distinguisher or target, by `useKey`. No set is empty. */
  private readonly users = new Map<string, Set<number>>()
  /** Built on demand and cleared on every change. */
  private list: readonly Vrf[] | null = null

  constructor(
    private readonly undo: UndoList,
    private readonly routes: RouteNumbers,
  ) {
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

  /**
   * The VRFs that have the value as their route distinguisher, or that import or export it, in whatever spelling.
   * Oldest first. Earlier command versions let several VRFs have the same distinguisher.
   */
  using(kind: RouteKind, value: string): Vrf[] {
    const ids = this.users.get(useKey(kind, canonicalRouteValue(value))) ?? []
    return [...ids].sort((a, b) => a - b).flatMap(id => this.byId.get(id) ?? [])
  }

  /** Adds or replaces a VRF, which may have been renamed. */
  put(vrf: Vrf): void {
    const old = this.byId.get(vrf.id)
    if (old !== undefined) this.byName.delete(old.name)
    this.replaceUses(old, vrf)
    this.byId.set(vrf.id, vrf)
    this.byName.set(vrf.name, vrf)
  }

  delete(id: number): void {
    const old = this.byId.get(id)
    if (old === undefined) return
    this.replaceUses(old, undefined)
    this.byId.delete(id)
    this.byName.delete(old.name)
  }

  /** In id order. */
  all(): readonly Vrf[] {
    this.list ??= [...this.byId.values()].sort((a, b) => a.id - b.id)
    return this.list
  }

  private replaceUses(before: Vrf | undefined, after: Vrf | undefined): void {
    if (before !== undefined) this.setUses(before, false)
    if (after !== undefined) this.setUses(after, true)
    this.undo.push(() => this.replaceUses(after, before))
  }

  private setUses({ id, details }: Vrf, isUser: boolean): void {
    for (const kind of ['rd', 'rt'] as const)
      for (const text of routeValuesIn(details?.customFields, kind)) {
        const key = useKey(kind, text)
        const ids = valueAt(this.users, key, new Set())
        if (isUser) ids.add(id)
        else ids.delete(id)
        if (ids.size === 0) this.users.delete(key)
        const value = parseRouteValue(text)
        if (value !== null)
          this.routes.setUsed(
            { kind, administrator: value.administrator },
            value.number,
            ids.size > 0,
          )
      }
  }
}

function useKey(kind: RouteKind, canonical: string): string {
  return `${kind} ${canonical}`
}

export const DEFAULT_VRF_ID = 1

export const DEFAULT_VRF_NAME = 'default'
