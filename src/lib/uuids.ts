// Maps numeric entity ids to the UUIDs that the `/ipam` API shows (version 8, RFC 9562, 5.8). Each is derived from the
// id, entity kind and cluster, so nothing is stored or looked up. Other strings match no entity.
import { createHash } from 'node:crypto'

/** A kind's position in this list is part of its UUIDs. */
const kinds = [
  'region',
  'host',
  'comment',
  'share',
  'filter',
  'notification',
  'rule',
  'webhook',
  'job',
] as const
export type UuidKind = (typeof kinds)[number]

const UUID = /^([0-9a-f]{8})-([0-9a-f]{4})-(8[0-9a-f]{3})-([89ab][0-9a-f]{3})-([0-9a-f]{12})$/
const ID_MAX = 2 ** 48 - 1

/** The entity's UUID in this cluster. @param id 1 to 2^48 - 1 */
export function uuidFromId(clusterUuid: string, kind: UuidKind, id: number): string {
  const digits = id.toString(16).padStart(12, '0')
  return `${digits.slice(0, 8)}-${digits.slice(8)}-${suffixOf(clusterUuid, kind)}`
}

/** The entity id in a UUID. @returns null unless the text is a UUID of this kind from this cluster */
export function idFromUuid(clusterUuid: string, kind: UuidKind, text: string): number | null {
  const [, high, low, ...suffix] = UUID.exec(text.toLowerCase()) ?? []
  if (high === undefined || low === undefined) return null
  const id = Number.parseInt(high + low, 16)
  return suffix.join('-') === suffixOf(clusterUuid, kind) && id > 0 && id <= ID_MAX ? id : null
}

/** A deterministic UUID for things without a numeric id, such as deliveries. */
function hashedUuid(clusterUuid: string, ...parts: readonly (string | number)[]): string {
  const hash = createHash('sha256')
    .update([clusterUuid, ...parts].join(' '))
    .digest('hex')
  // RFC 9562 requires the top two bits of this byte to be 10.
  const variant = ((Number.parseInt(hash.slice(16, 18), 16) & 0x3f) | 0x80).toString(16)
  return `${hash.slice(0, 8)}-${hash.slice(8, 12)}-8${hash.slice(13, 16)}-${variant}${hash.slice(18, 20)}-${hash.slice(20, 32)}`
}

const suffixCache = new Map<string, string>()

/** The suffix shared by all UUIDs of one kind. */
function suffixOf(clusterUuid: string, kind: UuidKind): string {
  const key = `${clusterUuid} ${kind}`
  const cached = suffixCache.get(key)
  if (cached !== undefined) return cached
  const kindCode = kinds.indexOf(kind).toString(16).padStart(3, '0')
  const hash = createHash('sha256').update(key).digest('hex')
  const variant = ((Number.parseInt(hash.slice(0, 2), 16) & 0x3f) | 0x80).toString(16)
  const suffix = `8${kindCode}-${variant}${hash.slice(2, 4)}-${hash.slice(4, 16)}`
  // The cache stays small: a process sees one cluster, or a second after a restore.
  suffixCache.set(key, suffix)
  return suffix
}

/**
 * Identifies the delivery of one history record to one webhook, across retries and leader changes.
 * Used in X-IPAM-Delivery and the delivery history. `n` is the record's index within its revision.
 */
export function deliveryUuid(
  clusterUuid: string,
  webhookId: number,
  { revision, n }: { readonly revision: number; readonly n: number },
): string {
  return hashedUuid(clusterUuid, 'delivery', webhookId, revision, n)
}
