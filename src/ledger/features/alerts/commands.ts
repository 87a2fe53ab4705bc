// Alert commands, proposed by the leader. A review only lists what to check, and the state machine decides which alerts
// to raise. What the state cannot tell, such as who answers, the leader reports.
import { type AnyCommandOf, command } from '../../declarations/command.js'
import { count, number, numbers, oneOf } from '../../declarations/field.js'
import { severities } from '../../declarations/names.js'
import { listOf, record } from '../../declarations/record.js'
import { troubleFields } from './entities.js'

/** The most networks and allocations, combined, in one review. */
export const REVIEW_SUBJECTS_MAX = 400

export const TROUBLES_MAX = 200
export const TROUBLE_MESSAGE_LENGTH_MAX = 2000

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
  /** All troubles of the cluster that call for an alert. The alerts of any others are resolved. */
  'alerts.troubles': command(280, 17, 'cluster', {
    troubles: listOf(record({ ...troubleFields, severity: oneOf(severities) })),
  }),
  /** The networks whose DHCP scope no node serves, and those that are served again. */
  'alerts.serving': command(281, 17, 'cluster', { unservedIds: numbers, servedIds: numbers }),
  /** Raises, updates or resolves the alert about sources that have stopped running. */
  'alerts.sources': command(340, 20, 'cluster', {}),
}

export type AlertCommand = AnyCommandOf<typeof alertCommands>
