// Commands that resize, split, merge or move networks while keeping their contents.
// `count` is a non-negative integer, and `maybe` allows null.
import { type AnyCommandOf, command } from '../../records/command.js'
import { count, ids, maybe, text } from '../../records/field.js'

export const SPLIT_PARTS_MAX = 256

const target = { id: count, ifRevision: maybe(count) }

export const reshapeCommands = {
  /**
   * The new CIDR must contain the old one or be inside it. A network that grows takes over its parent's
   * allocations in the new range.
   */
  'network.resize': command(190, 7, 'update', { ...target, cidr: text }).asStep(9),
  /** Splits into equal parts that inherit the attributes. The first keeps the id; the gateway keeps its address. */
  'network.split': command(191, 7, 'update', { ...target, prefixLength: count }),
  /**
   * Merges networks of one VRF into the smallest CIDR that covers them.
   * The network `id` keeps its id and attributes; the others are deleted.
   */
  'network.merge': command(192, 7, 'update', { ...target, others: ids }).asStep(10),
  /** Moves a network and all its contents, including child networks, to another VRF. */
  'network.move': command(193, 7, 'update', { ...target, vrf: text }).asStep(9),
}

export type ReshapeCommand = AnyCommandOf<typeof reshapeCommands>
