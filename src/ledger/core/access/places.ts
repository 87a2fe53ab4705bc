// What a command touches or a read shows, in the terms in which scopes cover it.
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

/** A VRF itself (no span), a stretch of addresses in one, a number pool or a DNS zone. */
export type Place =
  | { readonly vrfId: number; readonly span?: Span }
  | { readonly poolId: number }
  | { readonly zoneId: number }

/** Also for a CIDR that is no network yet. */
export function placeOfNetwork(network: Cidr & { readonly vrfId: number }): Place {
  const { vrfId, family, first } = network
  return { vrfId, span: { family, first, last: lastAddress(network) } }
}

/**
 * Where an allocation, range or reservation counts: at its network's CIDR, so that a scope never covers a parent's own
 * addresses. Outside every network it counts at its own addresses.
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

/** All that the scope covers. */
export function placeOfScope(scope: Scope): Place {
  if (scope.kind === 'number-pool') return { poolId: scope.id }
  if (scope.kind === 'zone') return { zoneId: scope.id }
  const cidr = cidrOfScope(scope)
  return cidr === null ? { vrfId: scope.id } : placeOfNetwork({ ...cidr, vrfId: scope.id })
}

/** A place covers itself. */
export function placeCovers(outer: Place, inner: Place): boolean {
  if ('poolId' in outer) return 'poolId' in inner && inner.poolId === outer.poolId
  if ('zoneId' in outer) return 'zoneId' in inner && inner.zoneId === outer.zoneId
  if (!('vrfId' in inner) || inner.vrfId !== outer.vrfId) return false
  if (outer.span === undefined) return true
  return inner.span?.family === outer.span.family && rangeContains(outer.span, inner.span)
}
