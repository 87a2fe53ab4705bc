// What a part of an import stores about the rows that did not go as planned.

import type { Refusal } from '../../core/outcomes.js'
import type { Warning } from '../../core/warnings.js'
import type { ImportCommand } from './steps.js'

/** Why an undo left a row in place: it was refused, or the row's network or one of its subnets stays. */
export type WhyKept =
  Refusal | { readonly code: 'network-stays' } | { readonly code: 'subnet-stays' }
/** `keepsReservations` marks one row in each network whose import reservations stay because of it. */
export type KeptRow = readonly [row: number, why: WhyKept, keepsReservations?: true]
export type RowWarning = readonly [row: number, warning: Warning]
/** The warnings of an import's last apply or undo. */
export type StoredWarnings = {
  readonly isUndo: boolean
  /** They name only what this user may see. null if no grants limited them. */
  readonly userId: number | null
  readonly rows: readonly RowWarning[]
}
/** Rows that did not go as planned. `type` is the step's type. */
export type ImportExceptions = {
  readonly refused: readonly (readonly [row: number, type: StepType, refusal: Refusal])[]
  /** Rows whose entity already existed when the step ran. */
  readonly same: readonly (readonly [row: number, type: StepType])[]
  /** Rows that could not be undone, with the reason. */
  readonly kept: readonly KeptRow[]
  /** The row at which a copy has stopped. It is tried again when the import is applied again. */
  readonly stopped?: readonly [row: number, refusal: Refusal]
  /** Only the first part has this field, which covers all parts. It is absent until a step has given a warning. */
  readonly warnings?: StoredWarnings
}
type StepType = ImportCommand['type']

export const noExceptions: ImportExceptions = { refused: [], same: [], kept: [] }
