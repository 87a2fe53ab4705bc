// POST /api/v1/transactions: applies steps of any kind atomically, in one log entry.

import { permissionOfStep, type Result } from '../../../../ledger/index.js'
import { expectResult, planAndRetry, Refused } from '../../../../service/index.js'
import { requireStepPermissions } from '../../../access/authorize.js'
import type { Call } from '../../../call.js'
import { isRepeated } from '../../../commands/holder-fields.js'
import { type CommandResult, expectNetwork } from '../../../commands/submit.js'
import { Block, IpPool } from '../../../resources/ip-pools.js'
import { defineRoute, type Route } from '../../../route.js'
import { previewOfTransaction } from '../addresses/address-previews.js'
import { networkJson } from '../addresses/lookups.js'
import { refuseAmbiguousSteps } from '../addresses/omitted-vrf.js'
import { submitForHosts } from '../addresses/other-family.js'
import { Range } from '../addresses/range-view.js'
import { Reservation } from '../addresses/reservation-view.js'
import { recordJson, Zone } from '../dns/zone-views.js'
import { needsNetwork, RETRIES_MAX, warnOfUnlinkedVlan } from '../networks/network-writes.js'
import { NumberClaim, NumberPool } from '../pools/number-schemas.js'
import { ErrorBody } from '../schemas.js'
import * as views from '../views.js'
import { TransactionPlan } from './transaction-plan.js'
import { type Step, Transaction, TransactionResult } from './transaction-schemas.js'
import { planSteps } from './transaction-steps.js'

const transact = defineRoute({
  method: 'POST',
  paths: ['/api/v1/transactions'],
  id: 'transact',
  tag: 'Transactions',
  summary: 'Create, allocate and release in one atomic transaction',
  description:
    'Each step takes the same fields as its own endpoint. `reserve` and `unreserve` can also name one address by `network_id` and `ip`. In place of a network, range, allocation, pool or block CIDR, {"step": n} refers to an earlier step\'s result. If a step is refused, the response has its status, and `step` identifies it. The token needs each step\'s permission: update (to create), allocate or release.',
  permission: 'read',
  previewable: true,
  scoped: true,
  previewFields: previewOfTransaction,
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
    const steps: readonly Step[] = body.steps
    const { plan, result, headers } = await submitSteps(call, steps, body)
    const results = plan.resultsOfSteps(expectResult(result, 'transaction').results)
    for (const [index, stepResult] of results.entries()) {
      const fields = steps[index]?.create_network ?? steps[index]?.update_network
      if (fields) warnOfUnlinkedVlan(call, expectNetwork(stepResult), fields)
    }
    const rendered = results.map(stepResult => presentResult(call, stepResult))
    const isNothingNew = plan.ownCommands.every(
      (step, index) => permissionOfStep(step) === 'release' || isRepeated(results[index] ?? result),
    )
    return {
      status: isNothingNew ? 200 : 201,
      body: `{"results":[${rendered.join(',')}]}`,
      headers,
    }
  },
})

/** Plans the steps again if a network changes between reading and writing it. @throws ApiError, Refused, GatewayError */
async function submitSteps(
  call: Call,
  steps: readonly Step[],
  body: unknown,
): Promise<CommandResult & { readonly plan: TransactionPlan }> {
  const patches = steps.flatMap(step => step.update_network ?? [])
  const readsNetworks = patches.some(needsNetwork)
  const readsState = readsNetworks || steps.some(step => step.create_network?.gateway_name)
  const mayBeOutdated = readsNetworks && patches.some(({ revision }) => revision === undefined)
  return planAndRetry({
    retriesMax: mayBeOutdated ? RETRIES_MAX : 0,
    plan: async part => {
      if (readsState) await call.awaitLinearizableRead()
      const plan = new TransactionPlan(planSteps(steps, call.view.reads, call.expiryAfterMs))
      await requireStepPermissions(call, plan.commands)
      await refuseAmbiguousSteps(call, steps)
      return { plan, part }
    },
    submit: async ({ plan, part }) => {
      const command = { type: 'transaction', steps: plan.commands } as const
      try {
        return { plan, ...(await submitForHosts(call, command, body, part)) }
      } catch (error) {
        throw error instanceof Refused ? plan.renumbered(error) : error
      }
    },
  })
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
      return Reservation.toJson(result.reservation, call.view.reads)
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
