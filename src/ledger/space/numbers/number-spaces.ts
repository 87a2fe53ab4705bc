// The number pools (VLANs, VNIs, ASNs, RTs, RDs) in memory. Pools of the same kind, format and administrator share a "space",
// in which a number can be taken ("claimed") only once. The administrator is the part of an RT or RD before the colon,
// or a VLAN's domain. Callers validate first; nothing is checked here.
import { assert } from '../../../lib/index.js'
import type { NumberFigures, NumberPool } from '../../core/entities.js'
import { VRF_NUMBERS_VERSION } from '../../declarations/command-versions.js'
import { routeFormats } from '../../declarations/names.js'
import type { UndoList } from '../undo-list.js'
import { CrossFormatNumbers } from './cross-format-numbers.js'
import { crossFormatKey, type NumberSpaceId, reservedIn } from './number-format.js'
import { NumberSpace } from './number-space.js'
import { RouteNumbers, type RouteSpaceId } from './route-numbers.js'

type PoolEntry = { pool: NumberPool; readonly space: NumberSpace; allocated: number }

export class NumberSpaces {
  private readonly spaces = new Map<string, NumberSpace>()
  private readonly byId = new Map<number, PoolEntry>()
  private readonly byName = new Map<string, PoolEntry>()
  /** Tracks RTs and RDs that are written the same in two formats, such as `65000:100`. */
  private readonly sameText = new CrossFormatNumbers()
  /** `VrfTable` tells it which values VRFs use. */
  readonly routes = new RouteNumbers((id, number) => this.isRouteValueAllocated(id, number))
  /** The ids of the pools that have allocated each VLAN number, including deleted pools. */
  private readonly vlanHolders = new Map<number, Set<number>>()

  /** @param undo each change pushes its inverse onto this list */
  constructor(private readonly undo: UndoList) {}

  pool(id: number): NumberPool | null {
    return this.byId.get(id)?.pool ?? null
  }

  poolNamed(name: string): NumberPool | null {
    return this.byName.get(name)?.pool ?? null
  }

  /** In creation order. */
  pools(): readonly NumberPool[] {
    return Array.from(this.byId.values(), entry => entry.pool).sort((a, b) => a.id - b.id)
  }

  /**
   * Usage of an existing pool. The cost does not grow with the number of claims or pools.
   * @param version the command version in force: see `conflictsByText`
   */
  figures(pool: NumberPool, version: number): NumberFigures {
    const entry = this.byId.get(pool.id)
    assert(entry !== undefined, `number pool ${pool.id} has figures`)
    const { space, allocated } = entry
    const rangeSize = pool.rangeEnd - pool.rangeStart + 1
    if (!conflictsByText(version))
      return { total: rangeSize, allocated, available: rangeSize - space.takenIn(pool) }
    const total = rangeSize - this.reservedIn(pool).length
    const onlyUsed = skipsVrfValues(pool, version) ? this.routes.onlyUsedIn(pool, pool) : 0
    return { total, allocated, available: total - this.sameText.takenIn(pool, space) - onlyUsed }
  }

  /** The pool's lowest number that no pool of its space has handed out and no VRF uses; null when there is none. */
  lowestFree(pool: NumberPool, version: number): number | null {
    if (skipsVrfValues(pool, version)) return this.routes.lowestFree(pool, pool)
    const space = this.spaceOf(pool)
    if (!conflictsByText(version)) return space.lowestFree(pool)
    const reserved = this.reservedIn(pool)
    let number = this.sameText.lowestFree(pool, space)
    while (number !== null && reserved.includes(number))
      number = space.lowestFree({ rangeStart: number + 1, rangeEnd: pool.rangeEnd })
    return number
  }

  /** Id of the pool that allocated the number, even if the pool was deleted; null if the number is free. */
  holder(spaceId: NumberSpaceId, number: number, version: number): number | null {
    const holder = this.spaces.get(spaceKey(spaceId))?.holder(number) ?? null
    return holder === null && conflictsByText(version)
      ? this.sameText.holder(spaceId, number)
      : holder
  }

  /** The pool's reserved AS numbers, except those that an older version allocated and are still in use. */
  private reservedIn(pool: NumberPool): readonly number[] {
    return reservedIn(pool).filter(asn => this.spaceOf(pool).holder(asn) === null)
  }

  addPool(pool: NumberPool): void {
    const entry = { pool, space: this.spaceOf(pool), allocated: 0 }
    this.put(entry)
    this.undo.push(() => this.drop(entry))
  }

  /** Updates a pool's range and metadata. Its name and format never change. */
  replacePool(pool: NumberPool): void {
    const entry = this.byId.get(pool.id)
    assert(entry !== undefined, `number pool ${pool.id} is replaced and does not exist`)
    const old = entry.pool
    entry.pool = pool
    this.undo.push(() => {
      entry.pool = old
    })
  }

