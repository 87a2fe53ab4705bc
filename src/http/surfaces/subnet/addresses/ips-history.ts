// Renders an address's history with the field names of /api. An `Image` is an entity's fields before or after a change,
// as the history stores them.

import { Type } from '@sinclair/typebox'
import type { Change, Image } from '../../../../ledger/index.js'
import { factNames } from '../../../../service/index.js'
import { wholeSeconds } from '../../../answer/timestamps.js'
import { timestampField, view } from '../../../answer/view.js'
import { actionNames } from '../../../history/actions.js'
import { changeId } from '../../../history/change-id.js'

/** Maps history field names to this API's. Unlisted fields are omitted. */
const apiFieldNames: { readonly [field: string]: string } = {
  ip: 'ip_address',
  end_ip: 'end_ip_address',
  network_id: 'subnet_id',
  status: 'status',
  mac_address: 'mac_address',
  former_macs: 'former_mac_addresses',
  hostname: 'hostname',
  ...Object.fromEntries(Object.keys(factNames).map(name => [name, name])),
  owner: 'assigned_to',
  description: 'description',
  tags: 'tags',
  custom_fields: 'custom_fields',
  allocated_at: 'allocated_at',
  allocated_by: 'allocated_by',
  release_reason: 'release_reason',
  reason: 'reason',
  holder: 'reserved_by',
  discovered: 'discovered',
  cancel_reason: 'release_reason',
  cidr: 'network',
  gateway: 'gateway',
}

/** Timestamps that history stores with millisecond precision. */
const timeFields: ReadonlySet<string> = new Set(['allocated_at', 'expires_at'])

type Values = { readonly [field: string]: Image[string] }

const valuesSchema = Type.Object({}, { additionalProperties: true })

/** Each field is a pair: its schema, and how to compute it from a change. */
export const HistoryEntry = view<Change>('IpHistoryEntry', {
  id: [Type.Integer(), changeId],
  action: [
    Type.String({ examples: ['allocate'] }),
    ({ action }) => actionNames[action].addressHistory ?? action,
  ],
  old_values: [
    valuesSchema,
    change => differing(valuesOf(change, change.before), valuesOf(change, change.after)),
  ],
  new_values: [
    valuesSchema,
    change => differing(valuesOf(change, change.after), valuesOf(change, change.before)),
  ],
  user_id: [Type.Integer({ nullable: true }), ({ origin }) => origin.userId ?? null],
  user_name: [Type.String(), ({ origin }) => origin.actor],
  created_at: timestampField(({ timeMs }) => timeMs),
})

/** The fields of an image that this API exposes. */
export function valuesOf({ entity }: Pick<Change, 'entity'>, image: Image | null): Values {
  if (image === null) return {}
  const expiryField = entity === 'reservation' ? 'reserved_until' : 'expires_at'
  const values: { [field: string]: Image[string] } = {}
  for (const [field, value] of Object.entries(image)) {
    const name = field === 'expires_at' ? expiryField : apiFieldNames[field]
    if (name === undefined || isEmpty(value)) continue
    if (field === 'status') values[name] = statusOf(image)
    else values[name] = timeFields.has(field) ? wholeSeconds(String(value)) : value
  }
  return values
}

/**
 * 'active' and 'converted' (to an allocation) are statuses of a reservation. An allocation with former MACs has a MAC
 * conflict. A released address counts as reserved while on hold.
 */
function statusOf({ status, held_until, former_macs }: Image): string {
  switch (status) {
    case 'active':
      return 'reserved'
    case 'converted':
      return 'allocated'
    case 'allocated':
      return Array.isArray(former_macs) && former_macs.length > 0 ? 'conflict' : 'allocated'
    default:
      return typeof held_until === 'string' ? 'reserved' : 'available'
  }
}

function isEmpty(value: Image[string] | undefined): boolean {
  if (value === null || value === undefined) return true
  return typeof value === 'object' && Object.keys(value).length === 0
}

/** Fields of `values` that differ in `other`. */
function differing(values: Values, other: Values): Values {
  return Object.fromEntries(
    Object.entries(values).filter(
      ([name, value]) => JSON.stringify(other[name]) !== JSON.stringify(value),
    ),
  )
}
