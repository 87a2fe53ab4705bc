// The parameters with which pickers and the CLI select a few networks of the flat list.
import { type Static, Type } from '@sinclair/typebox'
import { type Cidr, formatCidr, type Network, parseCidr } from '../../../../ledger/index.js'
import { isFailure } from '../../../../lib/index.js'
import type { Reads } from '../../../../service/index.js'
import { invalidValueError } from '../../../answer/api-error.js'
import { searchableText, searchParameter } from '../../../lists/text-search.js'
import { parseId } from '../../../request/ids.js'

const IDS_MAX = 200

export const NetworkSelection = Type.Object({
  all_vrfs: Type.Optional(Type.Boolean({ description: 'true: in all VRFs, unless one is named.' })),
  ids: Type.Optional(
    Type.String({
      maxLength: IDS_MAX * 20,
      description: `Only these networks, in all VRFs or the one named: up to ${IDS_MAX} ids, separated by commas. Unknown ones are left out.`,
    }),
  ),
  contains: Type.Optional(
    Type.String({
      maxLength: 64,
      description: 'Only networks that contain or equal this address or CIDR.',
    }),
  ),
  q: searchParameter(
    'Every word must occur in the CIDR, description, VRF or site, which may be inherited.',
  ),
})
export type NetworkSelection = Static<typeof NetworkSelection>

/**
 * @returns a function that gives the networks of a VRF that `ids` and `contains` select; null if neither is given
 * @throws ApiError 400
 */
export function directLookupOf(
  { ids, contains }: NetworkSelection,
  reads: Reads,
): ((vrfId: number) => Network[]) | null {
  const listed = ids === undefined ? null : networksWithIds(ids, reads)
  if (contains === undefined) return listed && (id => listed.filter(({ vrfId }) => vrfId === id))
  const inner = requireAddressOrCidr('contains', contains)
  return vrfId => {
    const { containing, exact } = reads.surroundings(vrfId, inner, 0)
    return containing
      .concat(exact ?? [])
      .filter(({ id }) => listed?.some(one => one.id === id) ?? true)
  }
}

function networksWithIds(text: string, reads: Reads): Network[] {
  const ids = text.split(',').map(id => parseId('Network', id))
  if (ids.length > IDS_MAX || !ids.every(id => id !== null))
    throw invalidValueError('ids', text, `it must be 1 to ${IDS_MAX} ids, such as net-1,net-2`)
  return [...new Set(ids)]
    .flatMap(id => reads.network(id) ?? [])
    .filter(network => !network.isOutside)
}

/** @throws ApiError 400 */
function requireAddressOrCidr(field: string, text: string): Cidr {
  const hostLength = text.includes(':') ? 128 : 32
  const cidr = parseCidr(text.includes('/') ? text : `${text}/${hostLength}`)
  if (isFailure(cidr)) throw invalidValueError(field, text, cidr.reason)
  return cidr
}

export function hasWords(network: Network, words: readonly string[], reads: Reads): boolean {
  if (words.length === 0) return true
  const site = reads.plan.labelOf(network.id, 'site')
  const text = searchableText([
    formatCidr(network),
    network.description,
    reads.vrf(network.vrfId)?.name,
    site,
  ])
  return words.every(word => text.includes(word))
}
