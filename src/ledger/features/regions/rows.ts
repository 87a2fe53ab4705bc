// Storage queries for the `/ipam` API: comment counts, and the names of a region's hosts. A region is stored as a
// network, and a host as an allocation.
import type { Comment } from './entities.js'

/** `id` is the allocation's id. `hostname` is not lowercased. */
export type HostName = { readonly id: number; readonly hostname: string }

export interface RegionRows {
  commentCount(resourceType: Comment['resourceType'], resourceId: number): number
  /** Hostnames of the allocated addresses and ranges directly in the network, in address order. */
  hostNames(networkId: number): HostName[]
}
