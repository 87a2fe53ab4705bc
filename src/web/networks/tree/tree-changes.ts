// Whether a change in the feed affects a loaded part of the network tree.
import {
  isAddressChange,
  isDnsChange,
  isNetworkChange,
  isNumberChange,
  networkIdsOf,
  snapshotsOf,
  type Urgency,
} from '../../api/refresh-rules'
import type { Query } from '../../api/request'
import type { Change, FieldSnapshot } from '../../api/types'
import { contains, parseBlock } from '../cidr'
import type { NetworkTreeData } from './tree'

export type TreeQuery = Query<'GET', '/api/v1/networks/tree'>

export function urgencyForTree(change: Change, tree: NetworkTreeData, query: TreeQuery): Urgency {
  if (isDnsChange(change)) return false
  const isLoaded = networkIdsOf(change).some(id => tree.byId.has(id))
  if (isAddressChange(change)) {
    const selectsByUsage = Boolean(query.nearly_full || query.for_hosts)
    return (isLoaded || (selectsByUsage && change.action !== 'ip_updated')) && 'soon'
  }
  if (isNumberChange(change)) {
    const showsVlan = [...tree.byId.values()].some(
      ({ network }) => network.vlanRef === change.resource,
    )
    return (showsVlan || Boolean(query.q)) && 'soon'
  }
  if (!isNetworkChange(change) || isLoaded) return 'now'
  const { before, after } = change
  const isInPlace = before?.cidr === after?.cidr && before?.vrf_id === after?.vrf_id
  if (!isInPlace && snapshotsOf(change).some(place => changesShape(place, tree))) return 'now'
  // A network anywhere in the plan may have become a match or a neighbour.
  const isByPosition = query.top ?? query.ids ?? query.children_of
  return !isByPosition && 'soon'
}

/** Whether a network that appears or disappears there is a root, or the parent or child of a selected network. */
function changesShape({ cidr, vrf_id: vrfId }: FieldSnapshot, { byId }: NetworkTreeData): boolean {
  const block = parseBlock(String(cidr))
  if (!block) return true
  const inVrf = [...byId.values()].filter(({ network }) => network.vrfId === vrfId)
  if (inVrf.some(({ network }) => contains(block, network))) return true
  const around = inVrf.findLast(({ network }) => contains(network, block))
  if (!around) return true
  const { childBlocks } = around.network
  if (!childBlocks) return around.children.length === 0
  return !childBlocks.some(child => child.length < block.length && contains(child, block))
}
