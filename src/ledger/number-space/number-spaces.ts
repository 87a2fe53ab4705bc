// The number pools (VLANs, ASNs, RTs, RDs) in memory. Pools of the same kind, format and administrator share a "space",
// in which a number can be taken ("claimed") only once. Callers validate first; nothing is checked here.
import { assert } from '../../lib/index.js'
import type { NumberFigures, NumberPool } from '../entities.js'
import type { UndoList } from '../undo-list.js'
import { type NumberSpaceId, reservedIn } from './number-format.js'
import { NumberSpace } from './number-space.js'
import { SameTextNumbers } from './same-text-numbers.js'

type PoolNode = { pool: NumberPool; readonly space: NumberSpace; allocated: number }

export class NumberSpaces {
  private readonly spaces = new Map<string, NumberSpace>()
  private readonly byId = new Map<number, PoolNode>()
  private readonly byName = new Map<string, PoolNode>()
  private readonly sameText = new SameTextNumbers()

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
    return Array.from(this.byId.values(), node => node.pool)
  }

  /**
   * Usage of an existing pool. The cost does not grow with the number of claims or pools.
   * @param version the command version in force: see `conflictsByText`
   */
  figures(pool: NumberPool, version: number): NumberFigures {
    const node = this.byId.get(pool.id)
    assert(node !== undefined, `number pool ${pool.id} has figures`)
    const { space, allocated } = node
    const rangeSize = pool.rangeEnd - pool.rangeStart + 1
    if (!conflictsByText(version))
      return { total: rangeSize, allocated, available: rangeSize - space.takenIn(pool) }
    const total = rangeSize - this.reservedIn(pool).length
    return { total, allocated, available: total - this.sameText.takenIn(pool, space) }
  }

  /** The pool's lowest number that no pool of its space has handed out; null when there is none. */
  lowestFree(pool: NumberPool, version: number): number | null {
    const space = this.spaceOf(pool)
    if (!conflictsByText(version)) return space.lowestFree(pool)
    const reserved = this.reservedIn(pool)
    let number = this.sameText.lowestFree(pool, space)
    while (number !== null && reserved.includes(number))
      number = space.lowestFree({ rangeStart: number + 1, rangeEnd: pool.rangeEnd })
    return number
  }

  /** Id of the pool that allocated the number, even if the pool was deleted; null if the number is free. */
  holder(format: NumberSpaceId, number: number, version: number): number | null {
    const holder = this.spaceOf(format).holder(number)
    return holder === null && conflictsByText(version)
      ? this.sameText.holder(format, number)
      : holder
  }

  /** The pool's reserved AS numbers, except those that an older version allocated and are still in use. */
  private reservedIn(pool: NumberPool): readonly number[] {
    return reservedIn(pool).filter(asn => this.spaceOf(pool).holder(asn) === null)
  }

  addPool(pool: NumberPool): void {
    const node = { pool, space: this.spaceOf(pool), allocated: 0 }
    this.put(node)
    this.undo.push(() => this.drop(node))
  }

  /** Updates a pool's metadata. Its name, format and range never change. */
  replacePool(pool: NumberPool): void {
    const node = this.byId.get(pool.id)
    assert(node !== undefined, `number pool ${pool.id} is replaced and does not exist`)
    const old = node.pool
    node.pool = pool
    this.undo.push(() => {
      node.pool = old
    })
  }

  /** Its numbers stay taken until each of them is released. */
  removePool(id: number): void {
    const node = this.byId.get(id)
    assert(node !== undefined, `number pool ${id} is removed and does not exist`)
    this.drop(node)
    this.undo.push(() => this.put(node))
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
    const node = this.byId.get(pool.id)
    if (node !== undefined) node.allocated += 1
  }

  private free(pool: NumberPool, number: number): void {
    const space = this.spaceOf(pool)
    space.release(number)
    this.sameText.release(pool, number)
    const node = this.byId.get(pool.id)
    if (node !== undefined) node.allocated -= 1
    this.dropIfEmpty(pool, space)
  }

  private put(node: PoolNode): void {
    const { pool, space } = node
    this.spaces.set(spaceKey(pool), space)
    space.pools += 1
    this.byId.set(pool.id, node)
    this.byName.set(pool.name, node)
  }

  private drop({ pool, space }: PoolNode): void {
    this.byId.delete(pool.id)
    this.byName.delete(pool.name)
    space.pools -= 1
    this.dropIfEmpty(pool, space)
  }

  private spaceOf(format: NumberSpaceId): NumberSpace {
    const key = spaceKey(format)
    let space = this.spaces.get(key)
    if (space === undefined) {
      space = new NumberSpace(format)
      this.spaces.set(key, space)
    }
    return space
  }

  private dropIfEmpty(format: NumberSpaceId, space: NumberSpace): void {
    if (space.pools === 0 && space.takenCount === 0) this.spaces.delete(spaceKey(format))
  }
}

/**
 * Since version 7, numbers with the same text form conflict across formats, and reserved AS numbers are never
 * allocated. Before that, formats were independent.
 */
function conflictsByText(version: number): boolean {
  return version >= 7
}

function spaceKey({ kind, format, administrator }: NumberSpaceId): string {
  return `${kind} ${format ?? '-'} ${administrator === null ? '' : `=${administrator}`}`
}
