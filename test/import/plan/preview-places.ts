// Where a row of a preview and an entry of an export lie, in one form, so that they can be matched.
import { networkRange, parseAddress, parseCidr, type Span } from '../../../src/ledger/index.js'
import { isFailure } from '../../../src/lib/index.js'
import type { Fields } from '../../export/properties/test-node.js'
import type { Row } from './preview-desk.js'

/** @param text a CIDR, an address, or `first-last` */
export function spanOf(text: string): Span | null {
  if (text.includes('/')) {
    const cidr = parseCidr(text)
    return isFailure(cidr) ? null : { family: cidr.family, ...networkRange(cidr) }
  }
  const [first = null, last = first] = text.split('-').map(part => parseAddress(part))
  return first && last && { family: first.family, first: first.value, last: last.value }
}

/** null for what has no addresses. */
export function spanOfEntry(entry: Fields): Span | null {
  const { address, last_address = address, block, network } = entry
  const text = block ?? (address ? `${address}-${last_address}` : network)
  return text ? spanOf(text) : null
}

export function contains(outer: Span | null, inner: Span | null): boolean {
  if (outer === null || inner === null) return false
  return outer.family === inner.family && outer.first <= inner.first && inner.last <= outer.last
}

export function overlaps(one: Span | null, other: Span | null): boolean {
  if (one === null || other === null) return false
  return one.family === other.family && one.first <= other.last && other.first <= one.last
}

/** Whether the entry is what the row names. A row does not name its VRF or pool. */
export function isAbout({ type, value }: Row, entry: Fields): boolean {
  const isAt = (...kinds: string[]): boolean => {
    if (!kinds.includes(entry.entry)) return false
    const [one, other] = [spanOf(value), spanOfEntry(entry)]
    return contains(one, other) && contains(other, one)
  }
  switch (type) {
    case 'network':
      return isAt('network', 'region', 'pool')
    case 'address':
      return isAt('address')
    case 'range':
      return isAt('range', 'named-range', 'block', 'address')
    // At a gateway, a reservation becomes an address.
    case 'reservation':
      return isAt('reservation', 'address')
    case 'hold':
      return isAt('hold')
    case 'number':
      return entry.entry === 'pool'
        ? entry.pool === value
        : entry.entry === type && entry.number === value
    case 'record':
      return (
        entry.entry === type &&
        value.toLowerCase().startsWith(`${entry.name} ${entry.type} `.toLowerCase())
      )
    case 'field':
      return entry.entry === type && value === `${entry.name} (${entry.applies_to})`
    case 'tag':
      return entry.entry === type && entry.name === value
    // A name that differs only in case means the one that exists.
    default:
      return entry.entry === type && entry[type].toLowerCase() === value.toLowerCase()
  }
}
