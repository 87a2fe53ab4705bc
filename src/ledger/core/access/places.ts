// A "place" is the location of something that a command changes or a read returns, in a form that can be compared with
// the scope of a grant.
import { assert, isFailure } from '../../../lib/index.js'
import { parseCidr } from '../../space/address/cidr-text.js'
import type { Family } from '../../space/address/family.js'
import {
  type AddressRange,
  type Cidr,
  lastAddress,
  rangeContains,
} from '../../space/address/range.js'
import type { Network } from '../entities.js'
import type { Scope } from './entities.js'

export type Span = AddressRange & { readonly family: Family }

/** A whole VRF (without `span`), a range of addresses in a VRF, a number pool or a DNS zone. */
export type Place =
  | { readonly vrfId: number; readonly span?: Span }
  | { readonly poolId: number }
  | { readonly zoneId: number }

/** Also accepts the CIDR of a network that has not been created yet. */
export function placeOfNetwork(network: Cidr & { readonly vrfId: number }): Place {
  const { vrfId, family, first } = network
  return { vrfId, span: { family, first, last: lastAddress(network) } }
}

/**
 * The place of an allocation, range or reservation is the whole CIDR of its network. For example, a grant for
 * 10.0.1.0/24 does not cover 10.0.1.5 if that address is allocated directly in the network 10.0.0.0/16. Outside every
 * network, the place is the item's own addresses.
 */
export function placeOfContent(network: Network | null, vrfId: number, span: Span): Place {
  return network === null || network.isOutside ? { vrfId, span } : placeOfNetwork(network)
}

/** null unless the scope is a CIDR. */
export function cidrOfScope({ cidr }: Scope): Cidr | null {
  if (cidr === null) return null
  const parsed = parseCidr(cidr)
  assert(!isFailure(parsed), 'the CIDR of a scope is checked before it is stored')
  return parsed
}

/** The largest place that the scope covers. */
export function placeOfScope(scope: Scope): Place {
  if (scope.kind === 'number-pool') return { poolId: scope.id }
  if (scope.kind === 'zone') return { zoneId: scope.id }
  const cidr = cidrOfScope(scope)
  return cidr === null ? { vrfId: scope.id } : placeOfNetwork({ ...cidr, vrfId: scope.id })
}

/** Whether `inner` lies inside `outer` or is equal to it. */
export function placeCovers(outer: Place, inner: Place): boolean {
  if ('poolId' in outer) return 'poolId' in inner && inner.poolId === outer.poolId
  if ('zoneId' in outer) return 'zoneId' in inner && inner.zoneId === outer.zoneId
  if (!('vrfId' in inner) || inner.vrfId !== outer.vrfId) return false
  if (outer.span === undefined) return true
  return inner.span?.family === outer.span.family && rangeContains(outer.span, inner.span)
}
