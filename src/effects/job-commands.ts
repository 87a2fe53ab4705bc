// Helpers for the leader's background jobs: submitting one command (a step), and handling failures.

import { GatewayError, type GatewayView, type SubmitContext } from '../gateway/index.js'
import type { Command, Origin, Outcome } from '../ledger/index.js'
import type { Log } from '../lib/index.js'

export const STEP_TIMEOUT_MS = 10_000
export const systemOrigin: Origin = { actor: 'system', clientAddress: null, userAgent: null }
export const jobSubmitContext: SubmitContext = {
  origin: systemOrigin,
  idempotency: null,
  timeoutMs: STEP_TIMEOUT_MS,
}

/** Whether the command met a bug in its rule. */
export function isInternalError(outcome: Outcome): boolean {
  return !outcome.ok && outcome.refusal.code === 'internal-error'
}

/**
 * @param stop submitted if the command meets a bug in its rule, to take that work out of the job
 * @throws GatewayError, or an Error if the state machine refuses the command, which indicates a bug
 */
export async function submitJobCommand(
  gateway: Pick<GatewayView, 'submit'>,
  command: Command,
  stop?: Command<'import.stop' | 'job.stop'>,
): Promise<Outcome & { readonly ok: true }> {
  const outcome = await gateway.submit(command, jobSubmitContext)
  if (outcome.ok) return outcome
  if (stop !== undefined && isInternalError(outcome)) await gateway.submit(stop, jobSubmitContext)
  throw new Error(`${command.type} was refused: ${JSON.stringify(outcome.refusal)}`)
}

/** Runs `work`, leaving retries to the job's next round. Logs `warning` for any error except a GatewayError. */
export async function runLoggingErrors(
  work: () => Promise<unknown>,
  log: Pick<Log, 'warn'>,
  warning: string,
): Promise<void> {
  try {
    await work()
  } catch (error) {
    // Typically there is no leader or a member runs an old version. Neither needs an operator.
    if (error instanceof GatewayError) return
    log.warn({ error: String(error) }, warning)
  }
}
