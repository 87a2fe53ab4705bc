// Maps each transaction step to its state machine command. A `StepReference`
// stands for the result of an earlier step.
import type { StepReference, TransactionStep } from '../../../../ledger/index.js'
import { invalidValueError } from '../../../answer/api-error.js'
import {
  allocateNumberCommand,
  createNumberPoolCommand,
  plainValue,
} from '../../../commands/number-commands.js'
import {
  allocateBlockCommand,
  checkedCidr,
  createPoolCommand,
} from '../../../commands/pool-commands.js'
import { requireId } from '../../../request/ids.js'
import {
  allocationCommand,
  moveCommand,
  releaseCommand,
  renewCommand,
  restoreCommand,
  updateCommand,
} from '../addresses/allocation-command.js'
import { rangeCommand, rangeUpdateCommand } from '../addresses/range-view.js'
import {
  reservationUpdateCommand,
  reserveCommand,
  unreserveCommand,
} from '../addresses/reservation-view.js'
import { networkCommand, networkUpdateCommand } from '../networks/network-command.js'
import type { StepBody, StepKind } from './transaction-schemas.js'

/** @param prefix prepended to field names in errors, e.g. 'steps[3].allocate.' @throws ApiError 400, 404 */
type StepRule<Kind extends StepKind> = (
  body: StepBody<Kind>,
  prefix: string,
  nowMs: number,
) => TransactionStep

const rules: { readonly [Kind in StepKind]: StepRule<Kind> } = {
  create_network: (body, prefix) => networkCommand<StepReference>(body, prefix),
  create_pool: createPoolStep,
  create_number_pool: body => createNumberPoolCommand(body.kind, body),
  allocate: (body, prefix) => allocationCommand<StepReference>(body, prefix),
  allocate_block: body => allocateBlockCommand(body.pool, body),
  allocate_number: body => allocateNumberCommand(body.pool, body),
  release: body => releaseCommand<StepReference>(body),
  restore: body => restoreCommand(body, body.revision ?? null),
  renew: body => renewCommand(body, body.revision ?? null),
  update: body => updateCommand(body.id, body.revision ?? null, body),
  move: (body, prefix) => moveCommand(body, body.revision ?? null, prefix),
  update_network: ({ id, revision = null, ...body }) =>
    networkUpdateCommand(requireId('Network', id), revision, body),
  reserve: (body, prefix, nowMs) => reserveCommand<StepReference>(body, { nowMs, prefix }),
  update_reservation: ({ id, revision: ifRevision = null, ...body }, prefix, nowMs) =>
    reservationUpdateCommand({ id, ifRevision }, body, { nowMs, prefix }),
  unreserve: unreserveCommand,
  create_range: (body, prefix) => rangeCommand<StepReference>(body, prefix),
  update_range: body => rangeUpdateCommand(body.id, body.revision ?? null, body),
  delete_range: ({ id, revision: ifRevision = null }) => ({
    type: 'range.delete',
    id: requireId('Range', id),
    ifRevision,
  }),
  open: ({ id, revision: ifRevision = null }) => ({
    type: 'range.open',
    id: requireId('Allocation', id),
    ifRevision,
  }),
  release_block: body => ({
    type: 'block.release',
    pool: body.pool,
    cidr: body.allocated_cidr,
    ifRevision: body.revision ?? null,
  }),
  release_number: body => ({
    type: 'number.release',
    pool: body.pool,
    value: plainValue(body.value),
    ifRevision: body.revision ?? null,
  }),
}

function createPoolStep(body: StepBody<'create_pool'>, prefix: string): TransactionStep {
  const { cidr, pool_type: poolType } = body
  if (typeof cidr === 'string') return createPoolCommand(body, checkedCidr(cidr, poolType, prefix))
  if (poolType !== undefined)
    throw invalidValueError(
      `${prefix}pool_type`,
      poolType,
      'it is taken from the step that cidr names',
    )
  return createPoolCommand(body, cidr)
}

/** @param step already validated to have exactly one key @throws ApiError 400, 404 */
export function planStep(
  step: { readonly [kind: string]: unknown },
  index: number,
  nowMs: number,
): TransactionStep {
  const [[kind, body] = ['', null]] = Object.entries(step)
  const buildCommand = rules[kind as StepKind] as (
    body: unknown,
    prefix: string,
    nowMs: number,
  ) => TransactionStep
  return buildCommand(body, `steps[${index}].${kind}.`, nowMs)
}
