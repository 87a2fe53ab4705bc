// Request and error schemas of /api/v1.
// `title` names a schema in the OpenAPI document; `nullable` is understood by Ajv and fast-json-stringify alike.
// `singleLineOptions(min, max)` allows one line of text, `idSchema` takes an example id, and `noExtraFields` rejects unknown fields.

import { type Static, Type } from '@sinclair/typebox'
import { BULK_STEPS_MAX, HOLD_HOURS_MAX } from '../../../ledger/index.js'
import {
  description,
  errorFieldSchemas,
  hostname,
  idSchema,
  NAME_CHARS_MAX,
  noExtraFields,
  prefixLength,
  revision,
  singleLineOptions,
  tags,
  ttlHours,
} from '../../answer/schema-parts.js'
import { customFields, factInputSchemas, location, vlanId } from '../../commands/address-facts.js'
import {
  holderInput,
  holderOriginInput,
  releasedHolderInput,
} from '../../commands/holder-fields.js'
import { ERROR_CLAUSE } from '../../request/validation.js'
import { Reservation, ReserveStep, UnreserveStep } from './addresses/reservation-view.js'
import { NetworkFilterBody, networkIds } from './networks/network-filter.js'
import { Allocation } from './views.js'

const holdHours = Type.Integer({
  minimum: 0,
  maximum: HOLD_HOURS_MAX,
  description: 'Hours that a released or expired address stays on hold before it can be reused.',
})
/** The name of a VRF. */
const name = Type.String({
  ...singleLineOptions(1, NAME_CHARS_MAX),
  pattern: '^[A-Za-z0-9](?:[A-Za-z0-9 ._:/-]*[A-Za-z0-9])?$',
  [ERROR_CLAUSE]:
    'it must be letters, digits, spaces and . _ : / - and begin and end with a letter or digit',
})
export const ErrorBody = Type.Object(
  {
    error: Type.String({ description: 'A readable message.' }),
    code: Type.Integer({ description: 'The HTTP status.' }),
    ...errorFieldSchemas,
    step_error: Type.Optional(Type.String({ description: "A refused step's own message." })),
    hint: Type.Optional(
      Type.String({
        description: 'That the caller sees only a part of the plan, if that may be why.',
      }),
    ),
    existing_id: Type.Optional(Type.String({ description: 'Id of the existing object.' })),
  },
  { title: 'Error', additionalProperties: true },
)

export const addressText = Type.String({ minLength: 1, maxLength: 64 })

export const dryRunField = {
  dry_run: Type.Optional(
    Type.Boolean({ description: 'true: change nothing, and answer what would happen.' }),
  ),
}

const subnetFields = {
  gateway: Type.Optional(
    Type.String({
      nullable: true,
      maxLength: 64,
      description:
        'An address in the network, or `first` or `last`; it is then allocated only by its address.',
    }),
  ),
  vlan_id: Type.Optional(vlanId),
  location: Type.Optional(location),
  vlan: Type.Optional(
    Type.String({
      ...idSchema('num-1'),
      nullable: true,
      description:
        'The id of a number of a VLAN pool. It sets vlan_id; null leaves the bare number.',
    }),
  ),
  custom_fields: Type.Optional(customFields),
  all_usable: Type.Optional(
    Type.Boolean({ description: 'Hand out the first and last address too.' }),
  ),
}

const label = (description: string) =>
  Type.Optional(
    Type.String({ ...singleLineOptions(0, NAME_CHARS_MAX), nullable: true, description }),
  )

export const labelFields = {
  tenant: label('A slug or name, stored as the tag `tenant=…`.'),
  site: label('A slug or name, stored as the tag `site=…`.'),
  role: label('A slug or name, stored as the tag `role=…`.'),
  status: label('container, active, reserved or deprecated; stored as the tag `status=…`.'),
}

const gatewayName = Type.Optional(
  Type.Unsafe<string | null>({
    ...hostname,
    description:
      "The host name of the allocation at the gateway's address, which is created, renamed or released. The host at a former gateway stays.",
  }),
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
    parent: Type.Optional(idSchema('net-123')),
    prefix_length: Type.Optional(prefixLength),
    ...holderInput,
    vrf: Type.Optional(name),
    description: Type.Optional(description),
    tags: Type.Optional(tags),
    hold_hours: Type.Optional(holdHours),
    ...subnetFields,
    parents: Type.Optional(networkIds),
    network_filter: Type.Optional(NetworkFilterBody),
    ...labelFields,
    gateway_name: gatewayName,
    ...dryRunField,
  },
  { title: 'NewNetwork', ...noExtraFields },
)

export const NetworkPatch = Type.Object(
  {
    description: Type.Optional(description),
    tags: Type.Optional(tags),
    hold_hours: Type.Optional(holdHours),
    ...subnetFields,
    ...labelFields,
    gateway_name: gatewayName,
  },
  { title: 'NetworkPatch', minProperties: 1, ...noExtraFields },
)

const shared = Type.Optional(
  Type.Boolean({ description: 'Further holders may join this single address, by its ip.' }),
)

const forceThat = (meaning: string) =>
  Type.Optional(Type.Boolean({ description: `${meaning} Needs the level manage.` }))

const force = forceThat(
  'The device that DHCP gave the address to is gone, so the address is not kept for it; in an unsure scope, no device has the address.',
)

