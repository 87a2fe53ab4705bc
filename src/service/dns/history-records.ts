// Reads hosts and records out of the history's images.
import {
  type CustomFields,
  type DnsRecord,
  type Image,
  type Publisher,
  parseAddress,
  type ZoneEntry,
} from '../../ledger/index.js'
import { omitUndefined } from '../../lib/index.js'

/** null unless the image is of a live single address that may be published. */
export function publisherOf(image: Image): Publisher | null {
  const address = parseAddress(String(image.ip))
  if (address === null || image.end_ip !== null || image.status !== 'allocated') return null
  if (image.unpublished === true) return null
  const vrfId = image.vrf_id as number
  const hostname = image.hostname as string | null
  const { family, value: first } = address
  const details = {
    customFields: (image.custom_fields ?? {}) as CustomFields,
    ...(typeof image.ttl_zone_id === 'number' && { ttlZoneId: image.ttl_zone_id }),
  }
  return { vrfId, family, first, kind: 'address', status: 'allocated', hostname, details }
}

export function recordOf(image: Image): ZoneEntry {
  const { name, type, data, ttl, strings } = image as unknown as DnsRecord
  return { name, type, data, ...omitUndefined({ ttl, strings }) }
}
