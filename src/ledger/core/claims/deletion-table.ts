// Deleted pools whose remaining allocations the `sweep` command has yet to release. There are few, and usually none.

import type { UndoList } from '../../space/undo-list.js'
import { UndoableMap } from '../../space/undoable-map.js'
import type { PendingPoolDeletion } from '../entities.js'

export class DeletionTable {
  private readonly networks: Map<number, PendingPoolDeletion>
  private readonly numberPools: Map<number, PendingPoolDeletion>

  constructor(undo: UndoList) {
    this.networks = new UndoableMap(undo)
    this.numberPools = new UndoableMap(undo)
  }

  get size(): number {
    return this.networks.size + this.numberPools.size
  }

  ofNetwork(id: number): PendingPoolDeletion | null {
    return this.networks.get(id) ?? null
  }

  ofNumberPool(id: number): PendingPoolDeletion | null {
    return this.numberPools.get(id) ?? null
  }

  add(deletion: PendingPoolDeletion): void {
    if (deletion.kind === 'network') this.networks.set(deletion.networkId, deletion)
    else this.numberPools.set(deletion.pool.id, deletion)
  }

  delete(deletion: PendingPoolDeletion): void {
    if (deletion.kind === 'network') this.networks.delete(deletion.networkId)
    else this.numberPools.delete(deletion.pool.id)
  }
}
