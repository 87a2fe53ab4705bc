// Storage queries for comments and hosts. Regions and hosts are stored as networks and allocations.
import type { Comment } from './entities.js'

/** `hostname` is in its original case. */
export type HostName = { readonly id: number; readonly hostname: string }

export interface RegionRows {
  commentCount(resourceType: Comment['resourceType'], resourceId: number): number
  /** Hostnames of the allocated addresses and ranges directly in the network, in address order. */
  hostNames(networkId: number): HostName[]
}