  /** The other pools that can allocate one of the values in the pool's range, in creation order. */
  overlapping(pool: NumberPool): NumberPool[] {
    const space = this.spaces.get(spaceKey(pool))
    const textKey = crossFormatKey(pool)
    const isAlone = textKey === null && (space === undefined || this.isOnlyPoolOf(space, pool))
    if (isAlone) return []
    const found: NumberPool[] = []
    for (const { pool: other, space: otherSpace } of this.byId.values()) {
      if (other.id === pool.id || other.rangeStart > pool.rangeEnd) continue
      if (other.rangeEnd < pool.rangeStart) continue
      const hasSameValues =
        textKey === null ? otherSpace === space : crossFormatKey(other) === textKey
      if (hasSameValues) found.push(other)
    }
    return found.sort((a, b) => a.id - b.id)
  }

  private isOnlyPoolOf(space: NumberSpace, pool: NumberPool): boolean {
    return space.pools === 1 && this.byId.get(pool.id)?.space === space
  }

  /** What a VLAN pool has handed out, lowest first. Other kinds' ranges are too long to go through. */
  vlanIdsOf(pool: NumberPool): number[] {
    const space = this.spaceOf(pool)
    const length = pool.rangeEnd - pool.rangeStart + 1
    return Array.from({ length }, (_, index) => pool.rangeStart + index).filter(
      number => space.holder(number) === pool.id,
    )
  }

  /** The pools that have allocated this VLAN number, in creation order. */
  poolsWithVlanNumber(number: number): NumberPool[] {
    const ids = [...(this.vlanHolders.get(number) ?? [])]
    return ids.sort((a, b) => a - b).flatMap(id => this.pool(id) ?? [])
  }

  /** Its numbers must be free in that domain. */
  moveVlanPool(pool: NumberPool, domain: string | null): void {
    const moved = { ...pool, administrator: domain }
    const numbers = this.vlanIdsOf(pool)
    for (const number of numbers) this.release(pool, number)
    this.removePool(pool.id)
    this.addPool(moved)
    for (const number of numbers) this.claim(moved, number)
  }

  /** Its numbers stay taken until each of them is released. */
  removePool(id: number): void {
    const entry = this.byId.get(id)
    assert(entry !== undefined, `number pool ${id} is removed and does not exist`)
    this.drop(entry)
    this.undo.push(() => this.put(entry))
  }

  claim(pool: NumberPool, number: number): void {
    this.take(pool, number)
    this.undo.push(() => this.free(pool, number))
  }

  /** @param pool may already be deleted */
  release(pool: NumberPool, number: number): void {
    this.free(pool, number)
    this.undo.push(() => this.take(pool, number))
  }

  private take(pool: NumberPool, number: number): void {
    this.spaceOf(pool).take(number, pool.id)
    this.sameText.take(pool, number)
    if (isRouteSpace(pool)) this.routes.update(pool, number)
    if (pool.kind === 'vlan')
      this.vlanHolders.set(number, (this.vlanHolders.get(number) ?? new Set()).add(pool.id))
    const entry = this.byId.get(pool.id)
    if (entry !== undefined) entry.allocated += 1
  }

  private free(pool: NumberPool, number: number): void {
    const space = this.spaceOf(pool)
    space.release(number)
    this.sameText.release(pool, number)
    if (isRouteSpace(pool)) this.routes.update(pool, number)
    this.vlanHolders.get(number)?.delete(pool.id)
    const entry = this.byId.get(pool.id)
    if (entry !== undefined) entry.allocated -= 1
    this.dropIfEmpty(pool, space)
  }

  private isRouteValueAllocated({ kind, administrator }: RouteSpaceId, number: number): boolean {
    return routeFormats.names.some(format => {
      const space = this.spaces.get(spaceKey({ kind, format, administrator }))
      return space !== undefined && space.holder(number) !== null
    })
  }

  private put(entry: PoolEntry): void {
    const { pool, space } = entry
    this.spaces.set(spaceKey(pool), space)
    space.pools += 1
    this.byId.set(pool.id, entry)
    this.byName.set(pool.name, entry)
  }

  private drop({ pool, space }: PoolEntry): void {
    this.byId.delete(pool.id)
    this.byName.delete(pool.name)
    space.pools -= 1
    this.dropIfEmpty(pool, space)
  }

  private spaceOf(spaceId: NumberSpaceId): NumberSpace {
    const key = spaceKey(spaceId)
    let space = this.spaces.get(key)
    if (space === undefined) {
      space = new NumberSpace(spaceId)
      this.spaces.set(key, space)
    }
    return space
  }

  private dropIfEmpty(spaceId: NumberSpaceId, space: NumberSpace): void {
    if (space.pools === 0 && space.takenCount === 0) this.spaces.delete(spaceKey(spaceId))
  }
}

/**
 * Since version 7, numbers with the same text form conflict across formats, and reserved AS numbers are never
 * allocated. Before that, formats were independent.
 */
function conflictsByText(version: number): boolean {
  return version >= 7
}

function isRouteSpace(pool: NumberPool): pool is NumberPool & RouteSpaceId {
  return pool.kind === 'rt' || pool.kind === 'rd'
}

function skipsVrfValues(pool: NumberPool, version: number): pool is NumberPool & RouteSpaceId {
  return version >= VRF_NUMBERS_VERSION && isRouteSpace(pool)
}

function spaceKey({ kind, format, administrator }: NumberSpaceId): string {
  return `${kind} ${format ?? '-'} ${administrator === null ? '' : `=${administrator}`}`
}
