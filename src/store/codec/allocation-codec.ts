// Encodes an allocation as a compact array for stored command results. Written by hand because it is on the hot path.
// Fields added later come last and are written only when set.

import {
  type Allocation,
  allocationKinds,
  allocationStatuses,
  families,
} from '../../ledger/index.js'
import type { Writable } from '../../lib/index.js'
import { tablelessCodecs } from '../records/stored-tables.js'
import type { FieldReader } from './field-reader.js'

/** @param fields the array to append to, which spares a caller with fields of its own a copy */
export function encodeAllocation(row: Allocation, fields: unknown[] = []): unknown[] {
  fields.push(
    row.id,
    row.networkId,
    row.vrfId,
    row.family,
    row.first,
    row.last,
    allocationKinds.codeOf(row.kind),
    row.prefixLength,
    row.hostname,
    row.description,
    row.tags,
    allocationStatuses.codeOf(row.status),
    row.allocatedMs,
    row.expiresMs,
    row.releasedMs,
    row.heldUntilMs,
    row.revision,
  )
  for (const field of encodeAddedFields(row)) fields.push(field)
  return fields
}

/** `tablelessCodecs` holds the codecs of records that have no table of their own. */
function encodeAddedFields(row: Allocation): unknown[] {
  const { blockId, owner, details, creatorId, holders, sourceId, missingSinceMs = null } = row
  const packed = details && tablelessCodecs.allocationDetails.pack(details)
  if (sourceId !== undefined)
    return [blockId, owner, packed, creatorId ?? null, holders ?? null, sourceId, missingSinceMs]
  if (holders !== undefined) return [blockId, owner, packed, creatorId ?? null, holders]
  if (creatorId !== undefined) return [blockId, owner, packed, creatorId]
  if (packed !== null) return [blockId, owner, packed]
  return blockId === null && owner === null ? [] : [blockId, owner]
}

export function readAllocation(fields: FieldReader): Allocation {
  const row = {
    id: fields.count(),
    networkId: fields.count(),
    vrfId: fields.count(),
    family: families.nameOf(fields.number()),
    first: fields.bigint(),
    last: fields.bigint(),
    kind: allocationKinds.nameOf(fields.count()),
    prefixLength: fields.numberOrNull(),
    hostname: fields.textOrNull(),
    description: fields.textOrNull(),
    tags: fields.texts(),
    status: allocationStatuses.nameOf(fields.count()),
    allocatedMs: fields.number(),
    expiresMs: fields.numberOrNull(),
    releasedMs: fields.numberOrNull(),
    heldUntilMs: fields.numberOrNull(),
    revision: fields.count(),
  }
  if (!fields.hasMore()) return { ...row, blockId: null, owner: null, details: null }
  const [blockId, owner] = [fields.numberOrNull(), fields.textOrNull()]
  if (!fields.hasMore()) return { ...row, blockId, owner, details: null }
  const nested = fields.skipNull() ? null : fields.fields()
  const details = nested && tablelessCodecs.allocationDetails.read(nested)
  nested?.end()
  const known = { ...row, blockId, owner, details }
  // A null placeholder is written only if another field follows it, so null details are never the last field.
  if (details !== null && !fields.hasMore()) return known
  const allocation: Writable<Allocation> = known
  if (!fields.skipNull()) {
    allocation.creatorId = fields.count()
    if (!fields.hasMore()) return allocation
  }
  if (!fields.skipNull()) {
    allocation.holders = fields.texts()
    if (!fields.hasMore()) return allocation
  }
  allocation.sourceId = fields.count()
  if (!fields.skipNull()) allocation.missingSinceMs = fields.number()
  return allocation
}
