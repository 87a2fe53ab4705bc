// Filters a network's addresses by state and text. A "holder" is whatever occupies an address.
import { now } from '../api/clock'
import { normalizeForSearch } from '../ui/normalize'
import { type AddressState, type Occupant, SOON_MS } from './taken'

const MINUTE_MS = 60_000

/** A predicate for addresses that have this state and all these words; undefined if there is no filter. */
export function filterPredicate(state: AddressState | undefined, filter: string) {
  // `normalizeForSearch` normalizes case and Unicode form.
  const words = normalizeForSearch(filter).split(/\s+/).filter(Boolean)
  if (state === undefined && words.length === 0) return undefined
  return (holder: Occupant | undefined): boolean => {
    const actual = holder?.state ?? 'free'
    // Leases and addresses that expire soon or are in conflict also count as used.
    const isUsed = state === 'used' && ['soon', 'lease', 'conflict'].includes(actual)
    if (state !== undefined && state !== actual && !isUsed) return false
    if (words.length === 0) return true
    const { ip, hostname, description, mac_address: mac, owner, tags } = holder?.record ?? {}
    const fields = [
      ip,
      hostname,
      description,
      mac,
      mac?.replaceAll(':', ''),
      owner,
      ...(tags ?? []),
    ]
    const text = normalizeForSearch(fields.join(' '))
    return words.every(word => text.includes(word))
  }
}

/** Converts the filter to export parameters; null for free addresses and the gateway, which exports omit, and for leases, which they cannot single out. */
export function exportFilterOf(state: AddressState | undefined, filter: string) {
  if (state === 'free' || state === 'gateway' || state === 'lease') return null
  const params = { q: filter.trim(), entries: 'address,range,block,reservation' }
  if (state === undefined) return params.q === '' ? {} : params
  if (state === 'held') return { ...params, entries: 'hold' }
  if (state !== 'soon') return { ...params, state: state === 'used' ? 'used,conflict' : state }
  // Round to the minute, so the link does not change on every render.
  const end = new Date(Math.ceil((now() + SOON_MS) / MINUTE_MS) * MINUTE_MS)
  return { ...params, state: 'used', expires_before: end.toISOString() }
}
