// Writes an import plan to the replicated state, part by part.
import { setTimeout as wait } from 'node:timers/promises'
import { GatewayError } from '../../../gateway/index.js'
import type { PlanParts } from '../../../import/index.js'
import { COMMAND_VERSION, type ImportsCommand } from '../../../ledger/index.js'
import { originOf, principalOf } from '../../access/caller.js'
import { Refused } from '../../answer/fail.js'
import type { Call } from '../../call.js'

/** Maximum number of parts in flight. */
const AT_ONCE = 4
const TRIES = 5
const PAUSE_MS = 500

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
  let next = 1
  const fill = async () => {
    while (next < partCount) {
      const part = next++
      await submitWithRetry(call, { type: 'import.fill', uid, part, ...parts.part(part) })
    }
  }
  await Promise.all(Array.from({ length: AT_ONCE }, fill))
}

/** Retries transient errors such as a leader election; the commands are idempotent. @throws GatewayError, Refused */
async function submitWithRetry(call: Call, command: ImportsCommand): Promise<void> {
  for (let left = TRIES; ; left--) {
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
      const isTransient = error instanceof GatewayError && transient.has(error.code)
      if (!isTransient || left === 0 || call.app.draining) throw error
      await wait(PAUSE_MS)
    }
  }
}

const transient: ReadonlySet<GatewayError['code']> = new Set(['no-leader', 'timeout', 'overloaded'])
