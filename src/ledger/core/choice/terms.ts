// What a command gives in place of one network, and what it may be told.
import { maybe, number, numbers, oneOf, text, texts } from '../../declarations/field.js'
import { families } from '../../declarations/names.js'
import { part, type RecordOf, record } from '../../declarations/record.js'

/** Every node waits while one command examines them. */
export const NETWORKS_EXAMINED_MAX = 1024

/** A network must meet every condition that is not null or empty. */
export const NetworkFilter = record({
  /** null: that of `parentId`, or else the default VRF. */
  vrf: maybe(text),
  cidr: maybe(text),
  /** It lies inside this network, at any depth. */
  parentId: maybe(number),
  /** Likewise, but this need not be a network. */
  parentCidr: maybe(text),
  family: maybe(oneOf(families)),
  vlanId: maybe(number),
  /** Any of these whole tags. `key=*` matches `key` with any value or none. */
  tags: texts,
  /** Each a slug or a name. */
  tenant: maybe(text),
  site: maybe(text),
  role: maybe(text),
  status: maybe(text),
})
export type NetworkFilter = RecordOf<typeof NetworkFilter>

export const ANY_NETWORK: NetworkFilter = {
  ...{ vrf: null, cidr: null, parentId: null, parentCidr: null, family: null, vlanId: null },
  ...{ tags: [], tenant: null, site: null, role: null, status: null },
}

/** Those that match `filter`, by address. Without one, those of `ids`, in that order. */
export const NetworkChoice = record({ ids: numbers, filter: maybe(part(NetworkFilter)) })
export type NetworkChoice = RecordOf<typeof NetworkChoice>

/** Why automatic choice skips a free address. */
export type UseReason = 'referenced' | 'equipment' | 'seen' | 'freed'

/** How many free addresses were skipped for each reason. The counts are texts, because they can exceed 2^53. */
export type Skipped = { readonly [Reason in UseReason]?: string }

export function totalOfSkipped(skipped: Skipped): bigint {
  return Object.values(skipped).reduce((sum, count) => sum + BigInt(count), 0n)
}

/** The counts are of networks in which the caller may allocate. */
export type ChoiceRefusal =
  | { readonly code: 'no-network-matches'; readonly passedOver: number }
  | {
      readonly code: 'networks-full'
      readonly networks: number
      readonly wanted: string
      readonly skipped?: Skipped
    }
  | { readonly code: 'dual-stack-split'; readonly cidr: string; readonly other: string }
  | { readonly code: 'too-many-networks'; readonly max: number }
