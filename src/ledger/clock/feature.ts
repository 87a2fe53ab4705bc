// The rule of each command, and what a grant must allow for it.

import { endDowntimeGrace, setClock, shiftExpiryBatch } from '../rules/clock.js'
import type { Feature } from '../rules/feature.js'
import { clockCommands } from './commands.js'

export const clock: Feature<typeof clockCommands> = {
  commands: clockCommands,
  rules: {
    'clock.set': [setClock],
    // Shifts expiry times after the cluster's time was corrected.
    'clock.move': [shiftExpiryBatch],
    // Expires or extends the leases that ran out while the cluster was down.
    'clock.settle': [endDowntimeGrace],
  },
}
