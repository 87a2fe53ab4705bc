// Cuts a range of a source around what other owners have in it, so that the source secures and follows the rest.
import { type AddressRange, rangeContains } from '../../../../ledger/index.js'
import { IMPORTED_TAG } from '../../../../lib/index.js'
import type { RangeItem } from '../../../rows.js'
import { hasEnds } from '../../addresses/existing.js'
import { withoutRanges } from '../../addresses/ranges.js'
import { isScopeItem } from '../../dhcp.js'
import {
  type EnclosingNetwork,
  type NetworkPlanner,
  rangeOfHolder,
} from '../../networks/networks.js'
import type { Holder } from '../../types.js'

export type Cut = {
  readonly pieces: readonly AddressRange[]
  /** What lies between the pieces. */
  readonly others: readonly Holder[]
}

export function cutAroundOthers(
  networks: NetworkPlanner,
  vrf: string,
  item: RangeItem,
  piece: AddressRange,
  network: EnclosingNetwork,
): Cut {
  const whole = { pieces: [piece], others: [] }
  const holders = [...networks.holdersIn(vrf, network.cidr.family, piece, network)]
  const others = holders.filter(({ kind }) => kind !== 'gateway')
  const [first] = others
  const isSameRange =
    first?.kind === 'allocation' && hasEnds(first, piece) && !isHostIn(first.allocation, item)
  // An earlier import or a takeover may have made a named range of the scope, which protects that part already.
  const stored = isScopeItem(item) && 'known' in network ? network.known : null
  const named = stored === null ? [] : networks.state.ranges(stored, piece)
  const isNamed = named.some(one => one.tags.includes(IMPORTED_TAG) && rangeContains(one, piece))
  const isServed = named.some(one => one.first === piece.first && one.last === piece.last)
  if (item.isHold || isSameRange || isNamed || isServed) return whole
  const taken = [...others.map(rangeOfHolder), ...named]
  return { pieces: withoutRanges(piece, taken), others }
}

function isHostIn(stored: { kind: string; hostname: string | null }, item: RangeItem): boolean {
  return stored.kind === 'address' && stored.hostname !== item.hostname
}
