// The rule of each command, and what a grant must allow for it.

import type { Feature } from '../../core/feature.js'
import { endDowntimeGrace, setClock, shiftExpiryBatch } from './clock.js'
import { clockCommands } from './commands.js'
import { pauseExpiry } from './pauses.js'

export const clock: Feature<typeof clockCommands> = {
  commands: clockCommands,
  rules: {
    'clock.set': [setClock],
    'clock.pause': [pauseExpiry],
    // Shifts expiry times after the cluster's time was corrected.
    'clock.move': [shiftExpiryBatch],
    // Expires or extends the leases that ran out while the cluster was down.
    'clock.settle': [endDowntimeGrace],
  },
}
