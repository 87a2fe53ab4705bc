// Words the refusal of a transaction whose steps the user knows by name, and not by number.
import { type Api, type Client, RefusedError } from '../../client/index.js'
import { CommandError, exitCodes } from '../errors.js'

export type NamedStep = readonly [name: string, step: Api.Transaction['steps'][number]]

/** @param names of the steps, in order @returns null if the error is not that of a step */
export function refusedStepMessage(error: unknown, names: readonly string[]): string | null {
  if (!(error instanceof RefusedError)) return null
  const { step, step_error: ownMessage } = Object(error.body)
  const name = names[step]
  if (name === undefined) return null
  return `${name} was refused, so nothing was done. ${ownMessage}`
}

/**
 * All or nothing, in one revision.
 * @param steps each with its name @param mode `check` changes nothing @throws CommandError, RefusedError
 */
export async function applyNamedSteps(
  client: Client,
  steps: readonly NamedStep[],
  mode: 'call' | 'check' = 'call',
): Promise<void> {
  const body = { steps: steps.map(([, step]) => step) }
  const request = { method: 'POST', path: '/api/v1/transactions', body } as const
  try {
    await (mode === 'call' ? client.call(request) : client.check(request))
  } catch (error) {
    const names = steps.map(([name]) => name)
    const message = refusedStepMessage(error, names)
    throw message === null ? error : new CommandError(message, exitCodes.refused)
  }
}
