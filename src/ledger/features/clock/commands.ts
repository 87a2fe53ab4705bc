// Commands that correct cluster time, the replicated clock by which leases expire.
// The leader proposes them; an operator may also request `clock.settle`.
import { type AnyCommandOf, command, since } from '../../declarations/command.js'
import { OUTAGE_VERSION, RECOVERY_VERSION } from '../../declarations/command-versions.js'
import { flag, number, oneOf, optional } from '../../declarations/field.js'
import { clockCorrectionReasons } from '../../declarations/names.js'

export const clockCommands = {
  /**
   * With `how: 'standstill'`, records that the cluster was down for `byMs`; cluster time has already advanced.
   * With `how: 'clocks'`, shifts cluster time by `byMs` to match the nodes' clocks.
   */
  'clock.set': command(150, 7, 'cluster', {
    how: oneOf(clockCorrectionReasons),
    byMs: number,
    /** How many corrections the proposer has seen. The command is refused if the cluster's count differs. */
    corrections: number,
    /** The standstill is too short for a grace period: it only extends what DHCP clients were told. */
    isBrief: since(OUTAGE_VERSION, optional(flag)),
  }),
  /** Pauses expiry because no quorum ran between these two entry timestamps. */
  'clock.pause': command(360, RECOVERY_VERSION, 'cluster', { sinceMs: number, untilMs: number }),
  /** Shifts up to `rowsMax` expiry times after a correction. */
  'clock.move': command(151, 7, 'cluster', { rowsMax: number }),
  /** Expires the leases that ran out during downtime. With `keep`, extends all older leases by the downtime instead. */
  'clock.settle': command(152, 7, 'admin', {
    keep: flag,
    /** Without `keep`: an operator says that the downtime was real, so DHCP leases lose what it gave them. */
    isConfirmed: since(OUTAGE_VERSION, optional(flag)),
  }),
}

export type ClockCommand = AnyCommandOf<typeof clockCommands>
