// The rule of each command, and what a grant must allow for it.
import type { Feature } from '../../core/feature.js'
import { failureCommands } from './commands.js'
import { setRowAside, stopImport, stopJob } from './rules.js'

export const failures: Feature<typeof failureCommands> = {
  commands: failureCommands,
  rules: {
    'row.set-aside': [setRowAside],
    'import.stop': [stopImport],
    'job.stop': [stopJob],
  },
}
