// The rule of each command, and what a grant must allow for it.
import type { Feature } from '../rules/feature.js'
import { advanceJob, applyTags, createTagJob } from '../rules/jobs.js'
import { jobCommands } from './commands.js'

export const jobs: Feature<typeof jobCommands> = {
  commands: jobCommands,
  rules: {
    'tags.apply': [applyTags],
    'job.create': [createTagJob],
    'job.advance': [advanceJob],
  },
}
