// A network's address counts, computed without reading the database.
import type { NetworkStatistics } from '../../core/entities.js'
import type { NetworkNode } from './network-node.js'
import { countFreeUsable } from './usable-space.js'

export type AddressCounts = Pick<
  NetworkStatistics,
  'total' | 'allocated' | 'reserved' | 'available'
>

/** `total` leaves out the usable addresses that belong to child networks (`childUsableCount`). O(log n). */
export function figuresOf(node: NetworkNode): AddressCounts {
  const { allocated } = node
  const total = node.usableSize - node.childUsableCount
  const available = countFreeUsable(node)
  return { total, allocated, reserved: total - allocated - available, available }
}
