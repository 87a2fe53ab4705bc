// Commands that correct cluster time. The leader proposes them; an operator may also request `clock.settle`.
import { type AnyCommandOf, command } from '../records/command.js'
import { flag, number, oneOf } from '../records/field.js'
import { clockReasons } from '../records/names.js'

export const clockCommands = {
  /**
   * `standstill`: the cluster was down for `byMs`, and its time has already advanced.
   * `clocks`: shifts cluster time to match the nodes' clocks.
   */
  'clock.set': command(150, 7, {
    how: oneOf(clockReasons),
    byMs: number,
    /** The number of earlier corrections; the command is refused if it does not match. */
    corrections: number,
  }),
  /** Shifts up to `rowsMax` expiry times after a correction. */
  'clock.move': command(151, 7, { rowsMax: number }),
  /** Expires what ran out during downtime or, with `keep`, extends everything from before by the downtime. */
  'clock.settle': command(152, 7, { keep: flag }),
}

export type ClockCommand = AnyCommandOf<typeof clockCommands>
