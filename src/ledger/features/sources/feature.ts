// The rule of each command, and what a grant must allow for it.

import { anywhere } from '../../core/access/command-scopes.js'
import type { Feature } from '../../core/feature.js'
import { sourceCommands } from './commands.js'
import { forgetSource, recordUnchangedRun } from './sources.js'

export const sources: Feature<typeof sourceCommands> = {
  commands: sourceCommands,
  rules: {
    'source.record-run': [recordUnchangedRun, ...anywhere('manage')],
    'source.forget': [forgetSource, ...anywhere('manage')],
  },
}
