// The rule of each command, and what a grant must allow for it.
import type { Feature } from '../../core/feature.js'
import { jobCommands } from './commands.js'
import { advanceJob, applyTags, createTagJob } from './jobs.js'

export const jobs: Feature<typeof jobCommands> = {
  commands: jobCommands,
  rules: {
    'tags.apply': [applyTags],
    'job.create': [createTagJob],
    'job.advance': [advanceJob],
  },
}
