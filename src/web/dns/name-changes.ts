// Whether a change in the feed affects the names that a zone publishes for hosts.
import { isAddressChange, isNumberChange, refreshWhen, snapshotsOf } from '../api/refresh-rules'
import type { Change } from '../api/types'
import { blockOfAddress, contains, parseBlock } from '../networks/cidr'
import { type Zone, zonesKey } from './zones'

type Extent = Pick<Zone, 'name' | 'networks' | 'is_reverse'>

const UNPUBLISHED_FIELDS = new Set(['description', 'allocated_to', 'revision', 'updated_at'])
const namesKey = [...zonesKey, 'names']

export const namesKeyOf = (
  { id, name, networks, is_reverse }: Zone,
  filter: string,
): readonly unknown[] => [...namesKey, id, filter, { name, networks, is_reverse }]

refreshWhen(namesKey, (change, _, key) => {
  if (!isAddressChange(change)) return !isNumberChange(change) && 'by-size'
  return !keepsNames(change) && mayBeInZone(change, key.at(-1) as Extent) && 'by-size'
})

function keepsNames({ before, after }: Change): boolean {
  if (!before || !after) return false
  return Object.keys({ ...before, ...after }).every(
    field =>
      UNPUBLISHED_FIELDS.has(field) ||
      JSON.stringify(before[field]) === JSON.stringify(after[field]),
  )
}

function mayBeInZone(change: Change, zone: Extent): boolean {
  if (zone.is_reverse) return true
  const blocks = zone.networks.flatMap(cidr => parseBlock(cidr) ?? [])
  return snapshotsOf(change).some(({ ip, hostname }) => {
    const address = blockOfAddress(String(ip))
    // A name with a dot may lead into this zone from the networks of another.
    return (
      !address || String(hostname).includes('.') || blocks.some(block => contains(block, address))
    )
  })
}
