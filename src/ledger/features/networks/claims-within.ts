// Reads the claims in a CIDR, whichever networks have them.
import type { CommandContext } from '../../core/command-context.js'
import type { Allocation } from '../../core/entities.js'
import { type Cidr, networkRange } from '../../space/address/range.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import { nodesWithin } from '../../space/networks/tree-queries.js'

/** Up to `limit` live or held claims, of the networks for which `isWanted` is true. */
export function claimsWithin(
  { space, rows }: CommandContext,
  area: Cidr & { readonly vrfId: number },
  limit: number,
  isWanted: (node: NetworkNode) => boolean = () => true,
): Allocation[] {
  const { vrfId, family } = area
  const { first, last } = networkRange(area)
  const around = space.locate(vrfId, area).parent ?? space.outside.of(vrfId, family)
  const claims: Allocation[] = []
  for (const nodes of [around === null ? [] : [around], nodesWithin(space, vrfId, area)])
    for (const node of nodes) {
      if (claims.length >= limit) return claims
      if (!isWanted(node)) continue
      for (const claim of rows.claimsIn(node.network.id, first, last, limit - claims.length))
        claims.push(claim)
    }
  return claims
}
