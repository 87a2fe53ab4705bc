// Finds the object that an exported row came from, and converts it as an export would now.
import {
  claimEntry,
  type Entry,
  type EntryKind,
  fieldEntry,
  holdEntry,
  ipPoolEntry,
  networkEntry,
  numberEntry,
  poolEntry,
  rangeEntry,
  recordEntry,
  regionEntry,
  reservationEntry,
  tagEntry,
  vrfEntry,
  zoneEntry,
} from '../../export/index.js'
import type { ExportedObject, Item } from '../../import/index.js'
import { dhcpOf, formatCidr, isTtlCapped, keyOfName, type Network } from '../../ledger/index.js'
import type { Reads } from '../../store/index.js'
import type { Access } from '../access.js'
import { zoneNetworksSeenBy, zoneSeenBy } from '../dns/zones.js'
import { natInsideOf } from '../exports/nat.js'

type Viewer = Pick<Access, 'view' | 'rights'>

/** @returns null if the object has ended, or the caller does not see it */
export function exportedObject(
  viewer: Viewer,
  kind: EntryKind,
  id: number,
  item: Item,
): ExportedObject | null {
  const { reads } = viewer.view
  const vrfName = (vrfId: number): string => reads.vrf(vrfId)?.name ?? ''
  switch (kind) {
    case 'vrf':
      return converted(reads.vrf(id), vrfEntry)
    case 'network':
      return converted(reads.network(id), network =>
        networkEntry(vrfName(network.vrfId), network, reads.plan.vlanOf(network), reads.plan),
      )
    case 'region':
      return converted(reads.network(id), network => regionEntry(vrfName(network.vrfId), network))
    case 'pool':
      return item.type === 'ip-pool'
        ? converted(reads.network(id), network => ipPoolEntry(vrfName(network.vrfId), network))
        : converted(reads.rows.numberPools.byKey(id), poolEntry)
    case 'number':
      return converted(reads.number(id), number => {
        const pool = reads.rows.numberPools.byKey(number.poolId)
        return pool && numberEntry(pool, number)
      })
    case 'address':
    case 'range':
    case 'block':
      return converted(reads.allocation(id), claim => {
        if (claim.status !== 'allocated') return null
        const network = cidrText(reads.network(claim.networkId))
        const isCapped = isTtlCapped(claim, reads.zones())
        return claimEntry(vrfName(claim.vrfId), network, claim, natInsideOf(reads, claim), isCapped)
      })
    case 'hold':
      return converted(reads.allocation(id), held => {
        const network = cidrText(reads.network(held.networkId))
        return held.heldUntilMs === null ? null : holdEntry(vrfName(held.vrfId), network, held)
      })
    case 'named-range':
      return converted(reads.plan.range(id), range => {
        const network = reads.network(range.networkId)
        const dhcp = (network && dhcpOf(network)?.rangeIds.includes(id)) || undefined
        return { ...rangeEntry(vrfName(range.vrfId), cidrText(network), range), dhcp }
      })
    case 'reservation':
      return converted(reads.reservation(id), reservation => {
        if (reservation.status !== 'active') return null
        const { vrfId, networkId } = reservation
        const network = networkId === null ? null : reads.network(networkId)
        return reservationEntry(vrfName(vrfId), cidrText(network), reservation)
      })
    case 'zone':
      return converted(zoneSeenBy(viewer, id), zone => {
        const networks = zoneNetworksSeenBy(viewer, zone)
        return zoneEntry(reads.vrf(zone.vrfId)?.name, { ...zone, networks })
      })
    case 'record':
      return item.type === 'record' ? exportedRecord(reads, id, item.fullName) : null
    case 'tag':
      return converted(reads.catalogue().tag(id), tagEntry)
    case 'field':
      return converted(reads.catalogue().customField(id), fieldEntry)
  }
}

/** A team member can look records up only by name. */
function exportedRecord(reads: Reads, id: number, name: string): ExportedObject | null {
  const named = [...reads.names.recordsNamed(keyOfName(name))]
  return converted(named.find(record => record.id === id) ?? null, record => {
    const zone = reads.zones().byId(record.zoneId)
    return zone && recordEntry(reads.vrf(zone.vrfId)?.name, zone, record)
  })
}

function converted<Stored extends { readonly revision: number }>(
  stored: Stored | null,
  entryOf: (stored: Stored) => Entry | null,
): ExportedObject | null {
  const entry = stored && entryOf(stored)
  return stored && entry && { entry, revision: stored.revision }
}

function cidrText(network: Network | null): string | undefined {
  return network === null || network.isOutside ? undefined : formatCidr(network)
}
