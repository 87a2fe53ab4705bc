// Maps each transaction step to its state machine command and the permission it requires. A `StepReference`
// stands for the result of an earlier step.
import type { Permission, StepReference, TransactionStep } from '../../../ledger/index.js'
import { invalidValueError } from '../../answer/api-error.js'
import { allocateNumberCommand, createNumberPoolCommand } from '../../commands/number-commands.js'
import {
  allocateBlockCommand,
  checkedCidr,
  createPoolCommand,
} from '../../commands/pool-commands.js'
import { requireId } from '../../request/ids.js'
import {
  allocationCommand,
  releaseCommand,
  renewCommand,
  restoreCommand,
  updateCommand,
} from './allocation-command.js'
import { networkCommand, networkUpdateCommand } from './network-command.js'
import { reserveCommand, unreserveCommand } from './reservation-view.js'
import type { StepBody, StepKind } from './transaction-schemas.js'

type StepRule<Kind extends StepKind> = {
  readonly permission: Permission
  /** @param prefix prepended to field names in errors, e.g. 'steps[3].allocate.' @throws ApiError 400, 404 */
  command(body: StepBody<Kind>, prefix: string, nowMs: number): TransactionStep
}

const rules: { readonly [Kind in StepKind]: StepRule<Kind> } = {
  create_network: {
    permission: 'update',
    command: (body, prefix) => networkCommand<StepReference>(body, prefix),
  },
  create_pool: { permission: 'update', command: createPoolStep },
  create_number_pool: {
    permission: 'update',
    command: body => createNumberPoolCommand(body.kind, body),
  },
  allocate: {
    permission: 'allocate',
    command: (body, prefix) => allocationCommand<StepReference>(body, prefix),
  },
  allocate_block: {
    permission: 'allocate',
    command: body => allocateBlockCommand(body.pool, body),
  },
  allocate_number: {
    permission: 'allocate',
    command: body => allocateNumberCommand(body.pool, body),
  },
  release: {
    permission: 'release',
    command: body => releaseCommand<StepReference>(body),
  },
  restore: {
    permission: 'allocate',
    command: body => restoreCommand(body, body.revision ?? null),
  },
  renew: {
    permission: 'allocate',
    command: body => renewCommand(body, body.revision ?? null),
  },
  update: {
    permission: 'update',
    command: body => updateCommand(body.id, body.revision ?? null, body),
  },
  update_network: {
    permission: 'update',
    command: ({ id, revision = null, ...body }) =>
      networkUpdateCommand(requireId('Network', id), revision, body),
  },
  reserve: {
    permission: 'allocate',
    command: (body, prefix, nowMs) => reserveCommand<StepReference>(body, { nowMs, prefix }),
  },
  unreserve: { permission: 'release', command: unreserveCommand },
  release_block: {
    permission: 'release',
    command: body => ({
      type: 'block.release',
      pool: body.pool,
      cidr: body.allocated_cidr,
      ifRevision: body.revision ?? null,
    }),
  },
  release_number: {
    permission: 'release',
    command: body => ({
      type: 'number.release',
      pool: body.pool,
      value: body.value,
      ifRevision: body.revision ?? null,
    }),
  },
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

export type PlannedStep = { readonly permission: Permission; readonly command: TransactionStep }

/** @param step already validated to have exactly one key @throws ApiError 400, 404 */
export function planStep(
  step: { readonly [kind: string]: unknown },
  index: number,
  nowMs: number,
): PlannedStep {
  const [[kind, body] = ['', null]] = Object.entries(step)
  const { permission, command } = rules[kind as StepKind]
  const buildCommand = command as (body: unknown, prefix: string, nowMs: number) => TransactionStep
  return { permission, command: buildCommand(body, `steps[${index}].${kind}.`, nowMs) }
}
