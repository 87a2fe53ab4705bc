// Queries of the listing: the allocations, holds and reservations of all VRFs as one sorted list.
import type { Allocation, Cidr, LabelKey, Span } from '../../ledger/index.js'
import type { Occupant } from '../reads/reads.js'
import type { SearchIndexScope } from './search-index-queries.js'

/** Named as in the HTTP API. */
export const listingOrders = ['ip', 'hostname', 'owner', 'allocated_at', 'expires_at'] as const
export type ListingOrder = (typeof listingOrders)[number]

/** As a filter, `used` includes `lease`, which is a DHCP lease. */
export const listingStates = ['used', 'block', 'conflict', 'reserved', 'held', 'lease'] as const
export type ListingState = (typeof listingStates)[number]

/** A row's place in an order: the sorted value (null if it has none), its address in hexadecimal, and its row id. */
export type ListingPlace = readonly [value: string | number | null, address: string, id: number]

/** All conditions must match; null or empty ones are ignored. */
export type ListingFilter = {
  /** Each word must occur in the address or a text, or begin or end the MAC. */
  readonly text: string
  /** A text must mention this VLAN. */
  readonly vlanId: number | null
  readonly vrfId: number | null
  readonly within: Cidr | null
  readonly states: readonly ListingState[]
  /** Matches any of these tag patterns. */
  readonly tags: readonly string[]
  /** The whole host name, in any case. */
  readonly hostname?: string | null
  /** The whole owner, in any case. */
  readonly owner: string | null
  /** A custom field with this whole value, in any case; with any value if that is null. */
  readonly field: { readonly name: string; readonly value: string | null } | null
}

/** A row has the label by a tag of its own, or, if it has none of that key, by its network. */
export type ListedLabel = {
  readonly key: LabelKey
  /** The values that the tag may have, as `labelForm` gives them. */
  readonly forms: readonly string[]
  /** Values of those forms which mean something else. */
  readonly lookalikes: readonly string[]
  readonly networkIds: readonly number[]
}

/** Ties are ordered by address. Rows without the sorted value come last in both directions. */
export type ListingQuery = ListingFilter & {
  readonly scope?: SearchIndexScope
  /** A row must have all of them. */
  readonly labels?: readonly ListedLabel[]
  readonly order: ListingOrder
  readonly descending: boolean
  /** null for the first page. */
  readonly after: ListingPlace | null
  readonly limit: number
}

export type ListingPage = {
  readonly rows: readonly Occupant[]
  /** The exact number of matches; null after the first page, as counting may read every row. */
  readonly total: number | null
  /** null on the last page. */
  readonly next: ListingPlace | null
}

/** A condition that the search index can test. Texts are compared in any case, except for tags. */
export type IndexTerm =
  /** A whole tag, or `key=*` for any value. */
  | { readonly type: 'tag'; readonly text: string }
  /** A part of the host name, owner, device type, location or description, or of a searchable custom field. */
  | { readonly type: 'text'; readonly text: string }
  /** A part of the host name, of the address in canonical spelling, or of the hexadecimal digits of a MAC. */
  | { readonly type: 'hostname' | 'address' | 'mac'; readonly text: string }
  /** One word of `ListingFilter.text`. */
  | { readonly type: 'word'; readonly text: string }
  | { readonly type: 'field'; readonly name: string; readonly value: string | null }
  | { readonly type: 'starts-in' | 'overlaps'; readonly span: Span }
  | { readonly type: 'vrf'; readonly id: number }
  | { readonly type: 'label'; readonly label: ListedLabel }

/** Asks for the live allocations that meet at least one term of each group. */
export type CandidateQuery = {
  readonly scope?: SearchIndexScope
  readonly groups: readonly (readonly IndexTerm[])[]
  /** `address` sorts by VRF first. */
  readonly order: 'id' | 'address'
  /** Only allocations with a higher id. */
  readonly afterId: number
  /** Only this many, the first in the order. By default there is no limit. */
  readonly limit?: number
  /** Adds every hold, because the index does not list their details. */
  readonly withHolds: boolean
}

/** A superset of the matches at one revision, so the caller must still apply its own filter. */
export type Candidates = {
  readonly ids: Float64Array
  /** The allocations with these ids at that revision; null if there are too many to send between threads. */
  readonly rows: readonly Allocation[] | null
}
