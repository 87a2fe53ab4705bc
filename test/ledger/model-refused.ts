// Shared by the rules of the ledger's slow reference model: how to refuse a command, and the command's context.
import type { Refusal, Reservation, Result } from '../../src/ledger/index.js'

/** Why the model refuses. It explains the rule, but the ledger may give another reason if several apply. */
export type Reason = Refusal['code']

/** What the model expects of a request. */
export type Verdict = { readonly revision: number; readonly originalRevision: number } & (
  | { readonly ok: true; readonly result: Result }
  | { readonly ok: false; readonly refusal: { readonly code: Reason } }
)

/** Thrown by a rule of the model. Model then rolls back whatever the command has changed. */
export class Refused extends Error {
  constructor(readonly code: Reason) {
    super(code)
  }
}

export function refuse(code: Reason): never {
  throw new Refused(code)
}

export function checkRevision(
  expected: number | null,
  { revision }: { readonly revision: number },
): void {
  if (expected !== null && expected !== revision) refuse('revision-mismatch')
}

/** Log index, time and caller of the command being applied. */
export type Now = {
  revision: number
  timeMs: number
  actor: string
  /** null: nobody signed in. */
  userId: number | null
  isAdmin: boolean
}

/** Whether the caller holds the reservation: by user id, or by actor name if neither side has a user id. */
export function isHolder(now: Now, { holder, holderId }: Reservation): boolean {
  if (holderId === null && now.userId === null) return holder === now.actor
  return holderId === now.userId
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
