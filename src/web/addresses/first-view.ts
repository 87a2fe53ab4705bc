// How a network's page opens, unless its URL says otherwise.
import type { Network, TreeNode } from '../networks/tree/tree'
import type { View } from './ViewSwitch'

/** The longest prefix that is more likely to be divided than to hold hosts. */
const CONTAINER_LENGTH_MAX = { 4: 20, 6: 63 }
/** Up to this size, the grid can be taken in by scrolling. */
const GRID_SIZE_MAX = 1024
const SPARSE_SHARE = 0.01

export function opensAsNetworks({ network, children }: TreeNode): boolean {
  const { version, length, isUsed } = network
  return children.length > 0 || (!isUsed && length <= CONTAINER_LENGTH_MAX[version])
}

export function firstViewOf({ start, end, used, reserved }: Network): View {
  const size = Number(end - start)
  return size > GRID_SIZE_MAX && used + reserved < size * SPARSE_SHARE ? 'list' : 'grid'
}
