// Converts between an allocation and its SQLite row ("raw"), an array in the order of ALLOCATION_COLUMNS.

import {
  type Allocation,
  allocationKinds,
  allocationStatuses,
  bytesToAddress,
  families,
} from '../../ledger/index.js'
import type { Writable } from '../../lib/index.js'
import { blobOf } from './address-blob.js'
import { type DetailsRaw, detailsFromRaw, detailsToRaw } from './details-columns.js'
import { tagsToText, textToTags } from './tags-text.js'

export const ALLOCATION_COLUMNS = `id, network_id, vrf_id, family, first, last, kind, prefix_length,
  hostname, description, tags, status, allocated_ms, expires_ms, released_ms, held_until_ms, revision,
  block_id, owner, mac, former_macs, details, creator_id, holders, source_id, missing_since_ms`

/**
 * Selects the same row as one JSON string, for `allocationFromJson`. That halves the time of a read, because the SQLite
 * driver has a cost for each value that it converts to JavaScript, and blobs cost the most.
 */
export const ALLOCATION_JSON = `json_array(${ALLOCATION_COLUMNS.replace(
  'first, last',
  'hex(first), iif(last = first, NULL, hex(last))',
)})`

export type AllocationRaw = Raw<Uint8Array, Uint8Array>
/** Addresses are hexadecimal, and `last` is null if it equals `first`. */
type JsonRaw = Raw<string, string | null>

type Raw<First, Last> = [
  id: number,
  networkId: number,
  vrfId: number,
  family: number,
  first: First,
  last: Last,
  kind: number,
  prefixLength: number | null,
  hostname: string | null,
  description: string | null,
  tags: string,
  status: number,
  allocatedMs: number,
  expiresMs: number | null,
  releasedMs: number | null,
  heldUntilMs: number | null,
  revision: number,
  blockId: number | null,
  owner: string | null,
  ...details: DetailsRaw,
  creatorId: number | null,
  holders: string | null,
  sourceId: number | null,
  missingSinceMs: number | null,
]

export function allocationToRaw(row: Allocation): AllocationRaw {
  const first = blobOf(row.first)
  const [mac, formerMacs, details] = detailsToRaw(row.details)
  return [
    row.id,
    row.networkId,
    row.vrfId,
    row.family,
    first,
    row.last === row.first ? first : blobOf(row.last),
    allocationKinds.codeOf(row.kind),
    row.prefixLength,
    row.hostname,
    row.description,
    tagsToText(row.tags),
    allocationStatuses.codeOf(row.status),
    row.allocatedMs,
    row.expiresMs,
    row.releasedMs,
    row.heldUntilMs,
    row.revision,
    row.blockId,
    row.owner,
    mac,
    formerMacs,
    details,
    row.creatorId ?? null,
    row.holders === undefined ? null : JSON.stringify(row.holders),
    row.sourceId ?? null,
    row.missingSinceMs ?? null,
  ]
}

export function allocationFromRaw(raw: AllocationRaw): Allocation {
  return allocationOf(raw, bytesToAddress(raw[4]), bytesToAddress(raw[5]))
}

export function allocationFromJson(text: string): Allocation {
  const raw: JsonRaw = JSON.parse(text)
  const first = addressOf(raw[3], raw[4])
  return allocationOf(raw, first, raw[5] === null ? first : addressOf(raw[3], raw[5]))
}

/** An IPv4 address goes through a number, which is parsed faster. */
function addressOf(family: number, hex: string): bigint {
  return BigInt(family === 4 ? Number.parseInt(hex, 16) : `0x${hex}`)
}

function allocationOf(raw: Raw<unknown, unknown>, first: bigint, last: bigint): Allocation {
  const allocation: Writable<Allocation> = {
    id: raw[0],
    networkId: raw[1],
    vrfId: raw[2],
    family: families.nameOf(raw[3]),
    first,
    last,
    kind: allocationKinds.nameOf(raw[6]),
    prefixLength: raw[7],
    blockId: raw[17],
    hostname: raw[8],
    description: raw[9],
    owner: raw[18],
    tags: textToTags(raw[10]),
    details: detailsFromRaw(raw[19], raw[20], raw[21]),
    status: allocationStatuses.nameOf(raw[11]),
    allocatedMs: raw[12],
    expiresMs: raw[13],
    releasedMs: raw[14],
    heldUntilMs: raw[15],
    revision: raw[16],
  }
  if (raw[22] !== null) allocation.creatorId = raw[22]
  if (raw[23] !== null) allocation.holders = JSON.parse(raw[23])
  if (raw[24] !== null) allocation.sourceId = raw[24]
  if (raw[25] !== null) allocation.missingSinceMs = raw[25]
  return allocation
}
