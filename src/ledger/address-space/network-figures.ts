// A network's address counts, computed without reading the database.
import type { NetworkStatistics } from '../entities.js'
import type { NetworkNode } from './network-node.js'
import { freeUsable } from './usable-space.js'

export type Figures = Pick<NetworkStatistics, 'total' | 'allocated' | 'reserved' | 'available'>

/** `total` leaves out the usable addresses that belong to child networks (`childUsable`). O(log n). */
export function figuresOf(node: NetworkNode): Figures {
  const { allocated } = node
  const total = node.usableSize - node.childUsable
  const available = freeUsable(node)
  return { total, allocated, reserved: total - allocated - available, available }
}
