// Sends the plan of an import into the state, part by part.
import { setTimeout as wait } from 'node:timers/promises'
import { GatewayError } from '../../../gateway/index.js'
import type { PlanParts } from '../../../import/index.js'
import { COMMAND_VERSION, type ImportsCommand } from '../../../ledger/index.js'
import { originOf, principalOf } from '../../access/caller.js'
import { Refused } from '../../answer/fail.js'
import type { Call } from '../../call.js'

/** Parts on their way at once. */
const AT_ONCE = 4
const TRIES = 5
const PAUSE_MS = 500

type Kept = { readonly uid: string; readonly name: string | null; readonly about: string }

/** @throws GatewayError, Refused */
export async function keepPlan(
  call: Call,
  { uid, name, about }: Kept,
  parts: PlanParts,
): Promise<void> {
  const partCount = parts.count
  const counts = { partCount, stepCount: parts.stepCount }
  await ask(call, { type: 'import.create', uid, name, about, ...counts, ...parts.part(0) })
  let next = 1
  const fill = async () => {
    while (next < partCount) {
      const part = next++
      await ask(call, { type: 'import.fill', uid, part, ...parts.part(part) })
    }
  }
  await Promise.all(Array.from({ length: AT_ONCE }, fill))
}

/** While a leader is elected it is asked again: what is done already is not done twice. @throws GatewayError, Refused */
async function ask(call: Call, command: ImportsCommand): Promise<void> {
  for (let left = TRIES; ; left--) {
    try {
      const outcome = await call.app.gateway.submit(command, {
        ...{ origin: originOf(call), principal: principalOf(call), idempotency: null },
        timeoutMs: call.timeoutMs,
        // Its steps may be of any kind that this program knows, and every node must take them alike.
        version: COMMAND_VERSION,
      })
      if (!outcome.ok) throw new Refused(outcome.refusal, [])
      call.revision = outcome.revision
      return
    } catch (error) {
      const isPassing = error instanceof GatewayError && passing.has(error.code)
      if (!isPassing || left === 0 || call.app.draining) throw error
      await wait(PAUSE_MS)
    }
  }
}

const passing: ReadonlySet<GatewayError['code']> = new Set(['no-leader', 'timeout', 'overloaded'])
