// Request and response schemas for /ipam reservations, each of a region (10.X.Y.0/24) or a host address (10.X.Y.Z).
import { Type } from '@sinclair/typebox'
import { formatAddress, formatCidr, type Reservation as Row } from '../../../../ledger/index.js'
import { noExtraFields, stringOrNull } from '../../../answer/schema-parts.js'
import { nullableTimestampField, timestampField, view } from '../../../answer/view.js'
import type { Call } from '../../../call.js'
import { userIdText, uuidOf } from '../../../request/uuids.js'
import { pageOf } from '../answers.js'
import { hostInputFields, hostname } from '../hosts/host-schemas.js'
import { hostSchema } from '../hosts/host-view.js'
import { pageQuery } from '../pages.js'
import { regionInputFields } from '../regions/region-schemas.js'
import { octetsOf, regionSchema } from '../regions/region-view.js'
import { between, id, lineOrNone, octet, reasonOrNone, regionName } from '../shared-schemas.js'
import { isRegionSized } from './reservation-lookup.js'

export const EXPIRES_DAYS_MAX = 90

const resourceType = Type.String({ enum: ['region', 'host'] })
const status = Type.String({ enum: ['active', 'expired', 'converted'] })
const zOctet = Type.Integer({ ...between(0, 255), nullable: true })

/** A reservation in responses. Each field is a pair: its schema, and a function that computes its value. */
export const Reservation = view<Row, Call>('IpamReservation', {
  reservation_id: [id, ({ uid }) => uid],
  user_id: [stringOrNull, ({ holderId }) => userIdText(holderId)],
  resource_type: [resourceType, row => (isRegionSized(row) ? 'region' : 'host')],
  x_octet: [octet, row => octetsOf(row).x],
  y_octet: [octet, row => octetsOf(row).y],
  z_octet: [zOctet, row => (isRegionSized(row) ? null : octetsOf(row).z)],
  reserved_address: [
    Type.String({ examples: ['10.5.23.0/24'] }),
    row => (isRegionSized(row) ? formatCidr(row) : formatAddress(row.family, row.first)),
  ],
  reason: [stringOrNull, ({ reason }) => reason],
  status: [status, ({ status }) => status],
  expires_at: nullableTimestampField(({ expiresMs }) => expiresMs),
  created_at: timestampField(({ createdMs }) => createdMs),
  created_by: [Type.String(), ({ holder }) => holder],
  metadata: [Type.Object({}, { description: 'Always empty.' }), () => ({})],
  resource_id: [
    Type.String({ nullable: true, description: 'What it was converted to.' }),
    (row, call) =>
      isRegionSized(row)
        ? uuidOrNull(call, 'region', regionIdOf(call, row.madeNetworkId))
        : uuidOrNull(call, 'host', row.allocationId),
  ],
})

/** The holder may also have created a network that is not a region. */
function regionIdOf({ view }: Call, networkId: number | null): number | null {
  return networkId !== null && view.reads.network(networkId)?.region === null ? null : networkId
}

function uuidOrNull(call: Call, kind: 'region' | 'host', id: number | null): string | null {
  return id === null ? null : uuidOf(call, kind, id)
}

export const ReservationPage = pageOf(Reservation.schema, 'IpamReservationPage')

/** Query parameters of the reservation list. */
export const ListQuery = Type.Object({
  status: Type.Optional(status),
  resource_type: Type.Optional(resourceType),
  all: Type.Optional(Type.Boolean({ description: 'List for all users; admins only.' })),
  ...pageQuery,
})

export const NewReservation = Type.Object(
  {
    resource_type: resourceType,
    x_octet: octet,
    y_octet: octet,
    z_octet: Type.Optional(
      Type.Integer({
        ...between(0, 255),
        nullable: true,
        description: '1 to 254 for a host; ignored for a region.',
      }),
    ),
    reason: reasonOrNone,
    expires_in_days: Type.Optional(
      Type.Integer({
        ...between(1, EXPIRES_DAYS_MAX),
        nullable: true,
        description: 'Default: it never expires.',
      }),
    ),
  },
  noExtraFields,
)

/** The body that converts a reservation. Which fields are allowed depends on whether it becomes a region or a host. */
export const Conversion = Type.Object(
  {
    ...regionInputFields,
    ...hostInputFields,
    region_name: Type.Optional(regionName),
    hostname: Type.Optional(hostname),
    owner: lineOrNone(100),
  },
  noExtraFields,
)

/** The response to a conversion, with the new region or host. */
export const Converted = Type.Object(
  {
    resource_id: id,
    resource_type: resourceType,
    allocation: Type.Unsafe<object>(Type.Union([regionSchema, hostSchema])),
  },
  { title: 'IpamConversion', ...noExtraFields },
)
