// Tenant, site and role as they are derived from the tree. Nothing of this is stored, and filters and display both
// ask `labelValueOf`, so they cannot disagree.
import { tagValue } from '../../../lib/index.js'
import type { Network } from '../../core/entities.js'
import type { NetworkNode } from './network-node.js'
import { type LabelKey, labelKeys } from './tag-forms.js'

/** The tenant and site of a network pass on to the networks in it. Its role passes only to its own addresses. */
export function passesToNetworks(key: LabelKey): boolean {
  return key !== 'role'
}

export function hasSameLabels(a: Network, b: Network): boolean {
  return labelKeys.every(key => tagValue(a.tags, key) === tagValue(b.tags, key))
}

/** Before `HIDDEN_PARENT_VERSION`, a command's filter inherits only from the networks that its caller sees. */
export type IsShown = (network: Network) => boolean

export const ALL_SHOWN: IsShown = () => true

/** What follows the `=` of the network's own tag, or else of the nearest network around it that has one. */
export function labelValueOf(
  node: NetworkNode,
  key: LabelKey,
  isShown: IsShown = ALL_SHOWN,
): string | null {
  const { network, parent } = node
  const own = tagValue(network.tags, key)
  if (own !== null || parent === null || !passesToNetworks(key)) return own
  return isShown(parent.network) ? labelValueOf(parent, key, isShown) : null
}

/**
 * The networks that have a label of their own, and all that inherit it from them. It also yields each inner network at
 * which that stops, so that a caller who counts them bounds the work.
 */
export function* withHeirs(owners: Iterable<NetworkNode>, key: LabelKey): Generator<NetworkNode> {
  for (const owner of owners) {
    yield owner
    if (passesToNetworks(key)) yield* innerOf(owner, key)
  }
}

function* innerOf(node: NetworkNode, key: LabelKey): Generator<NetworkNode> {
  for (const child of node.children) {
    yield child
    if (tagValue(child.network.tags, key) === null) yield* innerOf(child, key)
  }
}

/** Adds a network that has a label of its own to the list, and then all that inherit the label from it. */
export function addWithHeirs(list: Network[], owner: NetworkNode, key: LabelKey): void {
  list.push(owner.network)
  if (!passesToNetworks(key)) return
  for (const child of owner.children)
    if (tagValue(child.network.tags, key) === null) addWithHeirs(list, child, key)
}