export const NewAllocation = Type.Object(
  {
    network_id: Type.Optional(idSchema('net-123')),
    range_id: Type.Optional(
      Type.String({
        ...idSchema('range-7'),
        description: 'In place of network_id: the next free address of this range.',
      }),
    ),
    vrf: Type.Optional(
      Type.String({
        ...name,
        description: 'With ip and no network_id: where to find its network.',
      }),
    ),
    count: Type.Optional(
      Type.Integer({
        minimum: 1,
        maximum: Number.MAX_SAFE_INTEGER,
        description: 'Number of consecutive addresses; default 1.',
      }),
    ),
    ip: Type.Optional(
      Type.String({ minLength: 1, maxLength: 64, description: 'A specific address.' }),
    ),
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
    ...holderInput,
    holder_origin: holderOriginInput,
    shared,
    force,
    network_ids: Type.Optional(networkIds),
    network_filter: Type.Optional(NetworkFilterBody),
  },
  { title: 'NewAllocation', ...noExtraFields },
)

export const AllocationPatch = Type.Object(
  {
    hostname: Type.Optional(hostname),
    description: Type.Optional(description),
    tags: Type.Optional(tags),
    ...factInputSchemas,
    shared,
    force: forceThat(
      'The DHCP client with the former MAC address is gone, so another device may have the address at once.',
    ),
  },
  { title: 'AllocationPatch', minProperties: 1, ...noExtraFields },
)

export const Renewal = Type.Object(
  { ttl_hours: ttlHours },
  {
    title: 'Renewal',
    description: 'A new time to live from now; null = never expires.',
    ...noExtraFields,
  },
)

export const Restoration = Type.Object(
  { ttl_hours: Type.Optional(ttlHours) },
  {
    title: 'Restoration',
    description:
      'A new time to live from now; null = never expires; omitted = the previous expiry.',
    ...noExtraFields,
  },
)

const hold = Type.Literal(false, {
  description:
    "Free the addresses at once, skipping the network's hold time. Allowed only for the allocation's creator, within ten minutes and before any other change to it.",
})

export const Release = Type.Object(
  {
    revision: Type.Optional(revision),
    hold: Type.Optional(hold),
    force: forceThat(
      'Nobody uses the address any more, so it is released for all its holders, and is not kept for a DHCP client.',
    ),
    ...releasedHolderInput,
  },
  {
    title: 'Release',
    description:
      'Give a revision so that a late request cannot release an address that was reassigned.',
    ...noExtraFields,
  },
)

export const RestoreStep = Type.Object(
  { id: idSchema('alloc-789'), revision: Type.Optional(revision), ...Restoration.properties },
  { title: 'RestoreStep', ...noExtraFields },
)

export const HostMove = Type.Object(
  {
    ip: Type.Optional({ ...addressText, description: 'To this address.' }),
    vrf: Type.Optional({ ...name, description: "Of ip; by default the allocation's own." }),
    network_id: Type.Optional({ ...idSchema('net-123'), description: 'To its next free address.' }),
    range_id: Type.Optional({ ...idSchema('range-7'), description: 'To its next free address.' }),
    force: forceThat(
      "The host may take the gateway's address, or one that the caller has reserved.",
    ),
  },
  { title: 'HostMove', ...noExtraFields },
)

export const MoveStep = Type.Object(
  { id: idSchema('alloc-789'), revision: Type.Optional(revision), ...HostMove.properties },
  { title: 'MoveStep', ...noExtraFields },
)

export const RenewStep = Type.Object(
  { id: idSchema('alloc-789'), revision: Type.Optional(revision), ...Renewal.properties },
  { title: 'RenewStep', ...noExtraFields },
)

export const UpdateStep = Type.Object(
  { id: idSchema('alloc-789'), revision: Type.Optional(revision), ...AllocationPatch.properties },
  { title: 'UpdateStep', ...noExtraFields },
)

const Step = Type.Object(
  {
    allocate: Type.Optional(NewAllocation),
    release: Type.Optional(
      Type.Object({ id: idSchema('alloc-789'), ...Release.properties }, noExtraFields),
    ),
    restore: Type.Optional(RestoreStep),
    renew: Type.Optional(RenewStep),
    update: Type.Optional(UpdateStep),
    reserve: Type.Optional(ReserveStep),
    unreserve: Type.Optional(UnreserveStep),
    move: Type.Optional(MoveStep),
  },
  { minProperties: 1, maxProperties: 1, ...noExtraFields },
)

export const Bulk = Type.Object(
  { steps: Type.Array(Step, { minItems: 1, maxItems: BULK_STEPS_MAX }) },
  { title: 'Bulk', description: 'Steps run in order, all or nothing.', ...noExtraFields },
)

export const BulkResult = Type.Object(
  {
    allocations: Type.Array(Allocation.schema, {
      description: 'One per step that affects an allocation, in order.',
    }),
    reservations: Type.Optional(
      Type.Array(Reservation.schema, {
        description: 'One per step that makes or cancels a reservation, in order; omitted if none.',
      }),
    ),
  },
  { title: 'BulkResult', ...noExtraFields },
)

export const vrfName = name

export type NewNetwork = Static<typeof NewNetwork>
export type NetworkPatch = Static<typeof NetworkPatch>
export type AllocationPatch = Static<typeof AllocationPatch>
export type Bulk = Static<typeof Bulk>
export type NewAllocation = Static<typeof NewAllocation>
export type MoveStep = Static<typeof MoveStep>
