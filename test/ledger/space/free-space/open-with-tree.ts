// Creates an empty FreeSpace and also returns its interval tree, so that a test can inspect the structure.
import { FreeSpace } from '../../../../src/ledger/space/free-space/free-space.js'
import { IntervalTree } from '../../../../src/ledger/space/free-space/interval-tree.js'
import type { Range } from './model.js'

export function openWithTree(range: Range): { space: FreeSpace; tree: IntervalTree } {
  const { first, last } = range
  // The tree stores offsets from `origin`, in as few 32-bit words as cover the bits in which first and last differ.
  const differingBits = (first ^ last).toString(2).length
  const width = Math.max(1, Math.ceil((first === last ? 0 : differingBits) / 32))
  const origin = first - (first % 2n ** BigInt(32 * width))
  const tree = new IntervalTree(width)
  tree.insert({ first: first - origin, last: last - origin })
  return { space: new FreeSpace(range, { tree, freeCount: last - first + 1n }), tree }
}
