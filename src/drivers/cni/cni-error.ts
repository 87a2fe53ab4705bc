// The errors of the CNI specification, section 5, and which of them each failure is.
import { RefusedError, UnreachableError } from '../../client/index.js'

const codes = {
  version: 1,
  environment: 4,
  json: 6,
  configuration: 7,
  later: 11,
  unavailable: 50,
  /** The codes from 100 are each plugin's own. */
  notHeld: 100,
} as const

export class CniError extends Error {
  override readonly name = 'CniError'
  readonly code: number

  constructor(kind: keyof typeof codes, message: string) {
    super(message)
    this.code = codes[kind]
  }
}

export function toCniError(error: Error): CniError {
  if (error instanceof CniError) return error
  // A conflict is a full network or a taken address, which ends when another container does.
  // 412 says that another pod has just taken or left a sticky address.
  const mayPass =
    error instanceof UnreachableError ||
    (error instanceof RefusedError && ([409, 412].includes(error.status) || error.status >= 500))
  return new CniError(mayPass ? 'later' : 'configuration', error.message)
}
