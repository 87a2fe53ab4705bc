// Commands that resize, split, merge or move networks while keeping their contents.
// `count` is a non-negative integer, and `maybe` allows null.

import { type AnyCommandOf, command, since } from '../../declarations/command.js'
import { CARRY_VERSION, ZONES_FOLLOW_VERSION } from '../../declarations/command-versions.js'
import { count, enumCodeList, flag, ids, maybe, optional, text } from '../../declarations/field.js'
import { carriedKinds } from '../../declarations/names.js'

export const SPLIT_PARTS_MAX = 256

const target = { id: count, ifRevision: maybe(count) }
/** What follows the network, if it names the old CIDR. */
const carry = since(CARRY_VERSION, optional(enumCodeList(carriedKinds)))
/** Zones follow only if `carry` names them, and hosts may lose their DNS names. */
const leavesZones = since(ZONES_FOLLOW_VERSION, optional(flag))

export const reshapeCommands = {
  /**
   * The new CIDR must contain the old one or be inside it. A network that grows takes over its parent's
   * allocations in the new range, but a pool grows only into free space.
   */
  'network.resize': command(190, 7, 'update', { ...target, cidr: text, carry, leavesZones }).asStep(
    9,
  ),
  /** Splits into equal parts that inherit the attributes. The first keeps the id; the gateway keeps its address. */
  'network.split': command(191, 7, 'update', {
    ...target,
    prefixLength: count,
    carry,
    leavesZones,
  }),
  /**
   * Merges networks of one VRF into the smallest CIDR that covers them.
   * The network `id` keeps its id and takes the attributes that only the others have; those are deleted.
   */
  'network.merge': command(192, 7, 'update', { ...target, others: ids, carry, leavesZones }).asStep(
    10,
  ),
  /** Moves a network and all its contents, including child networks, to another VRF. */
  'network.move': command(193, 7, 'update', { ...target, vrf: text, carry, leavesZones }).asStep(9),
}

export type ReshapeCommand = AnyCommandOf<typeof reshapeCommands>
