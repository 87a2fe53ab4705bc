// The rule of each command, and what a grant must allow for it.
import type { Feature } from '../../core/feature.js'
import { sightingCommands } from './commands.js'
import { ofForgetting, ofReport } from './grants.js'
import { forgetSightings, recordSightings, sweepSightings } from './sightings.js'

export const sightings: Feature<typeof sightingCommands> = {
  commands: sightingCommands,
  rules: {
    'sightings.record': [recordSightings, 'manage', ofReport],
    'sightings.forget': [forgetSightings, 'manage', ofForgetting],
    'sightings.sweep': [sweepSightings],
  },
}
