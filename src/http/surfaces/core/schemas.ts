// Request and error schemas of the core surface.
// `title` names a schema in the OpenAPI document; `nullable` is understood by Ajv and fast-json-stringify alike.
import { type Static, Type } from '@sinclair/typebox'
import { BULK_STEPS_MAX, HOLD_HOURS_MAX } from '../../../ledger/index.js'
import {
  description,
  errorFields,
  hostname,
  idText,
  line,
  NAME_CHARS_MAX,
  prefixLength,
  revision,
  strict,
  tags,
  ttlHours,
} from '../../answer/schema-parts.js'
import { factInputSchemas, location, vlanId } from '../../commands/address-facts.js'
import { ERROR_CLAUSE } from '../../request/validation.js'
import { Reservation, ReserveStep, UnreserveStep } from './reservation-view.js'
import { Allocation } from './views.js'

const holdHours = Type.Integer({
  minimum: 0,
  maximum: HOLD_HOURS_MAX,
  description:
    'Hours that a released or expired address is kept back before it is handed out again.',
})
const name = Type.String({
  ...line(1, NAME_CHARS_MAX),
  pattern: '^[A-Za-z0-9](?:[A-Za-z0-9 ._:/-]*[A-Za-z0-9])?$',
  [ERROR_CLAUSE]:
    'it must be letters, digits, spaces and . _ : / - and begin and end with a letter or digit',
})
export const ErrorBody = Type.Object(
  {
    error: Type.String({ description: 'A sentence for people.' }),
    code: Type.Integer({ description: 'The HTTP status.' }),
    ...errorFields,
    existing_id: Type.Optional(Type.String({ description: 'The entity that is there already.' })),
  },
  { title: 'Error', additionalProperties: true },
)

export const NewNetwork = Type.Object(
  {
    cidr: Type.Optional(
      Type.String({
        minLength: 1,
        maxLength: 64,
        description: 'Host bits are cleared. Either cidr, or parent and prefix_length.',
      }),
    ),
    parent: Type.Optional(idText('net-123')),
    prefix_length: Type.Optional(prefixLength),
    vrf: Type.Optional(name),
    description: Type.Optional(description),
    tags: Type.Optional(tags),
    hold_hours: Type.Optional(holdHours),
  },
  { title: 'NewNetwork', ...strict },
)

export const NetworkPatch = Type.Object(
  {
    description: Type.Optional(description),
    tags: Type.Optional(tags),
    hold_hours: Type.Optional(holdHours),
    gateway: Type.Optional(
      Type.String({
        nullable: true,
        maxLength: 64,
        description: 'An address of the network, which nobody else gets then.',
      }),
    ),
    vlan_id: Type.Optional(vlanId),
    location: Type.Optional(location),
  },
  { title: 'NetworkPatch', minProperties: 1, ...strict },
)

export const NewAllocation = Type.Object(
  {
    network_id: idText('net-123'),
    count: Type.Optional(
      Type.Integer({
        minimum: 1,
        maximum: Number.MAX_SAFE_INTEGER,
        description: 'How many addresses in a row; default 1.',
      }),
    ),
    ip: Type.Optional(Type.String({ minLength: 1, maxLength: 64, description: 'This address.' })),
    end_ip: Type.Optional(
      Type.String({
        minLength: 1,
        maxLength: 64,
        description: 'With ip: all addresses up to this one.',
      }),
    ),
    prefix_length: Type.Optional(prefixLength),
    hostname: Type.Optional(hostname),
    description: Type.Optional(description),
    tags: Type.Optional(tags),
    ttl_hours: Type.Optional(ttlHours),
    ...factInputSchemas,
  },
  { title: 'NewAllocation', ...strict },
)

export const AllocationPatch = Type.Object(
  {
    hostname: Type.Optional(hostname),
    description: Type.Optional(description),
    tags: Type.Optional(tags),
    ...factInputSchemas,
  },
  { title: 'AllocationPatch', minProperties: 1, ...strict },
)

export const Renewal = Type.Object(
  { ttl_hours: ttlHours },
  {
    title: 'Renewal',
    description: 'A new time to live from now; null = never expires.',
    ...strict,
  },
)

export const Restoration = Type.Object(
  { ttl_hours: Type.Optional(ttlHours) },
  {
    title: 'Restoration',
    description:
      'A new time to live from now, null = never expires; left out = the end that it had.',
    ...strict,
  },
)

const hold = Type.Literal(false, {
  description:
    'The addresses are free at once, even where the network holds them back: for who made the allocation, within ten minutes and before anything else happened to it.',
})

export const Release = Type.Object(
  { revision: Type.Optional(revision), hold: Type.Optional(hold) },
  {
    title: 'Release',
    description: 'With a revision, a late request cannot release what somebody else has by now.',
    ...strict,
  },
)

export const RestoreStep = Type.Object(
  { id: idText('alloc-789'), revision: Type.Optional(revision), ...Restoration.properties },
  { title: 'RestoreStep', ...strict },
)

export const RenewStep = Type.Object(
  { id: idText('alloc-789'), revision: Type.Optional(revision), ...Renewal.properties },
  { title: 'RenewStep', ...strict },
)

export const UpdateStep = Type.Object(
  { id: idText('alloc-789'), revision: Type.Optional(revision), ...AllocationPatch.properties },
  { title: 'UpdateStep', ...strict },
)

const Step = Type.Object(
  {
    allocate: Type.Optional(NewAllocation),
    release: Type.Optional(Type.Object({ id: idText('alloc-789'), ...Release.properties }, strict)),
    restore: Type.Optional(RestoreStep),
    renew: Type.Optional(RenewStep),
    update: Type.Optional(UpdateStep),
    reserve: Type.Optional(ReserveStep),
    unreserve: Type.Optional(UnreserveStep),
  },
  { minProperties: 1, maxProperties: 1, ...strict },
)

export const Bulk = Type.Object(
  { steps: Type.Array(Step, { minItems: 1, maxItems: BULK_STEPS_MAX }) },
  { title: 'Bulk', description: 'All of it happens, in order, or none of it.', ...strict },
)

export const BulkResult = Type.Object(
  {
    allocations: Type.Array(Allocation.schema, {
      description: 'One for each step that speaks of one, in order.',
    }),
    reservations: Type.Optional(
      Type.Array(Reservation.schema, {
        description: 'One for each step that reserves or frees, in order; left out without any.',
      }),
    ),
  },
  { title: 'BulkResult', ...strict },
)

export const NewVrf = Type.Object(
  { name, description: Type.Optional(description) },
  { title: 'NewVrf', ...strict },
)

export const VrfPatch = Type.Object(
  { name: Type.Optional(name), description: Type.Optional(description) },
  { title: 'VrfPatch', minProperties: 1, ...strict },
)

export const vrfName = name

export type NewNetwork = Static<typeof NewNetwork>
export type NetworkPatch = Static<typeof NetworkPatch>
export type AllocationPatch = Static<typeof AllocationPatch>
export type Bulk = Static<typeof Bulk>
export type NewAllocation = Static<typeof NewAllocation>
