// What it touches to name a place on a scope's wire, be it in the scope or in the field that a take-over reads.

import { isFailure } from '../../../lib/index.js'
import { WISH_VERSION } from '../../declarations/command-versions.js'
import { parseCidr } from '../../space/address/cidr-text.js'
import type { Cidr } from '../../space/address/range.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import { nodeAtAddress, nodesWithin } from '../../space/networks/tree-queries.js'
import { DEFAULT_VRF_ID } from '../../space/networks/vrf-table.js'
import { type GrantCheckContext, spanOf, type Touch } from '../access/touch.js'
import { ofNetwork } from '../access/touch-targets.js'
import { servingNode } from './served.js'

/** null if no scope could name it. */
export function parseWirePlace(text: string): Cidr | null {
  const cidr = parseCidr(text.includes('/') ? text : `${text}/32`)
  return isFailure(cidr) || cidr.family !== 4 ? null : cidr
}

/**
 * To name a place is to answer its clients, and all those of the scope that serves it.
 * @param isPlanned whether it counts as a network of its own, and not as a part of the one around it
 */
export function ofWirePlace(context: GrantCheckContext, text: string, isPlanned = false): Touch[] {
  const { space, version } = context
  const cidr = parseWirePlace(text)
  // The rule refuses it.
  if (cidr === null) return []
  const home = nodeAtAddress(space, DEFAULT_VRF_ID, { family: 4, value: cidr.first })
  const met = [isPlanned ? null : home, servingNode(home)].flatMap(node => node ?? [])
  const what = () => text
  const inner = (): NetworkNode[] =>
    version < WISH_VERSION ? [] : [...nodesWithin(space, DEFAULT_VRF_ID, cidr)]
  const creators = () => inner().map(({ network }) => network.creatorId)
  return [
    { places: [{ vrfId: DEFAULT_VRF_ID, span: spanOf(cidr) }], what, creators },
    ...met.map(node => ({ ...ofNetwork(node), what })),
  ]
}
