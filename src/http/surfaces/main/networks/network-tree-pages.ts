// Pages of the network tree. A cursor holds the place of a network in the tree, so it outlasts that network.
import type { Network } from '../../../../ledger/index.js'
import type { Call } from '../../../call.js'
import { invalidCursorError, KeyCursors } from '../../../lists/key-cursors.js'
import type { PagingQuery } from '../../../lists/lists.js'
import { TreeParts } from './network-tree-parts.js'

type Place = Pick<Network, 'vrfId' | 'first' | 'prefixLength'> & { readonly family: number }
type Key = [vrfId: number, family: number, hexFirst: string, prefixLength: number]

type TreePage = {
  readonly matches: readonly Network[]
  /** False for an ancestor of a match that an earlier page had. */
  readonly isNew: (network: Network) => boolean
  readonly headers: readonly string[]
}

/** These select a part of the tree or reorder the matches, so `limit` only caps the answer. */
const UNPAGED_PARAMETERS = [...Object.keys(TreeParts.properties), 'near']

const cursors = new KeyCursors<Key>('network-tree', [0, 0, '', 0], UNPAGED_PARAMETERS)

/** @param all the matches of the search @throws ApiError 400 */
export function treePageOf(call: Call, query: PagingQuery, all: readonly Network[]): TreePage {
  const after = placeOf(query)
  const limit = query.limit ?? (after === null ? all.length : call.app.options.pageLimit)
  const isNew = (network: Network): boolean => after === null || comparePlaces(network, after) > 0
  if (UNPAGED_PARAMETERS.some(name => name in query))
    return { matches: all.slice(0, limit), isNew, headers: [] }
  // The matches are nearly always in this order already, which makes the sort a single pass.
  const remaining = all.filter(isNew).sort(comparePlaces)
  const last = remaining.length > limit ? remaining[limit - 1] : undefined
  const headers = cursors.headers(call, last ? keyOf(last) : null, limit)
  return { matches: remaining.slice(0, limit), isNew, headers }
}

function keyOf({ vrfId, family, first, prefixLength }: Place): Key {
  return [vrfId, family, first.toString(16), prefixLength]
}

function placeOf(query: PagingQuery): Place | null {
  const key = cursors.read(query)
  if (key === null) return null
  const [vrfId, family, digits, prefixLength] = key
  if (!/^[0-9a-f]{1,32}$/.test(digits)) throw invalidCursorError(query.cursor)
  return { vrfId, family, first: BigInt(`0x${digits}`), prefixLength }
}

function comparePlaces(a: Place, b: Place): number {
  return (
    a.vrfId - b.vrfId ||
    a.family - b.family ||
    Number(a.first > b.first) - Number(a.first < b.first) ||
    a.prefixLength - b.prefixLength
  )
}
