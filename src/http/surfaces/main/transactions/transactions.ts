// POST /api/v1/transactions: applies steps of any kind atomically, in one log entry.

import { permissionOfStep, type Result, type TransactionStep } from '../../../../ledger/index.js'
import { expectResult } from '../../../../service/index.js'
import { requireStepPermissions } from '../../../access/authorize.js'
import { ApiError } from '../../../answer/api-error.js'
import type { Call } from '../../../call.js'
import { readDroppedLabels } from '../../../commands/dropped-labels.js'
import { isRepeated } from '../../../commands/holder-fields.js'
import { Block, IpPool } from '../../../resources/ip-pools.js'
import { defineRoute, type Route } from '../../../route.js'
import { networkJson } from '../addresses/lookups.js'
import { submitForHosts } from '../addresses/other-family.js'
import { Range } from '../addresses/range-view.js'
import { Reservation } from '../addresses/reservation-view.js'
import { recordJson, Zone } from '../dns/zone-views.js'
import { NumberClaim, NumberPool } from '../pools/number-schemas.js'
import { ErrorBody } from '../schemas.js'
import * as views from '../views.js'
import { Transaction, TransactionResult } from './transaction-schemas.js'
import { planStep } from './transaction-steps.js'

const transact = defineRoute({
  method: 'POST',
  paths: ['/api/v1/transactions'],
  id: 'transact',
  tag: 'Transactions',
  summary: 'Create, allocate and release in one atomic transaction',
  description:
    'Each step takes the same body as its own endpoint. In place of a network, range, allocation, pool or block CIDR, {"step": n} refers to an earlier step\'s result. If a step is refused, the response has its status, and `step` identifies it. The token needs each step\'s permission: update (to create), allocate or release.',
  permission: 'read',
  previewable: true,
  scoped: true,
  body: Transaction,
  example: {
    steps: [
      { create_network: { cidr: '10.0.1.0/24' } },
      { allocate: { network_id: { step: 0 }, hostname: 'router-1' } },
    ],
  },
  answers: {
    200: {
      description: 'Every step released something, or was a repeat.',
      schema: TransactionResult,
    },
    201: { description: 'One result for each step.', schema: TransactionResult },
    412: { description: 'The revision in the request is out of date.', schema: ErrorBody },
  },
  handle: async (call, { body }) => {
    const steps = body.steps.map((step, index) => planStepWithIndex(step, index, call.app.nowMs()))
    await requireStepPermissions(call, steps)
    call.access.warn(await readDroppedLabels(call, steps.flatMap(networkEditOf)))
    const { result, headers } = await submitForHosts(call, { type: 'transaction', steps }, body)
    const { results } = expectResult(result, 'transaction')
    const rendered = results.map(stepResult => presentResult(call, stepResult))
    const isNothingNew = steps.every(
      (step, index) => permissionOfStep(step) === 'release' || isRepeated(results[index] ?? result),
    )
    return {
      status: isNothingNew ? 200 : 201,
      body: `{"results":[${rendered.join(',')}]}`,
      headers,
    }
  },
})

function networkEditOf(step: TransactionStep) {
  const isEdit = step.type === 'network.update' || step.type === 'subnet.update'
  return isEdit && typeof step.id === 'number' ? [{ id: step.id, set: step.set }] : []
}

/** Like `planStep`, but an error carries the step's index in its `step` field. @throws ApiError 400, 404 */
function planStepWithIndex(
  step: { readonly [kind: string]: unknown },
  index: number,
  nowMs: number,
): TransactionStep {
  try {
    return planStep(step, index, nowMs)
  } catch (error) {
    if (!(error instanceof ApiError)) throw error
    const { status, reason, message, fields } = error
    throw new ApiError(status, reason, message, { ...fields, step: index })
  }
}

/** Renders a step's result the way its standalone endpoint would. */
export function presentResult(call: Call, result: Result): string {
  switch (result.type) {
    case 'network':
      return networkJson(call, result.network)
    case 'allocation':
      return views.Allocation.toJson(result.allocation, call.view.reads)
    case 'range':
      return Range.toJson(result.range, call.view.reads)
    case 'none':
    case 'holders':
      return '{}'
    case 'reservation':
      return Reservation.toJson(result.reservation)
    case 'zone':
      return Zone.toJson(result.zone, call)
    case 'record':
      return recordJson(call, result.record)
    case 'pool':
      return IpPool.toJson(result.network, result.figures)
    case 'block':
      return Block.toJson(result.allocation, result.network)
    case 'number-pool':
      return NumberPool.toJson(result.pool, result.figures)
    case 'number':
      return NumberClaim.toJson(result.number, { ...result.pool, reads: call.view.reads })
    default:
      throw new Error(`The ledger answered a step with ${result.type}.`)
  }
}

export const transactionRoutes: readonly Route[] = [transact]
