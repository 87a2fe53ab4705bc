// Transaction step schemas: the bodies of the standalone endpoints, extended with references to earlier steps.
import { type Static, type TProperties, type TSchema, Type } from '@sinclair/typebox'
import { BULK_STEPS_MAX } from '../../../../ledger/index.js'
import { idSchema, noExtraFields, poolName, revision } from '../../../answer/schema-parts.js'
import { ERROR_CLAUSE } from '../../../request/validation.js'
import { Block, BlockRelease, IpPool, NewBlock, NewIpPool } from '../../../resources/ip-pools.js'
import { NewRange, Range, RangePatch } from '../addresses/range-view.js'
import { NewReservation } from '../addresses/reservation-command.js'
import {
  Reservation,
  ReservationPatch,
  ReserveStep,
  UnreserveStep,
} from '../addresses/reservation-view.js'
import { DnsRecord, Zone } from '../dns/zone-views.js'
import {
  NewNumber,
  NewNumberPool,
  NumberClaim,
  NumberPool,
  NumberRelease,
} from '../pools/number-schemas.js'
import {
  MoveStep,
  NetworkPatch,
  NewAllocation,
  NewNetwork,
  Release,
  RenewStep,
  RestoreStep,
  UpdateStep,
} from '../schemas.js'
import { Allocation, Network } from '../views.js'

const StepReference = Type.Object(
  { step: Type.Integer({ minimum: 0, maximum: BULK_STEPS_MAX - 1 }) },
  {
    title: 'StepReference',
    description: 'The result of an earlier step, numbered from 0.',
    ...noExtraFields,
  },
)

/**
 * Accepts the value, or a reference to an earlier step.
 * @param description describes the value in error messages, including the article, e.g. "a network's id"
 */
const orStep = <Value extends TSchema>(value: Value, description: string) =>
  Type.Union([value, StepReference], {
    [ERROR_CLAUSE]: `it must be ${description}, or {"step": n} for what an earlier step made`,
  })

const networkId = orStep(idSchema('net-123'), "a network's id")
const cidr = orStep(Type.String({ minLength: 1, maxLength: 64 }), 'a CIDR')
const pool = orStep(poolName, "a pool's name")

const {
  cidr: _cidr,
  parent: _parent,
  dry_run: _dryRun,
  ...otherNetworkFields
} = NewNetwork.properties
const { network_id: _networkId, ...otherAllocationFields } = NewAllocation.properties
const { cidr: _poolCidr, pool_type: poolType, ...otherPoolFields } = NewIpPool.properties

const step = <Fields extends TProperties>(title: string, fields: Fields) =>
  Type.Object(fields, { title, ...noExtraFields })

const target = (example: string) => ({ id: idSchema(example), revision: Type.Optional(revision) })

const steps = {
  create_network: step('CreateNetworkStep', {
    cidr: Type.Optional(cidr),
    parent: Type.Optional(networkId),
    ...otherNetworkFields,
  }),
  create_pool: step('CreatePoolStep', {
    cidr,
    pool_type: Type.Optional(poolType),
    ...otherPoolFields,
  }),
  create_number_pool: NewNumberPool,
  allocate: step('AllocateStep', {
    network_id: Type.Optional(networkId),
    ...otherAllocationFields,
    range_id: Type.Optional(orStep(idSchema('range-7'), "a range's id")),
  }),
  allocate_block: step('AllocateBlockStep', { pool, ...NewBlock.properties }),
  allocate_number: step('AllocateNumberStep', { pool, ...NewNumber.properties }),
  release: step('ReleaseStep', {
    id: orStep(idSchema('alloc-789'), "an allocation's id"),
    ...Release.properties,
  }),
  restore: RestoreStep,
  renew: RenewStep,
  update: UpdateStep,
  move: MoveStep,
  update_network: step('UpdateNetworkStep', {
    ...target('net-123'),
    ...NetworkPatch.properties,
  }),
  reserve: step('ReserveStepOrReference', {
    ...Type.Partial(NewReservation).properties,
    ...Type.Partial(ReserveStep).properties,
    network_id: Type.Optional(networkId),
  }),
  update_reservation: step('UpdateReservationStep', {
    ...target('reservation-12'),
    ...ReservationPatch.properties,
  }),
  unreserve: step('UnreserveStepOrId', {
    id: Type.Optional(idSchema('reservation-12')),
    revision: Type.Optional(revision),
    ...Type.Partial(UnreserveStep).properties,
  }),
  create_range: step('CreateRangeStep', {
    ...NewRange.properties,
    network_id: Type.Optional(networkId),
  }),
  update_range: step('UpdateRangeStep', { ...target('range-7'), ...RangePatch.properties }),
  delete_range: step('DeleteRangeStep', target('range-7')),
  open: step('OpenStep', target('alloc-789')),
  release_block: step('ReleaseBlockStep', {
    pool: poolName,
    ...BlockRelease.properties,
    revision: Type.Optional(revision),
  }),
  release_number: step('ReleaseNumberStep', { pool: poolName, ...NumberRelease.properties }),
}

type Steps = typeof steps
export type StepKind = keyof Steps
export type StepBody<Kind extends StepKind> = Static<Steps[Kind]>
export type Step = { readonly [Kind in StepKind]?: StepBody<Kind> }

const optionalSteps = Object.fromEntries(
  Object.entries(steps).map(([kind, body]) => [kind, Type.Optional(body as TSchema)]),
)

const Step = Type.Object(optionalSteps, {
  title: 'TransactionStep',
  description: 'Exactly one operation.',
  minProperties: 1,
  maxProperties: 1,
  ...noExtraFields,
})

export const Transaction = Type.Object(
  { steps: Type.Array(Step, { minItems: 1, maxItems: BULK_STEPS_MAX }) },
  {
    title: 'Transaction',
    description: 'Steps run in order at one revision, all or nothing.',
    ...noExtraFields,
  },
)

const views = [
  Network,
  Allocation,
  IpPool,
  Block,
  NumberPool,
  NumberClaim,
  Reservation,
  Range,
  Zone,
  DnsRecord,
]
const Nothing = Type.Object({}, { description: 'A step that deleted something.', ...noExtraFields })

export const TransactionResult = Type.Object(
  {
    results: Type.Array(Type.Union([...views.map(({ schema }) => schema), Nothing]), {
      description: 'What each step created or released, as its own endpoint returns it.',
    }),
  },
  { title: 'TransactionResult', ...noExtraFields },
)
