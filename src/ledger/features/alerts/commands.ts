// Alert commands, proposed by the leader. A command only lists what to check; the state machine decides which alerts to
// raise.
import { type AnyCommandOf, command } from '../../records/command.js'
import { count, number, numbers } from '../../records/field.js'

/** The most networks and allocations, combined, in one review. */
export const REVIEW_SUBJECTS_MAX = 400

export const alertCommands = {
  /**
   * Raises, updates and resolves alerts to match the current state of these networks and allocations; deleted ones have
   * no alerts. Also deletes up to 100 alerts resolved before `forgetBeforeMs`.
   */
  'alerts.review': command(80, 5, 'cluster', {
    networkIds: numbers,
    allocationIds: numbers,
    forgetBeforeMs: number,
  }),
  /** Records that the mail server accepted mail number `number` about alert `id`. Idempotent. */
  'alert.mailed': command(81, 5, 'cluster', { id: count, number: count }),
}

export type AlertCommand = AnyCommandOf<typeof alertCommands>
