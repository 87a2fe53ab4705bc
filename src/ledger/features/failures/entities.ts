// What the cluster remembers of commands that met a bug in their rule.
import { NameCodes, type NameOf } from '../../declarations/name-codes.js'

/** The last command that was refused with `internal-error`. */
export type RuleFailure = {
  readonly revision: number
  /** The command's type. */
  readonly command: string
  readonly timeMs: number
}

/** Stored by list index. Add new values at the end. */
export const setAsideKinds = new NameCodes('kind of row', ['allocation', 'reservation', 'number'])

/**
 * A row that `expire` or `sweep` fails on, and therefore leaves out. It is tried again once it has changed, and under
 * the next command version, which may have the fix.
 */
export type SetAsideRow = {
  readonly kind: NameOf<typeof setAsideKinds>
  readonly id: number
  readonly revision: number
}

/** Limited because the list is kept with the cluster's identity, and written with every commit. */
export const SET_ASIDE_MAX = 1000
