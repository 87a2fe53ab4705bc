// Results and refusals for countries, regions and hosts. `regionId` is the id of the region's network.
import type { Skipped } from '../../core/choice/terms.js'

export type RegionRefusal =
  | { readonly code: 'country-not-found'; readonly country: string }
  | { readonly code: 'country-exists'; readonly country: string }
  /** The country's range of second octets (the X of 10.X.Y.0/24) overlaps another country's. */
  | {
      readonly code: 'country-range-taken'
      readonly country: string
      readonly xFirst: number
      readonly xLast: number
    }
  | { readonly code: 'too-many-countries'; readonly max: number }
  /** Also returned for a network that is not a region. */
  | { readonly code: 'region-not-found'; readonly id: number }
  /** There is a region at that CIDR. */
  | { readonly code: 'region-exists'; readonly id: number; readonly cidr: string }
  | {
      readonly code: 'region-name-taken'
      readonly name: string
      readonly country: string | null
      readonly id: number
    }
  /** The country has no free 10.X.Y.0/24. */
  | {
      readonly code: 'country-exhausted'
      readonly country: string
      readonly regions: number
      readonly skipped?: Skipped
    }
  /** The region's status is Reserved, so nothing can be allocated in it. */
  | { readonly code: 'region-reserved'; readonly id: number; readonly name: string }
  /** Not a live address allocation in a region. */
  | { readonly code: 'host-not-found'; readonly id: number }
  | {
      readonly code: 'hostname-taken'
      readonly hostname: string
      readonly regionId: number
      readonly allocationId: number
    }
  /** A country, region or host can have at most `max` comments. */
  | { readonly code: 'too-many-comments'; readonly max: number }

/** `hosts`: how many were released with the region. */
export type RegionResult = { readonly type: 'region-retired'; readonly hosts: number }
