// Shared by the rules of the ledger's slow reference model: how to refuse a command, and the command's context.
import type { Refusal } from '../../src/ledger/index.js'

/** Thrown by a rule of the model; Model turns it into an outcome. */
export class Refused extends Error {
  constructor(readonly refusal: Refusal) {
    super(refusal.code)
  }
}

export const refuse = (refusal: Refusal): never => {
  throw new Refused(refusal)
}

/** Log index, time and caller of the command being applied. */
export type Now = {
  revision: number
  timeMs: number
  actor: string
  /** null: nobody signed in. */
  userId: number | null
  isAdmin: boolean
  isMember: boolean
}

/** @param attempt must change nothing before it refuses @returns null if it is refused */
export function unlessRefused<Value>(attempt: () => Value): Value | null {
  try {
    return attempt()
  } catch (error) {
    if (error instanceof Refused) return null
    throw error
  }
}
