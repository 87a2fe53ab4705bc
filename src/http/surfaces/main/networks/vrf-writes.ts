// Submits the creation or edit of a VRF, together with the allocation of its route distinguisher and targets.
import type { Static } from '@sinclair/typebox'
import type { Command, Refusal, Result, Vrf } from '../../../../ledger/index.js'
import { Refused } from '../../../../service/index.js'
import type { Call } from '../../../call.js'
import {
  type CommandResult,
  expectVrf,
  replay,
  storedOutcome,
  submit,
  throwWithoutStep,
} from '../../../commands/submit.js'
import { ifMatchTags, revisionsOf } from '../../../request/request-headers.js'
import { planRouting } from './vrf-routing.js'
import { routingFields, type VrfPatch } from './vrf-schemas.js'

type Body = Static<typeof VrfPatch>
type VrfCommand = Command<'vrf.create' | 'vrf.update'>

/** Of the requests that race for a pool's next value, one wins each attempt, so at least this many succeed. */
const ATTEMPTS_MAX = 64

/** @param command has the request's name and description @throws Refused, GatewayError, ApiError 400 */
export async function writeVrf(
  call: Call,
  command: VrfCommand,
  body: Body,
): Promise<{ readonly vrf: Vrf; readonly headers: string[] }> {
  const changesRouting = Object.keys(routingFields).some(field => field in body)
  const { result, headers } = await (changesRouting
    ? submitWithRouting(call, command, body)
    : submit(call, command, body))
  return { vrf: writtenVrf(result), headers }
}

export function writtenVrf(result: Result): Vrf {
  return expectVrf(result.type === 'transaction' ? (result.results.at(-1) as Result) : result)
}

async function submitWithRouting(
  call: Call,
  command: VrfCommand,
  body: Body,
): Promise<CommandResult> {
  for (let attempt = 0; ; attempt += 1) {
    await call.awaitLinearizableRead()
    // A repeated request is not planned again, because its first run may have taken the pool's last value.
    const stored = storedOutcome(call, body, attempt)
    const run = async (): Promise<CommandResult> =>
      stored === null
        ? submit(call, plan(call, command, body), body, attempt)
        : replay(call, stored)
    try {
      return await run().catch(throwWithoutStep)
    } catch (error) {
      const mayRetry = error instanceof Refused && isOutdated(error.refusal, command)
      if (!mayRetry || attempt + 1 === ATTEMPTS_MAX) throw error
    }
  }
}

/** Always a transaction, so that `submit` does not apply the plan to another revision that If-Match lists. */
function plan(call: Call, command: VrfCommand, body: Body): Command<'transaction'> {
  const { reads } = call.view
  if (command.type === 'vrf.create') {
    const { steps, customFields } = planRouting(reads, body, null)
    return { type: 'transaction', steps: [...steps, { ...command, details: { customFields } }] }
  }
  const old = reads.vrf(command.id)
  if (old === null) throw new Refused({ code: 'vrf-not-found', vrf: String(command.id) })
  const { ifRevision: expected } = command
  if (expected !== null && !revisionsOf(ifMatchTags(call) ?? []).includes(old.revision))
    throw new Refused({ code: 'revision-mismatch', expected, actual: old.revision })
  const { steps, customFields } = planRouting(reads, body, old)
  const update = { ...command, ifRevision: old.revision, set: { ...command.set, customFields } }
  return { type: 'transaction', steps: [...steps, update] }
}

/** Whether another request changed what the plan had read. The caller's own If-Match is final. */
function isOutdated(refusal: Refusal, command: VrfCommand): boolean {
  if (refusal.code === 'revision-mismatch')
    return command.type === 'vrf.update' && command.ifRevision === null
  if (refusal.code === 'invalid') return refusal.field === 'value'
  return refusal.code === 'number-taken' || refusal.code === 'pool-exists'
}
