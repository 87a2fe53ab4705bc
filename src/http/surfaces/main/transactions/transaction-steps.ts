// Maps each transaction step to its state machine command. A `StepReference`
// stands for the result of an earlier step.
import type { StepReference, TransactionStep } from '../../../../ledger/index.js'
import type { Reads } from '../../../../service/index.js'
import { ApiError, invalidValueError } from '../../../answer/api-error.js'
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
import { reservationUpdateCommand } from '../addresses/reservation-view.js'
import { NetworkSteps } from './network-steps.js'
import { reserveStep, unreserveStep } from './reservation-steps.js'
import type { Step, StepBody, StepKind } from './transaction-schemas.js'

/** @param prefix prepended to field names in errors, e.g. 'steps[3].allocate.' @throws ApiError 400, 404 */
type StepRule<Kind extends StepKind> = (
  body: StepBody<Kind>,
  prefix: string,
  nowMs: number,
) => TransactionStep

/** The kinds of step that are always one command. */
type PlainKind = Exclude<StepKind, 'create_network' | 'update_network'>

const rules: { readonly [Kind in PlainKind]: StepRule<Kind> } = {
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
  reserve: reserveStep,
  update_reservation: ({ id, revision: ifRevision = null, ...body }, prefix, nowMs) =>
    reservationUpdateCommand({ id, ifRevision }, body, { nowMs, prefix }),
  unreserve: unreserveStep,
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

/**
 * @param steps each already validated to have exactly one key
 * @returns the commands of each step, its own command first
 * @throws ApiError 400, 404 with the step's index in its `step` field; GatewayError
 */
export function planSteps(
  steps: readonly Step[],
  reads: Reads,
  nowMs: number,
): TransactionStep[][] {
  const networks = new NetworkSteps(steps, reads)
  const planned: TransactionStep[][] = []
  const plan = (step: Step, prefix: string): TransactionStep[] => {
    if (step.create_network) return networks.create(step.create_network, prefix)
    if (step.update_network) return networks.update(step.update_network, prefix, planned)
    const [kind] = Object.keys(step)
    const body = step[kind as PlainKind]
    // The cast is safe because the type of `rules` pairs each kind with its body.
    const rule = rules[kind as PlainKind] as StepRule<PlainKind>
    return [rule(body as StepBody<PlainKind>, prefix, nowMs)]
  }
  for (const [index, step] of steps.entries()) {
    try {
      planned.push(plan(step, `steps[${index}].${Object.keys(step)[0]}.`))
    } catch (error) {
      if (!(error instanceof ApiError)) throw error
      const { status, reason, message, fields, why } = error
      throw new ApiError(status, reason, message, { ...fields, step: index }).withWhy(why)
    }
  }
  return planned
}
