// Finds the inside address of a NAT mapping. One that this import creates is found when the step runs.
import type { PlacedItem } from './implied-networks.js'
import { addressFrom } from './merge-fields.js'
import type { NetworkPlanner } from './networks.js'
import type { VrfPlanner } from './vrfs.js'

export function withNat(row: PlacedItem, networks: NetworkPlanner, vrfs: VrfPlanner): PlacedItem {
  if (row.type !== 'address' || row.natInside === undefined) return row
  const { natInside, ...item } = row
  const [vrf, { family, value }] = [vrfs.nameHere(natInside.vrf), addressFrom(natInside.ip)]
  const holder = networks.holderAt(vrf, family, { first: value, last: value }, null)
  if (holder?.kind !== 'allocation' || holder.allocation.kind !== 'address')
    return { ...item, natInside: { ...natInside, vrf } }
  return { ...item, customFields: { ...item.customFields, nat_inside: holder.allocation.id } }
}
