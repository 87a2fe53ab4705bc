// What allocations changed in a zone since a serial, merged into one difference (RFC 1995 §6).

import { setImmediate as nextTurn } from 'node:timers/promises'
import {
  type CustomFields,
  entryOf,
  hostRecordsAt,
  type Image,
  type Publisher,
  parseAddress,
  serialOf,
  type Zone,
} from '../../ledger/index.js'
import { valueAt } from '../../lib/index.js'
import { type Reads, WHOLE_REVISION } from '../../service/index.js'
import type { ResourceRecord } from '../wire.js'

export type Difference = {
  readonly deleted: readonly ResourceRecord[]
  readonly added: readonly ResourceRecord[]
}

const CHANGES_MAX = 10_000
const SLICE_CHANGES = 200

/** The latest revision that has this serial. */
export function revisionOfSerial(zone: Zone, serial: number): number {
  return zone.changed - ((serialOf(zone) - serial) >>> 0)
}

/**
 * From the revision `since` to the zone's `changed`, however far the state moves on meanwhile.
 * @param read gives the state as it is now
 * @returns null if the history cannot tell
 */
export async function readDifference(
  zone: Zone,
  since: number,
  read: () => Promise<Reads>,
): Promise<Difference | null> {
  const net = new Map<string, { readonly record: ResourceRecord; readonly count: number }>()
  const namesWithTtl = new Set<string>()
  let position = { revision: since, n: WHOLE_REVISION }
  for (let readCount = 0; ; readCount += SLICE_CHANGES) {
    await nextTurn()
    const reads = await read()
    // While the floor stays, so do the zones and the records by which a change is judged.
    const floor = reads.zones().byName(zone.name)?.floor ?? Infinity
    if (since < floor || since + 1 < reads.oldestRevision()) return null
    const changes = reads
      .changesAfter(position, SLICE_CHANGES)
      .filter(({ revision }) => revision <= zone.changed)
    if (readCount + changes.length > CHANGES_MAX) return null
    const tally = (image: Image | null, step: number): void => {
      const publisher = image && publisherOf(image)
      const record = publisher && entryOf(publisher, zone, reads.zones(), reads.names)
      if (record === null) return
      const key = `${record.name} ${record.data} ${record.ttl}`
      if (record.ttl !== undefined) namesWithTtl.add(record.name)
      net.set(key, { record, count: (net.get(key)?.count ?? 0) + step })
    }
    for (const { revision, n, entity, before, after } of changes) {
      position = { revision, n }
      if (entity !== 'allocation') continue
      tally(before, -1)
      tally(after, 1)
    }
    if (changes.length === SLICE_CHANGES) continue
    // The hosts of a name share one TTL, and the history does not tell which they had together.
    const touched = new Map<string, ResourceRecord[]>()
    for (const { record } of net.values()) valueAt(touched, record.name, []).push(record)
    for (const name of namesWithTtl) {
      const before = touched.get(name) ?? []
      if (isShared([...before, ...hostRecordsAt(name, reads.zones(), reads.names)])) return null
    }
    const withSign = (sign: number) =>
      [...net.values()].filter(({ count }) => count * sign > 0).map(({ record }) => record)
    return { deleted: withSign(-1), added: withSign(1) }
  }
}

function isShared(records: readonly ResourceRecord[]): boolean {
  const countOf = (field: 'type' | 'data') => new Set(records.map(record => record[field])).size
  return countOf('data') > countOf('type')
}

/** null unless the image is of a live single address that may be published. */
export function publisherOf(image: Image): Publisher | null {
  const address = parseAddress(String(image.ip))
  if (address === null || image.end_ip !== null || image.status !== 'allocated') return null
  if (image.unpublished === true) return null
  const [vrfId, hostname] = [image.vrf_id as number, image.hostname as string | null]
  const { family, value: first } = address
  const details = {
    customFields: (image.custom_fields ?? {}) as CustomFields,
    ...(typeof image.ttl_zone_id === 'number' && { ttlZoneId: image.ttl_zone_id }),
  }
  return { vrfId, family, first, kind: 'address', status: 'allocated', hostname, details }
}
