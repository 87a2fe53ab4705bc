// What a copy of one zone has besides its own records, for whole transfers, differences and zone files alike.

import { keyOfName, keysOf } from '../../core/dns/names.js'
import {
  overrulesPtr,
  type PublishedRecord,
  type Publisher,
  recordsOf,
} from '../../core/dns/published.js'
import type { RecordData } from './data/record-data.js'
import type { NameRows, Zone } from './entities.js'
import type { ZoneView } from './zone-table.js'

/** Without a `ttl` it has the zone's. */
export type ZoneEntry = RecordData & { readonly name: string; readonly ttl?: number | undefined }

/**
 * What the allocation adds, with the TTL of its set. null also if the same record was entered by hand: the copy has it
 * once, and keeps it when the allocation ends.
 */
export function entryOf(
  allocation: Publisher,
  zone: Zone,
  zones: ZoneView,
  names: NameRows,
): ZoneEntry | null {
  const record = recordsOf(allocation, zones, names.hasCname).find(one => one.zone.id === zone.id)
  if (record === undefined) return null
  const { name, type, data } = record
  const entered = [...names.recordsNamed(keyOfName(name))]
  if (type === 'PTR') return entered.some(overrulesPtr) ? null : { name, type, data }
  const set = entered.filter(other => other.type === type)
  if (set.some(other => other.data === data)) return null
  const hosts =
    set.length > 0
      ? []
      : [
          record,
          ...hostRecordsAt(name, zones, names).filter(
            other => other.type === type && other.data !== data,
          ),
        ]
  const ttl = ttlOfSet(zone, set, hosts)
  return ttl === undefined ? { name, type, data } : { name, type, data, ttl }
}

/** The records of one name and type have one TTL: that of those entered by hand, or else the lowest of the hosts. */
export function ttlOfSet(
  zone: Zone,
  entered: readonly ZoneEntry[],
  hosts: readonly ZoneEntry[],
): number | undefined {
  if (entered.length > 0 || hosts.every(({ ttl }) => ttl === undefined)) return entered[0]?.ttl
  return Math.min(...hosts.map(({ ttl }) => ttl ?? zone.ttl))
}

/** The address records that up to `NAMESAKES_MAX` hosts give a name. */
export function hostRecordsAt(name: string, zones: ZoneView, names: NameRows): PublishedRecord[] {
  return names
    .otherClaimsNamed(keysOf(name), 0)
    .flatMap(host => recordsOf(host, zones, names.hasCname))
    .filter(record => record.name === name)
}

/** The NS records by which the zone above delegates this one. Nobody else could ask `localhost`. */
export function delegationOf({ name, ns, ttl, nsTtl }: Zone): ZoneEntry[] {
  return ns
    .filter(data => data !== 'localhost')
    .map(data => ({ name, type: 'NS', data, ttl: nsTtl ?? ttl }))
}

/** The NS records of our zones right below this one, and their glue. */
export function delegationsOf(zone: Zone, zones: ZoneView, names: NameRows): ZoneEntry[] {
  const delegations = zones.below(zone).flatMap(delegationOf)
  const glue = [...new Set(delegations.map(({ data }) => data))]
    .filter(server => zones.namesWithGlue(server).includes(zone.name))
    .flatMap(name => {
      const owner = zones.longestFor(name) ?? zone
      const entered = [...names.recordsNamed(keyOfName(name))]
      const hosts = hostRecordsAt(name, zones, names)
      return ['A', 'AAAA'].flatMap(type => {
        const isOfType = (record: ZoneEntry) => record.type === type
        const ttl = ttlOfSet(owner, entered.filter(isOfType), hosts.filter(isOfType)) ?? owner.ttl
        const addresses = new Set([...entered, ...hosts].filter(isOfType).map(({ data }) => data))
        return [...addresses].map(data => ({ name, type, data, ttl }))
      })
    })
  return [...delegations, ...glue]
}
