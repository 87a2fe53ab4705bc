// A run can be told to leave out CIDRs. It then ignores the rows and its own entries that lie inside them, in any VRF.
import {
  type Cidr,
  formatCidr,
  networkRange,
  rangeContains,
  type Span,
} from '../../../ledger/index.js'
import { addressFrom } from '../../address-from.js'
import { clause } from '../../clauses/clause.js'
import type { Item, ParsedRow, RowType } from '../../rows.js'
import { cidrFrom } from '../networks/networks.js'
import { textOfItem } from '../verdict.js'
import type { SourceEntry } from './types.js'

export function isExcluded({ kind, stored }: SourceEntry, excluded: readonly Cidr[]): boolean {
  if (excluded.length === 0) return false
  return cidrAround(kind === 'allocation' ? stored : spanOf(stored), excluded) !== undefined
}

/** @returns null for an address that a cloud keeps for itself, whose row would only repeat that of its subnet */
export function afterExclusions(parsed: ParsedRow, excluded: readonly Cidr[]): ParsedRow | null {
  if (!('item' in parsed)) return parsed
  const { row, sheet, item, cells } = parsed
  const place = placeOf(item)
  const cidr = place && cidrAround(place.span, excluded)
  if (!place || !cidr) return parsed
  if ('keptByCloud' in item) return null
  const reason = [clause('row-excluded', { cidr: formatCidr(cidr) })]
  const value = textOfItem(item)
  return { row, sheet, cells, result: 'left-out', type: place.type, value, reason }
}

/** @returns null for an item that has no addresses */
function placeOf(item: Item): { readonly type: RowType; readonly span: Span } | null {
  switch (item.type) {
    case 'network':
      return { type: 'network', span: spanOf(cidrFrom(item.cidr)) }
    case 'ip-pool':
    case 'region':
      return { type: 'network', span: spanOf(cidrFrom(item.network)) }
    case 'block':
      return { type: 'range', span: spanOf(cidrFrom(item.cidr)) }
    case 'reserved-cidr':
      return { type: 'reservation', span: spanOf(cidrFrom(item.cidr)) }
    case 'range':
    case 'named-range':
      return { type: 'range', span: spanBetween(item.first, item.last) }
    case 'address':
    case 'reservation':
      return { type: item.type, span: spanBetween(item.ip, item.ip) }
    default:
      return null
  }
}

function cidrAround(span: Span, excluded: readonly Cidr[]): Cidr | undefined {
  return excluded.find(
    cidr => cidr.family === span.family && rangeContains(networkRange(cidr), span),
  )
}

function spanOf(cidr: Cidr): Span {
  return { family: cidr.family, ...networkRange(cidr) }
}

function spanBetween(firstIp: string, lastIp: string): Span {
  const { family, value: first } = addressFrom(firstIp)
  return { family, first, last: addressFrom(lastIp).value }
}
