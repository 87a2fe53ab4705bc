// The counts of related objects on tags, tenants, sites, roles and RIRs. They come from the ledger's counters of tags,
// as the caller sees them, and each equals the `count` of the list that is filtered by the object's id.

import { DEFAULT_VRF_ID } from '../../../ledger/index.js'
import type { Reads } from '../../../service/index.js'
import { countField, type FieldTable } from './fields.js'

type Counter = (tag: string, reads: Reads) => number

const notStored: Counter = () => 0

const counters = {
  tagged_items: (tag, reads) => reads.tagUses().count(tag),
  aggregate_count: (tag, reads) => reads.tagUses().countIn(tag, 'default-vrf-network'),
  asn_count: (tag, reads) => reads.tagUses().countIn(tag, 'asn'),
  ipaddress_count: (tag, reads) =>
    reads.tagUses().count(tag, 'allocation') - reads.tagUses().countIn(tag, 'run-or-block'),
  prefix_count: (tag, reads) => reads.tagUses().count(tag, 'network'),
  site_count: (tag, reads) => reads.tagUses().countIn(tag, 'site'),
  vlan_count: (tag, reads) => reads.tagUses().countIn(tag, 'vlan'),
  vrf_count: (tag, reads) => {
    // This API does not list the default VRF.
    const isOnDefaultVrf = reads.vrf(DEFAULT_VRF_ID)?.details?.tags.includes(tag)
    return reads.tagUses().count(tag, 'vrf') - (isOnDefaultVrf ? 1 : 0)
  },
  circuit_count: notStored,
  cluster_count: notStored,
  device_count: notStored,
  rack_count: notStored,
  // The inventory derives its hosts from the names of addresses, so counting them would read every address.
  virtualmachine_count: notStored,
} satisfies { readonly [field: string]: Counter }

export type TagCountName = keyof typeof counters

export function tagCountFields(names: readonly TagCountName[]): FieldTable {
  return Object.fromEntries(names.map(name => [name, countField]))
}

export function presentTagCounts(
  names: readonly TagCountName[],
  tag: string,
  reads: Reads,
): { readonly [field: string]: number } {
  return Object.fromEntries(names.map(name => [name, counters[name](tag, reads)]))
}
