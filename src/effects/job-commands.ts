// Helpers for the leader's background jobs: submitting one command (a step), and handling failures.
import { GatewayError, type GatewayView, type SubmitContext } from '../gateway/index.js'
import type { Command, Origin, Outcome } from '../ledger/index.js'

export const STEP_TIMEOUT_MS = 10_000
export const systemOrigin: Origin = { actor: 'system', clientAddress: null, userAgent: null }
export const jobSubmitContext: SubmitContext = {
  origin: systemOrigin,
  idempotency: null,
  timeoutMs: STEP_TIMEOUT_MS,
}

/** @throws GatewayError, or an Error if the state machine refuses the command, which indicates a bug */
export async function submitJobCommand(
  gateway: Pick<GatewayView, 'submit'>,
  command: Command,
): Promise<Outcome & { readonly ok: true }> {
  const outcome = await gateway.submit(command, jobSubmitContext)
  if (outcome.ok) return outcome
  throw new Error(`${command.type} was refused: ${JSON.stringify(outcome.refusal)}`)
}

/** Runs `work`, leaving retries to the job's next round. Logs `warning` for any error except a GatewayError. */
export async function runLoggingErrors(
  work: () => Promise<unknown>,
  log: { warn(fields: object, message: string): void },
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
