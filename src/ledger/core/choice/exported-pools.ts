// Applies the rule of automatic choice to the pools that are exported for another DHCP server.

import type { AddressRange } from '../../space/address/range.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import { equipmentIn } from '../dhcp/passed-over.js'
import { referencesTo } from '../references/lookup.js'
import { hasGeneratedName } from './generated-names.js'
import { type PlaceChooser, usesIn } from './uses.js'

/**
 * The used addresses of the part, in address order. Those of the other server's own clients stay in its pools, or it
 * would take them away: scans see these clients, and their names have the DHCID records of that server.
 */
export function* withheldFromPools(
  chooser: PlaceChooser,
  node: NetworkNode,
  part: AddressRange,
): Generator<AddressRange> {
  const area = { network: node.network, node, passed: equipmentIn(chooser, node) }
  const isForClients = (value: bigint): boolean =>
    hasOnlyClientNames(chooser, node, value) || hasGeneratedName(chooser, node, value)
  for (const use of usesIn(chooser, area, part)) {
    if (use.reason === 'seen') continue
    for (let value = use.first; value <= use.last; value++)
      if (use.reason !== 'referenced' || !isForClients(value)) yield { first: value, last: value }
  }
}

function hasOnlyClientNames(
  chooser: PlaceChooser,
  { network }: NetworkNode,
  value: bigint,
): boolean {
  const { vrfId, family } = network
  return [...referencesTo(chooser, vrfId, { family, value })].every(
    reference =>
      reference.kind === 'record' &&
      chooser.rows.names.briefsNamed(reference.record.nameKey).some(({ type }) => type === 'DHCID'),
  )
}
