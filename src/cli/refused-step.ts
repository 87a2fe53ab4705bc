// Words the refusal of a transaction whose steps the user knows by name, and not by number.
import { RefusedError } from '../client/index.js'

/** @param names of the steps, in order @returns null if the error is not that of a step */
export function refusedStepMessage(error: unknown, names: readonly string[]): string | null {
  if (!(error instanceof RefusedError)) return null
  const { step, step_error: ownMessage } = Object(error.body)
  const name = names[step]
  if (name === undefined) return null
  // A server of 1.3 or earlier has only the whole message.
  if (ownMessage === undefined) return `${name}: ${error.message}`
  return `${name} was refused, so nothing was done. ${ownMessage}`
}
