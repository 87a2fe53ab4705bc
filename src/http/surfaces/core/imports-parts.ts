// Writes an import plan to the replicated state. A large plan is split into parts, one command each.
import { setTimeout as wait } from 'node:timers/promises'
import { GatewayError } from '../../../gateway/index.js'
import type { PlanParts } from '../../../import/index.js'
import { COMMAND_VERSION, type ImportsCommand } from '../../../ledger/index.js'
import { originOf, principalOf } from '../../access/caller.js'
import { Refused } from '../../answer/fail.js'
import type { Call } from '../../call.js'

/** Maximum number of parts in flight. */
const PARTS_IN_FLIGHT_MAX = 4
const RETRIES_MAX = 5
const RETRY_PAUSE_MS = 500

/** `name` is the file name; `about` is JSON that describes the file. */
type PlanHeader = { readonly uid: string; readonly name: string | null; readonly about: string }

/** @throws GatewayError, Refused */
export async function storePlan(
  call: Call,
  { uid, name, about }: PlanHeader,
  parts: PlanParts,
): Promise<void> {
  const partCount = parts.count
  const counts = { partCount, stepCount: parts.stepCount }
  await submitWithRetry(call, {
    type: 'import.create',
    uid,
    name,
    about,
    ...counts,
    ...parts.part(0),
  })
  let nextPart = 1
  const sendRemainingParts = async () => {
    while (nextPart < partCount) {
      const part = nextPart++
      await submitWithRetry(call, { type: 'import.fill', uid, part, ...parts.part(part) })
    }
  }
  await Promise.all(Array.from({ length: PARTS_IN_FLIGHT_MAX }, sendRemainingParts))
}

/** Retries transient errors such as a leader election; the commands are idempotent. @throws GatewayError, Refused */
async function submitWithRetry(call: Call, command: ImportsCommand): Promise<void> {
  for (let retriesLeft = RETRIES_MAX; ; retriesLeft--) {
    try {
      const outcome = await call.app.gateway.submit(command, {
        origin: originOf(call),
        principal: principalOf(call),
        idempotency: null,
        timeoutMs: call.timeoutMs,
        // The plan may contain any step type that this version knows, and all nodes must apply it identically.
        version: COMMAND_VERSION,
      })
      if (!outcome.ok) throw new Refused(outcome.refusal, [])
      call.revision = outcome.revision
      return
    } catch (error) {
      const isTransient = error instanceof GatewayError && transientCodes.has(error.code)
      if (!isTransient || retriesLeft === 0 || call.app.draining) throw error
      await wait(RETRY_PAUSE_MS)
    }
  }
}

const transientCodes: ReadonlySet<GatewayError['code']> = new Set([
  'no-leader',
  'timeout',
  'overloaded',
])
