// The rule of each command, and what a grant must allow for it.
import type { Feature } from '../rules/feature.js'
import { forgetSightings, recordSightings, sweepSightings } from '../rules/sightings.js'
import { sightingCommands } from './commands.js'
import { ofForgetting, ofReport } from './grants.js'

export const sightings: Feature<typeof sightingCommands> = {
  commands: sightingCommands,
  rules: {
    'sightings.record': [recordSightings, 'manage', ofReport],
    'sightings.forget': [forgetSightings, 'manage', ofForgetting],
    'sightings.sweep': [sweepSightings],
  },
}
